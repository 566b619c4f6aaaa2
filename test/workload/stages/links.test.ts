import { ApiObject, App, Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { Keep, StatefulWorkload } from '../../../src';
import { sampleSize } from '../../sample';
import { chart, db, refusal, set } from '../../support';

const CONTAINER = { image: 'example/db:1', portNumber: 5432, readiness: kplus.Probe.fromTcpSocket() };
const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const IGNORE = 'cdk8s-stateful.dev/ignore';

let stderr: string[];

beforeEach(() => {
  stderr = [];
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => stderr.push(String(text)) > 0);
});
afterEach(() => jest.restoreAllMocks());

const namespaceIn = (scope: Chart) =>
  new kplus.Namespace(scope, 'namespace', { metadata: { name: 'prod', annotations: Keep.annotations() } });

function peersOf(workload: StatefulWorkload): ApiObject {
  const spec = { clusterIP: 'None', selector: workload.matchLabels, ports: [{ port: 5432 }] };
  return new ApiObject(Chart.of(workload), 'peers', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'peers' },
    spec,
  });
}

describe('the steps that link a workload to the app', () => {
  test('run once in a synth of many charts', () => {
    const app = new App();
    const [{ workload }] = ['a', 'b', 'c'].map((id) => db({}, new Chart(app, id, { namespace: id })));
    const step = jest.fn((objects) => objects.named('Namespace', 'a'));
    workload._internals.declaration.beforeRendering(step);
    app.synthYaml();
    expect(step).toHaveBeenCalledTimes(1);
  });

  test('run again before any chart is written if the app has gained an object that they may look for', () => {
    const app = new App();
    const first = new Chart(app, 'first');
    const { workload, chart: second } = db({}, new Chart(app, 'second', { namespace: 'prod' }));
    const step = jest.fn((objects) => objects.named('ConfigMap', 'setup'));
    workload._internals.declaration.beforeRendering(step);
    second.toJson();
    new kplus.ConfigMap(second, 'setup', { metadata: { name: 'setup' } });
    first.toJson();
    expect(step).toHaveBeenCalledTimes(2);
  });

  test('no longer accept a missing headless Service once the app declares it', () => {
    const { chart: scope, workload } = db({ headlessService: { name: 'peers', create: false } });
    expect(set(scope).metadata.annotations[IGNORE]).toBe('governing-service-exists: headlessService.create is false');
    peersOf(workload);
    expect(set(scope).metadata.annotations?.[IGNORE]).toBeUndefined();
  });
});

describe('a validation of the user that completes a workload', () => {
  function completedIn(scope: Chart): Chart {
    const workload = new StatefulWorkload(scope, 'db', { replicas: 2, runAs: 1000 });
    scope.node.addValidation({
      validate: () => {
        if (workload.containers.length === 0) workload.addContainer(CONTAINER);
        return [];
      },
    });
    return scope;
  }

  test('is in time in each of several charts', () => {
    const app = Testing.app();
    const charts = ['a', 'b', 'c'].map((id) => completedIn(new Chart(app, id, { namespace: id })));
    expect(charts.map((each) => set(each).spec.template.spec.containers.length)).toEqual([1, 1, 1]);
    expect(stderr).toEqual([]);
  });

  test('does not hide the error of another workload', () => {
    const scope = completedIn(chart());
    new StatefulWorkload(scope, 'empty', { replicas: 2 });
    expect(refusal(scope)).toMatch(/^Validation failed[^\n]*\n {2}\[test\/empty\] container-present: [^\n]*$/);
  });

  test('fails the synth if it also breaks a workload whose turn is over', () => {
    const app = Testing.app();
    const { chart: first, container } = db({}, new Chart(app, 'first', { namespace: 'first' }));
    const volume = kplus.Volume.fromEmptyDir(first, 'scratch', 'scratch');
    const second = completedIn(new Chart(app, 'second', { namespace: 'second' }));
    second.node.addValidation({
      validate: () => {
        container.mount('/data', volume);
        return [];
      },
    });
    expect(() => first.toJson()).toThrow('[first/db] mount-path-unique');
  });
});

describe('reading an app while it is being declared', () => {
  interface Program {
    readonly first: Chart;
    readonly second: Chart;
    readonly kept: StatefulWorkload;
    readonly plain: StatefulWorkload;
  }
  type Action = (program: Program) => unknown;

  const namespaceOf = ({ first }: Program) =>
    (first.node.tryFindChild('namespace') as kplus.Namespace | undefined) ?? namespaceIn(first);
  const envFrom = (name: string, scope: Chart) => [
    kplus.Env.fromConfigMap(kplus.ConfigMap.fromConfigMapName(scope, `imported-${name}`, name)),
  ];

  const STEPS: Record<string, Action> = {
    namespace: namespaceOf,
    annotation: (program) => program.kept.metadata.addAnnotation(SYNC_OPTIONS, 'Validate=false'),
    service: ({ plain }) => peersOf(plain),
    acknowledgement: ({ plain }) => plain.acknowledge('pdb-present', 'one pod'),
    claim: ({ plain }) => plain.claim('data', { storage: Size.gibibytes(1) }).mount(plain.containers[0], '/data'),
    sharedClaim: ({ first, plain }) => {
      const metadata = { name: 'media', namespace: 'prod', annotations: Keep.annotations() };
      const claim = new kplus.PersistentVolumeClaim(first, 'media', {
        metadata,
        storage: Size.gibibytes(1),
        accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY],
      });
      const volume = kplus.Volume.fromPersistentVolumeClaim(first, 'volume', claim);
      plain.containers[0].mount('/media', volume, { readOnly: true });
    },
    job: ({ second, kept }) => kept.addJob('setup', { command: ['setup'], envFrom: envFrom('setup', second) }),
    configMap: ({ second }) => new kplus.ConfigMap(second, 'setup', { metadata: { name: 'setup' }, data: { A: 'b' } }),
    policy: ({ kept }) => kept.addNetworkPolicy(),
    port: ({ plain }) => plain.containers[0].addPort({ name: 'metrics', number: 9090 }),
    removal: ({ second }) => second.node.tryRemoveChild('kept'),
    workload: ({ second }) => db({}, second, 'later'),
  };
  const READS: Record<string, Action> = {
    findings: ({ plain }) => plain.findings,
    statefulSet: ({ plain }) => plain.statefulSet.toJson(),
    firstChart: ({ first }) => first.toJson(),
    secondChart: ({ second }) => second.toJson(),
  };

  function yamlAfter(actions: readonly Action[]): string {
    const app = new App();
    const first = new Chart(app, 'first');
    const second = new Chart(app, 'second', { namespace: 'prod' });
    const kept = db({ preventDeletion: true }, second, 'kept').workload;
    const headlessService = { name: 'peers', create: false };
    const plain = new StatefulWorkload(second, 'plain', { runAs: 1000, headlessService, containers: [CONTAINER] });
    for (const action of actions) action({ first, second, kept, plain });
    return app.synthYaml();
  }

  test('never changes the YAML that is written in the end', async () => {
    const steps = fc.shuffledSubarray(Object.keys(STEPS));
    const count = Object.keys(STEPS).length;
    const readsBeforeEach = fc.array(fc.subarray(Object.keys(READS)), { minLength: count, maxLength: count });
    const property = fc.property(steps, readsBeforeEach, (names, reads) => {
      const withReads = names.flatMap((name, i) => [...reads[i].map((read) => READS[read]), STEPS[name]]);
      expect(yamlAfter(withReads)).toBe(yamlAfter(names.map((name) => STEPS[name])));
    });
    await fc.assert(property, { numRuns: sampleSize(60) });
  });
});
