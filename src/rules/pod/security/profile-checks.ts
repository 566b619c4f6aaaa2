import {
  type Breach,
  type PodSecurityCheck,
  type Policy,
  containerHolders,
  forbidden,
  allowedValues,
  holders,
  isWindowsPod,
  isExemptByUserNamespace,
  podHolder,
} from './check';
import type { SetView } from '../../../model/objects/set-view';
import { isSet, list, map, shown, text } from '../../../model/values/json';

const PROFILES = ['RuntimeDefault', 'Localhost'];
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';
/** The first minor versions that support `appArmorProfile` and `procMount` (gates AppArmorFields and ProcMountType). */
const APP_ARMOR_FIELD = 30;
const PROC_MOUNT_FIELD = 33;
/** The first minor version that reads seccomp profiles from fields instead of annotations. */
const SECCOMP_FIELD = 19;

/** Pod Security checks of kernel settings: AppArmor, SELinux, procMount, seccomp and sysctls. */
export const PROFILE_CHECKS: readonly PodSecurityCheck[] = [
  {
    reason: 'forbidden AppArmor profile',
    breaches: (set, { server }) => [
      ...(server >= APP_ARMOR_FIELD ? forbidden(holders(set), 'appArmorProfile', badProfile) : []),
      ...annotated(
        set,
        (key) => key.startsWith(APP_ARMOR),
        (value) => value === '' || value === 'runtime/default' || value.startsWith('localhost/'),
      ),
    ],
    fix: 'use the AppArmor profile RuntimeDefault or Localhost, or leave it out',
  },
  {
    reason: 'seLinuxOptions',
    breaches: (set, { version }) => {
      const types = allowedValues(
        version,
        [0, '', 'container_t', 'container_init_t', 'container_kvm_t'],
        [31, 'container_engine_t'],
      );
      return forbidden(
        holders(set),
        'seLinuxOptions',
        ({ user, role, type }) => user || role || !types.includes(type ?? ''),
      );
    },
    fix: 'leave user and role out of seLinuxOptions, and set type to container_t',
  },
  { reason: 'procMount', breaches: procMount, fix: 'remove procMount' },
  {
    reason: 'seccompProfile',
    breaches: (set, policy) => (policy.version < SECCOMP_FIELD ? seccompAnnotations(set) : seccomp(set, policy)),
    fix: 'set seccompProfile: { type: RuntimeDefault } for the pod',
  },
  { reason: 'forbidden sysctls', breaches: sysctls, fix: 'remove the kernel parameter, or set it on the nodes' },
];

function badProfile({ type }: { type?: unknown }): boolean {
  return !PROFILES.includes(type as string);
}

function procMount(set: SetView, policy: Policy): Breach[] {
  if (policy.server < PROC_MOUNT_FIELD || (policy.level === 'baseline' && isExemptByUserNamespace(set, policy))) {
    return [];
  }
  return forbidden(containerHolders(set), 'procMount', (value) => value !== 'Default');
}

/** Finds forbidden seccomp profiles and, at the restricted level, containers that neither set nor inherit a profile. */
function seccomp(set: SetView, policy: Policy): Breach[] {
  if (policy.level === 'restricted' && isWindowsPod(set, policy)) return [];
  const wrong = forbidden(holders(set), 'seccompProfile', badProfile);
  if (policy.level === 'baseline' || isSet(podHolder(set).context.seccompProfile)) return wrong;
  const unstated = containerHolders(set).filter(({ context }) => !isSet(context.seccompProfile));
  return [...wrong, ...unstated.map(({ who, path }) => ({ path: [...path, 'seccompProfile'], text: who }))];
}

function seccompAnnotations(set: SetView): Breach[] {
  const keys = [SECCOMP_POD, ...set.containers.map(({ container }) => `${SECCOMP_CONTAINER}${container.name}`)];
  return annotated(
    set,
    (key) => keys.includes(key),
    (value) => value === 'runtime/default' || value === 'docker/default' || value.startsWith('localhost/'),
  );
}

function annotated(set: SetView, ours: (key: string) => boolean, allowed: (value: string) => boolean): Breach[] {
  return Object.entries(map(map(map(set.spec.template).metadata).annotations))
    .filter(([key, value]) => ours(key) && !allowed(text(value) ?? ''))
    .map(([key, value]) => ({
      path: ['spec', 'template', 'metadata', 'annotations', key],
      text: `annotation ${key}: ${shown(value)}`,
    }));
}

function sysctls(set: SetView, { version }: Policy): Breach[] {
  const safe = allowedValues(
    version,
    [
      0,
      'kernel.shm_rmid_forced',
      'net.ipv4.ip_local_port_range',
      'net.ipv4.tcp_syncookies',
      'net.ipv4.ping_group_range',
      'net.ipv4.ip_unprivileged_port_start',
    ],
    [27, 'net.ipv4.ip_local_reserved_ports'],
    [
      29,
      'net.ipv4.tcp_keepalive_time',
      'net.ipv4.tcp_fin_timeout',
      'net.ipv4.tcp_keepalive_intvl',
      'net.ipv4.tcp_keepalive_probes',
    ],
    [32, 'net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem'],
    [37, 'net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat'],
  );
  return list(podHolder(set).context.sysctls).flatMap((each, i) =>
    safe.includes(map(each).name)
      ? []
      : [
          {
            path: set.podPath('securityContext', 'sysctls', i, 'name'),
            text: shown(map(each).name),
          },
        ],
  );
}
