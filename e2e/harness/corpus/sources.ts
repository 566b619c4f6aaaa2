import { readFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';

/** One commit of a public repository. */
export interface Revision {
  readonly url: string;
  /** The full hash, because a Git server does not accept an abbreviated one. */
  readonly commit: string;
}

/** The files that are taken from one commit. */
export interface Source extends Revision {
  /** For each file of the corpus, the paths in the repository that it is joined from. */
  readonly files: Readonly<Record<string, readonly string[]>>;
}

export const SOURCES: Readonly<Record<'manifests' | 'policies', readonly Source[]>> = parse(
  readFileSync(join(__dirname, 'sources.yaml'), 'utf8'),
);

export function fileNames(sources: readonly Source[]): string[] {
  return sources.flatMap(({ files }) => Object.keys(files));
}
