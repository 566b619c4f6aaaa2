/**
 * Facts about a container image, with which the rules about users and storage apply to it.
 *
 * They give at most warnings, and never change a pod. For an image that this library knows, each fact that you state
 * replaces the built-in one. See docs/guides/platform-defaults.md#describe-your-own-images.
 */
export interface ImageFacts {
  /**
   * The user that the image starts as: a name, a numeric ID, or `root`.
   *
   * @default - the user of a known image, otherwise unknown
   */
  readonly user?: string;
  /**
   * The user ID to run the image with, which findings about a missing user suggest.
   *
   * @default - the ID of a known image, otherwise unknown
   */
  readonly runAs?: number;
  /**
   * The directories that must outlive a pod. An empty list says that there are none.
   *
   * @default - the directories of a known image, otherwise unknown
   */
  readonly dataDirectories?: string[];
  /**
   * The paths of all `VOLUME` instructions of the image.
   *
   * @default - the VOLUMEs of a known image, otherwise unknown
   */
  readonly volumes?: string[];
  /**
   * The known server that the image is built from, such as `postgres:17`. Leave out the version if the tags of your
   * image begin with it.
   *
   * @default - none
   */
  readonly builtFrom?: string;
}
