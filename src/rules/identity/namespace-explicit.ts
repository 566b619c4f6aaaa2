import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { isDeclared } from '../../model/objects/declared';
import { servicesNamedInDefault } from '../../model/objects/hosts/service-hosts';
import { serviceViews } from '../../model/objects/network/services';
import type { SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import { type Explanation, explained } from '../../text/message';
import type { Rule } from '../rule';

export const namespaceExplicit: Rule = {
  id: 'namespace-explicit',
  severity: 'warning',
  title: 'a StatefulSet from cdk8s sets its namespace if host names depend on it',
  source: 'kubernetes/dns docs/specification.md 2.3.1: the name of a Service is <service>.<ns>.svc.<zone>',
  all: (all, report) => {
    // The author of other manifests has written `default` on purpose.
    const isUnplaced = (set: SetView) => set.namespace === '' && isDeclared(set);
    if (!all.sets.some(isUnplaced)) return;
    const named = servicesNamedInDefault(all.objects);
    const reported = new Set<SetView>();
    for (const { name, set } of serviceViews(all)) {
      if (!isUnplaced(set) || reported.has(set) || !named.has(name)) continue;
      if (all.find('Service', DEFAULT_NAMESPACE, name)) continue;
      reported.add(set);
      report({ object: set.object, set, path: ['metadata', 'namespace'], ...assumedNamespace(name) });
    }
  },
};

/** What to say if a Service without a namespace is named as if it were in `default`. */
export function assumedNamespace(service: string): { readonly message: Explanation; readonly fix: string } {
  return {
    message: explained(
      `no namespace is set, so host names such as ${shown(`${service}.${DEFAULT_NAMESPACE}.svc`)} are rendered for the namespace ${DEFAULT_NAMESPACE}`,
      'if kubectl, Kustomize, Helm, Argo CD or Flux puts the objects into another one, these names do not lead to the pods',
    ),
    fix: `give the chart the namespace that you deploy to, as in new Chart(app, id, { namespace: 'prod' }), even if that is '${DEFAULT_NAMESPACE}'`,
  };
}

/** The fix for a server class that was moved to this namespace after the synth. */
export function chartForEachNamespace(namespace: string): string {
  return `synthesize one chart for each namespace, as in new Chart(app, id, { namespace: ${shown(namespace)} }), instead of changing the namespace after the synth`;
}
