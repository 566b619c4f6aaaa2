import type { Subject } from './subjects';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import type { Context } from '../../runner/context';
import { RESTRICTED } from '../../support/client-pod';

export const PATIENCE = 360;
const LABELS = { app: 'db' };
const POD_SECURITY = { ...RESTRICTED.pod, runAsUser: 999, runAsGroup: 999, fsGroup: 999 };

/** One version of the Deployment. A new `revision` restarts the pod. */
export interface Version {
  readonly revision: number;
  readonly strategy?: object;
}

/** A server in a Deployment on a ReadWriteOnce PVC, to which a client keeps writing through a Service. */
export class WrittenServer {
  public constructor(
    private readonly context: Context,
    private readonly subject: Subject,
  ) {}

  public async start(): Promise<void> {
    const { port, container, setUp, write } = this.subject;
    const script = `until ${setUp} >/dev/null 2>&1; do sleep 1; done
      n=0; while [ $n -lt 9000 ]; do n=$((n + 1)); { ${write}; } >/dev/null 2>&1 && echo $n; sleep 0.3; done`;
    const writer = {
      name: 'writer',
      image: container.image,
      command: ['sh', '-c', script],
      securityContext: RESTRICTED.container,
    };
    const objects = [
      this.object('PersistentVolumeClaim', 'data', {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      }),
      this.object('Service', 'db', { selector: LABELS, ports: [{ port }] }),
      this.object('Pod', 'writer', {
        securityContext: POD_SECURITY,
        terminationGracePeriodSeconds: 1,
        containers: [writer],
      }),
    ];
    await this.context.apply({ objects });
    await this.apply({ revision: 1 });
    await this.whenServing(1);
  }

  public async apply(version: Version, side: 'server' | 'client' = 'server'): Promise<void> {
    const args = ['apply', `--server-side=${side === 'server'}`, '--validate=false', '--filename=-'];
    await this.context.kubectl.run(args, 120, JSON.stringify(this.deployment(version)));
  }

  public async pods(revision?: number): Promise<KubernetesObject[]> {
    const selector = encodeURIComponent(revision === undefined ? 'app=db' : `revision=${revision}`);
    return (await this.context.client.get(`${this.context.path('pods')}?labelSelector=${selector}`)).items;
  }

  /** Waits until only the pod of this revision is left, and returns its name. */
  public whenAlone(revision: number): Promise<string> {
    const probe = async () => {
      const [pod, ...others] = await this.pods();
      return others.length === 0 && pod?.metadata.labels?.revision === `${revision}` && pod.metadata.name;
    };
    return this.context.until(`only the pod of revision ${revision}`, PATIENCE, probe, 1000);
  }

  /** Like `whenAlone()`, and also waits until that pod has acknowledged some writes. */
  public async whenServing(revision: number): Promise<string> {
    const pod = await this.whenAlone(revision);
    const earlier = await this.context.until('the writer', PATIENCE, () => this.acknowledged(), 1000);
    const hasMore = async () => (await this.acknowledged()).length >= earlier.length + 5;
    await this.context.until('five more writes', PATIENCE, hasMore, 2000);
    return pod;
  }

  /** The number of acknowledged writes that the server does not have. */
  public async countLostWrites(): Promise<number> {
    const acknowledged = await this.acknowledged();
    const read = () => this.context.exec('writer', ['sh', '-c', this.subject.read]);
    const stored = new Set((await this.context.until('the stored numbers', PATIENCE, read, 2000)).split('\n'));
    const lost = acknowledged.filter((number) => !stored.has(number)).length;
    this.context.step(`${lost} of ${acknowledged.length} acknowledged writes are missing`);
    return lost;
  }

  public logOf(pod: string): Promise<string> {
    return this.context.kubectl.run(['logs', `--namespace=${this.context.namespace}`, pod]);
  }

  private async acknowledged(): Promise<string[]> {
    return (await this.logOf('writer')).split('\n').filter((line) => /^\d+$/.test(line));
  }

  private deployment({ revision, strategy }: Version): KubernetesObject {
    const { container, mountPath, port } = this.subject;
    const server = {
      ...container,
      name: 'server',
      securityContext: RESTRICTED.container,
      readinessProbe: { tcpSocket: { port }, initialDelaySeconds: 5, periodSeconds: 5 },
      volumeMounts: [{ name: 'data', mountPath }],
    };
    const template = {
      metadata: { labels: { ...LABELS, revision: `${revision}` } },
      spec: {
        securityContext: { ...POD_SECURITY, fsGroupChangePolicy: 'OnRootMismatch' },
        containers: [server],
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
      },
    };
    const spec = { strategy, selector: { matchLabels: LABELS }, template };
    return { ...this.object('Deployment', 'db', spec), apiVersion: 'apps/v1' };
  }

  private object(kind: string, name: string, spec: object): KubernetesObject {
    return { apiVersion: 'v1', kind, metadata: { name, namespace: this.context.namespace }, spec };
  }
}
