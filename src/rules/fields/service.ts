import {
  cidr,
  clusterIp,
  exactWords,
  externalIp,
  filled,
  labels,
  notEmpty,
  optionalPort,
  qualified,
  range,
  words,
} from './allow';
import { named } from './metadata';
import { Allow, AllowWhole, FieldFault, sinceMinor, text } from './shape';
import { typed } from './typed';
import { isDnsLabel } from '../../model/identity/dns-names';
import { list as listOf, map } from '../../model/values/json';
import { PROTOCOLS } from '../../model/values/ports';
import { isReached } from '../../model/values/service-spec';

/** From this minor version on the name of a Service may start with a digit. */
export const DIGITS_FIRST = 36;

const NAMES = 'a DNS label that starts with a letter';
const isName = (name: string, minor: number) => isDnsLabel(name) && (minor >= DIGITS_FIRST || /^[a-z]/.test(name));

const PORT = typed(
  'ServicePort',
  {
    name: filled('a DNS label', isDnsLabel),
    port: range(1, 65535),
    targetPort: optionalPort,
    protocol: words(...PROTOCOLS),
    appProtocol: qualified,
  },
  ['port'],
);
const protocolOf = (port: any) => port.protocol || 'TCP';
const ports: Allow = (value: any[]) => {
  const all = value.map(map);
  const once = (keys: readonly string[]) => new Set(keys).size === keys.length;
  if (all.length > 1 && !all.every(({ name }) => name)) return 'a name for each port, because there are several';
  if (!once(all.flatMap(({ name }) => name || []))) return 'each name only once';
  if (!once(all.map((port) => `${port.port}/${protocolOf(port)}`))) {
    return 'each combination of port and protocol only once';
  }
  const usedOnNodes = all.filter(({ nodePort }) => nodePort).map((port) => `${port.nodePort}/${protocolOf(port)}`);
  return once(usedOnNodes) ? undefined : 'each combination of nodePort and protocol only once';
};

const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const HINTS = 'service.kubernetes.io/topology-aware-hints';
const MODE = 'service.kubernetes.io/topology-mode';
/** The kubelet's port, which older versions forbid for a load balancer. */
const KUBELET = 10250;
const KEEPS_KUBELET = 28;

const areRanges = (value: string, minor: number) =>
  value.trim() === '' || value.split(',').every((each) => cidr(each.trim(), minor) === undefined);

const at = (expected: string, ...path: ReadonlyArray<string | number>): FieldFault => ({ path, expected });
const annotation = (expected: string, name: string): FieldFault => at(expected, 'metadata', 'annotations', name);

/** Checks of a Service that involve several fields, or its legacy annotations. */
const whole: AllowWhole = (value, minor) => {
  const spec = map(map(value).spec);
  const { [SOURCE_RANGES]: annotated, [HINTS]: hints, [MODE]: mode } = map(map(map(value).metadata).annotations);
  const balancer = spec.type === 'LoadBalancer';
  if (hints !== undefined && mode !== undefined && hints !== mode) {
    return annotation(`the same value for ${HINTS} and ${MODE}, or only one of them`, MODE);
  }
  // The source ranges annotation is ignored if `loadBalancerSourceRanges` is set.
  if (typeof annotated === 'string' && listOf(spec.loadBalancerSourceRanges).length === 0) {
    if (!balancer) return annotation(`the annotation ${SOURCE_RANGES} only if type is LoadBalancer`, SOURCE_RANGES);
    if (!areRanges(annotated, minor)) {
      return annotation(`CIDR ranges such as 10.0.0.0/8 in ${SOURCE_RANGES}`, SOURCE_RANGES);
    }
  }
  const taken =
    balancer && minor <= KEEPS_KUBELET ? listOf(spec.ports).findIndex((port) => map(port).port === KUBELET) : -1;
  return taken < 0
    ? undefined
    : at(`a port other than ${KUBELET}, which the kubelet uses`, 'spec', 'ports', taken, 'port');
};

