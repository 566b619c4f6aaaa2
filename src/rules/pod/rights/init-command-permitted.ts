import { type DeniedCommand, deniedCommand } from './denied-commands';
import { fixedBy, forbidsRoot, withCapabilities } from './remedies';
import { FOR_FILES } from '../../../facts/privileges';
import { type StartUser, startUserIn } from '../../../model/objects/containers/rights';
import type { ContainerView, SetView } from '../../../model/objects/set-view';
import { shown } from '../../../model/values/json';
import type { Remedy } from '../../../model/values/remedy';
import { explained } from '../../../text/message';
import { CONTAINER, SECURITY_CONTEXT, SETTINGS } from '../../constraints/rows';
import type { Rule, Target } from '../../rule';
import { policyOf } from '../security/enforced';

const ON_NODES = 'remove the command, and set the parameter on the nodes';
const IN_POD =
  "remove the command, and set the parameter in the pod's sysctls if your kubelets and the namespace allow it";
const BY_FS_GROUP = 'remove the command, if the server only has to write to the volume, which fsGroup allows';

export const initCommandPermitted: Rule = {
  id: 'init-command-permitted',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'an init container that runs chown, chmod or sysctl has the rights to do so',
  source: 'the scenario image-init-containers',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${CONTAINER}.volumeMounts`],
  set: (set, report, target) => {
    for (const holder of set.containers.filter(({ init }) => init)) {
      const user = startUserIn(set, holder, target.platform);
      const denied = deniedCommand(set, holder, user);
      if (denied === undefined) continue;
      report({
        object: set.object,
        path: [...holder.path, 'securityContext'],
        severity: denied.endsContainer ? 'warning' : 'info',
        message: explained(
          `init container ${shown(holder.container.name)} ${mistakeOf(denied, user)}`,
          denied.endsContainer
            ? 'the kernel denies that, and the pod does not start while the command fails'
            : 'the kernel denies that, and the script continues without the change',
        ),
        ...fixedBy(remedyForCommand(denied, set, holder, target)),
      });
    }
  },
};

function mistakeOf({ program }: DeniedCommand, user: StartUser | undefined): string {
  const action = program === 'sysctl' ? 'sets a kernel parameter (sysctl)' : `runs ${program}`;
  if (user?.isRoot === false) return `${action} as a user other than root`;
  return `${action} without ${program === 'sysctl' ? 'being privileged' : 'the capability CHOWN'}`;
}

export function remedyForCommand(
  { program, isNamespaced }: DeniedCommand,
  set: SetView,
  holder: ContainerView,
  target: Target,
): Remedy {
  if (program === 'sysctl') {
    const forbidsPrivileged = policyOf(set, target.minor) !== undefined;
    const withoutCommand = isNamespaced ? IN_POD : ON_NODES;
    return forbidsPrivileged
      ? [withoutCommand]
      : [{ kind: 'rights', isRoot: true, isPrivileged: true }, `; or ${withoutCommand}`];
  }
  if (forbidsRoot(set, target)) return [BY_FS_GROUP];
  return [{ ...withCapabilities(holder, FOR_FILES), isRoot: true }, `; or ${BY_FS_GROUP}`];
}
