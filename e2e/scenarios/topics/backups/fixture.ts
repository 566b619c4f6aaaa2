import { deepStrictEqual } from 'assert';
import { tmpdir } from 'os';
import { Size } from 'cdk8s';
import { ContainerStatus, hasRestartedWith } from './restarts';
import { NAME, Subject, SubjectProps } from './subjects';
import { BackupOptions, Credentials, ManifestChange, StatefulServer, Tls } from '../../../../src';
import { isGone } from '../../../harness/control-plane/api-error';
import { isReady } from '../../../harness/control-plane/pod-status';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context, Rendered } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { Authority } from '../../servers/faults/authority';
import { SmallDisk } from '../../servers/faults/disks';
import { filledIn, pageBlock } from '../../servers/faults/page-commands';
import { HARD_PASSWORD, PATIENCE } from '../../servers/faults/test-bed';
import { JobResult, logOf, backUpToBucket, runCronJob } from '../../support/jobs';
import { LEAP_DAY } from '../../support/leap-day';
import { wordsIn } from '../../support/ledger';
import { liveDiff } from '../../support/live-diff';
import { otherNamespace, recreateNamespace } from '../../support/namespaces';
import { S3Server, s3Images } from '../../support/s3';

export const PAGE = '../guides/backups.md';

const HASH_OF_MARKER = /^[a-z][0-9a-f]{15}(?=\.)/;
const TIME_AND_CLUSTER_OF_MARKER = /-\d{8}T\d{6}Z-[0-9a-f]{8}$/;

export type Props = Partial<Omit<SubjectProps, 'backup'>> & { readonly backup?: Partial<BackupOptions> };

/**
 * Defines a backup scenario. The S3 server gets its own namespace, so that a test can delete the database's namespace.
 */
export function scenario(
  name: string,
  subject: Subject,
  description: string,
  run: (fixture: BackupFixture, s3: S3Server) => Promise<void>,
): Scenario {
  return {
    name,
    description,
    system: `Backups of ${subject.title}`,
    slow: true,
    images: () => [...subject.images(), ...s3Images()],
    packages: subject.packages,
    run: async (context) => {
      const s3 = await S3Server.start(await otherNamespace(context, 's3'));
      await run(new BackupFixture(context, subject, s3), s3);
    },
  };
}

/** One server with a password and TLS in a namespace. By default it has one member and keeps one backup in the bucket. */
export class BackupFixture {
  public readonly folder: string;
  private readonly authority: Authority;
  private readonly localFiles = new PrivateFolder();
  private props: Props = {};
  private hasSecrets = false;

  public constructor(
    public readonly context: Context,
    private readonly subject: Subject,
    private readonly s3: S3Server,
  ) {
    this.folder = `${context.namespace}/${NAME}`;
    context.atEnd(async () => this.localFiles.remove());
    this.authority = context.onHost(() => new Authority(this.localFiles));
  }

  /** Applies the server with these props in addition to the earlier ones. Does not wait. */
  public async apply(change: Props = {}): Promise<void> {
    this.props = { ...this.props, ...change };
    const rendered = this.render(this.props);
    if (!this.hasSecrets) await this.createSecrets(rendered.declared.tlsNames());
    await this.context.apply(rendered);
  }

  /** What `diff` says about these props in addition to the earlier ones, given the live objects. */
  public diff(change: Props): Promise<ManifestChange[]> {
    return liveDiff(this.context, this.render({ ...this.props, ...change }));
  }

  /** Deletes the server's objects, as a tool does that prunes them. The members' PVCs are not among them. */
  public async remove(): Promise<void> {
    const { context } = this;
    context.step('pruning the server');
    for (const object of this.render(this.props).objects) {
      await context.client.delete(await context.client.pathOf(object), { propagationPolicy: 'Background' });
    }
    const count = async (resource: string) => (await context.client.get(context.path(resource))).items.length;
    const isGoneWholly = async () =>
      (await count('pods')) === 0 && (await count('persistentvolumeclaims')) === (this.props.replicas ?? 1);
    await context.until("all but the members' PVCs to be gone", PATIENCE, isGoneWholly, 1000);
  }

