import type { ApiObject } from 'cdk8s';
import type { Defaults } from './scopes';
import { declaredEntries } from '../values/plain';

/** Gives an object the default labels and annotations whose keys it does not have yet. */
export function withDefaultMetadata<T extends Pick<ApiObject, 'metadata'>>(
  object: T,
  { labels, annotations }: Pick<Defaults, 'labels' | 'annotations'>,
): T {
  if (labels === undefined && annotations === undefined) return object;
  const { metadata } = object;
  const own = declaredEntries(metadata);
  for (const [key, value] of missing(labels, own.labels)) metadata.addLabel(key, value);
  for (const [key, value] of missing(annotations, own.annotations)) metadata.addAnnotation(key, value);
  return object;
}

function missing(defaults: Readonly<Record<string, string>> = {}, own: object = {}): Array<[string, string]> {
  return Object.entries(defaults).filter(([key]) => !Object.hasOwn(own, key));
}
