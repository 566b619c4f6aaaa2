import { readFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';

/** The classes that have a file in the folder v1. */
export const V1_CLASSES = [
  'Etcd',
  'Kafka',
  'Memcached',
  'MySql',
  'Nats',
  'Postgres',
  'Prometheus',
  'Redis',
  'Redis.cache',
  'ZooKeeper',
];

/** The classes that have a file in the folder v2. */
export const V2_CLASSES = [...V1_CLASSES, 'MariaDb'];

/**
 * The pods of some declarations of e2e/package/release/v1-declarations.ts or v2-declarations.ts, by the name of the declaration.
 * `compat` compares all of them.
 */
export function releasedPods(folder: string, className: string): Record<string, unknown> {
  const file = join(__dirname, folder, `${className.toLowerCase().replace('.', '-')}.yaml`);
  return parse(readFileSync(file, 'utf8'), { maxAliasCount: -1 });
}
