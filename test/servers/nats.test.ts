import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { storedWorkload } from './software-0.14.0';
import { rendered, variablesOf } from './support';
import { Credentials, Disruption, ManifestChecker, ManifestDiff, Nats, NatsProps, Tls } from '../../src';
import { sampledTest } from '../sample';

const USUAL = {
  version: '2.14.5',
  storage: Size.gibibytes(10),
  credentials: Credentials.fromSecretName('nats-password'),
};
const TLS = { tls: Tls.fromIssuer('ca') };
const ALONE = { replicas: 1, disruption: Disruption.allowOutage('a test') };
const OPEN = { credentials: Credentials.none('a test') };
const nats = (props: Partial<NatsProps> = {}) => rendered((chart) => new Nats(chart, 'nats', { ...USUAL, ...props }));
const hazards = (old: { yaml: string }, now: { yaml: string }) =>
  new ManifestDiff()
    .compareYaml(old.yaml, now.yaml)
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')
    .map(({ message }) => message);

test.each<[string, Partial<NatsProps>]>([
  ['the defaults', {}],
  ['TLS and five members', { ...TLS, replicas: 5 }],
  ['ordinals from 5', { workload: { ordinalsStart: 5 } }],
  ['one member without a password', { ...ALONE, ...OPEN }],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for NATS with %s', (_, props) => {
  const { server, yaml } = nats({ ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([OPEN, TLS])(
  'the NATS pod template matches its snapshot with no password and with TLS, since a change would restart every pod (case %#)',
  (props) => {
    expect(nats(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

test('NATS refuses a variant of the official image that has no shell for its start script', () => {
  expect(() => nats({ image: 'nats:2.14.5' })).toThrow(
    'nats:2.14.5 is not the alpine variant, which the start script needs',
  );
  expect(nats({ image: 'docker.io/library/nats:2.14.5-alpine3.22' }).pod.containers[0].image).toBe(
    'docker.io/library/nats:2.14.5-alpine3.22',
  );
});

test('check reports a PVC that is mounted outside the data directory, although a script starts NATS', () => {
  const moved = nats().yaml.replace('mountPath: /data', 'mountPath: /elsewhere');
  expect(new ManifestChecker().checkYaml(moved).map(({ ruleId }) => ruleId)).toContain('data-off-claim');
});

test.each([
  [{}, 'docker.io/library/nats:2.14.5-alpine'],
  [{ version: '2.14.5-alpine3.22' }, 'docker.io/library/nats:2.14.5-alpine3.22'],
  [{ image: 'example.com/nats' }, 'example.com/nats:2.14.5-alpine'],
])('NATS with the props %j runs the image %s, an Alpine variant that has a shell', (props, image) =>
  expect(nats(props).pod.containers[0].image).toBe(image),
);

test('NATS settings with dotted names become nested blocks, and values are quoted unless they are booleans, numbers, sizes or lists', () => {
  const settings = {
    'jetstream.sync_interval': '2m',
    'jetstream.limits.max_ack_pending': '100',
    'debug': 'true',
    'server_tags': '[a, b]',
    'log_file': 'a"\\$(B)',
  };
  expect(variablesOf(nats({ settings }).pod.containers[0]).SETTINGS.split('\n')).toEqual([
    'lame_duck_duration: "30s"',
    'debug: true',
    'server_tags: [a, b]',
    'log_file: "a\\"\\\\$$(B)"',
    'jetstream {',
    '  max_file_store: 9216MB',
    '  sync_interval: "2m"',
    '  max_memory_store: 256MB',
    '  limits {',
    '    max_ack_pending: 100',
    '  }',
    '}',
  ]);
});

test.each([
  'server_name',
  'cluster.name',
  'jetstream',
  'jetstream.store_dir',
  'jetstream.max_mem',
  'port',
  'http_port',
  'pid_file',
  'authorization.token',
  'accounts',
  'include',
  'tls.verify',
])('NATS refuses %s in its settings prop', (name) => {
  expect(() => nats({ settings: { [name]: 'x' } })).toThrow(`${name} cannot be set here`);
});

test.each<[Partial<NatsProps>, string]>([
  [{ version: '2.9.10' }, 'cannot run NATS 2.9.10'],
  [{ version: '2.14.5-scratch' }, 'has no shell'],
  [{ credentials: undefined }, 'neither a password nor a reason'],
])(
  'NATS fails the synth with a reason for an old version, an image without a shell or missing credentials (case %#)',
  (props, message) => {
    expect(() => nats(props)).toThrow(message);
  },
);

test.each([
  ['29s', 'NATS does not start'],
  ['60', 'NATS does not start'],
  ['1d', 'NATS does not start'],
  ['1m1s', 'killed after 60 s'],
])(
  'NATS refuses a lame_duck_duration of %s, which is invalid or longer than the termination grace period',
  (duration, message) => {
    expect(() => nats({ settings: { lame_duck_duration: duration } })).toThrow(message);
  },
);

test.each([
  ['30s', 60],
  ['1m', 60],
  ['2m', 120],
])('NATS accepts a lame_duck_duration of %s with a termination grace period of %d s', (duration, grace) => {
  const { server } = nats({
    settings: { lame_duck_duration: duration },
    workload: { terminationGracePeriod: Duration.seconds(grace) },
  });
  expect(server.workload.findings).toEqual([]);
});

test('connect() gives a client the variables that the nats CLI reads', () => {
  const clientOf = (props: Partial<NatsProps>) =>
    variablesOf(
      rendered((chart) => {
        new Nats(chart, 'nats', { ...USUAL, ...props }).connect(
          new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
        );
      }).object('Deployment').spec.template.spec.containers[0],
    );
  expect(clientOf(TLS)).toEqual({
    NATS_URL: 'tls://nats-client:4222',
    NATS_USER: 'app',
    NATS_PASSWORD: 'nats-password/password',
    NATS_CA: '/etc/nats-ca/ca.crt',
  });
  expect(clientOf(OPEN)).toEqual({ NATS_URL: 'nats://nats-client:4222' });
});

describe('diff for NATS', () => {
  test('scaling up restarts no pod, and scaling down is a hazard', () => {
    expect(nats({ replicas: 5 }).pod).toEqual(nats().pod);
    expect(hazards(nats({ replicas: 5 }), nats())).toContainEqual(expect.stringContaining('peer-remove'));
  });

  test('neither a patch release nor replacing the StatefulSet of the former software prop by the class Nats is a hazard', () => {
    expect(hazards(nats(), nats({ version: '2.14.6' }))).toEqual([]);
    expect(hazards(storedWorkload('nats'), nats(OPEN))).toEqual([]);
  });

  sampledTest.each<[string, string, Partial<NatsProps>, Partial<NatsProps>]>([
    ['changing the volume size', 'diff-vct-size', {}, { storage: Size.gibibytes(20) }],
    [
      'a downgrade to a version that cannot read the streams',
      'diff-data-format',
      {},
      { image: 'example.com/library/nats:2.9.10-alpine' },
    ],
    ['scaling a single server up to a cluster', 'diff-stored-setting', ALONE, {}],
    ['adding a password to a running cluster', 'diff-stored-setting', OPEN, {}],
    ['enabling TLS on a running cluster', 'diff-stored-setting', {}, TLS],
  ])('%s is stopped as %s', (_, ruleId, old, now) => {
    const { changes } = new ManifestDiff().compareYaml(nats(old).yaml, nats(now).yaml);
    const stopping = changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected');
    expect([...new Set(stopping.map((change) => change.ruleId))]).toEqual([ruleId]);
  });
});

test('a pod waits for its volume lock in an init container, so that no probe restarts it meanwhile', () => {
  const { pod, object } = nats();
  expect(pod.initContainers).toMatchObject([
    {
      image: pod.containers[0].image,
      command: ['/scripts/wait-for-volume.sh'],
      volumeMounts: [{ mountPath: '/data' }, { mountPath: '/scripts' }],
    },
  ]);
  expect(Object.keys(object('ConfigMap', 'nats-scripts').data)).toEqual(
    expect.arrayContaining(['wait-for-volume.sh', 'volume-lock.sh']),
  );
});
