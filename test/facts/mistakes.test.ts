import { Check } from '../../src/check/engine/check';
import { validSet } from '../rules/harness';
import { sampledTest } from '../sample';

/** A set `db` of three pods. All other fields are those of its container. */
interface Setup {
  readonly env?: Record<string, string>;
  /** Where the claim is mounted. */
  readonly at?: string;
  /** Path and text of a file from a ConfigMap. */
  readonly file?: readonly [string, string];
  readonly change?: (s: ReturnType<typeof validSet>) => unknown;
  readonly [field: string]: unknown;
}

const FIELDS = Object.entries({ POD_NAME: 'metadata.name', NS: 'metadata.namespace', POD_IP: 'status.podIP' }).map(
  ([name, fieldPath]) => ({ name, valueFrom: { fieldRef: { fieldPath } } }),
);
const configMap = (data: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'conf', namespace: 'prod' },
  data,
});

/** What `check` says by one rule, with all rules at work. */
function found(rule: string, image: string, { env = {}, at = '/mnt', file, change, ...container }: Setup) {
  const s = validSet('db');
  Object.assign(s.container, {
    image,
    env: [...FIELDS, ...Object.entries(env).map(([name, value]) => ({ name, value }))],
    volumeMounts: [{ name: 'data', mountPath: at }],
    ...container,
  });
  if (file) {
    s.objects.push(configMap({ file: file[1] }));
    s.pod.volumes = [{ name: 'conf', configMap: { name: 'conf' } }];
    s.container.volumeMounts.push({ name: 'conf', mountPath: file[0], subPath: 'file' });
  }
  change?.(s);
  const check = new Check();
  check.add({ file: 'db.yaml', text: s.objects.map((object) => JSON.stringify(object)).join('\n---\n') });
  return check.run().findings.filter(({ ruleId }) => ruleId === rule);
}

const severity = (...given: Parameters<typeof found>) =>
  found(...given)
    .map((finding) => finding.severity)
    .join();
const members = (form: string, count = 3) => Array.from({ length: count }, (_, i) => form.replaceAll('%', `${i}`));
const http = (path: string) => ({ httpGet: { path, port: 80 } });
const tcp = (port: number) => ({ tcpSocket: { port } });
const sh = (script: string) => ['sh', '-c', script];
const exec = (script: string) => ({ exec: { command: sh(script) } });

const ES = 'docker.elastic.co/elasticsearch/elasticsearch:8.19.2';
const OPENSEARCH = 'opensearchproject/opensearch:3.1.0';
const COCKROACH = 'cockroachdb/cockroach:v25.4.2';
const ETCD = 'quay.io/coreos/etcd:v3.6.5';
const MINIO = 'minio/minio:RELEASE.2025-04-22T22-12-26Z';
const KEEPER = 'clickhouse/clickhouse-keeper:25.8';
const FOUNDERS = { 'cluster.initial_master_nodes': 'db-0,db-1,db-2', 'discovery.seed_hosts': 'db' };
const CLUSTER = { ETCD_INITIAL_CLUSTER: members('db-%=http://db-%.$(SERVICE):2380').join() };
const VOTERS = {
  KAFKA_CFG_PROCESS_ROLES: 'broker,controller',
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: members('%@db-%.db:9093').join(),
};
const ENSEMBLE = members('db-%.db:2888:3888').join(';');
const JOIN = 'exec /cockroach/cockroach start --insecure \\\n --join db-0.db,db-1.db';
const ROUTES = members('nats://db-%.db:6222').join();
const RABBIT = ['/etc/rabbitmq/rabbitmq.conf', 'cluster_formation.peer_discovery_backend = k8s'] as const;
const raft = (line = '') =>
  ['/vault/config/vault.hcl', `storage "raft" {\n  path = "/vault/data"\n  ${line}\n}`] as const;

