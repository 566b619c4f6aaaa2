import type { DeclarationProblem } from './problem';
import { nonRootUserOf } from '../../facts/catalogs/image-users';
import type { StatedImages } from '../../facts/stated/stated-images';
import { assignsUsers } from '../../model/objects/completion/platform';
import { ObjectSet } from '../../model/objects/object-set';
import { SetView } from '../../model/objects/set-view';
import { type Json, shown, text } from '../../model/values/json';
import { needsUserOfImage, runAsUserKnown } from '../../rules/pod/run-as-user-known';
import type { Target } from '../../rules/rule';
import { manualPage } from '../../text/manual';

/**
 * Warns if our default `runAsNonRoot` relies on the user of an image that we do not know. The rule itself is silent
 * about such images, because whoever writes `runAsNonRoot` into a manifest has usually looked at the image.
 */
export function unknownUserProblems(statefulSet: Json, stated: StatedImages, target: Target): DeclarationProblem[] {
  return doubtfulImages(statefulSet, stated, target).map((image) => ({
    ...warningAbout(image),
    field: 'runAs',
    fix: fixFor(stated.of(image)?.runAs),
  }));
}

/** The same warning for those images of a Job that it does not share with the members. */
export function unknownJobUserProblems(
  { field, job }: { readonly field: string; readonly job: Json },
  statefulSet: Json,
  stated: StatedImages,
  target: Target,
): DeclarationProblem[] {
  const ofMembers = doubtfulImages(statefulSet, stated, target);
  const ofJob = doubtfulImages(job, stated, target).filter((image) => !ofMembers.includes(image));
  return ofJob.map((image) => ({
    ...warningAbout(image),
    field,
    fix: 'write securityContext: { user } beside that image, with a user ID above 0',
  }));
}

function doubtfulImages(workload: Json, stated: StatedImages, { platform }: Target): string[] {
  const set = new SetView(workload, new ObjectSet([workload]));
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

function fixFor(statedId: number | undefined): string {
  if (statedId) return `write runAs: ${statedId}`;
  return (
    'write runAs with the user ID that the server should run as; ' +
    `"cdk8s-stateful images dist/" prints the user of the image, and ${manualPage('guides/identities.md#find-the-user-of-an-image')} says what to do if that is root`
  );
}
