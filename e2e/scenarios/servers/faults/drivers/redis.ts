import { deepStrictEqual, doesNotMatch, match, notStrictEqual, ok, rejects, strictEqual } from 'assert';
import { appendFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import * as kplus from 'cdk8s-plus-28';
import { withOneMember } from './single';
import { Credentials, Redis, RedisEngine, RestoreSource, StatefulWorkload } from '../../../../../src';
import { LAST_RELEASE } from '../../../../package/release/releases';
import { wordsIn } from '../../../support/ledger';
import { cordon, uncordon } from '../../../support/nodes';
import { EARLIER_VERSIONS, VERSIONS, exporterImage, serverImage } from '../../redis/images';
import {
  ASKS_FOR_DECISION,
  continueFromNewest,
  ask,
  newerReturns,
  olderPromoted,
  olderThanFlush,
  rollBackWhileStopped,
} from '../../redis/older-disks';
import { parseInfo } from '../../redis/redis';
import { appendZeros, newestFile } from '../disks';
import { everySecond } from '../driver';
import { crash } from '../faults';
import { overlapPods } from '../force-delete';
import { lostPackets } from '../lost-packets';
import { migration, switchSecurity } from '../migration';
import { Driver, Fault, PATIENCE, TestBed } from '../test-bed';
import { plainRedis } from './plain-redis';
import { withOnlyFaults } from './selections';
import { softwareWorkload } from '../../../support/software-workload';

/** The command with which the client pod connects. Valkey's image also has a program named redis-cli. */
const CLI =
  'env ${REDIS_PASSWORD:+"REDISCLI_AUTH=$REDIS_PASSWORD"} timeout 20 redis-cli -e ${REDIS_CA_FILE:+--tls --cacert $REDIS_CA_FILE}';
const PRIMARY_BY_SENTINEL = `${CLI} -h "$REDIS_SENTINEL_HOST" -p "$REDIS_SENTINEL_PORT" sentinel get-master-addr-by-name "$REDIS_MASTER_NAME" | head -n 1`;
const writeTo = (host: string) => everySecond(`[ "$(${CLI} -h "${host}" -p "$REDIS_PORT" sadd numbers $n)" = 1 ]`);

/** Request as much CPU as the other servers do, or Redis gets almost none on a busy machine. */
const RESOURCES = { cpu: { request: kplus.Cpu.millis(500) } };

/** If the primary loses its disk, the writes that no replica has received are lost with it. */
const DISK_LOSSES = { 'empty-first': 1, 'empty-cold': 1, 'older-disk': 1, 'older-disk-cold': 1 };

const AFTER_OLDER_DISK = { 'older-disk': continueFromNewest, 'older-disk-cold': continueFromNewest };

/** The files that a killed rewrite or copy leaves. */
async function temporaryFiles(testBed: TestBed, ordinal: number): Promise<string[]> {
  return readdirSync(await testBed.folderOf(testBed.claimOf(ordinal))).filter((name) => name.startsWith('temp-'));
}

const killedRewrite: Fault = {
  name: 'killed-rewrite',
  title: 'the primary is killed while it rewrites its log, and the unfinished file is removed',
  run: async (testBed) => {
    const primary = await testBed.leader();
    // With this delay, each key takes a minute to write, so the rewrite is still running when it is killed.
    await ask(testBed, primary.name, 'config', 'set', 'rdb-key-save-delay', '60000000');
    await ask(testBed, primary.name, 'bgrewriteaof');
    await testBed.until(
      'the rewrite to begin',
      async () => (await temporaryFiles(testBed, primary.ordinal)).length > 0,
    );
    await crash(testBed, 'kill-leader', [primary]);
    await testBed.verify();
    deepStrictEqual(await temporaryFiles(testBed, primary.ordinal), []);
  },
};

const forceDeletedRewrite: Fault = {
  name: 'force-delete-rewrite',
  title: 'the pod of the primary is deleted with `--force` while it rewrites its log',
  run: async (testBed) => {
    const primary = await testBed.leader();
    // With this delay, each key takes 20 s to write, so the rewrite can continue as soon as the server wakes up.
    await ask(testBed, primary.name, 'config', 'set', 'rdb-key-save-delay', '20000000');
    await ask(testBed, primary.name, 'bgrewriteaof');
    const files = () => temporaryFiles(testBed, primary.ordinal);
    await testBed.until('the rewrite to begin', async () => (await files()).length > 0);
    await overlapPods(testBed, primary, async () => {
      strictEqual((await files()).length, 1, 'the file of the rewrite is gone while the old server has the volume');
      await rejects(
        testBed.context.exec(primary.name, ['/scripts/recover.sh', '--roll-back']),
        /Another pod still uses the volume/,
      );
    });
    deepStrictEqual(await files(), []);
  },
};

const unansweredReplicas = lostPackets((testBed, primary) =>
  ask(testBed, primary, 'client', 'kill', 'type', 'replica'),
);

export function replicated(engine: RedisEngine, title: string, version = VERSIONS[engine]): Driver {
  const earlier = EARLIER_VERSIONS[engine];
  return {
    id: engine,
    title,
    page: 'redis.md',
    name: 'redis',
    images: () => [serverImage(engine, version), exporterImage()],
    hasBackups: true,
    restoresItself: true,
    runsAloneInCopy: true,
    writer: writeTo('$REDIS_HOST'),
    tls: { ports: [6379] },
    metrics: [/^redis_up 1$/m, /^redis_db_keys\{db="db0"\} [12]$/m],
    halfWay: /has an empty disk|Waiting for a majority|is starting/,
    mayLose: DISK_LOSSES,
    earlierPatch: { version: earlier, images: () => [serverImage(engine, earlier)] },
    refusedSettings: { maxmemory: '1Gi' },
    olderDisk: {
      asks: ASKS_FOR_DECISION,
      values: (testBed, ordinal) => ({ OLDER: testBed.podName(ordinal) }),
    },
    after: AFTER_OLDER_DISK,
    faults: [unansweredReplicas, newerReturns, olderThanFlush, killedRewrite, forceDeletedRewrite],
    tearLog: (folder) => appendZeros(newestFile(folder, /^appendonlydir\/.*\.incr\.aof$/)),
    writeMuch: async (testBed) =>
      ask(testBed, (await testBed.leader()).name, 'eval', "redis.call('set', 'filler', string.rep('x', 500000))", '0'),
    declare: (chart, name, props, library) =>
      new library.Redis(chart, name, { version, ...props, engine, resources: RESOURCES }),
    read: async (testBed, pod) => wordsIn(await ask(testBed, pod, 'smembers', 'numbers')),
    version: async (testBed) =>
      /v=(\S+)/.exec(await testBed.context.exec(testBed.podName(), [`${engine}-server`, '--version']))![1],
    refusesStrangers: async (testBed) => {
      for (const { hostname, port } of [(testBed.server as Redis).endpoint, (testBed.server as Redis).readEndpoint]) {
        match(
          await testBed.inClient(`redis-cli --tls --cacert $REDIS_CA_FILE -h ${hostname} -p ${port} ping`),
          /^NOAUTH/,
        );
        match(
          await testBed.inClient(`redis-cli -h ${hostname} -p ${port} ping 2>&1 || true`),
          /reset by peer|closed the connection|I\/O error/,
        );
      }
    },
    discardLog: async (testBed) => {
      const { name } = await testBed.leader();
      const offset = async (field: string) => Number(parseInfo(await ask(testBed, name, 'info', 'replication'))[field]);
      const needed = await offset('master_repl_offset');
      await ask(testBed, name, '-r', '30', 'eval', "redis.call('set', 'filler', string.rep('x', 500000))", '0');
      await testBed.until(
        'the backlog to move on',
        async () => (await offset('repl_backlog_first_byte_offset')) > needed,
      );
    },
    breakReplication: async (testBed, pod) => {
      await ask(testBed, pod, 'config', 'set', 'masterauth', 'wrong');
      await ask(testBed, pod, 'client', 'kill', 'type', 'master');
    },
    afterDiskLoss: async (testBed, ordinal) => {
      if (!(await testBed.waitsForHelp(ordinal, /recover\.sh MEMBER/))) return;
      const donor = testBed.ordinals.find((other) => other !== ordinal);
      await testBed.runPage('recover', { EMPTY: testBed.podName(ordinal), DONOR: testBed.podName(donor) });
      testBed.notes.add('by the steps of the page');
    },
  };
}

const failover: Fault = {
  name: 'failover',
  title: 'the primary stays down until a replica takes over, and then returns as a replica',
  run: async (testBed) => {
    const { context } = testBed;
    const old = await testBed.leader();
    await cordon(context, old.node);
    await testBed.risking('failover', async () => {
      await testBed.kill(old);
      await context.client.delete(context.path(`pods/${old.name}`), { gracePeriodSeconds: 1 });
    });
    await testBed.writer.whenWriting(PATIENCE);
    await uncordon(context, old.node);
    await testBed.verify();
    notStrictEqual((await testBed.leader()).name, old.name);
    // A server marks each line with its role: M for a primary, S for a replica.
    const log = await testBed.log(old.name);
    match(log, /^\d+:S /m);
    doesNotMatch(log, /^\d+:M /m, 'the old primary was a primary again');
  },
};

const foreignDisk: Fault = {
  name: 'foreign-disk',
  title: 'all members start with the Sentinel configuration of another server, as after a restore from its snapshots',
  // In a new server the first member is the primary, as after such a restore.
  fresh: true,
  run: async (testBed) => {
    await testBed.create();
    await testBed.verify();
    const file = `sentinel myid ${'0'.repeat(40)}\nsentinel monitor other other-0-peer 6379 2\n`;
    await testBed.stopAll();
    for (const {
      claims: [claim],
    } of testBed.set.identity.pods) {
      writeFileSync(join(await testBed.folderOf(claim), 'sentinel.conf'), file);
    }
    await testBed.apply();
  },
};

const addPassword: Fault = {
  name: 'add-password',
  title: 'a password is added, and removed again',
  fresh: true,
  run: async (testBed) => {
    await testBed.create({ credentials: Credentials.none('until now') });
    await testBed.verify();
    await switchSecurity(testBed, { credentials: Credentials.fromSecretName('redis-password') });
    await testBed.driver.refusesStrangers(testBed);
    await switchSecurity(testBed, { credentials: Credentials.none('as before') });
  },
};

const backupOfReplica: Fault = {
  name: 'backup-of-replica',
  title: 'a backup reads from a replica, so that the Sentinels do not mistake it for a member',
  run: async (testBed) => {
    const [primary, replica] = [await testBed.leader(), await testBed.follower()];
    const downloads = async () => parseInfo(await ask(testBed, primary.name, 'info', 'stats')).sync_full;
    const before = await downloads();
    const backup = `BACKUP_FILE=/run/redis/backup.rdb /scripts/backup.sh ${primary.address}`;
    match(await testBed.context.exec(replica.name, ['sh', '-c', backup], 120), /RDB looks OK/);
    strictEqual(await downloads(), before);

    // Add the line that the backups of earlier releases have left in sentinel.conf.
    await testBed.stopAll();
    for (const ordinal of testBed.ordinals) {
      const file = join(await testBed.folderOf(testBed.claimOf(ordinal)), 'sentinel.conf');
      appendFileSync(file, '\nsentinel known-replica redis 127.0.0.1 0\n');
    }
    await testBed.apply();
    await testBed.verify();
    match(await testBed.inClient(`${CLI} -h $REDIS_SENTINEL_HOST -p 26379 sentinel master redis`), /^num-slaves\n2$/m);
  },
};

/** Redis counts the 10 s of `min-replicas-max-lag` in whole seconds, and checks them once a second. */
const SECONDS_WRITABLE_ALONE = 12;

/** The writes that only the old primary has are those that the page says are lost. */
async function checkCutOffPrimary(testBed: TestBed, ordinal: number): Promise<void> {
  const { driver, writer } = testBed;
  strictEqual((await testBed.set.pod(ordinal)).ready, false, 'the primary that is cut off is still ready');
  const other = testBed.ordinals.find((member) => member !== ordinal);
  const received = new Set(await driver.read(testBed, testBed.podName(other)));
  const lost = (await driver.read(testBed, testBed.podName(ordinal))).filter((number) => !received.has(number));
  const times = lost.flatMap((number) => writer.confirmed.get(number) ?? []);
  ok(times.length > 0, 'the primary that is cut off has confirmed no write of its own');
  const seconds = (Math.max(...times) - Math.min(...times)) / 1000;
  ok(seconds <= SECONDS_WRITABLE_ALONE, `the primary that is cut off has confirmed writes for ${seconds} s`);
  for (const number of lost) writer.confirmed.delete(number);
  testBed.notes.add('loses the writes that the old primary takes, for about 10 s');
}

async function assertSentinelWaits(testBed: TestBed, ordinal: number): Promise<void> {
  match(await testBed.log(testBed.podName(ordinal)), /^Waiting for the lock \/data\/\.sentinel\.lock\./m);
}

export function withSentinel(engine: RedisEngine, title: string, version = VERSIONS[engine]): Driver {
  return {
    ...replicated(engine, title, version),
    id: `${engine}-sentinel`,
    writer: writeTo(`$(${PRIMARY_BY_SENTINEL})`),
    mayLose: {
      ...DISK_LOSSES,
      'kill-leader': 1,
      'failover': 1,
      'zeros': 1,
      'frozen': 1,
      'force-delete': 1,
    },
    after: { ...AFTER_OLDER_DISK, 'partition': checkCutOffPrimary, 'force-delete': assertSentinelWaits },
    tls: { ports: [6379, 26379] },
    skip: { 'stale-names': 'each member has its own Service, whose address stays the same when the pod is replaced' },
    faults: [
      unansweredReplicas,
      rollBackWhileStopped,
      newerReturns,
      olderPromoted,
      failover,
      foreignDisk,
      addPassword,
      backupOfReplica,
    ],
    declare: (chart, name, props, library) =>
      new library.Redis(chart, name, {
        version,
        ...props,
        engine,
        resources: RESOURCES,
        sentinel: {},
      }),
    leader: (testBed) =>
      testBed
        .until(
          'the Sentinels to name a primary',
          async () => /^redis-(\d+)-peer/.exec(await testBed.inClient(PRIMARY_BY_SENTINEL))?.[1],
        )
        .then(Number),
    scale: async (testBed, replicas) => {
      const shrinks = replicas < testBed.props.replicas;
      await testBed.apply({ replicas });
      if (!shrinks) return;
      await testBed.verify();
      await testBed.runPage('forget-members');
      match(
        await testBed.inClient(`${CLI} -h $REDIS_SENTINEL_HOST -p 26379 sentinel master redis`),
        /^num-other-sentinels\n2$/m,
      );
    },
  };
}

const redis = replicated(RedisEngine.REDIS, 'Redis');

const emptiedBackup: Fault = {
  name: 'emptied-backup',
  title: 'all keys are flushed while backups continue, and the last good backup is kept and restored',
  fresh: true,
  run: async (testBed) => {
    await testBed.create();
    await testBed.verify();
    const primary = testBed.podName();
    // Add more data, because a backup of the numbers alone is hardly larger than an empty one.
    await ask(testBed, primary, 'eval', "for n = 1, 1000 do redis.call('sadd', 'stock', 'item' .. n) end", '0');
    const saved = Date.now();
    await testBed.runPage('backup');
    await ask(testBed, primary, 'flushall');
    await testBed.runPage('backup');
    const file = /^(\S+) stays/m.exec(await testBed.runPage('backup'))?.[1];
    ok(file, 'the log of prune names no backup that stays');
    await testBed.destroy();
    testBed.writer.forgetSince(saved);
    await testBed.apply({ restoreFrom: RestoreSource.fromClaim('redis-backup', file) });
    await testBed.verify();
    match(await ask(testBed, primary, 'scard', 'stock'), /^1000$/m);
    await testBed.apply({ restoreFrom: undefined });
  },
};

const appendOnlyLog: Fault = {
  name: 'append-only-log',
  title: 'the append-only log is turned on, and the primary crashes',
  run: async (testBed) => {
    match(await testBed.runPage('append-only-log'), /(OK\s+aof_enabled:1\s+aof_last_bgrewrite_status:ok\s+){3}/);
    await testBed.apply({ settings: { appendonly: 'yes' } });
    await testBed.verify();
    await crash(testBed, 'kill-leader', [await testBed.leader()]);
  },
};

/** The driver's methods for a workload without our scripts. */
function withoutClass(declare: (...args: Parameters<Driver['declare']>) => StatefulWorkload): Partial<Driver> {
  return {
    read: async ({ context }, pod) => wordsIn(await context.exec(pod, ['redis-cli', '-e', 'smembers', 'numbers'])),
    declare: (chart, name, props, library) => {
      const workload = declare(chart, name, props, library);
      const connect = ({ containers: [{ env }] }: kplus.AbstractPod) => {
        env.addVariable('REDIS_HOST', kplus.EnvValue.fromValue(workload.fqdn(0)));
        env.addVariable('REDIS_PORT', kplus.EnvValue.fromValue('6379'));
        env.addVariable('REDIS_PASSWORD', props.credentials.password!);
      };
      return { workload, connect, tlsNames: () => [name] };
    },
  };
}

const softwareRedis = withoutClass((chart, name, { replicas, storage }) => {
  const server = { image: `redis:${VERSIONS.redis}`, passwordSecret: `${name}-password`, claim: { storage } };
  return softwareWorkload(chart, name, 'redis', { replicas, server });
});

/** It loses data, which shows that the suite can fail. */
const control: Driver = {
  ...redis,
  ...withoutClass(plainRedis),
  id: 'plain-redis',
  title: 'Redis without the class',
  control: true,
  losesWritesIn: ['empty-first', 'kill-leader'],
  faults: [appendOnlyLog],
};

const withOwnFaults: Driver = {
  ...redis,
  faults: [...redis.faults!, migration({ from: softwareRedis }), addPassword, emptiedBackup],
};

/** The faults whose result depends on the engine's files, replication, TLS, passwords or settings. */
const VALKEY_FAULTS = [
  'access',
  'renewal',
  'empty-first',
  'kill-all',
  'broken-replica',
  'change-password',
  'older-disk-cold',
  'zeros',
  'disk-full',
  'restore',
  'refused-setting',
  'patch-update',
  'killed-rewrite',
  `from-${LAST_RELEASE}`,
];

export const REDIS_DRIVERS: readonly Driver[] = [
  withOwnFaults,
  withSentinel(RedisEngine.REDIS, 'Redis with Sentinel'),
  withOnlyFaults(
    replicated(RedisEngine.VALKEY, 'Valkey'),
    VALKEY_FAULTS,
    'Valkey has the scripts of Redis, which meets this fault',
  ),
  withOneMember({
    ...withOwnFaults,
    skip: {
      'first-start': 'the first start takes less than a second, which is too short for the test to interrupt it',
    },
  }),
  control,
];
