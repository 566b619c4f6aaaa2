import { allAfterChange } from './all-rules';
import { type ValidSet, afterChange } from './harness';
import { maxUnavailableQuorum } from '../../src/rules/ordering/max-unavailable-quorum';
import { recreateDropsQuorum } from '../../src/rules/ordering/recreate-drops-quorum';
import { unknownField } from '../../src/rules/pod/unknown-field';
import { keyFileMode } from '../../src/rules/startup/key-file-mode';

type Change = (valid: ValidSet) => unknown;

const QUORUM = { 'cdk8s-stateful.dev/members': 'quorum' };

const errors = (change: Change, minor: number) =>
  allAfterChange(change, minor)
    .filter(({ severity }) => severity === 'error')
    .map(({ ruleId }) => ruleId);

const strategy =
  (updateStrategy: object): Change =>
  ({ set }) =>
    Object.assign(set.spec, { updateStrategy });
const volume =
  (source: object): Change =>
  ({ pod }) =>
    (pod.volumes = [{ name: 'files', ...source }]);
const probe =
  (readinessProbe: object): Change =>
  ({ container }) =>
    Object.assign(container, { readinessProbe });
const signal =
  (stopSignal: string, os?: string): Change =>
  ({ pod, container }) => {
    container.lifecycle = { stopSignal };
    if (os) pod.os = { name: os };
  };
const initLimit =
  (memory: string): Change =>
  ({ pod }) => {
    pod.resources = { limits: { memory: '1Gi' } };
    pod.initContainers = [
      { name: 'init', image: 'acme/init:1', resources: { requests: { memory: '64Mi' }, limits: { memory } } },
    ];
  };

describe('Kubernetes 1.38', () => {
  test.each<[string, Change, string]>([
    ['stopSignal without os.name', signal('SIGINT'), 'pod-os-valid'],
    ['an unknown signal', signal('INT', 'linux'), 'pod-os-valid'],
    ['a decimal mode of an emptyDir', volume({ emptyDir: { mode: 1777 } }), 'field-values'],
    ['HTTP2 with HTTPS', probe({ httpGet: { port: 80, protocol: 'HTTP2', scheme: 'HTTPS' } }), 'field-values'],
    ['HTTP2 with a host', probe({ httpGet: { port: 80, protocol: 'HTTP2', host: 'example.org' } }), 'field-values'],
    ['a gRPC mode in lower case', probe({ grpc: { port: 80, mode: 'tls' } }), 'field-values'],
    ['a negative defaultUser', volume({ secret: { secretName: 's', defaultUser: -1 } }), 'field-values'],
    [
      'a negative user',
      volume({ configMap: { name: 'c', items: [{ key: 'k', path: 'k', user: -1 }] } }),
      'field-values',
    ],
    ["an init container's limit above that of the pod", initLimit('2Gi'), 'resources-valid'],
  ])('rejects %s, which 1.37 accepts', (_, change, ruleId) => {
    expect([errors(change, 37), errors(change, 38)]).toEqual([[], [ruleId]]);
  });

  test.each<[string, Change]>([
    ['the protocol of a probe', probe({ httpGet: { port: 80, protocol: 2 } })],
    ['the mode of gRPC', probe({ grpc: { port: 80, mode: true } })],
    ['the mode of an emptyDir', volume({ emptyDir: { mode: '1777' } })],
    ['defaultUser', volume({ secret: { secretName: 's', defaultUser: 'root' } })],
    ['user', volume({ configMap: { name: 'c', items: [{ key: 'k', path: 'k', user: 'root' }] } })],
  ])('rejects a wrong type in %s, as does 1.37, which parses the field before it drops it', (_, change) => {
    expect([36, 37, 38].map((minor) => errors(change, minor))).toEqual([[], ['field-types'], ['field-types']]);
  });

  test.each<[string, Change]>([
    ['a real-time signal', signal('SIGRTMIN+3', 'linux')],
    ['the sticky bit', volume({ emptyDir: { mode: 0o1777 } })],
    ['HTTP2', probe({ httpGet: { port: 80, protocol: 'HTTP2' } })],
    ['gRPC with TLS', probe({ grpc: { port: 80, mode: 'TLS' } })],
    ['an owner of files', volume({ secret: { secretName: 's', defaultUser: 1000 } })],
    ["an init container's limit that equals that of the pod", initLimit('1Gi')],
  ])('accepts %s', (_, change) => {
    expect(errors(change, 38)).toEqual([]);
  });

  test('accepts Recreate, which 1.37 rejects', () => {
    const recreate = strategy({ type: 'Recreate' });
    expect([errors(recreate, 37), errors(recreate, 38)]).toEqual([['update-strategy-valid'], []]);
  });

  test('rejects rollingUpdate beside Recreate', () => {
    expect(allAfterChange(strategy({ type: 'Recreate', rollingUpdate: { partition: 1 } }), 38)).toMatchObject([
      { message: 'rollingUpdate is set together with type: Recreate; the API server rejects it' },
    ]);
  });

  test('is the version that unknown-field advises for a field whose feature gate it turns on', () => {
    expect(afterChange(unknownField, volume({ emptyDir: { mode: 0o700 } }), 36)).toMatchObject([
      { fix: 'remove it, or target Kubernetes 1.38 or later, which has its feature gate on' },
    ]);
  });

  test('counts a percentage of only the pods above the partition against a quorum', () => {
    const half: Change = ({ set }) => {
      set.metadata.annotations = QUORUM;
      set.spec.replicas = 6;
      set.spec.updateStrategy.rollingUpdate = { partition: 2, maxUnavailable: '50%' };
    };
    expect([37, 38].map((minor) => afterChange(maxUnavailableQuorum, half, minor).length)).toEqual([1, 0]);
  });
});

