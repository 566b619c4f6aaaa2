import { match, ok, rejects, strictEqual } from 'assert';
import type { Machine } from './machine';
import { FOLDER, Manifests, OTHER_DUMP, Props, render } from './manifests';
import { Backup, BucketModel } from './model';
import { LocalServer } from './server';
import { OTHER_CONTENT, Shared, Site } from './site';
import { Interruption, JOB_STEPS, JobStep, Place, Sequence, Step } from './steps';
import type { Library } from '../../package/release/released-sources';
import type { Store } from '../buckets/store';

const USUAL: Props = { whenEmpty: 'restoreNewest' };
const SECONDS_BETWEEN_STEPS = 600;

interface Job {
  readonly run: (step: JobStep) => Promise<string>;
  readonly backup: Backup;
  /** The steps that have not run yet. */
  readonly steps: JobStep[];
}

/** A simulated cluster, with the props from before the last merge, and its stalled backup Job if it has one. */
interface Cluster {
  readonly site: Site;
  previousProps?: Props;
  stalled?: Job;
}

/** A bucket and the clusters that use it. It takes the steps of one sequence, and checks the bucket after each. */
export class World {
  private readonly shared: Shared;
  private readonly clusters: Partial<Record<Place, Cluster>> = {};
  private readonly origins = new Map<symbol, string>();
  private readonly rendered = new Map<string, Manifests>();
  /** Makes names, words and attempts unique. */
  private serial = 0;
  private sources = 0;

  public constructor(
    private readonly library: Library,
    private readonly machine: Machine,
    private readonly store: Store,
    private readonly sequence: Sequence,
    count: Shared['count'],
  ) {
    const model = new BucketModel((file) => store.objects.has(FOLDER + file));
    this.shared = { store, model, used: new Set(), skipped: new Set(), count };
    store.add(OTHER_DUMP, Buffer.from(OTHER_CONTENT));
  }

  public get files(): string[] {
    return [...this.store.objects.keys()]
      .filter((key) => key.startsWith(FOLDER))
      .map((key) => key.slice(FOLDER.length));
  }

  public async take(step: Step): Promise<void> {
    const filesBefore = this.files.join();
    this.machine.passTime(SECONDS_BETWEEN_STEPS);
    await this.act(step, this.clusters[step.place] ?? (await this.buildCluster(step.place, this.firstProps)));
    if (this.files.join() !== filesBefore) await this.probe(step.probe);
  }

  private get firstProps(): Props {
    return this.clusters.first?.site.props ?? USUAL;
  }

  private async act(step: Step, cluster: Cluster): Promise<unknown> {
    const { site } = cluster;
    switch (step.kind) {
      case 'write':
        return this.write(site);
      case 'back-up':
        return this.runJob(this.newJob(site));
      case 'stall-backup':
        cluster.stalled = this.newJob(site);
        return this.runJob(cluster.stalled, step.before);
      case 'resume-backup':
        return this.runJob(cluster.stalled);
      case 'trial':
        return this.runTrial(site);
      case 'lose-volume':
        site.loseVolume();
        return site.start(step.interruption);
      case 'rebuild':
        return this.buildCluster(step.place, site.props, step.interruption);
      case 'roll-back':
        return this.rollBack(cluster, this.pickBackup(step.pick), step.interruption);
      case 'undo':
        return this.rollBack(cluster, picked([...site.setAside.keys()], step.pick), step.interruption);
      case 'restore-from':
        return this.restoreFrom(cluster, step);
      case 'when-empty':
        return this.setWhenEmpty(cluster, step);
      case 'remove-props':
        return this.merge(cluster, USUAL);
      case 'revert':
        return cluster.previousProps && this.merge(cluster, cluster.previousProps);
      case 'restart-without-bucket':
        return this.restartWithoutBucket(site);
    }
  }

  /** Checks what `restoreNewest()` would do if all volumes were lost now. */
  private async probe(where: Place | 'new'): Promise<void> {
    const cluster = where === 'new' ? undefined : this.clusters[where]?.site.server.cluster;
    await this.newSite(USUAL, cluster).tryWithoutData();
  }

  private newSite(props: Props, cluster = `cluster ${++this.serial}`): Site {
    return new Site(this.shared, new LocalServer(this.machine, this.store, cluster, this.manifests(props)), props);
  }

  private async buildCluster(place: Place, props: Props, interruption?: Interruption): Promise<Cluster> {
    const cluster = { site: this.newSite(props), previousProps: this.clusters[place]?.previousProps };
    this.clusters[place] = cluster;
    await cluster.site.start(interruption);
    return cluster;
  }

  private manifests(props: Props): Manifests {
    const key = JSON.stringify(props);
    if (!this.rendered.has(key)) {
      this.rendered.set(key, render(this.library, props, this.sequence.keep, this.store.endpoint));
    }
    return this.rendered.get(key)!;
  }

