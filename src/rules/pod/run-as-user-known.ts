import { leftToOpenShift } from './assigned-users';
import type { Recognised } from '../../facts';
import { softwareWithUser } from '../../facts/catalogs/image-users';
import type { ImageUser } from '../../facts/software';
import { assignsUsers } from '../../model/objects/completion/platform';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type Json, shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule, Problem } from '../rule';

/** A container that the kubelet will not start, because it cannot verify that the image's user is not root. */
interface RejectedContainer {
  readonly holder: ContainerView;
  readonly image: string;
  readonly software: Recognised;
  readonly user: ImageUser;
}

export const runAsUserKnown: Rule = {
  id: 'run-as-user-known',
  // Only a warning: an admission policy may add a runAsUser to pods that have none.
  severity: 'warning',
  title: 'a container with runAsNonRoot has a numeric user ID from its image or from runAsUser',
  source:
    'kubernetes v1.28.15 pkg/kubelet/kuberuntime/security_context_others.go (verifyRunAsNonRoot): CreateContainerConfigError; ' +
    'users of images: src/facts, each with its source',
  set: (set, report, { platform }) => {
    const refused =
      set.pod.os?.name === 'windows' ? [] : set.containers.flatMap((holder) => refusal(set, holder) ?? []);
    // If all containers can run as the same user, suggest a single runAsUser on the pod.
    const servers = refused.filter(({ software }) => !software.anyUser);
    const shared =
      refused.length === set.containers.length && servers.every(({ user }) => user.runAs === servers[0].user.runAs);
    for (const { holder, image, software, user } of shared ? [...servers, ...refused].slice(0, 1) : refused) {
      const path = [...(shared ? set.podPath() : holder.path), 'securityContext', 'runAsUser'];
      if (assignsUsers(set, platform)) {
        return report({ object: set.object, path, ...leftToOpenShift(set, 'runAsUser') });
      }
      report({
        object: set.object,
        path,
        severity: software.original ? 'warning' : 'info',
        message: causing(
          `container ${shown(holder.container.name)} must not run as root (runAsNonRoot), has no runAsUser, and image ${shown(image)} ${software.original ? 'starts' : `starts, if it is a copy of the ${software.id} image,`} as ${user.start === 'root' ? 'root' : `${shown(user.start)}, a user name that the kubelet cannot verify as non-root`}`,
          'the kubelet does not start it, unless the cluster assigns a user, as OpenShift does',
        ),
        ...fixOf(image, software, user),
      });
    }
  },
};

/** Whether a container must not run as root and has no runAsUser, so that the kubelet checks the user of its image. */
export function needsUserOfImage({ pod }: SetView, { container }: ContainerView): boolean {
  const [own, ofPod] = [container.securityContext, pod.securityContext];
  return (own?.runAsNonRoot ?? ofPod?.runAsNonRoot) === true && !isSaid(own?.runAsUser) && !isSaid(ofPod?.runAsUser);
}

function refusal(set: SetView, holder: ContainerView): RejectedContainer | undefined {
  if (!needsUserOfImage(set, holder)) return undefined;
  const image = text(holder.container.image) ?? '';
  const software = softwareWithUser(image, set.all.images);
  return software?.user === undefined || typeof software.user.start === 'number'
    ? undefined
    : { holder, image, software, user: software.user };
}

function isSaid(value: Json): boolean {
  return value !== undefined && value !== null;
}

function fixOf(
  image: string,
  software: Recognised,
  { runAs, variables = [] }: ImageUser,
): Pick<Problem, 'fix' | 'correction' | 'subjects'> {
  if (software.anyUser) return { fix: 'write runAsUser with the user ID of the server, or any other except 0' };
  if (runAs === undefined) {
    return {
      fix: 'write runAsUser with a user ID that the server can run as, or use an image that is built to run without root',
    };
  }
  return {
    fix: `write runAsUser: ${runAs}${andVariables(variables)}`,
    correction: variables.length === 0 ? { set: { runAsUser: runAs } } : undefined,
    subjects: { imageUser: { image, runAs, variables } },
  };
}

/** The clause to append to a fix if the image needs environment variables to start as a non-root user. */
export function andVariables(names: readonly string[]): string {
  if (names.length === 0) return '';
  const settings = names.map((name) => `${name}: "true"`).join(' and ');
  return `, and set the environment ${names.length > 1 ? 'variables' : 'variable'} ${settings}`;
}
