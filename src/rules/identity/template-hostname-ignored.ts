import { usersOfHost } from '../../model/objects/hosts/host-users';
import { hasNamedMembers } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { type FieldPath, map, stated, text } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const templateHostnameIgnored: Rule = {
  id: 'template-hostname-ignored',
  severity: 'warning',
  title: 'the pod template leaves hostname, subdomain, name and namespace to the controller',
  source: 'kubernetes v1.36.3 pkg/controller/statefulset/stateful_set_utils.go L436',
  set: (set, report) => {
    const meta = map(map(set.spec.template).metadata);
    // `harmless` is the value that the controller would set anyway, which is not reported.
    const fields: Array<[value: unknown, path: FieldPath, harmless?: string]> = [
      [set.pod.hostname, set.podPath('hostname')],
      [set.pod.subdomain, set.podPath('subdomain'), set.serviceName],
      [meta.name, ['spec', 'template', 'metadata', 'name']],
      [meta.namespace, ['spec', 'template', 'metadata', 'namespace'], set.namespace],
    ];
    for (const [value, path, harmless] of fields) {
      if (value === undefined || value === null || value === '' || value === harmless) continue;
      report({
        object: set.object,
        path,
        // Nobody expects the template's metadata.name to become the host name.
        severity: path.at(-1) !== 'name' && mayBeReliedOn(set, String(value)) ? 'warning' : 'info',
        message: explained(
          `the template's ${path[path.length - 1]} is ${stated(value)}`,
          'the controller overwrites it on every pod, so it has no effect',
        ),
        fix: 'remove the field; a pod takes its name and namespace from the StatefulSet, and its subdomain from spec.serviceName',
      });
    }
  },
};

/** Whether members may expect this name, or an address in the manifests has it and no Service provides it. */
function mayBeReliedOn(set: SetView, name: string): boolean {
  const { all, namespace } = set;
  if (hasNamedMembers(set)) return true;
  const names = [namespace, text(set.pod.subdomain) ?? set.serviceName ?? namespace];
  return !all.find('Service', namespace, name) && names.some((parent) => usersOfHost(all, parent, name).length > 0);
}