  /** Applies the server, and waits until all members are ready and the Service answers. */
  public async start(change: Props = {}): Promise<void> {
    await this.apply(change);
    this.context.step(`waiting for the server in ${this.context.namespace}`);
    await this.context.until('all members to be ready', 2 * PATIENCE, () => this.isReady(), 1000);
    // kube-proxy routes to a pod only some time after the pod is ready, and the tests do not retry a backup Job.
    await this.context.eventually('the Service to answer', () => this.shell(this.subject.ping));
  }

  public async isReady(): Promise<boolean> {
    const { spec, status } = await this.context.client.get(this.context.path(`apps/v1/statefulsets/${NAME}`));
    return status.readyReplicas === spec.replicas;
  }

  /** Deletes the PVCs of all members, while no pod runs that could pass its data on. */
  public loseVolumes(): Promise<void> {
    return this.replacePods([...Array(this.props.replicas ?? 1).keys()]);
  }

  /** Deletes the first pod and its PVC while the other members run, and waits until it is ready again. */
  public async loseFirstVolume(): Promise<void> {
    const { context } = this;
    const before = await this.podId();
    context.step('losing the volume of the first member');
    await context.client.delete(context.path(`persistentvolumeclaims/data-${NAME}-0`));
    await context.client.delete(context.path(`pods/${NAME}-0`));
    await this.whenReplaced(before);
  }

  /** Stops all members, deletes the PVCs with these ordinals, and starts them again. Does not wait for them. */
  public async replacePods(lostOrdinals: readonly number[]): Promise<void> {
    const { context } = this;
    context.step(`restarting all members, without the volumes [${lostOrdinals}]`);
    await this.whileStopped(async () => {
      for (const ordinal of lostOrdinals) {
        const claim = context.path(`persistentvolumeclaims/data-${NAME}-${ordinal}`);
        await context.client.delete(claim);
        await context.until('the PVC to be gone', PATIENCE, () => context.client.get(claim).then(() => false, isGone));
      }
    });
  }

  /** Restarts the server with its data on a file system whose size the test can change. */
  public async moveToSmallDisk(): Promise<SmallDisk> {
    const owner = { context: this.context, folder: this.localFiles, claimOf: () => `data-${NAME}-0` };
    const disk = await this.whileStopped(() => SmallDisk.of(owner, 0));
    await this.start();
    return disk;
  }

  /** Stops all members for as long as the action takes. Does not wait for them to be ready again. */
  public async whileStopped<T>(action: () => Promise<T>): Promise<T> {
    const { context } = this;
    const set = context.path(`apps/v1/statefulsets/${NAME}`);
    await context.client.patch(set, { spec: { replicas: 0 } });
    const isStopped = async () => {
      const { metadata, status } = await context.client.get(set);
      return status.observedGeneration === metadata.generation && status.replicas === 0;
    };
    await context.until('the members to be gone', PATIENCE, isStopped, 1000);
    const result = await action();
    await context.client.patch(set, { spec: { replicas: this.props.replicas ?? 1 } });
    return result;
  }

  public async podId(): Promise<string> {
    return (await this.firstPod()).metadata.uid;
  }

  /** Waits until the first pod has a UID other than `podId`, and is ready. */
  public async whenReplaced(podId: string): Promise<void> {
    const isReplaced = async () => {
      const pod = await this.firstPod();
      return pod.metadata.uid !== podId && isReady(pod);
    };
    await this.context.until('the pod to be replaced', 2 * PATIENCE, isReplaced, 1000);
  }

  /** Waits until the server's log in the first pod matches the pattern, and returns the log. */
  public whenServerSays(pattern: RegExp): Promise<string> {
    const says = async () => {
      const log = await logOf(this.context, `${NAME}-0`, (await this.firstPod()).spec.containers[0].name);
      return pattern.test(log) && log;
    };
    this.context.step(`waiting for the log ${pattern}`);
    return this.context.until(`the server to log ${pattern}`, 2 * PATIENCE, says, 1000);
  }

  /** Waits for the restart of the container `fetch-backup`, from which the alerts learn of a restore or a rollback. */
  public async whenAlertSees(exitCode: number): Promise<void> {
    const restarted = async () => {
      const statuses: ContainerStatus[] = (await this.firstPod()).status.containerStatuses;
      const status = statuses.find(({ name }) => name === 'fetch-backup')!;
      return hasRestartedWith(status, exitCode) && status;
    };
    const status = await this.context.until(`a restart with the exit code ${exitCode}`, PATIENCE, restarted, 1000);
    if (!status.lastState.terminated) {
      this.context.step(`the kubelet has lost the exit code, which should be ${exitCode}`);
    }
  }

