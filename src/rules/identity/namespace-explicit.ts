import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { isDeclared } from '../../model/objects/declared';
import { withoutUnusedHosts } from '../../model/objects/hosts/moved-servers';
import { servicesNamedInDefault } from '../../model/objects/hosts/service-hosts';
import { serviceViews } from '../../model/objects/network/services';
import type { SetView } from '../../model/objects/set-view';
import { type Json, shown } from '../../model/values/json';
import { type Explanation, explained } from '../../text/message';
import type { Rule } from '../rule';

export const namespaceExplicit: Rule = {
  id: 'namespace-explicit',
  severity: 'error',
  title: 'a StatefulSet from cdk8s sets its namespace if host names depend on it',
  source: 'kubernetes/dns docs/specification.md 2.3.1: the name of a Service is <service>.<ns>.svc.<zone>',
  all: (all, report) => {
    // The author of other manifests has written `default` on purpose.
    const isUnplaced = (set: SetView) => set.namespace === '' && isDeclared(set);
    if (!all.sets.some(isUnplaced)) return;
    const named = new NamedInDefault(all.objects);
    if (named.isEmpty) return;
    const unplaced = serviceViews(all).filter(
      ({ name, set }) => isUnplaced(set) && !all.find('Service', DEFAULT_NAMESPACE, name),
    );
    for (const [set, services] of Map.groupBy(unplaced, (service) => service.set)) {
      const problem = named.problemOf(services.map(({ name }) => name));
      if (problem) report({ object: set.object, set, path: ['metadata', 'namespace'], ...problem });
    }
  },
};

/** The Services that some values name as if they were in `default`. */
export class NamedInDefault {
  private readonly named: ReadonlySet<string>;
  private readonly used: ReadonlySet<string>;

  constructor(values: readonly Json[]) {
    this.named = servicesNamedInDefault(values);
    this.used = this.named.size === 0 ? this.named : servicesNamedInDefault(values.map(withoutUnusedHosts));
  }

  get isEmpty(): boolean {
    return this.named.size === 0;
  }

  /** The problem of a workload that has these Services and no namespace. It is an error if a pod uses such a name. */
  problemOf(
    services: readonly string[],
  ): { severity: 'error' | 'warning'; message: Explanation; fix: string } | undefined {
    const used = services.find((name) => this.used.has(name));
    const service = used ?? services.find((name) => this.named.has(name));
    if (service === undefined) return undefined;
    return { severity: used === undefined ? 'warning' : 'error', ...assumedNamespace(service) };
  }
}

/** What to say if a Service without a namespace is named as if it were in `default`. */
function assumedNamespace(service: string): { readonly message: Explanation; readonly fix: string } {
  return {
    message: explained(
      `no namespace is set, so host names such as ${shown(`${service}.${DEFAULT_NAMESPACE}.svc`)} are rendered for the namespace ${DEFAULT_NAMESPACE}`,
      'if kubectl, Kustomize, Helm, Argo CD or Flux puts the objects into another one, these names do not lead to the pods',
    ),
    fix:
      "give the chart the namespace where the app runs now, or is going to run, as in new Chart(app, id, { namespace: 'prod' }), " +
      'because another one would move the StatefulSet away from its PVCs; ' +
      "in a test, write new Chart(Testing.app(), 'test', { namespace: 'test' })",
  };
}

/** The fix for a server class that was moved to this namespace after the synth. */
export function chartForEachNamespace(namespace: string): string {
  return `synthesize one chart for each namespace, as in new Chart(app, id, { namespace: ${shown(namespace)} }), instead of changing the namespace after the synth`;
}
