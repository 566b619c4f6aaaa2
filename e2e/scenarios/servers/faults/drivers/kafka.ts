import { deepStrictEqual, match, rejects, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, KafkaProps, Tls } from '../../../../../src';
import { cordon, uncordon } from '../../../support/nodes';
import type { Pod } from '../../../support/pod';
import { followProcedure } from '../../../support/printed-procedure';
import { softwareWorkload } from '../../../support/software-workload';
import { PACKAGES, clientImage, curlImage, exporterImage } from '../../kafka/images';
import { COMMAND, VERSION, kafkaImage, votersIn } from '../../kafka/kafka';
import { assertMajorityGoesOn } from '../cut-off';
import { coldWithoutReplica, copyOfRunning, whenCopyIsOld } from '../disk-faults';
import { appendZeros, newestFile } from '../disks';
import { everySecond } from '../driver';
import { loseDisk } from '../faults';
import { spreadOverNodes } from '../isolation-faults';
import { migration, switchSecurity } from '../migration';
import { namespaceCopy } from '../namespace-copy';
import { renew } from '../renewal';
import { type Driver, type Fault, PATIENCE, type TestBed } from '../test-bed';
import { isThisCheckout } from '../this-checkout';

const EARLIER_VERSION = '4.3.0';
const LOGS = '/var/lib/kafka/data/logs';
const NODE_PORT_BASE = 30020;
export const KAFKA_SETTINGS = {
  // With three partitions, each of the three brokers leads one.
  'num.partitions': '3',
  'message.max.bytes': '3000000',
  // Longer timeouts keep a slow member on a busy machine from being taken for a dead one.
  'controller.quorum.fetch.timeout.ms': '8000',
  'controller.quorum.election.timeout.ms': '4000',
  'controller.quorum.request.timeout.ms': '8000',
  'broker.heartbeat.interval.ms': '5000',
  'broker.session.timeout.ms': '20000',
  // The metadata log is kept short, so that a test soon reaches the point where old entries are discarded.
  'metadata.log.segment.ms': '20000',
  'metadata.log.max.snapshot.interval.ms': '20000',
  'metadata.max.retention.ms': '20000',
};

interface Partition {
  readonly partition: number;
  readonly leader: number;
  readonly replicas: ReadonlyArray<{ readonly id: number }>;
}

async function partitionsOf(testBed: TestBed, topic: string): Promise<readonly Partition[]> {
  return JSON.parse(await testBed.inClient(`client -L -J -t ${topic}`)).topics[0].partitions;
}

function tool({ context }: TestBed, pod: string, ...args: string[]): Promise<string> {
  return context.exec(pod, ['/scripts/tool.sh', ...args], 2 * COMMAND);
}

function inMember({ context }: TestBed, pod: string, line: string): Promise<string> {
  return context.exec(pod, ['bash', '-c', line], COMMAND);
}

/**
 * The numbers that a consumer receives. For the partitions that this member replicates, they must also be in its own
 * files.
 */
async function read(testBed: TestBed, pod: string): Promise<string[]> {
  const ordinal = Number(/\d+$/.exec(pod));
  const own = (await partitionsOf(testBed, 'numbers'))
    .filter(({ replicas }) => replicas.some(({ id }) => id === ordinal))
    .map(({ partition }) => partition);
  const stored = new Set(
    (await inMember(testBed, pod, `cat /dev/null ${LOGS}/numbers-*/*.log | tr -c 'n=0-9;' ' '`)).match(/n=\d+;/g),
  );
  const records = (await testBed.inClient("client -C -q -e -t numbers -f '%p %s\\n'"))
    .trim()
    .split('\n')
    .map((line) => line.split(' '));
  return records
    .filter(([partition, value]) => !own.includes(Number(partition)) || stored.has(value))
    .map(([, value]) => value.slice(2, -1));
}

