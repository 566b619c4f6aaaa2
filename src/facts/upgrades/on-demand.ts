// Every synth loads the facts, but only a comparison of settings needs their parsers.
/* eslint-disable @typescript-eslint/no-require-imports */
import type * as RedisValues from '../settings/redis-values';

export const redisValues = (): typeof RedisValues => require('../settings/redis-values');
