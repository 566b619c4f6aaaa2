import { namedEtcd } from './etcd';
import { namedKafka } from './kafka';
import { namedMySql } from './mysql';
import { named } from './named';
import { namedRedis } from './redis';
import { namedZooKeeper } from './zookeeper';
import { Software } from '../../../src';
import { prometheusImage } from '../prometheus/prometheus';
import { Scenario } from '../scenario';

/** Servers by their names of `Software`, with the versions that this machine has. */
export const NAMED: readonly Scenario[] = [
  namedRedis,
  namedEtcd,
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
