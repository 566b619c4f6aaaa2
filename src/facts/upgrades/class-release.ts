import { type Release, releaseOf } from '.';
import { SOFTWARE, softwareOf } from '..';
import { beginsWith, releaseLineOf } from './release-line';
import { type Version, versionOf } from './version';
import { parseImage } from '../image';
import type { ServerClass } from '../software';

/** A container that may belong to a server class, with the class and version annotations of its StatefulSet. */
export interface Candidate {
  readonly className?: string;
  readonly version?: string;
  readonly name: string;
  readonly image: string;
  readonly program?: string;
  /** Whether the container has a variable, given as `NAME` or `NAME=value`. */
  readonly hasVariable: (variable: string) => boolean;
}

/** The server container of a StatefulSet that a server class rendered. */
export interface ClassContainer {
  readonly id: string;
  readonly serverClass: ServerClass;
  readonly image: string;
  /** The value of the StatefulSet's version annotation. */
  readonly version?: string;
  /** The release line inferred from the pod template, if the StatefulSet has no version annotation. */
  readonly line?: string;
}

const CLASSES = SOFTWARE.flatMap(({ id, serverClass }) => (serverClass ? [{ id, serverClass }] : []));
const START_SCRIPT = '/scripts/start.sh';
/** A tag that begins with this number or a higher one is a date or the number of a build. */
const NO_MAJOR_VERSION = 100;

/** Recognizes a class by the annotations, or else by what earlier releases rendered. */
export function classServerOf(candidate: Candidate): ClassContainer | undefined {
  const { className, version = '', name, image, program, hasVariable } = candidate;
  const found = CLASSES.find(
    ({ serverClass: { container, selectedBy } }) =>
      container === name && (selectedBy === undefined || hasVariable(selectedBy)),
  );
  if (found === undefined) return undefined;
  const { serverClass } = found;
  if (className === serverClass.name && versionOf(version) !== undefined) return { ...found, image, version };
  const released = serverClass.unannotated?.find(({ variables }) => variables.every(hasVariable));
  const isOfClass = className === serverClass.name || (program === START_SCRIPT && released !== undefined);
  return isOfClass ? { ...found, image, line: released?.line } : undefined;
}

/**
 * The release that a server class runs. An image tag that shows the version takes precedence over the annotation, since
 * a patch may have replaced the image.
 *
 * @param other the same server on the other side of the diff
 */
export function releaseOfClass(server: ClassContainer, other: ClassContainer | undefined): Release {
  const byImage = releaseOf(server.image);
  const isOtherServer = byImage !== undefined && byImage.software.id !== server.id;
  const hasAnnotation = (server.version ?? other?.version) !== undefined;
  if (byImage && (isOtherServer || !hasAnnotation)) return { ...byImage, isOfClass: true };
  if (byImage && isTaggedWithVersion(server, other)) {
    return { ...byImage, isOfClass: true, overruled: overruledBy(byImage.version, server) };
  }
  const declared = server.version ?? assumedVersion(server, other);
  const { repository, tagPrefix = '' } = server.serverClass;
  const tag = declared === undefined ? '' : `:${tagPrefix}${versionOf(declared)!.join('.')}`;
  return { ...releaseOf(repository + tag)!, maker: byImage?.maker, isOfClass: true, declared };
}

/**
 * Guesses the version of a server that has no version annotation. That is the version on the other side of the diff if
 * it belongs to the release line of the pod template, and otherwise that release line.
 */
function assumedVersion({ line }: ClassContainer, other: ClassContainer | undefined): string | undefined {
  if (line === undefined) return undefined;
  if (other?.version !== undefined) return beginsWith(versionOf(other.version), line) ? other.version : line;
  // Equal release lines do not prove that two unknown images have the same version.
  return other?.line === line ? undefined : line;
}

/**
 * Whether the image tag is the server's version. An image named after the server may be a mirror, but also a custom
 * build with its own numbering, such as `registry.example.com/postgres:3`.
 */
function isTaggedWithVersion(server: ClassContainer, other: ClassContainer | undefined): boolean {
  if (softwareOf(server.image)?.original) return parseImage(server.image).tag !== '';
  const tagged = releaseOf(server.image)?.version;
  if (tagged === undefined || tagged[0] >= NO_MAJOR_VERSION) return false;
  // A tag such as `8` is less precise than the annotation `8.8.0`.
  const annotated = versionOf(server.version ?? '') ?? [];
  if (tagged.length < annotated.length && beginsWith(annotated, tagged.join('.'))) return false;
  // If either tag is a version that the class is tested with, the other tag is assumed to be a version too.
  const images = [server.image, other?.image ?? server.image];
  return images.some((image) => isTested(releaseOf(image)?.version, server));
}

function overruledBy(tagged: Version | undefined, { version, serverClass }: ClassContainer): string | undefined {
  if (tagged === undefined || version === undefined) return undefined;
  const annotated = versionOf(version)!;
  const [ofTag, ofAnnotation] = [tagged, annotated].map((each) => releaseLineOf(each, serverClass.versions.lines).name);
  return ofTag === ofAnnotation || beginsWith(tagged, annotated.join('.')) ? undefined : version;
}

function isTested(version: Version | undefined, { serverClass }: ClassContainer): boolean {
  return serverClass.versions.lines.some((line) => beginsWith(version, line));
}
