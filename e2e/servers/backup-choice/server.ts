import { ok } from 'assert';
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import type { Machine, Started } from './machine';
import type { Container, Manifests, Variables } from './manifests';
import type { Interruption, JobStep } from './steps';
import { newDisk } from '../../harness/pod/new-disk';
import { Outcome, succeeded } from '../../harness/process/execute';
import { freePort } from '../../harness/process/ports';
import { waitFor } from '../../harness/process/wait';
import type { Store } from '../buckets/store';

const DATA = '/data/database';
const RESTORE_FILE = 'restore.rdb';
const JOB_CONTAINERS = { dump: 'dump', commit: 'commit', upload: 'upload-to-bucket', prune: 'prune' };
/** After this time, a server tries a backup again that did not load. */
const LONGEST_PAUSE = 3600;

class Killed extends Error {}

/**
 * A server with one member in one cluster. It takes the steps that the start scripts, the sidecar and the Jobs take,
 * each with the real script. Only the database is replaced, by a text file.
 */
export class LocalServer {
  /** All that the containers have printed during the last start. */
  public log = '';
  private volume: string;
  private receipts: string;
  private pod!: string;
  private restorePod?: { readonly address: string; readonly process: Started };
  private interruption?: Interruption;

  public constructor(
    private readonly machine: Machine,
    private readonly store: Store,
    public readonly cluster: string,
    private manifests: Manifests,
  ) {
    this.volume = newDisk(machine.workFolder());
    this.receipts = newDisk(machine.workFolder());
    this.apply(manifests);
  }

  /** The data, or undefined if the server has none. */
  public get content(): string | undefined {
    return existsSync(this.contentFile) ? readFileSync(this.contentFile, 'utf8') : undefined;
  }

  public set content(text: string) {
    mkdirSync(dirname(this.contentFile), { recursive: true });
    writeFileSync(this.contentFile, text);
  }

  /** The names of the files and folders at the top of the volume. */
  public get files(): string[] {
    return readdirSync(this.volume);
  }

  /** Takes effect at the next start. A PVC that has left the manifests is pruned. */
  public apply(manifests: Manifests): void {
    this.manifests = manifests;
    this.machine.install(manifests.scripts);
    if (!this.hasRestoreFrom) this.receipts = newDisk(this.machine.workFolder());
  }

  public loseVolume(): void {
    this.volume = newDisk(this.machine.workFolder());
  }

  /** Starts a new pod, and returns once the server has data or waits. A killed container is started again. */
  public async start(interruption?: Interruption): Promise<void> {
    this.log = '';
    this.interruption = interruption;
    if (this.hasRestoreFrom && this.content === undefined) await this.startRestorePod();
    this.pod = this.newMemberPod();
    if (interruption?.kill === 'server') writeFileSync(join(this.pod, 'fuse'), `${interruption.after}\n`);
    try {
      await this.runStartScript();
    } catch (error) {
      if (!(error instanceof Killed) || interruption?.kill !== 'server') throw error;
      this.log += 'The container was killed.\n';
      this.interruption = undefined;
      if (interruption.inNewPod) this.pod = this.newMemberPod();
      await this.runStartScript();
    }
    await this.restorePod?.process.kill();
    this.restorePod = undefined;
  }

  /** Does what the sidecar and the pod of `restoreFrom` do once they see that the server has data. */
  public async reportData(): Promise<Outcome> {
    const receipt = join(this.receipts, `attempt-${this.manifests.settings.ATTEMPT}`);
    if (this.hasRestoreFrom && !existsSync(receipt)) {
      const command = ['/scripts/restore-once.sh', 'write_receipt', 'none'];
      succeeded(await this.machine.run(this.newPod(), { ...this.container('db-restore/serve'), command }));
    }
    return this.sidecar('notes').ended;
  }

  /** Creates the pod of a backup Job, and returns a function that runs one of its containers. */
  public newBackupJob(origin: string): (step: JobStep) => Promise<string> {
    const [pod, { containers }] = [this.newPod(), this.manifests];
    writeFileSync(join(pod, 'notes/origin'), origin);
    return async (step) => {
      const { command, variables } = containers[`db-backup/${JOB_CONTAINERS[step]}`];
      return succeeded(await this.machine.run(pod, { command, variables: { ...variables, DATA } }));
    };
  }

  /** @returns whether the Job has succeeded, and the data that it has loaded */
  public async runTrial(): Promise<Outcome & { readonly content?: string }> {
    const pod = this.newPod(this.machine.workFolder());
    const fetched = await this.machine.run(pod, this.container('db-verify/fetch'));
    if (!fetched.ok) return fetched;
    const content = readFileSync(join(pod, 'data', RESTORE_FILE), 'utf8');
    return { ...(await this.machine.run(pod, this.container('db-verify/record'))), content };
  }

  private get contentFile(): string {
    return join(this.volume, 'database/content');
  }

  private get hasRestoreFrom(): boolean {
    return 'db-restore/serve' in this.manifests.containers;
  }

