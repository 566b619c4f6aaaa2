import { ApiObject, App, Chart } from 'cdk8s';
import type { Amendments } from './declare/amendments';
import { Cluster, declareChart } from './declare/chart';
import { essentials } from './essentials';
import { familiesOf, objectsOf } from './families';
import { HeldFinding, acknowledge, findingsOf, rejectionsOf } from './findings';
import type { PatchOperation } from './patches';
import { Packages, Program } from './program';
import { differencesFromOriginals, missingFrom } from './proof';
import { Selection, isStatefulSet, keyOf, select, titleOf } from './selection';
import { type CheckedInput, withSeverityOfCheck } from './severities';
import { load } from '../check/engine/input/load';
import { DEFAULT_SETTINGS, type Settings } from '../check/engine/settings/settings';
import { DEFAULT_CLUSTER_DOMAIN } from '../model/identity/names';
import { RECREATE, strategyOf } from '../model/objects/disruption/update-order';
import { append } from '../model/values/collections';
import { type Json, map } from '../model/values/json';
import type { Finding } from '../rules/finding';
import { KEEP_MISSING, type Target } from '../rules/rule';
import { IdentitySnapshot } from '../workload/snapshots/identity-snapshot';
import { verdictOn } from '../workload/stages/stages';
import { StatefulWorkload } from '../workload/stateful-workload';

export interface AdoptOptions {
  readonly target: Target;
  readonly packages: Packages;
  /** Id of the chart, and so the name of the file that it writes. */
  readonly chartName: string;
  /** The settings that `check` would use, which decide the severities of the findings. */
  readonly settings?: Settings;
  readonly fileOf?: CheckedInput['fileOf'];
}

/** A generated program that has been verified to render the input objects. */
export interface Adoption {
  readonly program: string;
  readonly selection: Selection;
  /** Each StatefulSet, with the JSON patches for it, its Services and its PodDisruptionBudget. */
  readonly sets: ReadonlyArray<{ readonly set: Json; readonly patches: readonly PatchOperation[] }>;
  /** The findings that the program acknowledges, with the severities that `check` reports. */
  readonly findings: readonly Finding[];
  /** The manifests that the program renders. */
  readonly manifests: readonly Json[];
  /** The text of the chart's IdentitySnapshot. */
  readonly identities: string;
}

/** The input cannot be adopted as it is. */
export class AdoptionError extends Error {
  constructor(readonly reasons: readonly string[]) {
    super(reasons.join('\n'));
  }
}

/**
 * Generates the program for the input objects in three passes. The first uses only props, and the fields that it fails
 * to render become JSON patches. The second collects the objects to keep and the findings to acknowledge. The third produces the final code,
 * which is run and compared with the input.
 *
 * @throws AdoptionError
 */
export function adopt(input: readonly Json[], options: AdoptOptions): Adoption {
  const { target, packages, chartName, settings = DEFAULT_SETTINGS, fileOf } = options;
  const checked = { objects: input, settings: { ...settings, target }, fileOf };
  const selection = select(input);
  refuseFor([...selection.refusals, ...rejections(selection.kept, target), ...needingVersion(selection.kept, target)]);
  const objects = selection.kept.map(essentials);
  const byKey = new Map(objects.map((object) => [keyOf(object), object]));
  const families = familiesOf(objects);
  const write = (amendments: Amendments) =>
    new Program(declareChart(objects, families, amendments, clusterOf(target)), chartName);

  const findings = new Map<Json, Finding[]>();
  const kept = new Set<Json>();
  const draft = new Map(
    render(write({ patches: new Map(), findings, kept })).objects.map((object) => [keyOf(object), object]),
  );
  const patches = new Map(
    families.flatMap(objectsOf).map((object) => [object, missingFrom(draft.get(keyOf(object)), object)]),
  );

  const patched = render(write({ patches, findings, kept }));
  // Most inputs have neither kind, and are spared a run of the rules.
  const mayHoldData = objects.some(({ kind }) => kind === 'Namespace' || kind === 'PersistentVolumeClaim');
  for (const key of mayHoldData ? unkeptObjects(patched.chart) : []) kept.add(byKey.get(key));
  const complete = kept.size === 0 ? patched : render(write({ patches, findings, kept }));
  for (const { holder, finding } of [...findingsOf(complete.objects, target), ...declarationFindings(complete.chart)]) {
    const object = byKey.get(holder);
    append(findings, object, finding);
    if (!isStatefulSet(object)) acknowledge(object, finding.ruleId);
  }

  const program = write({ patches, findings, kept }).formatted();
  const chart = rendering(() => program.run());
  const manifests = load({ file: chartName, text: rendering(() => App.of(chart).synthYaml()) }).objects.map(
    ({ object }) => object,
  );
  refuseFor(differencesFromOriginals(selection.kept, manifests, target.minor));
  return {
    program: program.text(packages),
    selection,
    sets: families.map((family) => ({
      set: family.set,
      patches: objectsOf(family).flatMap((object) => patches.get(object)!),
    })),
    findings: withSeverityOfCheck([...findings.values()].flat(), checked),
    manifests,
    identities: IdentitySnapshot.complete(chart).text,
  };
}

