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
import { isThisCheckout } from '../this-checkout';
import { type Driver, type Fault, PATIENCE, type Trial } from '../trial';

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

async function partitionsOf(trial: Trial, topic: string): Promise<readonly Partition[]> {
  return JSON.parse(await trial.inClient(`client -L -J -t ${topic}`)).topics[0].partitions;
}

function tool({ context }: Trial, pod: string, ...args: string[]): Promise<string> {
  return context.exec(pod, ['/scripts/tool.sh', ...args], 2 * COMMAND);
}

function inMember({ context }: Trial, pod: string, line: string): Promise<string> {
  return context.exec(pod, ['bash', '-c', line], COMMAND);
}

/**
 * The numbers that a consumer receives. For the partitions that this member replicates, they must also be in its own
 * files.
 */
async function read(trial: Trial, pod: string): Promise<string[]> {
  const ordinal = Number(/\d+$/.exec(pod));
  const own = (await partitionsOf(trial, 'numbers'))
    .filter(({ replicas }) => replicas.some(({ id }) => id === ordinal))
    .map(({ partition }) => partition);
  const stored = new Set(
    (await inMember(trial, pod, `cat /dev/null ${LOGS}/numbers-*/*.log | tr -c 'n=0-9;' ' '`)).match(/n=\d+;/g),
  );
  const records = (await trial.inClient("client -C -q -e -t numbers -f '%p %s\\n'"))
    .trim()
    .split('\n')
    .map((line) => line.split(' '));
  return records
    .filter(([partition, value]) => !own.includes(Number(partition)) || stored.has(value))
    .map(([, value]) => value.slice(2, -1));
}

/** Asserts that the voters are the first three members, each with the directory id of its current disk. */
async function assertVoters(trial: Trial): Promise<void> {
  await trial.until('all members to be ready', () => trial.isComplete());
  const disks = await Promise.all(
    trial.ordinals.slice(0, 3).map(async (id) => ({
      id,
      directoryId: /^directory\.id=(.*)$/m.exec(
        await inMember(trial, trial.podName(id), `cat ${LOGS}/meta.properties`),
      )![1],
    })),
  );
  await trial.context.eventually('the new disks to vote', async () => {
    deepStrictEqual(votersIn(await tool(trial, trial.podName(), 'metadata-quorum', 'describe', '--status')), disks);
  });
}

/** The test cluster has no load balancers, so the hosts are the names that their Services have inside it. */
const hostIn = (namespace?: string) => `{name}-external.${namespace}.svc.cluster.local`;

async function assertReachedFromOutside(trial: Trial): Promise<void> {
  const hosts = trial.set.identity.pods.map((pod) => `${pod.format(hostIn(trial.context.namespace))}:9094`);
  const outside = `KAFKA_BOOTSTRAP_SERVERS=${hosts.at(-1)} client`;
  const { brokers } = JSON.parse(await trial.inClient(`${outside} -L -J`));
  deepStrictEqual(brokers.map(({ name }: { name: string }) => name).sort(), hosts);
  const expected = trial.expected();
  const records = await trial.inClient(`${outside} -C -q -e -t numbers`);
  deepStrictEqual(
    expected.filter((number) => !records.includes(`n=${number};`)),
    [],
  );
  await rejects(trial.inClient(`KAFKA_SASL_PASSWORD=wrong ${outside} -L -m 8`), /Invalid username or password/);
}

async function refusesStrangers(trial: Trial): Promise<void> {
  await rejects(trial.inClient('KAFKA_SASL_PASSWORD=wrong client -L -m 8'), /Invalid username or password/);
  for (const protocol of ['SSL', 'SASL_PLAINTEXT']) {
    await rejects(trial.inClient(`KAFKA_SECURITY_PROTOCOL=${protocol} client -L -m 5`), /Failed to acquire metadata/);
  }
}

function whenFoundOlder(trial: Trial, ordinal: number): Promise<unknown> {
  const pod = trial.podName(ordinal);
  return trial.until(`${pod} to notice its older disk`, async () =>
    /^This disk is an older copy/m.test(await trial.log(pod)),
  );
}

/** Waits until a member with an empty or an older disk has caught up, and follows the page if its log asks for that. */
async function rejoin(trial: Trial, ordinal: number): Promise<void> {
  if (await trial.waitsForHelp(ordinal, /see "A lost disk"/)) {
    await trial.runPage('recover', { WITH_DATA: trial.podName(trial.ordinals.find((other) => other !== ordinal)) });
    trial.notes.add('by the steps of the page');
  }
  await assertVoters(trial);
}

