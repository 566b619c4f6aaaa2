import type { SettingMistake, SettingTarget } from './setting-mistakes';
import { versionOf } from '../../../facts/upgrades/version';

/** The entry point of the official image loads these modules since Redis 8. */
const BUNDLED_MODULE = /(^|\/)(redisbloom|redisearch|redistimeseries|rejson)\.so(\s|$)/;
const FIRST_WITH_MODULES = 8;

/** Explains why a valid setting keeps the official image of Redis from starting with its modules. */
export function moduleMistake({ version }: SettingTarget, name: string, value: string): SettingMistake | undefined {
  if (versionOf(version)![0] < FIRST_WITH_MODULES) return undefined;
  const fix = 'leave the setting out';
  if (name.toLowerCase() === 'loadmodule' && BUNDLED_MODULE.test(value)) {
    return {
      message: `the image of Redis ${version} already loads this module, and the server does not start if it is loaded twice`,
      fix,
    };
  }
  if (name.toLowerCase() === 'aof-use-rdb-preamble' && value.toLowerCase() === 'no') {
    return {
      message: `the image of Redis ${version} loads the search module, which keeps the server from starting with "no"`,
      fix,
    };
  }
  return undefined;
}
