import assert from 'assert/strict';
import { basename } from 'path';
import type { Adoption } from '../../../src/adopt';
import type { PatchOperation } from '../../../src/adopt/patches';
import { SOURCES } from '../../harness/corpus/sources';

/** A kind of patch deserves a prop of its own once this many repositories need it. */
const DESERVES_A_PROP = 3;

/** Counts the repositories that need each kind of patch. */
export class PatchCount {
  private readonly needs = new Map<string, Set<string>>();
  private readonly repositories = new Map(
    SOURCES.manifests.flatMap(({ url, files }) => Object.keys(files).map((file) => [file, url] as const)),
  );

  /** A chart counts as a repository of its own. */
  add(file: string, { sets }: Adoption): void {
    const repository = this.repositories.get(basename(file)) ?? basename(file);
    for (const kind of sets.flatMap(({ patches }) => patches.flatMap(kindsOf))) {
      this.needs.set(kind, (this.needs.get(kind) ?? new Set<string>()).add(repository));
    }
  }

  /** @throws if a kind of patch is common enough to deserve a prop */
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

/** Names a kind of patch by its field path without indices. For volumes, it includes the type of the volume. */
function kindsOf({ op, path, value }: PatchOperation): string[] {
  const field = path.filter((key) => typeof key === 'string').join('.');
  if (!field.endsWith('.volumes')) return [`${op} ${field}`];
  return [value].flat().map((volume) => `${op} ${field}.${Object.keys(volume).find((key) => key !== 'name')}`);
}
