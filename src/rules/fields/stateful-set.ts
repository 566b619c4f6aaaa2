import {
  dnsLabel,
  dnsSubdomain,
  exactWords,
  ip,
  notEmpty,
  oneOf,
  qualified,
  searchDomain,
  sysctl,
  unique,
} from './allow';
import { CONTAINER, INIT_CONTAINER, SECCOMP, WINDOWS } from './container';
import { POD_METADATA, setMetadata } from './metadata';
import { AFFINITY, SPREAD, TOLERATION } from './scheduling';
import { Allow, AllowWhole, list, sinceMinor, text } from './shape';
import { typed } from './typed';
import { CLAIM, VOLUME } from './volumes';
import { isDnsLabel } from '../../model/identity/dns-names';
import { list as listOf, map } from '../../model/values/json';

export const NO_NETWORK_SYSCTL = 'network sysctls only in a pod without hostNetwork: true';

/** A pod with hostNetwork must not set `net.*` sysctls, which would change the node's network. */
const network: AllowWhole = (value) => {
  const { hostNetwork, securityContext } = map(value);
  const ofNetwork = listOf(map(securityContext).sysctls).findIndex((each) => /^net[./]/.test(String(map(each).name)));
  return hostNetwork === true && ofNetwork >= 0
    ? { path: ['securityContext', 'sysctls', ofNetwork, 'name'], expected: NO_NETWORK_SYSCTL }
    : undefined;
};

/** A resolver reads at most three nameservers from resolv.conf. */
const few: Allow = (value) => (value.length > 3 ? 'at most 3 nameservers' : undefined);
const shortList: Allow = (value) =>
  value.length > 32 || value.join(' ').length > 2048
    ? 'at most 32 search domains, with at most 2048 characters in total'
    : undefined;

/** The first minor version that supports `resourceClaims` in a pod. */
const RESOURCE_CLAIMS = 34;
const RESOURCE_CLAIM = typed(
  'PodResourceClaim',
  { name: dnsLabel, resourceClaimName: dnsSubdomain, resourceClaimTemplateName: dnsSubdomain },
  ['name'],
  oneOf('resourceClaimName', 'resourceClaimTemplateName'),
);

/** Requires every resource claim of a container to be listed in the pod's `resourceClaims`. */
const claimed: AllowWhole = (value, minor) => {
  if (minor < RESOURCE_CLAIMS) return undefined;
  let known: Set<unknown> | undefined;
  for (const field of ['initContainers', 'containers']) {
    for (const [i, container] of listOf(map(value)[field]).entries()) {
      for (const [j, claim] of listOf(map(map(container).resources).claims).entries()) {
        known ??= new Set(listOf(map(value).resourceClaims).map((each) => map(each).name));
        if (!known.has(map(claim).name)) {
          return {
            path: [field, i, 'resources', 'claims', j, 'name'],
            expected: 'the name of a resource claim that is listed in resourceClaims of the pod',
          };
        }
      }
    }
  }
  return undefined;
};

/** The first minor version that accepts `seLinuxChangePolicy: MountOption` (feature gate SELinuxMount). */
const SELINUX_MOUNTS = 37;

const SECURITY = typed('PodSecurityContext', {
  fsGroupChangePolicy: notEmpty('OnRootMismatch or Always'),
  supplementalGroupsPolicy: sinceMinor(33, text(exactWords('Merge', 'Strict'))),
  seLinuxChangePolicy: sinceMinor(
    33,
    text((value, minor) =>
      exactWords(...(minor < SELINUX_MOUNTS ? ['Recursive'] : ['Recursive', 'MountOption']))(value, minor),
    ),
  ),
  seccompProfile: SECCOMP,
  windowsOptions: WINDOWS,
  sysctls: { each: typed('Sysctl', { name: sysctl }, ['name']), all: unique('name') },
});
const POD = typed(
  'PodSpec',
  {
    dnsConfig: typed('PodDNSConfig', {
      nameservers: { each: ip, all: few },
      searches: { each: searchDomain, all: shortList },
      options: { each: typed('PodDNSConfigOption', {}, ['name']) },
    }),
    hostAliases: { each: typed('HostAlias', { ip, hostnames: { each: dnsSubdomain } }, ['ip']) },
    runtimeClassName: notEmpty('the name of a RuntimeClass'),
    resourceClaims: list(sinceMinor(RESOURCE_CLAIMS, RESOURCE_CLAIM), (value, minor) =>
      minor < RESOURCE_CLAIMS ? undefined : unique('name')(value, minor),
    ),
    schedulingGates: { each: typed('PodSchedulingGate', { name: qualified }, ['name']), all: unique('name') },
    preemptionPolicy: notEmpty('PreemptLowerPriority or Never'),
    os: typed('PodOS', {}, ['name']),
    tolerations: { each: TOLERATION },
    readinessGates: { each: typed('PodReadinessGate', { conditionType: qualified }, ['conditionType']) },
    topologySpreadConstraints: { each: SPREAD },
    affinity: AFFINITY,
    securityContext: SECURITY,
    initContainers: { each: INIT_CONTAINER },
    containers: { each: CONTAINER },
    volumes: { each: VOLUME },
  },
  [],
  (value, minor) => network(value, minor) ?? claimed(value, minor),
);

export const STATEFUL_SET = typed('apps/v1/StatefulSet', {
  metadata: setMetadata(isDnsLabel, 'a DNS label'),
  spec: typed('StatefulSetSpec', {
    template: typed('PodTemplateSpec', { metadata: POD_METADATA, spec: POD }),
    volumeClaimTemplates: { each: CLAIM },
  }),
});
