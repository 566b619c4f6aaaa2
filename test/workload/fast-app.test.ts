import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, AppProps, Chart, JsonPatch, Lazy, Testing, Yaml, YamlOutputType } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { FastApp } from '../../src';
import { changedProperties, db, ownProperties } from '../support';

const folders: string[] = [];
let stderr: string[];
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

function appOf(type: typeof App, props: AppProps = {}): App {
  folders.push(mkdtempSync(join(tmpdir(), 'fast-app-')));
  return new type({ outdir: folders.at(-1), ...props });
}

/** Each file below the output folder with its text. */
function files({ outdir }: App): Record<string, string> {
  const found = readdirSync(outdir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(found.sort().map((path) => [path.slice(outdir.length), readFileSync(path, 'utf8')]));
}

const configMap = (scope: Construct, id: string, data: any = { id }) =>
  new ApiObject(scope, id, { apiVersion: 'v1', kind: 'ConfigMap', data });

/** Charts that depend on each other, one inside another, objects in an order that their dependencies turn round, and every kind of text. */
function entangled(app: App): void {
  const [a, b, c] = ['a', 'b', 'c'].map((id) => new Chart(app, id, { namespace: id }));
  const inner = new Chart(new Construct(b, 'group'), 'inner');
  const objects = [a, a, b, inner, c, c].map((scope, i) => configMap(scope, `object-${i}`));
  objects[0].addDependency(objects[1]);
  objects[1].addDependency(objects[4]);
  objects[3].addDependency(c);
  a.addDependency(b);
  new Chart(a, 'nested');
  const labels = { a: '1', b: 'yes' };
  new ApiObject(a, 'anchor', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { labels, annotations: labels },
    data: { text: 'a: b\nc', size: '1e3' },
  });
}

function withWorkloads(app: App): void {
  entangled(app);
  const chart = new Chart(app, 'workloads', { namespace: 'prod' });
  const { workload } = db({}, chart);
  ApiObject.of(workload).addJsonPatch(
    JsonPatch.add('/spec/template/metadata/annotations', { notes: 'two\nlines', switch: 'on', again: '0755' }),
  );
  new kplus.Deployment(chart, 'web', { containers: [{ image: 'example/web:1' }] });
  db({ replicas: 1 }, new Chart(app, 'second'), 'other').workload.acknowledge('pdb-single-replica', 'a cache');
}

const CASES: Array<[string, (app: App) => void]> = [
  ['StatefulWorkloads and other objects', withWorkloads],
  ['dependent charts but no StatefulWorkload', entangled],
  ['one chart', (app) => void configMap(new Chart(app, 'one'), 'config')],
  ['no charts', () => {}],
];

describe.each(CASES)('a FastApp with %s', (_, declare) => {
  test.each(TYPES)('writes the same bytes as a cdk8s App with the output type %s', (yamlOutputType) => {
    const [stock, fast] = [App, FastApp].map((type) => {
      const app = appOf(type, { yamlOutputType, recordConstructMetadata: true, outputFileExtension: '.yml' });
      declare(app);
      app.synth();
      const first = files(app);
      app.synth();
      expect(files(app)).toEqual(first);
      return first;
    });
    expect(Object.keys(stock)).toContain('/construct-metadata.json');
    expect(fast).toEqual(stock);
  });

  test('returns the same text from synthYaml(), and the same JSON for each chart, as a cdk8s App', () => {
    const [stock, fast] = [App, FastApp].map((type) => {
      const app = appOf(type);
      declare(app);
      return [app.synthYaml(), ...app.charts.map((chart) => Testing.synth(chart))];
    });
    expect(fast).toEqual(stock);
  });
});

test('FastApp runs a validation once for each synth, whether of twenty charts or of one', () => {
  const app = appOf(FastApp);
  const [first] = Array.from(
    { length: 20 },
    (_, i) => db({}, new Chart(app, `chart-${i}`, { namespace: 'prod' })).chart,
  );
  let asked = 0;
  app.node.addValidation({
    validate: () => {
      asked++;
      return [];
    },
  });
  app.synth();
  expect(asked).toBe(1);
  app.synthYaml();
  expect(asked).toBe(2);
  Testing.synth(first);
  expect(asked).toBe(3);
});

test('FastApp prints each warning once, also when synth() is called through the prototype, as jsii does', () => {
  const app = appOf(FastApp);
  const [chart] = Array.from(
    { length: 3 },
    (_, i) => db({ replicas: 0 }, new Chart(app, `chart-${i}`, { namespace: 'prod' }), `db-${i}`).chart,
  );
  const [every, method, whole, alone] = [
    () => app.synth(),
    () => FastApp.prototype.synth.call(app),
    () => app.synthYaml(),
    () => Testing.synth(chart),
  ];
  stderr.length = 0;
  for (const synth of [method, every, whole, alone]) {
    synth();
    expect(stderr).toHaveLength(3);
  }
});

