import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { storedWorkload } from './software-0.14.0';
import { rendered, variablesOf } from './support';
import {
  Credentials,
  Disruption,
  ManifestChecker,
  ManifestDiff,
  Metrics,
  Tls,
  ZooKeeper,
  ZooKeeperProps,
} from '../../src';
import { compare } from '../../src/diff/pipeline/compare';

const USUAL = {
  version: '3.9.5',
  storage: Size.gibibytes(10),
  credentials: Credentials.fromSecretName('zookeeper-password'),
};
const OPEN = { credentials: Credentials.none('a test') };
const EVERYTHING = { tls: Tls.fromIssuer('ca'), metrics: Metrics.podMonitor() };
const zooKeeper = (props: Partial<ZooKeeperProps> = {}) =>
  rendered((chart) => new ZooKeeper(chart, 'zookeeper', { ...USUAL, ...props }));
const hazards = (old: { yaml: string }, now: { yaml: string }) =>
  new ManifestDiff()
    .compareYaml(old.yaml, now.yaml)
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')
    .map(({ message }) => message);
const commands = (old: { objects: any[] }, now: { objects: any[] }) =>
  compare(old.objects, now.objects, { minor: 34, fileOf: () => 'new.yaml' })
    .procedures.flatMap(({ steps }) => steps.map(({ command }) => command))
    .join('\n');

