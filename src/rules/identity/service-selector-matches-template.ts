import { usersOfHost } from '../../model/objects/hosts/host-users';
import { serviceViews } from '../../model/objects/network/services';
import { title } from '../../model/objects/other-workloads';
import { isPodNameUnused, isReplacedBehind, isWorker, otherBackendOf } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import type { Workload } from '../../model/objects/workloads';
import { map, shown } from '../../model/values/json';
import { mapSelects, type Labels } from '../../model/values/selector';
import { explained } from '../../text/message';
import { mayBeSetAtRunTime } from '../readers/role-labels';
import { isGoverningServiceUsed, proofOfUse } from '../readers/uses';
import type { Rule, Severity } from '../rule';
import { BY_RECREATING, labelsToPaste, keepingRoleLabels } from '../safe-fixes';

export const serviceSelectorMatchesTemplate: Rule = {
  id: 'service-selector-matches-template',
  severity: 'error',
  title: "every label in the governing Service's selector is in the pod template",
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go (ValidatedSetSelector)',
  all: (all, report) => {
    for (const { service, selector, name, governs } of serviceViews(all)) {
      const pairs = Object.entries(selector);
      for (const set of governs.filter((each) => !isReplacedBehind(service, each))) {
        // Skip labels that the StatefulSet's own selector also requires: `selector-matches-template` reports those.
        const own = map(map(set.selector).matchLabels);
        const missing = pairs.filter(
          ([key, value]) => !mapSelects({ [key]: value }, set.templateLabels) && !mapSelects({ [key]: value }, own),
        );
        if (missing.length === 0) continue;
        const mayMatchLater = missing.every((label) => mayBeSetAtRunTime(label, set));
        const backend = otherBackendOf(service, set);
        report({
          object: service,
          severity: severityFor(set, name, backend),
          proof: proofOfUse(!mayMatchLater && isGoverningServiceUsed(set)),
          path: ['spec', 'selector', missing[0][0]],
          set,
          message: explained(
            `the selector requires ${shown(Object.fromEntries(missing))}, which the pod template of StatefulSet ${shown(set.name)} does not have`,
            mayMatchLater
              ? 'only the pods that get this label while they run are endpoints of the Service, so the others have no DNS names'
              : 'its pods are not endpoints of the Service, so their DNS names never resolve',
          ),
          fix: fixFor(set, selector, backend),
        });
      }
    }
  },
};

/** @param backend the workload that the Service selects instead */
function severityFor(set: SetView, service: string, backend: Workload | undefined): Severity {
  const isUnreachable = set.services.length === 0 && !isWorker(set);
  if (isUnreachable || !isPodNameUnused(set)) return 'error';
  // The clients of the StatefulSet use another Service, and this one works for its own.
  if (backend) return 'info';
  return usersOfHost(set.all, set.namespace, service).length > 0 ? 'error' : 'warning';
}

function fixFor(set: SetView, selector: Labels, backend: Workload | undefined): string {
  const ownService = `give ${shown(set.name)} a headless Service of its own in serviceName; ${BY_RECREATING}`;
  const keepRoles = keepingRoleLabels({ matchLabels: selector }, set);
  if (!backend && keepRoles) return `${keepRoles}; if every pod needs a DNS name, ${ownService}`;
  if (!backend) return `copy the labels of the StatefulSet: selector: ${labelsToPaste(set)}`;
  return `the Service leads to ${title(backend)}, so change its selector only if that is a mistake; otherwise ${ownService}`;
}
