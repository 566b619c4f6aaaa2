import { PLACES } from '../../e2e/harness/corpus/places';

/**
 * A file or folder of the corpus, which holds the manifests that are not ours to commit.
 *
 * @throws if it is missing, with the way to get it
 */
export function corpusPath(...names: string[]): string {
  return PLACES.corpusPath(...names);
}
