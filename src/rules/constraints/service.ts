import { NO_SERVICE, among, constraintRule, isFilled, never, ofSet, repeated } from './rows';
import { isDnsLabel, isDnsSubdomain, isRfc1035Label, labelFault } from '../../model/identity/dns-names';
import { mayBeDeclared } from '../../model/objects/declared';
import { IP_FAMILIES, serviceView } from '../../model/objects/network/services';
import { type Json, isSet, list, map, shown, text } from '../../model/values/json';
import { isQualifiedName } from '../../model/values/label-syntax';
import { PROTOCOLS, isPortName, isPortNumber } from '../../model/values/ports';
import { isReached, nodePortsOf } from '../../model/values/service-spec';
import type { Fault, OfValue, FieldContext, ValueRow } from '../fields/constraint';
import { DIGITS_FIRST } from '../fields/service';
import { ALWAYS } from '../rule';

const SERVICE = 'Service.spec';
const PORT = `${SERVICE}.ports[]`;
const WITHOUT_NAMES = `${NO_SERVICE}, so the pods have no DNS names`;

const viewAt = ({ set, object }: FieldContext) => set && serviceView(set.all, object);

function nameFaults(value: unknown, at: FieldContext, minor: number): Fault[] {
  const name = text(value) ?? '';
  if (isRfc1035Label(name) || (!value && text(at.parent.generateName))) return [];
  const fault =
    labelFault(name) ??
    (minor < DIGITS_FIRST
      ? `starts with a digit, which is not allowed in a Service name before Kubernetes 1.${DIGITS_FIRST}`
      : undefined);
  const view = viewAt(at);
  if (fault === undefined || !view) return [];
  const message = value === undefined ? 'name is not set' : `${shown(value)} ${fault}`;
  if (view.governs.length > 0) {
    return [
      {
        message,
        effect: `${NO_SERVICE} but accepts the StatefulSet, so the pods have no DNS names`,
        fix: 'use a name that starts with a letter and has only lower-case letters, digits and inner hyphens, and use the same name in spec.serviceName',
      },
    ];
  }
  return [
    {
      message,
      effect: `${NO_SERVICE} ${view.peerOf ? 'but accepts the StatefulSet, so members that use this name cannot reach each other' : 'but accepts the other objects'}`,
      fix: `use a name that starts with a letter and has at most 63 lower-case letters, digits and inner hyphens${view.peerOf ? '; this name is derived from the name of the StatefulSet' : ''}`,
    },
  ];
}

export const serviceNameDns1035 = constraintRule({
  id: 'service-name-dns1035',
  title: 'a Service name is a DNS label, and before Kubernetes 1.36 it starts with a letter',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L255; v1.36.3 L291, gate RelaxedServiceNameValidation',
  rejected: ALWAYS,
  rows: [{ field: 'Service.metadata.name', required: 'always', anyType: true, faults: nameFaults }],
});

export const clusterIpNoneCase = constraintRule({
  id: 'cluster-ip-none-case',
  title: 'the clusterIP of a headless Service is spelt None',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go',
  rejected: ALWAYS,
  effect: WITHOUT_NAMES,
  when: ofSet,
  rows: [
    {
      field: `${SERVICE}.clusterIP`,
      accepts: (ip) => ip === 'None' || ip.toLowerCase() !== 'none',
      message: (ip) => `clusterIP is ${shown(ip)}, which is neither "None" nor an IP address`,
      fix: 'write clusterIP: None with a capital N',
      correction: { set: { clusterIP: 'None' } },
    },
  ],
});

const isExternal = (type: unknown) => type === 'NodePort' || type === 'LoadBalancer';

export const headlessTypeClusterip = constraintRule({
  id: 'headless-type-clusterip',
  title: 'a headless Service is of type ClusterIP',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L5175',
  rejected: ALWAYS,
  effect: WITHOUT_NAMES,
  when: ofSet,
  rows: [
    {
      field: `${SERVICE}.type`,
      accepts: (type, at) => !isExternal(type) || at.parent.clusterIP !== 'None',
      message: (type) => `type is ${shown(type)}, but clusterIP is "None"`,
      fix: (type) => `set type: ClusterIP here, and add a second Service of type ${type} for clients`,
    },
  ],
});

