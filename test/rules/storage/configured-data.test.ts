import { type Sketch, manifestsOf } from '../../../e2e/linter/startup/cases';
import { ManifestDiff } from '../../../src';
import { SOFTWARE } from '../../../src/facts';
import { dataSettingsOf } from '../../../src/facts/catalogs/data-settings';
import { withPresumedImages } from '../../../src/model/objects/images/presumed-images';
import { unreadData } from '../../../src/model/paths/unread-data';
import { dataOffClaim } from '../../../src/rules/storage/data-off-claim';
import { findings } from '../harness';

const found = (sketch: Sketch) => findings(dataOffClaim, manifestsOf(sketch));
const about = (path: string, sketch: Sketch) =>
  found(sketch)
    .filter(({ message }) => message.includes(path))
    .map(({ severity }) => severity);

/** What a server needs before it stores anything. */
const WITH_STORAGE: Readonly<Record<string, string>> = {
  vault: 'storage "raft"',
  nats: '--jetstream',
  consul: 'agent -server',
};

/** One way to write a setting. Nested keys become a YAML file, which the reader takes like any other format. */
function written(name: string, isKey: boolean, path: string): Partial<Sketch> {
  if (!isKey) return name.startsWith('-') ? { args: [`${name}=${path}`] } : { env: { [name]: path } };
  return { files: { '/etc/server/server.conf': `${name.replace(/^\./, '')}: ${path}\n` } };
}

const EVERY_SETTING = SOFTWARE.filter(({ data }) => data).flatMap((software) =>
  dataSettingsOf(software).flatMap(({ settings = [], keys = [] }) =>
    [...settings, ...keys].map((name, i) => [software.id, name, i >= settings.length, software.images[0]] as const),
  ),
);

describe.each(EVERY_SETTING)('the setting of %s called %s (in a file: %s)', (id, name, isKey, image) => {
  const pointingTo = (path: string): Sketch => {
    const { env, ...rest } = written(name, isKey, path);
    return { image: `${image}:2.1.0`, claim: '/volume', ...rest, env: { MODE: WITH_STORAGE[id] ?? '', ...env } };
  };

  test('gets one warning if it misses the PVC, and none if it is on the PVC', () => {
    expect(about('/elsewhere', pointingTo('/elsewhere/part'))).toEqual(['warning']);
    expect(about('/volume/part', pointingTo('/volume/part'))).toEqual([]);
  });
});

const raft = (path: string, more: Partial<Sketch> = {}): Sketch => ({
  image: 'hashicorp/vault:1.20.4',
  command: ['vault', 'server', '-config=/vault/config/server.hcl'],
  claim: '/vault/data',
  files: { '/vault/config/server.hcl': `storage "raft" {\n  path = "${path}"\n}\n` },
  ...more,
});
const zooKeeper = (log: string, more: Partial<Sketch> = {}): Sketch => ({
  image: 'zookeeper:3.9.4',
  claim: '/data',
  files: { '/conf/zoo.cfg': `dataDir=/data/snapshots\ndataLogDir=${log}\n` },
  ...more,
});
const clickHouse = (xml: string): Sketch => ({
  image: 'clickhouse/clickhouse-server:25.8',
  claim: '/var/lib/clickhouse',
  files: { '/etc/clickhouse-server/config.d/paths.xml': `<clickhouse>\n${xml}\n</clickhouse>\n` },
});

