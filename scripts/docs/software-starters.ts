/** The example on the page of a server that has no line of its own: one pod, with user, port, directories and grace period from src/facts. */
import { serverOf } from '../../src/facts';
import type { SoftwareFacts } from '../../src/facts/software';

/** What an example chooses besides. */
interface Choices {
  readonly tag: string;
  readonly command?: string;
  readonly args?: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** Variables from a Secret. */
  readonly secret?: readonly string[];
  /** A configuration file from a ConfigMap. */
  readonly file?: { readonly directory: string; readonly name: string; readonly text: string };
  /** The directory of the data, where these choices set it. */
  readonly at?: string;
  /** What a reader must know besides, a line each. */
  readonly notes?: readonly string[];
}

const SET_UP_ONCE = [
  'The image sets the password only on an empty disk. If the first start is interrupted, the next one skips the setup, and the pod becomes ready without the',
  'account. In that case, delete the PVC and the pod. The full example avoids both problems.',
];

const CHOICES: Readonly<Record<string, Choices>> = {
  'cassandra': { tag: '5.0', variables: { MAX_HEAP_SIZE: '1G', HEAP_NEWSIZE: '256M' } },
  'clickhouse': { tag: '26.3', secret: ['CLICKHOUSE_PASSWORD'] },
  'clickhouse-keeper': {
    tag: '26.3',
    // By default it listens on loopback only.
    file: {
      directory: '/etc/clickhouse-keeper/keeper_config.d',
      name: 'listen.xml',
      text: '<clickhouse><listen_host>0.0.0.0</listen_host></clickhouse>',
    },
  },
  // Not the entry point of the image: for a single node it writes to /cockroach, outside the claim.
  'cockroachdb': { tag: 'v26.2.1', command: '/cockroach/cockroach', args: ['start-single-node', '--insecure'] },
  'consul': { tag: '1.21', args: ['agent', '-server', '-bootstrap-expect=1', '-client=0.0.0.0'] },
  'cp-kafka': {
    tag: '7.6.1',
    variables: {
      KAFKA_ZOOKEEPER_CONNECT: 'cp-zookeeper:2181',
      KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://cp-kafka-0.cp-kafka:9092',
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1',
      KAFKA_LOG_DIRS: '/var/lib/kafka/data/logs',
    },
  },
  'cp-zookeeper': { tag: '7.6.1', variables: { ZOOKEEPER_CLIENT_PORT: '2181' } },
  'grafana': { tag: '13.2.0', secret: ['GF_SECURITY_ADMIN_PASSWORD'] },
  'influxdb': { tag: '2.9.1' },
  'loki': { tag: '3.6.12' },
  'minio': {
    tag: 'RELEASE.2025-04-22T22-12-26Z',
    args: ['server', '/data'],
    secret: ['MINIO_ROOT_USER', 'MINIO_ROOT_PASSWORD'],
  },
  'mongo': {
    tag: '8.0',
    variables: { GLIBC_TUNABLES: 'glibc.pthread.rseq=1' },
    secret: ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'],
    notes: [
      "With the image's own `GLIBC_TUNABLES`, mongod 8.0.23 refuses to start on Linux 6.19 and later.",
      ...SET_UP_ONCE,
    ],
  },
  'neo4j': { tag: '5.26', secret: ['NEO4J_AUTH'] },
  'nomad': {
    tag: '1.11.3',
    args: ['agent', '-server', '-bootstrap-expect=1', '-data-dir=/nomad/data'],
    at: '/nomad/data',
  },
  'opensearch': {
    tag: '3.6.0',
    variables: { 'discovery.type': 'single-node' },
    secret: ['OPENSEARCH_INITIAL_ADMIN_PASSWORD'],
  },
  'qdrant': { tag: 'v1.19.0-unprivileged', secret: ['QDRANT__SERVICE__API_KEY'] },
  // Not the volume above it: the Erlang cookie is there, which must not become writable for the group.
  'rabbitmq': {
    tag: '4.2',
    secret: ['RABBITMQ_DEFAULT_USER', 'RABBITMQ_DEFAULT_PASS'],
    at: '/var/lib/rabbitmq/mnesia',
  },
  'valkey': { tag: '9.1', args: ['--appendonly', 'yes'] },
  'vault': {
    tag: '1.20',
    args: ['server'],
    variables: {
      VAULT_LOCAL_CONFIG:
        '{"storage":{"file":{"path":"/vault/file"}},"listener":{"tcp":{"address":"0.0.0.0:8200","tls_disable":true}},"disable_mlock":true}',
    },
  },
};

/** The section of a page; empty for a server without one. */
export function starter({ id, images, users, ports = {}, data, changes, stop }: SoftwareFacts): string[] {
  if (!(id in CHOICES)) return [];
  const { tag, command, args, file, variables, secret = [], at, notes } = CHOICES[id];
  const image = `${images[0]}:${tag}`;
  const { fact } = serverOf(image)!;
  const user = fact(users);
  const [port, number] = Object.entries(ports)[0];
  const values = { ...Object.fromEntries((user?.variables ?? []).map((name) => [name, 'true'])), ...variables };
  const env = [
    ...Object.entries(values).map(([name, value]) => `'${name}', kplus.EnvValue.fromValue('${value}')`),
    ...secret.map((name) => `'${name}', kplus.EnvValue.fromSecretValue({ secret, key: '${name}' })`),
  ];
  const claims = Object.entries({
    data: at ?? fact(data)?.volume ?? fact(data)?.directory,
    log: fact(changes)?.directory,
  }).filter(([, path]) => path);
  return [
    '## Example',
    '',
    'This declares one pod without TLS, as a starting point. It passes all rules, but has not been run in a cluster.',
    '',
    '```ts',
    `const workload = new StatefulWorkload(chart, '${id}', {`,
    '  replicas: 1,',
    user
      ? `  runAs: ${user.runAs ?? user.start},`
      : '  podDefaults: PodDefaults.baseline(), // runs the image as its own user',
    ...(stop ? [`  terminationGracePeriod: Duration.seconds(${stop.seconds}),`] : []),
    '});',
    'const server = workload.addContainer({',
    `  image: '${image}',`,
    ...(command ? [`  command: ['${command}'],`] : []),
    ...(args ? [`  args: [${args.map((arg) => `'${arg}'`).join(', ')}],`] : []),
    `  ports: [{ name: '${port}', number: ${number} }],`,
    `  readiness: kplus.Probe.fromTcpSocket({ port: ${number} }),`,
    '  resources: { memory: { request: Size.gibibytes(2) } },',
    '});',
    ...(secret.length > 0
      ? [`const secret = kplus.Secret.fromSecretName(chart, 'secret', '${id}'); // create this Secret first`]
      : []),
    ...env.map((each) => `server.env.addVariable(${each});`),
    ...(file
      ? [
          `const config = new kplus.ConfigMap(chart, 'config', { data: { '${file.name}': '${file.text}' } });`,
          `server.mount('${file.directory}', kplus.Volume.fromConfigMap(chart, 'config-files', config, { name: 'config' }));`,
        ]
      : []),
    ...claims.map(
      ([name, path]) => `workload.claim('${name}', { storage: Size.gibibytes(10) }).mount(server, '${path}');`,
    ),
    '```',
    '',
    ...(notes ? [...notes, ''] : []),
  ];
}