/** Asserts that the voters are the first three members, each with the directory id of its current disk. */
async function assertVoters(testBed: TestBed): Promise<void> {
  await testBed.until('all members to be ready', () => testBed.isComplete());
  const disks = await Promise.all(
    testBed.ordinals.slice(0, 3).map(async (id) => ({
      id,
      directoryId: /^directory\.id=(.*)$/m.exec(
        await inMember(testBed, testBed.podName(id), `cat ${LOGS}/meta.properties`),
      )![1],
    })),
  );
  await testBed.context.eventually('the new disks to vote', async () => {
    deepStrictEqual(votersIn(await tool(testBed, testBed.podName(), 'metadata-quorum', 'describe', '--status')), disks);
  });
}

/** The test cluster has no load balancers, so the hosts are the names that their Services have inside it. */
const hostIn = (namespace?: string) => `{name}-external.${namespace}.svc.cluster.local`;

async function assertReachedFromOutside(testBed: TestBed): Promise<void> {
  const hosts = testBed.set.identity.pods.map((pod) => `${pod.format(hostIn(testBed.context.namespace))}:9094`);
  const outside = `KAFKA_BOOTSTRAP_SERVERS=${hosts.at(-1)} client`;
  const { brokers } = JSON.parse(await testBed.inClient(`${outside} -L -J`));
  deepStrictEqual(brokers.map(({ name }: { name: string }) => name).sort(), hosts);
  const expected = testBed.expected();
  const records = await testBed.inClient(`${outside} -C -q -e -t numbers`);
  deepStrictEqual(
    expected.filter((number) => !records.includes(`n=${number};`)),
    [],
  );
  await rejects(testBed.inClient(`KAFKA_SASL_PASSWORD=wrong ${outside} -L -m 8`), /Invalid username or password/);
}

async function refusesStrangers(testBed: TestBed): Promise<void> {
  await rejects(testBed.inClient('KAFKA_SASL_PASSWORD=wrong client -L -m 8'), /Invalid username or password/);
  for (const protocol of ['SSL', 'SASL_PLAINTEXT']) {
    await rejects(testBed.inClient(`KAFKA_SECURITY_PROTOCOL=${protocol} client -L -m 5`), /Failed to acquire metadata/);
  }
}

function whenFoundOlder(testBed: TestBed, ordinal: number): Promise<unknown> {
  const pod = testBed.podName(ordinal);
  return testBed.until(`${pod} to notice its older disk`, async () =>
    /^This is an older disk/m.test(await testBed.log(pod)),
  );
}

/** Waits until a member with an empty or an older disk has caught up, and follows the page if its log asks for that. */
async function rejoin(testBed: TestBed, ordinal: number): Promise<void> {
  if (await testBed.waitsForHelp(ordinal, /see "A lost disk"/)) {
    await testBed.runPage('recover', {
      WITH_DATA: testBed.podName(testBed.ordinals.find((other) => other !== ordinal)),
    });
    testBed.notes.add('by the steps of the page');
  }
  await assertVoters(testBed);
}

async function rejoinWithOlderDisk(testBed: TestBed, ordinal: number): Promise<void> {
  await whenFoundOlder(testBed, ordinal);
  await rejoin(testBed, ordinal);
}

/** The copy cannot read its node. Once it has said so, it gets that right, so that only the guard protects the original. */
async function letCopyReadNodes(copy: TestBed, original: TestBed): Promise<void> {
  const { client, namespace } = copy.context;
  // Earlier releases do not explain the refusal.
  if (isThisCheckout(original.library)) {
    await copy.until('the copy to say that it cannot read its node', async () =>
      (await copy.log(copy.podName())).includes(`this pod in the namespace ${namespace} read its node`),
    );
  }
  const ofOriginal: any = original.render().objects.find(({ kind }) => kind === 'ClusterRoleBinding');
  const binding = {
    ...ofOriginal,
    metadata: { name: `${namespace}.zone` },
    subjects: [{ ...ofOriginal.subjects[0], namespace }],
  };
  copy.context.atEnd(async () => client.delete(await client.pathOf(binding)));
  await client.apply([binding]);
}

export function declareKafka(more: Partial<KafkaProps> = {}): Driver['declare'] {
  return (chart, name, props, library) =>
    new library.Kafka(chart, name, {
      version: VERSION,
      settings: KAFKA_SETTINGS,
      resources: { memory: { request: Size.mebibytes(768) } },
      rackFromZone: true,
      external: props.tls && { host: hostIn(chart.namespace), sourceRanges: ['0.0.0.0/0'] },
      ...props,
      ...more,
    });
}

