import * as fc from 'fast-check';
import { type Short, rendering, renderingOfAnyImage } from './short-set';
import { ManifestDiff } from '../../src';
import { readConfig } from '../../src/check/engine/config';
import { needsManualSteps } from '../../src/diff/engine/change';
import { compare } from '../../src/diff/engine/compare';
import { durationOf, sizeOf } from '../../src/software/upgrades/retention';

/** The hazards, without errors of `check`, which such short manifests have plenty of. */
const hazardsOf = (old: object[], next: object[], settings = '') =>
  compare(old, next, { minor: 37, settings: readConfig('settings.yaml', settings) }).changes.filter(
    (change) => needsManualSteps(change) && change.ruleId !== 'diff-new-error',
  );
const idsOf = (old: object[], next: object[], settings?: string) =>
  hazardsOf(old, next, settings).map(({ ruleId }) => ruleId);

function table(ruleId: string, rows: Array<[what: string, isHazard: boolean, old: Short, next: Short]>): void {
  for (const [what, isHazard, old, next] of rows) {
    test(`${what} is ${isHazard ? 'a' : 'no'} hazard`, () => {
      const [before, after] = [old, { ...old, ...next }].map(renderingOfAnyImage);
      expect(idsOf(before, after)).toEqual(isHazard ? [ruleId] : []);
    });
  }
}

const object = (apiVersion: string, kind: string, name: string, spec?: object, annotations?: object) => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'prod', annotations },
  spec,
});