describe.each<[string, string, Setup, object, object]>([
  [ES, 'error', { env: FOUNDERS }, http('/_cluster/health'), http('/_cluster/health?local=true')],
  [
    ES,
    'warning',
    { env: { 'discovery.seed_hosts': 'db' } },
    exec('curl -f localhost:9200/_cluster/health?wait_for_status=yellow'),
    tcp(9300),
  ],
  [
    OPENSEARCH,
    'error',
    {
      file: [
        '/usr/share/opensearch/config/opensearch.yml',
        'cluster.initial_cluster_manager_nodes:\n  - db-0\n  - db-1\n  - db-2',
      ],
    },
    http('/_cluster/health'),
    tcp(9200),
  ],
  [COCKROACH, 'warning', { command: sh(JOIN) }, http('/health?ready=1'), http('/health')],
  [ETCD, 'error', { env: CLUSTER }, http('/readyz'), http('/livez')],
  ['bitnami/etcd:3.5', 'error', { env: CLUSTER }, exec('/opt/bitnami/scripts/etcd/healthcheck.sh'), tcp(2380)],
  ['bitnamilegacy/kafka:3.9', 'error', { env: VOTERS }, tcp(9092), tcp(9093)],
  [
    'confluentinc/cp-zookeeper:7.6.1',
    'error',
    { env: { ZOOKEEPER_SERVERS: ENSEMBLE } },
    exec('echo srvr | nc localhost 2181 | grep Mode'),
    tcp(2181),
  ],
  [
    'rabbitmq:4.2',
    'warning',
    { file: RABBIT },
    exec('rabbitmq-diagnostics -q check_running'),
    exec('rabbitmq-diagnostics ping'),
  ],
  [
    'nats:2.12',
    'error',
    { args: ['-js', '--routes', ROUTES] },
    http('/healthz'),
    http('/healthz?js-enabled-only=true'),
  ],
  [
    'hashicorp/consul:1.21',
    'error',
    { args: ['agent', '-bootstrap-expect', '3'] },
    exec('curl localhost:8500/v1/status/leader | grep 8300'),
    tcp(8300),
  ],
])(
  'a startup deadlock of %s pods that need each other to become ready (severity: %s)',
  (image, expected, setup, readinessProbe, alone) => {
    const parallel = (published: boolean): Setup => ({
      ...setup,
      readinessProbe,
      change: ({ set, service }) => {
        set.spec.podManagementPolicy = 'Parallel';
        service.spec.publishNotReadyAddresses = published;
      },
    });
    test('is reported with OrderedReady, unless the readiness probe passes without peers', () => {
      expect(
        [{ ...setup, readinessProbe }, { ...setup, readinessProbe: alone }, parallel(true)].map((each) =>
          severity('ordered-ready-bootstrap-deadlock', image, each),
        ),
      ).toEqual([expected, '', '']);
    });
    test('is reported if their Service does not set publishNotReadyAddresses', () => {
      expect(
        [false, true].map((published) => severity('publish-not-ready-addresses', image, parallel(published))),
      ).toEqual([expected, '']);
    });
  },
);

describe('a probe that sends another request to the API of a cluster, with OrderedReady', () => {
  const FOUNDERS = { env: { 'cluster.initial_master_nodes': 'db-0,db-1,db-2' } };
  const CONSUL = { args: ['agent', '-server', '-bootstrap-expect=3'] };
  const OPENSEARCH = 'opensearchproject/opensearch:3.3.2';
  const get = (port: number, path: string, httpHeaders?: object[]) => ({ httpGet: { port, path, httpHeaders } });

  test.each<[string, object, string, Setup]>([
    [OPENSEARCH, exec('curl -fsk -u "$LOGIN" https://localhost:9200'), 'warning', FOUNDERS],
    [OPENSEARCH, exec('wget -qO- https://probe:$PASSWORD@localhost:9200/'), 'warning', FOUNDERS],
    [OPENSEARCH, get(9200, '/', [{ name: 'Authorization', value: 'Basic eDp5' }]), 'warning', FOUNDERS],
    [ES, get(9200, '/_cat/health'), 'warning', FOUNDERS],
    ['hashicorp/consul:1.21', get(8500, '/v1/catalog/nodes'), 'warning', CONSUL],
    [OPENSEARCH, exec('curl -sk -u "$LOGIN" https://localhost:9200'), '', FOUNDERS],
    [OPENSEARCH, exec('curl -fsk -u "$LOGIN" https://localhost:9200 || true'), '', FOUNDERS],
    [
      OPENSEARCH,
      exec('curl -fsk -u "$LOGIN" https://localhost:9200'),
      '',
      { env: { 'discovery.type': 'single-node' } },
    ],
    [OPENSEARCH, tcp(9200), '', FOUNDERS],
    [ES, exec('curl -f http://localhost:9200/'), '', FOUNDERS],
    [ES, get(9114, '/metrics'), '', FOUNDERS],
    ['hashicorp/consul:1.21', get(8500, '/v1/agent/self'), '', CONSUL],
  ])('of %s, %j, has the severity "%s"', (image, readinessProbe, expected, setup) => {
    expect(severity('ordered-ready-bootstrap-deadlock', image, { ...setup, readinessProbe })).toBe(expected);
  });
});

