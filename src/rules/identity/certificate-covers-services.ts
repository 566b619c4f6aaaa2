import { DEFAULT_NAMESPACE, type Names, hostFqdn, serviceNames, shortNames } from '../../model/identity/names';
import { Certificates, dnsNamesOf } from '../../model/objects/hosts/certificates';
import { isTaken } from '../../model/objects/network/services';
import { type ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { oncePerInput } from '../../model/objects/per-container';
import { SelectorIndex } from '../../model/objects/selector-index';
import type { SetView } from '../../model/objects/set-view';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { mapSelects } from '../../model/values/selector';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

/** Prometheus connects to the address of each pod, not to the name of such a Service. */
const FOR_MONITORING = /metrics|exporter|prometheus|monitor/;

export const certificateCoversServices: Rule = {
  id: 'certificate-covers-services',
  severity: 'warning',
  title: 'a Certificate for the pods of a StatefulSet also has the names of their client Services',
  source:
    'RFC 9525, section 6.3: a client compares the name that it has connected to with the DNS names of the certificate',
  dependsOn: ['Service.spec.selector'],
  all: (all, report, { clusterDomain: domain }) => {
    const certificates = new Certificates(all);
    if (certificates.isEmpty) return;
    for (const object of all.services.filter((each) => isForClients(all, each))) {
      const [namespace, service] = [namespaceOf(object), text(object.metadata?.name) ?? ''];
      const set = setBehind(all, object);
      if (set?.serviceName === undefined) continue;
      const names = { set: set.name, service: set.serviceName, namespace: namespace || DEFAULT_NAMESPACE, domain };
      const ofPods = certificates.covering(namespace, namesOfPod(names, set.podName(set.start)));
      const wanted = serviceNames({ ...names, service });
      // The pods may show their clients a second certificate.
      if (!ofPods || certificates.covering(namespace, wanted)) continue;
      if (isPublic(object) && hasOutsideName(ofPods, names)) continue;
      report({
        object,
        path: ['metadata', 'name'],
        set,
        message: explained(
          `the Certificate ${shown(ofPods.metadata?.name)} has the names of the pods of StatefulSet ${shown(set.name)}, but no Certificate has a name of their Service ${shown(service)}`,
          'if clients use TLS through that Service, they reject the certificate',
        ),
        fix: `add ${wanted.join(', ')} to the dnsNames of the Certificate, and restart the pods when it has been issued again`,
      });
    }
  },
};

function isForClients(all: ObjectSet, service: Json): boolean {
  const { type, ports } = map(service.spec);
  const isForMonitoring = list(ports).every((port) => FOR_MONITORING.test(`${port?.name} ${service.metadata?.name}`));
  const isOfCore = (service.apiVersion ?? 'v1') === 'v1';
  return isOfCore && type !== 'ExternalName' && !isForMonitoring && !isTaken(all, service);
}

const setsBySelector = oncePerInput(
  (all) =>
    new SelectorIndex(
      all.sets,
      ({ selector }) => selector,
      ({ namespace }) => namespace,
    ),
);

/** The Service of one pod or of a leader also selects by labels that are not in the pod template. */
function setBehind(all: ObjectSet, service: Json): SetView | undefined {
  const namespace = namespaceOf(service);
  const selector = map(service.spec.selector);
  if (Object.keys(selector).length === 0) return undefined;
  const isNarrowed = (set: SetView): boolean => {
    const ofTemplate = Object.entries(selector).filter(([key]) => key in set.templateLabels);
    return (
      mapSelects(map(set.selector).matchLabels, selector) &&
      mapSelects(Object.fromEntries(ofTemplate), set.templateLabels)
    );
  };
  return (
    all.setsServedBy(namespace, selector)[0] ?? setsBySelector(all).candidates(namespace, selector).find(isNarrowed)
  );
}

function namesOfPod(names: Names, pod: string): string[] {
  return [hostFqdn(names, pod), ...shortNames(names, pod)];
}

function isPublic({ spec }: Json): boolean {
  return spec.type === 'LoadBalancer' || spec.type === 'NodePort';
}

/** Whether the certificate has a name or an address by which clients outside the cluster may know the Service. */
function hasOutsideName(certificate: Json, { service, namespace, domain }: Names): boolean {
  const insideEndings = [service, namespace, 'svc', domain].map((ending) => `.${ending}`);
  const isOutside = (name: string) => name.includes('.') && !insideEndings.some((ending) => name.endsWith(ending));
  const addresses = list(certificate.spec?.ipAddresses).filter((address) => !['127.0.0.1', '::1'].includes(address));
  return addresses.length > 0 || dnsNamesOf(certificate).some(isOutside);
}
