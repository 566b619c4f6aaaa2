import { LOW_PORTS_SYSCTL } from '../../model/objects/containers/rights';
import { type Remedy, type Rights, type SecurityEdit, type UserChoice, spelled } from '../../model/values/remedy';
import { inContainer } from '../../rules/pod/rights/remedies';

const BASELINE = 'write podDefaults: PodDefaults.baseline()';

/**
 * Spells a fix with the props of a workload.
 *
 * @param isOfJob whether it is for a Job, so that it must not change the members, who may have data
 */
export function inCode(remedy: Remedy, isOfJob = false): string {
  return spelled(remedy, (edit) => editInCode(edit, isOfJob));
}

function editInCode(edit: SecurityEdit, isOfJob: boolean): string {
  switch (edit.kind) {
    case 'user':
      return userInCode(edit, isOfJob);
    case 'user of image':
      return isOfJob
        ? 'write securityContext: { ensureNonRoot: false, capabilities: { drop: [] } } beside that image'
        : `${BASELINE} without ensureNonRoot, which runs the image as its own user`;
    case 'low ports':
      return `write securityContext: { sysctls: [{ name: '${LOW_PORTS_SYSCTL}', value: '0' }] } on the workload`;
    case 'rights':
      if (isOfJob) return `${rightsInCode(edit)} in addJob()`;
      return edit.isOrdinaryPod ? `${BASELINE} without runAs, user or ensureNonRoot` : rightsInCode(edit);
  }
}

function userInCode({ id, isOfPod, isOfInit }: UserChoice, isOfJob: boolean): string {
  if (isOfJob && id === undefined) return 'write securityContext: { user } beside that image, with the ID of that user';
  const value = id === undefined ? '' : `: ${id}`;
  const ofMember = isOfInit ? 'addInitContainer()' : 'addContainer()';
  const prop =
    isOfPod && !isOfJob ? `runAs${value}` : `securityContext: { user${value} } in ${isOfJob ? 'addJob()' : ofMember}`;
  return `write ${prop}${id === undefined ? ' with the ID of that user' : ''}`;
}

function rightsInCode({ isRoot, isPrivileged, add, stopDropping }: Rights): string {
  const fields = [
    ...(isRoot ? ['user: 0', 'ensureNonRoot: false'] : []),
    ...(isPrivileged ? ['privileged: true'] : []),
    ...(add ? [`capabilities: { add: [${add.map((name) => `kplus.Capability.${name}`).join(', ')}] }`] : []),
  ];
  return inContainer(fields, stopDropping);
}
