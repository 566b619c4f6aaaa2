import { ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { accountOf, roleBindingsOf } from '../../model/objects/permissions';
import { SetView } from '../../model/objects/set-view';
import { mountsOf } from '../../model/objects/storage/mounts';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { TOKEN_NOT_MOUNTED } from '../../rules/rule';
import type { DeclarationProblem } from '../stages/problem';

/** Warns if a role is bound to the ServiceAccount of a StatefulSet whose pods have no token to use it with. */
export function unusableRoleProblems(set: SetView): DeclarationProblem[] {
  if (set.pod.automountServiceAccountToken !== false || mountsOwnToken(set)) return [];
  const account = accountOf(set);
  const binding = roleBindingsOf(set).find((each) => namesAccount(each, account) && !isForAdmission(each, set.all));
  if (binding === undefined) return [];
  return [
    {
      ruleId: TOKEN_NOT_MOUNTED,
      severity: 'warning',
      acknowledgeable: true,
      field: 'automountServiceAccountToken',
      message:
        `${binding.kind} ${shown(binding.metadata?.name)} gives ServiceAccount ${shown(account)} a role, but by default the pods get no API token: ` +
        'whatever they ask of the Kubernetes API fails, such as the discovery of their peers',
      fix: 'write automountServiceAccountToken: true, or false if these pods do not use the API',
    },
  ];
}

function mountsOwnToken(set: SetView): boolean {
  const isProjected = set.volumes.some((volume) =>
    list(map(volume.projected).sources).some((source) => map(source).serviceAccountToken),
  );
  return isProjected || set.containers.flatMap(mountsOf).some(({ at }) => at?.includes('/secrets/kubernetes.io'));
}

/** A binding for a group, such as all ServiceAccounts, says nothing about these pods. */
function namesAccount({ subjects }: Json, account: string): boolean {
  return list(subjects)
    .map(map)
    .some(({ kind, name }) => kind !== 'Group' && text(name)?.split(':').at(-1) === account);
}

/** The right to use OpenShift's SecurityContextConstraints is checked when a pod is created, without a token. */
function isForAdmission(binding: Json, permissions: ObjectSet): boolean {
  const { kind, name } = map(binding.roleRef);
  if (text(name)?.startsWith('system:openshift:scc:')) return true;
  const role = permissions.find(text(kind) ?? '', namespaceOf(binding), text(name) ?? '');
  const verbs = list(role?.rules).flatMap((rule) => list(map(rule).verbs));
  return verbs.length > 0 && verbs.every((verb) => verb === 'use');
}
