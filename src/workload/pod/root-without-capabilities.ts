// Warns about root containers whose capabilities only our defaults have dropped. A manifest does not show who did that.
import { assignsUsers } from '../../model/objects/completion/platform';
import {
  addedCapabilities,
  droppedCapabilities,
  lowPortIndex,
  startUserIn,
} from '../../model/objects/containers/rights';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { securityField } from '../../model/objects/storage/file-access';
import { shown } from '../../model/values/json';
import { deniedCommand } from '../../rules/pod/rights/denied-commands';
import { ImageSteps } from '../../rules/pod/rights/image-steps';
import { forEntryPoint, forbidsRoot } from '../../rules/pod/rights/remedies';
import { ROOT_WITHOUT_CAPABILITIES, type Target } from '../../rules/rule';
import type { DeclarationProblem } from '../stages/problem';
import { inCode } from '../stages/remedy-in-code';

/**
 * @param names the containers whose capabilities the user has not stated
 * @param job the call of `addJob()`, if the pod is that of a Job
 */
export function rootWithoutCapabilitiesProblems(
  set: SetView,
  names: readonly string[],
  target: Target,
  job?: string,
): DeclarationProblem[] {
  const withoutCapabilities = set.containers.filter(
    (holder) => names.includes(holder.container.name) && isRootWithoutCapabilities(set, holder, target),
  );
  return withoutCapabilities
    .filter((holder) => !isReportedByRule(set, holder, target))
    .map((holder) => {
      const name = shown(holder.container.name);
      const runs = startUserIn(set, holder, target.platform) ? 'runs' : 'may run';
      return {
        ruleId: ROOT_WITHOUT_CAPABILITIES,
        severity: 'warning',
        acknowledgeable: true,
        field: `${job ?? `${holder.init ? 'addInitContainer' : 'addContainer'}(${name})`}.securityContext`,
        message:
          `container ${name} ${runs} as root, but the defaults drop all its capabilities: ` +
          'it can neither change the owner of a file nor switch to another user, which many images do when they start',
        fix:
          `keep the user, and ${inCode([forEntryPoint(set, holder)])}; ` +
          'if it works without them, state that with capabilities: { drop: [kplus.Capability.ALL] }',
      };
    });
}

/** Whether a container may run as root without any capability, and is not known to work that way. */
export function isRootWithoutCapabilities(set: SetView, holder: ContainerView, { platform }: Target): boolean {
  const { container } = holder;
  if (securityField(set, holder, 'runAsNonRoot') === true || container.securityContext?.privileged) return false;
  const mayBeRoot = startUserIn(set, holder, platform)?.isRoot ?? !assignsUsers(set, platform);
  const hasNone = droppedCapabilities(container).includes('ALL') && addedCapabilities(container).length === 0;
  const needsNone = ImageSteps.of(set, holder)?.needsNone && lowPortIndex(set, holder) === undefined;
  return mayBeRoot && hasNone && !needsNone;
}

/** A rule that proves the failure has the better message and fix. */
function isReportedByRule(set: SetView, holder: ContainerView, target: Target): boolean {
  const user = startUserIn(set, holder, target.platform);
  if (forbidsRoot(set, target) || deniedCommand(set, holder, user)?.endsContainer) return true;
  const steps = ImageSteps.of(set, holder);
  if (!steps?.facts.original || user === undefined) return false;
  return steps.withoutCapability(user).length > 0 || steps.withWrongUser(user) !== undefined;
}