const kafka: Driver = {
  id: 'kafka',
  title: 'Kafka',
  page: 'kafka.md',
  name: 'kafka',
  images: () => [clientImage(), kafkaImage(), curlImage(), exporterImage()],
  packages: PACKAGES,
  // The writer pauses, because each write costs the brokers several handshakes.
  writer: everySecond('sleep 1; echo "n=$n;" | client -P -t numbers -X acks=all -X message.timeout.ms=10000'),
  tls: { ports: [9092, 9093, 9094] },
  metrics: [
    /^kafka_server_replicamanager_underreplicatedpartitions 0/m,
    /^kafka_server_brokertopicmetrics_messagesin_total\{topic="numbers"/m,
  ],
  halfWay: /Founding a cluster/,
  earlierPatch: { version: EARLIER_VERSION, images: () => [kafkaImage(EARLIER_VERSION)] },
  refusedSettings: { 'num.io.threads': 'many' },
  after: {
    'partition': assertMajorityGoesOn,
    'disk-full': async (testBed) => {
      const logs = await Promise.all(testBed.ordinals.map((ordinal) => testBed.log(testBed.podName(ordinal))));
      match(logs.join('\n'), /^This disk has less than \d+ MiB free/m);
    },
    'older-disk': rejoinWithOlderDisk,
    'older-disk-cold': rejoinWithOlderDisk,
  },
  tearLog: (folder) => {
    appendZeros(newestFile(folder, /numbers-\d+\/\d+\.log$/));
    appendZeros(newestFile(folder, /__cluster_metadata-0\/\d+\.log$/));
  },
  writeMuch: (testBed) =>
    testBed.inClient('head -c 500000 /dev/zero > /tmp/much; client -P -t much -X message.timeout.ms=10000 /tmp/much'),
  declare: declareKafka(),
  read,
  version: async (testBed) =>
    /kafka-clients-([\d.]+)\.jar/.exec(await inMember(testBed, testBed.podName(), 'ls /opt/kafka/libs'))![1],
  // The leader of the controllers. It also leads a partition, unless it has restarted recently.
  leader: async (testBed) =>
    Number(
      (
        await testBed.until('a controller to lead', async () => {
          return (
            /"leaderId":(\d+)/.exec(
              await inMember(testBed, testBed.podName(), `cat ${LOGS}/__cluster_metadata-0/quorum-state`),
            ) ?? undefined
          );
        })
      )[1],
    ),
  refusesStrangers,
  whenFormed: assertVoters,
  discardLog: async (testBed) => {
    const { name } = (await testBed.set.pods()).find(({ ready, ending }) => ready && !ending)!;
    const segments = async () =>
      (await inMember(testBed, name, `ls ${LOGS}/__cluster_metadata-0`)).match(/\d+(?=\.log$)/gm)!.map(Number);
    const needed = Math.max(...(await segments()));
    await testBed.context.eventually('a record of another topic', () =>
      testBed.inClient('seq 10 | client -P -t short -p 0 -X message.timeout.ms=20000'),
    );
    await inMember(
      testBed,
      name,
      'echo \'{"version":1,"partitions":[{"topic":"short","partition":0,"offset":5}]}\' > /tmp/offsets.json',
    );
    match(await tool(testBed, name, 'delete-records', '--offset-json-file', '/tmp/offsets.json'), /low_watermark: 5/);
    await testBed.until('the controllers to discard their log', async () => Math.min(...(await segments())) > needed);
  },
  // A follower stops replicating a partition whose next batch is larger than its own segment size.
  breakReplication: async (testBed, pod) => {
    const id = /\d+$/.exec(pod)![0];
    await testBed.context.eventually('a topic', () =>
      testBed.inClient('echo small | client -P -t large -X message.timeout.ms=20000'),
    );
    const config = (...change: string[]) =>
      tool(testBed, pod, 'configs', '--alter', '--entity-type', 'brokers', '--entity-name', id, ...change);
    await config('--add-config', 'log.segment.bytes=1048576');
    const { partition } = (await partitionsOf(testBed, 'large')).find(({ leader }) => leader !== Number(id))!;
    await testBed.inClient(
      `head -c 1500000 /dev/zero > /tmp/large; client -P -t large -p ${partition} -X acks=1 -X message.max.bytes=3000000 /tmp/large`,
    );
    await testBed.until(`${pod} not to be ready`, async () => !(await testBed.set.pod(Number(id))).ready, 60);
    match(await inMember(testBed, pod, '/scripts/ready.sh || true'), /not in sync, such as large-/);
    await config('--delete-config', 'log.segment.bytes');
    // Wait for a new metadata snapshot. A broker starts with the settings of its last one, and would stop replicating
    // the partition again.
    await testBed.until('a snapshot without that setting', async () => {
      return !(
        await inMember(testBed, pod, `tr -cd a-z. < $(ls ${LOGS}/__cluster_metadata-0/*.checkpoint | tail -n 1)`)
      ).includes('log.segment.bytes');
    });
  },
  afterDiskLoss: rejoin,
  scale: async (testBed, replicas) => {
    if (replicas < testBed.props.replicas) {
      await followProcedure(testBed.context, testBed.render(), testBed.render({ replicas }));
      testBed.notes.add('by the steps of `diff`');
      return testBed.apply({ replicas });
    }
    await testBed.apply({ replicas });
    await testBed.until('the new brokers to be ready', () => testBed.isComplete());
    // Renew the certificate for the new names, as cert-manager would. The added brokers have no controller listener.
    await renew(testBed, [9092, 9094]);
    await testBed.runPage('spread', { TOPIC: 'numbers' });
    await testBed.until('a new broker to have a copy', async () => {
      const partitions = await partitionsOf(testBed, 'numbers');
      return (
        partitions.every((each) => each.replicas.length === 3) &&
        partitions.some((each) => each.replicas.some(({ id }) => id > 2))
      );
    });
    await assertReachedFromOutside(testBed);
  },
};

const outside: Fault = {
  name: 'outside',
  title: 'each broker is reached through its own Service, and has its zone as rack',
  // This fault needs a new server, because `ordinals-start` leaves one with node ports.
  fresh: true,
  run: async (testBed) => {
    await testBed.create();
    await testBed.verify();
    await assertReachedFromOutside(testBed);
    const known = await inMember(testBed, testBed.podName(), '. /scripts/lib.sh; metadata');
    for (const { ordinal, node } of await testBed.set.pods()) {
      const { metadata } = await testBed.context.client.get(`/api/v1/nodes/${node}`);
      match(known, new RegExp(`^broker ${ordinal} ${metadata.labels['topology.kubernetes.io/zone']}$`, 'm'));
    }
    writeFileSync(testBed.folder.file('shop-password'), 'of-the-shop');
    await testBed.runPage('add-user');
    // Use Kafka's own client, because Debian's kcat cannot authenticate with SCRAM against Kafka 4.
    const login =
      'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="shop" password="of-the-shop";';
    const asShop = `. /scripts/lib.sh; { cat $RUN/client.properties; echo sasl.mechanism=SCRAM-SHA-512; echo '${login}'; } > $RUN/shop.properties
      run_tool topics --bootstrap-server $EXTERNAL_HOST:9094 --command-config $RUN/shop.properties --list`;
    match(await inMember(testBed, testBed.podName(), asShop), /^numbers$/m);
  },
};

/** After all brokers have crashed, Kafka elects the one that it fenced last, regardless of what is on its disk. */
const crashAndLoseDisk: Fault = {
  name: 'empty-crash',
  title: 'all members are killed, and the last one returns with an empty disk',
  run: async (testBed) => {
    await assertVoters(testBed);
    const { context, set } = testBed;
    const last = Math.max(...testBed.ordinals);
    await testBed.kill(...(await set.pods()));
    await testBed.stopAll();
    const [claim] = set.identity.pod(last).claims;
    await context.client.delete(context.path(`persistentvolumeclaims/${claim}`));
    await testBed.until(`${claim} to be gone`, async () => !(claim in (await set.volumes())));
    await testBed.apply();
    await rejoin(testBed, last);
  },
};

const crashWithOlderDisk: Fault = {
  name: 'older-crash',
  title: 'all members are killed, and the last one returns with an older disk',
  run: async (testBed) => {
    const copy = await copyOfRunning(testBed, await testBed.set.pod(Math.max(...testBed.ordinals)));
    await whenCopyIsOld(testBed);
    await testBed.kill(...(await testBed.set.pods()));
    await testBed.stopAll();
    await copy.putBack();
    await testBed.apply();
    await rejoinWithOlderDisk(testBed, copy.ordinal);
  },
};

/** Stops a broker and cordons its node, and waits until the others have confirmed writes without it. */
async function leaveBehind(testBed: TestBed, pod: Pod): Promise<void> {
  await testBed.keepDown(pod);
  await testBed.writer.whenWriting(PATIENCE);
}

/**
 * If all brokers stop at once, chance decides whether the partitions wait for the one that stays down. This fault
 * brings about the case in which they do not, and `crash-without-replica` the other.
 */
const restartWithoutBroker = coldWithoutReplica(async (testBed, away) => {
  await leaveBehind(testBed, away);
  await testBed.stopAll();
  testBed.notes.add('if that replica has stopped first');
});

/**
 * The first broker is out of sync and the second has crashed, so only the third is still eligible to lead.
 * See https://github.com/apache/kafka/blob/057228f6fa65/docs/operations/eligible-leader-replicas.md
 */
const crashWithoutBroker: Fault = {
  name: 'crash-without-replica',
  title: 'one member stops, the others are killed, and one of those stays down',
  run: async (testBed) => {
    const { context, set } = testBed;
    await spreadOverNodes(testBed);
    const [behind, crashed, away] = await Promise.all(testBed.ordinals.map((ordinal) => set.pod(ordinal)));
    const stopped = Date.now();
    await leaveBehind(testBed, behind);
    await testBed.kill(crashed, away);
    await testBed.stopAll();

    await uncordon(context, behind.node);
    await cordon(context, away.node);
    await testBed.apply();
    await testBed.until('the other members to be ready', async () => {
      return (await set.pods()).filter(({ ready }) => ready).length === 2;
    });
    const partitions = await tool(testBed, crashed.name, 'topics', '--describe', '--topic', 'numbers');
    match(partitions, new RegExp(`\\tLeader: none\\t.*\\tElr: ${away.ordinal}\\t`));

    testBed.writer.forgetSince(stopped);
    await testBed.runPage('recover', { WITH_DATA: crashed.name });
    await testBed.writer.whenWriting(PATIENCE);
    await uncordon(context, away.node);
    testBed.notes.add('by the steps of the page; may lose the writes since the first member stopped');
  },
};

/** Asserts that a member does not start as soon as a majority of the controllers has answered. */
async function assertWaitsForMinority(testBed: TestBed, ordinal: number): Promise<void> {
  const pod = testBed.podName(ordinal);
  const outcome = await testBed.until(`a majority to answer ${pod}`, async () => {
    if ((await testBed.set.pod(ordinal)).ready) return 'started';
    // The two copies are made one after the other, so the later one can already reveal the earlier one.
    return /^(Waiting up to \d+ s|This is an older disk)/m.test(await testBed.log(pod)) && 'waiting';
  });
  strictEqual(outcome, 'waiting', `${pod} has started with its older disk`);
}

const olderMajority: Fault = {
  name: 'older-majority',
  title: 'two members return first, with older disks, and one is told to start anyway',
  run: async (testBed) => {
    await spreadOverNodes(testBed);
    await testBed.verify();
    const copied = Date.now();
    const [newer, ...pods] = await testBed.set.pods();
    const copies = [await copyOfRunning(testBed, pods[0]), await copyOfRunning(testBed, pods[1])];
    await whenCopyIsOld(testBed);
    await testBed.stopAll();
    for (const copy of copies) await copy.putBack();
    // The older members are a majority, so the worst case is that they start first.
    await cordon(testBed.context, newer.node);
    await testBed.apply();
    for (const { ordinal } of pods) await assertWaitsForMinority(testBed, ordinal);
    await uncordon(testBed.context, newer.node);
    for (const { ordinal } of pods) await whenFoundOlder(testBed, ordinal);
    testBed.writer.forgetSince(copied);
    await testBed.runPage('accept-older-disk', { OLDER: pods[1].name });
    await rejoin(testBed, pods[0].ordinal);
    testBed.notes.add('by the steps of the page; may lose the writes since the copy');
  },
};

const otherOrdinals: Fault = {
  name: 'ordinals-start',
  title: '`ordinalsStart: 5`',
  fresh: true,
  run: async (testBed) => {
    const { driver, context } = testBed;
    testBed.driver = {
      ...driver,
      declare: declareKafka({ external: { host: 'nodes.example.com', nodePortBase: NODE_PORT_BASE } }),
    };
    await testBed.create({ workload: { ordinalsStart: 5, runAs: 54321 } });
    await testBed.verify();
    testBed.driver = driver;
    const { status } = await context.client.get(context.path('pods/kafka-5'));
    const address = `${status.hostIP}:${NODE_PORT_BASE + 6}`;
    const { brokers } = JSON.parse(
      await testBed.inClient(
        `KAFKA_BOOTSTRAP_SERVERS=${address} client -L -J -X ssl.endpoint.identification.algorithm=none`,
      ),
    );
    deepStrictEqual(
      brokers.map(({ name }: { name: string }) => name).sort(),
      [5, 6, 7].map((id) => `nodes.example.com:${NODE_PORT_BASE + id}`),
    );
    testBed.notes.add('as another user, with node ports');
  },
};

const declareSoftware: Driver['declare'] = (chart, name, { replicas, storage }) => {
  const envVariables = { KAFKA_HEAP_OPTS: kplus.EnvValue.fromValue('-Xmx384m') };
  const resources = { memory: { request: Size.mebibytes(768) } };
  const workload = softwareWorkload(chart, name, 'kafka', {
    replicas,
    bootstrapSize: 3,
    server: { claim: { storage }, envVariables, resources },
  });
  const connect = ({ containers: [{ env }] }: kplus.AbstractPod) => {
    env.addVariable('KAFKA_BOOTSTRAP_SERVERS', kplus.EnvValue.fromValue(workload.peers('{fqdn}:9092')));
    env.addVariable('KAFKA_SECURITY_PROTOCOL', kplus.EnvValue.fromValue('PLAINTEXT'));
  };
  // The certificate must already be valid for the class, which takes over this workload later.
  return {
    workload,
    connect,
    tlsNames: () => [...workload.identity.tlsNames(), `*.${chart.namespace}.svc.cluster.local`],
  };
};

async function secureAndLoseDisk(testBed: TestBed): Promise<void> {
  await testBed.verify();
  await switchSecurity(testBed, {
    credentials: Credentials.fromSecretName('kafka-password'),
    tls: Tls.fromSecretName('kafka-tls'),
  });
  await refusesStrangers(testBed);
  await loseDisk(testBed, 'migration', await testBed.follower());
  await testBed.verify();
  await switchSecurity(testBed, { credentials: Credentials.none('as before'), tls: undefined });
}

/**
 * Applies with kubectl as a user would have done, because kubectl later removes only fields that it has applied itself.
 */
async function applyWithKubectl(testBed: TestBed): Promise<void> {
  testBed.writeDist();
  await testBed.shell('kubectl apply -f dist');
}

const moved = migration({
  from: { declare: declareSoftware },
  props: { credentials: Credentials.none('as before') },
  before: applyWithKubectl,
  after: secureAndLoseDisk,
});

export const KAFKA_DRIVER: Driver = {
  ...kafka,
  faults: [
    otherOrdinals,
    outside,
    crashAndLoseDisk,
    crashWithOlderDisk,
    restartWithoutBroker,
    crashWithoutBroker,
    olderMajority,
    moved,
    namespaceCopy({ unblockCopy: letCopyReadNodes }),
  ],
};
