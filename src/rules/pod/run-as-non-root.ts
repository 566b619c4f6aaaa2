import { besidesUser, fixedBy, forEntryPoint, forbidsRoot, withCapabilities } from './rights/remedies';
import { FOR_FILES } from '../../facts/privileges';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import type { Remedy } from '../../model/values/remedy';
import { causing } from '../../text/message';
import type { Rule, Target } from '../rule';

export const runAsNonRoot: Rule = {
  id: 'run-as-non-root',
  severity: 'error',
  proof: 'no-start',
  title: 'a container with runAsNonRoot does not run as user 0',
  source:
    'kubernetes v1.28.15 pkg/kubelet/kuberuntime/security_context_others.go L31 (verifyRunAsNonRoot): CreateContainerConfigError',
  set: (set, report, target) => {
    const pod = set.pod.securityContext;
    for (const holder of set.containers) {
      const { container, path } = holder;
      const own = container.securityContext;
      if ((own?.runAsNonRoot ?? pod?.runAsNonRoot) !== true || (own?.runAsUser ?? pod?.runAsUser) !== 0) continue;
      const isOfPod = own?.runAsUser !== 0;
      report({
        object: set.object,
        path: [...(isOfPod ? set.podPath() : path), 'securityContext', 'runAsUser'],
        message: causing(
          `container ${shown(container.name)} runs as user 0 but must not run as root (runAsNonRoot)`,
          'the kubelet does not start it',
        ),
        ...fixedBy(remedyFor(set, holder, isOfPod, target)),
      });
    }
  },
};

function remedyFor(set: SetView, holder: ContainerView, isOfPod: boolean, target: Target): Remedy {
  const asOtherUser: Remedy = [
    'choose another user that the image supports, and ',
    { kind: 'user', isOfPod, isOfInit: holder.init },
    ...besidesUser(set, [holder]),
  ];
  if (forbidsRoot(set, target)) return asOtherUser;
  const rights = holder.init && !holder.sidecar ? withCapabilities(holder, FOR_FILES) : forEntryPoint(set, holder);
  return ['if the container needs root, ', { ...rights, isRoot: true }, '; otherwise ', ...asOtherUser];
}
