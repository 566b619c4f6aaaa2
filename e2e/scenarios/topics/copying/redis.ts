import { match, strictEqual } from 'assert';
import { Chart } from 'cdk8s';
import { SMALL_SERVER, CopyFixture, credentials, transferImage } from './fixture';
import { Credentials, Redis, RedisProps, RestoreSource, Tls } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { VERSIONS, serverImage } from '../../servers/redis/images';
import { createSecret } from '../../support/secrets';

const SERVER = { ...SMALL_SERVER, version: VERSIONS.redis };
const CLI = 'redis-cli -s /run/redis/redis.sock';
/** Keys and values with any bytes, several types, an expiry, a second database and a function. */
const FILL = String.raw`eval "for n = 1, 2000 do redis.call('set', 'key:' .. n, n) end" 0
set "odd \"key\"\t\r\n\x00\xff" "\x00\xfe\\ \"\n"
set "" empty
hset cart item 7
set session yes ex 86400
function load "#!lua name=shop\nredis.register_function('answer', function() return 42 end)"
select 3
rpush queue a b
`;
const READ = String.raw`dbsize
get "odd \"key\"\t\r\n\x00\xff"
get ""
hget cart item
eval "return {redis.call('ttl', 'session') > 80000, redis.call('ttl', 'cart')}" 0
fcall answer 0
select 3
lrange queue 0 -1
`;
const DATA = String.raw`2004
"\x00\xfe\\ \"\n"
"empty"
"7"
1,-1
42
"OK"
"a","b"`;

const old = (chart: Chart) => new Redis(chart, 'old', { ...SERVER, replicas: 2, tls: Tls.fromSecretName('old-tls') });

async function expectData(fixture: CopyFixture): Promise<void> {
  await fixture.whenReady('db');
  strictEqual(await fixture.shell('db-0', `${CLI} --csv`, [], READ), DATA);
}

export const copyRedis: Scenario = {
  name: 'copy-redis',
  description:
    'Redis copies a running Redis over verified TLS once its clients are gone, from a snapshot or key by key for a read-only user, and copies to a second disk only when told to',
  system: 'Redis replication',
  images: () => [serverImage('redis'), transferImage()],
  slow: true,
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    const merge = (what: string, props: Partial<RedisProps>) =>
      fixture.merge(what, (chart) => [old(chart), new Redis(chart, 'db', { ...SERVER, ...props })]);
    await fixture.certify(old);
    await fixture.merge('the old server', old);
    await fixture.whenReady('old');
    await fixture.shell('old-0', CLI, [], FILL);
    await fixture.shell(
      'old-1',
      'redis-cli --tls --insecure -h old-primary --name shop blpop jobs 0 > /dev/null 2>&1 &',
    );

    const source = { host: 'old-primary', credentials, caSecretName: 'old-tls' };
    await merge('the new server', { restoreFrom: RestoreSource.fromServer(source) });
    await fixture.whenWaiting('db-0', 'fetch-backup', /could write.*\na client from \S+\n/);
    const id = /^id=(\d+) .* name=shop /m.exec(await fixture.shell('old-0', `${CLI} client list`))![1];
    await fixture.shell('old-0', `${CLI} client unblock ${id}`);
    await expectData(fixture);

    await fixture.loseDisks('db-0');
    await fixture.whenWaiting('db-0', 'fetch-backup', /already had data[^]*set restoreAttempt: 2/);
    await merge('restoreFrom is removed', {});
    await fixture.whenWaiting('db-0', 'redis', /already had data/);
    await fixture.until(
      'the receipt to be pruned',
      async () => (await fixture.get('persistentvolumeclaims')).items.length === 3,
    );

    await fixture.shell(
      'old-0',
      `${CLI} acl setuser reader on '>reader' '~*' +@read +info +select +client\\|list +function\\|dump`,
    );
    await createSecret(context, 'reader', { password: 'reader' });
    const login = { user: 'reader', credentials: Credentials.fromSecretName('reader') };
    await merge('a user that may only read', { restoreFrom: RestoreSource.fromServer({ ...source, ...login }) });
    await expectData(fixture);
    match(await fixture.log(await fixture.restorePod(), 'copy'), /copied one by one/);
  },
};
