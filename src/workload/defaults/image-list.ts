import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { fullImageName, sourceOf } from './images';
import { parseImage } from '../../facts/image';
import { list } from '../../model/values/json';

/** An image that the pods of an app use. */
export interface ListedImage {
  /** The name in the manifests, with its mirror and digest if it has them. */
  readonly image: string;

  /**
   * The full name under which the image is published, without a digest. Copy the image from there, and use this name
   * as the key in `imageDigests`. An image without a tag cannot be a key there.
   */
  readonly source: string;

  /** The name to which you copy the image: `image` without its digest. It equals `source` unless a mirror applies. */
  readonly target: string;

  /**
   * The digest in the manifests.
   *
   * @default - the image is pulled by its tag
   */
  readonly digest?: string;
}

/** Lists the images that an app needs, so that you can fill a registry mirror and look up their digests. */
export class ImageList {
  /**
   * Returns the images of all objects in a scope, including your own objects, sorted by `source`.
   *
   * @param scope an app, a chart or any other construct, after everything in it has been declared
   */
  public static of(scope: IConstruct): ListedImage[] {
    const objects = scope.node.findAll().filter((construct) => ApiObject.isApiObject(construct));
    const images = new Set(objects.flatMap((object) => imagesIn(object.toJson())));
    const listed = [...images].sort().map((image): ListedImage => {
      const target = fullImageName(image);
      const { digest } = parseImage(image);
      return { image, source: sourceOf(scope, target), target, ...(digest !== '' && { digest }) };
    });
    return listed.sort((one, other) => Number(one.source > other.source) - Number(one.source < other.source));
  }

  private constructor() {}
}

/** Searches the whole object, because pod templates have different paths in Deployments, CronJobs and custom resources. */
function imagesIn(value: any): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const containers = [...list(value.initContainers), ...list(value.containers)];
  const images = containers.map((container) => container?.image).filter((image) => typeof image === 'string');
  return [...images, ...Object.values(value).flatMap(imagesIn)];
}
