import { ok } from 'assert';
import { writeFileSync } from 'fs';
import { text } from 'stream/consumers';
import { Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Authority } from './authority';
import { volumeOf } from './disks';
import type { DriverOf, FaultOf, TestedServer, TestBedProps } from './driver';
import { filledIn, pageBlock } from './page-commands';
import { acceptUntestedBackups, usualProps } from './usual-props';
import { Writer } from './writer';
import * as thisCheckout from '../../../../src';
import { signalContainersOf } from '../../../harness/cluster/node/ctr';
import { isGone } from '../../../harness/control-plane/api-error';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { bucketOf } from '../../../package/release/released-bucket';
import type { Library } from '../../../package/release/released-sources';
import { Context, Rendered } from '../../runner/context';
import { containerdOf } from '../../runner/our-cluster';
import { LiveSet } from '../../support/live-set';
import { cordon } from '../../support/nodes';
import { Pod } from '../../support/pod';

export type Driver = DriverOf<TestBed>;
export type Fault = FaultOf<TestBed>;

/** Seconds for anything that involves the start of pods, on a busy machine. */
export const PATIENCE = Number(process.env.E2E_PATIENCE ?? 360);
/** 64 characters, including those that are special to a shell, SQL, a configuration file or the kubelet. */
export const HARD_PASSWORD = 'a\'b"c\\d $e $$ $(POD_NAME) `f` #;%s&'.padEnd(64, 'x');

/** Limits the StatefulSet among the objects to some consecutive ordinals. */
export function withOnlyMembers(objects: readonly KubernetesObject[], ordinals: readonly number[]): KubernetesObject[] {
  const limits = { replicas: ordinals.length, ordinals: { start: ordinals[0] } };
  return objects.map((object) =>
    object.kind === 'StatefulSet' ? { ...object, spec: { ...object.spec, ...limits } } : object,
  );
}

/** One server under test with its client, and the operations from which faults are built. */
export class TestBed {
  public readonly writer: Writer;
  /** The working directory for the commands from the server's page in the manual. */
  public readonly folder = new PrivateFolder();
  /** Remarks about the current fault for the fault table. */
  public readonly notes = new Set<string>();
  public props: TestBedProps;
  public server!: TestedServer;
  public set!: LiveSet;
  /** The version of the library that renders the server: this checkout or an earlier release. */
  public library: Library = thisCheckout;
  /** The facts about images that the server's chart states. */
  public imageFacts?: Readonly<Record<string, thisCheckout.ImageFacts>>;
  /** Whether the program calls `restrictNetwork()` on the server. */
  public restrictsNetwork = false;
  /** A file that the program gives each pod with `addPodFile()`. */
  public podFile?: { readonly path: string; readonly template: string };
  /** The path of a file in which the program gives each pod the names from `otherPeers()`. */
  public peersFile?: string;
  /** A Job that the program adds with `addJob()`. */
  public job?: thisCheckout.JobOptions;
  /** When the test ended a fault that it had kept in place, in milliseconds. */
  public readonly releases: number[] = [];
  /** While this is set, `apply()` starts only these members. Their scripts still expect all of them. */
  public onlyMembers?: readonly number[];
  private authority!: Authority;
  private objects: readonly KubernetesObject[] = [];
  private tolerated = { from: 0, to: 0 };

  public constructor(
    public readonly context: Context,
    public driver: Driver,
    clientNode: string,
    clientImage: string = driver.images()[0].name,
  ) {
    this.writer = new Writer(context, clientImage, driver.writer, clientNode);
    this.props = usualProps(driver);
    this.replaceAuthority();
    context.atEnd(async () => this.folder.remove());
  }

  public get exists(): boolean {
    return this.objects.length > 0;
  }

  public get ordinals(): number[] {
    return this.set.identity.ordinals;
  }

  public get isSingle(): boolean {
    return this.props.replicas === 1;
  }

  public podName(ordinal: number = this.ordinals[0]): string {
    return `${this.driver.name}-${ordinal}`;
  }

  public async leader(): Promise<Pod> {
    return this.set.pod((await this.driver.leader?.(this)) ?? this.ordinals[0]);
  }

