import { nonRootUserOf } from '../../facts/catalogs/image-users';
import { assignsUsers } from '../../model/objects/completion/platform';
import type { SetView } from '../../model/objects/set-view';
import { shown, text } from '../../model/values/json';
import { besidesUser, userOrOwn } from '../../rules/pod/rights/remedies';
import { needsUserOfImage, runAsUserKnown } from '../../rules/pod/run-as-user-known';
import type { Target } from '../../rules/rule';
import { manualPage } from '../../text/manual';
import type { DeclarationProblem } from '../stages/problem';
import { inCode } from '../stages/remedy-in-code';

/**
 * Warns if our default `runAsNonRoot` relies on the user of an image that we do not know. The rule itself is silent
 * about such images, because whoever writes `runAsNonRoot` into a manifest has usually looked at the image.
 */
export function unknownUserProblems(set: SetView, target: Target): DeclarationProblem[] {
  return doubtfulImages(set, target).map((image) => ({
    ...warningAbout(image),
    field: 'runAs',
    fix: fixFor(image, set, target),
  }));
}

/** The same warning for those images of a Job that it does not share with the members. */
export function unknownJobUserProblems(
  field: string,
  job: SetView,
  members: SetView,
  target: Target,
): DeclarationProblem[] {
  const ofMembers = doubtfulImages(members, target);
  const ofJob = doubtfulImages(job, target, members.images).filter((image) => !ofMembers.includes(image));
  return ofJob.map((image) => ({
    ...warningAbout(image),
    field,
    fix: inCode(userOrOwn(job, [], false, target), true),
  }));
}

function doubtfulImages(set: SetView, { platform }: Target, stated = set.images): string[] {
  if (assignsUsers(set, platform)) return [];
  const images = set.containers
    .filter((holder) => needsUserOfImage(set, holder))
    .flatMap(({ container }) => text(container.image) || []);
  return [...new Set(images)].filter((image) => typeof nonRootUserOf(image, stated) !== 'number');
}

function warningAbout(image: string): Omit<DeclarationProblem, 'field' | 'fix'> {
  return {
    ruleId: runAsUserKnown.id,
    severity: 'warning',
    acknowledgeable: true,
    message:
      `the pods must not run as root (runAsNonRoot), but your code sets no user, and the image ${shown(image)} is not known to set a numeric one: ` +
      'if it starts as root or with a user name, as most images do, the pods stay in CreateContainerConfigError',
  };
}

function fixFor(image: string, set: SetView, target: Target): string {
  const id = set.images.of(image)?.runAs;
  if (id) return inCode([{ kind: 'user', id, isOfPod: true }, ...besidesUser(set, set.containers)]);
  const choice = inCode(userOrOwn(set, set.containers, true, target));
  return `${choice}; "cdk8s-stateful images dist/" prints the user of the image, and ${manualPage('guides/identities.md#find-the-user-of-an-image')} helps you choose`;
}
