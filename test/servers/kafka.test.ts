import { spawnSync } from 'child_process';
import { readFileSync } from 'fs';
import { join } from 'path';
import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { storedWorkload } from './software-0.14.0';
import { rendered, variablesOf } from './support';
import { Credentials, Disruption, Kafka, KafkaProps, ManifestChecker, ManifestDiff, Metrics, Tls } from '../../src';
import { compare } from '../../src/diff/pipeline/compare';
import { describeOnLinux, testOnLinux } from '../on-linux';
import { sampleSize, sampledTest } from '../sample';

const USUAL = {
  version: '4.3.1',
  storage: Size.gibibytes(20),
  credentials: Credentials.fromSecretName('kafka-password'),
};
const kafka = (props: Partial<KafkaProps> = {}) =>
  rendered((chart) => new Kafka(chart, 'kafka', { ...USUAL, ...props }));
const EVERYTHING = {
  tls: Tls.fromIssuer('ca'),
  metrics: Metrics.podMonitor(),
  rackFromZone: true,
  external: { host: 'kafka-{ordinal}.example.com', sourceRanges: ['203.0.113.0/24'] },
};
const OPEN = { credentials: Credentials.none('a test') };
const hazards = (old: { yaml: string }, now: { yaml: string }) =>
  new ManifestDiff()
    .compareYaml(old.yaml, now.yaml)
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')
    .map(({ message }) => message);