describe('the address that a Raft server advertises', () => {
  const consul = (...args: string[]): [string, Setup] => [
    'hashicorp/consul:1.21',
    { at: '/consul/data', args: ['agent', '-server', '-bootstrap-expect=3', ...args] },
  ];
  const nomad = (address?: string): [string, Setup] => {
    const advertise = address ? `advertise {\n  rpc = "${address}"\n  serf = "${address}"\n}\n` : '';
    const text = `data_dir = "/mnt"\n${advertise}server {\n  enabled = true\n  bootstrap_expect = 3\n}\n`;
    return ['hashicorp/nomad:1.11.3', { args: ['agent', '-config=/etc/server.hcl'], file: ['/etc/server.hcl', text] }];
  };

  test.each([
    ['the default of Consul', 'warning', consul()],
    ["the pod's IP address", 'warning', consul('-advertise=$(POD_IP)')],
    ['that of an interface', 'warning', consul('-advertise={{ GetInterfaceIP "eth0" }}')],
    ['the default of Nomad', 'warning', nomad()],
    ["the pod's DNS name", 'warning', nomad('db-0.db.prod.svc.cluster.local:4647')],
    ["the pod's host name", 'warning', nomad('db-0')],
    ['the IP address of a Service', '', consul('-advertise=$(DB_0_PEER_SERVICE_HOST)')],
    ['the name of a peer Service', '', nomad('db-0-peer.prod.svc.cluster.local')],
    ['that of a peer Service in a namespace with the name of the headless Service', '', nomad('db-0-peer.db.svc')],
    ['the short name of a peer Service', '', nomad('db-0-peer')],
  ])('if it is %s, has the severity "%s"', (_address, expected, [image, setup]) => {
    expect(severity('member-address-stable', image, setup)).toBe(expected);
  });

  test('the facts about Nomad give an error, as those about Consul do', () => {
    const [image, setup] = nomad();
    const readinessProbe = http('/v1/agent/health?type=server');
    expect(severity('ordered-ready-bootstrap-deadlock', image, { ...setup, readinessProbe })).toBe('error');
  });
});

test('Elasticsearch data nodes with separate masters, and single nodes, may use OrderedReady', () => {
  const said = (env: Setup['env']) =>
    severity('ordered-ready-bootstrap-deadlock', ES, { env, readinessProbe: http('/_cluster/health') });
  expect([
    said({
      'node.roles': 'data',
      'discovery.seed_hosts': 'master',
      'cluster.initial_master_nodes': 'master-0,master-1',
    }),
    said({ 'discovery.type': 'single-node' }),
  ]).toEqual(['', '']);
});

test('check reports a separate discovery Service of Elasticsearch unless it sets publishNotReadyAddresses', () => {
  const said = (publishNotReadyAddresses: boolean) =>
    found('publish-not-ready-addresses', ES, {
      env: { ...FOUNDERS, 'discovery.seed_hosts': 'discovery.prod.svc' },
      readinessProbe: http('/_cluster/health'),
      change: ({ set, service, objects }) => {
        set.spec.podManagementPolicy = 'Parallel';
        objects.push({
          ...service,
          metadata: { name: 'discovery', namespace: 'prod' },
          spec: { ...service.spec, publishNotReadyAddresses },
        });
      },
    });
  expect([said(false), said(true)]).toMatchObject([[{ name: 'discovery' }], []]);
});

