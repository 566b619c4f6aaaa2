import { ObjectSet } from '../../model/objects/object-set';
import { type Json, shown, text } from '../../model/values/json';

const HOST = String.raw`(?:[a-zA-Z\d][a-zA-Z\d.-]*|\[[\da-fA-F:]+\])(?::\d+)?`;
const PATH = String.raw`[a-z\d][a-z\d._-]*(?:/[a-z\d][a-z\d._-]*)*`;
/** Image names, which begin with neither a dash nor a placeholder, and contain no login. */
const IMAGE_NAME = new RegExp(String.raw`^(?:${HOST}/)?${PATH}(?::\w[\w.-]{0,127})?(?:@sha(?:256|512):[\da-f]+)?$`);
const LONGEST_NAME = 600;

export interface WantedImages {
  /** The images of all containers in StatefulSets, each once, sorted. */
  readonly images: readonly string[];
  /** A message for each container whose image is not an image name. */
  readonly problems: readonly string[];
}

/** Init containers and helpers are included, since `runAsNonRoot` also depends on their users. */
export function wantedImages(objects: readonly Json[]): WantedImages {
  const images = new Set<string>();
  const problems: string[] = [];
  for (const set of new ObjectSet(objects).sets) {
    for (const { container } of set.containers) {
      const image = text(container.image)?.trim() ?? '';
      if (image.length <= LONGEST_NAME && IMAGE_NAME.test(image)) images.add(image);
      else problems.push(aboutInvalidName(set.object, container));
    }
  }
  return { images: [...images].sort(), problems };
}

/** The value is not quoted, because it may be a name with a password in front of it. */
function aboutInvalidName(statefulSet: Json, container: Json): string {
  return (
    `container ${shown(container.name)} of StatefulSet ${shown(statefulSet.metadata?.name)} has no valid image name; ` +
    'if it has a placeholder, pass the manifests in which that has been filled in'
  );
}