function repeatedPorts(entries: readonly Json[]): Fault[] {
  if (entries.length < 2) return [];
  const ports = entries.map(map);
  const numbers = ports.map(({ port, protocol }) => `${shown(port)}/${shown(protocol ?? 'TCP')}`);
  return [
    ...repeated(ports.map(({ name }) => name || undefined)).map((i) => ({
      path: [i, 'name'],
      message: `two ports are named ${shown(ports[i].name)}`,
      fix: 'give every port its own name',
    })),
    ...repeated(numbers).map((i) => ({
      path: [i],
      message: `port ${numbers[i]} is listed twice`,
      fix: 'list each combination of port and protocol once',
    })),
  ];
}

export const serviceMultiportNames = constraintRule({
  id: 'service-multiport-names',
  title: 'with more than one port, every port of a Service has a unique name and a unique number and protocol',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (ValidateService)',
  rejected: ALWAYS,
  effect: NO_SERVICE,
  rows: [
    {
      field: `${PORT}.name`,
      when: (at) => at.object.spec.ports.length > 1 && ofSet(at),
      required: true,
      accepts: isFilled,
      message: (_, { parent, object }) =>
        `port ${shown(parent.port)} has no name, but the Service has ${object.spec.ports.length} ports`,
      fix: 'name every port, for example by its protocol',
    },
    { field: `${SERVICE}.ports`, when: ofSet, faults: repeatedPorts },
  ],
});

const isNotA =
  (what: string): OfValue<string> =>
  (value, { key }) =>
    value === undefined ? `${key} is not set` : `${shown(value)} is not a ${what}`;

export const servicePortNameFormat = constraintRule({
  id: 'service-port-name-format',
  title:
    'a Service port has a number from 1 to 65535, a DNS label as its name, a valid targetPort and a qualified name as its appProtocol',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validateServicePort)',
  rejected: ALWAYS,
  effect: NO_SERVICE,
  when: ofSet,
  rows: [
    {
      field: `${PORT}.port`,
      required: true,
      accepts: isPortNumber,
      message: isNotA('port number'),
      fix: 'write a number from 1 to 65535',
    },
    {
      field: `${PORT}.targetPort`,
      accepts: (port) => typeof port === 'string' || port === 0 || isPortNumber(port),
      message: isNotA('port number'),
      fix: 'write a number from 1 to 65535, or the name of a port of the container',
    },
    {
      field: `${PORT}.targetPort`,
      accepts: (port) => typeof port === 'number' || port === '' || isPortName(port),
      message: isNotA(
        'port name (at most 15 lower-case letters, digits and single inner hyphens, at least one letter)',
      ),
      fix: (port) =>
        /^\d+$/.test(port)
          ? `write the number: targetPort: ${port}`
          : 'shorten the name here and in the container, or write the port number',
    },
    {
      field: `${PORT}.protocol`,
      ...among('', ...PROTOCOLS),
      message: isNotA('protocol'),
      fix: `write ${PROTOCOLS.join(', ')}, or leave it out, which means TCP`,
    },
    {
      field: `${PORT}.name`,
      accepts: (name) => name === '' || isDnsLabel(name),
      message: (name) => `${shown(name)} ${labelFault(name)}`,
      fix: 'use lower-case letters, digits and inner hyphens',
    },
    {
      field: `${PORT}.appProtocol`,
      accepts: isQualifiedName,
      message: isNotA('qualified name'),
      fix: 'write a registered name such as http, or a prefixed one such as example.com/name',
    },
  ],
});

const TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'];
const FAMILY_POLICIES = ['SingleStack', 'PreferDualStack', 'RequireDualStack'];

const typeAt = ({ object }: FieldContext) => text(object.spec?.type) || 'ClusterIP';
const ofType =
  (...types: readonly string[]) =>
  (at: FieldContext) =>
    types.includes(typeAt(at));
const hasAddress = (at: FieldContext) => typeAt(at) !== 'ExternalName';

/** Without a policy a Service is single stack, except a headless one without a selector. */
function needsDualStack({ ipFamilies, ipFamilyPolicy, clusterIP, selector }: Json): boolean {
  if (list(ipFamilies).length !== 2 || !IP_FAMILIES.every((family) => ipFamilies.includes(family))) return false;
  return isSet(ipFamilyPolicy) || clusterIP !== 'None' || Object.keys(map(selector)).length > 0;
}

