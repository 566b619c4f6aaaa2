import {
  configKey,
  dnsSubdomain,
  envPrefix,
  exactWords,
  fromMinor,
  headerName,
  notEmpty,
  oneOf,
  port,
  some,
  unique,
  words,
} from './allow';
import { PROBE_PROTOCOLS } from './gated-fields';
import { Allow, AllowWhole, list, sinceMinor, text } from './shape';
import { ValueCheck, typed } from './typed';
import { ENV_FIELD, RESOURCE_FIELD } from './volumes';
import { list as listOf, map } from '../../model/values/json';

const SOURCE = { name: dnsSubdomain };

const EXEC = typed('ExecAction', { command: some }, ['command']);
const HTTP = {
  scheme: words('HTTP', 'HTTPS'),
  httpHeaders: { each: typed('HTTPHeader', { name: headerName }, ['name']) },
  protocol: fromMinor(PROBE_PROTOCOLS, exactWords('HTTP1', 'HTTP2')),
};
/** The kubelet speaks HTTP/2 only without TLS, and only to the pod itself. */
const plainHttp2: AllowWhole = ({ protocol, scheme, host }, minor) => {
  if (protocol !== 'HTTP2' || minor < PROBE_PROTOCOLS) return undefined;
  if (scheme === 'HTTPS') return { path: ['protocol'], expected: 'HTTP1, because HTTP2 works only with scheme: HTTP' };
  return host ? { path: ['host'], expected: 'host only with protocol: HTTP1' } : undefined;
};
const PROBE: Readonly<Record<string, ValueCheck>> = {
  exec: EXEC,
  httpGet: typed('HTTPGetAction', HTTP, [], plainHttp2),
  grpc: typed('GRPCAction', { mode: fromMinor(PROBE_PROTOCOLS, exactWords('Plaintext', 'TLS')) }),
  terminationGracePeriodSeconds: (value) => (value > 0 ? undefined : 'a number of 1 or more'),
};
/** A readiness probe never stops a container, so it must not set terminationGracePeriodSeconds. */
const READINESS = typed('Probe', PROBE, [], (value) =>
  (map(value).terminationGracePeriodSeconds ?? undefined) === undefined
    ? undefined
    : 'the probe without terminationGracePeriodSeconds, because a failed readiness probe never stops a container',
);
const LIVENESS = typed('Probe', PROBE);
const HANDLER = typed('LifecycleHandler', {
  exec: EXEC,
  httpGet: typed('HTTPGetAction', { ...HTTP, port }, ['port'], plainHttp2),
  tcpSocket: typed('TCPSocketAction', { port }, ['port']),
});

export const SECCOMP = typed('SeccompProfile', {}, [], (value) => {
  const { type, localhostProfile } = map(value);
  return localhostProfile === '' && type !== 'Localhost' ? 'localhostProfile only if type is Localhost' : undefined;
});
export const WINDOWS = typed('WindowsSecurityContextOptions', {
  gmsaCredentialSpecName: dnsSubdomain,
  gmsaCredentialSpec: notEmpty('a credential spec'),
});

/**
 * The first minor versions that support `resources.claims`, `resizePolicy`, `restartPolicyRules` and
 * `recursiveReadOnly` (feature gates DynamicResourceAllocation, InPlacePodVerticalScaling, ContainerRestartRules and
 * RecursiveReadOnlyMounts).
 */
const CLAIMS = 34;
const RESIZE = 33;
const RESTARTS = 35;
const READS_ONLY = 31;
/** The one minor version that drops a restartPolicy other than a sidecar's, because its feature gate is still off. */
const DROPS = 34;

const atMost =
  (most: number): Allow =>
  (value: any[]) =>
    value.length > most ? `at most ${most} entries` : undefined;
const RESTART_RULE = typed(
  'ContainerRestartRule',
  {
    action: exactWords('Restart', 'RestartAllContainers'),
    exitCodes: typed('ContainerRestartRuleOnExitCodes', { operator: exactWords('In', 'NotIn'), values: atMost(255) }, [
      'operator',
    ]),
  },
  ['action', 'exitCodes'],
);

const uniqueClaims: Allow = (value: any[]) => {
  const keys = value.map(map).map(({ name, request }) => (request ? `${name}/${request}` : name));
  const whole = value
    .map(map)
    .filter(({ request }) => !request)
    .map(({ name }) => name);
  const twice =
    new Set(keys).size < keys.length || value.map(map).some(({ name, request }) => request && whole.includes(name));
  return twice ? 'each resource claim, or each of its requests, only once' : undefined;
};
/** Requires both fields of a resize policy, except in older versions, which drop the policy. */
const whole: AllowWhole = (value, minor) => {
  const missing =
    minor < RESIZE ? undefined : ['resourceName', 'restartPolicy'].find((field) => (value[field] ?? '') === '');
  return missing && { path: [missing], expected: missing };
};
const resizing = (...allowed: string[]) =>
  fromMinor(RESIZE, (value, minor) => (value === '' ? undefined : exactWords(...allowed)(value, minor)));
