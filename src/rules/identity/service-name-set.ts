import { mayNeedNames, namesNeeded } from '../../model/objects/hosts/names-used';
import { isPodNameUnused, isWorker } from '../../model/objects/purpose/purpose';
import { map, shown, stated, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { arePodNamesUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';
import { BY_RECREATING } from '../safe-fixes';

export const serviceNameSet: Rule = {
  id: 'service-name-set',
  severity: 'error',
  title: 'spec.serviceName names the headless Service',
  source: 'kubernetes v1.36.3 pkg/controller/statefulset/stateful_set_utils.go L436',
  set: (set, report) => {
    const { object, spec, name, serviceName, services } = set;
    if (serviceName !== undefined) return;
    const headless = services.find((service) => map(service.spec).clusterIP === 'None');
    const needed =
      namesNeeded(set, undefined) ??
      (headless && !isPodNameUnused(set)
        ? `the headless Service ${shown(map(headless.metadata).name)} exists to provide them`
        : undefined);
    report({
      object,
      path: ['spec', 'serviceName'],
      // serviceName is documented as optional since Kubernetes 1.33. It only matters if per-pod DNS names are used.
      severity: needed !== undefined ? 'error' : mayNeedNames(set) && !isWorker(set) ? 'warning' : 'info',
      proof: proofOfUse(arePodNamesUsed(set)),
      message: explained(
        `spec.serviceName is ${stated(spec.serviceName)}`,
        `the pods get no subdomain, so no per-pod DNS name ever resolves${needed === undefined ? '' : `, although ${needed}`}`,
      ),
      fix: `set spec.serviceName to the name of the headless Service, for example ${shown(text(map(headless?.metadata).name) ?? (name || 'web'))}; ${BY_RECREATING}`,
    });
  },
};