test('FastApp writes the changes that a validation makes to objects, as a cdk8s App does', () => {
  const [stock, fast] = [App, FastApp].map((type) => {
    const app = appOf(type);
    withWorkloads(app);
    app.node.addValidation({
      validate: () => {
        app.node
          .findAll()
          .filter(ApiObject.isApiObject)
          .forEach(({ metadata }) => metadata.addLabel('team', 'data'));
        return [];
      },
    });
    app.synth();
    return files(app);
  });
  expect(
    Object.values(stock)
      .join('')
      .match(/^ {4}team: data$/gm),
  ).toHaveLength(14);
  expect(fast).toEqual(stock);
});

test('FastApp respects a chart that overrides toJson()', () => {
  class Own extends Chart {
    public toJson(): any[] {
      return [...super.toJson(), { kind: 'Extra', metadata: { name: 'more' } }];
    }
  }
  const [stock, fast] = [App, FastApp].map((type) => {
    const app = appOf(type);
    db({}, new Own(app, 'own', { namespace: 'prod' }));
    db({}, new Chart(app, 'usual', { namespace: 'prod' }));
    app.synth();
    return files(app);
  });
  expect(stock['/own.k8s.yaml']).toContain('kind: Extra');
  expect(fast).toEqual(stock);
});

test('FastApp reports all errors at once, as a cdk8s App does, and writes no file', () => {
  const [stock, fast] = [App, FastApp].map((type) => {
    const app = appOf(type);
    const [a, b] = ['a', 'b'].map((id) => db({}, new Chart(app, id, { namespace: 'prod' }), id).workload);
    a.service.addJsonPatch(JsonPatch.remove('/spec/clusterIP'));
    b.acknowledge('no-such-rule', 'x');
    b.node.addValidation({ validate: () => ['refused by the user'] });
    const messages = [() => app.synth(), () => app.synthYaml()].map((synth) => {
      try {
        return synth();
      } catch (e) {
        return (e as Error).message;
      }
    });
    expect(files(app)).toEqual({});
    return messages;
  });
  expect(fast).toEqual(stock);
  for (const what of ['governing-service-headless', 'no-such-rule', 'refused by the user']) {
    expect(fast[0]).toContain(what);
  }
});

test('FastApp replaces no property of cdk8s, the app or its charts, even during a synth', () => {
  const app = appOf(FastApp);
  const { chart, container } = db({}, new Chart(app, 'chart', { namespace: 'prod' }));
  const own = () => ownProperties(app, chart, Yaml, App.prototype, Chart.prototype, FastApp.prototype);
  const before = own();
  const during: string[][] = [];
  const look = () => `${during.push(changedProperties(before, own()), app.charts[0] === chart ? [] : ['charts'])}`;
  container.env.addVariable('SEEN', kplus.EnvValue.fromValue(Lazy.any({ produce: look }) as any));
  configMap(chart, 'late', Lazy.any({ produce: () => ({ seen: look() }) }));
  app.synth();
  expect(during.length).toBeGreaterThan(2);
  expect([...during, changedProperties(before, own())].flat()).toEqual([]);
});

test('FastApp renders an object of others once for the rules, and once to compare and write it', () => {
  const app = appOf(FastApp);
  const { chart } = db({}, new Chart(app, 'chart', { namespace: 'prod' }));
  const produce = jest.fn(() => 'value');
  configMap(chart, 'config', { key: Lazy.any({ produce }) });
  app.synth();
  expect(produce).toHaveBeenCalledTimes(2);
});

test.each(TYPES)('FastApp fails if a validation makes a budget of others overlap, with the output type %s', (type) => {
  const app = appOf(FastApp, { yamlOutputType: type });
  const { chart } = db({}, new Chart(app, 'chart', { namespace: 'prod' }), 'etcd');
  const select = (name: string) => ({ matchLabels: { 'app.kubernetes.io/name': name } });
  const budget = new ApiObject(chart, 'late', {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    spec: { minAvailable: 1, selector: select('other') },
  });
  chart.node.addValidation({
    validate: () => {
      budget.addJsonPatch(JsonPatch.replace('/spec/selector', select('etcd')));
      return [];
    },
  });
  expect(() => app.synth()).toThrow('pdb-overlap');
  expect(files(app)).toEqual({});
});
