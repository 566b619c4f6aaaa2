import { isDeepStrictEqual } from 'util';
import { APPLY_KINDS, Applied, Applier, ApplyKind, keyOf } from './applies/applier';
import { History, Manifests, asCure } from './applies/history';
import { serverHistories } from './applies/server-edits';
import { changesOf, forecastOf, losesEntry, surprisesIn } from './applies/stored-result';
import { recreateHistoriesOfWorkload, workloadHistories } from './applies/workload-edits';
import { ensureNamespace } from './ensure';
import { Kubectl } from './rendering/kubectl';
import { Version, minorOf } from './versions';
import { READS_EMPTY_KEYS } from '../../../../src/diff/apply/missing-keys';
import { READS_DUPLICATES } from '../../../../src/diff/apply/repeated-keys';
import { RELEASES_NODE_PORTS } from '../../../../src/diff/apply/staying-fields';
import { needsManualSteps } from '../../../../src/diff/changes/change';
import type { Comparison } from '../../../../src/diff/results/comparison';
import { RECREATE } from '../../../../src/model/objects/disruption/update-order';
import { VALIDATES_TEMPLATES } from '../../../../src/rules/pod/template-annotations-valid';
import {
  APPLY_CASES,
  CURES,
  MISSING_KEY_CASES,
  RECREATE_CASES,
  RECREATE_CURE,
  SECRET_CASES,
  SECRET_CURE,
  STATED_TCP,
  TCP,
  UDP,
  environment,
  ports,
  pullSecrets,
  variables,
} from '../../../../test/diff/apply/apply-cases';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { atATime } from '../at-a-time';
import { Progress } from '../progress';
import { Part, Tally } from '../tally';

const IN_FLIGHT = 24;
/** No pods are needed, and controllers would write to the objects that are compared. */
const MANAGER_FLAGS = ['--controllers=serviceaccount-controller'];

/** Applies one edit after another, and compares each stored object with a new one and with the forecast of `diff`. */
export async function proveApplies(version: Version, only: readonly string[] = ['']): Promise<Part[]> {
  const ofRecreate = minorOf(version) >= RECREATE ? recreateHistories() : [];
  const ofMissingKeys = missingKeyHistories(minorOf(version));
  const histories = [
    ...writtenHistories(minorOf(version)),
    ...ofRecreate,
    ...ofMissingKeys,
    ...workloadHistories(),
    ...serverHistories(),
  ].filter(({ what }) => only.some((text) => what.includes(text)));
  const plane = await ControlPlane.start({ version, managerFlags: MANAGER_FLAGS });
  try {
    const kubectl = new Kubectl(plane, version);
    const parts: Part[] = [];
    for (const kind of APPLY_KINDS) parts.push(await new Trial(plane, kubectl, version, kind).run(histories));
    return parts;
  } finally {
    await plane.stop();
  }
}

function placed(object: KubernetesObject): Manifests {
  return (name) => [{ ...object, metadata: { name, namespace: name } }];
}

function recreateHistories(): History[] {
  return [
    ...RECREATE_CASES.map(([what, old, next]) => ({ what, steps: [old, next].map(placed) })),
    asCure({ what: 'Recreate for a StatefulSet', steps: RECREATE_CURE.map(placed) }),
    ...recreateHistoriesOfWorkload(),
  ];
}

function missingKeyHistories(minor: number): History[] {
  const repairs = [
    ['a pull secret without a name', pullSecrets(''), pullSecrets('a')] as const,
    ['a pull secret without a name beside another', pullSecrets('', 'a'), pullSecrets('a')] as const,
    ...(minor < VALIDATES_TEMPLATES ? MISSING_KEY_CASES : []),
  ];
  return repairs.flatMap(([what, broken, repaired]) => {
    const steps = [broken, repaired].map(placed);
    // Older versions fail on these lists with either kind of apply, which `diff` must then predict.
    const { imagePullSecrets, hostAliases } = broken.spec.template.spec;
    const isCure = minor >= READS_EMPTY_KEYS || !(imagePullSecrets || hostAliases);
    const serverSide = { what, steps, serverSideStep: 1 };
    return [{ what, steps }, isCure ? asCure(serverSide) : serverSide];
  });
}