async function rejoinWithOlderDisk(trial: Trial, ordinal: number): Promise<void> {
  await whenFoundOlder(trial, ordinal);
  await rejoin(trial, ordinal);
}

/** The copy cannot read its node. Once it has said so, it gets that right, so that only the guard protects the original. */
async function letCopyReadNodes(copy: Trial, original: Trial): Promise<void> {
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
      external: props.tls && { host: hostIn(chart.namespace) },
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
    'disk-full': async (trial) => {
      const logs = await Promise.all(trial.ordinals.map((ordinal) => trial.log(trial.podName(ordinal))));
      match(logs.join('\n'), /^This disk has less than \d+ MiB free/m);
    },
    'older-disk': rejoinWithOlderDisk,
    'older-disk-cold': rejoinWithOlderDisk,
  },
  tearLog: (folder) => {
    appendZeros(newestFile(folder, /numbers-\d+\/\d+\.log$/));
    appendZeros(newestFile(folder, /__cluster_metadata-0\/\d+\.log$/));
  },
  writeMuch: (trial) =>
    trial.inClient('head -c 500000 /dev/zero > /tmp/much; client -P -t much -X message.timeout.ms=10000 /tmp/much'),
  declare: declareKafka(),
  read,
  version: async (trial) =>
    /kafka-clients-([\d.]+)\.jar/.exec(await inMember(trial, trial.podName(), 'ls /opt/kafka/libs'))![1],
  // The leader of the controllers. It also leads a partition, unless it has restarted recently.
  leader: async (trial) =>
    Number(
      (
        await trial.until('a controller to lead', async () => {
          return (
            /"leaderId":(\d+)/.exec(
              await inMember(trial, trial.podName(), `cat ${LOGS}/__cluster_metadata-0/quorum-state`),
            ) ?? undefined
          );
        })
      )[1],
    ),
  refusesStrangers,
  whenFormed: assertVoters,
  discardLog: async (trial) => {
    const { name } = (await trial.set.pods()).find(({ ready, ending }) => ready && !ending)!;
    const segments = async () =>
      (await inMember(trial, name, `ls ${LOGS}/__cluster_metadata-0`)).match(/\d+(?=\.log$)/gm)!.map(Number);
    const needed = Math.max(...(await segments()));
    await trial.context.eventually('a record of another topic', () =>
      trial.inClient('seq 10 | client -P -t short -p 0 -X message.timeout.ms=20000'),
    );
    await inMember(
      trial,
      name,
      'echo \'{"version":1,"partitions":[{"topic":"short","partition":0,"offset":5}]}\' > /tmp/offsets.json',
    );
    match(await tool(trial, name, 'delete-records', '--offset-json-file', '/tmp/offsets.json'), /low_watermark: 5/);
    await trial.until('the controllers to discard their log', async () => Math.min(...(await segments())) > needed);
  },
  // A follower stops replicating a partition whose next batch is larger than its own segment size.
  breakReplication: async (trial, pod) => {
    const id = /\d+$/.exec(pod)![0];
    await trial.context.eventually('a topic', () =>
      trial.inClient('echo small | client -P -t large -X message.timeout.ms=20000'),
    );
    const config = (...change: string[]) =>
      tool(trial, pod, 'configs', '--alter', '--entity-type', 'brokers', '--entity-name', id, ...change);
    await config('--add-config', 'log.segment.bytes=1048576');
    const { partition } = (await partitionsOf(trial, 'large')).find(({ leader }) => leader !== Number(id))!;
    await trial.inClient(
      `head -c 1500000 /dev/zero > /tmp/large; client -P -t large -p ${partition} -X acks=1 -X message.max.bytes=3000000 /tmp/large`,
    );
    await trial.until(`${pod} not to be ready`, async () => !(await trial.set.pod(Number(id))).ready, 60);
    match(await inMember(trial, pod, '/scripts/ready.sh || true'), /not in sync, such as large-/);
    await config('--delete-config', 'log.segment.bytes');
    // Wait for a new metadata snapshot. A broker starts with the settings of its last one, and would stop replicating
    // the partition again.
    await trial.until('a snapshot without that setting', async () => {
      return !(
        await inMember(trial, pod, `tr -cd a-z. < $(ls ${LOGS}/__cluster_metadata-0/*.checkpoint | tail -n 1)`)
      ).includes('log.segment.bytes');
    });
  },
  afterDiskLoss: rejoin,
  scale: async (trial, replicas) => {
    if (replicas < trial.props.replicas) {
      await followProcedure(trial.context, trial.render(), trial.render({ replicas }));
      trial.notes.add('by the steps of `diff`');
      return trial.apply({ replicas });
    }
    await trial.apply({ replicas });
    await trial.until('the new brokers to be ready', () => trial.isComplete());
    // Renew the certificate for the new names, as cert-manager would. The added brokers have no controller listener.
    await renew(trial, [9092, 9094]);
    await trial.runPage('spread', { TOPIC: 'numbers' });
    await trial.until('a new broker to have a copy', async () => {
      const partitions = await partitionsOf(trial, 'numbers');
      return (
        partitions.every((each) => each.replicas.length === 3) &&
        partitions.some((each) => each.replicas.some(({ id }) => id > 2))
      );
    });
    await assertReachedFromOutside(trial);
  },
};

