import { WEB_SERVER, isHelperImage } from '../../facts/helpers';
import { parseImage } from '../../facts/image';
import { commandLine } from '../../model/objects/containers/container-inputs';
import { isDeclared } from '../../model/objects/declared';
import { runsDatabase } from '../../model/objects/purpose/purpose';
import { most } from '../../model/objects/scale';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { keepsData } from '../../model/objects/storage/keeps-data';
import { shown, text } from '../../model/values/json';
import { hasEmptyPart, unfilledPart } from '../../model/values/unfilled-text';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** A release codename, as in `debian:bookworm`, counts as a version. */
const RELEASE = /(^|\/)(debian|ubuntu):[a-z]+(-slim)?$/;
/** Characters of a placeholder that a templating tool fills in later. */
const LATER = /[${}<>%]/;

const ONLY_SLEEPS = /^(\S*sh -c )?(\S*\/)?(sleep \w+|tail -f \/dev\/null)\s*$/;

export const imageTagFixed: Rule = {
  id: 'image-tag-fixed',
  severity: 'warning',
  title: 'an image that reads stored data has a version tag or a digest',
  source:
    'kubernetes.io/docs/concepts/containers/images (imagePullPolicy: a node pulls what the tag means then); kube-score container-image-tag',
  set: (set, report) => {
    for (const holder of set.containers) {
      const image = text(holder.container.image) ?? '';
      const { repository, tag, digest } = parseImage(image);
      if (
        holder.init ||
        repository === '' ||
        digest !== '' ||
        /[0-9]/.test(tag) ||
        RELEASE.test(`${repository}:${tag}`) ||
        LATER.test(image)
      ) {
        continue;
      }
      // An image that is never pulled is preloaded on the nodes, so a registry cannot change its version.
      if (holder.container.imagePullPolicy === 'Never') continue;
      // `missing-value` reports images such as `redis:` and `redis:undefined`.
      if (hasEmptyPart(image) || unfilledPart(`image:${tag}`, 'image') !== undefined) continue;
      const keeps = keepsData(set, holder) && (isDeclared(set) || !ignoresFormat(set, holder));
      report({
        object: set.object,
        path: [...holder.path, 'image'],
        severity: keeps ? 'warning' : 'info',
        oneOf: keeps ? undefined : `container ${shown(holder.container.name)} of StatefulSet ${shown(set.name)}`,
        message: causing(
          `image ${shown(image)} has ${tag === '' ? 'no tag, which means latest' : `the tag ${tag}, which names no version`}`,
          `a pod that a drain moves to another node may start with another version, ${consequence(set, holder, keeps)}`,
        ),
        fix: 'write a digest, or the tag of the version that is running (at least its major version)',
      });
    }
  },
};

/** Whether a container is a helper, a web server or an idle toolbox, whose versions all read the same files. */
function ignoresFormat(set: SetView, holder: ContainerView): boolean {
  const { image } = holder.container;
  const command = commandLine(holder)
    .map(({ word }) => word)
    .join(' ');
  const isHelper = holder !== set.containers[0] && isHelperImage(image);
  return isHelper || WEB_SERVER.test(image) || ONLY_SLEEPS.test(command);
}

function consequence(set: SetView, holder: ContainerView, readsData: boolean): string {
  if (!readsData) return most(set) > 1 ? 'while the other pods still run the old one' : 'which nobody has chosen';
  return runsDatabase(set, holder)
    ? 'and another major version of a database either cannot read the files or changes them irreversibly'
    : 'which may not read the files on its volume, or may change them irreversibly';
}
