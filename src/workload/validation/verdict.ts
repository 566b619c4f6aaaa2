import { Chart } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import { type RenderedSet, acrossCharts } from './across-charts';
import { permissionsIn } from './api-token';
import { AppObjects } from './app-objects';
import { causesOnly } from './consequences';
import { DefaultNamespaceUse } from './default-namespace';
import { type Neighbour, neighbours } from './neighbours';
import { AlreadyReported, declared } from './problem';
import { scaleTargets } from './scale-targets';
import { statedImagesOf } from './stated-images';
import { UsedObjects } from './used-objects';
import type { StatedImages } from '../../facts/stated/stated-images';
import { assetsNamed } from '../../io/assets';
import { isClusterDns } from '../../model/objects/hosts/cluster-dns-config';
import { ObjectSet } from '../../model/objects/object-set';
import { SetView } from '../../model/objects/set-view';
import { kindOfVolume } from '../../model/objects/storage/volumes';
import { Secrets } from '../../model/secrets';
import { valueAt } from '../../model/values/json';
import { type DetailedFinding, messageFields, messageOf } from '../../rules/details';
import { RULES, budgetsOver, identityOf, judge } from '../../rules/engine';
import { Finding } from '../../rules/finding';
import { Target } from '../../rules/rule';
import type { Judged } from '../../rules/runner/run';
import { ofUsedObject } from '../../rules/runner/severity';
import { withSuffix } from '../../text/message';
import { type CheckedConstruct, type ObjectsOf, remainingObjects } from '../synth/checked-construct';
import type { JudgedObject } from '../synth/judged-object';
import { attempt } from '../synth/plain';

/** The findings for all constructs of a construct tree, and the objects that were checked. */
export interface SynthVerdict {
  readonly rendered: ReadonlyMap<JudgedObject, any>;
  readonly findings: ReadonlyMap<CheckedConstruct, readonly Finding[]>;
  /** The objects of our constructs in each chart. */
  readonly objects: ReadonlyMap<Chart, readonly JudgedObject[]>;
  /** The other objects of each chart, as they were checked. */
  readonly neighbours: ReadonlyMap<Chart, readonly Neighbour[]>;
  readonly failed: boolean;
}

type Findings = Map<CheckedConstruct, Finding[]>;

interface SetToJudge extends RenderedSet {
  /** The Namespaces of its chart, which may enforce a Pod Security level, with the stated facts about images. */
  readonly context: ObjectSet;
}

/** The objects of our constructs in one chart. */
interface RenderedChart {
  /** The JSON of every object that could be rendered, with its origin. */
  readonly origins: ReadonlyMap<any, { readonly construct: CheckedConstruct; readonly object: JudgedObject }>;
  /** The JSON of each construct that rendered completely. Checking the others would only report their missing objects. */
  readonly groups: readonly any[][];
}

/** Renders every object once and runs the rules, chart by chart. */
export function judgeCharts(all: readonly CheckedConstruct[], objectsOf: ObjectsOf = remainingObjects): SynthVerdict {
  const rendered = new Map<JudgedObject, any>();
  const around = new Map<Chart, readonly Neighbour[]>();
  const objects = new Map<Chart, readonly JudgedObject[]>();
  const sets: SetToJudge[] = [];
  const appObjects = new AppObjects();
  const findings: Findings = new Map(
    all.map((construct) => [construct, [...construct._internals.problems(appObjects)]]),
  );
  for (const [chart, constructs] of byChart(all)) {
    const rulesReported = ruleIdsOf(constructs, findings);
    const ours = renderChart(constructs, objectsOf, findings);
    objects.set(chart, constructs.flatMap(objectsOf));
    const images = imagesOfChart(constructs, findings);
    const others = neighbours(chart, objectsOf);
    around.set(chart, others);
    const namespaces = others.map(({ json }) => json).filter(({ kind }) => kind === 'Namespace');
    const context = new ObjectSet(namespaces, images);
    for (const [json, { construct, object }] of ours.origins) {
      rendered.set(object, json);
      if (json.kind === 'StatefulSet') sets.push({ construct, json, context });
    }
    const scaled = scaleTargets(others.map(({ json }) => json));
    for (const construct of constructs) {
      findings.get(construct)!.push(...(construct._internals.autoscalerProblems?.(scaled, appObjects) ?? []));
    }
    addTokenProblems(ours, others, findings);
    addOwnNameProblems(ours, others, findings);
    judgeChart({ constructs, ours, others, rulesReported, images }, findings);
  }
  addOmissionProblems(sets, new DefaultNamespaceUse(rendered, appObjects), appObjects, findings);
  for (const { construct, finding } of acrossCharts(sets)) findings.get(construct)!.push(finding);
  causesOnly(findings);
  return { rendered, objects, neighbours: around, findings, failed: hasErrors(findings) };
}

