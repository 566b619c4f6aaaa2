import { ApiObject, JsonPatch } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { isInClusterOf, neverPrune } from './never-pruned';
import { PROTECTION_MINOR, type Protected, protectionBindingSpec, protectionPolicySpec } from './protection-spec';
import { protectionName } from '../../model/identity/names';
import { SYNC_WAVE } from '../../model/objects/ordering/sync-waves';
import type { Json } from '../../model/values/json';
import { protectionSurvivesPrune, prunable } from '../../rules/identity/protection-survives-prune';
import type { Declaration } from '../stages/declaration';
import type { ObjectFactory } from '../stages/plain-object';
import type { DeclarationProblem } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';

const API = 'admissionregistration.k8s.io/v1';
const WARNING = { severity: 'warning', acknowledgeable: true } as const;

/** Argo CD prunes the earliest wave last, and does not get there while a deletion in another wave is refused. */
const PRUNED_LAST = { [SYNC_WAVE]: '-1000' };

/** What the protection takes from its workload. */
interface Protectable {
  readonly workload: IConstruct;
  readonly declaration: Declaration;
  readonly make: ObjectFactory;
  /** The namespace of the StatefulSet, which must be known because the policy is cluster-scoped. */
  readonly namespace: string | undefined;
  /** Returns the final names of the volume claim templates. */
  readonly claims: () => readonly string[];
}

/** Adds the ValidatingAdmissionPolicy that protects a StatefulSet from deletion and its binding, if the props ask for them. */
export function protect(props: StatefulWorkloadProps, protectable: Protectable): void {
  const { declaration, make, namespace, claims } = protectable;
  if (!props.preventDeletion) return declaration.report(...lostProtection(props));
  const problems = obstacles(namespace, declaration.target.minor);
  if (namespace === undefined || problems.length > 0) return declaration.report(...problems);

  const { name: set } = declaration.subject;
  const metadata = { name: protectionName(set, namespace), annotations: PRUNED_LAST };
  const add = (id: string, kind: string, specOf: (subject: Protected) => object): void => {
    const spec = () => specOf({ set, namespace, claims: claims(), backupClaim: props._ofServer?.backupClaim });
    withoutNamespace(make(id, API, kind, metadata, spec));
  };
  add('DeletionProtection', 'ValidatingAdmissionPolicy', protectionPolicySpec);
  add('DeletionProtectionBinding', 'ValidatingAdmissionPolicyBinding', protectionBindingSpec);
  keepWithNamespace(protectable, namespace);
}

/** A tool that prunes the StatefulSet also prunes its policy, so the policy alone cannot stop it. */
function keepWithNamespace({ workload, declaration }: Protectable, namespace: string): void {
  const { subject: statefulSet } = declaration;
  neverPrune(statefulSet);
  declaration.beforeRendering(() => neverPrune(statefulSet));
  declaration.checkAtSynth((view) => {
    // The rules see only the workload's own chart.
    const elsewhere = view
      .named('Namespace', namespace)
      .filter(({ origin }) => origin.chart !== statefulSet.chart && isInClusterOf(workload, origin));
    return elsewhere.flatMap(({ json }) => prunableProblems(json, statefulSet.name));
  });
}

/** Warns if the Namespace has values of its own that let a tool prune it. */
function prunableProblems(namespace: Json, set: string): DeclarationProblem[] {
  const problem = prunable(namespace, { prop: 'preventDeletion', set });
  if (!problem) return [];
  const { id: ruleId } = protectionSurvivesPrune;
  const { message, fix } = problem;
  return [{ ...WARNING, ruleId, manifest: namespace, field: 'metadata', message: String(message), fix }];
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