function writtenHistories(minor: number): History[] {
  // Where a version is too old for a cure, `diff` must predict that it fails.
  const asCureSince = (since: number, history: History) => (minor < since ? history : asCure(history));
  return [
    ...APPLY_CASES.map(([what, old, next]) => ({ what, steps: [old, next].map(placed) })),
    ...changesOfTwins().map((lists) => ({
      what: `ports ${JSON.stringify(lists)}`,
      steps: lists.map((each) => placed(ports(...each))),
    })),
    ...additionsOfEqualVariables().map((lists) => ({
      what: `equal variables ${lists.join(' to ')}`,
      steps: lists.map((each) => placed(environment(each))),
    })),
    ...SECRET_CASES.map(([what, old, next]) => ({ what, steps: [old, next].map(placed), isOnlyOfKubectl: true })),
    asCure({ what: 'a key in stringData', steps: SECRET_CURE.map(placed), isOnlyOfKubectl: true }),
    ...CURES.map(([what, ...steps]) =>
      asCureSince(what === 'node ports' ? RELEASES_NODE_PORTS : 0, { what, steps: steps.map(placed) }),
    ),
    asCureSince(READS_DUPLICATES, {
      what: 'a repeated variable',
      steps: [variables('a', 'b'), variables('b')].map(placed),
      serverSideStep: 1,
    }),
  ];
}

/** Every change from or to twins, among some ways to write them. */
function changesOfTwins(): object[][][] {
  const tcp = [TCP, STATED_TCP, { ...TCP, targetPort: 54 }];
  const udp = [UDP, { ...UDP, targetPort: 54 }];
  const twins = tcp.flatMap((one) =>
    udp.flatMap((other) => [
      [one, other],
      [other, one],
    ]),
  );
  const lists = [...[...tcp, ...udp].map((port) => [port]), ...twins];
  return lists.flatMap((old) =>
    lists.filter((next) => next !== old && old.length + next.length > 2).map((next) => [old, next]),
  );
}

/** Every order of two or three equal variables, a new one and an old one, which either changes or stays. */
function additionsOfEqualVariables(): string[][] {
  const ordersOf = (words: readonly string[]): string[] =>
    words.length === 1
      ? [words[0]]
      : [
          ...new Set(
            words.flatMap((word, i) => ordersOf(words.filter((_, j) => j !== i)).map((rest) => `${word} ${rest}`)),
          ),
        ];
  const lists = ['TWIN TWIN NEW OLD', 'TWIN TWIN NEW OLD=2', 'TWIN TWIN TWIN NEW OLD'].flatMap((each) =>
    ordersOf(each.split(' ')),
  );
  return ['OLD', 'TWIN OLD'].flatMap((old) => lists.map((next) => [old, next]));
}

class Trial {
  private readonly appliers: Record<ApplyKind, Applier>;
  private readonly outcomes = new Tally();
  /** Node ports belong to the whole cluster, so the histories that state them take turns. */
  private lastWithNodePorts: Promise<unknown> = Promise.resolve();

  public constructor(
    private readonly plane: ControlPlane,
    kubectl: Kubectl,
    private readonly version: Version,
    private readonly kind: ApplyKind,
  ) {
    this.appliers = {
      'client-side': new Applier(plane, kubectl, 'client-side'),
      'server-side': new Applier(plane, kubectl, 'server-side'),
    };
  }

  public async run(histories: readonly History[]): Promise<Part> {
    const name = `${this.kind} applies, Kubernetes ${this.version}`;
    const progress = new Progress(name, histories.length);
    const failures: string[] = [];
    await atATime(
      [...histories.entries()],
      async ([i, history]) => {
        const problems = await this.inTurn(history, `${this.kind[0]}${i}x`).catch(({ message }: Error) => [message]);
        if (problems.length > 0) failures.push(`${history.what}: ${problems.join('; ')}`);
        progress.step();
      },
      IN_FLIGHT,
    );
    return {
      name,
      passed: histories.length - failures.length,
      failed: failures.length,
      detail: `${this.outcomes}`,
      failures,
    };
  }

  private async inTurn(history: History, namespace: string): Promise<string[]> {
    const steps = history.steps.map((step) => step(namespace));
    const follow = (): Promise<string[]> => this.follow(history, steps, namespace);
    if (!JSON.stringify(steps).includes('"nodePort"')) return follow();
    return (this.lastWithNodePorts = this.lastWithNodePorts.then(follow, follow));
  }