  private async merge(cluster: Cluster, props: Props, interruption?: Interruption): Promise<void> {
    const { site } = cluster;
    if (JSON.stringify(props) === JSON.stringify(site.props) && site.history) return;
    cluster.previousProps = site.props;
    site.props = props;
    site.server.apply(this.manifests(props));
    await site.start(interruption);
  }

  private async rollBack(cluster: Cluster, file: string | undefined, interruption?: Interruption): Promise<void> {
    if (file === undefined) return;
    await this.merge(cluster, { ...cluster.site.props, rollBackTo: { file, attempt: ++this.serial } }, interruption);
  }

  private async restoreFrom(cluster: Cluster, step: Step & { kind: 'restore-from' }): Promise<void> {
    const sources = {
      'own-file': { file: this.pickBackup(step.pick) },
      'own-newest': {},
      'other-server': { server: 'old', file: 'dump.rdb' },
    };
    // Half of the users leave out restoreAttempt the first time.
    const attempt = ++this.sources + (step.pick % 2);
    if (step.losesVolume) cluster.site.loseVolume();
    await this.merge(
      cluster,
      { ...cluster.site.props, restoreFrom: { ...sources[step.source], attempt } },
      step.interruption,
    );
  }

  private async setWhenEmpty(cluster: Cluster, step: Step & { kind: 'when-empty' }): Promise<void> {
    const file = this.pickBackup(step.pick);
    const whenEmpty = step.value === 'restoreBackup' ? file && { file, attempt: ++this.serial } : step.value;
    if (!whenEmpty) return;
    if (step.losesVolume) cluster.site.loseVolume();
    await this.merge(cluster, { ...cluster.site.props, whenEmpty }, step.interruption);
  }

  private async restartWithoutBucket(site: Site): Promise<void> {
    if (!site.history) return;
    const requests = this.store.requests;
    await site.restart();
    strictEqual(this.store.requests, requests, 'a server with data has asked the bucket before it started');
  }

  private pickBackup(pick: number): string | undefined {
    return picked(this.shared.model.backups, pick)?.file;
  }

  private write({ server, history }: Site): void {
    if (history) server.content = `${server.content}write ${++this.serial}\n`;
  }

  /** Each backup follows a write, so that the data shows which backup has been restored. */
  private newJob(site: Site): Job | undefined {
    const { server, history } = site;
    if (!history) return undefined;
    this.write(site);
    if (!this.origins.has(history.database)) this.origins.set(history.database, `0e${100000 + this.serial}`);
    return {
      run: server.newBackupJob(this.origins.get(history.database)!),
      backup: this.shared.model.add({ kind: 'backup', cluster: server.cluster, history, content: server.content! }),
      steps: [...JOB_STEPS],
    };
  }

  private async runJob(job: Job | undefined, stopBefore?: JobStep): Promise<void> {
    while (job && job.steps.length > 0 && job.steps[0] !== stopBefore) {
      const step = job.steps.shift()!;
      const [filesBefore, irreplaceable] = [this.files, this.shared.model.irreplaceable];
      // A later Job can prune the backup of a stalled one, which then fails instead of pruning.
      const isOverdue = step === 'prune' && !filesBefore.includes(job.backup.file!);
      await (isOverdue ? rejects(job.run(step), /No backup was deleted/) : job.run(step));
      if (step === 'upload') job.backup.file = this.files.find((name) => !filesBefore.includes(name));
      for (const { file } of irreplaceable) {
        ok(this.files.includes(file!), `pruning has deleted ${file}, which was the newest backup of its history`);
      }
      if (filesBefore.some((name) => !this.files.includes(name))) this.shared.count('prunings');
    }
  }

  /** A trial loads what a restore would load. If a restore would wait, it loads the cluster's newest backup and fails. */
  private async runTrial({ server }: Site): Promise<void> {
    const { model } = this.shared;
    const expectation = model.expectation(server.cluster);
    const own = model.backups.filter(({ cluster }) => cluster === server.cluster);
    const backup = expectation.does === 'restore' ? expectation.backup : (own.at(-1) ?? model.backups.at(-1));
    const trial = await server.runTrial();
    strictEqual(trial.content, backup?.content, `the trial has loaded the wrong backup:\n${trial.output}`);
    strictEqual(trial.ok, expectation.does === 'restore', `the trial has the wrong result:\n${trial.output}`);
    if (!backup) return;
    ok(this.files.includes(`${backup.file}.verified`), 'the trial is not recorded');
    if (!trial.ok) match(trial.output, /would wait/);
    this.shared.count('trials');
  }
}

/** Counts from the newest item. */
function picked<T>(items: readonly T[], pick: number): T | undefined {
  return items.at(-1 - (pick % items.length));
}