sampledTest.each<[string, Partial<KafkaProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['four brokers', { ...EVERYTHING, replicas: 4 }],
  ['five controllers', { replicas: 5, controllers: 5 }],
  ['ordinals from 5', { workload: { ordinalsStart: 5 } }],
  ['one member without a password', { replicas: 1, disruption: Disruption.allowOutage('a test'), ...OPEN }],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for Kafka with %s', (_, props) => {
  const { server, yaml } = kafka({ ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([{}, EVERYTHING])(
  'the Kafka pod template matches its snapshot with default props and with TLS, metrics, racks and external access, since a change would restart every pod (case %#)',
  (props) => {
    expect(kafka(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

describe('the PodDisruptionBudget of a Kafka cluster in which only some brokers are controllers', () => {
  const budgeted = (props: Partial<KafkaProps>) => kafka({ replicas: 5, ...props });
  const findingsOf = (props: Partial<KafkaProps>) =>
    budgeted(props).server.workload.findings.map(
      ({ severity, ruleId, message }) => `${severity} ${ruleId}: ${message}`,
    );

  test.each([
    [3, 3, 2],
    [5, 3, 4],
    [5, 5, 3],
    [9, 5, 7],
  ])('keepMajority() with %i replicas and %i controllers sets minAvailable to %i', (replicas, controllers, pods) => {
    const { object, server } = budgeted({ replicas, controllers, disruption: Disruption.keepMajority() });
    expect(object('PodDisruptionBudget').spec.minAvailable).toBe(pods);
    expect(server.workload.findings).toEqual([]);
  });

  test.each<[string, Partial<KafkaProps>]>([
    ['atMost(2)', { disruption: Disruption.atMost(2) }],
    ['keepAtLeast(3)', { disruption: Disruption.keepAtLeast(3) }],
    ['atMostPercent(40)', { disruption: Disruption.atMostPercent(40) }],
    ['atMost(2) with another image', { disruption: Disruption.atMost(2), image: 'example.com/our-broker:1' }],
  ])('%s gets a warning, because a drain could evict two of the three controllers', (_, props) => {
    expect(findingsOf(props)).toEqual([
      expect.stringMatching(/^warning pdb-quorum: .*2 of 5 pods may be evicted at once, but the 3 voters .* need 2/),
    ]);
  });

  test('check reports a budget that endangers the controllers even if the StatefulSet has no class annotation', () => {
    const yaml = budgeted({ disruption: Disruption.atMost(2) }).yaml.replace(/^ *cdk8s-stateful.dev\/class:.*\n/m, '');
    expect(new ManifestChecker().checkYaml(yaml).map(({ ruleId }) => ruleId)).toEqual(['pdb-quorum']);
  });

  test('diff reports a change to a budget that endangers the controllers as a hazard', () => {
    expect(hazards(budgeted({}), budgeted({ disruption: Disruption.atMost(2) }))).toEqual([
      'the PDB allows so many of the 5 members to be evicted that the quorum is lost',
    ]);
  });

  test('a single controller among several brokers gets a warning, unless allowOutage() is used', () => {
    expect(findingsOf({ controllers: 1, disruption: Disruption.keepMajority() })).toEqual([
      'warning pdb-quorum: only one of the 5 members is a controller, so the cluster stops whenever a drain evicts that pod',
    ]);
    expect(findingsOf({ controllers: 1, disruption: Disruption.allowOutage('a test') })).toEqual([]);
  });
});

describe('Kafka settings that override something the class depends on', () => {
  const superUsers = (users: string, props: Partial<KafkaProps> = {}) =>
    kafka({ settings: { 'super.users': users }, ...props }).pod.containers[0].args.at(-1);
  const warningsOf = (props: Partial<KafkaProps>) =>
    kafka({ ...props }).server.workload.findings.map(
      ({ severity, ruleId, message }) => `${severity} ${ruleId}: ${message}`,
    );

  test.each([
    ['User:ops', 'User:admin;User:ops'],
    ['User:administrator', 'User:admin;User:administrator'],
    ['User:ops; User:admin', 'User:ops; User:admin'],
    ['', 'User:admin'],
  ])('super.users %j is rendered as %j, so that it includes the admin user', (given, expected) => {
    expect(superUsers(given)).toBe(`--super.users=${expected}`);
  });

  test('User:admin is not added to super.users if the server has no password', () => {
    expect(superUsers('User:ops', OPEN)).toBe('--super.users=User:ops');
  });

  const AUTHORIZER = { 'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer' };

  test.each<[Record<string, string>, Partial<KafkaProps>, string]>([
    [{ 'listener.name.sasl_plaintext.sasl.enabled.mechanisms': 'SCRAM-SHA-512' }, {}, 'does not include PLAIN'],
    [{ 'listener.name.controller.ssl.keystore.location': '/own.pem' }, EVERYTHING, 'changes the authentication'],
    [{ 'listener.name.sasl_ssl.ssl.client.auth': 'required' }, EVERYTHING, 'changes the authentication'],
    [{ 'metric.reporters': 'com.example.Reporter' }, EVERYTHING, "replaces Kafka's JmxReporter"],
    [AUTHORIZER, OPEN, 'the members connect as User:ANONYMOUS'],
  ])('the settings %j get a warning', (settings, props, message) => {
    expect(warningsOf({ settings, ...props })).toEqual([
      expect.stringMatching(new RegExp(`^warning server-setting-overrides: .*${message}`)),
    ]);
  });

  test.each<[Record<string, string>, Partial<KafkaProps>]>([
    [{ 'listener.name.sasl_plaintext.sasl.enabled.mechanisms': 'SCRAM-SHA-512,PLAIN' }, {}],
    [{ 'listener.name.external.sasl.enabled.mechanisms': 'SCRAM-SHA-512' }, EVERYTHING],
    [{ 'metric.reporters': 'com.example.Reporter' }, {}],
    [AUTHORIZER, {}],
    [{ ...AUTHORIZER, 'super.users': 'User:ANONYMOUS' }, OPEN],
  ])("the settings %j get no warning if they do not conflict with the server's other props", (settings, props) => {
    expect(warningsOf({ settings, ...props })).toEqual([]);
  });
});

test('check recognises Kafka behind its start script, and reports a PVC that is mounted outside the data directory', () => {
  const moved = kafka().yaml.replace('mountPath: /var/lib/kafka/data', 'mountPath: /elsewhere');
  expect(new ManifestChecker().checkYaml(moved).map(({ ruleId }) => ruleId)).toContain('data-off-claim');
});

test('connect() gives a client the first three brokers as bootstrap servers, and the SASL login', () => {
  const clientOf = (props: Partial<KafkaProps>) =>
    variablesOf(
      rendered((chart) => {
        new Kafka(chart, 'kafka', { ...USUAL, ...props }).connect(
          new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
        );
      }).object('Deployment').spec.template.spec.containers[0],
    );
  const servers =
    'kafka-0.kafka.prod.svc.cluster.local:9092,kafka-1.kafka.prod.svc.cluster.local:9092,kafka-2.kafka.prod.svc.cluster.local:9092';
  expect(clientOf({ tls: EVERYTHING.tls, replicas: 5 })).toEqual({
    KAFKA_BOOTSTRAP_SERVERS: servers,
    KAFKA_SECURITY_PROTOCOL: 'SASL_SSL',
    KAFKA_SASL_MECHANISM: 'PLAIN',
    KAFKA_SASL_USERNAME: 'admin',
    KAFKA_SASL_PASSWORD: 'kafka-password/password',
    KAFKA_SSL_CA_LOCATION: '/etc/kafka-ca/ca.crt',
  });
  expect(clientOf(OPEN)).toEqual({ KAFKA_BOOTSTRAP_SERVERS: servers, KAFKA_SECURITY_PROTOCOL: 'PLAINTEXT' });
});

test('a host name template for external access gives each Kafka broker its own Service, advertised host and name in the certificate', () => {
  const { object, pod, server } = kafka({ ...EVERYTHING, replicas: 4 });
  expect(object('Service', 'kafka-3-external').metadata.annotations).toEqual({
    'external-dns.alpha.kubernetes.io/hostname': 'kafka-3.example.com',
  });
  expect(variablesOf(pod.containers[0]).EXTERNAL_HOST).toBe('kafka-$(POD_ORDINAL).example.com');
  expect(object('Certificate').spec.dnsNames).toContain('kafka-3.example.com');
  expect(server.externalEndpoints[3].socketAddress).toBe('kafka-3.example.com:9094');
});

test('with nodePortBase, the external addresses of the brokers share one host and differ by port', () => {
  const { server } = kafka({ ...EVERYTHING, external: { host: 'nodes.example.com', nodePortBase: 30090 } });
  expect(server.externalEndpoints.map(({ socketAddress }) => socketAddress)).toEqual([
    'nodes.example.com:30090',
    'nodes.example.com:30091',
    'nodes.example.com:30092',
  ]);
});

test('rackFromZone grants only "get nodes" to Kafka\'s ServiceAccount, which is created unless the user supplies one', () => {
  const own = kafka(EVERYTHING);
  expect(own.object('ClusterRole').rules).toEqual([{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }]);
  expect([own.object('ServiceAccount').metadata.name, own.pod.serviceAccountName]).toEqual(['kafka', 'kafka']);
  const users = kafka({ ...EVERYTHING, workload: { serviceAccount: { name: 'mine' } as kplus.IServiceAccount } });
  expect(users.object('ServiceAccount')).toBeUndefined();
  expect(users.object('ClusterRoleBinding').subjects).toEqual([
    { kind: 'ServiceAccount', name: 'mine', namespace: 'prod' },
  ]);
  expect([kafka().object('ClusterRole'), kafka().pod.automountServiceAccountToken]).toEqual([undefined, false]);
});

test('the registry prop applies to all three images of the Kafka pod', () => {
  const { pod } = kafka({ ...EVERYTHING, registry: 'example.com/hub' });
  expect([...pod.initContainers, ...pod.containers].map(({ image }) => image)).toEqual([
    'example.com/hub/curlimages/curl:8.16.0',
    'example.com/hub/strimzi/kafka:1.2.0-kafka-4.3.1',
    'example.com/hub/apache/kafka:4.3.1',
  ]);
});

test("Kafka's heap is half of its memory request, and the settings prop overrides default arguments, with $(...) escaped", () => {
  const [container] = kafka({
    resources: { memory: { request: Size.gibibytes(6) } },
    settings: { 'min.insync.replicas': '3', 'a.b': '$(POD_NAME)' },
  }).pod.containers;
  expect(variablesOf(container).KAFKA_HEAP_OPTS).toBe('-Xms3072m -Xmx3072m');
  expect(container.args.filter((arg: string) => /insync|a\.b/.test(arg))).toEqual([
    '--min.insync.replicas=3',
    '--a.b=$$(POD_NAME)',
  ]);
});

sampledTest.each([
  'log.dirs',
  'metadata.log.dir',
  'node.id',
  'process.roles',
  'controller.quorum.voters',
  'listeners',
  'advertised.listeners',
  'inter.broker.listener.name',
  'ssl.keystore.location',
  'sasl.enabled.mechanisms',
  'listener.name.controller.plain.sasl.jaas.config',
  'broker.rack',
  'metadata.max.idle.interval.ms',
  'zookeeper.connect',
])('Kafka refuses the setting %s', (name) => {
  expect(() => kafka({ settings: { [name]: 'x' } })).toThrow(`${name} cannot be set here`);
});

sampledTest.each<[Partial<KafkaProps>, string]>([
  [{ version: '3.9.1' }, 'cannot run Kafka 3.9.1'],
  [{ controllers: 2 }, '2 of 3 members cannot be the controllers'],
  [{ controllers: 5 }, '5 of 3 members cannot be the controllers: each controller needs its own pod'],
  [{ settings: { KAFKA_NUM_PARTITIONS: '6' } }, 'use the name from server.properties'],
  [{ settings: { 'default.replication.factor': '5' } }, '3 brokers cannot hold 5 replicas'],
  [{ ...EVERYTHING, ...OPEN }, 'anyone who can reach the external addresses'],
  [{ ...EVERYTHING, tls: undefined }, 'the password would leave the cluster unencrypted'],
  [{ ...EVERYTHING, external: { host: 'kafka.example.com' } }, 'all pods would have the host name kafka.example.com'],
  [{ ...EVERYTHING, external: { host: 'kafka-{ordinal+1}.example.com' } }, 'use {ordinal} without an offset'],
  [{ rackFromZone: true, workload: { automountServiceAccountToken: false } }, 'need a ServiceAccount token'],
])(
  'Kafka fails the synth with a reason for an old version, an impossible number of controllers or replicas, a misnamed setting, unsafe or invalid external access, or racks without a ServiceAccount token (case %#)',
  (props, message) => {
    expect(() => kafka(props)).toThrow(message);
  },
);

describe('Kafka with little memory', () => {
  const SMALL_BUFFER = { 'log.cleaner.dedupe.buffer.size': '16777216' };
  const sized = (memory: Record<string, number>, settings?: Record<string, string>) => () => {
    return kafka({
      resources: {
        memory: Object.fromEntries(Object.entries(memory).map(([name, size]) => [name, Size.mebibytes(size)])),
      },
      settings,
    });
  };

  test.each<[Record<string, number>, Record<string, string>, string]>([
    [{ request: 128 }, {}, 'a heap of 64 MiB'],
    [{ limit: 300 }, {}, 'write 320 MiB or more'],
    [{ request: 256, limit: 2048 }, {}, 'write 320 MiB or more'],
    [{ request: 1024 }, { 'log.cleaner.dedupe.buffer.size': '536870912' }, 'write 1088 MiB or more'],
    [{ limit: 128 }, SMALL_BUFFER, 'raise the limit to 160 MiB'],
  ])('refuses the memory %j (in MiB) with the settings %j', (memory, settings, message) => {
    expect(sized(memory, settings)).toThrow(message);
  });

  test.each<[Record<string, number>, Record<string, string>]>([
    [{ request: 320, limit: 320 }, {}],
    [{ request: 128 }, SMALL_BUFFER],
    [{ limit: 160 }, SMALL_BUFFER],
    [{ request: 128 }, { 'log.cleaner.enable': 'false' }],
  ])('accepts the memory %j (in MiB) with the settings %j', (memory, settings) => {
    expect(sized(memory, settings)).not.toThrow();
  });
});

testOnLinux('the probe parses any generated Kafka Metadata response, and fails on a truncated one', async () => {
  const int = (size: number, value: number) =>
    Array.from({ length: size }, (_, at) => Math.floor(value / 256 ** (size - 1 - at)) % 256);
  const text = (value: string | null) =>
    value === null ? [255, 255] : [...int(2, value.length), ...Buffer.from(value)];
  const list = <T>(items: T[], write: (item: T, index: number) => number[]) => [
    ...int(4, items.length),
    ...items.flatMap(write),
  ];
  const read = (bytes: number[]) =>
    spawnSync('awk', ['-f', join(__dirname, '../../assets/kafka/metadata.awk')], {
      input: Buffer.from(bytes).toString('hex').replace(/.{14}/g, '$&\n'),
      encoding: 'utf8',
    });
  const [id, name] = [fc.nat(100000), fc.stringMatching(/^[\w.-]{1,20}$/)];
  const ids = fc.array(id, { maxLength: 3 });
  const topic = fc.tuple(name, fc.array(fc.tuple(ids, ids), { maxLength: 3 }));
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(id, fc.option(name)), { maxLength: 3 }),
      fc.array(topic, { maxLength: 3 }),
      (brokers, topics) => {
        const partition = (lists: number[][], index: number) => [
          0,
          5,
          ...int(4, index),
          ...(lists[1].length === 0 ? [255, 255, 255, 255] : int(4, lists[1][0])),
          ...lists.flatMap((each) => list(each, (one) => int(4, one))),
        ];
        const bytes = [
          ...int(8, 3),
          ...list(brokers, ([broker, rack]) => [...int(4, broker), ...text('host'), ...int(4, 9091), ...text(rack)]),
          ...text('cluster'),
          ...int(4, 1),
          ...list(topics, ([title, partitions]) => [0, 0, ...text(title), 0, ...list(partitions, partition)]),
        ];
        const commas = (each: number[]) => ['', ...each, ''].join(',');
        expect(read(bytes).stdout.split('\n').slice(0, -1)).toEqual([
          ...brokers.flatMap(([broker, rack]) => ['host host', `broker ${broker} ${rack ?? '-'}`]),
          ...topics.flatMap(([title, partitions]) =>
            partitions.map(
              (lists, index) =>
                `partition ${title} ${index} ${lists.map(commas).join(' ')} ${lists[1].length === 0 ? 'leaderless' : 'led'}`,
            ),
          ),
        ]);
        expect(read(bytes.slice(0, -1)).status).toBe(1);
      },
    ),
    { seed: 1, numRuns: sampleSize(25) },
  );
});

describeOnLinux('member.sh', () => {
  /** Runs it with a broker that gives this answer, or none. */
  function member(action: string, known?: string) {
    const stubs = `metadata() { ${known === undefined ? 'false' : `echo '${known}'`}; }; admin() { echo "$*"; }; CONTROLLERS=0@kafka-0`;
    const text = readFileSync(join(__dirname, '../../assets/kafka/member.sh'), 'utf8').replace(
      '. /scripts/lib.sh\n. /scripts/namespace-guard.sh',
      `${stubs}; POD_NAME=kafka-0 DOMAIN=kafka; refuse_command_in_duplicate() { :; }`,
    );
    const { status, stdout } = spawnSync('bash', ['-c', text, 'member.sh', action, '3'], { encoding: 'utf8' });
    return [status, stdout];
  }

  test.each(['copies', 'leave', 'forget'])('the command %s fails if the broker does not answer', (action) => {
    expect(member(action)).toEqual([1, '']);
  });

  test('the command forget unregisters a broker only if it holds no partition replicas', () => {
    expect(member('forget', 'partition t 0 ,0,3, ,0,')).toEqual([1, '']);
    expect(member('forget', 'partition t 0 ,0,13, ,0,')).toEqual([0, 'cluster unregister --id 3\n']);
  });
});

describe('diff', () => {
  const [three, five] = [kafka(EVERYTHING), kafka({ ...EVERYTHING, replicas: 5 })];

  test('scaling up restarts no pod, and is no hazard', () => {
    expect(five.pod).toEqual(three.pod);
    expect(hazards(three, five)).toEqual([]);
  });

  test('the steps for scaling down move the partitions first, and unregister each broker after its pod is removed', () => {
    const commands = compare(five.objects, three.objects, { minor: 34, fileOf: () => 'new.yaml' }).procedures.flatMap(
      ({ steps }) => steps.map(({ command }) => command),
    );
    expect(commands.join('\n')).toMatch(/leave 4[^]*--replicas=4[^]*forget 4[^]*leave 3[^]*--replicas=3[^]*forget 3/);
  });

  sampledTest.each<[string, Partial<KafkaProps>, string]>([
    ['a downgrade', { image: 'example.com/apache/kafka:4.2.0' }, 'downgrade'],
    ['changing the volume size', { storage: Size.gibibytes(30) }, 'volumeClaimTemplates'],
    ['enabling TLS', { tls: EVERYTHING.tls }, 'the protocol between members'],
    [
      'raising min.insync.replicas',
      { settings: { 'min.insync.replicas': '3' } },
      'stored the value from its first start',
    ],
    ['reducing the number of controllers', { controllers: 1 }, 'the list of controllers'],
  ])('%s is reported as a hazard or as rejected', (_, props, message) => {
    expect(hazards(kafka(), kafka(props))).toContainEqual(expect.stringContaining(message));
  });

  test("switching Kafka's credentials to another Secret gives a note that the password may change", () => {
    const { notJudged } = compare(
      kafka().objects,
      kafka({ credentials: Credentials.fromSecretName('other') }).objects,
      { minor: 34, fileOf: () => 'new.yaml' },
    );
    expect(notJudged.map(({ message }) => message)).toContainEqual(
      expect.stringContaining('the password (PASSWORD) may change'),
    );
  });

  test('a patch release, and adding external addresses to a cluster with TLS, are no hazards', () => {
    expect(hazards(kafka({ tls: EVERYTHING.tls }), kafka({ ...EVERYTHING, version: '4.3.2' }))).toEqual([]);
  });

  test('replacing the StatefulSet of the former software prop by the class Kafka is no hazard', () => {
    const old = storedWorkload('kafka');
    expect(hazards(old, kafka(OPEN))).toEqual([]);
  });
});