export const serviceIpFamilies = constraintRule({
  id: 'service-ip-families',
  title: 'the ipFamilies of a Service list IPv4 and IPv6 at most once each, and both only with a dual-stack policy',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L7302 (ValidateServiceClusterIPsRelatedFields), ' +
    'pkg/registry/core/service/storage/alloc.go L103 (initIPFamilyFields); run of v1.28.15',
  rejected: ALWAYS,
  effect: NO_SERVICE,
  when: hasAddress,
  rows: [
    {
      field: `${SERVICE}.{ipFamilies,ipFamilyPolicy}`,
      when: ofType('ExternalName'),
      accepts: (_, { key, parent }) => key !== (list(parent.ipFamilies).length > 0 ? 'ipFamilies' : 'ipFamilyPolicy'),
      message: (_, { key }) => `${key} is set on type ExternalName, which has no address`,
      fix: (_, { key }) => `remove ${key}`,
    },
    {
      field: `${SERVICE}.ipFamilies[]`,
      anyType: true,
      accepts: (family, { parent, path }) => IP_FAMILIES.includes(family) && parent.indexOf(family) === path.at(-1),
      message: (family) => `ipFamilies contains ${shown(family)}${IP_FAMILIES.includes(family) ? ' twice' : ''}`,
      fix: `write ${IP_FAMILIES.join(' and ')}, each at most once`,
    },
    {
      field: `${SERVICE}.ipFamilyPolicy`,
      anyType: true,
      ...among(...FAMILY_POLICIES),
      fix: `write ${FAMILY_POLICIES.join(', ')}`,
    },
    {
      field: `${SERVICE}.ipFamilyPolicy`,
      when: (at) => needsDualStack(at.object.spec) && hasAddress(at),
      required: true,
      accepts: (policy) => policy !== 'SingleStack',
      message: (policy) =>
        `two ipFamilies are set with ${policy ? 'ipFamilyPolicy SingleStack' : 'no ipFamilyPolicy, which means SingleStack'}`,
      fix: 'write ipFamilyPolicy: PreferDualStack or RequireDualStack, or list only one family',
      correction: { set: { ipFamilyPolicy: 'PreferDualStack' } },
    },
  ],
});

/** The default of the API server's --service-node-port-range. */
const [FIRST_NODE_PORT, LAST_NODE_PORT] = [30_000, 32_767];

const withoutRoot = (name: string) => name.replace(/\.$/, '');

/** Whether this is a peer Service of a construct without container ports. The construct reports that once itself. */
function isPeerOfPortlessSet(at: FieldContext): boolean {
  const set = viewAt(at)?.peerOf?.set;
  return (
    set !== undefined &&
    mayBeDeclared(set) &&
    set.containers.every(({ container }) => list(container.ports).length === 0)
  );
}

function nodePortFaults(spec: Json): Fault[] {
  if (!isExternal(spec.type) || spec.clusterIP === 'None') return [];
  return nodePortsOf(spec)
    .filter(({ port }) => port < FIRST_NODE_PORT || port > LAST_NODE_PORT)
    .map(({ path, port }) => ({
      path,
      message: `${path.at(-1)} ${port} is outside ${FIRST_NODE_PORT}-${LAST_NODE_PORT}, so ${NO_SERVICE} unless its --service-node-port-range differs`,
      fix: `remove it so that Kubernetes chooses a port, or write a port from ${FIRST_NODE_PORT} to ${LAST_NODE_PORT}; if your cluster has a wider range, write severities: { service-type-fields: info } in the settings, which lowers only the findings about that range`,
    }));
}

