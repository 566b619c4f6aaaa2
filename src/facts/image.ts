import { memoized } from '../text/memoized';

/** The values of `registry` that mean Docker Hub. */
export const DOCKER_HUB = ['', 'docker.io', 'index.docker.io', 'registry-1.docker.io'];

/** The parts of an image reference; each empty when not written. */
export interface ImageName {
  readonly registry: string;
  readonly repository: string;
  readonly tag: string;
  readonly digest: string;
}

/**
 * Reads `[registry/]repository[:tag][@digest]`; a first part is a registry if it has a dot or colon or is `localhost`.
 */
export const parseImage = memoized((image: string): ImageName => {
  const [name, digest = ''] = image.trim().split('@');
  const parts = name.split('/');
  const registry = parts.length > 1 && (/[.:]/.test(parts[0]) || parts[0] === 'localhost') ? (parts.shift() ?? '') : '';
  const [last, tag = ''] = (parts.pop() ?? '').split(':');
  return { registry, repository: [...parts, last].join('/'), tag, digest };
});

/** Like `parseImage()`, but undefined for a prop that is not set, or is a token that has no text yet. */
export function parseImageProp(image: unknown): ImageName | undefined {
  return typeof image === 'string' ? parseImage(image) : undefined;
}

/** @see github.com/distribution/reference v0.6.0 regexp.go, normalize.go L57, reference.go L209 */
const REFERENCE =
  /^(?:[a-zA-Z0-9][a-zA-Z0-9.-]*(?::[0-9]+)?\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*(?::\w[\w.-]{0,127})?(?:@[\w+.-]+:[0-9a-fA-F]{32,})?$/;
const IMAGE_ID = /^[a-f0-9]{64}$/;
const LONGEST_PATH = 255;

/** Whether Kubernetes can parse an image reference. `parseImage()` also splits those that it cannot. */
export function isValidImage(image: string): boolean {
  return REFERENCE.test(image) && !IMAGE_ID.test(image) && parseImage(image).repository.length <= LONGEST_PATH;
}
