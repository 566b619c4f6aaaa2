import { usersOfHost } from '../../model/objects/hosts/host-users';
import { peerNames } from '../../model/objects/hosts/peer-names';
import { type ServiceView, serviceViews } from '../../model/objects/network/services';
import { title } from '../../model/objects/other-workloads';
import { isPodNameUnused, isReplacedBehind, isWorker, otherBackendOf } from '../../model/objects/purpose/purpose';
import { most } from '../../model/objects/scale';
import { isOwnLabel, selectsSomePod } from '../../model/objects/selected-pods';
import type { SetView } from '../../model/objects/set-view';
import type { Workload } from '../../model/objects/workloads';
import { map, shown } from '../../model/values/json';
import { mapSelects, type Labels } from '../../model/values/selector';
import { explained } from '../../text/message';
import { mayBeSetAtRunTime } from '../readers/role-labels';
import { isGoverningServiceUsed, proofOfUse } from '../readers/uses';
import type { Report, Rule, Severity } from '../rule';
import { BY_RECREATING, labelsToPaste, keepingRoleLabels } from '../safe-fixes';

export const serviceSelectorMatchesTemplate: Rule = {
  id: 'service-selector-matches-template',
  severity: 'error',
  title: "every label in the governing Service's selector is in the pod template",
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go (ValidatedSetSelector)',
  all: (all, report) => {
    const mismatched = new Map<string, readonly SetView[]>();
    for (const view of serviceViews(all)) {
      const { service, selector, name, governs, member } = view;
      const pairs = Object.entries(selector);
      // Copies of one Service would otherwise take quadratic time.
      const identity = JSON.stringify([view.namespace, name, selector]);
      const suspects =
        mismatched.get(identity) ??
        governs.filter((set) => pairs.length > 0 && !mapSelects(selector, set.templateLabels));
      mismatched.set(identity, suspects);
      for (const set of suspects.filter((each) => !isReplacedBehind(service, each))) {
        // Skip labels that the StatefulSet's own selector also requires: `selector-matches-template` reports those.
        const own = map(map(set.selector).matchLabels);
        // `per-pod-service-ordinal` reports an ordinal that this StatefulSet does not have.
        const namesOwnPod = (label: Labels): boolean =>
          member?.set === set || selectsSomePod({ matchLabels: label }, set);
        const missing = pairs.filter(([key, value]) => {
          const label = { [key]: value };
          return isOwnLabel(key)
            ? !namesOwnPod(label)
            : !mapSelects(label, set.templateLabels) && !mapSelects(label, own);
        });
        if (missing.length === 0) {
          reportPodsLeftOut(view, set, report);
          continue;
        }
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

/** A Service for one pod may well be the governing one, as long as nothing needs the DNS names of the other pods. */
function reportPodsLeftOut({ service, selector }: ServiceView, set: SetView, report: Report): void {
  const key = Object.keys(selector).find(isOwnLabel);
  if (key === undefined || most(set) < 2) return;
  const needsNames = set.quorum || set.bootstrapTogether || peerNames(set).length > 1;
  report({
    object: service,
    severity: needsNames ? 'error' : 'info',
    proof: proofOfUse(needsNames),
    path: ['spec', 'selector', key],
    set,
    message: explained(
      `the selector matches only one of the ${most(set)} pods of StatefulSet ${shown(set.name)}`,
      'the other pods are not endpoints of the Service, so their DNS names never resolve',
    ),
    fix: `if they need DNS names, first move the clients of this one pod to another Service with this selector, and then remove ${key} here`,
  });
}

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
  const ownLabel = Object.keys(selector).find(isOwnLabel);
  if (!backend && ownLabel) {
    return `select the labels ${labelsToPaste(set)}, and keep ${ownLabel} with the value of one pod of ${shown(set.name)}, so that the clients still reach only that pod`;
  }
  if (!backend) return `copy the labels of the StatefulSet: selector: ${labelsToPaste(set)}`;
  return `the Service leads to ${title(backend)}, so change its selector only if that is a mistake; otherwise ${ownService}`;
}
