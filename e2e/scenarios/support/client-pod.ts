import { nodeNames } from './nodes';
import { Context } from '../runner/context';

const LABELS = { 'app.kubernetes.io/name': 'client' };
/** The security contexts that the Pod Security level `restricted` requires. */
export const RESTRICTED = {
  pod: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
  container: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
};

/**
 * Starts a client pod that waits for commands. The pod belongs to a DaemonSet, so a drain does not evict it.
 *
 * @returns the name of the pod
 */
export async function startClient(
  context: Context,
  image: string,
  labels: Readonly<Record<string, string>> = {},
  security: Record<'pod' | 'container', object> = RESTRICTED,
): Promise<string> {
  const [node] = await nodeNames(context);
  await context.client.create({
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'client', namespace: context.namespace },
    spec: {
      selector: { matchLabels: LABELS },
      template: {
        metadata: { labels: { ...labels, ...LABELS } },
        spec: {
          nodeSelector: { 'kubernetes.io/hostname': node },
          securityContext: security.pod,
          terminationGracePeriodSeconds: 1,
          containers: [{ name: 'client', image, command: ['sleep', '86400'], securityContext: security.container }],
        },
      },
    },
  });
  return context.started('the client to run', 60, async () => {
    const {
      items: [pod],
    } = await context.client.get(`${context.path('pods')}?labelSelector=app.kubernetes.io%2Fname%3Dclient`);
    return pod?.status.phase === 'Running' && pod.metadata.name;
  });
}
