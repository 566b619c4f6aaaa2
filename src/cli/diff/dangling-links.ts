// A link into a submodule that is not checked out leads nowhere. If it did so before, it is missing from both sides.
import { existsSync, readlinkSync } from 'fs';
import { dirname, relative, resolve } from 'path';
import picomatch from 'picomatch';
import type { Input } from '../files/inputs';
import type { GitRevision } from '../git/git-revision';
import { attempt } from '../process/attempt';

/** The links of both sides that are at the same place below their argument, and have the same missing target. */
export function sameDanglingLinks(paths: readonly string[], sides: ReadonlyArray<readonly Input[]>): Set<string> {
  const [old, next] = sides.map((inputs, i) => danglingLinksBelow(picomatch.scan(paths[i]).base, inputs));
  return new Set([...old].flatMap(([key, file]) => (next.has(key) ? [file, next.get(key)!] : [])));
}

/** Whether a link in the working tree had the same missing target in a revision. */
export function wasDanglingIn(revision: GitRevision, file: string): boolean {
  const target = missingTargetOf(file);
  if (target === undefined) return false;
  const [old, next] = [resolve(file), resolve(dirname(file), target)].map((path) => revision.follow(path));
  return old !== undefined && old === next && revision.entryAt(old) === undefined;
}

function danglingLinksBelow(folder: string, inputs: readonly Input[]): Map<string, string> {
  const links = new Map<string, string>();
  for (const { file, problem } of inputs) {
    const target = problem === undefined ? undefined : missingTargetOf(file);
    if (target !== undefined) links.set(JSON.stringify([relative(folder, file), target]), file);
  }
  return links;
}

function missingTargetOf(file: string): string | undefined {
  return existsSync(file) ? undefined : attempt(() => readlinkSync(file)).value;
}
