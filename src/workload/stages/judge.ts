import type { Chart } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import { acrossCharts } from './across-charts';
import { AppView } from './app-view';
import type { CheckedConstruct } from './checked-construct';
import { type JudgedObject, isJudged } from './current-manifest';
import { AlreadyReported, type DeclarationProblem, declared } from './problem';
import type { RenderedApp } from './rendered-app';
import { causesOnly } from './root-causes';
import { statedImagesOf } from './stated-images';
import { UsedObjects } from './used-objects';
import type { StatedImages } from '../../facts/stated/stated-images';
import { assetsNamed } from '../../io/assets';
import { isClusterDns } from '../../model/objects/hosts/cluster-dns-config';
import { kindOfVolume } from '../../model/objects/storage/volumes';
import { Secrets } from '../../model/secrets';
import { type Json, valueAt } from '../../model/values/json';
import { type DetailedFinding, messageFields, messageOf } from '../../rules/details';
import { RULES, budgetsOver, identityOf, judge } from '../../rules/engine';
import type { Finding } from '../../rules/finding';
import type { Judged } from '../../rules/runner/run';
import { ofUsedObject } from '../../rules/runner/severity';
import { withSuffix } from '../../text/message';
import { attempt } from '../values/plain';

type Findings = Map<CheckedConstruct, Finding[]>;

/** What the rules get of one chart. */
interface ChartInput {
  readonly constructs: readonly CheckedConstruct[];
  readonly objects: readonly Json[];
  readonly images: StatedImages;
  readonly secrets: Secrets;
  /** The construct that has created an object, if it is one of ours. */
  readonly ownerOf: (json: Json) => CheckedConstruct | undefined;
  readonly pathOf: (json: Json) => string | undefined;
}

/** Runs the checks of the declarations and the rules. Charts may go to different clusters, so the rules get them one by one. */
export function judgeApp(rendered: RenderedApp, charts: ReadonlyMap<Chart, readonly CheckedConstruct[]>): Findings {
  const stated = new Map([...charts].map(([chart, constructs]) => [chart, statedImagesOf(constructs)]));
  const view = new AppView(rendered, (chart) => stated.get(chart)?.images);
  const findings: Findings = new Map();
  for (const [chart, constructs] of charts) {
    const { images, problems: ofImages } = stated.get(chart)!;
    const input = inputOf(rendered, chart, constructs, images);
    const ofRules = findingsOfRules(input);
    for (const construct of constructs) {
      // A mistake in the facts about images concerns every construct of the chart: the first one reports it.
      const problems = [
        ...construct._internals.declaration.problems(view),
        ...(construct === constructs[0] ? ofImages : []),
      ];
      const failures = renderingFailures(construct, rendered);
      findings.set(construct, merged(construct, [...problems, ...failures], ofRules.get(construct)!, input.secrets));
    }
  }
  for (const { construct, finding } of acrossCharts(rendered, [...findings.keys()])) {
    findings.get(construct)!.push(finding);
  }
  causesOnly(findings);
  return findings;
}

function inputOf(
  rendered: RenderedApp,
  chart: Chart,
  constructs: readonly CheckedConstruct[],
  images: StatedImages,
): ChartInput {
  const owners = new Map<Json, CheckedConstruct>();
  for (const construct of constructs) {
    const manifests = construct._internals.declaration.remainingObjects.map((object) => rendered.manifestOf(object));
    // If one object cannot be rendered, the rules would only report that it is missing.
    if (!manifests.includes(undefined)) for (const json of manifests) owners.set(json, construct);
  }
  const entries = rendered.inChart(chart);
  const origins = new Map(entries.map(({ json, origin }) => [json, origin]));
  const ours = [...owners.keys()];
  const others = entries.filter(({ origin }) => !isJudged(origin)).map(({ json }) => json);
  const objects = [...ours, ...withoutUnrelatedBudgets(ours, others)];
  return {
    constructs,
    objects,
    images,
    secrets: new Secrets(objects, assetsNamed),
    ownerOf: (json) => owners.get(json),
    pathOf: (json) => origins.get(json)?.node.path,
  };
}

