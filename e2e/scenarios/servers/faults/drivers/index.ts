import { ETCD_DRIVER } from './etcd';
import { KAFKA_DRIVER } from './kafka';
import { MARIADB_DRIVER } from './mariadb';
import { MYSQL_DRIVERS } from './mysql';
import { POSTGRES_DRIVERS } from './postgres';
import { REDIS_DRIVERS } from './redis';
import { withDnsCache } from './selections';
import { ZOOKEEPER_DRIVER } from './zookeeper';
import type { Driver } from '../test-bed';

/** The servers that most users run. */
const WITH_DNS_CACHE = ['redis-single', 'postgres-single', 'redis', 'postgres'];

const WITHOUT_CACHE: readonly Driver[] = [
  ...REDIS_DRIVERS,
  ...POSTGRES_DRIVERS,
  ETCD_DRIVER,
  ...MYSQL_DRIVERS,
  MARIADB_DRIVER,
  KAFKA_DRIVER,
  ZOOKEEPER_DRIVER,
];

/** The drivers, in the order of the columns of the fault tables. */
export const DRIVERS: readonly Driver[] = [
  ...WITHOUT_CACHE,
  ...WITH_DNS_CACHE.map((id) => withDnsCache(WITHOUT_CACHE.find((driver) => driver.id === id)!)),
];