test.each<[string, Partial<ZooKeeperProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['five members', { ...EVERYTHING, replicas: 5 }],
  ['ordinals from 5', { workload: { ordinalsStart: 5 } }],
  ['one member without a password', { ...OPEN, replicas: 1, disruption: Disruption.allowOutage('a test') }],
  ['arbitraryUser', { arbitraryUser: true }],
  ['a memory limit', { resources: { memory: { request: Size.mebibytes(512), limit: Size.mebibytes(512) } } }],
])('neither the synth nor check reports a finding for ZooKeeper with %s', (_, props) => {
  const { server, yaml } = zooKeeper({ ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([OPEN, EVERYTHING])(
  'the ZooKeeper pod template matches its snapshot with no password and with TLS and metrics, since a change would restart every pod (case %#)',
  (props) => {
    expect(zooKeeper(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

test('check reports a PVC that is mounted outside the data directory, although a script starts ZooKeeper', () => {
  const moved = zooKeeper().yaml.replace('mountPath: /data', 'mountPath: /elsewhere');
  expect(new ManifestChecker().checkYaml(moved).map(({ ruleId }) => ruleId)).toContain('data-off-claim');
});

test('connect() gives a client the address of ZooKeeper, plus the login and the CA file if ZooKeeper has a password and TLS', () => {
  const clientOf = (props: Partial<ZooKeeperProps>) =>
    variablesOf(
      rendered((chart) => {
        new ZooKeeper(chart, 'zookeeper', { ...USUAL, ...props }).connect(
          new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
        );
      }).object('Deployment').spec.template.spec.containers[0],
    );
  expect(clientOf(EVERYTHING)).toEqual({
    ZOOKEEPER_CONNECT: 'zookeeper-client:2281',
    ZOOKEEPER_USER: 'app',
    ZOOKEEPER_PASSWORD: 'zookeeper-password/password',
    ZOOKEEPER_CA_FILE: '/etc/zookeeper-ca/ca.crt',
  });
  expect(clientOf(OPEN)).toEqual({ ZOOKEEPER_CONNECT: 'zookeeper-client:2181' });
});

test('the TLS certificate of ZooKeeper has a wildcard name that covers members that are added later', () => {
  expect(zooKeeper(EVERYTHING).object('Certificate').spec.dnsNames).toContain('*.zookeeper.prod.svc.cluster.local');
});

test('the registry prop applies to both the ZooKeeper image and the BusyBox image', () => {
  expect(zooKeeper({ registry: 'example.com/hub' }).pod.containers.map(({ image }: any) => image)).toEqual([
    'example.com/hub/library/zookeeper:3.9.5',
    'example.com/hub/library/busybox:1.37.0',
  ]);
});

test('settings replace the defaults, and $(...) in a value is escaped so that the kubelet does not expand it', () => {
  const { args } = zooKeeper({
    ...EVERYTHING,
    settings: { 'tickTime': '500', 'ssl.clientAuth': 'need', 'other': '$(POD_NAME)' },
  }).pod.containers[0];
  expect(args.filter((each: string) => /^(tickTime|ssl\.clientAuth|other)=/.test(each))).toEqual([
    'ssl.clientAuth=need',
    'tickTime=500',
    'other=$$(POD_NAME)',
  ]);
});

test.each([
  [undefined, '1024'],
  [{ request: Size.mebibytes(512) }, '256'],
  [{ request: Size.gibibytes(5), limit: Size.gibibytes(8) }, '4096'],
  [{ limit: Size.gibibytes(5) }, '4096'],
])(
  'the Java heap of ZooKeeper is 1024 MiB by default, and is otherwise derived from the memory request or limit of the container (case %#)',
  (memory, heap) => {
    expect(variablesOf(zooKeeper({ resources: memory && { memory } }).pod.containers[0]).ZK_SERVER_HEAP).toBe(heap);
  },
);

test('a memory request that is too small for the Java heap is refused', () => {
  expect(() => zooKeeper({ resources: { memory: { request: Size.mebibytes(256) } } })).toThrow(
    'request at least 320Mi',
  );
});

test.each([
  'dataDir',
  'dataLogDir',
  'server.4',
  'peerType',
  'reconfigEnabled',
  'standaloneEnabled',
  'db.autocreate',
  'snapshot.trust.empty',
  'clientPort',
  'secureClientPort',
  'clientPortAddress',
  'sslQuorum',
  'portUnification',
  'ssl.quorum.keyStore.location',
  'quorum.auth.enableSasl',
  'sessionRequireClientSASLAuth',
  'fips-mode',
  'metricsProvider.httpPort',
  'forceSync',
  'ZOO_TICK_TIME',
])('ZooKeeper refuses %s in its settings prop', (name) => {
  expect(() => zooKeeper({ settings: { [name]: 'x' } })).toThrow(`${name} cannot be set here`);
});

test.each<[Partial<ZooKeeperProps>, string]>([
  [{ version: '3.8.4' }, 'cannot run ZooKeeper 3.8.4'],
  [{ version: 'latest' }, 'not a ZooKeeper version number'],
  [{ ...EVERYTHING, version: '3.9.3-jre-17' }, 'write 3.9.4 or later'],
])(
  'ZooKeeper fails the synth with a reason for a version that is not a number, is unsupported, or is too old for TLS (case %#)',
  (props, message) => {
    expect(() => zooKeeper(props)).toThrow(message);
  },
);

describe('diff for ZooKeeper', () => {
  const [three, five] = [zooKeeper(EVERYTHING), zooKeeper({ ...EVERYTHING, replicas: 5 })];

  test('scaling up restarts no pod, and is reported as a hazard with the commands that add each member', () => {
    expect(five.pod).toEqual(three.pod);
    expect(hazards(three, five)).toEqual([expect.stringContaining('member.sh join')]);
    expect(commands(three, five)).toMatch(
      /--replicas=4\n.*member\.sh join zookeeper-3\n.*--replicas=5\n.*member\.sh join zookeeper-4/,
    );
  });

  test('the steps for scaling down remove each member from the ensemble before they remove its pod', () => {
    expect(commands(five, three)).toMatch(
      /member\.sh leave zookeeper-4\n.*--replicas=4\n.*member\.sh leave zookeeper-3\n.*--replicas=3/,
    );
  });

  test('a patch release is no hazard, but a change of the volume size is reported', () => {
    expect(hazards(zooKeeper({ version: '3.9.4' }), zooKeeper())).toEqual([]);
    expect(hazards(zooKeeper(), zooKeeper({ storage: Size.gibibytes(20) }))).toHaveLength(1);
  });

  test('enabling TLS, or adding or removing the password, is a hazard for a running ensemble', () => {
    expect(hazards(zooKeeper(), zooKeeper({ tls: EVERYTHING.tls }))).toEqual([
      expect.stringContaining('TLS between members'),
    ]);
    expect(hazards(zooKeeper(OPEN), zooKeeper())).toEqual([expect.stringContaining('restart all members at once')]);
    expect(hazards(zooKeeper(), zooKeeper(OPEN))).toEqual([expect.stringContaining('restart all members at once')]);
  });

  test('replacing the StatefulSet of the former software prop by the class ZooKeeper is no hazard', () => {
    expect(hazards(storedWorkload('zookeeper'), zooKeeper(OPEN))).toEqual([]);
  });
});