  private container(name: string): Container {
    return this.manifests.containers[name];
  }

  private async runStartScript(): Promise<void> {
    await this.begin();
    if (this.content === undefined && !(await this.fill())) return;
    this.check(await this.recovery('confirm').ended);
    for (const name of this.files.filter((file) => file.startsWith('restore.'))) rmSync(join(this.volume, name));
  }

  /** A rollback waits within this step until the sidecar has answered. */
  private async begin(): Promise<void> {
    const step = this.recovery('begin', '/scripts/load.sh');
    let hasEnded = false;
    void step.ended.then(() => (hasEnded = true));
    const asksForRollback = () => step.output().includes('Rolling back') && existsSync(this.exchangeFile('request'));
    await waitFor('the start script', 120, () => hasEnded || asksForRollback(), 5);
    if (!hasEnded) await this.answer('rollback');
    this.check(await step.ended);
  }

  /** @returns false if the server waits */
  private async fill(): Promise<boolean> {
    const file = join(this.volume, RESTORE_FILE);
    this.machine.passTime(LONGEST_PAUSE);
    await this.mayCreate(file);
    await this.answer('first_data');
    if (!(await this.mayCreate(file))) return false;
    if (existsSync(file)) {
      mkdirSync(dirname(this.contentFile));
      renameSync(file, this.contentFile);
    } else if (!this.files.includes('restore.pending')) {
      this.content = '';
    }
    return this.content !== undefined;
  }

  private async mayCreate(file: string): Promise<boolean> {
    const outcome = await this.recovery('may_create', file).ended;
    if (!outcome.ok && this.isFuseBurnt) throw new Killed();
    return outcome.ok;
  }

  private async answer(step: 'first_data' | 'rollback'): Promise<void> {
    if (this.interruption?.kill === 'download') {
      const release = this.store.stallDownloads();
      const first = this.sidecar(step);
      let hasEnded = false;
      void first.ended.then(() => (hasEnded = true));
      await waitFor('a download', 120, () => hasEnded || this.files.some((name) => name.endsWith('.partial')), 5);
      const wasDownloading = !hasEnded;
      this.log += ((await first.kill()) as Outcome).output;
      release();
      if (!wasDownloading) return;
    }
    const { output } = await this.sidecar(step).ended;
    this.log += output;
    ok(!this.files.some((name) => name.endsWith('.partial')), 'a killed download has left its file on the volume');
  }

  private get isFuseBurnt(): boolean {
    return this.interruption?.kill === 'server' && Number(readFileSync(join(this.pod, 'fuse'), 'utf8')) <= 0;
  }

  private check(outcome: Outcome): void {
    this.log += outcome.output;
    if (!outcome.ok && this.isFuseBurnt) throw new Killed();
    succeeded(outcome);
  }

  private recovery(...args: string[]): Started {
    const fuse: Variables = this.interruption?.kill === 'server' ? { FUSE: join(this.pod, 'fuse') } : {};
    const variables = { ...this.container('db/redis').variables, DATA, ...fuse };
    return this.machine.start(this.pod, { command: ['/scripts/recovery.sh', ...args], variables });
  }

  private sidecar(step: string): Started {
    const command = ['/scripts/choose-backup.sh', step];
    return this.machine.start(this.pod, { ...this.container('db/fetch-backup'), command });
  }

  private exchangeFile(name: string): string {
    return join(this.pod, 'run/recovery', name);
  }

  /** The pod serves nothing if its init container cannot download the file. */
  private async startRestorePod(): Promise<void> {
    const pod = this.newPod();
    const download = await this.machine.run(pod, this.container('db-restore/download'));
    this.log += download.output;
    if (!download.ok) return;
    const address = `127.0.0.1:${await freePort()}`;
    const command = ['/scripts/restore-once.sh', 'serve', address];
    this.restorePod = { address, process: this.machine.start(pod, { ...this.container('db-restore/serve'), command }) };
    await waitFor('the pod of restoreFrom', 60, () => fetch(`http://${address}/`).then(() => true), 10);
  }

  private newMemberPod(): string {
    const pod = this.newPod();
    // Without an address, the download fails at once, as it does when the Service has no endpoint.
    const settings = { ...this.manifests.settings, RESTORE_ADDRESS: this.restorePod?.address ?? '127.0.0.1:0' };
    for (const [name, text] of Object.entries(settings)) write(join(pod, 'recovery/..data', name), text);
    for (const part of ['id', 'secret']) write(join(pod, 'bucket-keys', part, 'key'), 'secret');
    mkdirSync(join(pod, 'run/recovery'), { recursive: true });
    return pod;
  }

  private newPod(volume = this.volume): string {
    const pod = this.machine.workFolder();
    for (const mount of ['notes', 'backup']) mkdirSync(join(pod, mount));
    write(join(pod, 'cluster/ca.crt'), this.cluster);
    symlinkSync(volume, join(pod, 'data'));
    symlinkSync(this.receipts, join(pod, 'receipt'));
    return pod;
  }
}

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
