import { CONTAINER, NO_POD, POD, SECURITY_CONTEXT, among, constraintRule, podOf } from './rows';
import { STOP_SIGNAL_ROWS } from './stop-signal';
import { type Json, list, shown } from '../../model/values/json';
import type { Fault, ValueRow } from '../fields/constraint';
import { since } from '../rule';

const hostProcessOf = (holder: Json): unknown => holder?.securityContext?.windowsOptions?.hostProcess;

/**
 * Forbids a field in pods with this `os.name`.
 *
 * @param harmless matches values that the API server cannot distinguish from an absent field
 */
const notOn = (os: string, harmless?: (value: Json) => boolean): Pick<ValueRow, 'accepts' | 'message' | 'fix'> => ({
  accepts: (value, at) => podOf(at).os?.name !== os || harmless?.(value) === true,
  message: (_, { key }) => `${key} is set in a pod with os.name ${os}`,
  fix: (_, { key }) => `remove ${key} or os.name`,
});

export const podOsValid = constraintRule({
  id: 'pod-os-valid',
  title: 'a pod with os.name sets only fields that this operating system supports',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validateOS, validateWindows, validateLinux, validateWindowsHostProcessPod); v1.36.3 L8558, L8637, L8703',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${POD}.os.name`,
      ...among('', 'linux', 'windows'),
      message: (name) => `the operating system is ${shown(name)}`,
    },
    { field: `${POD}.{hostPID,hostIPC}`, ...notOn('windows', (shared) => !shared) },
    { field: `${POD}.securityContext.sysctls`, ...notOn('windows', (sysctls) => sysctls.length === 0) },
    { field: `${POD}.shareProcessNamespace`, ...notOn('windows') },
    { field: `${POD}.securityContext.{fsGroup,fsGroupChangePolicy,supplementalGroups}`, ...notOn('windows') },
    { field: `${SECURITY_CONTEXT}.{seLinuxOptions,seccompProfile,runAsUser,runAsGroup}`, ...notOn('windows') },
    {
      field: `${CONTAINER}.securityContext.{capabilities,readOnlyRootFilesystem,privileged,allowPrivilegeEscalation}`,
      ...notOn('windows'),
    },
    // Versions before `since` drop the following fields instead of rejecting them.
    { field: `${SECURITY_CONTEXT}.appArmorProfile`, since: 30, ...notOn('windows') },
    {
      field: `${POD}.{hostUsers,securityContext.supplementalGroupsPolicy,securityContext.seLinuxChangePolicy}`,
      since: 33,
      ...notOn('windows'),
    },
    { field: `${CONTAINER}.securityContext.procMount`, since: 33, ...notOn('windows') },
    { field: `${POD}.resources`, since: 34, ...notOn('windows') },
    { field: `${SECURITY_CONTEXT}.windowsOptions`, ...notOn('linux') },
    {
      field: `${SECURITY_CONTEXT}.windowsOptions.runAsUserName`,
      accepts: isWindowsUser,
      message: (name) => `runAsUserName ${shown(name)} is not a Windows user name`,
      fix: 'write USER or DOMAIN\\USER',
    },
    {
      field: `${CONTAINER}.securityContext.windowsOptions.hostProcess`,
      accepts: (value, at) => hostProcessOf(podOf(at)) !== !value,
      message: (value) => `hostProcess is ${value} for the container and ${!value} for the pod`,
      fix: 'set it only for the pod',
    },
    { field: POD, faults: hostProcessFaults },
    ...STOP_SIGNAL_ROWS,
  ],
});

function hostProcessFaults(pod: Json): Fault[] {
  const containers = [...list(pod.containers), ...list(pod.initContainers)];
  const count = containers.filter((container) => (hostProcessOf(container) ?? hostProcessOf(pod)) === true).length;
  const faults: Fault[] = [];
  if (count > 0 && count < containers.length) {
    faults.push({
      path: ['securityContext'],
      message: `${count} of ${containers.length} containers are HostProcess containers`,
      fix: 'set hostProcess for the whole pod, because either all of its containers are HostProcess containers or none',
    });
  }
  if (count > 0 && pod.hostNetwork !== true) {
    faults.push({
      path: ['hostNetwork'],
      message: 'HostProcess containers need the host network',
      fix: 'write hostNetwork: true',
      correction: { set: { hostNetwork: true } },
    });
  }
  return faults;
}

const NETBIOS_DOMAIN = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const DNS_DOMAIN = /^[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(\.[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)*$/;
// eslint-disable-next-line no-control-regex
const CONTROL = /[\u0000-\u001f\u007f]/;
const NOT_IN_USER = /["/\\:;|=,+*?<>@[\]]/;

/** Whether a name is a valid Windows user name, in the form `user` or `domain\user`. */
function isWindowsUser(name: string): boolean {
  const [user, domain, ...more] = name.split('\\').reverse();
  if (more.length > 0 || CONTROL.test(name)) return false;
  if (user.length > 104 || /^[. ]*$/.test(user) || NOT_IN_USER.test(user)) return false;
  return domain === undefined || NETBIOS_DOMAIN.test(domain) || DNS_DOMAIN.test(domain);
}
