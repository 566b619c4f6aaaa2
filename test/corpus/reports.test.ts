import { readdirSync } from 'fs';
import { corpusPath } from './corpus';
import { type DiffArguments, runDiff } from '../../src/cli/diff/run-diff';

async function reportOf(file: string): Promise<string[]> {
  const paths = [file.replace(/\.\w+\.yaml$/, '.old.yaml'), file].map((each) => corpusPath('upgrades', each));
  let report = '';
  await runDiff({ paths, format: 'text' }, (text) => (report += text));
  return report.trimEnd().split('\n');
}

test.each(readdirSync(corpusPath('upgrades')).filter((file) => file.endsWith('.safe.yaml')))(
  'the diff report for %s has at most 15 lines, and gives the generic advice about settings at most once',
  async (file) => {
    const lines = await reportOf(file);
    expect(lines.length).toBeLessThanOrEqual(15);
    expect(lines.filter((line) => line.includes('check that the program')).length).toBeLessThanOrEqual(1);
  },
);

test('the diff report for a probe script that calls a new program starts with the changed line and the probe that runs it', async () => {
  expect((await reportOf('mongo-probe-shell.new.yaml')).slice(3, 7)).toEqual([
    expect.stringContaining('key ready.sh (run by the readiness probe of container mongodb)'),
    expect.stringContaining('- state=$(mongo --quiet'),
    expect.stringContaining('+ state=$(mongosh --quiet'),
    expect.stringContaining('it now calls mongosh, which the image may not have'),
  ]);
});

test('diff finds no hazard if a NetworkPolicy stops selecting the version label of the chart', async () => {
  expect((await reportOf('etcd-policy-follows-version.safe.yaml'))[0]).toMatch(/^no hazard found, 1 rolling restart: /);
});

test.each([
  ['loki-schema-rewritten', /ConfigMap logs-conf, key config\.yaml \(\S+:38:9\)/],
  ['postgres-password-regenerated', /Secret db-auth, key password: \[hidden\] \(changed\) \(\S+:7:13\)/],
  ['kafka-limit-under-heap', /resources\.limits\.memory: none → "768Mi" \(\S+:117:21\)/],
])('the hazard in the upgrade %s points at the line that changed', async (name, place) => {
  const lines = await reportOf(`${name}.new.yaml`);
  expect(lines.join(' ').replace(/ +/g, ' ')).toMatch(new RegExp(`hazard (container \\w+, )?${place.source}`));
});

async function run(
  folder: string,
  old: string,
  next: string,
  args: Partial<DiffArguments> = {},
): Promise<[number, string]> {
  const paths = [old, next].map((file) => corpusPath(folder, `${file}.yaml`));
  let report = '';
  const code = await runDiff({ paths, format: 'text', ...args }, (text) => (report += text));
  return [code, report];
}

describe('the diff report for the upgrade harbor-fullname', () => {
  const harbor = async (args?: Partial<DiffArguments>) =>
    (await run('upgrades', 'harbor-fullname.old', 'harbor-fullname.new', args))[1];

  test('is short, and prints no commands by default', async () => {
    const report = await harbor();
    expect(report).toMatch(/^3 hazards, 2 workloads replaced: /);
    expect(report).not.toContain('kubectl');
    expect(report.split('\n').length).toBeLessThan(55);
  });

  test("has manual steps that first point out the hazard to the registry's PVC, and have no kubectl apply if Helm applies the manifests", async () => {
    const report = await harbor({ steps: true, appliedBy: 'helm' });
    const first = /manual steps:\n +# before: first settle .*PersistentVolumeClaim registry\/harbor-harbor-registry/g;
    expect(report.match(first)).toHaveLength(2);
    expect(report).not.toContain('kubectl apply');
  });
});

test.each([
  ['new', [['mongosh']]],
  ['safe', []],
])(
  'the JSON diff report for the upgrade mongo-probe-shell.%s lists %j as the programs that the probe newly calls',
  async (side, programs) => {
    const [, json] = await run('upgrades', 'mongo-probe-shell.old', `mongo-probe-shell.${side}`, { format: 'json' });
    expect(JSON.parse(json).notJudged.flatMap(({ newPrograms }: any) => (newPrograms ? [newPrograms] : []))).toEqual(
      programs,
    );
  },
);

test('the diff report stays short if a very long line changes', async () => {
  expect((await run('core/long-line', 'old', 'new'))[1].split('\n').length).toBeLessThan(35);
});

test('diff fails for a patch that was made from an outdated Corefile, and passes one made from the current Corefile', async () => {
  expect(await run('core/stale-corefile', 'live', 'patched')).toEqual([
    1,
    expect.stringContaining('- [corp.example:53] forward . 10.0.0.2'),
  ]);
  expect((await run('core/stale-corefile', 'saved', 'patched', { failOnReview: true }))[0]).toBe(0);
});

test('the diff report for a new volume of a StatefulSet that owns its PVCs warns of their deletion, and has steps', async () => {
  const name = 'sidecar-claim-needs-recreate-that-deletes-data';
  const [code, report] = await run('upgrades', `${name}.old`, `${name}.new`, { steps: true });
  expect(code).toBe(1);
  expect(report).toMatch(
    /"30Gi"[^]*deletes its PVCs with their data[^]*"whenDeleted":"Retain"[^]*delete pod console-0/,
  );
});