/** Gives each finding of the rules to the construct that has created its object, or that uses it. */
function findingsOfRules({ constructs, objects, images, secrets, ownerOf, pathOf }: ChartInput): Findings {
  const findings: Findings = new Map(constructs.map((construct) => [construct, []]));
  const usedObjects = new UsedObjects(objects, ownerOf, pathOf);
  for (const target of new Set(constructs.map(({ _internals }) => _internals.declaration.target))) {
    const add = (construct: CheckedConstruct | undefined, judged: Judged, path: string): void => {
      if (construct?._internals.declaration.target !== target) return;
      // A synth does not print infos, and searching all objects for secrets takes time.
      findings.get(construct)!.push(secrets.hideWhenRead(located(judged, path, pathOf), judged));
    };
    for (const judged of judge(objects, RULES, target, images, { isSynth: true })) {
      const owner = ownerOf(judged.object) ?? ownerOf(judged.set?.object);
      if (owner) add(owner, judged, owner.node.path);
      // A ConfigMap of cluster DNS concerns every construct of the chart: the first one reports it.
      else if (isClusterDns(judged.object)) add(constructs[0], judged, pathOf(judged.object)!);
      else add(usedObjects.reporterOf(judged), ofUsedObject(judged), pathOf(judged.object)!);
    }
  }
  return findings;
}

/** One mistake gets one finding. A problem of the declaration names the prop, so it replaces the rule of the same id. */
function merged(
  construct: CheckedConstruct,
  problems: readonly DeclarationProblem[],
  ofRules: readonly DetailedFinding[],
  secrets: Secrets,
): Finding[] {
  const asFinding = (problem: DeclarationProblem): Finding =>
    secrets.hideWhenRead(declared(construct._internals.declaration.subject, construct.node.path, problem));
  const first = problems.filter(({ yieldsToRule }) => !yieldsToRule).map(asFinding);
  const isReplaced = ({ ruleId, subjects }: DetailedFinding): boolean =>
    !subjects?.isOfUsedObject && first.some((finding) => finding.ruleId === ruleId);
  const found = [...first, ...ofRules.filter((finding) => !isReplaced(finding))];
  const isNew = ({ ruleId, severity }: DeclarationProblem): boolean =>
    !found.some((finding) => finding.ruleId === ruleId && [severity, 'error'].includes(finding.severity));
  return [...found, ...problems.filter((problem) => problem.yieldsToRule && isNew(problem)).map(asFinding)];
}

function renderingFailures(construct: CheckedConstruct, rendered: RenderedApp): DeclarationProblem[] {
  return construct._internals.declaration.remainingObjects.flatMap((object) => {
    const error = rendered.errorOf(object);
    return error === undefined || error instanceof AlreadyReported ? [] : unrendered(construct, object, error);
  });
}

/** Drops the PodDisruptionBudgets that neither select our pods nor share a name with ours. Their pods may be in another chart. */
function withoutUnrelatedBudgets(objects: readonly Json[], others: readonly Json[]): readonly Json[] {
  const isBudget = (object: Json) => object.kind === 'PodDisruptionBudget';
  if (!others.some(isBudget)) return others;
  const ours = budgetsOver(objects);
  const names = new Set(objects.filter(isBudget).map(identityOf));
  return others.filter((object) => !isBudget(object) || ours(object) || names.has(identityOf(object)));
}

/** Adds the declaration to a finding. If two objects are at fault, the message names both declarations. */
function located(judged: Judged, constructPath: string, pathOf: (json: Json) => string | undefined): DetailedFinding {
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

function unrendered(construct: CheckedConstruct, object: JudgedObject, error: Error): DeclarationProblem {
  const what =
    object.kind === 'StatefulSet' ? (unrenderableContainer(construct) ?? 'the StatefulSet') : `the ${object.kind}`;
  return {
    object,
    ruleId: 'renders',
    field: '',
    message: `${what} cannot be rendered: ${error.message.replace(/\.$/, '')}`,
    fix: 'correct the error that this message describes',
  };
}

/** Names the first container that cannot be rendered, if there is one. */
function unrenderableContainer(construct: CheckedConstruct): string | undefined {
  const { containers = [], initContainers = [] } = construct as Partial<kplus.AbstractPod>;
  const found = [...containers, ...initContainers].find(
    (container) => attempt(() => container._toKube()) === undefined,
  );
  return found && `container ${JSON.stringify(found.name)}`;
}
