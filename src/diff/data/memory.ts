import type { ComparedContainer } from './compared-container';
import type { DataOutcome } from './outcome';
import { pageFor } from './page';
import { dataMounts } from './volumes';
import { bytesOf } from '../../facts/catalogs/redis-sizes';
import { FULL_SHARE } from '../../facts/memory-use';
import { map } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';

/** Reports a lowered memory limit that has no room for the data which the server loads from its volume at each start. */
export function compareMemory(old: ComparedContainer, next: ComparedContainer, outcome: DataOutcome): void {
  const fact = next.release?.upgrades.loadedData;
  if (fact === undefined || dataMounts(old).length === 0) return;
  if (fact.exceptions.some((signs) => old.meets(signs))) return;

  const limit = parseQuantity(memoryLimitOf(next));
  const oldLimit = parseQuantity(memoryLimitOf(old)) || Infinity;
  if (!limit || limit >= oldLimit) return;
  const size = old.preparedValuesOf(fact).at(-1);
  if (size === undefined || size.unknown) return;
  const bytes = Number(bytesOf(size.value) ?? 0);
  if (bytes < limit * FULL_SHARE) return;

  // The value of the setting may come from a Secret.
  const value = size.secret ? '' : ` of ${size.value}`;
  const message =
    `${next.release!.software.title}: the new memory limit of ${memoryLimitOf(next)} has no room for ` +
    `the old ${fact.what}${value}: ${fact.outcome}`;
  outcome.hazard(
    'diff-memory-lowered',
    [...next.holder.path, 'resources', 'limits', 'memory'],
    message,
    { what: fact.what, values: size.secret ? [limit] : [bytes, limit] },
    pageFor(fact.page, old, next),
  );
}

function memoryLimitOf({ holder }: ComparedContainer): unknown {
  return map(map(holder.container.resources).limits).memory;
}
