// Tests `cdk8s synth --format helm` with the real Helm, and the advice of docs/reference/synthesizing.md.
import * as fs from 'node:fs';
import * as path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Yaml } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { MINUTE, NO_UPGRADE_CHECK, expect, run, succeed } from './user-start';
import { helmBinary } from '../harness/build/renderers';
import { everyServer } from '../servers/policies/every-server';

const SYNTH = ['npx', 'cdk8s', 'synth', '--format', 'helm', '--chart-version', '1.0.0', NO_UPGRADE_CHECK];
const SUMMARY = '{{ $labels.pod }} is down';
const ESCAPED_SUMMARY = '{{`{{ $labels.pod }}`}} is down';

function writeMain(app: string, appProps: object, summary: string): void {
  const rule = { alert: 'Down', expr: 'up == 0', annotations: { summary } };
  const main = `import { App, Chart, Size } from 'cdk8s';
import { CoreDnsPatch, DnsPlatform, Prometheus } from 'cdk8s-stateful';

const app = new App(${JSON.stringify(appProps)});
new Prometheus(new Chart(app, 'monitoring', { namespace: 'prod' }), 'prometheus', {
  version: '3.13.2',
  storage: Size.gibibytes(1),
  growTo: Size.gibibytes(2),
  ruleGroups: [{ name: 'ours', rules: [${JSON.stringify(rule)}] }],
}).workload.addNetworkPolicy();
new CoreDnsPatch(new Chart(app, 'cluster-dns'), 'coredns', { platform: DnsPlatform.k3s(), ownsConfiguration: true });
app.synth();
`;
  fs.writeFileSync(path.join(app, 'main.ts'), main);
}

const helm = (...args: string[]) => [helmBinary(), ...args, 'dist'];

async function expectLintToFail(app: string, cause: string): Promise<void> {
  const { code, output } = await run(app, helm('lint'), MINUTE);
  expect(code !== 0 && output.includes(cause), `helm lint does not fail because of ${cause}`, output);
}

/** @param app an installed app with `validations:` in its cdk8s.yaml */
export async function expectHelmCharts(app: string): Promise<void> {
  console.log("Helm refuses the metadata file of cdk8s, and a template in a user's own text");
  writeMain(app, {}, SUMMARY);
  await succeed(app, SYNTH, 3 * MINUTE);
  await expectLintToFail(app, 'undefined variable "$labels"');
  const manifest = path.join(app, 'dist/templates/monitoring.k8s.yaml');
  fs.rmSync(manifest);
  await expectLintToFail(app, 'templates/construct-metadata.json');

  console.log('with the advice of the guide, the chart is validated, passes helm lint and keeps the template');
  writeMain(app, { recordConstructMetadata: false }, ESCAPED_SUMMARY);
  const synthesized = await succeed(app, SYNTH, 3 * MINUTE);
  expect(synthesized.includes('Performing validations'), 'the synth runs no validation', synthesized);
  await succeed(app, helm('lint', '--strict'), MINUTE);
  const rendered = await succeed(app, helm('template'), MINUTE);
  expect(rendered.includes(`summary: "${SUMMARY}"`), 'Prometheus does not get the template', rendered);

  console.log('the StatefulSet, the PVC and the ConfigMap of CoreDNS have a guard, which passes without a cluster');
  const guarded = parseAllDocuments(rendered)
    .map((document) => document.toJS())
    .filter(({ metadata }) => metadata.annotations?.['cdk8s-stateful.dev/helm-guard'] === 'checked');
  const kinds = [...new Set(guarded.map(({ kind }) => kind))].sort();
  expect(
    isDeepStrictEqual(kinds, ['ConfigMap', 'PersistentVolumeClaim', 'StatefulSet']),
    'the guards are wrong',
    rendered,
  );
  await succeed(app, ['env', 'CDK8S_OUTDIR=dist/templates', 'npx', 'cdk8s-stateful', 'check', '--synth'], MINUTE);

  console.log('Helm changes nothing in the objects of any server class, except the templates of the alerts');
  const objects = everyServer().toJson();
  fs.writeFileSync(manifest, Yaml.stringify(...objects));
  await succeed(app, helm('lint', '--strict'), MINUTE);
  expectSameObjects(objects, await succeed(app, helm('template'), MINUTE));
}

function expectSameObjects(objects: any[], fromHelm: string): void {
  const keyOf = ({ kind, metadata }: any) => `${kind}/${metadata.name}`;
  const rendered = new Map(parseAllDocuments(fromHelm).map((document) => [keyOf(document.toJS()), document.toJS()]));
  for (const object of objects) {
    const text = JSON.stringify(object).replace(/\{\{ with \.Labels \}\}.*?`(.*?)` \}\}\{\{ end \}\}/g, '$1');
    expect(isDeepStrictEqual(rendered.get(keyOf(object)), JSON.parse(text)), `Helm changes ${keyOf(object)}`);
  }
}
