import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { parse } from 'yaml';
import {
  ClaimOptions,
  Credentials,
  ExactSize,
  ManifestChecker,
  Nats,
  Postgres,
  Prometheus,
  StatefulWorkloadProps,
} from '../../src';
import { SCALED_ELSEWHERE, chart, db, mistakes, refusal, rendered, ruleIds, set, yaml } from '../support';

const TWENTY = { growTo: Size.gibibytes(20) };

/** The set `db`, with a second claim template `log` of 5 GiB. */
function withLog(claim: Partial<ClaimOptions> = {}, props: StatefulWorkloadProps = {}) {
  const made = db(props);
  made.workload.claim('log', { storage: Size.gibibytes(5), ...claim }).mount(made.container, '/log');
  return made;
}

function sizes(scope: Chart): Record<string, string> {
  const claims = Testing.synth(scope).filter(({ kind }) => kind === 'PersistentVolumeClaim');
  return Object.fromEntries(claims.map(({ metadata, spec }) => [metadata.name, spec.resources.requests.storage]));
}

describe('the growTo option of a claim', () => {
  test('renders a PVC for each pod from the template, with the new size, the selector labels and annotations that prevent pruning', () => {
    const claim = { ...TWENTY, storageClassName: 'fast', labels: { tier: 'hot' }, annotations: { a: 'b' } };
    const objects = rendered(withLog(claim, { selector: { app: 'db' } }).chart);
    const { metadata, spec } = objects['PersistentVolumeClaim/log-db-1'];
    expect(metadata).toMatchObject({
      namespace: 'prod',
      labels: { 'app': 'db', 'tier': 'hot', 'cdk8s-stateful.dev/grown': 'db' },
    });
    expect(metadata.annotations).toEqual({
      'a': 'b',
      'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
      'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
      'helm.sh/resource-policy': 'keep',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    });
    expect(spec).toEqual({
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '20Gi' } },
      storageClassName: 'fast',
      volumeMode: 'Filesystem',
    });
  });

  test('leaves the StatefulSet unchanged, and renders the PVCs before it', () => {
    const { chart: scope } = withLog(TWENTY);
    expect(set(scope)).toEqual(set(withLog().chart));
    const kinds = Testing.synth(scope).map(({ kind }) => kind);
    expect(kinds.lastIndexOf('PersistentVolumeClaim')).toBe(kinds.indexOf('StatefulSet') - 1);
  });

  test('renders PVCs for the ordinals that replicas and ordinalsStart give', () => {
    expect(sizes(withLog(TWENTY, { replicas: 2, ordinalsStart: 5 }).chart)).toEqual({
      'log-db-5': '20Gi',
      'log-db-6': '20Gi',
    });
  });

  test('causes no warning or error in the synth, and no finding in check', () => {
    const { chart: scope, workload } = withLog(TWENTY, { untracked: true });
    expect([mistakes(workload), new ManifestChecker().checkYaml(yaml(scope))]).toEqual([[], []]);
  });

  test('does not stop check from reporting a PVC that is smaller than the template', () => {
    const edited = yaml(withLog(TWENTY, { untracked: true }).chart).replace('20Gi', '2Gi');
    expect(new ManifestChecker().checkYaml(edited)).toMatchObject([{ ruleId: 'pvc-preexisting', name: 'log-db-0' }]);
  });

  test.each([
    [Size.mebibytes(5120), '5Gi'],
    [ExactSize.of('6G'), '6G'],
  ])(
    'sets the size of the PVC when it is equal to or larger than the size in the storage option (case %#)',
    (growTo, written) => {
      expect(sizes(withLog({ growTo }).chart)['log-db-0']).toBe(written);
    },
  );

  test.each<[Partial<ClaimOptions>, string]>([
    [{ growTo: Size.gibibytes(4) }, '4Gi is less than storage, which is 5Gi, and a volume cannot shrink'],
    [{ growTo: ExactSize.of('5G') }, '5G is less than storage, which is 5Gi'],
    [{ growTo: Size.gibibytes(NaN) }, 'the size is NaN'],
    [{ growTo: '20Gi' as any }, 'write a Size, for example growTo: Size.gibibytes(10)'],
    [{ ...TWENTY, storageClassName: '' }, 'refuses to resize a PVC that has no StorageClass'],
  ])(
    'is rejected with a reason if it is not a valid Size, is smaller than the storage option, or the claim has no StorageClass (case %#)',
    (claim, message) => {
      const text = refusal(withLog(claim).chart);
      expect(text).toContain(message);
      expect(text).toContain('claim("log").growTo');
    },
  );

  test('renders a PVC that is also restored from a snapshot once, with both the snapshot and the new size', () => {
    const { chart: scope, workload } = withLog(TWENTY);
    workload.restoreClaims('log', { snapshot: 'friday', ordinals: [0] });
    expect(sizes(scope)).toEqual({ 'log-db-0': '20Gi', 'log-db-1': '20Gi', 'log-db-2': '20Gi' });
    expect(rendered(scope)['PersistentVolumeClaim/log-db-0']).toMatchObject({
      metadata: { labels: { 'cdk8s-stateful.dev/grown': 'db', 'cdk8s-stateful.dev/restored': 'db' } },
      spec: { dataSource: { name: 'friday' } },
    });
    expect(rendered(scope)['PersistentVolumeClaim/log-db-1'].spec.dataSource).toBeUndefined();
  });

  test('renders PVCs up to the maximum of an autoscaled StatefulSet, with a warning', () => {
    const { chart: scope, workload } = withLog(TWENTY, {
      replicas: undefined,
      autoscale: { min: 2, max: 3 },
      acknowledge: SCALED_ELSEWHERE,
    });
    expect(Object.keys(sizes(scope))).toEqual(['log-db-0', 'log-db-1', 'log-db-2']);
    expect(ruleIds(workload, 'warning')).toContain('claim-growth-autoscaled');
  });

  test('gets a finding if the workload has a HorizontalPodAutoscaler but no autoscale prop, because new pods would get the old size', () => {
    const { chart: scope, workload } = withLog(TWENTY, { replicas: undefined });
    const metrics = [kplus.Metric.resourceCpu(kplus.MetricTarget.averageValue(1))];
    new kplus.HorizontalPodAutoscaler(scope, 'scaler', { target: workload, maxReplicas: 5, metrics });
    expect(workload.findings.find(({ ruleId }) => ruleId === 'autoscaler-derived')?.message).toContain('growTo');
  });
});