const checked: AllowWhole = (value, minor) => {
  const {
    type,
    externalTrafficPolicy,
    healthCheckNodePort,
    sessionAffinity,
    sessionAffinityConfig,
    loadBalancerSourceRanges,
    clusterIP,
  } = map(value);
  if (healthCheckNodePort && !(type === 'LoadBalancer' && externalTrafficPolicy === 'Local')) {
    return at(
      'healthCheckNodePort only if type is LoadBalancer and externalTrafficPolicy is Local',
      'healthCheckNodePort',
    );
  }
  const seconds = map(map(sessionAffinityConfig).clientIP).timeoutSeconds;
  if (sessionAffinity === 'ClientIP' && typeof seconds === 'number' && range(1, 86400)(seconds, minor) !== undefined) {
    return at('timeoutSeconds from 1 to 86400', 'sessionAffinityConfig', 'clientIP', 'timeoutSeconds');
  }
  if (listOf(loadBalancerSourceRanges).length > 0 && type !== 'LoadBalancer') {
    return at('loadBalancerSourceRanges only if type is LoadBalancer', 'loadBalancerSourceRanges');
  }
  if (clusterIP === 'None' && (type === 'LoadBalancer' || type === 'NodePort')) {
    return at('type: ClusterIP for a headless Service, or remove clusterIP: None', 'type');
  }
  if (clusterIP === 'None' && externalTrafficPolicy && !isReached(map(value), minor)) {
    return at('a headless Service without externalTrafficPolicy', 'externalTrafficPolicy');
  }
  return nodePorts(map(value)) ?? clusterIps(map(value));
};

/** A node port maps to one port, possibly with several protocols. */
function nodePorts({ type, ports: declared, healthCheckNodePort }: Record<string, any>): FieldFault | undefined {
  if (type !== 'NodePort' && type !== 'LoadBalancer') return undefined;
  const all = listOf(declared)
    .map(map)
    .filter(({ nodePort }) => nodePort);
  if (all.some(({ nodePort }) => nodePort === healthCheckNodePort)) {
    return at('a unique healthCheckNodePort', 'healthCheckNodePort');
  }
  const by = new Map(all.map((port) => [`${port.nodePort}/${protocolOf(port)}`, port.port]));
  const shared = all.some(({ nodePort, port }) =>
    PROTOCOLS.some((protocol) => (by.get(`${nodePort}/${protocol}`) ?? port) !== port),
  );
  return shared && by.size === all.length ? at('a unique nodePort for each port', 'ports') : undefined;
}

/** `clusterIPs` must begin with `clusterIP`, and be empty without it. */
function clusterIps({
  type,
  clusterIP,
  clusterIPs,
  ipFamilies,
  ipFamilyPolicy,
}: Record<string, any>): FieldFault | undefined {
  const all = listOf(clusterIPs);
  if (type === 'ExternalName') {
    const declared = [
      ['clusterIP', clusterIP],
      ['clusterIPs', all[0]],
      ['ipFamilies', listOf(ipFamilies)[0]],
      ['ipFamilyPolicy', ipFamilyPolicy ?? undefined],
    ];
    const [field] = declared.find(([name, said]) => (name === 'clusterIP' ? said : said !== undefined)) ?? [];
    return (
      field && at('a Service of type ExternalName without clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy', field)
    );
  }
  if (all.length === 0) return undefined;
  if (all[0] !== clusterIP) {
    return at(
      clusterIP ? 'clusterIPs that begin with clusterIP' : 'clusterIPs only together with clusterIP',
      'clusterIPs',
    );
  }
  if (all.length > 2 || new Set(all.map((each) => String(each).includes(':'))).size < all.length) {
    return at('at most one address for each IP family in clusterIPs', 'clusterIPs');
  }
  return all.length > 1 && all.includes('None') ? at('None as the only entry of clusterIPs', 'clusterIPs') : undefined;
}

export const SERVICE = typed(
  'v1/Service',
  {
    metadata: named(isName, NAMES),
    spec: typed(
      'ServiceSpec',
      {
        clusterIP: clusterIp,
        clusterIPs: { each: (value, minor) => (value === '' ? 'an IP address' : clusterIp(value, minor)) },
        internalTrafficPolicy: notEmpty('Cluster or Local'),
        selector: labels,
        ports: { each: PORT, all: ports },
        loadBalancerClass: qualified,
        loadBalancerSourceRanges: { each: (value, minor) => cidr(value.trim(), minor) },
        healthCheckNodePort: range(0, 65535),
        externalIPs: { each: externalIp },
        trafficDistribution: sinceMinor(34, text(exactWords('PreferClose', 'PreferSameZone', 'PreferSameNode'))),
      },
      [],
      checked,
    ),
  },
  ['metadata'],
  whole,
);