export function hasErrors(findings: SynthVerdict['findings']): boolean {
  return [...findings.values()].some((list) => list.some((f) => f.severity === 'error'));
}

/** The stated facts about images. A mistake in them concerns every construct of the chart: the first one reports it. */
function imagesOfChart(constructs: readonly CheckedConstruct[], findings: Findings): StatedImages {
  const { images, problems } = statedImagesOf(constructs);
  const [first] = constructs;
  findings
    .get(first)!
    .push(...problems.map((problem) => declared(first._internals.objects[0], first.node.path, problem)));
  return images;
}

function addTokenProblems(ours: RenderedChart, others: readonly Neighbour[], findings: Findings): void {
  const permissions = permissionsIn(others.map(({ json }) => json));
  if (permissions === undefined) return;
  for (const [json, { construct }] of ours.origins) {
    if (json.kind !== 'StatefulSet') continue;
    findings.get(construct)!.push(...(construct._internals.tokenProblems?.(json, permissions) ?? []));
  }
}

function addOwnNameProblems(ours: RenderedChart, others: readonly Neighbour[], findings: Findings): void {
  const all = new ObjectSet([...ours.origins.keys(), ...others.map(({ json }) => json)]);
  for (const [json, { construct }] of ours.origins) {
    if (json.kind === 'StatefulSet') {
      findings.get(construct)!.push(...(construct._internals.ownNameProblems?.(json, all) ?? []));
    }
  }
}

/** These run after the rules, and add nothing if the rule of the same id has warned already. */
function addOmissionProblems(
  sets: readonly SetToJudge[],
  inDefault: DefaultNamespaceUse,
  app: AppObjects,
  findings: Findings,
): void {
  for (const { construct, json, context } of sets) {
    const known = findings.get(construct)!;
    const isNew = ({ ruleId }: Finding) => !known.some((other) => other.ruleId === ruleId && other.severity !== 'info');
    known.push(
      ...(construct._internals.omissionProblems?.(new SetView(json, context), inDefault, app).filter(isNew) ?? []),
    );
  }
}

function ruleIdsOf(constructs: readonly CheckedConstruct[], findings: Findings): Map<CheckedConstruct, Set<string>> {
  return new Map(
    constructs.map((construct) => [construct, new Set(findings.get(construct)!.map(({ ruleId }) => ruleId))]),
  );
}

/** Adds a finding for each object that cannot be rendered. */
function renderChart(constructs: readonly CheckedConstruct[], objectsOf: ObjectsOf, findings: Findings): RenderedChart {
  const origins = new Map<any, { construct: CheckedConstruct; object: JudgedObject }>();
  const groups: any[][] = [];
  for (const construct of constructs) {
    const group: any[] = [];
    let isComplete = true;
    for (const object of objectsOf(construct)) {
      try {
        const json = object._render();
        origins.set(json, { construct, object });
        group.push(json);
      } catch (e) {
        if (!(e instanceof AlreadyReported)) findings.get(construct)!.push(unrendered(construct, object, e as Error));
        isComplete = false;
      }
    }
    if (isComplete) groups.push(group);
  }
  return { origins, groups };
}

interface ChartToJudge {
  readonly constructs: readonly CheckedConstruct[];
  readonly ours: RenderedChart;
  readonly others: readonly Neighbour[];
  readonly images: StatedImages;
  /** The rules that each declaration has reported itself, which are not repeated for its manifest. */
  readonly rulesReported: ReadonlyMap<CheckedConstruct, ReadonlySet<string>>;
}