describe('data-off-claim', () => {
  test("names Vault's Raft path, the PVC, and the way to move the data", () => {
    expect(found(raft('/vault/file'))).toMatchObject([
      {
        severity: 'warning',
        message: expect.stringContaining('path tells Vault to keep data in /vault/file, which is on no PVC'),
        fix: expect.stringContaining('set path to a path in /vault/data, where volume "data" is mounted'),
      },
    ]);
  });

  test.each<[string, Sketch, string]>([
    ['a VOLUME of the image hides the PVC', raft('/vault/file', { claim: '/vault' }), '/vault/file'],
    ['the image is a build of your own', raft('/raft', { image: 'example.com/secrets:1' }), '/raft'],
    [
      'a script copies the file before the start',
      raft('/raft', {
        command: [
          'sh',
          '-ec',
          'cp /vault/config/server.hcl /tmp/s.hcl; docker-entrypoint.sh vault server -config=/tmp/s.hcl',
        ],
      }),
      '/raft',
    ],
    ['the transaction log is on an emptyDir', zooKeeper('/log', { emptyDirs: ['/log'] }), '/log'],
    [
      'an image of Kafka starts ZooKeeper',
      zooKeeper('/log', { image: 'apache/kafka:3.9.0', command: ['bin/zookeeper-server-start.sh', '/conf/zoo.cfg'] }),
      '/log',
    ],
    ['the path of ClickHouse is in XML', clickHouse('<logger><level/></logger><path>/store/</path>'), '/store'],
    [
      'one directory of a list misses the PVC',
      {
        image: 'cassandra:5.0',
        claim: '/var/lib/cassandra',
        files: {
          '/etc/cassandra/cassandra.yaml': 'data_file_directories:\n  - /var/lib/cassandra/data\n  - /second\n',
        },
      },
      '/second',
    ],
    [
      'a second store misses the PVC',
      {
        image: 'cockroachdb/cockroach:v25.2.0',
        claim: '/one',
        args: ['start', '--store=/one', '--store=path=/two,size=1GB'],
      },
      '/two',
    ],
  ])('warns if %s', (_, sketch, path) => {
    expect(about(path, sketch)).toEqual(['warning']);
  });

  test('reads a file that only an init container mounts, and copies for the server', () => {
    const objects = manifestsOf(zooKeeper('/log', { emptyDirs: ['/shared'], init: 'cp /conf/zoo.cfg /shared/' }));
    const [server] = objects[0].spec.template.spec.containers;
    server.command = ['zkServer.sh', 'start-foreground', '/shared/zoo.cfg'];
    server.volumeMounts = server.volumeMounts.filter(({ mountPath }: any) => !mountPath.startsWith('/conf'));
    expect(findings(dataOffClaim, objects).map(({ message }) => message)).toEqual([
      expect.stringContaining('dataLogDir tells ZooKeeper to keep data in /log'),
    ]);
  });

  test.each<[string, Sketch]>([
    ['the path is on the PVC', raft('/vault/data/raft')],
    ['the PVC is inside the directory', raft('/raft', { claim: '/raft/raft' })],
    ['a script links the directory to the PVC', raft('/raft', { init: 'ln -s /vault/data /raft' })],
    [
      'the path is a key in Consul',
      raft('', { files: { '/vault/config/server.hcl': 'storage "consul" { path = "/v" }' } }),
    ],
    [
      'the path is a node in Keeper',
      clickHouse('<distributed_ddl><path>/clickhouse/task_queue/ddl</path></distributed_ddl>'),
    ],
    ['the container runs a client', zooKeeper('/log', { command: ['zkCli.sh'] })],
    [
      'only the prefix of Loki misses the PVC, and its parts do not',
      {
        image: 'grafana/loki:3.5.0',
        claim: '/data',
        args: ['-config.file=/etc/loki/loki.yaml'],
        files: { '/etc/loki/loki.yaml': 'common:\n  path_prefix: /tmp/loki\ningester:\n  wal:\n    dir: /data/wal\n' },
      },
    ],
  ])('does not warn if %s', (_, sketch) => {
    expect(found(sketch)).toEqual([]);
  });
});

describe('what cannot be read about the data of a known server', () => {
  const unread = (sketch: Sketch) => unreadData(withPresumedImages(manifestsOf(sketch)).sets[0]);
  const twoFiles = { '/conf/zoo.cfg': 'dataDir=/data\ndataLogDir=/data\n', '/conf/other.cfg': 'dataLogDir=/log\n' };

  test.each<[string, Sketch, string[]]>([
    ['everything is written out', raft('/vault/data'), []],
    ['a placeholder cannot lead off the PVC', raft('/vault/data/${HOSTNAME}'), []],
    ['the image has its default', { image: 'postgres:17.6', claim: '/var/lib/postgresql/data' }, []],
    ['a setting is a placeholder', raft('${RAFT_PATH}'), ['path of Vault']],
    ['two files disagree', zooKeeper('', { files: twoFiles }), ['dataLogDir of ZooKeeper']],
    [
      'the configuration is in a Secret',
      raft('', { files: {}, secret: { mountPath: '/vault/config' } }),
      ['a configuration file of Vault'],
    ],
    [
      'a script of the image starts it',
      { image: 'mongo:8.0', claim: '/data/db', command: ['/start.sh'], port: 27017 },
      ['the data directory of MongoDB'],
    ],
  ])('if %s', (_, sketch, expected) => {
    expect(unread(sketch)).toEqual(expected);
  });
});

describe('diff, given a setting for a part of the data,', () => {
  const mysql = (directory?: string) =>
    manifestsOf({
      image: 'mysql:8.4.2',
      claim: '/var/lib/mysql',
      args: directory === undefined ? [] : [`--innodb-log-group-home-dir=${directory}`],
    });
  const movesData = (from?: string, to?: string) =>
    new ManifestDiff()
      .compareObjects(mysql(from), mysql(to))
      .changes.some(({ ruleId }) => ruleId === 'diff-data-moved');

  test.each<[string | undefined, string, boolean]>([
    ['/var/lib/mysql/a', '/var/lib/mysql/b', true],
    [undefined, '/redo', true],
    [undefined, '/var/lib/mysql', false],
    ['/var/lib/mysql/a', '/var/lib/mysql/a/', false],
  ])('takes a change from %s to %s for moved data: %s', (from, to, expected) => {
    expect(movesData(from, to)).toBe(expected);
  });
});