describe('recreate-drops-quorum', () => {
  const found = (spec: object, annotations?: object, minor = 38) =>
    afterChange(
      recreateDropsQuorum,
      ({ set }) => {
        Object.assign(set.spec, { updateStrategy: { type: 'Recreate' } }, spec);
        set.metadata.annotations = annotations;
      },
      minor,
    );

  test('warns that all members stop, whatever the budget says', () => {
    expect(found({}, QUORUM)).toMatchObject([{ severity: 'warning', path: 'spec.updateStrategy.type' }]);
    expect(found({}, QUORUM)[0].message).toContain(
      'every update stops all 3 members at once, and a PodDisruptionBudget does not limit that',
    );
  });

  test('stays silent without a quorum, for two members, for a rolling update, and where Recreate is rejected', () => {
    const rolling = { updateStrategy: { type: 'RollingUpdate' } };
    expect([found({}), found({ replicas: 2 }, QUORUM), found(rolling, QUORUM), found({}, QUORUM, 37)].flat()).toEqual(
      [],
    );
  });
});

describe('key-file-mode, for a key of Postgres with an owner,', () => {
  const found = (secret: object, securityContext: object = {}, minor = 38) =>
    afterChange(
      keyFileMode,
      ({ pod, container }) => {
        pod.securityContext = { runAsUser: 999, runAsGroup: 999, ...securityContext };
        pod.volumes = [{ name: 'tls', secret: { secretName: 'db', defaultMode: 0o600, ...secret } }];
        container.image = 'postgres:17.11';
        container.args = ['-c', 'ssl=on', '-c', 'ssl_key_file=/tls/tls.key'];
        container.volumeMounts = [{ name: 'tls', mountPath: '/tls' }];
      },
      minor,
    ).map(({ fix }) => fix.split(';')[0]);

  test.each<[object, object, number, string[]]>([
    [{ defaultUser: 999 }, {}, 38, []],
    [{ items: [{ key: 'key', path: 'tls.key', user: 999 }], defaultUser: 5 }, {}, 38, []],
    [
      { defaultUser: 999 },
      {},
      37,
      ["set defaultMode to 288, which is 0440, and set fsGroup in the pod's securityContext"],
    ],
    [{ defaultUser: 999, defaultMode: 0o640 }, {}, 38, ['set defaultMode to 256, which is 0400']],
    [{ defaultUser: 1000 }, {}, 38, ['set defaultUser to 999']],
    [
      { defaultUser: 999 },
      { fsGroup: 999 },
      38,
      ['remove defaultUser, so that the file belongs to root, and set defaultMode to 256, which is 0400'],
    ],
  ])('advises for %j with %j on 1.%i: %j', (secret, securityContext, minor, fixes) => {
    expect(found(secret, securityContext, minor)).toEqual(fixes);
  });
});