sampledTest.each<[string, string, string, Setup]>([
  [
    'mongo:8.0',
    '/data',
    '/data/db',
    { command: ['mongod', '--replSet', 'rs0', '--configsvr', '--dbpath', '/data/db'] },
  ],
  ['mongo:8.0', '/data', '/data/db', { command: ['mongod', '--replSet', 'rs0'] }],
  [
    'mongo:8.0',
    '/data/db',
    '/var/lib/mongo',
    { args: ['--config', '/etc/mongod.conf'], file: ['/etc/mongod.conf', 'storage:\n  dbPath: /var/lib/mongo'] },
  ],
  [
    'mysql:8.4',
    '/var/lib/mysql/data',
    '/var/lib/mysql',
    { file: ['/etc/mysql/conf.d/my.cnf', '[mysqld]\nmax_connections=500\n# datadir=/x'] },
  ],
  ['mariadb:11.8', '/var/lib/mariadb', '/var/lib/mysql', {}],
  [
    'redis:8.2',
    '/var/lib/redis',
    '/data',
    { command: ['redis-server', '/conf/redis.conf'], file: ['/conf/redis.conf', 'appendonly yes'] },
  ],
  [
    'valkey/valkey:9.0',
    '/data',
    '/store',
    { args: ['/conf/valkey.conf'], file: ['/conf/valkey.conf', 'dir "/store"'] },
  ],
  [
    'postgres:17',
    '/var/lib/postgresql/data',
    '/pg',
    {
      envFrom: [{ configMapRef: { name: 'conf' } }],
      change: ({ objects }) => objects.push(configMap({ PGDATA: '/pg/data' })),
    },
  ],
  [
    'postgres:17',
    '/var/lib/postgresql',
    '/var/lib/postgresql/data',
    {
      change: ({ set, pod }) => {
        delete set.spec.volumeClaimTemplates;
        pod.volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'pg' } }];
      },
    },
  ],
  ['bitnami/postgresql:16', '/var/lib/postgresql/data', '/bitnami/postgresql', {}],
  ['bitnami/mongodb:8.0', '/data/db', '/bitnami/mongodb', {}],
  ['bitnami/etcd:3.5', '/var/lib/etcd', '/bitnami/etcd/data', {}],
  ['bitnami/kafka:3.9', '/var/lib/kafka/data', '/bitnami/kafka', {}],
  ['bitnami/zookeeper:3.9', '/data', '/bitnami/zookeeper', {}],
  [
    'apache/kafka:4.1.0',
    '/var/lib/kafka',
    '/var/lib/kafka/data',
    { env: { KAFKA_LOG_DIRS: '/var/lib/kafka/data/logs' } },
  ],
  [ETCD, '/var/lib/etcd', '/var/run/etcd', { command: sh('PEERS=x\nexec etcd --data-dir /var/run/etcd/default.etcd') }],
  [COCKROACH, '/data', '/cockroach/cockroach-data', { command: sh(JOIN) }],
  [COCKROACH, '/cockroach/cockroach-data', '/data', { args: ['start', '--store=path=/data,size=90%'] }],
  [MINIO, '/data', '/export', { args: ['server', 'http://db-{0...2}.db/export'] }],
  [
    'nats:2.12',
    '/data',
    '/js',
    { args: ['-c', '/etc/nats.conf'], file: ['/etc/nats.conf', 'jetstream { store_dir: "/js" }'] },
  ],
  ['hashicorp/vault:1.20', '/vault/file', '/vault/data', { args: ['server'], file: raft() }],
  ['rabbitmq:4.2', '/data', '/var/lib/rabbitmq/mnesia', { file: RABBIT }],
  [
    ES,
    '/data',
    '/usr/share/elasticsearch/data',
    { file: ['/usr/share/elasticsearch/config/elasticsearch.yml', 'cluster.name: logs'] },
  ],
  ['prom/prometheus:v3.5.0', '/data', '/prometheus', { args: ['--config.file=/etc/prometheus/prometheus.yml'] }],
  [
    'influxdb:3-core',
    '/var/lib/influxdb2',
    '/var/lib/influxdb3',
    { args: ['serve', '--data-dir=/var/lib/influxdb3/data'] },
  ],
  ['grafana/loki:3.6.0', '/data', '/loki', {}],
  ['cassandra:5.0', '/cassandra_data', '/var/lib/cassandra', {}],
  ['clickhouse:25.8', '/data', '/var/lib/clickhouse', {}],
  ['mongo:8.0', '/data/db', '/data/configdb', { command: ['mongod', '--configsvr', '--replSet', 'config'] }],
  ['bitnami/mysql:8.4', '/data', '/bitnami/mysql', { env: { MYSQL_DATA_DIR: '/data' } }],
  [KEEPER, '/data', '/var/lib/clickhouse', { env: { CLICKHOUSE_DATA_DIR: '/data' } }],
  [KEEPER, '/var/lib/clickhouse', '/data', { file: ['/etc/k.xml', '<log_storage_path>/data/log</log_storage_path>'] }],
  ['influxdb:1.8', '/var/lib/influxdb2', '/var/lib/influxdb', {}],
  ['qdrant/qdrant:v1.19.0', '/data', '/qdrant/storage', {}],
  ['neo4j:5.26', '/var/lib/neo4j', '/data', {}],
])(
  'check reports the data of %s as outside the PVC with a mount at %s, but not with one at %s',
  (image, wrong, right, setup) => {
    expect([wrong, right].map((at) => found('data-off-claim', image, { ...setup, at }).length)).toEqual([1, 0]);
  },
);

test('the fix for data outside the PVC names the option or the mount that has to change', () => {
  expect(
    [
      found('data-off-claim', 'nats:2.12', { at: '/data', args: ['-js'] }),
      found('data-off-claim', 'postgres:17', { at: '/var/lib/postgresql/data', env: { PGDATA: '/pg' } }),
      found('data-off-claim', 'confluentinc/cp-zookeeper:7.6.1', { at: '/var/lib/zookeeper/data' }),
    ]
      .flat()
      .map(({ fix }) => fix?.split(';')[0]),
  ).toEqual([
    'pass --store_dir /data',
    'write mountPath: /pg, and set the environment variable PGDATA to /pg/pgdata',
    'mount a PVC at /var/lib/zookeeper/log as well',
  ]);
});

test('data is not reported as outside the PVC if an included file, a script or workingDir may have moved it', () => {
  const setups: Setup[] = [
    { args: ['/r.conf'], file: ['/r.conf', 'include /mnt/own.conf'] },
    { command: sh('cd /mnt && redis-server') },
    { workingDir: '/mnt' },
  ];
  expect(setups.map((setup) => severity('data-off-claim', 'redis:8.2', setup))).toEqual(['', '', '']);
});

test("a backup container with the server's image and variables is not reported for data outside the PVC", () => {
  expect(
    severity('data-off-claim', 'postgres:17', {
      at: '/backup',
      env: { PGDATA: '/pg' },
      command: sh('pg_dumpall > /backup/all.sql'),
    }),
  ).toBe('');
});

