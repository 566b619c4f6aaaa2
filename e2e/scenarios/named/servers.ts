import { namedKafka } from './kafka';
import { namedMySql } from './mysql';
import { named } from './named';
import { namedRedis } from './redis';
import { namedZooKeeper } from './zookeeper';
import { Software } from '../../../src';
import { OF_ETCD } from '../etcd/etcd';
import { prometheusImage } from '../prometheus/prometheus';
import { Scenario } from '../scenario';

/** Servers by their names of `Software`, with the versions that this machine has. */
export const NAMED: readonly Scenario[] = [
  namedRedis,
  named(Software.ETCD, {
    name: 'named-etcd',
    ...OF_ETCD,
  }, { command: ['etcdctl', 'endpoint', 'health', '--cluster'], says: /(is healthy[^]*){3}/ }),
  named(Software.PROMETHEUS, {
    name: 'named-prometheus',
    system: 'Prometheus',
    images: () => [prometheusImage('quay.io/prometheus/prometheus:v3.13.2')],
  }, {
    command: ['wget', '-q', '-O', '-', 'http://localhost:9090/-/ready'], says: /Ready/,
  }),
  namedMySql,
  namedZooKeeper,
  namedKafka,
];
