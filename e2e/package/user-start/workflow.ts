// Runs the workflow of a new app as GitHub would: in a clone, which has only the committed files.
import * as fs from 'node:fs';
import * as path from 'node:path';
import { parse } from 'yaml';
import { commit, committedCopy, edit, synthAndCommit, write } from './new-app';
import { nodeOf } from './nodes';
import { MINUTE, Outcome, ROOT, expect, offline, run, succeed } from './processes';
import { pageBlock } from '../../scenarios/servers/faults/page-commands';

interface Step {
  readonly run?: string;
  readonly with?: { readonly 'node-version'?: number };
}

const CLUSTERS_PAGE = 'reference/synthesizing.md';
const CLUSTERS = ['eu', 'us'];
/** The lines of main.ts that create the app. */
const END_OF_MAIN = /^const app = [^]*/m;
const ONE_APP = `const app = new App();
for (const cluster of ['eu', 'us']) new MyChart(app, cluster);
app.synth();
`;

/** Node itself can load neither of the two imports. */
const TYPESCRIPT_RULE = `import { ManifestRule } from 'cdk8s-stateful';
import { MOST_REPLICAS } from './limits';

const rule: ManifestRule = {
  id: 'acme/replicas',
  severity: 'error',
  title: 'no StatefulSet has more replicas than we have nodes',
  set: ({ object }, report) => {
    if (object.spec.replicas <= MOST_REPLICAS) return;
    report({ object, path: ['spec', 'replicas'], message: 'there are too few nodes', fix: 'use fewer replicas' });
  },
};
export default [rule];
`;

const read = (...parts: string[]) => fs.readFileSync(path.join(...parts), 'utf8');
const stepsOf = (app: string): Step[] => parse(read(app, '.github/workflows/ci.yml')).jobs.manifests.steps;
const commandsOf = (app: string): string[] => stepsOf(app).flatMap((step) => step.run ?? []);

/** Runs commands on the Node of the workflow, until one fails. Only the install gets a network. */
async function runSteps(work: string, app: string, commands: readonly string[]): Promise<Outcome> {
  const [line] = stepsOf(app).flatMap((step) => step.with?.['node-version'] ?? []);
  const bin = path.dirname(await nodeOf(work, line));
  let output = '';
  for (const command of commands) {
    const shell = ['env', 'BASE=HEAD^', 'bash', '-ec', `PATH="$0:$PATH"\n${command}`, bin];
    const step = await run(
      app,
      command === 'npm ci' ? shell : offline(shell),
      10 * MINUTE,
      `${command} (Node ${line})`,
    );
    output += step.output;
    if (step.code !== 0) return { code: step.code, output };
  }
  return { code: 0, output };
}

function expectOutcome({ code, output }: Outcome, expected: number, ...texts: string[]): void {
  expect(code === expected, `the steps exited with ${code} in place of ${expected}`, output);
  for (const text of texts) expect(output.includes(text), `the steps do not print ${text}`, output);
}

/** Commits a rule in TypeScript and the guide's rule in JavaScript. Both must judge the manifests in a clone. */
export async function runWithOwnRules(work: string, installed: string): Promise<void> {
  const [app, clone] = ['with-rules', 'with-rules-clone'].map((name) => path.join(work, name));
  await committedCopy(installed, app);
  write(app, 'rules/acme.js', /^```js\n([^]*?)^```$/m.exec(read(ROOT, 'docs/guides/checking.md'))![1]);
  write(app, 'rules/replicas.ts', TYPESCRIPT_RULE);
  write(app, 'rules/limits.ts', 'export const MOST_REPLICAS = 3;\n');
  write(app, '.cdk8s-stateful.yaml', 'rules: [rules/replicas.ts, rules/acme.js]\n');
  edit(app, 'main.ts', 'Size.gibibytes(1) }', "Size.gibibytes(1), storageClassName: 'fast' }");
  await succeed(app, offline(['npm', 'test', '--', '-u']), 3 * MINUTE);
  await synthAndCommit(app);
  // The last step of the workflow judges the last commit, and would refuse the new StorageClass.
  write(app, 'README.md', '# Alerts\n');
  await commit(app);

  await succeed(work, ['git', 'clone', '--quiet', app, clone], MINUTE);
  expectOutcome(await runSteps(work, clone, commandsOf(clone)), 0, '0 errors, 0 warnings');

  edit(clone, 'main.ts', 'replicas: 3', 'replicas: 5');
  edit(clone, 'main.ts', "'fast'", "'local'");
  expectOutcome(await runSteps(work, clone, ['npm run synth']), 1, 'error acme/replicas', 'error acme/storage-class');
}

/** Follows the advice for two clusters, whose volumes differ. A harmful change to either must still be stopped. */
export async function runForTwoClusters(work: string, installed: string): Promise<void> {
  const app = path.join(work, 'two-clusters');
  await committedCopy(installed, app);
  edit(app, 'main.ts', 'Size.gibibytes(1)', "Size.gibibytes(id === 'us' ? 2 : 1)");
  edit(app, 'main.ts', END_OF_MAIN, ONE_APP);
  const advice = `${CLUSTERS_PAGE}#render-for-several-clusters`;
  expectOutcome(await runSteps(work, app, ['npm run synth']), 1, 'error duplicate-object', advice);

  const [, program] = /<!-- clusters -->\s*```typescript\n([^]*?)```/.exec(read(ROOT, 'docs', CLUSTERS_PAGE))!;
  edit(app, 'main.ts', END_OF_MAIN, program);
  await succeed(app, ['sh', '-ec', pageBlock(`../${CLUSTERS_PAGE}`, 'clusters')], MINUTE);
  await synthAndCommit(app);
  const forEachCluster = (command: string) =>
    command.includes('cdk8s-stateful') ? CLUSTERS.map((name) => command.replace('dist/', `dist/${name}`)) : [command];
  // This copy borrows its packages, which `npm ci` would delete.
  const commands = commandsOf(app)
    .filter((command) => command !== 'npm ci')
    .flatMap(forEachCluster);
  expectOutcome(await runSteps(work, app, commands), 0, '0 errors, 0 warnings');

  const gates = commands.filter((command) => command.includes('cdk8s-stateful diff'));
  for (const [from, to] of [
    ['? 2 :', '? 30 :'],
    [': 1)', ': 40)'],
  ]) {
    edit(app, 'main.ts', from, to);
    await synthAndCommit(app);
    expectOutcome(await runSteps(work, app, gates), 1, `${/\d+/.exec(to)}Gi`);
  }
}