  /** Deletes the namespace with the server, its PVCs and its Secrets. */
  public async loseNamespace(): Promise<void> {
    await recreateNamespace(this.context);
    this.hasSecrets = false;
  }

  public shell(line: string): Promise<string> {
    return this.context.exec(`${NAME}-0`, ['sh', '-ec', line], 2 * PATIENCE);
  }

  public write(word: string): Promise<void> {
    return this.context.eventually(`the write of "${word}"`, () => this.shell(this.subject.write(word)));
  }

  public async assertWords(...expected: string[]): Promise<void> {
    deepStrictEqual(wordsIn(await this.shell(this.subject.read)).sort(), expected.sort());
  }

  /** Waits until all members have the current pod template, are ready, and have exactly these words. */
  public async whenAllHave(...expected: string[]): Promise<void> {
    const { context, subject } = this;
    const rollout = [`--namespace=${context.namespace}`, 'rollout', 'status', `statefulset/${NAME}`];
    await context.kubectl.run(rollout, 2 * PATIENCE);
    for (let ordinal = 0; ordinal < (this.props.replicas ?? 1); ordinal++) {
      const pod = `${NAME}-${ordinal}`;
      await context.eventually(`${pod} to have the words`, async () =>
        deepStrictEqual(wordsIn(await context.exec(pod, ['sh', '-ec', subject.read])).sort(), expected.sort()),
      );
    }
  }

  /** Makes a backup, and returns its name in the bucket. */
  public backUp(): Promise<string> {
    return backUpToBucket(this.context, `${NAME}-backup`);
  }

  public run(cronJob: 'backup' | 'verify'): Promise<JobResult> {
    return runCronJob(this.context, `${NAME}-${cronJob}`);
  }

  /**
   * The files in this server's folder of the bucket. The names of markers differ between runs, so their hash is replaced by
   * `HASH`, and their time and cluster ID are removed.
   */
  public async files(): Promise<string[]> {
    const names = await this.s3.files(this.folder);
    return names.map((name) => name.replace(HASH_OF_MARKER, 'HASH').replace(TIME_AND_CLUSTER_OF_MARKER, ''));
  }

  /** Waits until the restore pod's download log matches the pattern, and returns the log. */
  public whenDownloadSays(pattern: RegExp): Promise<string> {
    const { context } = this;
    const says = async () => {
      const { items } = await context.client.get(
        `${context.path('pods')}?labelSelector=app.kubernetes.io%2Fcomponent%3Drestore`,
      );
      const log = await logOf(context, items[0].metadata.name, 'download');
      return pattern.test(log) && log;
    };
    return context.until(`the download to log ${pattern}`, 2 * PATIENCE, says, 1000);
  }

  /** Runs the commands that the page has after `<!-- run: NAME -->`. */
  public runPage(name: string, page = PAGE, values: Record<string, string> = {}): Promise<string> {
    const { context } = this;
    context.step(`the steps "${name}" of the page`);
    return context.kubectl.shell(filledIn(pageBlock(page, name), context.namespace, values), tmpdir(), 2 * PATIENCE);
  }

  private render(props: Props): Rendered<StatefulServer> {
    const { context, subject, s3 } = this;
    const verify = subject.trialSays && LEAP_DAY;
    return context.synth((chart) =>
      subject.declare(chart, {
        replicas: 1,
        storage: Size.gibibytes(1),
        credentials: Credentials.fromSecretName('password'),
        tls: Tls.fromSecretName('tls'),
        ...props,
        backup: { schedule: LEAP_DAY, keep: 1, bucket: s3.bucket(), verify, ...props.backup },
      }),
    );
  }

  private firstPod(): Promise<any> {
    return this.context.client.get(this.context.path(`pods/${NAME}-0`));
  }

  private async createSecrets(tlsNames: readonly string[]): Promise<void> {
    const { context } = this;
    const secrets = { password: { password: HARD_PASSWORD }, tls: this.authority.issue(tlsNames) };
    for (const [name, stringData] of Object.entries(secrets)) {
      await context.client.create({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name, namespace: context.namespace },
        stringData,
      });
    }
    await this.s3.giveKeys(context);
    this.hasSecrets = true;
  }
}
