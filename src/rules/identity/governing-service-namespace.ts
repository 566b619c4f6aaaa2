import { usersOfHost } from '../../model/objects/hosts/host-users';
import { isTaken } from '../../model/objects/network/services';
import { namespaceOf } from '../../model/objects/object-set';
import { isPodNameUnused, otherBackendOf } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { type Json, shown } from '../../model/values/json';
import { mapSelects } from '../../model/values/selector';
import { upToThree } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import { isGoverningServiceUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';
import { noteOnUsersOfService } from '../safe-fixes';

export const governingServiceNamespace: Rule = {
  id: 'governing-service-namespace',
  severity: 'error',
  title: 'the Service named in spec.serviceName is in the same namespace as the StatefulSet',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go L115 (ShouldSetHostname)',
  dependsOn: ['StatefulSet.metadata.namespace'],
  set: (set, report, { closedWorld }) => {
    const { object, serviceName, service, namespace } = set;
    if (serviceName === undefined || service) return;
    const others = misplaced(set, serviceName);
    const elsewhere = upToThree(
      others,
      () => true,
      (other) => where(namespaceOf(other)),
    );
    if (elsewhere === undefined) return;
    const servesOthers = others.every((other) => otherBackendOf(other, set) !== undefined);
    // An omitted namespace is chosen at apply time, so the two objects may still end up in the same one.
    const mayMeet = namespace === '' || others.some((other) => namespaceOf(other) === '');
    const isUnused = !closedWorld && isPodNameUnused(set) && usersOfHost(set.all, namespace, serviceName).length === 0;
    const isItsService =
      others.length === 1 && !servesOthers && mapSelects(others[0].spec?.selector, set.templateLabels);
    // A plain warning, unlike an error without proof, lets diff stop the change that adds pods or users of the names.
    const severity = mayMeet || isUnused ? 'warning' : 'error';
    report({
      object,
      path: ['spec', 'serviceName'],
      severity: isUnused && servesOthers ? 'info' : severity,
      proof: proofOfUse(isGoverningServiceUsed(set)),
      message: explained(
        `the Service ${shown(serviceName)} is in ${elsewhere}, but the StatefulSet is in ${where(namespace)}`,
        'pods get DNS names only from a Service in their own namespace, so these names never resolve',
      ),
      fix: !isItsService
        ? `add a headless Service ${shown(serviceName)} to the namespace of the StatefulSet`
        : `write the same metadata.namespace on the Service as on the StatefulSet (${namespace === '' ? 'none' : shown(namespace)})${noteOnUsersOfService(set.all, others[0])}`,
    });
  },
};

/** Services with this name in other namespaces, except those that belong to a StatefulSet there. */
export function misplaced({ all }: SetView, serviceName: string): readonly Json[] {
  return all.findAnywhere('Service', serviceName).filter((service) => !isTaken(all, service));
}

function where(namespace: string): string {
  return namespace === '' ? 'the namespace chosen at apply time' : `namespace ${shown(namespace)}`;
}
