import { protectionName } from '../../model/identity/names';
import { type ObjectSet, hasAssumedNamespace } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import { type DeletionPolicy, deletionPolicies, deletionPolicyOf } from '../../model/objects/storage/deletion-policies';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem, Rule } from '../rule';

/** A policy is cluster-scoped, so a copy that keeps its name shares it with the original. */
const SHARED_WITH_ORIGINAL =
  ', and if the original runs in this cluster, deleting this copy also removes its protection';

export const protectionMatchesSet: Rule = {
  id: 'protection-matches-set',
  severity: 'warning',
  title: 'the policy of preventDeletion has the name and the namespace of its StatefulSet',
  source: 'e2e/linter/oracle/manifests/prove-protection.ts',
  all: (all, report) => {
    const policies = deletionPolicies(all);
    if (policies.length === 0) return;
    for (const problem of all.sets.flatMap(unprotectedClaims)) report(problem);
    const unprotected = all.sets.filter(({ namespace, name }) => !deletionPolicyOf(all, namespace, name));
    const byName = new Map(unprotected.map((set) => [set.name, set]));
    const byLabels = new Map(unprotected.map((set) => [labelsKey(set.object), set]));
    const enforced = enforcedPolicies(all);
    for (const policy of policies) {
      const name = nameAfterOverlay(policy);
      const renamed = name === policy.set ? undefined : byName.get(name);
      if (renamed === undefined && hasItsSet(policy, all)) {
        if (!enforced.has(policy.object.metadata?.name)) report(withoutBinding(policy, all));
        continue;
      }
      const labels = labelsKey(policy.object);
      const set = renamed ?? byName.get(policy.set) ?? (labels === '' ? undefined : byLabels.get(labels));
      if (set === undefined) report(withoutSet(policy));
      else if (set.name !== policy.set || hasNamespace(set)) report(moved(policy, set));
    }
  },
};

/** The names of the policies that a binding tells the API server to enforce. */
function enforcedPolicies(all: ObjectSet): Set<unknown> {
  const bindings = all.ofKind('ValidatingAdmissionPolicyBinding').map(({ spec }) => map(spec));
  const denying = bindings.filter(({ validationActions }) => list(validationActions).includes('Deny'));
  return new Set(denying.map(({ policyName }) => policyName));
}

function hasItsSet({ namespace, set }: DeletionPolicy, all: ObjectSet): boolean {
  return all.find('StatefulSet', namespace, set) !== undefined;
}

/** A StatefulSet without a namespace may be applied to the one that the policy names. */
function hasNamespace({ namespace, object }: SetView): boolean {
  return namespace !== '' && !hasAssumedNamespace(object);
}

/** Kustomize gives the StatefulSet the same prefix and suffix as the policy. */
function nameAfterOverlay({ object, set, namespace }: DeletionPolicy): string {
  const [prefix, suffix] = (text(object.metadata?.name) ?? '').split(protectionName(set, namespace));
  return suffix === undefined ? set : `${prefix}${set}${suffix}`;
}

/** A workload gives all its objects the same labels, which a patch of the name does not change. */
function labelsKey(object: Json): string {
  const entries = Object.entries(map(object.metadata?.labels)).map(([key, value]) => `${key}=${text(value)}`);
  return entries.sort().join();
}

function whatItProtects({ prop, set, namespace }: DeletionPolicy): string {
  return `the policy of ${prop} protects StatefulSet ${shown(set)} in namespace ${shown(namespace)}`;
}

function moved(policy: DeletionPolicy, set: SetView): Problem {
  const field = set.name === policy.set ? 'namespace' : 'name';
  const place = hasNamespace(set) ? ` in namespace ${shown(set.namespace)}` : '';
  const keepsName = policy.object.metadata?.name === protectionName(policy.set, policy.namespace);
  return {
    object: set.object,
    set,
    path: ['metadata', field],
    message: explained(
      `${whatItProtects(policy)}, but this one is ${shown(set.name)}${place}`,
      `overlays and JSON patches do not update the policy, so this StatefulSet and its PVCs can be deleted${keepsName ? SHARED_WITH_ORIGINAL : ''}`,
    ),
    fix: `set the final ${field} in your cdk8s code instead of the overlay or the patch; if the StatefulSet is already running, check with diff that its name, namespace and selector stay the same`,
  };
}

function unprotectedClaims(set: SetView): Problem[] {
  const policy = deletionPolicyOf(set.all, set.namespace, set.name);
  if (policy === undefined) return [];
  return set.claims.flatMap((_, index) => {
    const name = set.claimNameAt(index);
    if (name === '' || policy.claims.includes(name)) return [];
    return {
      object: set.object,
      set,
      path: ['spec', 'volumeClaimTemplates', index, 'metadata', 'name'],
      message: explained(
        `the policy of ${policy.prop} does not cover volume claim template ${shown(name)}`,
        'overlays and JSON patches do not update the policy, so the PVCs of this template can be deleted',
      ),
      fix: 'declare the template with claim() in your cdk8s code instead of the overlay or the patch; if the StatefulSet is already running, check with diff that its volume claim templates stay the same',
    };
  });
}

function withoutBinding(policy: DeletionPolicy, all: ObjectSet): Problem {
  return {
    object: all.find('StatefulSet', policy.namespace, policy.set),
    path: ['metadata', 'name'],
    message: explained(
      `no ValidatingAdmissionPolicyBinding with the action Deny names the policy ${shown(policy.object.metadata?.name)} of ${policy.prop}`,
      'a policy has no effect without its binding, so this StatefulSet and its PVCs can be deleted',
    ),
    fix: 'keep the binding as it is rendered; if you rename the policy, set spec.policyName of the binding to the new name',
  };
}

function withoutSet(policy: DeletionPolicy): Problem {
  return {
    object: policy.object,
    path: ['spec', 'matchConditions'],
    message: explained(
      `${whatItProtects(policy)}, which is not in the manifests`,
      'if an overlay or a JSON patch has moved or renamed it, it can be deleted with its PVCs',
    ),
    fix: 'check the policy together with its StatefulSet, and set the final name and namespace in your cdk8s code',
  };
}