const RESIZING = typed(
  'ContainerResizePolicy',
  { resourceName: resizing('cpu', 'memory'), restartPolicy: resizing('NotRequired', 'RestartContainer') },
  [],
  whole,
);

const CLAIM = sinceMinor(CLAIMS, typed('ResourceClaim', {}, ['name']));
const VALUE_FROM = typed('EnvVarSource', {
  fieldRef: ENV_FIELD,
  resourceFieldRef: RESOURCE_FIELD,
  configMapKeyRef: typed('ConfigMapKeySelector', { name: dnsSubdomain, key: configKey }),
  secretKeyRef: typed('SecretKeySelector', { name: dnsSubdomain, key: configKey }),
});
const ENV_FROM = typed(
  'EnvFromSource',
  {
    prefix: envPrefix,
    configMapRef: typed('ConfigMapEnvSource', SOURCE, ['name']),
    secretRef: typed('SecretEnvSource', SOURCE, ['name']),
  },
  [],
  oneOf('configMapRef', 'secretRef'),
);
const MOUNT = typed('VolumeMount', {
  mountPropagation: exactWords('None', 'HostToContainer', 'Bidirectional'),
  recursiveReadOnly: sinceMinor(READS_ONLY, text(exactWords('Disabled', 'IfPossible', 'Enabled'))),
});

const FIELDS: Readonly<Record<string, ValueCheck>> = {
  env: { each: typed('EnvVar', { valueFrom: VALUE_FROM }) },
  envFrom: { each: ENV_FROM },
  resources: typed('ResourceRequirements', { claims: { each: CLAIM, all: fromMinor(CLAIMS, uniqueClaims) } }),
  livenessProbe: LIVENESS,
  readinessProbe: READINESS,
  startupProbe: LIVENESS,
  lifecycle: typed('Lifecycle', { preStop: HANDLER, postStart: HANDLER }),
  securityContext: typed('SecurityContext', { seccompProfile: SECCOMP, windowsOptions: WINDOWS }),
  volumeMounts: { each: MOUNT },
  resizePolicy: { each: RESIZING, all: fromMinor(RESIZE, unique('resourceName')) },
  restartPolicyRules: sinceMinor(RESTARTS, list(RESTART_RULE, atMost(20))),
};

const rulesHavePolicy: AllowWhole = (value, minor) => {
  const { restartPolicy, restartPolicyRules } = map(value);
  if (minor < RESTARTS || restartPolicy || listOf(restartPolicyRules).length === 0) return undefined;
  return { path: ['restartPolicy'], expected: 'restartPolicy, which restartPolicyRules need' };
};

export const CONTAINER = typed(
  'Container',
  {
    ...FIELDS,
    restartPolicy: (value, minor) => {
      if (minor === DROPS) return undefined;
      if (minor < RESTARTS) return `restartPolicy only on init containers before Kubernetes 1.${DROPS}`;
      return exactWords('Always', 'Never', 'OnFailure')(value, minor);
    },
  },
  [],
  rulesHavePolicy,
);
/** The first minor version that supports sidecars, which are init containers with `restartPolicy: Always`. */
export const SIDECARS = 29;

/** Before 1.34 only `Always` is allowed; versions before 1.29 drop the field. */
const restart: Allow = (value, minor) => {
  if (minor < SIDECARS || minor === DROPS) return undefined;
  const allowed = minor < RESTARTS ? ['Always'] : ['Always', 'Never', 'OnFailure'];
  return exactWords(...allowed)(value, minor);
};

export const INIT_CONTAINER = typed('Container', { ...FIELDS, restartPolicy: restart }, [], (value, minor) => {
  const { lifecycle, restartPolicy, resizePolicy } = map(value);
  if (
    minor >= RESIZE &&
    restartPolicy !== 'Always' &&
    listOf(resizePolicy).some((each) => map(each).restartPolicy === 'RestartContainer')
  ) {
    return {
      path: ['resizePolicy'],
      expected: 'resizePolicy with NotRequired, because an init container cannot be restarted for a resize',
    };
  }
  const rules = rulesHavePolicy(value, minor);
  if (rules) return rules;
  const isSidecar = restartPolicy === 'Always' && minor >= SIDECARS;
  if (isSidecar || lifecycle === undefined || lifecycle === null) return undefined;
  // Hooks on an init container are reported by `lifecycle-valid`, but the API server rejects an empty lifecycle too.
  const hasHooks = (map(lifecycle).preStop ?? map(lifecycle).postStart ?? undefined) !== undefined;
  if (hasHooks) return undefined;
  return {
    path: ['lifecycle'],
    expected: 'lifecycle only on a sidecar, which needs restartPolicy: Always and Kubernetes 1.29 or later',
  };
});
