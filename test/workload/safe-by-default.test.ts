import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import {
  ClusterContext,
  Credentials,
  Disruption,
  ManifestChecker,
  ManifestDiff,
  Members,
  PodDefaults,
  PodDisruptionBudget,
  Postgres,
  type PostgresProps,
  Redis,
  StatefulWorkload,
  type StatefulWorkloadProps,
  UpdatePolicy,
} from '../../src';
import { chart, db, mistakes, pod, refusal, rendered, ruleIds, set, yaml } from '../support';

const storage = Size.gibibytes(1);
const credentials = Credentials.fromSecretName('password');
const verdicts = (workload: StatefulWorkload) => mistakes(workload).map((each) => `${each.severity} ${each.ruleId}`);

describe('without a namespace', () => {
  const postgres = (props: Partial<PostgresProps>) => () =>
    new Postgres(Testing.chart(), 'db', { version: '17.10', storage, credentials, ...props }).workload;
  const withPeers = (template: string) => () => {
    const { workload, container } = db({}, Testing.chart());
    container.env.addVariable('PEERS', kplus.EnvValue.fromValue(workload.peers(template)));
    return workload;
  };

  test.each<[string, string[], () => StatefulWorkload]>([
    ['full names of peers', ['error'], withPeers('{fqdn}')],
    ['short names of peers', [], withPeers('{name}.{service}')],
    ['three members of Postgres', ['error'], postgres({ replicas: 3 })],
    ['one Postgres with backups', ['error'], postgres({ replicas: 1, backup: { schedule: Cron.daily(), storage } })],
    ['one Postgres', ['warning'], postgres({ replicas: 1 })],
    [
      'one Redis',
      ['warning'],
      () => new Redis(Testing.chart(), 'db', { version: '8.2.1', replicas: 1, storage, credentials }).workload,
    ],
  ])('%s get %j', (_, severities, declare) => {
    const found = declare().findings.filter(({ ruleId }) => ruleId === 'namespace-explicit');
    expect(found.map(({ severity }) => severity)).toEqual(severities);
  });

  test('the error asks where the app runs now, and shows the way for a test', () => {
    expect(refusal(Chart.of(withPeers('{fqdn}')()))).toMatch(/where the app runs now.*new Chart\(Testing.app\(\)/);
  });
});

describe.each([kplus.ServiceType.LOAD_BALANCER, kplus.ServiceType.NODE_PORT])('a Service of type %s', (type) => {
  const sourceRanges = type === kplus.ServiceType.LOAD_BALANCER ? ['203.0.113.0/24'] : undefined;

  test.each<[string, (workload: StatefulWorkload, listsPorts?: true) => unknown]>([
    [
      'addClientService()',
      (workload, lists) => workload.addClientService({ type, sourceRanges, ports: lists && ['sql'] }),
    ],
    [
      'exposeViaService()',
      (workload, lists) =>
        workload.exposeViaService({ serviceType: type, sourceRanges, ports: lists && [{ port: 5432 }] }),
    ],
  ])('from %s needs ports if the pods have several', (_, expose) => {
    const [unlisted, listed] = [db(), db()];
    expose(unlisted.workload);
    expose(listed.workload, true);
    expect(ruleIds(unlisted.workload)).toEqual([]);
    for (const { container } of [unlisted, listed]) container.addPort({ name: 'metrics', number: 9187 });
    expect(refusal(unlisted.chart)).toContain('would open all ports of the pods outside the cluster');
    expect(ruleIds(listed.workload)).toEqual([]);
  });
});

test.each([
  ['redis:7.4', 'error'],
  ['example/unknown:1', 'warning'],
])('the image %s without runAs gets the severity %s', (image, severity) => {
  const workload = new StatefulWorkload(chart(), 'db');
  workload.addContainer({ image });
  expect(verdicts(workload)).toContain(`${severity} run-as-user-known`);
});

test.each<[StatefulWorkloadProps, boolean, string[]]>([
  [{}, false, ['fs-group-set']],
  [{}, true, []],
  [{ runAs: 1000 }, false, []],
  [{ securityContext: { fsGroup: 1000 } }, false, []],
  [{ acknowledge: { 'fs-group-set': 'the pods already write to it' } }, false, []],
])('a PVC of cdk8s-plus with %j and readOnly: %s gets the errors %j', (props, readOnly, errors) => {
  const scope = chart();
  const workload = new StatefulWorkload(scope, 'db', props);
  const claim = kplus.PersistentVolumeClaim.fromClaimName(scope, 'claim', 'files');
  const volume = kplus.Volume.fromPersistentVolumeClaim(scope, 'volume', claim);
  workload.addContainer({ image: 'example/db:1' }).mount('/data', volume, { readOnly });
  expect(ruleIds(workload)).toEqual(errors);
});

describe('a PVC of cdk8s-plus that pods without fsGroup write to', () => {
  const { READ_WRITE_ONCE, READ_WRITE_MANY } = kplus.PersistentVolumeAccessMode;

  function writingTo(accessMode: kplus.PersistentVolumeAccessMode) {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { securityContext: { user: 1000 } });
    const claim = new kplus.PersistentVolumeClaim(scope, 'claim', {
      storage: Size.gibibytes(1),
      accessModes: [accessMode],
    });
    const volume = kplus.Volume.fromPersistentVolumeClaim(scope, 'volume', claim);
    workload.addContainer({ image: 'example/db:1' }).mount('/data', volume);
    return { workload, volume };
  }
  const ofGroup = (workload: StatefulWorkload) => verdicts(workload).filter((each) => each.endsWith('fs-group-set'));

  test.each([
    [READ_WRITE_ONCE, 'error'],
    [READ_WRITE_MANY, 'warning'],
  ])('gets, with %s, the severity %s', (accessMode, severity) => {
    expect(ofGroup(writingTo(accessMode).workload)).toEqual([`${severity} fs-group-set`]);
  });

  test.each([
    [0, false, []],
    [0, true, ['error fs-group-set']],
    [1000, false, ['error fs-group-set']],
  ])(
    'gets, if an init container mounts it as user %d with readOnly: %s, the findings %j',
    (user, readOnly, expected) => {
      const { workload, volume } = writingTo(READ_WRITE_ONCE);
      const securityContext = { user, ensureNonRoot: user > 0, capabilities: { add: [kplus.Capability.CHOWN] } };
      const command = ['chown', '1000', '/data'];
      workload
        .addInitContainer({ image: 'busybox:1.37', command, securityContext })
        .mount('/data', volume, { readOnly });
      expect(ofGroup(workload)).toEqual(expected);
    },
  );
});

