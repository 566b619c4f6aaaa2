import { ApiObject, JsonPatch } from 'cdk8s';
import { neverPrune } from './never-pruned';
import { protectionName } from '../../model/identity/names';
import { SYNC_WAVE } from '../../model/objects/ordering/sync-waves';
import { protectionSurvivesPrune, prunable } from '../../rules/identity/protection-survives-prune';
import {
  PROTECTION_MINOR,
  type Protected,
  protectionBindingSpec,
  protectionPolicySpec,
} from '../renderers/deletion-protection';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { type CheckedWorkload, type ConstructChecks } from '../synth/checked-construct';
import { attempt } from '../synth/plain';
import type { ObjectFactory } from '../synth/plain-object';
import type { DeclarationProblem, SynthCheck } from '../validation/problem';

const API = 'admissionregistration.k8s.io/v1';
const WARNING = { severity: 'warning', acknowledgeable: true } as const;

/** Argo CD prunes the earliest wave last, and does not get there while a deletion in another wave is refused. */
const PRUNED_LAST = { [SYNC_WAVE]: '-1000' };

/** The part of `StatefulWorkload` that the protection uses. */
interface Protectable extends CheckedWorkload {
  readonly name: string;
  readonly statefulSet: ApiObject;
  readonly _internals: ConstructChecks & {
    readonly backupClaim?: string;
    report(...problems: DeclarationProblem[]): void;
    checkAtSynth(check: SynthCheck): void;
  };
}

/**
 * Adds the ValidatingAdmissionPolicy that protects a StatefulSet from deletion and its binding, if the props ask for them.
 *
 * @param namespace the namespace of the StatefulSet, which must be known because the policy is cluster-scoped
 * @param claims returns the final names of the volume claim templates
 */
export function protect(
  workload: Protectable,
  props: Pick<StatefulWorkloadProps, 'preventDeletion'>,
  make: ObjectFactory,
  namespace: string | undefined,
  claims: () => readonly string[],
): void {
  if (!props.preventDeletion) return workload._internals.report(...lostProtection(props));
  const problems = obstacles(namespace, workload._internals.target.minor);
  if (namespace === undefined || problems.length > 0) return workload._internals.report(...problems);

  const metadata = { name: protectionName(workload.name, namespace), annotations: PRUNED_LAST };
  const add = (id: string, kind: string, specOf: (subject: Protected) => object): void => {
    const spec = () =>
      specOf({ set: workload.name, namespace, claims: claims(), backupClaim: workload._internals.backupClaim });
    withoutNamespace(make(id, API, kind, metadata, spec));
  };
  add('DeletionProtection', 'ValidatingAdmissionPolicy', protectionPolicySpec);
  add('DeletionProtectionBinding', 'ValidatingAdmissionPolicyBinding', protectionBindingSpec);
  keepWithNamespace(workload, namespace);
}

/** A tool that prunes the StatefulSet also prunes its policy, so the policy alone cannot stop it. */
function keepWithNamespace(workload: Protectable, namespace: string): void {
  neverPrune(workload.statefulSet, workload);
  // This is the first moment at which the whole app is declared, and nothing has been rendered yet.
  workload._internals.checkAtSynth((app) => {
    const namespaces = app.namespaceObjects(workload, namespace);
    for (const object of [workload.statefulSet, ...namespaces]) neverPrune(object, workload);
    // The rules see only the workload's own chart.
    const elsewhere = namespaces.filter(({ chart }) => chart !== workload.statefulSet.chart);
    return elsewhere.flatMap((object) => patchedAway(object, workload.name));
  });
}

/** Warns if a JSON patch of a Namespace has replaced the annotations. */
function patchedAway(namespace: ApiObject, set: string): DeclarationProblem[] {
  const manifest = attempt(() => namespace.toJson());
  const problem = manifest && prunable(manifest, { prop: 'preventDeletion', set });
  if (!problem) return [];
  const { id: ruleId } = protectionSurvivesPrune;
  return [{ ...WARNING, ruleId, field: 'preventDeletion', message: String(problem.message), fix: problem.fix }];
}

function obstacles(namespace: string | undefined, minor: number): DeclarationProblem[] {
  const field = 'preventDeletion';
  const problems: DeclarationProblem[] = [];
  if (namespace === undefined) {
    problems.push({
      field,
      message:
        'the StatefulSet has no namespace: the policy is cluster-scoped, so it would also protect StatefulSets with the same name in other namespaces',
      fix: 'set namespace in the props of the chart, or set metadata.namespace',
    });
  }
  if (minor < PROTECTION_MINOR) {
    problems.push({
      field,
      message: `Kubernetes 1.${minor} has no v1 ValidatingAdmissionPolicy, so nothing would protect the StatefulSet`,
      fix: `leave ${field} out before Kubernetes 1.${PROTECTION_MINOR}`,
    });
  }
  return problems;
}

/** JavaScript lets the removed prop `deletionProtection` through, and the next apply would prune its policy. */
function lostProtection(props: object): DeclarationProblem[] {
  if (!Reflect.get(props, 'deletionProtection')) return [];
  return [
    {
      field: 'deletionProtection',
      message: 'this prop has been removed, so nothing would protect the StatefulSet from deletion',
      fix: 'rename it to preventDeletion, in every protected app of the cluster; no pod restarts',
    },
  ];
}

/** cdk8s gives every object the namespace of its chart, even a cluster-scoped one. */
function withoutNamespace(object: ApiObject): void {
  object.addJsonPatch(JsonPatch.remove('/metadata/namespace'));
}
