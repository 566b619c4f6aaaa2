import { CONTAINER, NO_POD, POD, SECURITY_CONTEXT, among, constraintRule, containerAt, never, podOf } from './rows';
import { list, shown, stated } from '../../model/values/json';
import type { FieldContext } from '../fields/constraint';
import { since } from '../rule';

/**
 * The first minor versions that support `hostUsers` and `procMount` (feature gates UserNamespacesSupport and
 * ProcMountType), and `appArmorProfile` (AppArmorFields).
 */
const USER_NAMESPACES = 33;
const APP_ARMOR = 30;
/** The first minor version that was observed to reject `volumeDevices` together with `hostUsers: false`. */
const NO_DEVICES = 34;

const PROFILES = ['Localhost', 'RuntimeDefault', 'Unconfined'];
const OF_IPC = /^(kernel\.(sem|shm(all|max|mni|_rmid_forced)|msg(max|mnb|mni))$|kernel\.(shm|msg)\.|fs\.mqueue\.)/;

const hasOwnUsers = (at: FieldContext) => podOf(at).hostUsers === false;

export const securityContextValid = constraintRule({
  id: 'security-context-valid',
  title: 'security context fields do not contradict each other or the host namespaces that the pod uses',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (ValidateSecurityContext, validatePodSpecSecurityContext), pkg/kubelet/sysctl/allowlist.go; v1.36.3 L3920 (validateHostUsers), L5313, L8467',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${POD}.shareProcessNamespace`,
      accepts: (shared, { parent }) => !shared || parent.hostPID !== true,
      message: 'shareProcessNamespace is set together with hostPID',
      fix: 'keep one of them; hostPID already shows all processes of the node',
    },
    {
      field: `${POD}.securityContext.sysctls[].name`,
      accepts: (name, at) => podOf(at).hostIPC !== true || !OF_IPC.test(name.replaceAll('/', '.')),
      message: (name) =>
        `the kernel parameter ${name} is set together with hostIPC: true, which would change it for the node`,
      // Older API servers accept this combination, and the kubelet then rejects the pod.
      effect: 'the pod cannot start',
      fix: 'remove one of them',
    },
    {
      field: `${POD}.{hostNetwork,hostPID,hostIPC}`,
      since: USER_NAMESPACES,
      when: hasOwnUsers,
      accepts: (shared) => !shared,
      message: (_, { key }) => `${key} is true, and hostUsers is false`,
      fix: 'remove one of them, because a pod in a user namespace cannot use host namespaces',
    },
    {
      field: `${CONTAINER}.volumeDevices`,
      since: NO_DEVICES,
      when: hasOwnUsers,
      accepts: (devices) => list(devices).length === 0,
      message: (_, at) => `${containerAt(at)} has volumeDevices, and hostUsers is false`,
      fix: 'mount a file system, or remove hostUsers',
    },
    {
      field: `${CONTAINER}.securityContext`,
      accepts: ({ allowPrivilegeEscalation, privileged }) => allowPrivilegeEscalation !== false || privileged !== true,
      message: 'allowPrivilegeEscalation is false, but privileged is true',
      fix: 'remove one of them, because a privileged process already has every privilege',
    },
    {
      field: `${CONTAINER}.securityContext`,
      accepts: ({ allowPrivilegeEscalation, capabilities }) =>
        allowPrivilegeEscalation !== false || !list(capabilities?.add).includes('CAP_SYS_ADMIN'),
      message: 'allowPrivilegeEscalation is false, but the capability CAP_SYS_ADMIN is added',
      fix: 'remove one of them',
    },
    { field: `${CONTAINER}.securityContext.procMount`, since: USER_NAMESPACES, ...among('Default', 'Unmasked') },
    {
      field: `${CONTAINER}.securityContext.procMount`,
      since: USER_NAMESPACES,
      accepts: (mount, at) => mount !== 'Unmasked' || hasOwnUsers(at),
      message: 'procMount is Unmasked, and hostUsers is not false',
      fix: 'write hostUsers: false, or remove procMount',
      correction: { set: { hostUsers: false } },
    },
    {
      field: `${SECURITY_CONTEXT}.appArmorProfile.type`,
      since: APP_ARMOR,
      required: true,
      ...among(...PROFILES),
      message: (type) => `type of the AppArmor profile is ${stated(type)}`,
    },
    {
      field: `${SECURITY_CONTEXT}.appArmorProfile.localhostProfile`,
      since: APP_ARMOR,
      required: true,
      when: ({ parent }) => parent.type === 'Localhost',
      accepts: (name) => name !== '' && name.trim() === name,
      message: (name) => `localhostProfile of an AppArmor profile of type Localhost is ${stated(name)}`,
      fix: 'write the name of a profile that is loaded on the nodes',
    },
    {
      field: `${SECURITY_CONTEXT}.appArmorProfile.localhostProfile`,
      since: APP_ARMOR,
      when: ({ parent }) => parent.type !== 'Localhost' && PROFILES.includes(parent.type),
      accepts: never,
      message: (_, { parent }) => `localhostProfile is set, and type is ${shown(parent.type)}`,
      fix: 'remove it, or write type: Localhost',
    },
  ],
});