test.each([
  [PodDefaults.recommended(), true, 1000],
  [PodDefaults.none(), false, 1000],
])('the properties securityContext report what the manifest has (%#)', (podDefaults, isRestricted, id) => {
  const { workload, container } = db({ podDefaults });
  expect(workload.securityContext).toMatchObject({ user: id, fsGroup: id, ensureNonRoot: isRestricted });
  expect(container.securityContext).toMatchObject({
    ensureNonRoot: isRestricted,
    allowPrivilegeEscalation: !isRestricted,
    readOnlyRootFilesystem: false,
    capabilities: isRestricted ? { drop: ['ALL'] } : undefined,
  });
});

describe('one replica', () => {
  test('may be evicted by default, without a finding in the synth or in check', () => {
    const { chart: scope, workload } = db({ replicas: 1 });
    expect(mistakes(workload)).toEqual([]);
    expect(rendered(scope)['PodDisruptionBudget/db'].spec).toMatchObject({ maxUnavailable: 1 });
    expect(new ManifestChecker().checkYaml(yaml(scope)).map(({ ruleId }) => ruleId)).not.toContain(
      'pdb-single-replica',
    );
  });

  test.each(['allowOutage', 'blockDrains', 'none'] as const)('needs no reason for %s()', (method) => {
    expect(mistakes(db({ replicas: 1, disruption: Disruption[method]() }).workload)).toEqual([]);
  });

  test('is the only size that can block drains without a reason', () => {
    expect(ruleIds(db({ disruption: Disruption.blockDrains() }).workload)).toEqual(['pdb-never-evictable']);
  });

  test('needs no disruption in a budget that stands alone', () => {
    const scope = chart();
    new PodDisruptionBudget(scope, 'web', { selector: { app: 'web' }, replicas: 1 });
    expect(rendered(scope)['PodDisruptionBudget/web'].spec.maxUnavailable).toBe(1);
  });
});

test('the child Workload of a wrapper is named after the wrapper', () => {
  const scope = chart();
  db({}, new Construct(scope, 'OrderDb') as Chart, 'Workload');
  expect(set(scope, 'order-db').spec.serviceName).toBe('order-db');
});

