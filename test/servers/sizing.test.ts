import { Lazy, Size } from 'cdk8s';
import { ServerName, renderedServer, warningsOf } from './every-class';
import { compare } from '../../src/diff/pipeline/compare';

const limited = (mebibytes: number) => ({ resources: { memory: { limit: Size.mebibytes(mebibytes) } } });
const warningsWithId = (id: string, name: ServerName, props: object) =>
  warningsOf(name, props)
    .filter((line) => line.startsWith(`${id}: `))
    .map((line) => line.slice(id.length + 2));

describe('the size of the write-ahead log of Postgres', () => {
  const about = (mebibytes: number, settings: object = {}, props: object = {}) =>
    warningsWithId('server-wal-size', 'Postgres', { storage: Size.mebibytes(mebibytes), settings, ...props });

  test('a large value on a small volume gets a warning with the value to set', () => {
    expect(about(1024, { max_wal_size: '1GB' })).toEqual([
      'settings["max_wal_size"]: 1GB lets the write-ahead log take more than a quarter of the volume of 1024Mi, ' +
        'so a large import can fill the volume, after which the server does not start until the volume has grown; ' +
        "write max_wal_size: '128MB' in settings, which restarts the pods",
    ]);
  });

  test.each<[number, object, string]>([
    [4095, { max_wal_size: '1GB' }, '511MB'],
    [20480, { max_wal_size: '32GB' }, '2560MB'],
    [1024, { MAX_WAL_SIZE: '257' }, '128MB'],
    [1024, { max_wal_size: '0.5 GB' }, '128MB'],
    [100, { max_wal_size: '1GB' }, '32MB'],
  ])('a volume of %i MiB with %j is advised %s, which then gets no warning', (volume, settings, advised) => {
    expect(about(volume, settings)).toEqual([expect.stringContaining(`write max_wal_size: '${advised}'`)]);
    expect(about(volume, { max_wal_size: advised })).toEqual([]);
  });

  test.each<[string, number, object, object?]>([
    ['the default, which the start script fits to the volume,', 1024, {}],
    ['exactly a quarter', 1024, { max_wal_size: '256MB' }],
    ['a placeholder', 1024, { max_wal_size: '${WAL}' }],
    ['a value that has a warning of its own', 1024, { max_wal_size: '1Gi' }],
    ['a volume that has grown', 1024, { max_wal_size: '1GB' }, { growTo: Size.gibibytes(4) }],
  ])('%s gets no warning', (_, volume, settings, props = {}) => {
    expect(about(volume, settings, props)).toEqual([]);
  });
});