  /** The member with the highest ordinal that does not lead. */
  public async follower(): Promise<Pod> {
    const { ordinal } = await this.leader();
    return this.set.pod(Math.max(...this.ordinals.filter((other) => other !== ordinal)));
  }

  /** Replaces the server, if there is one, by an empty one. Does not wait for its pods. */
  public async create(
    change: Partial<TestBedProps> = {},
    password = this.driver.password ?? HARD_PASSWORD,
  ): Promise<void> {
    if (this.exists) await this.destroy().then(() => this.deleteBackupClaim());
    this.writer.forgetAll();
    this.props = { ...usualProps(this.driver), ...change };
    await this.putSecret('password', { password });
    await this.issueCertificate();
    await this.writer.restart();
    await this.apply();
  }

  /** Puts a new certificate for five members into the Secret, always from the same authority, and returns it. */
  public async issueCertificate(): Promise<string> {
    const files = this.authority.issue(this.render({ replicas: 5 }).declared.tlsNames());
    await this.putSecret('tls', files);
    return files['tls.crt'];
  }

  /** Replaces the authority by one with another key. The next certificate comes from it. */
  public replaceAuthority(): void {
    this.authority = this.context.onHost(() => new Authority(this.folder));
  }

  public render(change: Partial<TestBedProps> = {}): Rendered<TestedServer> {
    return this.context.synth((chart) => {
      if (this.imageFacts) chart.node.setContext(this.library.ClusterContext.IMAGES, this.imageFacts);
      const props = withBucketOf(this.library, { ...this.props, ...change });
      const server = this.driver.declare(chart, this.driver.name, props, this.library);
      acceptUntestedBackups(server, this.library);
      server.connect(this.writer.declare(chart));
      if (this.podFile) server.workload.addPodFile(this.podFile.path, this.podFile.template, { literals: [] });
      if (this.peersFile) {
        // A list of the initial members would need a `bootstrapSize` when `issueCertificate()` renders five replicas.
        const peers = server.workload.otherPeers('{name}', { members: this.library.PeerSelection.all() });
        server.workload.addPodFile(this.peersFile, `peers=${peers}\n`);
      }
      if (this.job) server.workload.addJob('setup', this.job);
      if (this.restrictsNetwork) server.restrictNetwork?.({ bucket: [kplus.Namespaces.all(chart, 'bucket-peers')] });
      return server;
    });
  }

  /** Synthesizes into the file `dist`, which the commands of a page apply. */
  public writeDist(change: Partial<TestBedProps> = {}): void {
    writeFileSync(this.folder.file('dist'), Yaml.stringify(...this.render(change).objects));
  }

  /** What `diff` says about a change. */
  public diff(change: Partial<TestBedProps>): thisCheckout.ManifestChange[] {
    return new thisCheckout.ManifestDiff().compareObjects([...this.objects], [...this.render(change).objects]).changes;
  }

  /** Changes props, applies the result, and deletes what is no longer in it. Does not wait. */
  public async apply(change: Partial<TestBedProps> = {}): Promise<void> {
    const { client } = this.context;
    const { declared, objects } = this.render(change);
    await client.apply(this.onlyMembers ? withOnlyMembers(objects, this.onlyMembers) : objects);
    const dropped = this.objects.filter(
      (old) => !objects.some(({ kind, metadata }) => kind === old.kind && metadata.name === old.metadata.name),
    );
    // The pods of a Job would otherwise stay, and keep the PVC of the backups from being deleted.
    for (const object of dropped) await client.delete(await client.pathOf(object), { propagationPolicy: 'Background' });
    this.props = { ...this.props, ...change };
    this.objects = objects;
    this.server = declared;
    this.set = await LiveSet.apply(this.context, { declared: declared.workload, objects: [] });
  }

  public async scale(replicas: number): Promise<void> {
    await (this.driver.scale?.(this, replicas) ?? this.apply({ replicas }));
  }

  /** Stops a member until its node is uncordoned. Its volume is local to that node, so the new pod stays Pending. */
  public async keepDown(pod: Pod): Promise<void> {
    await cordon(this.context, pod.node);
    await this.set.remove(pod);
    await this.until(`${pod.name} to be gone`, async () => (await this.set.pod(pod.ordinal)).uid !== pod.uid);
  }

