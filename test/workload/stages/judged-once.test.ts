import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, Chart, JsonPatch, Lazy, Testing, Yaml, YamlOutputType } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { CoreDnsPatch, CurrentCorefile, DnsPlatform } from '../../../src';
import { changedProperties, db, ownProperties } from '../../support';

let stderr: string[];
const folders: string[] = [];

beforeEach(() => {
  stderr = [];
  jest
    .spyOn(process.stderr, 'write')
    .mockImplementation((text) => stderr.push(...String(text).trimEnd().split('\n')) > 0);
});
afterEach(() => {
  jest.restoreAllMocks();
  folders.splice(0).forEach((made) => rmSync(made, { recursive: true }));
});

const TYPES = [
  YamlOutputType.FILE_PER_APP,
  YamlOutputType.FILE_PER_CHART,
  YamlOutputType.FILE_PER_RESOURCE,
  YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE,
];

function appOnDisk(yamlOutputType = YamlOutputType.FILE_PER_CHART): App {
  folders.push(mkdtempSync(join(tmpdir(), 'verdict-')));
  return new App({ outdir: folders.at(-1), yamlOutputType });
}

/** Charts with a workload each, of which each earns one warning. */
function withWarnings(app: App, charts: number) {
  return Array.from({ length: charts }, (_, i) =>
    db({ replicas: 0 }, new Chart(app, `chart-${i}`, { namespace: 'prod' }), `db-${i}`),
  );
}

/** How many warnings were printed, each time it is asked. */
const warnings = () => stderr.splice(0).length;

/** Counts how often a synth of this many charts computes a lazy value of the first chart. Each further run of the rules adds to it. */
function computed(charts: number): number {
  const app = appOnDisk();
  const [{ container }] = withWarnings(app, charts);
  let count = 0;
  container.env.addVariable(
    'LATE',
    kplus.EnvValue.fromValue(
      Lazy.any({
        produce: () => {
          count++;
          return 'x';
        },
      }) as any,
    ),
  );
  app.synth();
  return count;
}