describe('the memory limit of a SQL server', () => {
  const about = (name: ServerName, limit: number, settings: object = {}) =>
    warningsWithId('server-memory-limit', name, { ...limited(limit), settings });

  test('a limit that the defaults can exceed gets a warning with both ways out', () => {
    expect(about('Postgres', 256)).toEqual([
      'resources.memory.limit: with 128 MiB for shared_buffers and up to 100 connections, Postgres can use about 510 MiB, ' +
        'so it may be killed (OOMKilled) under load with the limit of 256Mi; raise the limit to 512Mi; ' +
        "or write max_connections: '27' in settings, if your clients need fewer connections than that",
    ]);
    expect(about('Postgres', 256, { max_connections: '27' })).toEqual([]);
  });

  test('MySQL is not advised fewer connections, and they do not end its warning about 640Mi', () => {
    expect(about('MySql', 704)).toEqual([expect.stringMatching(/raise the limit to 768Mi$/)]);
    expect(about('MySql', 640, { max_connections: '32' })).toHaveLength(1);
  });

  test('fewer connections are not advised if hardly any would fit', () => {
    expect(about('Postgres', 192)).toEqual([expect.stringMatching(/raise the limit to 512Mi$/)]);
  });

  test.each<[ServerName, number, object, number]>([
    ['Postgres', 128, {}, 512],
    ['Postgres', 1024, { shared_buffers: '900MB', max_connections: '500' }, 2688],
    ['Postgres', 512, { shared_buffers: '32768' }, 640],
    ['MariaDb', 256, {}, 448],
    ['MariaDb', 1024, { innodb_buffer_pool_size: '900M' }, 1216],
    ['MariaDb', 1024, { 'innodb-buffer-pool-size': '943718400' }, 1216],
    ['MySql', 512, {}, 768],
    ['Postgres', 1024, { SHARED_BUFFERS: '900MB' }, 1344],
    ['Postgres', 512, { shared_buffers: '.5GB' }, 896],
    ['Postgres', 1024, { shared_buffers: '0x40000' }, 2432],
    ['MariaDb', 1024, { 'loose-innodb-buffer-pool-size': '900M' }, 1216],
  ])('%s with %i MiB and %j is advised %i MiB, which then gets no warning', (name, limit, settings, advised) => {
    expect(about(name, limit, settings)).toEqual([expect.stringContaining(`raise the limit to ${advised}Mi`)]);
    expect(about(name, advised, settings)).toEqual([]);
  });

  test.each<[string, ServerName, number, object]>([
    ['a quarter of the limit as its cache', 'Postgres', 1024, { shared_buffers: '256MB' }],
    ['a smaller cache and few connections', 'Postgres', 128, { shared_buffers: '16MB', max_connections: '20' }],
    ['a cache that memory-fits-limit reports', 'Postgres', 1024, { shared_buffers: '1GB' }],
    ['a placeholder for its cache', 'MariaDb', 256, { innodb_buffer_pool_size: '${POOL}' }],
    ['a placeholder for its connections', 'Postgres', 256, { max_connections: '${CONNECTIONS}' }],
    ['a limit that equals the default request', 'MySql', 1024, {}],
  ])('a server with %s gets no warning', (_, name, limit, settings) => {
    expect(about(name, limit, settings)).toEqual([]);
  });

  describe('with a cache that fills the limit by itself', () => {
    const warnings = (name: ServerName, limit: number, settings: object) =>
      renderedServer(name, { ...limited(limit), settings })
        .server.workload.findings.filter(({ ruleId }) => ['memory-fits-limit', 'server-memory-limit'].includes(ruleId))
        .map(({ message, fix }) => `${message}; ${fix}`);

    test.each<[ServerName, number, string, string, number, number]>([
      ['Postgres', 512, 'shared_buffers', 'MB', 130, 1024],
      ['Postgres', 1024, 'SHARED_BUFFERS', 'MB', 512, 2048],
      ['MariaDb', 512, 'innodb_buffer_pool_size', 'M', 204, 1024],
      ['MariaDb', 1024, 'loose-innodb-buffer-pool-size', 'M', 512, 2048],
      ['MySql', 1024, 'innodb_buffer_pool_size', 'M', 390, 2048],
    ])(
      '%s with %i MiB for %s gets one warning, which either way out ends',
      (name, size, setting, unit, cache, limit) => {
        expect(warnings(name, size, { [setting]: `${size}${unit}` })).toEqual([
          expect.stringContaining(`lower it to about ${cache} MiB, or raise the limit to ${limit}Mi`),
        ]);
        expect(warnings(name, size, { [setting]: `${cache}${unit}` })).toEqual([]);
        expect(warnings(name, limit, { [setting]: `${size}${unit}` })).toEqual([]);
      },
    );

    test.each<[ServerName, number, object, string]>([
      [
        'Postgres',
        256,
        { shared_buffers: '256MB', max_connections: '20' },
        'lower it to about 128 MiB, or raise the limit to 512Mi',
      ],
      [
        'Postgres',
        1024,
        { shared_buffers: '1GB', MAX_CONNECTIONS: '200' },
        'lower it to about 292 MiB, or raise the limit to 2048Mi',
      ],
      ['Postgres', 1024, { shared_buffers: '1GB', max_connections: '500' }, 'that much; raise the limit to 2806Mi'],
      [
        'MariaDb',
        1024,
        { innodb_buffer_pool_size: '1G', max_connections: '2000' },
        'lower it to about 254 MiB, or raise the limit to 2048Mi',
      ],
      [
        'MySql',
        1024,
        { innodb_buffer_pool_size: '1G', max_connections: '${CLIENTS}' },
        'lower it to about 390 MiB, or raise the limit to 2048Mi',
      ],
    ])('%s with %i MiB and %j is advised to leave room for its connections', (name, limit, settings, advice) => {
      expect(warnings(name, limit, settings)).toEqual([expect.stringContaining(advice)]);
    });

    test('a smaller cache is not advised if the server needs the whole limit without one', () => {
      const settings = { innodb_buffer_pool_size: '512M' };
      expect(warnings('MySql', 512, settings)).toEqual([
        expect.stringContaining('that much; raise the limit to 1146Mi'),
      ]);
      expect(warnings('MySql', 1146, settings)).toEqual([]);
    });
  });

  test('a server without a limit gets no warning', () => {
    const resources = { memory: { request: Size.mebibytes(64) } };
    expect(warningsWithId('server-memory-limit', 'Postgres', { resources })).toEqual([]);
  });
});