  /** Stops all members at once, and kills those that still run after 3 seconds. `apply()` starts them again. */
  public async stopAll(): Promise<void> {
    await this.set.scale(0);
    await this.removePods();
  }

  /** Stops all members at once, and gives each its whole grace period, as `kubectl delete pod` does. */
  public async stopAllGracefully(): Promise<void> {
    await this.set.scale(0);
    await this.removePods(this.server.workload.terminationGracePeriod!.toSeconds());
  }

  /** Deletes the StatefulSet, its pods and their PVCs. */
  public async destroy(): Promise<void> {
    const { client } = this.context;
    // A failed fault may have deleted the StatefulSet already.
    await client.delete(this.context.path(`apps/v1/statefulsets/${this.driver.name}`)).catch((error) => {
      if (!isGone(error)) throw error;
    });
    await this.removePods();
    await client.delete(this.ofMembers('persistentvolumeclaims'));
    await this.until(
      'the claims to be gone',
      async () => (await client.get(this.ofMembers('persistentvolumeclaims'))).items.length === 0,
    );
  }

  /** A server does not start empty beside a PVC with backups. The pods that use the PVC would block its deletion. */
  private async deleteBackupClaim(): Promise<void> {
    const { client } = this.context;
    const claim = `${this.driver.name}-backup`;
    if (!this.objects.some(({ kind, metadata }) => kind === 'PersistentVolumeClaim' && metadata.name === claim)) return;
    const isOfServer = ({ metadata }: KubernetesObject) => metadata.name.startsWith(`${this.driver.name}-`);
    for (const resource of ['batch/v1/jobs', 'apps/v1/deployments']) {
      const { items } = await client.get(this.context.path(resource));
      for (const { metadata } of items.filter(isOfServer)) {
        await client.delete(this.context.path(`${resource}/${metadata.name}`), { propagationPolicy: 'Background' });
      }
    }
    const path = this.context.path(`persistentvolumeclaims/${claim}`);
    await client.delete(path);
    await this.until('the backups to be gone', () => client.get(path).then(() => false, isGone));
    this.objects = this.objects.filter(
      ({ kind, metadata }) =>
        kind !== 'Job' && kind !== 'Deployment' && !(kind === 'PersistentVolumeClaim' && metadata.name === claim),
    );
  }

  /**
   * The local folder of a PVC in our own cluster. The path goes through the node's mount namespace, because the node
   * may have mounted a file system there.
   */
  public async folderOf(claim: string): Promise<string> {
    return (await volumeOf(this.context, claim)).folder;
  }

  public claimOf(ordinal: number): string {
    return this.set.identity.pod(ordinal).claims[0];
  }

  /** Sends SIGKILL to all containers of these pods. */
  public async kill(...pods: readonly Pod[]): Promise<void> {
    await Promise.all(pods.map((pod) => this.signal(pod, 'SIGKILL')));
  }

  /** Sends a signal to all processes of a pod. */
  public signal({ node, uid }: Pod, signal: NodeJS.Signals): Promise<void> {
    return this.context.onHost(() => signalContainersOf(containerdOf(node), uid, signal));
  }

  /** Keeps a fault in place for so many seconds. The time until writes resume counts from its end. */
  public async hold(seconds: number): Promise<void> {
    await this.context.pause(seconds);
    this.releases.push(Date.now());
  }

  /** Returns false once all members are ready, or true once the member logs that it waits for manual recovery. */
  public async waitsForHelp(ordinal: number, asks: RegExp | undefined): Promise<boolean> {
    const outcome = await this.until('the set to heal, or to ask for help', async () => {
      if (await this.isComplete()) return 'healed';
      return asks?.test(await this.log(this.podName(ordinal))) && 'asked';
    });
    // A replica that reconnects to its primary is briefly not ready, so an incomplete StatefulSet alone is no call for help.
    return outcome === 'asked' && !(await this.isComplete());
  }

  /** Runs an action, and tolerates the loss of the recent writes that the driver's `mayLose` allows for this fault. */
  public async risking(fault: string, action: () => Promise<unknown>): Promise<void> {
    const [seconds, start] = [this.driver.mayLose?.[fault], Date.now()];
    await action();
    if (seconds === undefined) return;
    this.tolerated = { from: start - seconds * 1000, to: Date.now() };
    this.notes.add(`may lose the last ${seconds} s`);
  }

