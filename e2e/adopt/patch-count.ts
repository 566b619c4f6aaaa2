import assert from 'assert/strict';
import { readFileSync } from 'fs';
import { basename } from 'path';
import type { Adoption } from '../../src/adopt';
import type { PatchOperation } from '../../src/adopt/patches';
import { corpusPath } from '../../test/corpus/corpus';

/** What so many repositories need gets a prop. */
const DESERVES_A_PROP = 3;

/** Counts the repositories that need each kind of patch. */
export class PatchCount {
  private readonly needs = new Map<string, Set<string>>();
  private readonly repositories = new Map(
    [...readFileSync(corpusPath('real', 'README.md'), 'utf8').matchAll(/^\| (\S+\.yaml) \| (\S+)/gm)].map(
      ([, file, repository]) => [file, repository],
    ),
  );

  /** A chart counts as a repository of its own. */
  add(file: string, { sets }: Adoption): void {
    const repository = this.repositories.get(basename(file)) ?? basename(file);
    for (const kind of sets.flatMap(({ patches }) => patches.flatMap(kindsOf))) {
      this.needs.set(kind, (this.needs.get(kind) ?? new Set<string>()).add(repository));
    }
  }

  /** @throws if a prop is missing */
  report(): void {
    const needs = [...this.needs].sort(([, a], [, b]) => b.size - a.size);
    for (const [kind, repositories] of needs) console.log(`  ${kind}: ${[...repositories].join(', ')}`);
    assert.deepEqual(
      needs.filter(([, repositories]) => repositories.size >= DESERVES_A_PROP).map(([kind]) => kind),
      [],
      'these patches need a prop',
    );
  }
}

/** The field without indices, and for volumes with their type. */
function kindsOf({ op, path, value }: PatchOperation): string[] {
  const field = path.filter((key) => typeof key === 'string').join('.');
  if (!field.endsWith('.volumes')) return [`${op} ${field}`];
  return [value].flat().map((volume) => `${op} ${field}.${Object.keys(volume).find((key) => key !== 'name')}`);
}
