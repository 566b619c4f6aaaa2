import { readFileSync } from 'fs';
import { resolve } from 'path';

const PAGE = 'docs/contributing/releasing.md';
const ROW = /^\| (\d+\.\d+\.\d+) \| `(\S+)` \|$/gm;

const rows = [...readFileSync(resolve(__dirname, '../..', PAGE), 'utf8').matchAll(ROW)];
const commits = new Map<string, string>(rows.map(([, version, commit]) => [version, commit]));

/** The released versions, oldest first. The table on the page on releasing is the only list of them. */
export const RELEASES: readonly string[] = [...commits.keys()];

export function commitOf(release: string): string {
  const commit = commits.get(release);
  if (commit === undefined) throw new Error(`${PAGE} lists no release ${release}`);
  return commit;
}
