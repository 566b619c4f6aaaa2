import { leftToOpenShift } from './assigned-users';
import { deniedCommand } from './rights/denied-commands';
import { ImageSteps } from './rights/image-steps';
import { remedyForCommand } from './rights/init-command-permitted';
import {
  besidesUser,
  fixedBy,
  forEntryPoint,
  forbidsRoot,
  setVariables,
  userOrOwn,
  withoutRoot,
} from './rights/remedies';
import type { Recognised } from '../../facts';
import { softwareWithUser } from '../../facts/catalogs/image-users';
import type { ImageUser } from '../../facts/software';
import { assignsUsers } from '../../model/objects/completion/platform';
import { isDeclared, isOfServerClass } from '../../model/objects/declared';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type Json, shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule, Problem, Severity, Target } from '../rule';

/** A container that the kubelet will not start, because it cannot verify that the image's user is not root. */
interface RejectedContainer {
  readonly holder: ContainerView;
  readonly image: string;
  readonly software: Recognised;
  readonly user: ImageUser;
}

export const runAsUserKnown: Rule = {
  id: 'run-as-user-known',
  // An admission policy may add a runAsUser. The author of a workload can state that, but other manifests cannot.
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a container with runAsNonRoot has a numeric user ID from its image or from runAsUser',
  source:
    'kubernetes v1.28.15 pkg/kubelet/kuberuntime/security_context_others.go (verifyRunAsNonRoot): CreateContainerConfigError; ' +
    'users of images: src/facts, each with its source',
  set: (set, report, target) => {
    const refused =
      set.pod.os?.name === 'windows' ? [] : set.containers.flatMap((holder) => refusal(set, holder) ?? []);
    // If all containers can run as the same user, suggest a single runAsUser on the pod.
    const servers = refused.filter(({ software }) => !software.anyUser);
    const shared =
      refused.length === set.containers.length && servers.every(({ user }) => user.runAs === servers[0].user.runAs);
    for (const rejected of shared ? [...servers, ...refused].slice(0, 1) : refused) {
      const { holder, image, software, user } = rejected;
      const path = [...(shared ? set.podPath() : holder.path), 'securityContext', 'runAsUser'];
      if (assignsUsers(set, target.platform)) {
        return report({ object: set.object, path, ...leftToOpenShift(set, 'runAsUser') });
      }
      report({
        object: set.object,
        path,
        severity: software.original ? severityOfRefusal(set) : 'info',
        message: causing(
          `container ${shown(holder.container.name)} must not run as root (runAsNonRoot), has no runAsUser, and image ${shown(image)} ${software.original ? 'starts' : `starts, if it is a copy of the ${software.id} image,`} as ${user.start === 'root' ? 'root' : `${shown(user.start)}, a user name that the kubelet cannot verify as non-root`}`,
          'the kubelet does not start it, unless the cluster assigns a user, as OpenShift does',
        ),
        ...fixOf(set, rejected, shared, target),
      });
    }
  },
};

/** The pods of a server class lack a user only if `arbitraryUser` says that the cluster assigns one. */
function severityOfRefusal(set: SetView): Severity {
  return isDeclared(set) && !isOfServerClass(set) ? 'error' : 'warning';
}

/** Whether a container must not run as root and has no runAsUser, so that the kubelet checks the user of its image. */
export function needsUserOfImage({ pod }: SetView, { container }: ContainerView): boolean {
  const [own, ofPod] = [container.securityContext, pod.securityContext];
  return (
    (own?.runAsNonRoot ?? ofPod?.runAsNonRoot) === true && !isStated(own?.runAsUser) && !isStated(ofPod?.runAsUser)
  );
}

function refusal(set: SetView, holder: ContainerView): RejectedContainer | undefined {
  if (!needsUserOfImage(set, holder)) return undefined;
  const image = text(holder.container.image) ?? '';
  const software = softwareWithUser(image, set.images);
  return software?.user === undefined || typeof software.user.start === 'number'
    ? undefined
    : { holder, image, software, user: software.user };
}

function isStated(value: Json): boolean {
  return value !== undefined && value !== null;
}

/** @param isOfPod whether the user is to be set for the whole pod */
function fixOf(
  set: SetView,
  { holder, image, software, user: { runAs, variables = [] } }: RejectedContainer,
  isOfPod: boolean,
  target: Target,
): Pick<Problem, 'fix' | 'correction' | 'subjects'> {
  const holders = isOfPod ? set.containers : [holder];
  const besides = [...(variables.length > 0 ? [`, and ${setVariables(variables)}`] : []), ...besidesUser(set, holders)];
  const denied = isOfPod ? undefined : deniedCommand(set, holder, { isRoot: false });
  if (denied?.endsContainer && !forbidsRoot(set, target)) return fixedBy(remedyForCommand(denied, set, holder, target));
  const user = { kind: 'user', isOfPod, isOfInit: holder.init } as const;
  if (software.anyUser) return fixedBy(['choose the user of the server or any other but root, and ', user, ...besides]);
  if (runAs !== undefined) {
    const { fix, subjects } = fixedBy([{ ...user, id: runAs }, ...besides]);
    const correction = besides.length === 0 ? { set: { runAsUser: runAs } } : undefined;
    return { fix, correction, subjects: { ...subjects, imageUser: { image, runAs } } };
  }
  const steps = ImageSteps.of(set, holder);
  if (!steps?.withWrongUser({ isRoot: false })) return fixedBy(userOrOwn(set, holders, isOfPod, target));
  if (forbidsRoot(set, target)) return fixedBy(withoutRoot(set, holder, steps, ['choose any user but root, ', user]));
  // The other containers of the pod keep their restrictions.
  return fixedBy([isOfPod ? { kind: 'user of image' } : { ...forEntryPoint(set, holder), isRoot: true }]);
}
