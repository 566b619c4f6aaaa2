import { match, strictEqual } from 'assert';
import { text } from 'stream/consumers';
import { Chart, Size } from 'cdk8s';
import { Credentials, StatefulServer } from '../../../../src';
import { BUSYBOX } from '../../../../src/servers/private/definition/containers';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { Image } from '../../../harness/images/image';
import { busybox } from '../../../harness/images/library';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context } from '../../runner/context';
import { Authority } from '../../servers/faults/authority';
import { PATIENCE } from '../../servers/faults/test-bed';
import { Merges } from '../../support/merges';
import { podOf } from '../../support/pod';
import { AWKWARD_PASSWORD, createSecret } from '../../support/secrets';

/** The value of the Secret `password`, which all servers and users in the copy scenarios share. */
export const PASSWORD = AWKWARD_PASSWORD.trim();
export const credentials = Credentials.fromSecretName('password');
export const SMALL_SERVER = { replicas: 1, storage: Size.gibibytes(1), credentials };

export function transferImage(): Image {
  return { ...busybox(), name: BUSYBOX };
}

/** A namespace that is changed as a GitOps tool would change it, by applying all manifests and pruning the rest. */
export class CopyFixture extends Merges {
  public static async open(context: Context): Promise<CopyFixture> {
    await createSecret(context, 'password', { password: PASSWORD });
    return new CopyFixture(context);
  }

  /** Creates the Secret `old-tls` with a certificate for this server. */
  public async certify(declare: (chart: Chart) => StatefulServer): Promise<void> {
    const folder = new PrivateFolder();
    this.context.atEnd(async () => folder.remove());
    const names = this.context.synth(declare).declared.tlsNames();
    await createSecret(this.context, 'old-tls', this.context.onHost(() => new Authority(folder)).issue(names));
  }

  /** Waits until all pods of a StatefulSet are ready and have its current template. */
  public async whenReady(name: string): Promise<void> {
    await this.until(`${name} to be ready`, async () => {
      const { metadata, spec, status } = await this.get(`apps/v1/statefulsets/${name}`);
      const pods = (await this.get('pods')).items
        .filter((pod: KubernetesObject) => pod.metadata.ownerReferences?.[0]?.name === name)
        .map(podOf)
        .filter(({ ready, ending, revision }: any) => ready && !ending && revision === status.updateRevision);
      return status.observedGeneration === metadata.generation && pods.length === spec.replicas;
    });
  }

  /** Waits until a container's log matches `reason`, and asserts that its pod is not ready. */
  public async whenWaiting(pod: string, container: string, reason: RegExp): Promise<void> {
    await this.until(`${pod} to log ${reason}`, async () => match(await this.log(pod, container), reason) ?? true);
    strictEqual(podOf(await this.get(`pods/${pod}`)).ready, false);
  }

  /** The log of a container, which is empty until the container has started. */
  public log(pod: string, container: string): Promise<string> {
    const path = `${this.context.path(`pods/${pod}/log`)}?container=${container}`;
    return this.context.client.open(path).then(text, () => '');
  }

  /** Deletes the PVCs and the pods of these members, and waits until they have new pods. */
  public async loseDisks(...pods: string[]): Promise<void> {
    this.context.step(`the disks of ${pods.join(', ')} are lost`);
    const old = await Promise.all(pods.map((pod) => this.get(`persistentvolumeclaims/data-${pod}`)));
    for (const pod of pods) await this.context.client.delete(this.context.path(`persistentvolumeclaims/data-${pod}`));
    await Promise.all(pods.map((pod) => this.deletePod(pod)));
    for (const { metadata } of old) {
      await this.until(`a new PVC ${metadata.name}`, async () => {
        const { metadata: now } = await this.get(`persistentvolumeclaims/${metadata.name}`);
        return now.uid !== metadata.uid;
      });
    }
  }

  /** Waits until the deleted pod is gone, but not for its replacement. */
  public async deletePod(name: string): Promise<void> {
    const { uid } = (await this.get(`pods/${name}`)).metadata;
    await this.context.client.delete(this.context.path(`pods/${name}`), { gracePeriodSeconds: 1 });
    await this.until(`${name} to be gone`, async () =>
      (await this.get('pods')).items.every(({ metadata }: KubernetesObject) => metadata.uid !== uid),
    );
  }

  /** The kubelet updates the files of a running pod only some time after their ConfigMap has changed. */
  public async whenScriptsAreCurrent(server: string): Promise<void> {
    const { data } = await this.get(`configmaps/${server}-scripts`);
    const paths = Object.keys(data).map((name) => `/scripts/${name}`);
    const expected = Object.values(data).join('').trim();
    const mounted = () => this.shell(`${server}-0`, 'cat "$@"', paths);
    await this.until(`${server}-0 to have the current scripts`, async () => (await mounted()) === expected);
  }

  /** The UID of each running pod that is not a Job's, and how often its containers have restarted. */
  public async runningPods(): Promise<Map<string, string>> {
    const { items } = await this.get('pods?fieldSelector=status.phase%3DRunning&labelSelector=!job-name');
    const restartsOf = ({ containerStatuses }: any) => containerStatuses.map(({ restartCount }: any) => restartCount);
    return new Map(items.map(({ metadata, status }: any) => [metadata.name, `${metadata.uid} ${restartsOf(status)}`]));
  }

  /** Waits until the namespace has Jobs that bind a backup PVC, and all of them have completed. */
  public async whenBindJobsComplete(): Promise<void> {
    await this.until('the Jobs that bind the PVCs to complete', async () => {
      const { items } = await this.get('batch/v1/jobs');
      const jobs = items.filter(({ metadata }: KubernetesObject) => metadata.name.includes('-backup-bind-'));
      return jobs.length > 0 && jobs.every(({ status }: KubernetesObject) => status.succeeded > 0);
    });
  }

  public async restorePod(): Promise<string> {
    const { items } = await this.get('pods?labelSelector=app.kubernetes.io%2Fcomponent%3Drestore');
    return items[0].metadata.name;
  }

  /** Runs a shell command in the first container of a pod. The command gets `args` as `$1`, `$2` and so on. */
  public async shell(pod: string, line: string, args: readonly string[] = [], input?: string): Promise<string> {
    return (await this.context.exec(pod, ['sh', '-c', line, 'sh', ...args], 120, input)).trim();
  }

  public until<T>(what: string, probe: () => Promise<T | undefined | false>): Promise<T> {
    this.context.step(`waiting for ${what}`);
    return this.context.until(what, PATIENCE, probe, 1000);
  }

  public get(resource: string): Promise<any> {
    return this.context.client.get(this.context.path(resource));
  }
}