export const serviceTypeFields = constraintRule({
  id: 'service-type-fields',
  title: 'a Service has a valid type, the fields that this type needs, and none that it forbids',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L5145 (ValidateService), L5383 (validateServiceExternalTrafficPolicy), pkg/kubeapiserver/options/options.go L26 (DefaultServiceNodePortRange); v1.29.0 pkg/apis/core/validation/validation.go L5549 (ExternallyAccessible); run of v1.28.15 and v1.36.3',
  rejected: ALWAYS,
  effect: NO_SERVICE,
  rows: [
    { field: `${SERVICE}.type`, ...among('', ...TYPES), fix: `write ${TYPES.join(', ')}` },
    {
      field: `${SERVICE}.externalName`,
      when: ofType('ExternalName'),
      required: true,
      accepts: (name) => withoutRoot(name) !== '',
      message: 'type is ExternalName and externalName is missing',
      fix: 'write the DNS name that the Service points to, or choose another type',
    },
    {
      field: `${SERVICE}.externalName`,
      when: ofType('ExternalName'),
      accepts: (name) => isDnsSubdomain(withoutRoot(name)),
      message: (name) => `externalName ${shown(name)} is not a DNS name`,
      fix: 'write a DNS name in lower case',
    },
    {
      field: `${SERVICE}.ports`,
      when: (at) =>
        at.parent.clusterIP !== 'None' && TYPES.includes(typeAt(at)) && hasAddress(at) && !isPeerOfPortlessSet(at),
      required: 'always',
      accepts: isFilled,
      message: 'the Service has no ports, which is only allowed for a headless Service',
      fix: 'list the ports that clients connect to',
    },
    { field: `${SERVICE}.sessionAffinity`, ...among('', 'None', 'ClientIP') },
    { field: `${SERVICE}.internalTrafficPolicy`, ...among('', 'Cluster', 'Local') },
    {
      field: `${SERVICE}.externalTrafficPolicy`,
      when: ({ parent }, minor) => isReached(parent, minor),
      ...among('', 'Cluster', 'Local'),
    },
    {
      field: `${SERVICE}.externalTrafficPolicy`,
      when: (at) => TYPES.includes(typeAt(at)) && at.parent.clusterIP !== 'None',
      accepts: (policy, { parent }, minor) => policy === '' || isReached(parent, minor),
      message: (policy, at) => `externalTrafficPolicy ${shown(policy)} is set on type ${typeAt(at)}`,
      fix: 'remove it, or choose type LoadBalancer or NodePort',
    },
    {
      field: `${SERVICE}.{loadBalancerClass,allocateLoadBalancerNodePorts}`,
      when: ofType('ClusterIP', 'NodePort', 'ExternalName'),
      accepts: never,
      message: (_, at) => `${at.key} is set on type ${typeAt(at)}`,
      fix: 'remove it, or choose type LoadBalancer',
    },
    { field: SERVICE, faults: nodePortFaults, rejected: false, effect: undefined },
    {
      field: `${PORT}.nodePort`,
      when: ofType('ClusterIP'),
      accepts: (port) => port === 0,
      message: (port) => `nodePort ${port} is set on type ClusterIP`,
      fix: 'remove it, or choose type NodePort',
    },
  ],
});

const isHeadlessOfSet = (at: FieldContext) => at.parent.clusterIP === 'None' && hasAddress(at) && ofSet(at);

/** A constraint for a field that has no effect without a virtual IP. `neutral` is its default value, as JSON. */
const ineffective = (field: string, neutral: string): ValueRow => ({
  field: `${SERVICE}.${field}`,
  accepts: (value) => shown(value) === neutral,
  message: (value) => `${field} ${shown(value)} is set on a headless Service`,
  fix: `remove ${field} here, and set it on the Service for clients`,
});

export const headlessIneffectiveFields = constraintRule({
  id: 'headless-ineffective-fields',
  title: 'a headless Service sets no field that needs a virtual IP',
  source: 'kubernetes v1.36.3 pkg/api/service/warnings.go (GetWarningsForService)',
  severity: 'warning',
  effect: 'clients connect to the pods directly, so it has no effect',
  when: isHeadlessOfSet,
  rows: [
    {
      ...ineffective('externalTrafficPolicy', '""'),
      when: (at, minor) => isHeadlessOfSet(at) && !isReached(at.parent, minor),
      severity: 'error',
      rejected: true,
      effect: NO_SERVICE,
    },
    ineffective('externalTrafficPolicy', '""'),
    ineffective('sessionAffinity', '"None"'),
    ineffective('externalIPs', '[]'),
    ineffective('loadBalancerIP', '""'),
    ineffective('internalTrafficPolicy', '"Cluster"'),
    ineffective('trafficDistribution', '""'),
  ],
});
