import type { AnyServerProps } from './definition';

/** The props of a server, with the digest of `version` taken out of it. */
export interface PinnedProps {
  readonly props: AnyServerProps;
  /** The part of `version` after `@`, if any. */
  readonly digest?: string;
}

/** Renovate pins a version as `17.10@sha256:…`. Only the name of the image needs that digest. */
export function splitDigest(props: AnyServerProps): PinnedProps {
  const at = typeof props.version === 'string' ? props.version.indexOf('@') : -1;
  if (at < 0) return { props };
  return { props: { ...props, version: props.version.slice(0, at) }, digest: props.version.slice(at + 1) };
}
