import { deepStrictEqual } from 'assert';
import { mkdirSync, readdirSync, rmSync } from 'fs';
import { join } from 'path';
import { App, Chart, Size } from 'cdk8s';
import { NAMESPACE } from './network';
import { Machine, Pod } from './pod';
import type { Server } from './servers';
import type { BackupProps } from '../../../src';
import { Outcome, succeeded } from '../../harness/process/execute';
import { Ended, pause, waitFor } from '../../harness/process/wait';
import type { Library } from '../../package/release/released-sources';
import { acceptUntestedBackups } from '../../scenarios/servers/faults/usual-props';
import { wordsIn } from '../../scenarios/support/ledger';
import { NAME } from '../../scenarios/topics/backups/subjects';

/** Seconds for a start on a busy machine. */
const PATIENCE = Number(process.env.E2E_PATIENCE ?? 360);
const GRACE_SECONDS = 15;

/** One server in one cluster. Its PVCs stay while different releases run its pods. */
export class Installation {
  private readonly claims: string;
  private objects: readonly any[] = [];
  private members: Pod[] = [];
  /** The pod of `restoreFrom`, if there is one. */
  private helpers: Pod[] = [];
  private lives: Promise<unknown>[] = [];
  /** Why a pod could not be run. */
  private failure?: Error;

  public constructor(
    private readonly machine: Machine,
    private readonly server: Server,
    private readonly cluster: string,
  ) {
    this.claims = machine.run.folder.file('claims', cluster);
    mkdirSync(this.claims, { recursive: true });
  }

  /** Replaces the pods with those of this release, and waits until all members are ready. */
  public async start(library: Library, props: BackupProps = {}): Promise<void> {
    await this.startWithoutWaiting(library, props);
    await this.until('all members to be ready', () => this.areReady());
  }

  public async startWithoutWaiting(library: Library, props: BackupProps): Promise<void> {
    await this.stop();
    this.objects = this.render(library, props);
    const [set] = this.ofKind('StatefulSet');
    this.members = Array.from({ length: set.spec.replicas }, (_, ordinal) =>
      this.pod(`${NAME}-${ordinal}`, memberTemplate(set, ordinal)),
    );
    this.helpers = this.ofKind('Deployment').map(({ metadata, spec }) => this.pod(metadata.name, spec.template));
    this.publish();
    // CoreDNS must no longer say that the previous members are ready.
    await pause(500);
    this.lives = [...this.helpers, ...this.members].map((pod) =>
      pod.keepRunning().catch((error) => (this.failure = error)),
    );
  }

  public async stop(graceSeconds = GRACE_SECONDS): Promise<void> {
    await Promise.all([
      ...this.members.map((pod) => pod.stop(graceSeconds)),
      ...this.helpers.map((pod) => pod.stop(0)),
    ]);
    await Promise.all(this.lives);
    [this.members, this.helpers, this.lives] = [[], [], []];
  }

  /** Stops the pods, and deletes the PVCs of the members. */
  public async loseDisks(): Promise<void> {
    await this.stop(0);
    const ofMembers = readdirSync(this.claims).filter((claim) => /-\d+$/.test(claim));
    for (const claim of ofMembers) rmSync(join(this.claims, claim), { recursive: true });
  }

  /** Runs the Job of a backup. */
  public async tryBackup(): Promise<Outcome> {
    const { spec } = this.ofKind('CronJob').find(({ metadata }) => metadata.name === `${NAME}-backup`);
    // The name of a backup has whole seconds.
    await pause(1000);
    return this.pod(`${NAME}-backup`, spec.jobTemplate.spec.template).complete();
  }

  public async backUp(): Promise<void> {
    succeeded(await this.tryBackup());
  }

  /** Runs a line of shell in the first member. */
  public shell(line: string): Promise<Outcome> {
    return this.members[0].shell(line);
  }