describe('headlessService: { create: false }', () => {
  const withoutService = () => db({ headlessService: { create: false } });

  test('needs no acknowledgement in the synth or in check', () => {
    const { chart: scope, workload } = withoutService();
    expect(mistakes(workload)).toEqual([]);
    expect(new ManifestChecker().checkYaml(yaml(scope)).filter(({ severity }) => severity !== 'info')).toEqual([]);
  });

  test('does not hide from diff that a deployed Service is removed', () => {
    const { changes } = new ManifestDiff().compareYaml(yaml(db().chart), yaml(withoutService().chart));
    expect(changes.filter(({ kind }) => kind === 'Service').map(({ effect }) => effect)).toEqual(['hazard']);
  });
});

describe('a list of five initial members', () => {
  const cluster = () => db({ replicas: 5, members: Members.quorum({ bootstrapTogether: true }) });

  test('needs no bootstrapSize if only a client gets it', () => {
    const { chart: scope, workload } = cluster();
    new kplus.ConfigMap(scope, 'client', { data: { brokers: workload.peers('{fqdn}') } });
    expect(ruleIds(workload)).toEqual([]);
  });

  test.each<[string, (declared: ReturnType<typeof db>, list: string) => void]>([
    ['a variable', ({ container }, list) => container.env.addVariable('PEERS', kplus.EnvValue.fromValue(list))],
    ['a pod file', ({ workload }, list) => workload.addPodFile('/etc/peers', list)],
    [
      'a Secret',
      ({ chart: scope, container }, list) =>
        container.env.copyFrom(kplus.Env.fromSecret(new kplus.Secret(scope, 'peers', { stringData: { list } }))),
    ],
  ])('needs it if the members get it in %s', (_, give) => {
    const declared = cluster();
    give(declared, declared.workload.peers('{fqdn}'));
    expect(ruleIds(declared.workload)).toEqual(['bootstrap-range-unstated']);
  });
});

describe('kubernetesVersion in the settings file', () => {
  let folder: string;
  let cwd: jest.SpyInstance;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'settings-'));
    cwd = jest.spyOn(process, 'cwd').mockReturnValue(folder);
  });
  afterEach(() => {
    cwd.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const write = (version: string) =>
    writeFileSync(join(folder, '.cdk8s-stateful.yaml'), `kubernetesVersion: ${version}\n`);
  const hasOrdinal = (scope: Chart) => pod(scope).containers[0].env.some(({ name }: any) => name === 'POD_ORDINAL');

  test('applies after the prop and the context', () => {
    write("'1.27'");
    const withContext = chart();
    withContext.node.setContext(ClusterContext.KUBERNETES_VERSION, '1.34');
    const declared = [db(), db({ kubernetesVersion: '1.34' }), db({}, withContext)];
    expect(declared.map((each) => hasOrdinal(each.chart))).toEqual([false, true, true]);
  });

  test('is read as it is written', () => {
    write('1.30');
    expect(refusal(db({ updatePolicy: UpdatePolicy.recreate() }).chart)).toContain('only from Kubernetes 1.38 on');
  });

  test.each([
    ['a list whose bracket closes at the start of a line', "'1.27'\ndisable: [\n  pdb-present,\n]"],
    ['a reason that continues at the indentation of its key', "'1.27'\nacceptedHazards:\n  a: 'one\n  two'"],
    ['a final ---', "'1.27'\n---"],
  ])('is read from a file with %s', (_, rest) => {
    write(rest);
    expect(hasOrdinal(db().chart)).toBe(false);
  });

  test('names the file and the line if the file is not YAML', () => {
    write("'1.27'\ndisable: a: b");
    expect(() => db()).toThrow(/^\.cdk8s-stateful\.yaml:2: .*cannot read kubernetesVersion/);
  });

  test('refuses aliases that multiply', () => {
    const levels = Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`)}]`);
    writeFileSync(join(folder, '.cdk8s-stateful.yaml'), ['a0: &a0 x', ...levels, 'kubernetesVersion: *a12'].join('\n'));
    expect(() => db()).toThrow(/^\.cdk8s-stateful\.yaml:\d+: .*alias/);
  });

  test('fails the synth if it is not a version', () => {
    write('newest');
    expect(refusal(db().chart)).toMatch(/"newest" is not valid.*\.cdk8s-stateful\.yaml/);
  });
});