  private async follow(history: History, steps: KubernetesObject[][], namespace: string): Promise<string[]> {
    const { client } = this.plane;
    const edited = editedObjects(steps);
    if (edited[0].length === 0) return ['the edit changes no object'];
    await ensureNamespace(client, namespace);
    try {
      const fresh = await Promise.all(
        edited.slice(1).map((objects) => Promise.all(objects.map((object) => client.create(object, { dryRun: true })))),
      );
      let stored = await Promise.all(edited[0].map((object) => this.create(object, steps[0])));
      const problems: string[] = [];
      for (let i = 1; i < steps.length; i++) {
        const kind = i === history.serverSideStep ? 'server-side' : this.kind;
        const forecast = forecastOf(
          steps[i - 1],
          steps[i],
          history.isOnlyOfKubectl ? 'client-side' : kind,
          this.version,
        );
        const results = await Promise.all(edited[i].map((object) => this.appliers[kind].apply(object)));
        results.forEach((result, j) => {
          const seen = { ...result, manifest: edited[i][j], before: stored[j], fresh: fresh[i - 1][j] };
          this.outcomes.add(result.stored ? 'objects stored' : 'objects refused');
          problems.push(...contradictions(seen, forecast, kind).map((each) => `${seen.manifest.kind}: ${each}`));
        });
        if (history.isCure && repeatsAdvice(forecast)) problems.push(`diff objects to step ${i}`);
        stored = results.map((result, j) => result.stored ?? stored[j]);
      }
      return problems;
    } finally {
      await client.delete(`/api/v1/namespaces/${namespace}/services`);
    }
  }

  /** Applies the first version of an object, and scales it as far as its autoscaler may. */
  private async create(object: KubernetesObject, all: readonly KubernetesObject[]): Promise<KubernetesObject> {
    const { client } = this.plane;
    const { stored, refused } = await this.appliers[this.kind].apply(object);
    // Only a client-side apply can have created such an object.
    if (/duplicate entries for key|omits key field/.test(refused ?? '')) {
      return this.appliers['client-side'].store(object);
    }
    if (stored === undefined) throw new Error(refused);
    const scaler = all.find(({ kind }) => kind === 'HorizontalPodAutoscaler');
    if (scaler === undefined || object.kind !== 'StatefulSet') return stored;
    const path = await client.pathOf(object);
    await client.patch(`${path}/scale`, { spec: { replicas: scaler.spec.maxReplicas } });
    return client.get(path);
  }
}

/** For each step, the objects that are in all steps and differ between some of them. */
function editedObjects(steps: readonly KubernetesObject[][]): KubernetesObject[][] {
  const versions = steps[0].map((first) =>
    steps.flatMap((objects) => objects.filter((each) => keyOf(each) === keyOf(first))),
  );
  const edited = versions.filter(
    (all) => all.length === steps.length && all.some((each) => !isDeepStrictEqual(each, all[0])),
  );
  return steps.map((_, i) => edited.map((all) => all[i]));
}

interface Seen extends Applied {
  readonly manifest: KubernetesObject;
  readonly before: KubernetesObject;
  readonly fresh: KubernetesObject;
}

function contradictions(
  { manifest, before, fresh, stored, refused }: Seen,
  forecast: Comparison,
  kind: ApplyKind,
): string[] {
  const changes = changesOf(forecast, manifest);
  const rejections = changes.filter(({ effect }) => effect === 'rejected');
  if (stored === undefined) {
    return rejections.length > 0 || changes.some(losesEntry) ? [] : [`diff has no rejection, but: ${refused}`];
  }
  // The forecast for server-side apply is that for Flux, whose dry run also fails on a port that kubectl frees in time.
  const untrue = rejections.filter(({ ruleId }) => !(kind === 'server-side' && ruleId === 'diff-node-port'));
  const problems = [
    ...untrue.map(({ message }) => `it is stored, but diff says: ${message}`),
    ...surprisesIn(stored, fresh, manifest, forecast),
  ];
  if (manifest.kind !== 'StatefulSet' || changes.some(losesEntry)) return problems;

  const hasNewTemplate = !isDeepStrictEqual(before.spec.template, stored.spec.template);
  // A repeated pull secret is a known difference, after which diff forecasts a restart too many.
  if (!isDeepStrictEqual(fresh.spec.template.spec.imagePullSecrets, stored.spec.template.spec.imagePullSecrets)) {
    return problems;
  }
  if (hasNewTemplate !== changes.some(({ ruleId }) => ['diff-template', 'diff-partition-left'].includes(ruleId))) {
    problems.push(`the pod template ${hasNewTemplate ? 'changes' : 'stays'}, but diff says the opposite`);
  }
  const announcesFewerPods = changes.some(({ ruleId }) =>
    ['diff-replicas-down', 'diff-replicas-with-list', 'diff-replicas-removed'].includes(ruleId),
  );
  if (stored.spec.replicas < before.spec.replicas && !announcesFewerPods) {
    problems.push('pods are removed, but diff does not say so');
  }
  return problems;
}

function repeatsAdvice({ changes, notJudged }: Comparison): boolean {
  const keepsAccount = notJudged.some(({ message }) => message.includes('keep the ServiceAccount'));
  const keepsKey = notJudged.some(({ field }) => field.endsWith('stringData'));
  return (
    keepsAccount ||
    keepsKey ||
    changes.some((change) => needsManualSteps(change) || change.ruleId === 'diff-field-stays')
  );
}
