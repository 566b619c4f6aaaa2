import { etcd } from './etcd';
import { kafka } from './kafka';
import { memcached } from './memcached';
import { mysql } from './mysql';
import { nats } from './nats';
import { postgres } from './postgres';
import { prometheus } from './prometheus';
import type { Recipe } from './recipe';
import { redis } from './redis';
import { zookeeper } from './zookeeper';
import type { Software } from '../named-software';

/** The recipe for each value of the `software` prop. */
export const RECIPES: Readonly<Record<Software, Recipe>> = {
  zookeeper,
  kafka,
  mysql,
  redis,
  etcd,
  postgres,
  nats,
  prometheus,
  memcached,
};
