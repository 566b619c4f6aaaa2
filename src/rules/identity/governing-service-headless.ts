import { mayNeedNames, namesNeeded } from '../../model/objects/names-used';
import { serviceViews } from '../../model/objects/services';
import { shown, stated, text } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const governingServiceHeadless: Rule = {
  id: 'governing-service-headless',
  severity: 'error',
  title: 'the governing Service is headless',
  source: 'coredns v1.11.1 plugin/kubernetes/kubernetes.go L463; kubernetes#60964',
  all: (all, report) => {
    for (const {
      service,
      spec,
      selector,
      name,
      governs: [set],
      headless,
      externalName,
    } of serviceViews(all)) {
      if (!set || headless || externalName) continue;
      const needed = namesNeeded(set, name);
      report({
        object: service,
        path: ['spec', 'clusterIP'],
        set,
        // A virtual IP is harmless if nothing uses per-pod DNS names. A Service without a selector has its endpoints
        // managed elsewhere.
        severity:
          needed !== undefined ? 'error' : mayNeedNames(set) && Object.keys(selector).length > 0 ? 'warning' : 'info',
        message: explained(
          `clusterIP is ${stated(spec.clusterIP)}, so ${shown(name)} is not headless`,
          `its name resolves to one virtual IP instead of the pod IPs, and whether per-pod DNS names resolve depends on the DNS server${needed === undefined ? '' : `, although ${needed}`}`,
        ),
        fix: `${headlessBeside(text(spec.type))}; if the Service already exists, delete and recreate it, because the field is immutable`,
      });
    }
  },
};

/** The fix for a Service of this type. A NodePort or LoadBalancer Service cannot be headless, so it must be split. */
function headlessBeside(type: string | undefined): string {
  return type === 'NodePort' || type === 'LoadBalancer'
    ? `move type: ${type} and every nodePort to a second Service for clients, and write clusterIP: None here, because a Service cannot have both`
    : 'set clusterIP: None, and add a second Service for clients';
}