const outside: Fault = {
  name: 'outside',
  title: 'each broker is reached through its own Service, and has its zone as rack',
  // This fault needs a new server, because `ordinals-start` leaves one with node ports.
  fresh: true,
  run: async (trial) => {
    await trial.create();
    await trial.verify();
    await assertReachedFromOutside(trial);
    const known = await inMember(trial, trial.podName(), '. /scripts/lib.sh; metadata');
    for (const { ordinal, node } of await trial.set.pods()) {
      const { metadata } = await trial.context.client.get(`/api/v1/nodes/${node}`);
      match(known, new RegExp(`^broker ${ordinal} ${metadata.labels['topology.kubernetes.io/zone']}$`, 'm'));
    }
    writeFileSync(trial.folder.file('shop-password'), 'of-the-shop');
    await trial.runPage('add-user');
    // Use Kafka's own client, because Debian's kcat cannot authenticate with SCRAM against Kafka 4.
    const login =
      'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="shop" password="of-the-shop";';
    const asShop = `. /scripts/lib.sh; { cat $RUN/client.properties; echo sasl.mechanism=SCRAM-SHA-512; echo '${login}'; } > $RUN/shop.properties
      run_tool topics --bootstrap-server $EXTERNAL_HOST:9094 --command-config $RUN/shop.properties --list`;
    match(await inMember(trial, trial.podName(), asShop), /^numbers$/m);
  },
};

/** After all brokers have crashed, Kafka elects the one that it fenced last, regardless of what is on its disk. */
const crashAndLoseDisk: Fault = {
  name: 'empty-crash',
  title: 'all members are killed, and the last one returns with an empty disk',
  run: async (trial) => {
    await assertVoters(trial);
    const { context, set } = trial;
    const last = Math.max(...trial.ordinals);
    await trial.kill(...(await set.pods()));
    await trial.stopAll();
    const [claim] = set.identity.pod(last).claims;
    await context.client.delete(context.path(`persistentvolumeclaims/${claim}`));
    await trial.until(`${claim} to be gone`, async () => !(claim in (await set.volumes())));
    await trial.apply();
    await rejoin(trial, last);
  },
};

const crashWithOlderDisk: Fault = {
  name: 'older-crash',
  title: 'all members are killed, and the last one returns with an older disk',
  run: async (trial) => {
    const copy = await copyOfRunning(trial, await trial.set.pod(Math.max(...trial.ordinals)));
    await whenCopyIsOld(trial);
    await trial.kill(...(await trial.set.pods()));
    await trial.stopAll();
    await copy.putBack();
    await trial.apply();
    await rejoinWithOlderDisk(trial, copy.ordinal);
  },
};

/** Stops a broker and cordons its node, and waits until the others have confirmed writes without it. */
async function leaveBehind(trial: Trial, pod: Pod): Promise<void> {
  await trial.keepDown(pod);
  await trial.writer.whenWriting(PATIENCE);
}

/**
 * If all brokers stop at once, chance decides whether the partitions wait for the one that stays down. This fault
 * brings about the case in which they do not, and `crash-without-replica` the other.
 */
const restartWithoutBroker = coldWithoutReplica(async (trial, away) => {
  await leaveBehind(trial, away);
  await trial.stopAll();
  trial.notes.add('if that replica has stopped first');
});

/**
 * The first broker is out of sync and the second has crashed, so only the third is still eligible to lead.
 * See https://github.com/apache/kafka/blob/057228f6fa65/docs/operations/eligible-leader-replicas.md
 */
