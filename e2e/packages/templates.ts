/**
 * What a person gets from `npx cdk8s-stateful init`, for real: the packed library writes an app, npm installs it, and it compiles, passes
 * its own test and synthesizes without a network; `check` finds nothing in what it wrote, and a second `init` writes nothing.
 * In the first app, the tests and the workflow fail when its claim changes.
 *
 * The first app is installed alone, the others borrow its packages. Names choose servers, `--all` takes every one, `--keep` leaves the
 * apps in place.
 */
import * as fs from 'node:fs';
import * as os from 'node:os';
import * as path from 'node:path';
import { expectGuardsToFail } from './template-guards';
import { MINUTE, NO_UPGRADE_CHECK, expect, install, killRunning, offline, pack, run, succeed } from './user-start';
import { SERVERS } from '../../src/cli/templates';

const NAME = 'cdk8s-stateful';
/** One as it is, and one that needs a Secret. */
const USUAL = ['prometheus', 'mysql'];

/** A folder that has the command, and nothing of what apps need. */
async function installCommand(folder: string, tarball: string): Promise<void> {
  fs.mkdirSync(folder);
  // Without one npm installs into a folder above that has one.
  fs.writeFileSync(path.join(folder, 'package.json'), '{}');
  await install(folder, '--omit=peer', tarball);
  const listed = await succeed(folder, offline(['npx', NAME, 'init']), MINUTE);
  expect(
    SERVERS.every(({ id, about }) => listed.includes(`${id} `) && listed.includes(about)),
    'init does not list every server',
    listed,
  );
}

const textsOf = (app: string) =>
  fs
    .readdirSync(app, { recursive: true, encoding: 'utf8' })
    .sort()
    .filter((file) => fs.statSync(path.join(app, file)).isFile())
    .map((file) => `${file}\n${fs.readFileSync(path.join(app, file), 'utf8')}`)
    .join('\n');

/** Writes the app and refuses to do it again. */
async function write(command: string, server: string, app: string): Promise<void> {
  const init = offline(['npx', NAME, 'init', server, '--out', app]);
  console.log((await succeed(command, init, MINUTE)).replace(/^/gm, '    '));
  const before = textsOf(app);
  const { code, output } = await run(command, init, MINUTE);
  expect(code === 2 && /\bmain\.ts\b.*\bpackage\.json\b/.test(output), `a second init exited with ${code}`, output);
  expect(textsOf(app) === before, 'a refused init changed the app');
}

/** The steps of its workflow. Compiling is one of them that need not be seen twice: jest and ts-node check the types of each app. */
async function build(app: string, compile: boolean): Promise<void> {
  if (compile) await succeed(app, offline(['npm', 'run', 'compile']), 3 * MINUTE);
  const tested = await succeed(app, offline(['npm', 'test']), 3 * MINUTE);
  expect(/Snapshots: +1 passed/.test(tested), 'the test of the app compares no snapshot', tested);
  const synthesized = await succeed(app, offline(['npm', 'run', 'synth', '--', NO_UPGRADE_CHECK]), 3 * MINUTE);
  expect(synthesized.includes('Performing validations'), 'the synth holds nothing against the rules', synthesized);
  const written = fs.readdirSync(path.join(app, 'dist'));
  expect(
    written.every((file) => file.endsWith('.k8s.yaml')),
    `kubectl apply -f dist/ would meet ${written.join(', ')}`,
  );
  const checked = await succeed(app, offline(['npx', NAME, 'check', 'dist/']), MINUTE);
  expect(checked.startsWith('0 errors, 0 warnings, 0 infos: 1 StatefulSet'), 'check finds something', checked);
}

async function main(args: readonly string[]): Promise<void> {
  const chosen = args.filter((arg) => !arg.startsWith('--'));
  const servers = args.includes('--all') ? SERVERS.map(({ id }) => id) : chosen.length > 0 ? chosen : USUAL;
  const work = fs.mkdtempSync(path.join(os.tmpdir(), 'templates-'));
  const cleanUp = () =>
    args.includes('--keep') ? console.log(`kept ${work}`) : fs.rmSync(work, { recursive: true, force: true });
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => {
      killRunning();
      cleanUp();
      process.exit(1);
    });
  }
  try {
    const command = path.join(work, 'command');
    await installCommand(command, await pack(work));
    for (const [i, server] of servers.entries()) {
      console.log(server);
      const app = path.join(work, `my-${server}`);
      await write(command, server, app);
      if (i === 0) await install(app);
      else fs.symlinkSync(path.join(work, `my-${servers[0]}`, 'node_modules'), path.join(app, 'node_modules'));
      await build(app, i === 0);
      const hasClaim = SERVERS.some(({ id, gibibytes }) => id === server && gibibytes !== undefined);
      if (i === 0 && hasClaim) await expectGuardsToFail(app);
    }
    console.log(`all passed: ${servers.join(', ')}`);
  } finally {
    cleanUp();
  }
}

main(process.argv.slice(2)).catch((error) => {
  console.error((error as Error).message);
  process.exitCode = 1;
});