function clusterOf({ minor, older, clusterDomain }: Target): Cluster {
  return {
    kubernetesVersion: older === undefined ? `1.${minor}` : undefined,
    clusterDomain: clusterDomain === DEFAULT_CLUSTER_DOMAIN ? undefined : clusterDomain,
  };
}

/** Runs a program and returns its objects, without validating them. */
function render(program: Program): { readonly chart: Chart; readonly objects: Json[] } {
  return rendering(() => {
    const chart = program.run();
    return {
      chart,
      objects: chart.node
        .findAll()
        .filter(ApiObject.isApiObject)
        .map((object) => object.toJson()),
    };
  });
}

/** Runs a step, and wraps any error from cdk8s, cdk8s-plus or the rules in an AdoptionError. */
function rendering<T>(step: () => T): T {
  try {
    return step();
  } catch (error) {
    throw new AdoptionError([
      `the generated code fails to synthesize: ${(error as Error).message.replace(/\n\s*/g, ' ')}`,
    ]);
  }
}

/** What a synth finds for each workload of a chart. */
function findingsOfSynth(chart: Chart): HeldFinding[] {
  const workloads = chart.node.children.filter((child) => child instanceof StatefulWorkload);
  const { findings } = verdictOn(chart.node.root, workloads);
  return workloads.flatMap((workload) =>
    findings.get(workload)!.map((finding) => ({ finding, holder: keyOf(workload.statefulSet) })),
  );
}

/** The acknowledgeable errors and warnings of a synth, including those about props that no manifest shows. */
function declarationFindings(chart: Chart): HeldFinding[] {
  return findingsOfSynth(chart).filter(({ finding }) => finding.acknowledgeable && finding.severity !== 'info');
}

/** The keys of the objects that hold the data of a workload, and that a tool would delete with the app. */
function unkeptObjects(chart: Chart): string[] {
  return findingsOfSynth(chart)
    .filter(({ finding }) => finding.ruleId === KEEP_MISSING)
    .map(({ finding: { apiVersion, kind, namespace, name } }) =>
      keyOf({ apiVersion, kind, metadata: { namespace, name } }),
    );
}

/**
 * Lists the reasons why the API server would reject the input. If the user gave no Kubernetes version, the program is
 * verified against the newest one, so input that only the newest version rejects is listed too.
 */
function rejections(objects: readonly Json[], target: Target): string[] {
  const everywhere = rejectionsOf(objects, target).map(rejectionLine);
  if (everywhere.length > 0 || target.older === undefined) return everywhere;
  return rejectionsOf(objects, { ...target, older: undefined }).map(
    (finding) =>
      `${rejectionLine(finding)}; Kubernetes 1.${target.minor} rejects this, so if your cluster is older, ` +
      'pass its version with --kubernetes-version',
  );
}

/** `UpdatePolicy.recreate()` needs a stated version. */
function needingVersion(objects: readonly Json[], { older }: Target): string[] {
  if (older === undefined) return [];
  return objects
    .filter((object) => isStatefulSet(object) && strategyOf(map(object.spec)) === 'Recreate')
    .map(
      (set) =>
        `${titleOf(set)}: spec.updateStrategy.type: Recreate needs Kubernetes 1.${RECREATE} or later; ` +
        'pass the version of your cluster with --kubernetes-version',
    );
}

function rejectionLine({ kind, namespace, name, path, message, fix, ruleId }: Finding): string {
  return `${titleOf({ kind, metadata: { namespace, name } })}: ${path}: ${message}; ${fix} (${ruleId})`;
}

function refuseFor(reasons: readonly string[]): void {
  if (reasons.length > 0) throw new AdoptionError(reasons);
}
