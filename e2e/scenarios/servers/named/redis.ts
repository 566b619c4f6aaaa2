import { match } from 'assert';
import { startNamed } from './declaration';
import { showDisruptions } from './disruptions';
import { Software } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { showScale } from '../../support/columns';
import { wordsIn } from '../../support/ledger';
import { REDIS_PACKAGES, redisImage } from '../redis/redis';

export const namedRedis: Scenario = {
  name: 'named-redis',
  description:
    'the deprecated Software declaration of Redis keeps every write through a deleted master, a drain and an update, and a fourth server copies them',
  system: 'Redis replication',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.REDIS);
    const ledger = await showDisruptions(context, set, {
      add: async (word) => match(await context.exec('redis-0', ['redis-cli', 'sadd', 'words', word]), /^[01]$/m),
      read: async (pod) => wordsIn(await context.exec(pod, ['redis-cli', 'smembers', 'words'])),
    });
    await showScale(
      set,
      () => ledger.replicate('four'),
      () => ledger.replicate('three'),
    );
  },
};
