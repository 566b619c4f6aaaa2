/* eslint-disable @typescript-eslint/no-require-imports -- an import would load these modules with the library */
import type * as RedisModules from './redis-modules';
import type * as SettingMistakes from './setting-mistakes';
import type * as LegacyZones from '../../../facts/settings/legacy-zones';
import type * as PostgresValues from '../../../facts/settings/postgres-values';
import type * as Upgrades from '../../../facts/upgrades';

/** Loads the upgrade rules of all servers at the first use, because loading modules is a large part of a small synth. */
export const upgrades = (): typeof Upgrades => require('../../../facts/upgrades');

/** A server without settings does not need the code that judges them. */
export const settingMistakes = (): typeof SettingMistakes => require('./setting-mistakes');

export const redisModules = (): typeof RedisModules => require('./redis-modules');
export const legacyZones = (): typeof LegacyZones => require('../../../facts/settings/legacy-zones');
export const postgresValues = (): typeof PostgresValues => require('../../../facts/settings/postgres-values');
