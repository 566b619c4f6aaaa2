/** Objects of a build that we do not have: those of a `base` that was not read, or `generated` by a chart or a plugin. */
export type Gap = 'base' | 'generated';

/** What the build that was not run could do to an object. */
export interface Doubts {
  /** The gaps in which the objects that belong to it may be. */
  readonly gaps: ReadonlySet<Gap>;
  /** Its name and namespace after the prefixes, suffixes and namespaces of the kustomizations, if no patch changes them. */
  readonly identity: string;
  /** Whether a patch targets the object, or a plugin or a remote component may change it. */
  mayChange(): boolean;
  /** What the field `images` of the kustomizations makes of an image; undefined unless it gives it a tag or a digest. */
  pinned(image: unknown): string | undefined;
  /** The value that the field `commonAnnotations` of the kustomizations gives an annotation. */
  commonAnnotation(key: string): string | undefined;
  /** Whether the build generates a ConfigMap or Secret with this name. */
  generates(name: unknown): boolean;
}
