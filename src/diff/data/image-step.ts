import type { ComparedContainer } from './compared-container';
import { parseImage } from '../../facts/image';
import { shortName } from '../../facts/upgrades';
import { type Version, olderPatch, otherMajor, otherMinor, versionOf } from '../../facts/upgrades/version';

/** How far apart two images are. `patch` includes a new build of the same version. */
export type ImageStep = 'patch' | 'minor' | 'floating' | 'major' | 'older' | 'variant' | 'unversioned' | 'other';

/** Parts of a tag that count builds or name a commit, and patch levels of a base image. */
const BUILD_NUMBERS = /[-_.+](?:(?:r|ls|rev|build|b|v)?[\d.]+|g?[0-9a-f]{7,})(?=$|[-_.+])|(?<=alpine)[\d.]+/g;
/** Matches the version of a second program in a tag, such as PostGIS 3.4 in `15-3.4`, without its patch level. */
const SECOND_VERSION = /(?<!alpine)[-_]v?(\d{1,3})\.(\d{1,3})(?!\d)/g;
const LEADING_NUMBERS = /^v?[\d.]*\d/;

/** The risk of each kind of image change, for software about which nothing else is known. */
export const STEP_RISKS: Readonly<Record<Exclude<ImageStep, 'patch'>, string>> = {
  major:
    'this is a new major version, which may convert the data irreversibly or reject the old settings; ' +
    'read its release notes and make a backup first',
  minor:
    'this is a new minor version; diff does not know whether it keeps the data format, ' +
    'so read its release notes and make a backup first',
  floating:
    'one of the tags has only a major version, so this may be a different minor version with different defaults',
  older: 'this is an older version, which may not be able to read what the newer one has written',
  variant: 'this is a different variant of the image, which may have a different user, paths or libraries',
  unversioned: 'one of the tags has no version, so this could be any upgrade or downgrade',
  other: 'this is a different image, which may have a different user, paths and settings',
};

export function imageStep(old: ComparedContainer, next: ComparedContainer): ImageStep {
  if (shortName(old.image) !== shortName(next.image)) return 'other';
  const [oldImage, newImage] = [parseImage(old.image), parseImage(next.image)];
  if (oldImage.digest !== '' && oldImage.digest === newImage.digest) return 'patch';

  const isDeclared = old.release?.declared !== undefined && next.release?.declared !== undefined;
  const [from, to] = [old, next].map((container) => versionIn(container, isDeclared));
  if (from === undefined || to === undefined) {
    const isPinnedNow = oldImage.tag === newImage.tag && oldImage.digest === '';
    return isPinnedNow ? 'patch' : 'unversioned';
  }
  if (olderPatch(from, to)) return 'older';
  if (otherMajor(from, to)) return 'major';
  if (otherMinor(from, to) && !secondNumberIsPatch(next, to)) return 'minor';
  if (isDeclared) return 'patch';
  if (variantOf(oldImage.tag) !== variantOf(newImage.tag)) return 'variant';
  const hasMoved = from.length !== to.length || (oldImage.digest !== '' && oldImage.tag === newImage.tag);
  const hidesMinor = Math.min(from.length, to.length) === 1 && !secondNumberIsPatch(next, to);
  return hasMoved && hidesMinor ? 'floating' : 'patch';
}

/** Prefers the tag unless the version is declared: an image built on top of a server has its own version numbers. */
function versionIn({ image, release }: ComparedContainer, isDeclared: boolean): Version | undefined {
  return isDeclared ? release?.version : (versionOf(parseImage(image).tag) ?? release?.version);
}

function secondNumberIsPatch({ release }: ComparedContainer, version: Version): boolean {
  return release?.upgrades.noMinors === true && release.version?.[0] === version[0];
}

/** The part of a tag that is not its version, such as `-alpine` or `-pg16`. */
function variantOf(tag: string): string {
  if (versionOf(tag) === undefined) return tag.replace(/\d+/g, '');
  return tag
    .replace(LEADING_NUMBERS, '')
    .replace(/(debian|ubuntu|ubi)-(?=\d)/, '$1')
    .replace(SECOND_VERSION, '-with$1x$2')
    .replace(BUILD_NUMBERS, '');
}
