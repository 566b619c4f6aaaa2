import * as fs from 'node:fs';
import * as path from 'node:path';
import { manifests, passOwnTest } from './apps';
import { edit, expectBothCompilers, write } from './new-app';
import { MINUTE, ROOT, expect, offline, run, succeed } from './processes';
import { APP_COMMAND, JEST_TRANSFORM } from '../../../scripts/build/app-toolchain';
import { pageBlock } from '../../scenarios/servers/faults/page-commands';
import { INCLUDED_ERROR, TYPE_ERROR, expectCaught } from '../synth-guards';

const COMPILER_OPTIONS = '"isolatedModules": true, "noEmit": true, "skipLibCheck": true, "types": ["node", "jest"]';
const OWN_SCRIPT = 'rules/acme.js';

const synth = () => offline(['npm', 'run', 'synth']);

function setReplicas(app: string, count: number): void {
  write(app, 'config/index.ts', `export const replicas = ${count};\n`);
}

/** Only for a folder does tsx prefer the compiler's output to the source. */
async function compileReplicas(app: string): Promise<void> {
  edit(app, 'main.ts', 'replicas: 3,', "replicas: require('./config').replicas,");
  setReplicas(app, 3);
  write(app, OWN_SCRIPT, 'module.exports = [];\n');
  await succeed(app, offline(['npm', 'run', 'compile']), 3 * MINUTE);
  expect(fs.existsSync(path.join(app, 'config/index.js')), 'the app of cdk8s init no longer emits JavaScript');
}

async function expectNewSourceToRun(app: string): Promise<void> {
  setReplicas(app, 5);
  await succeed(app, synth(), 3 * MINUTE);
  const written = [...manifests(app).values()].join();
  expect(written.includes('replicas: 5'), 'the synth has run stale JavaScript', written);
  setReplicas(app, 3);
}

/** Follows the guides in an installed app of `cdk8s init`: first to check each synth, and then to replace ts-node. */
export async function switchToolchain(app: string): Promise<void> {
  const guide = fs.readFileSync(path.join(ROOT, 'docs/guides/installing.md'), 'utf8');
  for (const text of [APP_COMMAND, COMPILER_OPTIONS, JEST_TRANSFORM]) {
    expect(guide.includes(text), `the guide does not say ${text}`);
  }
  const follow = (page: string, block: string) =>
    succeed(app, ['sh', '-ec', pageBlock(`../guides/${page}`, block)], 10 * MINUTE);
  await compileReplicas(app);

  edit(app, 'cdk8s.yaml', 'npx ts-node main.ts', APP_COMMAND);
  await follow('checking.md', 'check-synth');
  await expectCaught(app, INCLUDED_ERROR, () => run(app, synth(), 3 * MINUTE));
  await expectNewSourceToRun(app);

  await follow('installing.md', 'toolchain');
  edit(app, 'tsconfig.json', '"noEmit": false', COMPILER_OPTIONS);
  edit(app, 'jest.config.js', '"ts-jest"', JEST_TRANSFORM);
  expect(fs.existsSync(path.join(app, OWN_SCRIPT)), 'the guide deletes a file that the user has written');
  await expectBothCompilers(app);
  await passOwnTest(app);
  await expectCaught(app, TYPE_ERROR, () => run(app, synth(), 3 * MINUTE));
  await succeed(app, offline(['npm', 'run', 'compile']), 3 * MINUTE);
  await expectNewSourceToRun(app);
  await succeed(app, offline(['npm', 'run', 'build']), 3 * MINUTE);
}
