/* eslint-disable @typescript-eslint/no-require-imports -- an import would load these modules with the library */
import type { SettingsTable } from '../../../facts/settings/table';

// An app loads only the tables of the servers to which it gives settings.
export const postgresSettings = (): SettingsTable =>
  require('../../../facts/settings/known-postgres').POSTGRES_SETTINGS;
export const redisSettings = (): SettingsTable => require('../../../facts/settings/known-redis').REDIS_SETTINGS;
export const valkeySettings = (): SettingsTable => require('../../../facts/settings/known-valkey').VALKEY_SETTINGS;