  /** The logs of all containers of a pod that have started. */
  public async log(pod: string, { previous = false } = {}): Promise<string> {
    const { containers, initContainers } = this.server.workload;
    const read = (name: string) =>
      this.context.client
        .open(`${this.context.path(`pods/${pod}/log`)}?container=${name}&previous=${previous}`)
        .then(text, () => '');
    return (await Promise.all([...initContainers, ...containers].map(({ name }) => read(name)))).join('\n');
  }

  /** Runs the commands that the page has after `<!-- run: NAME -->`, and returns what they print. */
  public runPage(
    name: string,
    values: Readonly<Record<string, string>> = {},
    page = this.driver.page,
  ): Promise<string> {
    this.context.step(`the steps "${name}" of ${page}`);
    return this.shell(filledIn(pageBlock(page, name), this.context.namespace, values));
  }

  public shell(commands: string): Promise<string> {
    return this.context.kubectl.shell(commands, this.folder.path, 2 * PATIENCE);
  }

  /** Runs a line of shell in the client, which has the variables of `connect()`. */
  public inClient(line: string): Promise<string> {
    return this.context.exec(this.writer.pod, ['sh', '-c', line], 120);
  }

  public until<T>(what: string, probe: () => Promise<T | undefined | false>, seconds = PATIENCE): Promise<T> {
    return this.context.until(what, seconds, probe, 1000);
  }

  /** Whether all members are ready and have the current template. */
  public async isComplete(): Promise<boolean> {
    const [{ metadata, status }, pods] = [await this.set.object(), await this.set.pods()];
    const current = pods.every(({ ready, ending, revision }) => ready && !ending && revision === status.updateRevision);
    return status.observedGeneration === metadata.generation && pods.length === this.props.replicas && current;
  }

  /** Asserts that all members get ready, that new writes are confirmed, and that every member has every confirmed write. */
  public async verify(): Promise<void> {
    await this.until('all members to be ready', () => this.isComplete());
    await this.writer.whenWriting(PATIENCE);
    const expected = this.expected();
    for (const ordinal of this.ordinals) await this.whenHolding(this.podName(ordinal), expected);
  }

  /** The writes that must not be lost. */
  public expected(): string[] {
    const {
      writer: { confirmed },
      tolerated: { from, to },
    } = this;
    for (const [number, at] of confirmed) if (at >= from && at <= to) confirmed.delete(number);
    return [...confirmed.keys()];
  }

  public async whenHolding(pod: string, expected: readonly string[]): Promise<void> {
    await this.context.until(
      `${pod} to have every confirmed write`,
      90,
      async () => {
        const found = new Set(await this.driver.read(this, pod));
        const lost = expected.filter((number) => !found.has(number));
        ok(lost.length === 0, `${pod} lacks ${lost.length} of ${expected.length} confirmed writes, first ${lost[0]}`);
        return true;
      },
      3000,
    );
  }

  /** Writes the Secret `<name>-<suffix>`. */
  private async putSecret(suffix: string, values: Readonly<Record<string, string>>): Promise<void> {
    const metadata = { name: `${this.driver.name}-${suffix}`, namespace: this.context.namespace };
    const data = Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString('base64')]),
    );
    await this.context.client.apply([{ apiVersion: 'v1', kind: 'Secret', metadata, data }]);
  }

  /** Repeats the deletion, because the controller may create a pod before it sees that no pod is wanted. */
  private async removePods(gracePeriodSeconds = 3): Promise<void> {
    const { client } = this.context;
    await this.until('all members to be gone', async () => {
      await client.delete(this.ofMembers('pods'), { gracePeriodSeconds });
      return (await client.get(this.ofMembers('pods'))).items.length === 0;
    });
  }

  private ofMembers(resource: string): string {
    const selector = Object.entries(this.server.workload.matchLabels)
      .map(([key, value]) => `${key}=${value}`)
      .join();
    return `${this.context.path(resource)}?labelSelector=${encodeURIComponent(selector)}`;
  }
}

function withBucketOf(library: Library, props: TestBedProps): TestBedProps {
  const { backup } = props;
  return backup?.bucket ? { ...props, backup: { ...backup, bucket: bucketOf(library, backup.bucket) } } : props;
}
