import { MEMCACHED, REDIS_CACHE, cacheTest } from './caches';
import { dataServerTest } from './data-servers';
import { ETCD, KAFKA, MARIADB, MYSQL, NATS, POSTGRES, REDIS, ZOOKEEPER } from './drivers';
import { PROMETHEUS_TEST } from './prometheus';
import { SmokeTest } from './smoke-test';
import { ServerClassName } from '../../../projenrc/server-classes';
import { Scenario } from '../../scenarios/runner/scenario';

const TESTS: Readonly<Record<ServerClassName, SmokeTest>> = {
  Postgres: dataServerTest(POSTGRES),
  MySql: dataServerTest(MYSQL),
  MariaDb: dataServerTest(MARIADB),
  Redis: dataServerTest(REDIS),
  RedisCache: cacheTest(REDIS_CACHE),
  Etcd: dataServerTest(ETCD),
  Kafka: dataServerTest(KAFKA),
  ZooKeeper: dataServerTest(ZOOKEEPER),
  Nats: dataServerTest(NATS),
  Memcached: cacheTest(MEMCACHED),
  Prometheus: PROMETHEUS_TEST,
};

export function smokeScenario(serverClass: ServerClassName): Scenario {
  return { ...TESTS[serverClass], name: `smoke-${serverClass.toLowerCase()}`, system: serverClass };
}
