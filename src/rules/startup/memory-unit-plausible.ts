import { MEBIBYTE } from '../../facts/memory-use';
import { map, shown } from '../../model/values/json';
import { parseQuantity, readQuantity } from '../../model/values/quantity';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

const FIELDS = [
  {
    field: 'requests',
    noun: 'request',
    why: 'the scheduler reserves no memory for it, and it is among the first to be evicted',
  },
  { field: 'limits', noun: 'limit', why: 'no container can start with so little memory' },
];

export const memoryUnitPlausible: Rule = {
  id: 'memory-unit-plausible',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'memory is not given in bytes or thousandths of a byte by mistake',
  source: 'kubernetes apimachinery pkg/api/resource/suffix.go: m is a thousandth',
  changesSettings: true,
  set: (set, report) => {
    for (const { container, path } of set.containers) {
      for (const { field, noun, why } of FIELDS) {
        const { memory } = map(map(container.resources)[field]);
        const bytes = parseQuantity(memory);
        if (bytes === undefined || bytes <= 0 || bytes >= MEBIBYTE) continue;
        const { number, suffix } = readQuantity(memory)!;
        if (suffix !== undefined && suffix !== 'm') continue;
        const meant = `${number}${suffix === undefined && bytes <= 16 ? 'Gi' : 'Mi'}`;
        report({
          object: set.object,
          path: [...path, 'resources', field, 'memory'],
          message: explained(
            `the memory ${noun} ${shown(memory)} of container ${shown(container.name)} means ${bytes} bytes`,
            why,
          ),
          fix: `write memory: ${meant}`,
          correction: { set: { memory: meant } },
        });
      }
    }
  },
};