describe('the growTo prop of a server class', () => {
  const COMMON = { storage: Size.gibibytes(10) };
  const credentials = Credentials.fromSecretName('login');
  const declared = (Server: any, props: object) => {
    const scope = chart();
    const server = new Server(scope, 'db', { ...COMMON, ...props });
    // Prometheus has no password, so it needs a NetworkPolicy.
    if (Server === Prometheus) server.workload.addNetworkPolicy({ clients: [kplus.Pods.all(scope, 'clients')] });
    return { scope, server };
  };

  test.each([
    ['Postgres', Postgres, { version: '17.10-trixie', credentials }],
    ['Nats', Nats, { version: '2.14.5', credentials }],
    ['Prometheus', Prometheus, { version: '3.13.2' }],
  ])('makes %s render a larger PVC for each pod, and leaves its StatefulSet unchanged', (_, Server, props) => {
    const { scope, server } = declared(Server, { ...props, ...TWENTY, replicas: 3 });
    expect(sizes(scope)).toEqual({ 'data-db-0': '20Gi', 'data-db-1': '20Gi', 'data-db-2': '20Gi' });
    expect(set(scope)).toEqual(set(declared(Server, { ...props, replicas: 3 }).scope));
    expect(server.workload.findings).toEqual([]);
  });

  test('makes Prometheus set its retention size to 80 % of the new size', () => {
    const { scope } = declared(Prometheus, { version: '3.13.2', ...TWENTY });
    const config = parse(rendered(scope)['ConfigMap/db-config'].data['prometheus.yml']);
    expect(config.storage.tsdb.retention.size).toBe('16384MB');
  });

  test('is rejected if it is smaller than storage, in an error that names growTo', () => {
    const { server } = declared(Postgres, { version: '17.10-trixie', credentials, growTo: Size.gibibytes(9) });
    expect(server.workload.findings).toMatchObject([{ severity: 'error', path: 'growTo' }]);
  });
});