const crashWithoutBroker: Fault = {
  name: 'crash-without-replica',
  title: 'one member stops, the others are killed, and one of those stays down',
  run: async (trial) => {
    const { context, set } = trial;
    await spreadOverNodes(trial);
    const [behind, crashed, away] = await Promise.all(trial.ordinals.map((ordinal) => set.pod(ordinal)));
    const stopped = Date.now();
    await leaveBehind(trial, behind);
    await trial.kill(crashed, away);
    await trial.stopAll();

    await uncordon(context, behind.node);
    await cordon(context, away.node);
    await trial.apply();
    await trial.until('the other members to be ready', async () => {
      return (await set.pods()).filter(({ ready }) => ready).length === 2;
    });
    const partitions = await tool(trial, crashed.name, 'topics', '--describe', '--topic', 'numbers');
    match(partitions, new RegExp(`\\tLeader: none\\t.*\\tElr: ${away.ordinal}\\t`));

    trial.writer.forgetSince(stopped);
    await trial.runPage('recover', { WITH_DATA: crashed.name });
    await trial.writer.whenWriting(PATIENCE);
    await uncordon(context, away.node);
    trial.notes.add('by the steps of the page; may lose the writes since the first member stopped');
  },
};

/** Asserts that a member does not start as soon as a majority of the controllers has answered. */
async function assertWaitsForMinority(trial: Trial, ordinal: number): Promise<void> {
  const pod = trial.podName(ordinal);
  const outcome = await trial.until(`a majority to answer ${pod}`, async () => {
    if ((await trial.set.pod(ordinal)).ready) return 'started';
    // The two copies are made one after the other, so the later one can already reveal the earlier one.
    return /^(Waiting up to \d+ s|This disk is an older copy)/m.test(await trial.log(pod)) && 'waiting';
  });
  strictEqual(outcome, 'waiting', `${pod} has started with its older disk`);
}

const olderMajority: Fault = {
  name: 'older-majority',
  title: 'two members return first, with older disks, and one is told to start anyway',
  run: async (trial) => {
    await spreadOverNodes(trial);
    await trial.verify();
    const copied = Date.now();
    const [newer, ...pods] = await trial.set.pods();
    const copies = [await copyOfRunning(trial, pods[0]), await copyOfRunning(trial, pods[1])];
    await whenCopyIsOld(trial);
    await trial.stopAll();
    for (const copy of copies) await copy.putBack();
    // The older members are a majority, so the worst case is that they start first.
    await cordon(trial.context, newer.node);
    await trial.apply();
    for (const { ordinal } of pods) await assertWaitsForMinority(trial, ordinal);
    await uncordon(trial.context, newer.node);
    for (const { ordinal } of pods) await whenFoundOlder(trial, ordinal);
    trial.writer.forgetSince(copied);
    await trial.runPage('accept-older-disk', { OLDER: pods[1].name });
    await rejoin(trial, pods[0].ordinal);
    trial.notes.add('by the steps of the page; may lose the writes since the copy');
  },
};

const otherOrdinals: Fault = {
  name: 'ordinals-start',
  title: '`ordinalsStart: 5`',
  fresh: true,
  run: async (trial) => {
    const { driver, context } = trial;
    trial.driver = {
      ...driver,
      declare: declareKafka({ external: { host: 'nodes.example.com', nodePortBase: NODE_PORT_BASE } }),
    };
    await trial.create({ workload: { ordinalsStart: 5, runAs: 54321 } });
    await trial.verify();
    trial.driver = driver;
    const { status } = await context.client.get(context.path('pods/kafka-5'));
    const address = `${status.hostIP}:${NODE_PORT_BASE + 6}`;
    const { brokers } = JSON.parse(
      await trial.inClient(
        `KAFKA_BOOTSTRAP_SERVERS=${address} client -L -J -X ssl.endpoint.identification.algorithm=none`,
      ),
    );
    deepStrictEqual(
      brokers.map(({ name }: { name: string }) => name).sort(),
      [5, 6, 7].map((id) => `nodes.example.com:${NODE_PORT_BASE + id}`),
    );
    trial.notes.add('as another user, with node ports');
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

async function secureAndLoseDisk(trial: Trial): Promise<void> {
  await trial.verify();
  await switchSecurity(trial, {
    credentials: Credentials.fromSecretName('kafka-password'),
    tls: Tls.fromSecretName('kafka-tls'),
  });
  await refusesStrangers(trial);
  await loseDisk(trial, 'migration', await trial.follower());
  await trial.verify();
  await switchSecurity(trial, { credentials: Credentials.none('as before'), tls: undefined });
}

/**
 * Applies with kubectl as a user would have done, because kubectl later removes only fields that it has applied itself.
 */
async function applyWithKubectl(trial: Trial): Promise<void> {
  trial.writeDist();
  await trial.shell('kubectl apply -f dist');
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
