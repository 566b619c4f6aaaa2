import { ImageSteps } from './image-steps';
import { besidesUser, fixedBy, forEntryPoint, forbidsRoot, setVariables, withoutRoot } from './remedies';
import { startUserIn } from '../../../model/objects/containers/rights';
import type { ContainerView, SetView } from '../../../model/objects/set-view';
import { isSet, map, shown } from '../../../model/values/json';
import type { Remedy } from '../../../model/values/remedy';
import { explained } from '../../../text/message';
import { CONTAINER, SECURITY_CONTEXT, SETTINGS } from '../../constraints/rows';
import type { Rule, Target } from '../../rule';

export const imageUserSupported: Rule = {
  id: 'image-user-supported',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a container runs as a user that its image can start as',
  source: 'the scenario image-nginx; steps of images: src/facts, each with its source',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${CONTAINER}.volumeMounts`],
  set: (set, report, target) => {
    for (const holder of set.containers) {
      const steps = ImageSteps.of(set, holder);
      const user = steps && startUserIn(set, holder, target.platform);
      const step = user?.id !== undefined && steps!.withWrongUser(user);
      if (!steps || !step) continue;
      const { container } = holder;
      const { original, title } = steps.facts;
      report({
        object: set.object,
        path: [...(hasOwnUser(holder) ? holder.path : set.podPath()), 'securityContext', 'runAsUser'],
        severity: original ? 'warning' : 'info',
        message: explained(
          `container ${shown(container.name)} runs as user ${user.id}, which fails with image ${shown(container.image)} because ${step.action}`,
          original ? 'the server does not start' : `if it is a copy of the ${title} image, the server does not start`,
        ),
        ...fixedBy(user.isRoot ? leaveRoot(set, holder, steps) : fixForRootSteps(set, holder, steps, target)),
      });
    }
  },
};

function hasOwnUser({ container }: ContainerView): boolean {
  return isSet(map(container.securityContext).runAsUser);
}

/** The other containers of the pod keep their user, because they may have data. */
function leaveRoot(set: SetView, holder: ContainerView, { facts: { user } }: ImageSteps): Remedy {
  const id = typeof user?.start === 'number' ? user.start : user?.runAs;
  const isOfPod = set.containers.length === 1 && !hasOwnUser(holder);
  return [
    isOfPod ? '' : 'for this container, ',
    { kind: 'user', id, isOfPod, isOfInit: holder.init },
    ...besidesUser(set, [holder]),
  ];
}

function fixForRootSteps(set: SetView, holder: ContainerView, steps: ImageSteps, target: Target): Remedy {
  const variables = steps.facts.user?.variables;
  if (variables) return [setVariables(variables), ...besidesUser(set, [holder])];
  const asOtherUser = withoutRoot(set, holder, steps, ['keep the user']);
  if (forbidsRoot(set, target)) return asOtherUser;
  const isOrdinaryPod = set.containers.length === 1;
  return [{ ...forEntryPoint(set, holder), isRoot: true, isOrdinaryPod }, '; or ', ...asOtherUser];
}
