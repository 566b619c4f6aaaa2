import { etcdProcedures, namedEtcd } from './etcd';
import { namedKafka } from './kafka';
import { namedMySql } from './mysql';
import { namedPrometheus } from './prometheus';
import { namedRedis } from './redis';
import { namedZooKeeper } from './zookeeper';
import { Scenario } from '../../runner/scenario';

/** The scenarios for the servers that the `software` prop declares, with the versions that this machine has. */
export const NAMED: readonly Scenario[] = [
  namedRedis,
  namedEtcd,
  etcdProcedures,
  namedPrometheus,
  namedZooKeeper,
  namedKafka,
  namedMySql,
];
