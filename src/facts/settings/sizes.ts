// Checks sizes for servers that have no settings table. `npm run test:all -- settings` compares this with the real
// servers.
import { type Quantity, bytesIn, quantityOf, withUnit } from './quantity';

/** A size that a server does not read as it was meant. */
export interface SizeMistake {
  /** What the server does, as in "Kafka does not start". */
  readonly outcome: string;
  /** The format that the server expects, such as "a number without a unit". */
  readonly expected: string;
  /** The intended size, in the format that the server expects. */
  readonly meant?: string;
}

type SizeReader = (name: string, value: string) => SizeMistake | undefined;

const NO_START = 'does not start';

/** Parses a size. A value such as `10m` is excluded, since it may be a duration. */
function sizeIn(value: string): Quantity | undefined {
  return /\dm$/.test(value) ? undefined : quantityOf(value);
}

function plainNumber(value: string, outcome: string, bytesPerUnit = 1): SizeMistake | undefined {
  const size = sizeIn(value);
  return size && { outcome, expected: 'a number without a unit', meant: `${Math.round(bytesIn(size) / bytesPerUnit)}` };
}

/** MySQL and MariaDB look only at the first letter after the digits, so `1Gi` is right. */
const mysql: SizeReader = (_name, value) => {
  const size = value.includes('.') ? quantityOf(value) : undefined;
  const units = { K: 'K', M: 'M', G: 'G', T: 'T' };
  return size && { outcome: NO_START, expected: 'a whole number', meant: withUnit(size, units) };
};

/** NATS accepts `1Gi`. The `Nats` class quotes other spellings, so NATS reads them as strings. */
const nats: SizeReader = (_name, value) => {
  const size = /^\d+[KMGT]i?B?$|\d[kmgt]$/.test(value) ? undefined : quantityOf(value);
  const units = { K: 'KB', M: 'MB', G: 'GB', T: 'TB' };
  return size && { outcome: NO_START, expected: 'a whole number with an uppercase unit', meant: withUnit(size, units) };
};

const prometheus: SizeReader = (name, value) => {
  if (!/(segment-size|retention\.size)$/.test(name)) return plainNumber(value, NO_START);
  const size = /^[\d.]+[KMGTP]i?B$/.test(value) ? undefined : quantityOf(value);
  const units = { K: 'KB', M: 'MB', G: 'GB', T: 'TB', P: 'PB' };
  return size && { outcome: NO_START, expected: 'a unit such as MB or GB', meant: withUnit(size, units) };
};

const zookeeper: SizeReader = (name, value) =>
  plainNumber(value, 'ignores the setting or does not start', /InKb$|^preAllocSize$/.test(name) ? 1024 : 1);

const memcached: SizeReader = (name, value) => {
  // `max-item-size` accepts units, and the server class checks it itself.
  if (name === 'max-item-size') return undefined;
  if (name !== 'extended') return plainNumber(value, 'reads only the digits');
  const expected = 'sizes as memcached --help describes them, without Ki, Mi or Gi';
  return /[=:]\d+[KMGT]i(,|$)/.test(value) ? { outcome: NO_START, expected } : undefined;
};

const withoutUnits: SizeReader = (_name, value) => plainNumber(value, NO_START);

const READERS: ReadonlyMap<string, SizeReader> = new Map(
  Object.entries({
    mysql,
    mariadb: mysql,
    nats,
    prometheus,
    zookeeper,
    memcached,
    etcd: withoutUnits,
    kafka: withoutUnits,
  }),
);

/** @param id the id of the server's software */
export function sizeMistake(id: string, name: string, value: string): SizeMistake | undefined {
  return READERS.get(id)?.(name, value);
}
