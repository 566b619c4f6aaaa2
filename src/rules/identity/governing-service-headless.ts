import { usersOfHost } from '../../model/objects/hosts/host-users';
import { mayNeedNames, namesNeeded } from '../../model/objects/hosts/names-used';
import { serviceViews } from '../../model/objects/network/services';
import { governedBy, isSinglePod, isWorker } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { map, shown, stated, text } from '../../model/values/json';
import type { Labels } from '../../model/values/selector';
import { explained } from '../../text/message';
import { arePodNamesUsed, proofOfUse } from '../readers/uses';
import type { Rule, Severity } from '../rule';
import { BY_RECREATING_SERVICE, noteOnUsersOfService } from '../safe-fixes';

export const governingServiceHeadless: Rule = {
  id: 'governing-service-headless',
  severity: 'error',
  title: 'the governing Service is headless',
  source: 'coredns v1.11.1 plugin/kubernetes/kubernetes.go L463; kubernetes#60964',
  all: (all, report) => {
    for (const view of serviceViews(all)) {
      const { service, spec, selector, name, headless, externalName } = view;
      const [set] = governedBy(view);
      if (!set || headless || externalName) continue;
      const needed = namesNeeded(set, name);
      report({
        object: service,
        path: ['spec', 'clusterIP'],
        set,
        severity: severityFor(set, needed !== undefined, selector),
        proof: proofOfUse(arePodNamesUsed(set)),
        message: explained(
          `clusterIP is ${stated(spec.clusterIP)}, so ${shown(name)} is not headless`,
          `its name resolves to one virtual IP instead of the pod IPs, and whether per-pod DNS names resolve depends on the DNS server${needed === undefined ? '' : `, although ${needed}`}`,
        ),
        fix: `${headlessBeside(text(spec.type))}; ${BY_RECREATING_SERVICE}${noteOnUsersOfService(all, service)}`,
      });
    }
  },
};

function severityFor(set: SetView, areNamesUsed: boolean, selector: Labels): Severity {
  // CoreDNS resolves the name of a ready pod even under such a Service, and a single pod has no members to discover.
  if (areNamesUsed) return isSinglePod(set) ? 'warning' : 'error';
  // A Service without a selector has its endpoints managed elsewhere.
  if (!mayNeedNames(set) || Object.keys(selector).length === 0 || isWorker(set)) return 'info';
  return discoversThroughOtherService(set) ? 'info' : 'warning';
}

/** Whether the settings name a headless Service of the same pods, from which the members get their IP addresses. */
function discoversThroughOtherService({ all, namespace, services }: SetView): boolean {
  const headless = services.filter(({ spec }) => map(spec).clusterIP === 'None');
  return headless.some(({ metadata }) => usersOfHost(all, namespace, map(metadata).name).length > 0);
}

/** The fix for a Service of this type. A NodePort or LoadBalancer Service cannot be headless, so it must be split. */
function headlessBeside(type: string | undefined): string {
  return type === 'NodePort' || type === 'LoadBalancer'
    ? `move type: ${type} and every nodePort to a second Service for clients, and write clusterIP: None here, because a Service cannot have both`
    : 'set clusterIP: None, and add a second Service for clients';
}
