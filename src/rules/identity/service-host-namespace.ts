import { type ObjectSet, namespaceOf } from '../../model/objects/object-set';
import {
  type Literal,
  NO_HOSTS,
  lastOf,
  namedTexts,
  peerNames,
  peerServiceNames,
  placeOf,
} from '../../model/objects/peer-names';
import { type ServiceHost, serviceHostsIn } from '../../model/objects/service-hosts';
import type { SetView } from '../../model/objects/set-view';
import { otherPodTemplates } from '../../model/objects/workloads';
import { addNew } from '../../model/values/collections';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { ownNames } from '../readers/own-names';
import type { Problem, Rule } from '../rule';

export const serviceHostNamespace: Rule = {
  id: 'service-host-namespace',
  severity: 'warning',
  title: 'a host name uses the namespace that its Service is in',
  source: 'kubernetes/dns docs/specification.md 2.3.1: the name of a Service is <service>.<ns>.svc.<zone>',
  all: (all, report) => {
    if (all.services.length === 0) return;
    // Workloads may share a ConfigMap, which is read only once.
    const read = new Set<Literal>();
    for (const workload of [...all.sets, ...otherPodTemplates(all)]) {
      const reported = new Set<string>();
      for (const literal of namedTexts(workload).filter((each) => addNew(read, each))) {
        for (const host of hostsOf(literal)) {
          const actual = otherNamespaceOf(host, workload.namespace, all);
          if (actual === undefined || isPeerList(workload, literal) || !addNew(reported, host.name)) continue;
          const isCertain = actual === workload.namespace || all.findAnywhere('Service', host.service).length === 1;
          report({
            object: literal.object,
            set: workload.object.kind === 'StatefulSet' ? workload : undefined,
            path: literal.path,
            word: host.name,
            message: explained(
              `${shown(host.name)} has the namespace ${shown(host.namespace)}, but the Service ${shown(host.service)} is in ${shown(actual)}`,
              'the name does not resolve, or leads to another installation',
            ),
            ...remedy(host, isCertain ? actual : undefined),
          });
        }
      }
    }
  },
};

/** @param namespace undefined if several Services could be meant */
function remedy({ name, service }: ServiceHost, namespace: string | undefined): Pick<Problem, 'fix' | 'correction'> {
  if (namespace === undefined) {
    return { fix: 'write the namespace of the Service that you mean; several namespaces have one of this name' };
  }
  const corrected = `${service}.${namespace}.svc`;
  return {
    fix: `write ${corrected}, unless you mean another installation; if cdk8s renders this name, set the namespace on the chart instead of changing it after the synth`,
    correction: { word: name, by: corrected },
  };
}

/** Leaves out settings whose names are never resolved, such as those of a certificate. */
function hostsOf({ literal, called = '' }: Literal): ServiceHost[] {
  if (!literal.includes('.svc')) return [];
  return literal
    .split('\n')
    .filter((line) => lastOf(NO_HOSTS, `${called} ${line}`) < 0)
    .flatMap(serviceHostsIn);
}

/** The namespace in which the manifests have the Service, unless it may be in the namespace that the name says. */
function otherNamespaceOf({ service, namespace }: ServiceHost, nearest: string, all: ObjectSet): string | undefined {
  if (all.find('Service', namespace, service) || all.find('Service', '', service)) return undefined;
  const found = all.find('Service', nearest, service) ?? all.findAnywhere('Service', service)[0];
  // An alias shows that the real Service is somewhere else.
  if (found?.spec?.type === 'ExternalName') return undefined;
  return found && namespaceOf(found);
}

const peerLists = new WeakMap<SetView, ReadonlySet<string>>();

/** Whether a field has full names of the StatefulSet's own pods, which `peer-list-domain` checks. */
function isPeerList(set: SetView, literal: Literal): boolean {
  if (!peerLists.has(set)) {
    const own = ownNames(set).filter(({ service }) => service === set.serviceName);
    const names = [...peerNames(set), ...peerServiceNames(set), ...own];
    const elsewhere = names.filter(({ rest: [namespace, svc] }) => svc === 'svc' && namespace !== set.namespace);
    peerLists.set(set, new Set(elsewhere.map(placeOf)));
  }
  return peerLists.get(set)!.has(placeOf(literal));
}
