import { Cluster } from './cluster';
import { ensureNamespace } from './ensure';
import { Version } from './versions';
import { ApiClient } from '../../../harness/control-plane/api-client';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { casesOn, CLASS } from '../../procedures/cases';
import { helmDelivery } from '../../procedures/helm-delivery';
import { Trial } from '../../procedures/trial';
import { Volumes } from '../../procedures/volumes';
import { atATime } from '../at-a-time';
import { Progress } from '../progress';
import { Part } from '../tally';

const IN_FLIGHT = 4;

/**
 * Runs the manual steps of `diff` exactly as they are printed, from a running old StatefulSet to the new one and back.
 */
export async function proveProcedures(version: Version, tool: 'kubectl' | 'Helm'): Promise<Part> {
  const cluster = await Cluster.start(version);
  const failures: string[] = [];
  const cases = casesOn(version);
  const progress = new Progress(`procedures with ${tool} on Kubernetes ${version}`, cases.length);
  let volumes: Volumes | undefined;
  try {
    await surroundings(cluster.plane.client);
    volumes = await Volumes.start(cluster.plane.client, CLASS);
    await atATime(
      cases,
      async (each) => {
        const trial = new Trial(cluster.plane, each, (shell) =>
          tool === 'Helm'
            ? helmDelivery(shell, each.name)
            : { install: () => shell.succeed('kubectl apply -f old.yaml') },
        );
        await trial.run().catch((error: Error) => failures.push(`${each.name}: ${error.message}`));
        progress.step();
      },
      IN_FLIGHT,
    );
  } finally {
    volumes?.stop();
    await cluster.stop();
  }
  return {
    name: `procedures with ${tool}, Kubernetes ${version}`,
    passed: cases.length - failures.length,
    failed: failures.length,
    detail: 'run from old to new and back',
    failures,
  };
}

/** Creates the objects that the preconditions of the manual steps check. */
async function surroundings(client: ApiClient): Promise<void> {
  await ensureNamespace(client, 'argocd');
  await client.create({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'argocd-cm', namespace: 'argocd' },
    data: { 'application.resourceTrackingMethod': 'annotation' },
  } as KubernetesObject);
}
