import { match, rejects, strictEqual } from 'assert';
import { REDIS_PACKAGES, redis, redisImage } from './redis';
import { RedisSecureChart } from '../../../examples/redis-secure/main';
import { example, startRendered } from '../example';
import { Ledger, wordsIn } from '../ledger';
import { whenScraped } from '../metrics';
import { Scenario } from '../scenario';
import { certificate, createSecret } from '../secrets';

const EXPORTER = '/usr/bin/prometheus-redis-exporter';
const SOCKET = '/run/redis/redis.sock';
const TLS = ['--tls', '--cacert', '/etc/tls/ca.crt'];

export const redisSecure: Scenario = {
  name: 'redis-secure',
  law: 'Redis replicates over TLS, refuses clients without TLS or without the password, serves metrics, and a backup restores deleted keys on every member',
  system: 'Redis replication',
  images: () => [redisImage(), { name: 'oliver006/redis_exporter:v1.45.0', programs: { '/redis_exporter': EXPORTER }, entrypoint: ['/redis_exporter'] }],
  packages: new Map([...REDIS_PACKAGES, [EXPORTER, 'prometheus-redis-exporter']]),
  slow: true,
  run: async (context) => {
    const rendered = example(context, RedisSecureChart);
    await createSecret(context, 'redis-password', { password: 'open-sesame' });
    await createSecret(context, 'redis-tls', certificate(rendered.declared.identity.tlsNames()));
    const set = await startRendered(context, rendered);
    const ledger = new Ledger(context, set, {
      add: async (word) => match(await redis(context, 'redis-0', ...TLS, 'sadd', 'words', word), /^[01]$/),
      read: async (pod) => wordsIn(await redis(context, pod, ...TLS, 'smembers', 'words')),
    });
    await ledger.replicate('first');
    context.shows('members see each other');
    await rejects(redis(context, 'redis-0', 'ping'), /reset by peer|closed the connection|I\/O error/);
    match(await context.exec('redis-0', ['env', '-u', 'REDISCLI_AUTH', 'redis-cli', ...TLS, 'ping']), /^NOAUTH/);
    await whenScraped(context, 'redis-0', 9121, /^redis_up 1$/m, /^redis_connected_slaves 2$/m);

    await redis(context, 'redis-2', '-s', SOCKET, '--rdb', '/data/backup.rdb');
    await redis(context, 'redis-0', ...TLS, 'flushall');
    await context.eventually('the keys to be gone', async () => strictEqual(await redis(context, 'redis-2', ...TLS, 'dbsize'), '0'));
    await context.copy('redis', 'redis-2:/data/backup.rdb', 'redis-0:/data/restore.rdb');
    await ledger.showKill(await set.pod(0));
  },
};