  /** Writes through whichever member accepts it, and waits until every member has the word. */
  public async write(word: string): Promise<void> {
    await this.until(`a member to accept ${word}`, async () => {
      for (const member of this.members) if ((await member.shell(this.server.write(word))).ok) return true;
      return false;
    });
    for (const member of this.members) {
      await this.until(`${member.name} to have ${word}`, async () => (await this.wordsOf(member)).includes(word));
    }
  }

  /** Asserts that every member has exactly these words. */
  public async assertWords(...expected: string[]): Promise<void> {
    for (const member of this.members) {
      const words = await this.until(`${member.name} to answer`, () => this.wordsOf(member));
      deepStrictEqual(words, expected.toSorted(), `${member.name} has ${words.join(' ')}:\n${member.log.slice(-3000)}`);
    }
  }

  /** Waits until the first member logs why it waits, and fails if it starts instead. */
  public async assertWaits(reason: RegExp): Promise<void> {
    const outcome = await this.until('the server to wait', async () => {
      if (reason.test(this.members[0].log)) return 'waits';
      return (await this.areReady()) && 'has started';
    });
    deepStrictEqual(outcome, 'waits');
  }

  /** The names of the files at the top of a PVC, in order. */
  public filesOn(claim: string): string[] {
    return readdirSync(join(this.claims, claim)).sort();
  }

  public until<T>(what: string, probe: () => Promise<T | false> | T | false): Promise<T> {
    const probeUnlessFailed = () => {
      if (this.failure) throw new Ended(this.failure.stack);
      return probe();
    };
    return waitFor(what, PATIENCE, probeUnlessFailed, 1000).catch((error: Error) => {
      const logs = [...this.members, ...this.helpers].map(({ name, log }) => `--- ${name}\n${log.slice(-1500)}`);
      throw new Error([error.message, ...logs].join('\n'));
    });
  }

  private async wordsOf(member: Pod): Promise<string[]> {
    return [...new Set(wordsIn(succeeded(await member.shell(this.server.read))))].sort();
  }

  private async areReady(): Promise<boolean> {
    const results = await Promise.all(this.members.map((member) => member.probe()));
    this.publish();
    return !results.includes(false);
  }

  private publish(): void {
    this.machine.network.publish(this.ofKind('Service'), [...this.members, ...this.helpers]);
  }

  private pod(name: string, template: object): Pod {
    return new Pod(this.machine, name, template, { objects: this.objects, claims: this.claims, cluster: this.cluster });
  }

  private ofKind(kind: string): any[] {
    return this.objects.filter((object) => object.kind === kind);
  }

  private render(library: Library, props: BackupProps): any[] {
    const chart = new Chart(new App(), 'chart', { namespace: NAMESPACE });
    const { replicas } = this.server;
    const credentials = library.Credentials.fromSecretName('password');
    // Releases before 0.5.0 reject a single member without this.
    const disruption = replicas === 1 ? library.Disruption.allowOutage('a test') : undefined;
    const server = this.server.declare(
      chart,
      { replicas, storage: Size.gibibytes(1), credentials, disruption, ...props },
      library,
    );
    acceptUntestedBackups(server, library);
    return chart.toJson();
  }
}

/** The template with what the controller of a StatefulSet adds for one pod. */
function memberTemplate({ spec: { template, serviceName, volumeClaimTemplates = [] } }: any, ordinal: number): object {
  const pod = `${NAME}-${ordinal}`;
  const labels = {
    ...template.metadata.labels,
    'statefulset.kubernetes.io/pod-name': pod,
    'apps.kubernetes.io/pod-index': `${ordinal}`,
  };
  const claims = volumeClaimTemplates.map(({ metadata: { name } }: any) => ({
    name,
    persistentVolumeClaim: { claimName: `${name}-${pod}` },
  }));
  return {
    metadata: { labels },
    spec: { ...template.spec, subdomain: serviceName, volumes: [...(template.spec.volumes ?? []), ...claims] },
  };
}
