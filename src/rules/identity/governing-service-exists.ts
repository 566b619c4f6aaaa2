import { misplaced } from './governing-service-namespace';
import { isDnsLabel } from '../../model/identity/dns-names';
import { isDeclared } from '../../model/objects/declared';
import { usersOfHost } from '../../model/objects/hosts/host-users';
import { mayNeedNames, namesNeeded } from '../../model/objects/hosts/names-used';
import { isShared } from '../../model/objects/network/shared-service';
import { isPodNameUnused, isWorker } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { isGoverningServiceUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';

export const governingServiceExists: Rule = {
  id: 'governing-service-exists',
  // A warning by default, because the Service may be defined outside these manifests.
  severity: 'warning',
  title: 'the Service named in spec.serviceName exists',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go L115 (ShouldSetHostname)',
  dependsOn: ['Service.metadata.name'],
  set: (set, report, { closedWorld }) => {
    const { object, serviceName, service } = set;
    // `governing-service-namespace` reports a Service that exists in another namespace.
    if (serviceName === undefined || service || !isDnsLabel(serviceName) || misplaced(set, serviceName).length > 0) {
      return;
    }
    const [misnamed, another] = set.services.filter(({ spec }) => map(spec).clusterIP === 'None');
    const other = misnamed && text(map(misnamed.metadata).name);
    // Do not suggest a Service that also selects other workloads: members would mistake those pods for peers.
    const replacement = misnamed && !another && !isShared(set, misnamed) ? other : undefined;
    const outside = !misnamed && !isDeclared(set);
    // The StatefulSets of operators often name a Service that never exists, because serviceName used to be required.
    const isUnused = closedWorld !== true && (outside ? needsNoNames(set) : isNeverNamed(set, serviceName));
    report({
      object,
      path: ['spec', 'serviceName'],
      severity: isUnused ? 'info' : 'error',
      proof: proofOfUse(isGoverningServiceUsed(set)),
      outside: outside && !isUnused,
      message:
        other !== undefined
          ? explained(
              `Service ${shown(serviceName)} is not in the manifests, and the headless Service that selects the pods is ${shown(other)}`,
              'the pods run, but no per-pod DNS name resolves',
            )
          : explained(
              `Service ${shown(serviceName)} is not in the manifests`,
              'without it the pods run, but no per-pod DNS name resolves',
            ),
      fix:
        replacement !== undefined
          ? `write serviceName: ${replacement}; if the StatefulSet already exists, the API server rejects this change, so add a copy of that Service with the name ${serviceName} instead`
          : `add a headless Service ${shown(serviceName)} to the manifests, or acknowledge this finding and say where the Service is defined`,
      correction: replacement === undefined ? undefined : { set: { serviceName: replacement } },
      subjects: { intendedService: other },
    });
  },
};

function needsNoNames(set: SetView): boolean {
  return namesNeeded(set, set.serviceName) === undefined && (!mayNeedNames(set) || isWorker(set));
}

/** Whether nothing uses the name of the only pod, or that of the missing Service. */
function isNeverNamed(set: SetView, serviceName: string): boolean {
  return isPodNameUnused(set) && usersOfHost(set.all, set.namespace, serviceName).length === 0;
}
