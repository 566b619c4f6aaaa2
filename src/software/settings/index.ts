import { POSTGRES_SETTINGS } from './known-postgres';
import { REDIS_SETTINGS } from './known-redis';
import { VALKEY_SETTINGS } from './known-valkey';
import { readPostgresValue } from './postgres-values';
import { readRedisValue } from './redis-values';
import type { KnownSetting, ValueReader } from './setting';
import { type SettingsTable, settingsIn } from './table';
import { memoized } from '../memoized';
import { type Version, isBefore, versionOf } from '../upgrades/version';

interface SettingsSource {
  readonly table: SettingsTable;
  readonly readValue: ValueReader;
  /** How many numbers of a version name its release line. */
  readonly lineLength: number;
  /** Names that belong to extensions or modules. */
  readonly foreign: RegExp;
}

const SOURCES: ReadonlyMap<string, SettingsSource> = new Map([
  ['postgres', { table: POSTGRES_SETTINGS, readValue: readPostgresValue, lineLength: 1, foreign: /\./ }],
  [
    'redis',
    {
      table: REDIS_SETTINGS,
      readValue: readRedisValue,
      lineLength: 2,
      // The modules of the official image need no dot. redis/redis redis-full.conf has settings for the first four.
      foreign: /\.|^(search|ts|bf|cf|cms|topk|tdigest|json|vset)-/,
    },
  ],
  ['valkey', { table: VALKEY_SETTINGS, readValue: readRedisValue, lineLength: 2, foreign: /\./ }],
]);

/** What is known of the settings of one version of a server. */
export interface KnownSettings extends Pick<SettingsSource, 'readValue' | 'foreign'> {
  /** Those of the nearest version that was asked, by their names in lower case. */
  readonly settings: ReadonlyMap<string, KnownSetting>;
  /** Whether that version is of the same release line. Another line may take other values. */
  readonly isSameLine: boolean;
  /** That version, if it is an earlier patch release. A later one may add a setting, although that is rare. */
  readonly earlierPatch?: string;
  /** The versions that were asked and have a setting of that name. */
  readonly versionsWith: (name: string) => string[];
}

const settingsOf = memoized((key) => {
  const [id, version] = key.split(' ');
  return settingsIn(SOURCES.get(id)!.table, version);
});

/** Undefined for a server whose settings are not known. */
export function knownSettings(id: string, version: Version): KnownSettings | undefined {
  const source = SOURCES.get(id);
  if (source === undefined) return undefined;
  const { table, lineLength, readValue, foreign } = source;
  const lineOf = (numbers: Version) => numbers.slice(0, lineLength).join('.');
  const nearest =
    table.versions.filter((each) => !isBefore(version, lineOf(versionOf(each)!))).at(-1) ?? table.versions[0];
  const isSameLine = lineOf(versionOf(nearest)!) === lineOf(version);
  return {
    settings: settingsOf(`${id} ${nearest}`),
    isSameLine,
    earlierPatch: isSameLine && isBefore(versionOf(nearest)!, version.join('.')) ? nearest : undefined,
    versionsWith: (name) => table.versions.filter((each) => settingsOf(`${id} ${each}`).has(name)),
    readValue,
    foreign,
  };
}

export { sizeMistake } from './sizes';