describe('the memory limit of a Redis without backups', () => {
  const about = (name: ServerName, settings: object) =>
    warningsWithId('server-memory-limit', name, { ...limited(256), settings });

  test.each<ServerName>(['Redis', 'Valkey'])('%s without maxmemory is told what a full server does', (name) => {
    expect(about(name, {})).toEqual([
      'settings["maxmemory"]: without maxmemory, the data can grow to the memory limit of 256Mi, and the server is then killed (OOMKilled) again and again; ' +
        "write maxmemory: '128mb' and 'maxmemory-clients': '25%' in settings, if the data fits into that " +
        '(a full server refuses writes, because its maxmemory-policy is noeviction)',
    ]);
  });

  test.each<ServerName>(['Redis', 'Valkey'])('%s with a maxmemory above half of it gets a warning', (name) => {
    expect(about(name, { 'maxmemory': '192mb', 'maxmemory-clients': '25%' })).toEqual([
      'settings["maxmemory"]: 192mb is more than half of the memory limit of 256Mi, and a rewrite of the append-only file can double the memory use ' +
        'while clients write, so the server may be killed (OOMKilled) under load; raise the limit to 384Mi; ' +
        "or write maxmemory: '128mb' in settings, if the data fits into that (a full server refuses writes, because its maxmemory-policy is noeviction)",
    ]);
    expect(warningsWithId('server-memory-limit', name, { ...limited(384), settings: { maxmemory: '192mb' } })).toEqual(
      [],
    );
  });

  test.each([
    ['129mb', 'server-memory-limit'],
    ['240mb', 'server-memory-limit'],
    ['250m', 'memory-fits-limit'],
    ['256mb', 'memory-fits-limit'],
  ])('a maxmemory of %s gets only the warning %s', (maxmemory, id) => {
    const { findings } = renderedServer('Redis', { ...limited(256), settings: { maxmemory } }).server.workload;
    expect(findings.map(({ ruleId }) => ruleId).filter((each) => each.includes('memory'))).toEqual([id]);
  });

  test('the advice respects the policy and the limit for clients that the user has set', () => {
    expect(about('Redis', { 'maxmemory-policy': 'allkeys-lru', 'maxmemory-clients': '10%' })).toEqual([
      expect.stringContaining(
        "write maxmemory: '128mb' in settings, if the data fits into that (a full server evicts keys as its maxmemory-policy allows)",
      ),
    ]);
  });

  test('the advice does not guess what a placeholder for the policy stands for', () => {
    expect(about('Redis', { 'maxmemory-policy': '${POLICY}' })).toEqual([
      expect.stringContaining('(a full server refuses writes if its maxmemory-policy is noeviction)'),
    ]);
  });

  test('a limit that is not a Size fails as it does for Postgres', () => {
    const resources = { memory: { limit: Lazy.any({ produce: () => Size.mebibytes(256) }) } };
    expect(() => renderedServer('Postgres', { resources })).toThrow('expected a Size');
    expect(() => renderedServer('Redis', { resources })).toThrow('expected a Size');
  });

  test.each(['128mb', '${SIZE}'])('a maxmemory of %s gets no warning', (maxmemory) => {
    expect(about('Redis', { maxmemory })).toEqual([]);
  });

  test('diff links to the steps if the limit and maxmemory are halved together', () => {
    const sized = (limit: number) =>
      renderedServer('Redis', { ...limited(limit), settings: { maxmemory: `${limit / 2}mb` } }).objects;
    const hazards = compare(sized(512), sized(256), { minor: 37 }).changes.filter(({ effect }) => effect === 'hazard');
    expect(hazards).toMatchObject([
      {
        ruleId: 'diff-memory-lowered',
        message: expect.stringContaining(
          'Redis: the new memory limit of 256Mi has no room for the old maxmemory of 256mb',
        ),
        page: expect.stringMatching(/software\/redis\.md#lower-the-memory-limit$/),
      },
    ]);
  });
});

describe('the binary logs of MariaDB', () => {
  const LOG = { 'log-bin': 'binlog' };
  const ALONE = { ...LOG, 'slave-connections-needed-for-purge': '0' };
  const about = (settings: object, version = '11.8.8') =>
    warningsWithId('server-binary-logs-kept', 'MariaDb', { settings, version });

  test.each([LOG, { ...LOG, 'binlog-expire-logs-seconds': '3600' }, { 'log-bin': 'OFF' }])(
    'with %j, the warning says that the server waits for a replica',
    (settings) => {
      expect(about(settings)).toEqual([
        'settings["log-bin"]: the binary logs grow until the volume is full, because MariaDB removes no log until a replica has read it; ' +
          "write 'slave-connections-needed-for-purge': '0' (or '1' if a replica reads the logs) in settings, after which the server deletes the expired logs",
      ]);
    },
  );

  test.each<[object, string, string]>([
    [{ ...ALONE, binlog_expire_logs_seconds: '0' }, '11.8.8', "'binlog_expire_logs_seconds': '604800'"],
    [{ ...ALONE, 'expire-logs-days': '0', 'max-binlog-total-size': '0' }, '11.8.8', "'expire-logs-days': '7'"],
    [{ ...ALONE, 'expire-logs-days': '0', 'max-binlog-total-size': '0G' }, '11.8.8', "'expire-logs-days': '7'"],
    [ALONE, '11.8.8-ubi9', "'binlog-expire-logs-seconds': '604800'"],
  ])('with %j on %s, the warning asks for the expiry %s', (settings, version, expiry) => {
    expect(about(settings, version)).toEqual([
      expect.stringContaining(`because they have no expiry; write ${expiry} in settings`),
    ]);
  });

  test.each([
    {},
    { 'skip-log-bin': '1' },
    ALONE,
    { log_bin: 'binlog', slave_connections_needed_for_purge: '1' },
    { ...ALONE, 'expire-logs-days': '0', 'max-binlog-total-size': '4G' },
  ])('the settings %j get no warning', (settings) => {
    expect(about(settings)).toEqual([]);
  });
});
