// Kubernetes keeps the PVCs of a deleted StatefulSet, but not if a tool also prunes them or their Namespace. Annotations
// that a workload added would leave with that workload, so these objects must have their own.
import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { deletesItsClaims, mountedClaimNames, usesClaims } from './claim-use';
import { keptPreviewProblems } from './kept-previews';
import { isInClusterOf } from './never-pruned';
import { OUTLIVES_APP } from '../../model/identity/labels';
import { isDecidedForEveryTool, undecidedKeepOptions } from '../../model/objects/storage/keep-annotations';
import { type Json, isSame } from '../../model/values/json';
import { KEEP_MISSING } from '../../rules/rule';
import { manualPage } from '../../text/manual';
import type { AppView } from '../stages/app-view';
import type { Declaration } from '../stages/declaration';
import { isBelow } from '../stages/in-tree';
import type { DeclarationProblem } from '../stages/problem';
import type { Rendered } from '../stages/rendered-app';
import type { StatefulWorkloadProps } from '../stateful-workload-props';

interface DataOwner {
  readonly workload: IConstruct;
  readonly declaration: Declaration;
}

/** Demands that the Namespace of a workload with PVCs is kept, and the PVCs that it mounts, if the app declares them. */
export function keepData(props: StatefulWorkloadProps, owner: DataOwner): void {
  const { workload, declaration } = owner;
  const mustLast = Boolean(props.preventDeletion || props._ofServer?.backupClaim);
  declaration.checkAtSynth((view) => {
    const set = isBelow(declaration.subject, workload) ? view.rendered.manifestOf(declaration.subject) : undefined;
    if (set === undefined) return [];
    if (mustLast) return unkeptProblems(owner, set, view);
    if (!usesClaims(set)) return [];
    return deletesItsClaims(set) ? keptPreviewProblems(workload, set, view) : unkeptProblems(owner, set, view);
  });
}

function unkeptProblems({ workload, declaration }: DataOwner, set: Json, view: AppView): DeclarationProblem[] {
  const { namespace } = set.metadata;
  // An object without a namespace is applied to the one that the deployment tool chooses, which may be any.
  const isGuess = namespace === undefined;
  const { namespaces, claims, reported } = view.once(unkeptObjects);
  const ofNamespace = isGuess ? [...namespaces.values()].flat() : (namespaces.get(namespace) ?? []);
  const mounted = mountedClaimNames(set)
    .flatMap((name) => claims.get(name) ?? [])
    .filter(({ json }) => isGuess || (json.metadata.namespace ?? namespace) === namespace);
  const isAccepted = isGuess && declaration.acknowledges(KEEP_MISSING);
  const unkept = [...(isAccepted ? [] : ofNamespace), ...mounted].filter(
    (each) => isInClusterOf(workload, each.origin) && !reported.has(each),
  );
  for (const each of unkept) reported.add(each);
  return unkept.map((each) => problemOf(each, isGuess && each.json.kind === 'Namespace'));
}

/** The objects that some tool would delete, by name, and those of them that a workload has reported. */
function unkeptObjects({ rendered }: AppView) {
  const byName = (kind: string): Map<string, Rendered[]> => {
    const ofCore = rendered.inAllCharts(kind).filter(({ json }) => json.apiVersion === 'v1');
    const unkept = ofCore.filter(({ json }) => undecidedKeepOptions(json).length > 0);
    return Map.groupBy(unkept, ({ json }) => json.metadata?.name);
  };
  return { namespaces: byName('Namespace'), claims: byName('PersistentVolumeClaim'), reported: new Set<Rendered>() };
}

/** @param isGuess whether the workload may be applied to another namespace than this one */
function problemOf(unkept: Rendered, isGuess: boolean): DeclarationProblem {
  const { json, origin } = unkept;
  const loss = json.kind === 'Namespace' ? 'with all data in it, also that of other apps' : 'with its data';
  const doubt = isGuess ? '; the workload states no namespace, so it may be in this one' : '';
  return {
    ruleId: KEEP_MISSING,
    // Whoever has given every annotation a value has decided, and may only have overlooked an option of Argo CD.
    ...(isDecidedForEveryTool(json) ? { severity: 'warning', acknowledgeable: true } : { acknowledgeable: isGuess }),
    manifest: json,
    field: 'metadata.annotations',
    message: `it has no value for ${undecidedKeepOptions(json).join(', ')}, so removing it or deleting this app deletes the ${json.kind} ${loss}${doubt}`,
    fix: `${lineFor(json, origin)}; for previews, see ${manualPage('guides/volumes.md#remove-an-app')}`,
  };
}

/** What the user writes to keep an object. */
function lineFor({ kind, metadata }: Json, origin: ApiObject): string {
  const declared = origin.metadata.toJson()?.annotations;
  // `Helm` is an `Include` too.
  const isIncluded = 'apiObjects' in origin.node.scope! && origin.node.scope !== origin.chart;
  const isPatched = !isSame(declared ?? {}, metadata.annotations ?? {});
  // `addAnnotation()` replaces the sync options that `Keep.annotations()` has returned.
  const isReplaced = Object.keys(OUTLIVES_APP).every((key) => declared?.[key] !== undefined);
  if (isIncluded || isPatched || isReplaced || origin.kind !== kind) {
    return `after declaring it, call Keep.annotate(chart, '${kind}', '${metadata.name}') for the chart ${origin.chart.node.path}`;
  }
  const line = declared ? 'Keep.annotations({ /* its annotations so far */ })' : 'Keep.annotations()';
  return `write annotations: ${line} in the metadata of ${origin.node.path.replace(/\/Resource$/, '')}`;
}
