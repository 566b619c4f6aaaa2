import { postgresSettings, redisSettings, valkeySettings } from './on-demand-tables';
import { readPostgresValue } from '../../../facts/settings/postgres-values';
import { readRedisValue } from '../../../facts/settings/redis-values';
import type { KnownSetting, ValueReader } from '../../../facts/settings/setting';
import { type SettingsTable, settingsIn } from '../../../facts/settings/table';
import { type Version, isBefore, versionOf } from '../../../facts/upgrades/version';
import { memoized } from '../../../text/memoized';

interface SettingsSource {
  readonly loadTable: () => SettingsTable;
  readonly readValue: ValueReader;
  /** How many leading numbers identify a release line: 1 for Postgres 17, and 2 for Redis 7.4. */
  readonly lineLength: number;
  /** Names that belong to extensions or modules. */
  readonly foreign: RegExp;
}

const SOURCES: ReadonlyMap<string, SettingsSource> = new Map([
  ['postgres', { loadTable: postgresSettings, readValue: readPostgresValue, lineLength: 1, foreign: /\./ }],
  [
    'redis',
    {
      loadTable: redisSettings,
      readValue: readRedisValue,
      lineLength: 2,
      // Settings of the modules in the official image have a prefix instead of a dot. The first four prefixes occur in
      // redis-full.conf of redis/redis.
      foreign: /\.|^(search|ts|bf|cf|cms|topk|tdigest|json|vset)-/,
    },
  ],
  ['valkey', { loadTable: valkeySettings, readValue: readRedisValue, lineLength: 2, foreign: /\./ }],
]);

/** The settings that one version of a server accepts. */
export interface KnownSettings extends Pick<SettingsSource, 'readValue' | 'foreign'> {
  /** The settings of the nearest version in the table, by lower-case name. */
  readonly settings: ReadonlyMap<string, KnownSetting>;
  /** Whether the table's version is in the requested release line. Other lines may accept different values. */
  readonly isSameLine: boolean;
  /** The table's version, if it is an earlier patch than requested. Patch releases occasionally add a setting. */
  readonly earlierPatch?: string;
  /** The versions in the table that have a setting with this name. */
  readonly versionsWith: (name: string) => string[];
}

const settingsOf = memoized((key) => {
  const [id, version] = key.split(' ');
  return settingsIn(SOURCES.get(id)!.loadTable(), version);
});

/** Undefined for a server whose settings are not known. */
export function knownSettings(id: string, version: Version): KnownSettings | undefined {
  const source = SOURCES.get(id);
  if (source === undefined) return undefined;
  const { loadTable, lineLength, readValue, foreign } = source;
  const table = loadTable();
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