/** Adds what the rules find to the findings of each construct, and hides secrets in all of them. */
function judgeChart({ constructs, ours, others, rulesReported, images }: ChartToJudge, findings: Findings): void {
  const ourObjects = ours.groups.flat();
  const objects = [
    ...ourObjects,
    ...withoutUnrelatedBudgets(
      ourObjects,
      others.map(({ json }) => json),
    ),
  ];
  const otherPaths = new Map(others.map(({ json, path }) => [json, path]));
  const pathOf = (json: any) => ours.origins.get(json)?.object.node.path ?? otherPaths.get(json);
  const ownerOf = (json: any) => ours.origins.get(json)?.construct;

  // A synth does not print infos, and searching all objects for secrets takes time.
  const secrets = new Secrets(objects, assetsNamed);
  for (const construct of constructs) {
    findings.set(
      construct,
      findings.get(construct)!.map((finding) => secrets.hideWhenRead(finding)),
    );
  }
  const usedObjects = new UsedObjects(objects, others, ownerOf);
  const warnUser = (judged: Judged, target: Target): void => {
    const user = usedObjects.reporterOf(judged);
    if (user?._internals.target !== target) return;
    const finding = located(ofUsedObject(judged), pathOf(judged.object)!, pathOf);
    findings.get(user)!.push(secrets.hideWhenRead(finding, judged));
  };
  for (const target of targets(constructs)) {
    for (const judged of judge(objects, RULES, target, images, { isSynth: true })) {
      const owner = ownerOf(judged.object) ?? ownerOf(judged.set?.object);
      // A ConfigMap of cluster DNS concerns every construct of the chart: the first one reports it.
      const construct = owner ?? (isClusterDns(judged.object) ? constructs[0] : undefined);
      if (!construct) warnUser(judged, target);
      if (
        !construct ||
        construct._internals.target !== target ||
        rulesReported.get(construct)!.has(judged.finding.ruleId)
      ) {
        continue;
      }
      const path = owner ? owner.node.path : (pathOf(judged.object) ?? construct.node.path);
      findings.get(construct)!.push(secrets.hideWhenRead(located(judged, path, pathOf), judged));
    }
  }
}

/** Charts may go to different clusters, so objects of two charts are never compared. */
function byChart(constructs: readonly CheckedConstruct[]): Map<Chart, CheckedConstruct[]> {
  const charts = new Map<Chart, CheckedConstruct[]>();
  for (const construct of constructs) {
    const chart = Chart.of(construct);
    const found = charts.get(chart);
    if (found) found.push(construct);
    else charts.set(chart, [construct]);
  }
  return charts;
}

/** Drops the PodDisruptionBudgets that neither select our pods nor share a name with ours. Their pods may be in another chart. */
function withoutUnrelatedBudgets(objects: readonly any[], others: readonly any[]): readonly any[] {
  const isBudget = (object: any) => object.kind === 'PodDisruptionBudget';
  if (!others.some(isBudget)) return others;
  const ours = budgetsOver(objects);
  const names = new Set(objects.filter(isBudget).map(identityOf));
  return others.filter((object) => !isBudget(object) || ours(object) || names.has(identityOf(object)));
}

function targets(constructs: readonly CheckedConstruct[]): Set<Target> {
  return new Set(constructs.map((construct) => construct._internals.target));
}

/** Adds the declaration to a finding. If two objects are at fault, the message names both declarations. */
function located(judged: Judged, constructPath: string, pathOf: (json: any) => string | undefined): DetailedFinding {
  const { finding, object, related } = judged;
  if (isFileMount(judged)) return { ...finding, subjects: { ...finding.subjects, isFileMount: true }, constructPath };
  if (!related) return { ...finding, constructPath };
  const declaredBy = [pathOf(related) ?? '', pathOf(object) ?? ''] as const;
  const message = withSuffix(messageOf(finding), ` (declared by ${declaredBy.join(' and ')})`);
  return { ...finding, ...messageFields(message), subjects: { ...finding.subjects, declaredBy }, constructPath };
}

function isFileMount({ set, object, path }: Judged): boolean {
  const at = path.indexOf('volumeMounts');
  if (at < 0 || set === undefined) return false;
  return kindOfVolume(set, valueAt(object, path.slice(0, at + 2))?.name) === 'files';
}

function unrendered(construct: CheckedConstruct, object: JudgedObject, error: Error): Finding {
  const what =
    object.kind === 'StatefulSet' ? (unrenderableContainer(construct) ?? 'the StatefulSet') : `the ${object.kind}`;
  return declared(object, construct.node.path, {
    ruleId: 'renders',
    field: '',
    message: `${what} cannot be rendered: ${error.message.replace(/\.$/, '')}`,
    fix: 'correct the error that this message describes',
  });
}

/** Names the first container that cannot be rendered, if there is one. */
function unrenderableContainer(construct: CheckedConstruct): string | undefined {
  const { containers = [], initContainers = [] } = construct as Partial<kplus.AbstractPod>;
  const found = [...containers, ...initContainers].find(
    (container) => attempt(() => container._toKube()) === undefined,
  );
  return found && `container ${JSON.stringify(found.name)}`;
}