test('an emptyDir at /data gets a warning for ZooKeeper, but not for Redis, which may be a cache', () => {
  const setup: Setup = {
    at: '/data',
    change: ({ set, pod }) => {
      delete set.spec.volumeClaimTemplates;
      pod.volumes = [{ name: 'data', emptyDir: {} }];
    },
  };
  expect(['zookeeper:3.9', 'redis:8.2'].map((image) => severity('data-path-ephemeral', image, setup))).toEqual([
    'warning',
    '',
  ]);
});

test("mounting a volume's root as the data directory gets a warning for mysql:5, which is 5.7, but not for 5.6", () => {
  expect(
    ['mysql:5.6.51', 'mysql:5'].map((image) => severity('mount-root-not-empty', image, { at: '/var/lib/mysql' })),
  ).toEqual(['', 'warning']);
});

test('MySQL may use the root of a volume as its data directory if it ignores lost+found', () => {
  expect(
    [[], ['--ignore-db-dir=lost+found']].map((args) =>
      severity('mount-root-not-empty', 'mysql:5.7', { at: '/var/lib/mysql', args }),
    ),
  ).toEqual(['warning', '']);
});

sampledTest.each<[string, string, string, (value: string) => Setup]>([
  ['bitnami/kafka:3.9', '0', '-1', (value) => ({ env: { KAFKA_CFG_BROKER_ID: value } })],
  [
    'bitnami/kafka:3.9',
    'db.$(NS).svc',
    '$(POD_NAME).db.$(NS).svc',
    (value) => ({ env: { KAFKA_CFG_ADVERTISED_LISTENERS: `PLAINTEXT://${value}:9092` } }),
  ],
  [
    'apache/kafka:4.1.0',
    '${HOSTNAME}',
    '$(POD_NAME)',
    (value) => ({ env: { KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://${value}.db:9092` } }),
  ],
  ['bitnami/etcd:3.5', '$(HOSTNAME)', '$(POD_NAME)', (value) => ({ env: { ...CLUSTER, ETCD_NAME: value } })],
  [ETCD, 'db-0', '${HOSTNAME}', (value) => ({ env: CLUSTER, command: sh(`exec etcd --name ${value}`) })],
  [
    'bitnami/zookeeper:3.9',
    'run.sh',
    'ZOO_SERVER_ID=$N run.sh',
    (value) => ({ env: { ZOO_SERVERS: ENSEMBLE, ZOO_SERVER_ID: '1' }, command: sh(value) }),
  ],
  [
    'confluentinc/cp-zookeeper:7.6.1',
    ENSEMBLE,
    '',
    (value) => ({ env: { ZOOKEEPER_SERVERS: value, ZOOKEEPER_SERVER_ID: '1' } }),
  ],
  [ES, 'db-0', '${HOSTNAME}', (value) => ({ env: { ...FOUNDERS, 'node.name': value } })],
  [COCKROACH, 'db', '$(hostname -f)', (value) => ({ command: sh(`${JOIN} --advertise-host ${value}`) })],
  [
    'mysql:8.4',
    'mysqld --server-id=1',
    'if [ $HOSTNAME = db-0 ]; then A=--server-id=1; fi; mysqld $A',
    (value) => ({ command: sh(value) }),
  ],
  [
    'mariadb:11.8',
    'log-bin',
    'wsrep_on=ON',
    (value) => ({ file: ['/etc/mysql/conf.d/my.cnf', `[mysqld]\nserver_id = 1\n${value}`] }),
  ],
  [
    'nats:2.12',
    'n1',
    '$POD_NAME',
    (value) => ({
      args: ['-c', '/n.conf'],
      file: ['/n.conf', `server_name: ${value}\njetstream {}\ncluster { routes: [${ROUTES}] }`],
    }),
  ],
  ['hashicorp/consul:1.21', 'server', '$(POD_NAME)', (value) => ({ args: ['agent', `-node=${value}`] })],
  ['hashicorp/vault:1.20', 'node_id = "a"', '', (value) => ({ file: raft(value) })],
  [
    'hashicorp/vault:1.20',
    '$(POD_IP)',
    '$(POD_NAME).db',
    (value) => ({ file: raft(), env: { VAULT_CLUSTER_ADDR: `https://${value}:8201` } }),
  ],
  [
    'bitnami/rabbitmq:4.1',
    '$(POD_IP)',
    '$(POD_NAME).db',
    (value) => ({ env: { RABBITMQ_NODENAME: `rabbit@${value}` } }),
  ],
  ['cassandra:5.0', 'db', '$(POD_IP)', (value) => ({ env: { CASSANDRA_BROADCAST_ADDRESS: value } })],
  ['valkey/valkey:9.0', 'db', '$(POD_NAME).db', (value) => ({ args: ['--replica-announce-ip', value] })],
  [
    KEEPER,
    '<server_id>1</server_id>',
    '<server_id from_env="ID"/>',
    (value) => ({ file: ['/etc/k.xml', `${value}${members('<hostname>db-%.db</hostname>').join('')}`] }),
  ],
  [
    'clickhouse:25.8',
    '<replica>a</replica>',
    '<replica from_env="HOSTNAME"/>',
    (value) => ({ file: ['/etc/m.xml', `<macros>${value}</macros>`] }),
  ],
  [
    'neo4j:5.26-enterprise',
    'db',
    '$(POD_NAME).db',
    (value) => ({
      env: {
        NEO4J_dbms_cluster_endpoints: members('db-%.db:6000').join(),
        NEO4J_server_default__advertised__address: value,
      },
    }),
  ],
])(
  'check reports that the pods of %s lack a unique, stable name, id or address if it is set to %j, but accepts %j',
  (image, wrong, right, setup) => {
    expect([wrong, right].map((value) => found('member-setting-shared', image, setup(value)).length)).toEqual([1, 0]);
  },
);

test('a member id that is derived from the pod name is reported if the list of members gives that pod another id', () => {
  const etcd = (name: string) =>
    found('member-setting-shared', ETCD, {
      args: ['--name=$(POD_NAME)', '--initial-cluster', members(`${name}=http://db-%.db:2380`).join()],
    });
  const kafka = (id: string) =>
    found('member-setting-shared', 'apache/kafka:4.1.0', {
      env: { KAFKA_CONTROLLER_QUORUM_VOTERS: members(`${id}@db-%.db:9093`).join() },
      change: ({ container }) =>
        container.env.push({
          name: 'KAFKA_NODE_ID',
          valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } },
        }),
    });
  expect([...etcd('db-%'), ...kafka('%')]).toEqual([]);
  expect([...etcd('infra%'), ...kafka('10%')].map(({ message }) => message.split(';')[0])).toEqual([
    '--name is db-0 in pod db-0, but the list of members calls that pod infra0',
    'KAFKA_NODE_ID is 0 in pod db-0, but the list of members calls that pod 100',
  ]);
});

test("if a member's name refers to a variable that is defined later in env, the finding names that as the cause", () => {
  expect(
    found('member-setting-shared', 'rabbitmq:4.2', {
      env: { RABBITMQ_NODENAME: 'rabbit@$(POD_NAME).db' },
      change: ({ container }) => container.env.reverse(),
    }),
  ).toMatchObject([
    {
      message: expect.stringContaining('since POD_NAME is not defined above it in env'),
      fix: 'define POD_NAME above RABBITMQ_NODENAME in env, from a field of the pod',
    },
  ]);
});

sampledTest.each<[string, (count: number) => Setup]>([
  [MINIO, (count) => ({ args: ['server', ...members('http://db-%.db/data', count)] })],
  [MINIO, (count) => ({ args: ['server', '--console-address', ':9001', ...members('http://db-%.db/data', count)] })],
  [MINIO, (count) => ({ command: sh(`minio server --console-address ":9001" http://db-{0...${count - 1}}.db/data`) })],
  [MINIO, (count) => ({ env: { MINIO_VOLUMES: `http://db-{0...${count - 1}}.db/data` } })],
  [
    'mongo:8.0',
    (count) => ({
      file: [
        '/init.js',
        `rs.initiate({ members: [\n${members('{ _id: %, host: "db-%.db:27017" }', count).join(',\n')}\n] })`,
      ],
    }),
  ],
  [
    KEEPER,
    (count) => ({
      file: ['/etc/k.xml', members('<server><id>%</id><hostname>db-%.db</hostname></server>', count).join('\n')],
    }),
  ],
  [
    'confluentinc/cp-zookeeper:7.6.1',
    (count) => ({ env: { ZOOKEEPER_SERVERS: members('db-%.db:2888:3888', count).join(';') } }),
  ],
  [
    'bitnami/kafka:3.9',
    (count) => ({ env: { KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: members('%@db-%.db:9093', count).join() } }),
  ],
  [
    'rabbitmq:4.2',
    (count) => ({
      file: [RABBIT[0], members('cluster_formation.classic_config.nodes.% = rabbit@db-%.db', count).join('\n')],
    }),
  ],
])('a list of members of %s is reported if it has fewer or more entries than there are replicas', (image, setup) => {
  expect(
    [2, 3, 4].map((count) =>
      ['peer-list-complete', 'peer-list-ordinals'].map((rule) => severity(rule, image, setup(count))),
    ),
  ).toEqual([
    ['warning', ''],
    ['', ''],
    ['', 'error'],
  ]);
});

sampledTest.each<[string, Setup, Setup]>([
  ['bitnami/etcd:3.5', { env: CLUSTER }, {}],
  ['zookeeper:3.9', { env: { ZOO_SERVERS: ENSEMBLE } }, { env: { ZOO_SERVERS: `${ENSEMBLE}:observer` } }],
  ['bitnami/kafka:3.9', { env: VOTERS }, { env: { KAFKA_CFG_PROCESS_ROLES: 'broker' } }],
  [ES, { env: FOUNDERS }, { env: { 'node.roles': 'data', 'discovery.seed_hosts': 'master' } }],
  ['mongo:8.0', { args: ['--replSet', 'rs0'] }, { command: ['mongos'] }],
  ['mariadb:11.8', { args: ['--wsrep-cluster-address=gcomm://db'] }, {}],
  ['hashicorp/vault:1.20', { file: raft() }, { file: ['/v.hcl', 'storage "consul" {}'] }],
  ['nats:2.12', { args: ['-js', '--routes', ROUTES] }, { args: ['--routes', ROUTES] }],
  [COCKROACH, { command: sh(JOIN) }, { args: ['start-single-node'] }],
  ['rabbitmq:4.2', { file: RABBIT }, {}],
])(
  'a PodDisruptionBudget or rolling update that can take down a majority of %s gets a warning only if the pods are configured as a quorum',
  (image, voting, other) => {
    const change: Setup['change'] = ({ budget, set }) => {
      budget.spec.maxUnavailable = 2;
      set.spec.updateStrategy.rollingUpdate = { maxUnavailable: 2 };
    };
    expect(
      [voting, other].flatMap((setup) =>
        ['pdb-quorum', 'max-unavailable-quorum'].map((rule) => severity(rule, image, { ...setup, change })),
      ),
    ).toEqual(['warning', 'warning', '', '']);
  },
);

test('nine members get a warning for etcd, but not for CockroachDB, which shards its data', () => {
  const change: Setup['change'] = ({ set }) => {
    set.spec.replicas = 9;
  };
  expect([
    severity('quorum-size', ETCD, { env: CLUSTER, change }),
    severity('quorum-size', COCKROACH, { command: sh(JOIN), change }),
  ]).toEqual(['warning', '']);
});

test('the quorum rules count only the three controllers in a Kafka StatefulSet of nine brokers', () => {
  const nine = (down: number): Setup => ({
    env: VOTERS,
    command: sh('if [ ${POD_NAME##*-} -gt 2 ]; then export KAFKA_CFG_PROCESS_ROLES=broker; fi; exec run.sh'),
    change: ({ budget, set }) => {
      set.spec.replicas = 9;
      set.spec.updateStrategy.rollingUpdate = { maxUnavailable: down };
      budget.spec.maxUnavailable = down;
    },
  });
  const said = (setup: Setup) =>
    ['quorum-size', 'peer-list-complete', 'pdb-quorum', 'max-unavailable-quorum'].map((rule) =>
      severity(rule, 'bitnami/kafka:3.9', setup),
    );
  expect(said(nine(1))).toEqual(['', '', '', '']);
  expect(said(nine(2))).toEqual(['', '', 'warning', 'warning']);
  expect(said({ ...nine(2), command: undefined })).toEqual(['warning', 'warning', '', '']);
  expect(found('pdb-quorum', 'bitnami/kafka:3.9', nine(2))[0].message).toContain(
    '2 of 9 pods may be evicted at once, but the 3 voters',
  );
});

test('a liveness probe is not reported as depending on a quorum if the server has none or the probe only checks the process', () => {
  const said = (image: string, path: string, setup: Setup) =>
    severity('liveness-differs-from-readiness', image, {
      ...setup,
      livenessProbe: http(path),
      readinessProbe: http(path),
      startupProbe: http(path),
    });
  expect([
    said('nats:2.12', '/healthz', { args: ['-js', '--routes', ROUTES] }),
    said('nats:2.12', '/healthz', {}),
    said(ETCD, '/livez', { env: CLUSTER }),
  ]).toEqual(['warning', '', '']);
});

test.each<[string, object]>([
  ['bitnami/kafka:3.9', tcp(9092)],
  ['confluentinc/cp-kafka:8.4.0', tcp(9092)],
  ['mariadb:11.8', exec('healthcheck.sh --connect')],
  ['cassandra:5.0', tcp(9042)],
  [OPENSEARCH, tcp(9200)],
  ['prom/prometheus:v3.5.0', http('/-/ready')],
  ['nats:2.12', http('/healthz')],
  ['bitnami/postgresql:16', exec('pg_isready')],
])(
  'a liveness probe that could kill %s during crash recovery gets a warning, unless there is a startup probe',
  (image, livenessProbe) => {
    expect(
      [{ livenessProbe }, { livenessProbe, startupProbe: { ...livenessProbe, failureThreshold: 60 } }].map((setup) =>
        severity('startup-probe-recovery', image, setup),
      ),
    ).toEqual(['warning', '']);
  },
);

test('a liveness probe that could kill Kafka during recovery gets a warning even if the readiness probe uses the same port', () => {
  expect(
    severity('startup-probe-recovery', 'apache/kafka:4.1.0', { livenessProbe: tcp(9092), readinessProbe: tcp(9092) }),
  ).toBe('warning');
});

test("check accepts a Prometheus PVC at /prometheus/data only if args replace the image's default arguments, which set another data path", () => {
  const args = ['--config.file=/etc/prometheus/prometheus.yml'];
  expect(severity('data-off-claim', 'prom/prometheus:v3.5.0', { at: '/prometheus/data', args })).toBe('');
  expect(severity('data-off-claim', 'prom/prometheus:v3.5.0', { at: '/prometheus/data' })).toBe('warning');
});

test.each([
  ['kafka.example.org:9094', 'warning'],
  ['$(POD_NAME).example.org:9094', ''],
  ['localhost:9094', ''],
  [':9094', ''],
])(
  'the rule member-setting-shared gives a second Kafka listener that is advertised as %s the severity "%s" (empty means no finding)',
  (address, expected) => {
    const env = { KAFKA_ADVERTISED_LISTENERS: `INTERNAL://$(POD_NAME).db:9092,EXTERNAL://${address}` };
    expect(severity('member-setting-shared', 'apache/kafka:4.1.0', { env })).toBe(expected);
  },
);

describe('a StatefulSet with one member', () => {
  const change = (s: ReturnType<typeof validSet>) => (s.set.spec.replicas = 1);
  const RAFT = { VAULT_LOCAL_CONFIG: 'storage "raft" {}' };
  const VOTER = { KAFKA_NODE_ID: '$(POD_NAME)', KAFKA_CONTROLLER_QUORUM_VOTERS: '1@db-0.db:9093' };

  test.each([
    ['member-setting-shared', 'rabbitmq:4', { RABBITMQ_NODENAME: 'rabbit@$(POD_IP)' }, 'starts without its queues'],
    ['member-setting-shared', 'bitnami/rabbitmq:4', { RABBITMQ_NODE_NAME: 'rabbit@$(POD_IP)' }, 'without its queues'],
    ['member-setting-shared', 'vault:1.3.2', { ...RAFT, VAULT_CLUSTER_ADDR: 'https://$(POD_IP):8201' }, 'added later'],
    ['member-setting-shared', 'apache/kafka:4.0.0', VOTER, 'does not find itself in the list'],
    ['member-address-stable', ETCD, { ETCD_INITIAL_ADVERTISE_PEER_URLS: 'http://$(POD_IP):2380' }, 'added later'],
    ['peer-name-levels', 'apache/kafka:4.0.0', { KAFKA_ADVERTISED_LISTENERS: 'A://$(POD_NAME):9092' }, 'not resolve'],
  ])(
    'gets a warning, not an error, from the rule %s for the image %s with the variables %j',
    (rule, image, env, says) => {
      const at = image === ETCD ? '/var/lib/etcd' : undefined;
      expect(
        found(rule, image, { env: image === ETCD ? { ...env, ETCD_DATA_DIR: at! } : env, at, change }),
      ).toMatchObject([{ severity: 'warning', message: expect.stringContaining(says) }]);
    },
  );

  test('is not reported for a hard-coded RABBITMQ_NODENAME', () => {
    expect(severity('member-setting-shared', 'rabbitmq:4', { env: { RABBITMQ_NODENAME: 'rabbit@db' }, change })).toBe(
      '',
    );
  });

  test('gets a warning for dnsPolicy: Default only if it refers to the DNS name of a Service', () => {
    const ofNode = (s: ReturnType<typeof validSet>) => change(s) && (s.pod.dnsPolicy = 'Default');
    const withHost = (HOST: string) => severity('dns-policy-cluster', 'app:1', { env: { HOST }, change: ofNode });
    expect([withHost('queue.prod.svc'), withHost('queue.example.com')]).toEqual(['warning', '']);
  });
});

test.each([
  ['example.com/app:1', {}, 'warning'],
  ['example.com/app:1', { initialDelaySeconds: 30 }, 'warning'],
  ['postgres:17', { periodSeconds: 2, failureThreshold: 15 }, 'warning'],
  ['example.com/app:1', { failureThreshold: 4 }, ''],
  ['example.com/app:1', { initialDelaySeconds: 60 }, ''],
  ['nginx:1.27', {}, ''],
  ['oliver006/redis_exporter:v1', {}, ''],
])(
  'the rule startup-probe-recovery gives a startup probe of %s with the timing %j the severity %j (empty means no finding)',
  (image, timing, expected) => {
    expect(severity('startup-probe-recovery', image, { startupProbe: { ...tcp(80), ...timing } })).toBe(expected);
  },
);

test('Redis Sentinel may have a startup probe with the default timing, because it loads no data', () => {
  expect(severity('startup-probe-recovery', 'redis:8', { command: ['redis-sentinel'], startupProbe: tcp(80) })).toBe(
    '',
  );
});
