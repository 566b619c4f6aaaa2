import * as fs from 'node:fs';
import * as path from 'node:path';
import { parse } from 'yaml';
import { MINUTE, ROOT, expect, offline, run, succeed } from './user-start/processes';

const OTHER_STORAGE = "storage: Size.gibibytes(77), storageClassName: 'other'";
const OTHER_CLAIM = `claim: { ${OTHER_STORAGE} }`;

const read = (...parts: string[]) => fs.readFileSync(path.join(...parts), 'utf8');
const shell = (command: string) => offline(['env', 'BASE=main', 'sh', '-ec', command]);

/** The test from the guide to changes, adapted to this app. */
function guideTest(name: string): string {
  const blocks = [...read(ROOT, 'docs/guides/changes.md').matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map(
    ([, code]) => code,
  );
  const shown = blocks.find((code) => code.includes('expectSafeUpdate'));
  expect(shown !== undefined, 'the guide shows no test with expectSafeUpdate');
  return `import { Testing } from 'cdk8s';
import { ManifestAssertions } from 'cdk8s-stateful';
import { MyChart } from './main';
const chart = new MyChart(Testing.app(), '${name}');
${shown.replace('my-app', name)}`;
}

function withOtherClaim(main: string): string {
  if (!main.includes('software:')) return main.replace(/storage: Size\.gibibytes\(\d+\)/, OTHER_STORAGE);
  const imported = main.replace('App, Chart', 'App, Chart, Size');
  if (main.includes('server: {')) return imported.replace('server: {', `server: { ${OTHER_CLAIM},`);
  return imported.replace('replicas: 3', `replicas: 3, server: { ${OTHER_CLAIM} }`);
}

async function expectFailure(app: string, command: string, reason: string): Promise<void> {
  const { code, output } = await run(app, shell(command), 3 * MINUTE);
  expect(
    code === 1 && output.includes(reason),
    `${command} should fail with "${reason}", and exited with ${code}`,
    output,
  );
}

/**
 * Checks that the app's own test, its workflow and the guide's test all pass, and that each fails once the volume claim
 * template changes.
 */
export async function expectGuardsToFail(app: string): Promise<void> {
  const steps: Array<{ run: string }> = parse(read(app, '.github/workflows/ci.yml')).jobs.manifests.steps;
  const [upToDate, diff] = steps.slice(-2).map((step) => step.run);
  const pass = (command: string) => succeed(app, shell(command), 3 * MINUTE);
  fs.writeFileSync(path.join(app, 'guide.test.ts'), guideTest(path.basename(app)));
  await pass('git init -b main && git add . && git commit -m first && git switch -c change');
  for (const command of [upToDate, diff, 'npm test guide']) await pass(command);

  fs.writeFileSync(path.join(app, 'main.ts'), withOtherClaim(read(app, 'main.ts')));
  await expectFailure(app, 'npm test main', '77Gi');
  // The test has imported main.ts, which must have left dist/ alone.
  await pass(upToDate);

  await pass('npm run synth');
  await expectFailure(app, upToDate, '1 file changed');
  await expectFailure(app, diff, '77Gi');
  await expectFailure(app, 'npm test guide', 'volumeClaimTemplates');
}
