import { exactWords, qualified, some, words } from './allow';
import { metadata } from './metadata';
import type { Allow } from './shape';
import { typed } from './typed';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { list as listOf, map } from '../../model/values/json';

const MOST_PARAMETERS = 512;
const MOST_BYTES = 256 * 1024;

const parameters: Allow = (value) => {
  const entries = Object.entries(value);
  if (entries.some(([key]) => key === '')) return 'only keys that are not empty';
  if (entries.length > MOST_PARAMETERS) return `at most ${MOST_PARAMETERS} parameters`;
  const bytes = entries.flat().reduce<number>((sum, each) => sum + Buffer.byteLength(String(each ?? '')), 0);
  return bytes > MOST_BYTES ? 'parameters of at most 256 KiB' : undefined;
};

const once = (keys: readonly unknown[]) => new Set(keys).size === keys.length;
const REQUIREMENT = typed(
  'TopologySelectorLabelRequirement',
  { key: qualified, values: (value) => some(value, 0) ?? (once(value) ? undefined : 'each value only once') },
  ['key', 'values'],
);
const TERM = typed('TopologySelectorTerm', {
  matchLabelExpressions: {
    each: REQUIREMENT,
    all: (value: any[]) => (once(value.map((each) => map(each).key)) ? undefined : 'each key only once'),
  },
});
/**
 * Requires distinct `allowedTopologies` terms. The API server rejects a term without expressions as a duplicate too.
 */
const terms: Allow = (value: any[]) => {
  const said = value.map((term) =>
    JSON.stringify(
      listOf(map(term).matchLabelExpressions)
        .map(map)
        .map(({ key, values }) => [key, [...listOf(values)].sort()])
        .sort((a, b) => (String(a[0]) < String(b[0]) ? -1 : 1)),
    ),
  );
  if (said.includes('[]')) return 'matchLabelExpressions in every term';
  return once(said) ? undefined : 'each term only once';
};

export const STORAGE_CLASS = typed(
  'storage.k8s.io/v1/StorageClass',
  {
    metadata: metadata(isDnsSubdomain, 'a DNS name in lower case'),
    provisioner: (value, minor) => qualified(value.toLowerCase(), minor),
    parameters,
    reclaimPolicy: words('Delete', 'Retain'),
    volumeBindingMode: exactWords('Immediate', 'WaitForFirstConsumer'),
    allowedTopologies: { each: TERM, all: terms },
  },
  ['provisioner'],
);
