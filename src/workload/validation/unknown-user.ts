import type { DeclarationProblem } from './problem';
import { assignsUsers } from '../../model/objects/completion/platform';
import { ObjectSet } from '../../model/objects/object-set';
import { SetView } from '../../model/objects/set-view';
import { type Json, shown, text } from '../../model/values/json';
import { needsUserOfImage, runAsUserKnown } from '../../rules/pod/run-as-user-known';
import type { Target } from '../../rules/rule';
import { nonRootUserOf } from '../../software/catalogs/image-users';
import type { StatedImages } from '../../software/stated/stated-images';
import { manualPage } from '../../text/manual';

/**
 * Warns if our default `runAsNonRoot` relies on the user of an image that we do not know. The rule itself is silent
 * about such images, because whoever writes `runAsNonRoot` into a manifest has usually looked at the image.
 */
export function unknownUserProblems(
  statefulSet: Json,
  stated: StatedImages,
  { platform }: Target,
): DeclarationProblem[] {
  const set = new SetView(statefulSet, new ObjectSet([statefulSet]));
  if (assignsUsers(set, platform)) return [];
  const images = set.containers
    .filter((holder) => needsUserOfImage(set, holder))
    .flatMap(({ container }) => text(container.image) || []);
  const doubtful = [...new Set(images)].filter((image) => typeof nonRootUserOf(image, stated) !== 'number');
  return doubtful.map((image) => ({
    ruleId: runAsUserKnown.id,
    severity: 'warning',
    acknowledgeable: true,
    field: 'runAs',
    message:
      `the pods must not run as root (runAsNonRoot), but your code sets no user, and the image ${shown(image)} is not known to set a numeric one: ` +
      'if it starts as root or with a user name, as most images do, the pods stay in CreateContainerConfigError',
    fix: fixFor(stated.of(image)?.runAs),
  }));
}

function fixFor(statedId: number | undefined): string {
  if (statedId) return `write runAs: ${statedId}`;
  return (
    'write runAs with the user ID that the server should run as; ' +
    `"cdk8s-stateful images dist/" prints the user of the image, and ${manualPage('guides/identities.md#find-the-user-of-an-image')} says what to do if that is root`
  );
}
