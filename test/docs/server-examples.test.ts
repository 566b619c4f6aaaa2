import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Testing } from 'cdk8s';
import { ModuleKind, ScriptTarget, transpile } from 'typescript';
import { StatefulServer } from '../../src';

const PAGES = ['redis', 'postgres', 'mysql', 'etcd', 'kafka', 'zookeeper', 'nats', 'prometheus', 'memcached'];

/** The class `MyChart` of the first example on a page, or below one of its headings. */
function chartOf(page: string, heading = ''): any {
  const text = readFileSync(join(__dirname, '../../docs', `${page}.md`), 'utf8');
  const [, code] = /^```ts\n([\s\S]*?)^```$/m.exec(text.slice(text.indexOf(heading)))!;
  const script = transpile(code, { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 });
  const exported: { MyChart?: unknown } = {};
  const load = (name: string) => jest.requireActual(name === 'cdk8s-stateful' ? '../../src' : name);
  new Function('exports', 'require', script)(exported, load);
  return exported.MyChart;
}

/** The objects of an example, and the warnings of each of its servers. */
function synthesized(page: string, heading?: string) {
  const MyChart = chartOf(page, heading);
  const chart = new MyChart(new App(), 'chart');
  const objects = Testing.synth(chart);
  const servers: StatefulServer[] = chart.node.findAll().filter((each: unknown) => each instanceof StatefulServer);
  return {
    ofKind: (wanted: string) => objects.filter(({ kind }) => kind === wanted),
    warnings: servers.map(({ workload }) => workload.findings.filter(({ severity }) => severity !== 'info')),
  };
}

test.each(PAGES)('the first example of %s.md gets no warning', (page) => {
  expect(synthesized(`software/${page}`).warnings).toEqual([[]]);
});

test('the wrapper of the guide is used twice, and each server gets the name of its team', () => {
  const { ofKind, warnings } = synthesized('guides/servers', '## Names');
  expect(ofKind('StatefulSet').map(({ metadata }) => metadata.name)).toEqual(['shop-db', 'billing-db']);
  expect(warnings).toEqual([[], []]);
});

test("the guide's volume made by hand is reserved for the PVC of the server, and satisfies it", () => {
  const { ofKind, warnings } = synthesized('guides/servers', '## Volumes made by hand');
  const [{ metadata: set, spec }] = ofKind('StatefulSet');
  const [{ metadata: claim, spec: wanted }] = spec.volumeClaimTemplates;
  expect(ofKind('PersistentVolume')[0].spec).toMatchObject({
    claimRef: { namespace: set.namespace, name: `${claim.name}-${set.name}-0` },
    storageClassName: wanted.storageClassName,
    accessModes: wanted.accessModes,
    capacity: wanted.resources.requests,
  });
  expect(warnings).toEqual([[]]);
});

describe('the guide to platform defaults', () => {
  const PAGE = 'guides/platform-defaults';

  test('the first example gets no warning, and its backups come from the mirror', () => {
    const { ofKind, warnings } = synthesized(PAGE);
    const [{ image }] = ofKind('CronJob')[0].spec.jobTemplate.spec.template.spec.containers;
    expect(image).toBe('registry.acme.example/mirror/library/postgres:17-trixie');
    expect(warnings).toEqual([[]]);
  });

  test('the scripts of a server are in the wave of its StatefulSet', () => {
    const { ofKind, warnings } = synthesized(PAGE, '### Put a server into one sync wave');
    const objects = [...ofKind('ConfigMap'), ...ofKind('StatefulSet')];
    expect(objects.map(({ metadata }) => metadata.annotations['argocd.argoproj.io/sync-wave'])).toEqual(['-1', '-1']);
    expect(warnings).toEqual([[]]);
  });

  test('an existing server keeps its volume claim template', () => {
    const [{ spec }] = synthesized(PAGE, '\n## Add defaults to running servers').ofKind('StatefulSet');
    const [claim] = spec.volumeClaimTemplates;
    expect([claim.metadata, claim.spec.storageClassName]).toEqual([{ name: 'data' }, undefined]);
  });
});
