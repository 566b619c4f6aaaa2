import { type ObjectSet, namespaceOf } from './object-set';
import type { SetView } from './set-view';
import { append } from '../values/collections';
import { type Json, list, map, text } from '../values/json';

const known = new WeakMap<ObjectSet, ReadonlyMap<string, readonly Json[]>>();
/** `ANY` matches every namespace or name. `UNSET` is a namespace that is chosen when the manifests are applied. */
const ANY = '*';
const UNSET = '';

/** The name of the ServiceAccount that a StatefulSet's pods run as. */
export function accountOf({ pod }: SetView): string {
  return text(pod.serviceAccountName) || text(pod.serviceAccount) || 'default';
}

/** Finds an object in a StatefulSet's namespace. A missing namespace on either side matches any namespace. */
export function findBeside({ all, namespace }: SetView, kind: string, name: string): Json | undefined {
  return (
    all.find(kind, namespace, name) ??
    all.findAnywhere(kind, name).find((object) => namespace === UNSET || namespaceOf(object) === UNSET)
  );
}

/** The RoleBindings and ClusterRoleBindings that may apply to a StatefulSet's pods. */
export function roleBindingsOf(set: SetView): Json[] {
  const index = known.get(set.all) ?? bindingsBySubject(set.all);
  known.set(set.all, index);
  const namespaces = set.namespace === UNSET ? [ANY] : [set.namespace, UNSET];
  return namespaces.flatMap((namespace) =>
    [accountOf(set), ANY].flatMap((name) => index.get(`${namespace}/${name}`) ?? []),
  );
}

/**
 * Whether a binding allows a request to the core API group. A role that is not in the manifests, or is aggregated, may
 * allow anything.
 */
export function mayAllow(set: SetView, binding: Json, verb: string, resource: string): boolean {
  const { kind, name } = map(binding.roleRef);
  const role = set.all.find(text(kind) ?? '', namespaceOf(binding), text(name) ?? '');
  if (!role || role.aggregationRule) return true;
  const has = (values: unknown, value: string) => list(values).some((each) => (each ?? '') === value || each === '*');
  return list(role.rules)
    .map(map)
    .some((rule) => has(rule.apiGroups, '') && has(rule.resources, resource) && has(rule.verbs, verb));
}

function bindingsBySubject(all: ObjectSet): Map<string, Json[]> {
  const index = new Map<string, Json[]>();
  for (const binding of [...all.ofKind('RoleBinding'), ...all.ofKind('ClusterRoleBinding')]) {
    for (const subject of list(binding.subjects).map(map)) {
      const account = accountIn(subject, namespaceOf(binding));
      if (!account) continue;
      append(index, `${account.namespace}/${account.name}`, binding);
      append(index, `${ANY}/${account.name}`, binding);
    }
  }
  return index;
}

/** The ServiceAccounts that an RBAC subject means, also as a user or group such as `system:serviceaccounts`. */
function accountIn(subject: Json, ofBinding: string): { namespace: string; name: string } | undefined {
  const name = text(subject.name) ?? '';
  if (subject.kind === 'ServiceAccount') return { namespace: text(subject.namespace) || ofBinding, name };
  const match = /^system:(?:authenticated|serviceaccounts?(?::([^:]+))?(?::(.+))?)$/.exec(name);
  return match ? { namespace: match[1] ?? UNSET, name: match[2] ?? ANY } : undefined;
}
