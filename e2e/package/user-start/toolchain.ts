import * as fs from 'node:fs';
import * as path from 'node:path';
import { passOwnTest } from './apps';
import { MINUTE, ROOT, expect, offline, run, succeed } from './processes';
import { APP_COMMAND, JEST_TRANSFORM } from '../../../scripts/build/app-toolchain';
import { pageBlock } from '../../scenarios/servers/page-commands';
import { INCLUDED_ERROR, TYPE_ERROR, expectCaught } from '../synth-guards';

const COMPILER_OPTIONS = '"isolatedModules": true, "skipLibCheck": true, "types": ["node", "jest"]';

/** Follows the guides in an installed app of `cdk8s init`: first to check each synth, and then to replace ts-node. */
export async function switchToolchain(app: string): Promise<void> {
  const guide = fs.readFileSync(path.join(ROOT, 'docs/guides/installing.md'), 'utf8');
  for (const text of [APP_COMMAND, COMPILER_OPTIONS, JEST_TRANSFORM]) {
    expect(guide.includes(text), `the guide does not say ${text}`);
  }
  const edit = (file: string, from: string, to: string) =>
    fs.writeFileSync(path.join(app, file), fs.readFileSync(path.join(app, file), 'utf8').replace(from, to));
  const follow = (page: string, block: string) =>
    succeed(app, ['sh', '-ec', pageBlock(`../guides/${page}`, block)], 10 * MINUTE);
  const synth = offline(['npm', 'run', 'synth']);

  edit('cdk8s.yaml', 'npx ts-node main.ts', APP_COMMAND);
  await follow('checking.md', 'check-synth');
  await expectCaught(app, INCLUDED_ERROR, () => run(app, synth, 3 * MINUTE));

  await follow('installing.md', 'toolchain');
  edit('tsconfig.json', '"compilerOptions": {', `$& ${COMPILER_OPTIONS},`);
  edit('jest.config.js', '"ts-jest"', JEST_TRANSFORM);
  await passOwnTest(app);
  await expectCaught(app, TYPE_ERROR, () => run(app, synth, 3 * MINUTE));
  await succeed(app, offline(['npm', 'run', 'build']), 3 * MINUTE);
}
