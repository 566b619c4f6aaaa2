// Runs one pod with several security contexts in turn, on the same PVC.
import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { compileFunction } from 'vm';
import { type Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Disruption, StatefulWorkload, type StatefulWorkloadProps } from '../../../../src';
import { containerStatuses } from '../../../../src/rehearse/checks/live';
import type { Context, Rendered } from '../../runner/context';
import { logOf } from '../../support/jobs';
import { LiveSet } from '../../support/live-set';

/** A server that ignores its stop signal takes the whole grace period, and so misses the limit. */
const SECONDS = { gracePeriod: 120, stop: 60, start: 300 };

export interface Server {
  readonly container: kplus.ContainerProps & { readonly portNumber: number };
  readonly directory: string;
  /** A line of shell that stores `$1`. */
  readonly write: string;
  /** A line of shell that prints all that was stored. */
  readonly read: string;
}

export interface Variant {
  readonly props: StatefulWorkloadProps;
  readonly rights?: kplus.ContainerSecurityContextProps;
  readonly init?: kplus.ContainerProps;
  readonly emptyDirs?: readonly string[];
  readonly subPath?: string;
}

/** The security context that a fix asks for, as a user would paste it. */
export function advisedIn(fix: string): kplus.ContainerSecurityContextProps {
  const [, fields] = /write (.+?) in the container's securityContext/.exec(fix) ?? [];
  ok(fields, `the fix names no security context: ${fix}`);
  return compileFunction(`return { ${fields} };`, ['kplus'])(kplus);
}

export async function enforceBaseline({ client, namespace }: Context): Promise<void> {
  const labels = { 'pod-security.kubernetes.io/enforce': 'baseline', 'pod-security.kubernetes.io/warn': 'baseline' };
  await client.patch(`/api/v1/namespaces/${namespace}`, { metadata: { labels } });
}

export function declareServer(chart: Chart, name: string, server: Server, variant: Variant): StatefulWorkload {
  const { props, rights, init, emptyDirs = [], subPath } = variant;
  const workload = new StatefulWorkload(chart, name, {
    disruption: Disruption.allowOutage('a test'),
    terminationGracePeriod: Duration.seconds(SECONDS.gracePeriod),
    ...props,
  });
  const container = workload.addContainer({
    ...server.container,
    securityContext: rights,
    readiness: kplus.Probe.fromTcpSocket({ periodSeconds: Duration.seconds(1) }),
    resources: { memory: { request: Size.mebibytes(64) } },
  });
  const claim = workload.claim('data', { storage: Size.gibibytes(1) });
  claim.mount(container, server.directory, { subPath });
  if (init) claim.mount(workload.addInitContainer(init), server.directory);
  emptyDirs.forEach((path, i) => container.mount(path, kplus.Volume.fromEmptyDir(chart, `empty-${i}`, `empty-${i}`)));
  return workload;
}

export class Subject {
  private readonly words: string[] = [];
  private set?: LiveSet;

  public constructor(
    private readonly context: Context,
    private readonly name: string,
    private readonly server: Server,
  ) {}

  /**
   * Asserts that a container exits with this error, and that this rule has predicted it.
   *
   * @returns the fix of the finding
   */
  public async fails(variant: Variant, error: RegExp, finding: string): Promise<string> {
    const rendered = this.render(variant);
    const found = rendered.declared.findings.find(({ severity, ruleId }) => `${severity} ${ruleId}` === finding);
    ok(found, `${this.name} gets no ${finding}`);
    await this.apply(rendered);
    await this.expectExit(error);
    return found.fix;
  }

  /** Asserts that the first pod starts, and that the next one exits with this error. */
  public async startsOnce(variant: Variant, error: RegExp): Promise<void> {
    await this.apply(this.render(variant));
    await this.write();
    await this.replacePod();
    await this.expectExit(error);
  }

  public works(variant: Variant): Promise<void> {
    return this.worksAs(this.render(variant));
  }

  /** Asserts that the synth is silent, and that the pod starts, stops in time, and restarts with all data so far. */
  public async worksAs(rendered: Rendered<StatefulWorkload>): Promise<void> {
    deepStrictEqual(
      rendered.declared.findings.filter(({ severity }) => severity !== 'info'),
      [],
    );
    await this.apply(rendered);
    await this.write();
    const { terminationGracePeriodSeconds } = (await this.set!.object()).spec.template.spec;
    const start = Date.now();
    await this.replacePod();
    const limit = Math.min(SECONDS.stop, terminationGracePeriodSeconds - 1);
    this.context.measure(`the stop of ${this.name}`, (Date.now() - start) / 1000, limit);
    await this.set!.whenComplete(SECONDS.start);
    strictEqual((await this.shell(this.server.read)).trim(), this.words.join('\n'));
  }

  public shell(line: string, ...args: string[]): Promise<string> {
    return this.context.exec(`${this.name}-0`, ['sh', '-c', line, 'sh', ...args]);
  }

  private render(variant: Variant): Rendered<StatefulWorkload> {
    return this.context.synth((chart) => declareServer(chart, this.name, this.server, variant));
  }

  private async apply(rendered: Rendered<StatefulWorkload>): Promise<void> {
    const [old] = (await this.set?.pods()) ?? [];
    const set = (this.set = await LiveSet.apply(this.context, rendered));
    if (old === undefined) return;
    await this.context.until(`the controller to see the change of ${this.name}`, SECONDS.start, async () => {
      const { metadata, status } = await set.object();
      return status.observedGeneration === metadata.generation;
    });
    // A rolling update never replaces a pod that is not ready.
    if (!old.ready) await set.remove(old);
    await this.whenGone(old.uid);
  }

  private async write(): Promise<void> {
    await this.set!.whenComplete(SECONDS.start);
    const word = `${this.name}-${this.words.length}`;
    await this.shell(this.server.write, word);
    this.words.push(word);
  }

  private async replacePod(): Promise<void> {
    const pod = await this.set!.pod(0);
    await this.set!.remove(pod);
    await this.whenGone(pod.uid);
  }

  private async whenGone(uid: string): Promise<void> {
    const isGone = async (): Promise<boolean> => (await this.set!.pods()).every((pod) => pod.uid !== uid);
    await this.context.until(`the pod of ${this.name} to stop`, SECONDS.start, isGone);
  }

  private async expectExit(error: RegExp): Promise<void> {
    const { context } = this;
    const pod = `${this.name}-0`;
    const output = await context.until(`a container of ${pod} to fail`, SECONDS.start, async () => {
      const { items } = await context.client.get(`${context.path('pods')}?fieldSelector=metadata.name%3D${pod}`);
      for (const { name, state, lastState } of items.flatMap(containerStatuses)) {
        const end = state?.terminated ?? (state?.waiting && lastState?.terminated);
        const text = end?.exitCode ? `${end.message ?? ''}${await logOf(context, pod, name)}` : '';
        // The kubelet removes the log of an earlier attempt when the next one ends.
        if (text !== '' && !text.startsWith('unable to retrieve')) return text;
      }
      return undefined;
    });
    context.step(`${pod}: ${output.trim().split('\n').at(-1)}`);
    match(output, error);
  }
}