const written = (app: App) =>
  readdirSync(app.outdir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
    .join('');
const configMap = (chart: Chart, id: string, data: any = {}) =>
  new ApiObject(chart, id, { apiVersion: 'v1', kind: 'ConfigMap', data });

describe('a synth with a StatefulWorkload does not modify cdk8s', () => {
  const METHODS = Object.getOwnPropertyDescriptors(App.prototype);
  const own = (app: App) =>
    ownProperties(
      app,
      Yaml,
      App.prototype,
      Chart.prototype,
      ApiObject.prototype,
      ...app.node.findAll().filter(Chart.isChart),
    );

  test.each(TYPES)(
    'no property of the app, its charts or Yaml changes before, during or after a synth, with the output type %s',
    (type) => {
      const app = appOnDisk(type);
      const chart = new Chart(app, 'chart', { namespace: 'prod' });
      const before = own(app);
      const during: string[][] = [];
      const look = () => during.push(changedProperties(before, own(app)));
      const { workload } = db({}, chart);
      workload.containers[0].env.addVariable(
        'SEEN',
        kplus.EnvValue.fromValue(Lazy.any({ produce: () => `${look()}` }) as any),
      );
      chart.node.addValidation({
        validate: () => {
          look();
          return [];
        },
      });
      app.synth();
      app.synthYaml();
      expect(during.length).toBeGreaterThan(4);
      look();
      expect(during.flat()).toEqual([]);
      expect([app.synth, app.synthYaml]).toEqual([METHODS.synth.value, METHODS.synthYaml.value]);
    },
  );
});

describe('an app is judged once', () => {
  test.each(TYPES)('each warning is printed only in the first synth, with the output type %s', (type) => {
    const app = appOnDisk(type);
    withWarnings(app, 3);
    warnings();
    for (const printed of [3, 0, 0]) {
      app.synth();
      expect(warnings()).toBe(printed);
    }
  });

  test('each warning is printed once for any sequence of synth(), synthYaml() and Testing.synth()', () => {
    const app = appOnDisk();
    const [{ chart }] = withWarnings(app, 3);
    warnings();
    const [whole, files, alone] = [() => app.synthYaml(), () => app.synth(), () => Testing.synth(chart)];
    for (const synth of [whole, whole, alone, alone, files, alone, whole, files, whole]) synth();
    app.charts.forEach((each) => Testing.synth(each));
    expect(warnings()).toBe(3);
  });

  test('each warning of 100 charts is printed once when synth() is called through the prototype, as jsii does', () => {
    const app = appOnDisk();
    withWarnings(app, 100);
    warnings();
    App.prototype.synth.call(app);
    expect(warnings()).toBe(100);
  });

  test('a Lazy value is computed no more often in an app with 20 charts than in an app with two', () => {
    expect(computed(20)).toBe(computed(2));
  });

  test('each warning is printed once even if charts without workloads come before and after the others', () => {
    const app = appOnDisk();
    for (const id of ['a', 'b']) configMap(new Chart(app, id), 'config');
    withWarnings(app, 2);
    for (const id of ['x', 'y', 'z']) configMap(new Chart(app, id), 'config');
    warnings();
    for (const printed of [2, 0]) {
      app.synth();
      expect(warnings()).toBe(printed);
    }
  });

  test('each warning is printed once even if a custom validation renders every object', () => {
    const app = appOnDisk();
    withWarnings(app, 4);
    app.node.addValidation({
      validate: () =>
        app.node
          .findAll()
          .filter(ApiObject.isApiObject)
          .flatMap((object) => (object.toJson().metadata.name === undefined ? ['has no name'] : [])),
    });
    warnings();
    for (const printed of [4, 0]) {
      app.synth();
      expect(warnings()).toBe(printed);
    }
  });

  test('the next synth passes after a custom validation has failed one', () => {
    const app = appOnDisk();
    withWarnings(app, 2);
    const refusals = ['refused'];
    app.node.addValidation({ validate: () => refusals });
    warnings();
    expect(() => app.synth()).toThrow('refused');
    expect(warnings()).toBe(2);
    refusals.pop();
    app.synth();
    expect(written(app).match(/^kind: StatefulSet$/gm)).toHaveLength(2);
  });

  test('each warning is printed once even if a Lazy calls self() during rendering', () => {
    const app = appOnDisk();
    for (const { workload, container } of withWarnings(app, 3)) {
      container.env.addVariable(
        'SELF',
        kplus.EnvValue.fromValue(Lazy.any({ produce: () => workload.self('{fqdn}') }) as any),
      );
      expect(workload.findings.map(({ ruleId }) => ruleId)).toContain('replicas-zero');
    }
    warnings();
    app.synth();
    expect(warnings()).toBe(3);
  });

  test('each warning is printed once even if a Lazy produces a different value each time', () => {
    const app = appOnDisk();
    let looks = 0;
    const count = Lazy.any({ produce: () => `look ${++looks}` }) as any;
    for (const { chart, container } of withWarnings(app, 3)) {
      configMap(chart, 'config', { count });
      container.env.addVariable('COUNT', kplus.EnvValue.fromValue(count));
    }
    warnings();
    app.synth();
    expect(warnings()).toBe(3);
  });
});

describe('changes that are made during a synth, after the workloads were validated', () => {
  test('a label that a custom validation adds to every object is written, and no warning is repeated', () => {
    const app = appOnDisk();
    const all = withWarnings(app, 3);
    app.node.addValidation({
      validate: () => {
        app.node
          .findAll()
          .filter(ApiObject.isApiObject)
          .forEach(({ metadata }) => metadata.addLabel('team', 'data'));
        return [];
      },
    });
    warnings();
    app.synth();
    expect(warnings()).toBe(3);
    const objects = all.length * 3;
    expect(written(app).match(/^ {4}team: data$/gm)).toHaveLength(objects);
  });

  test('an invalid mount that a custom validation adds fails the synth before any file is written', () => {
    const app = appOnDisk();
    const [{ workload, chart }] = withWarnings(app, 2);
    chart.node.addValidation({
      validate: () => {
        if (workload.containers[0].mounts.length === 1) {
          workload.containers[0].mount('/data', kplus.Volume.fromEmptyDir(chart, 'v', 'scratch'));
        }
        return [];
      },
    });
    expect(() => app.synth()).toThrow(
      /^Validation failed with the following errors:\n {2}\[chart-0\/db-0\] mount-path-unique: /,
    );
    expect(written(app)).toBe('');
  });

  test('a PodDisruptionBudget that a custom validation patches to overlap with a workload fails the synth', () => {
    const app = appOnDisk();
    const [{ chart }] = withWarnings(app, 2);
    db({}, chart, 'etcd');
    const select = (name: string) => ({ matchLabels: { 'app.kubernetes.io/name': name } });
    const budget = new ApiObject(chart, 'late', {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      spec: { minAvailable: 1, selector: select('other') },
    });
    app.synth();
    chart.node.addValidation({
      validate: () => {
        budget.addJsonPatch(JsonPatch.replace('/spec/selector', select('etcd')));
        return [];
      },
    });
    expect(() => app.synth()).toThrow('pdb-overlap');
  });

  test('the ConfigMap that a CoreDnsPatch adds is written, and no warning is repeated', () => {
    const app = appOnDisk();
    const [{ chart }] = withWarnings(app, 1);
    const current = CurrentCorefile.fromText(
      '.:53 {\n    errors\n    kubernetes cluster.local in-addr.arpa ip6.arpa\n    forward . /etc/resolv.conf\n    cache 30\n}\n',
    );
    new CoreDnsPatch(chart, 'dns', {
      platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.29' }),
      current,
      ownsConfiguration: true,
    });
    warnings();
    app.synth();
    expect(stderr.length).toBeGreaterThan(0);
    expect(new Set(stderr).size).toBe(stderr.length);
    expect(written(app)).toContain('name: coredns');
  });
});
