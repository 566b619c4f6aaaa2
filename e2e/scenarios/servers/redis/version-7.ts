import { RedisEngine } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { replicated, withSentinel } from '../faults/drivers/redis';
import { faultScenario } from '../faults/suite';

/** The newest patch release that conda-forge has of each line. */
const LINES = [
  { name: 'redis-7-2', version: '7.2.11' },
  { name: 'redis-7-4', version: '7.4.7' },
];
const FAULTS = ['access', 'empty-first', 'older-disk', 'restore'];
const WITH_SENTINEL = ['failover'];

/** The fault table covers Redis 8. These scenarios show that the same scripts work with Redis 7. */
export const REDIS_7: readonly Scenario[] = LINES.flatMap(({ name, version }) => {
  const title = `Redis ${version}`;
  const common = { system: 'Redis', slow: true };
  return [
    { ...faultScenario(replicated(RedisEngine.REDIS, title, version), FAULTS), ...common, name: `${name}-replicas` },
    {
      ...faultScenario(withSentinel(RedisEngine.REDIS, `${title} with Sentinel`, version), WITH_SENTINEL),
      ...common,
      name: `${name}-sentinel`,
    },
  ];
});
