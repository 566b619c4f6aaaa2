/* eslint-disable @typescript-eslint/no-require-imports -- an import would load these modules with the library */
import type * as SettingMistakes from './setting-mistakes';
import type * as LegacyZones from '../../../software/settings/legacy-zones';
import type * as PostgresValues from '../../../software/settings/postgres-values';
import type * as RedisValues from '../../../software/settings/redis-values';
import type * as Upgrades from '../../../software/upgrades';

/** Loads the upgrade rules of all servers at the first use, because loading modules is a large part of a small synth. */
export const upgrades = (): typeof Upgrades => require('../../../software/upgrades');

/** A server without settings does not need the code that judges them. */
export const settingMistakes = (): typeof SettingMistakes => require('./setting-mistakes');

export const legacyZones = (): typeof LegacyZones => require('../../../software/settings/legacy-zones');
export const postgresValues = (): typeof PostgresValues => require('../../../software/settings/postgres-values');
export const redisValues = (): typeof RedisValues => require('../../../software/settings/redis-values');