describe('an object that leaves the manifests', () => {
  const set = rendering({});
  const secret = object('v1', 'Secret', 'auth');
  const external = (name: string) => object('external-secrets.io/v1', 'ExternalSecret', 'any', { target: { name } });

  test.each<[string, object[], object[]]>([
    ['a Secret', [...set, secret], set],
    ['a ConfigMap', set, [set[0]]],
    ['the ExternalSecret of a Secret', [...set, external('auth')], set],
    ['the Secret that an ExternalSecret has created so far', [...set, external('auth')], [...set, external('other')]],
    [
      'a Secret whose name only a ServiceMonitor still has',
      [...set, secret],
      [...set, object('monitoring.coreos.com/v1', 'ServiceMonitor', 'auth')],
    ],
    [
      'a ServiceAccount',
      [...rendering({ pod: { serviceAccountName: 'db' } }), object('v1', 'ServiceAccount', 'db')],
      rendering({ pod: { serviceAccountName: 'db' } }),
    ],
  ])('%s that the pods still need is a hazard', (_, old, next) => {
    expect(idsOf(old, next)).toEqual(['diff-object-removed']);
  });

  test.each<[string, object]>([
    ['an ExternalSecret', external('auth')],
    ['a SealedSecret', object('bitnami.com/v1alpha1', 'SealedSecret', 'auth')],
    ['a Certificate', object('cert-manager.io/v1', 'Certificate', 'any', { secretName: 'auth' })],
    [
      'Kustomize',
      { apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization', secretGenerator: [{ name: 'auth' }] },
    ],
  ])('a Secret that %s now creates has not left', (_, producer) => {
    expect(idsOf([...set, secret], [...set, producer])).toEqual([]);
  });

  test('a Secret that the pods no longer use may go', () => {
    const withoutSecret = rendering({
      container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
      pod: { volumes: [] },
    });
    expect(idsOf([...set, secret], withoutSecret)).toEqual([]);
  });

  test('a Secret that Helm keeps may go, unless another tool applies the manifests', () => {
    const old = [...set, object('v1', 'Secret', 'auth', undefined, { 'helm.sh/resource-policy': 'keep' })];
    expect([idsOf(old, set, 'appliedBy: helm'), idsOf(old, set, 'appliedBy: flux')]).toEqual([
      [],
      ['diff-object-removed'],
    ]);
  });

  test('a Secret that only a cluster has may belong to anybody', () => {
    expect(idsOf([...rendering({ metadata: { uid: '1' } }), secret], set)).toEqual([]);
  });

  test('a PersistentVolume is a hazard, and the printed setting accepts it', () => {
    const old = [...set, object('v1', 'PersistentVolume', 'one')];
    const [{ ruleId, accept }] = hazardsOf(old, set);
    const settings = `acceptedHazards: { ${accept!.setting!.replace('<reason>', 'moved')} }`;
    expect([ruleId, idsOf(old, set, settings)]).toEqual(['diff-volume-removed', []]);
  });

  test("the PersistentVolume of a restore's receipt may go, unless its PVC stays", () => {
    const volumeFor = (name: string) => object('v1', 'PersistentVolume', 'one', { claimRef: { name } });
    const receipt = volumeFor('db-restore-receipt');
    const withClaim = [...set, object('v1', 'PersistentVolumeClaim', 'db-restore-receipt')];
    expect(idsOf([...set, receipt], set)).toEqual([]);
    expect(idsOf([...withClaim, receipt], withClaim)).toEqual(['diff-volume-removed']);
    expect(idsOf([...set, volumeFor('db-backup')], set)).toEqual(['diff-volume-removed']);
  });
});

describe('a restart with the data in an emptyDir', () => {
  const ephemeral = (image: string, at: string, more: Short = {}): Short => ({
    image,
    replicas: 1,
    container: { volumeMounts: [{ name: 'data', mountPath: at }] },
    pod: { volumes: [{ name: 'data', emptyDir: {} }] },
    spec: { volumeClaimTemplates: [] },
    ...more,
  });
  const POSTGRES = ephemeral('postgres:17.1', '/var/lib/postgresql/data');
  const RESTART: Short = { env: { A: '1' } };
  table('diff-data-ephemeral', [
    ['a patch release of Postgres', true, POSTGRES, { image: 'postgres:17.2' }],
    ['a change that restarts nothing', false, POSTGRES, { metadata: { labels: { a: 'b' } } }],
    [
      'a restart that is acknowledged',
      false,
      POSTGRES,
      { ...RESTART, metadata: { annotations: { 'cdk8s-stateful.dev/ignore': 'data-path-ephemeral: a test' } } },
    ],
    ['a restart of two Prometheus', true, ephemeral('prom/prometheus:v3.0.0', '/prometheus', { replicas: 2 }), RESTART],
    [
      'a restart of a Redis that saves its data',
      true,
      ephemeral('redis:7.4.1', '/data', { args: ['--appendonly', 'yes'] }),
      RESTART,
    ],
    [
      'a restart of a Redis that saves nothing',
      false,
      ephemeral('redis:7.4.1', '/data', { args: ['--save', ''] }),
      RESTART,
    ],
    ['a restart of one ZooKeeper', true, ephemeral('zookeeper:3.9.1', '/data'), RESTART],
    ['a rolling restart of all three', true, ephemeral('zookeeper:3.9.1', '/data', { replicas: 3 }), RESTART],
    [
      'a restart of one of three, while a partition holds the others',
      false,
      ephemeral('zookeeper:3.9.1', '/data', {
        replicas: 3,
        spec: { volumeClaimTemplates: [], updateStrategy: { rollingUpdate: { partition: 2 } } },
      }),
      RESTART,
    ],
    [
      'a restart of a replica set with one member',
      true,
      ephemeral('mongo:7.0.1', '/data/db', { args: ['--replSet', 'rs'] }),
      RESTART,
    ],
  ]);

  test.each(['example.org/db:1.0.0', 'redis:7.4.1'])('is to be reviewed for %s, which may be a cache', (image) => {
    const old = ephemeral(image, '/data');
    const { notJudged } = compare(
      rendering(old),
      rendering({ ...old, pod: { ...old.pod, terminationGracePeriodSeconds: 60 } }),
      { minor: 37 },
    );
    expect(notJudged.map(({ field }) => field)).toEqual(['container server, mount /data']);
  });
});

describe('a restart with the data on no volume', () => {
  const diskless = (image: string, more: Short = {}): Short => ({
    image,
    replicas: 1,
    pod: { volumes: [] },
    spec: { volumeClaimTemplates: [] },
    ...more,
    container: { volumeMounts: [], ...more.container },
  });
  const withClaimAt = (mountPath: string, env = {}): Short => ({
    image: 'postgres:17.1',
    replicas: 1,
    env,
    pod: { volumes: [] },
    container: { volumeMounts: [{ name: 'data', mountPath }] },
  });
  const search = (roles: string) =>
    diskless('opensearchproject/opensearch:2.11.0', { replicas: 3, env: { 'node.roles': roles } });
  const ignoring = (ruleId: string): Short => ({
    metadata: { annotations: { 'cdk8s-stateful.dev/ignore': `${ruleId}: a test` } },
  });
  const kafka = (command: string, containerPort: number) =>
    diskless('apache/kafka:3.9.0', { container: { command: [command], ports: [{ containerPort }] } });

  test.each<[string, boolean, Short]>([
    ['Postgres', true, diskless('postgres:17.1')],
    ['three members of etcd', true, diskless('quay.io/coreos/etcd:v3.5.9', { replicas: 3, args: ['--data-dir=/d'] })],
    ['the masters of OpenSearch', true, search('master')],
    ['its data nodes', true, search('ingest,data')],
    ['its nodes that only forward requests', false, search('ingest')],
    ['a Redis that saves its data', true, diskless('redis:7.4.1', { args: ['--appendonly', 'yes'] })],
    ['a Redis that may be a cache', false, diskless('redis:7.4.1')],
    ['Memcached', false, diskless('memcached:1.6.30')],
    ['a router of MongoDB', false, diskless('mongo:7.0.1', { container: { command: ['mongos'] } })],
    ['a Kafka broker that a script starts', true, kafka('/scripts/setup.sh', 9092)],
    ['Kafka Connect', false, kafka('/opt/kafka/bin/connect-distributed.sh', 8083)],
    ['a server that acknowledges its loss', false, diskless('postgres:17.1', ignoring('data-path-ephemeral'))],
    ['one that acknowledges having no storage', false, diskless('postgres:17.1', ignoring('stateful-without-storage'))],
    ['a server whose PVC is mounted at another path', true, withClaimAt('/pg')],
    ['one whose PVC is hidden by the volume of its image', true, withClaimAt('/var/lib/postgresql')],
    ['one whose setting points to its PVC', false, withClaimAt('/pg', { PGDATA: '/pg/data' })],
  ])('of %s is a hazard: %s', (_, isHazard, old) => {
    const next = { ...old, pod: { ...old.pod, terminationGracePeriodSeconds: 60 } };
    expect(idsOf(rendering(old), rendering(next))).toEqual(isHazard ? ['diff-data-ephemeral'] : []);
  });
});

describe('a setting that the new version has removed', () => {
  const MYSQL: Short = { image: 'mysql:8.0', at: '/var/lib/mysql' };
  table('diff-setting-removed', [
    ['an option of MySQL', true, { ...MYSQL, args: ['--default-authentication-plugin=a'] }, { image: 'mysql:8.4' }],
    ['a key of MySQL', true, { ...MYSQL, file: '[mysqld]\nexpire_logs_days = 3' }, { image: 'mysql:8.4' }],
    ['a key without a value', true, { ...MYSQL, file: '[mysqld]\nskip-host-cache' }, { image: 'mysql:8.4' }],
    ['one that is added after the upgrade', true, { ...MYSQL, image: 'mysql:8.4' }, { args: ['--skip-host-cache'] }],
    [
      'one that leaves with the upgrade',
      false,
      { ...MYSQL, args: ['--skip-host-cache'] },
      { image: 'mysql:8.4', args: [] },
    ],
    [
      'one that is marked as loose or commented out',
      false,
      { ...MYSQL, file: 'loose-skip-host-cache\n# expire_logs_days=1' },
      { image: 'mysql:8.4' },
    ],
    [
      'a flag of Prometheus',
      true,
      { image: 'prom/prometheus:v2.55.0', args: ['--storage.tsdb.retention=1d'] },
      { image: 'prom/prometheus:v3.0.0' },
    ],
    [
      'its successor',
      false,
      { image: 'prom/prometheus:v2.55.0', args: ['--storage.tsdb.retention.time=1d'] },
      { image: 'prom/prometheus:v3.0.0' },
    ],
    [
      'a flag of etcd',
      true,
      { image: 'quay.io/coreos/etcd:v3.5.26', args: ['--enable-v2'] },
      { image: 'quay.io/coreos/etcd:v3.6.0' },
    ],
    [
      'a key of MongoDB',
      true,
      { image: 'mongo:6.0', file: 'storage:\n  journal:\n    enabled: true' },
      { image: 'mongo:7.0' },
    ],
    [
      'a role of Elasticsearch',
      true,
      { image: 'elasticsearch:7.17.1', env: { 'node.master': 'true' } },
      { image: 'elasticsearch:8.1.0' },
    ],
    [
      'a key of Loki',
      true,
      { image: 'grafana/loki:2.9.0', file: 'compactor:\n  shared_store: s3' },
      { image: 'grafana/loki:3.0.0' },
    ],
    [
      'a variable of RabbitMQ',
      true,
      { image: 'rabbitmq:3.8', env: { RABBITMQ_VM_MEMORY_HIGH_WATERMARK: '0.5' } },
      { image: 'rabbitmq:3.9' },
    ],
  ]);
});

describe('a destructive setting', () => {
  const REDIS: Short = { image: 'redis:7.4.1' };
  const ETCD: Short = { image: 'quay.io/coreos/etcd:v3.6.1' };
  table('diff-destructive-setting', [
    ['Redis without snapshots', true, REDIS, { args: ['--save', ''] }],
    ['the same in its file', true, { ...REDIS, file: 'save 60 1' }, { file: 'save ""' }],
    ['Redis that keeps its append-only file', false, { ...REDIS, file: 'appendonly yes' }, { args: ['--save', ''] }],
    ['--force-new-cluster', true, ETCD, { args: ['--force-new-cluster'] }],
    ['the same as a variable', true, ETCD, { env: { ETCD_FORCE_NEW_CLUSTER: 'true' } }],
    ['the same set to false', false, ETCD, { args: ['--force-new-cluster=false'] }],
    ['its removal', false, { ...ETCD, args: ['--force-new-cluster'] }, { args: [] }],
    ['Postgres without fsync', true, { image: 'postgres:17.1' }, { args: ['-c', 'fsync=off'] }],
    ['NATS without JetStream', true, { image: 'nats:2.10.1', args: ['-js'] }, { args: [] }],
  ]);
});

describe('retention', () => {
  const prometheus = (...args: string[]): Short => ({
    image: 'prom/prometheus:v3.0.0',
    args: args.map((each) => `--storage.tsdb.retention.${each}`),
  });
  const kafka = (env: Record<string, string>): Short => ({ image: 'apache/kafka:4.0.0', env });
  const loki = (period: string, enabled: boolean): Short => ({
    image: 'grafana/loki:3.0.0',
    file: `retention_enabled: ${enabled}\nretention_period: ${period}`,
  });
  table('diff-stored-setting', [
    ['a shorter time', true, prometheus('time=1y'), prometheus('time=90d')],
    ['a longer one', false, prometheus('time=48h'), prometheus('time=3d')],
    ['going back to a shorter default', true, prometheus('time=30d'), prometheus()],
    ['a smaller size', true, prometheus('size=1TB'), prometheus('size=900GB')],
    ['fewer hours in Kafka', true, kafka({}), kafka({ KAFKA_LOG_RETENTION_HOURS: '24' })],
    ['no limit in Kafka', false, kafka({}), kafka({ KAFKA_LOG_RETENTION_HOURS: '-1' })],
    ['a shorter period in Loki', true, loki('744h', true), loki('7d', true)],
    ['the same while Loki deletes nothing', false, loki('744h', false), loki('7d', false)],
  ]);

  test('durations and sizes are read in each unit, and anything else is no number', () => {
    fc.assert(
      fc.property(fc.nat(999), fc.nat(999), (a, b) => {
        expect([durationOf(`${a}d${b}m`), sizeOf(`${a}MB`), durationOf(`${a}x`), sizeOf(`${b}x`)]).toEqual([
          a * 86400 + b * 60,
          a * 2 ** 20,
          NaN,
          NaN,
        ]);
      }),
      { seed: 1 },
    );
  });
});

describe('a tag without a minor version', () => {
  table('diff-data-format', [
    ['redis:7 to 7.2', false, { image: 'redis:7' }, { image: 'redis:7.2' }],
    ['redis:7 to 6.2', true, { image: 'redis:7' }, { image: 'redis:6.2' }],
  ]);
});

describe('a password that a chart generates', () => {
  const chart = (password: string) =>
    rendering({
      image: 'postgres:17.1',
      env: { POSTGRES_PASSWORD: { secretKeyRef: { name: 'auth', key: 'password' } } },
      secret: { password, url: `postgres://app:${password}@db` },
      metadata: { labels: { 'app.kubernetes.io/managed-by': 'Helm' } },
    });
  const [old, next] = [chart('Zk3vQ8wLr2'), chart('Nq5tB8yWm1')];

  test('is a hazard that names its cause and the setting, with one id whatever applies it', () => {
    const [[unknown], [argo]] = ['', 'appliedBy: argo-cd'].map((settings) => hazardsOf(old, next, settings));
    expect(unknown.message).toMatch(
      /generate a new value for key password of Secret auth each time helm template runs: .*set appliedBy: helm/,
    );
    expect(argo.message).toContain('Argo CD (your appliedBy setting) applies the new value');
    expect(argo.accept).toEqual(unknown.accept);
  });

  test('counts as unchanged under Helm, with the keys that contain it', () => {
    expect(new ManifestDiff({ appliedBy: 'helm' }).compareObjects(old, next)).toEqual({
      changes: [],
      forecasts: [],
      notices: [
        expect.stringMatching(/only correct if the chart looks up the existing values: Secret auth \(password, url\)$/),
      ],
    });
  });

  test('is still a hazard under Helm if no chart has made the Secret or the StatefulSet', () => {
    const [from, to] = [old, next].map(([set, ...rest]) => [
      { ...set, metadata: { ...set.metadata, labels: {} } },
      ...rest,
    ]);
    expect(idsOf(from, to, 'appliedBy: helm')).toEqual(['diff-stored-setting']);
  });

  test('is told apart from one that somebody has changed', () => {
    expect(idsOf(chart('Summer2024x'), chart('Summer2025x'), 'appliedBy: helm')).toEqual(['diff-stored-setting']);
  });
});
