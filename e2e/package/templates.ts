/**
 * Tests `npx cdk8s-stateful init` as a user runs it. The packed library writes an app, and npm installs it. The app
 * must compile, pass its own test and synthesize without a network. `check` must find nothing in its manifests, and a
 * second `init` must write nothing. In the first app, the tests and the workflow must fail when its volume claim
 * template changes.
 *
 * Only the first app is installed, and the others reuse its packages. Arguments choose servers by name, `--all` takes
 * all of them, and `--keep` leaves the apps in place.
 */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { EXCEPTION, INCLUDED_ERROR, TYPE_ERROR, expectCaught } from './synth-guards';
import { expectGuardsToFail } from './template-guards';
import { MINUTE, NO_UPGRADE_CHECK, expect, install, offline, pack, run, succeed, workFolder } from './user-start';
import { SERVERS, TEMPLATES, WORKLOAD } from '../../src/cli/templates';
import { shared, slowTest } from '../harness/slow-test';

const NAME = 'cdk8s-stateful';
/** The plain workload, a server that needs no Secret, and one that does. */
const USUAL = ['workload', 'prometheus', 'mysql'];
/** Methods that are newer than the `lib` of the app of `cdk8s init`. */
const NEWER_METHODS = `export const last = [['a-b']].flatMap((words) => words).at(-1)?.replaceAll('-', '');\n`;

const CRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: queues.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Queue, plural: queues }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object, properties: { mode: { type: string, enum: [fast, safe] } } }
`;
const USES_IMPORT = `import { Queue, QueueMode } from './imports/example.com';
new Queue(new Chart(app, 'queues'), 'queue', { mode: QueueMode.FAST });
`;

/** Installs only the command, without the peer dependencies that an app needs. */
async function installCommand(folder: string, tarball: string): Promise<void> {
  fs.mkdirSync(folder);
  // Without a package.json, npm would install into a parent folder that has one.
  fs.writeFileSync(path.join(folder, 'package.json'), '{}');
  await install(folder, '--omit=peer', tarball);
  const listed = await succeed(folder, offline(['npx', NAME, 'init']), MINUTE);
  expect(
    TEMPLATES.every(({ id, about }) => listed.includes(`${id} `) && listed.includes(about)),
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

/** Writes the app, and checks that a second `init` refuses to overwrite it. */
async function write(command: string, server: string, app: string): Promise<void> {
  const init = offline(['npx', NAME, 'init', server, '--out', app]);
  console.log((await succeed(command, init, MINUTE)).replace(/^/gm, '    '));
  const before = textsOf(app);
  const { code, output } = await run(command, init, MINUTE);
  expect(code === 2 && /\bmain\.ts\b.*\bpackage\.json\b/.test(output), `a second init exited with ${code}`, output);
  expect(textsOf(app) === before, 'a refused init changed the app');
}

/**
 * Runs the steps of the app's workflow. Compiling one app is enough, because the test and the synth check the types of each.
 */
async function build(app: string, compile: boolean): Promise<void> {
  fs.appendFileSync(path.join(app, 'main.ts'), NEWER_METHODS);
  if (compile) await succeed(app, offline(['npm', 'run', 'compile']), 3 * MINUTE);
  const tested = await succeed(app, offline(['npm', 'test']), 3 * MINUTE);
  expect(/Snapshots: +1 passed/.test(tested), 'the test of the app compares no snapshot', tested);
  const synthesized = await succeed(app, offline(['npm', 'run', 'synth', '--', NO_UPGRADE_CHECK]), 3 * MINUTE);
  expect(synthesized.includes('0 errors, 0 warnings'), 'the synth holds nothing against the rules', synthesized);
  const written = fs.readdirSync(path.join(app, 'dist'));
  expect(
    written.every((file) => file.endsWith('.k8s.yaml')),
    `kubectl apply -f dist/ would meet ${written.join(', ')}`,
  );
  const checked = await succeed(app, offline(['npx', NAME, 'check', 'dist/']), MINUTE);
  expect(checked.startsWith('0 errors, 0 warnings, 0 infos: 1 StatefulSet'), 'check finds something', checked);
}

function declareTests(args: readonly string[]): void {
  const chosen = args.filter((arg) => !arg.startsWith('--'));
  const servers = args.includes('--all') ? TEMPLATES.map(({ id }) => id) : chosen.length > 0 ? chosen : USUAL;
  const work = workFolder('templates');
  const installedCommand = shared(async () => {
    const command = path.join(work, 'command');
    await installCommand(command, await pack(work));
    return command;
  });
  const writeApp = async (server: string): Promise<string> => {
    const app = path.join(work, `my-${server}`);
    await write(await installedCommand(), server, app);
    return app;
  };
  // All apps have the same dependencies, so only the first one installs them.
  const firstApp = shared(async () => {
    const app = await writeApp(servers[0]);
    await install(app, '--ignore-scripts');
    return app;
  });
  for (const [i, server] of servers.entries()) {
    slowTest(`the app of init ${server} passes the steps of its workflow`, async () => {
      const installed = await firstApp();
      const app = i === 0 ? installed : await writeApp(server);
      if (i > 0) fs.symlinkSync(path.join(installed, 'node_modules'), path.join(app, 'node_modules'));
      await build(app, i === 0);
      const hasClaim =
        server === WORKLOAD.id || SERVERS.some(({ id, gibibytes }) => id === server && gibibytes !== undefined);
      if (i === 0 && hasClaim) await expectGuardsToFail(app);
    });
  }
  slowTest('a plain cdk8s synth and the test fail on mistakes, and name their lines', async () => {
    const app = await firstApp();
    for (const mistake of [TYPE_ERROR, EXCEPTION, INCLUDED_ERROR]) {
      await expectCaught(app, mistake, () => run(app, offline(['node_modules/.bin/cdk8s', 'synth']), 3 * MINUTE));
    }
    for (const mistake of [TYPE_ERROR, EXCEPTION]) {
      await expectCaught(app, mistake, () => run(app, offline(['npm', 'test', 'main']), 3 * MINUTE));
    }
  });
  slowTest('an app can use the classes of cdk8s import', async () => {
    const app = await firstApp();
    fs.writeFileSync(path.join(app, 'crd.yaml'), CRD);
    await succeed(app, offline(['npm', 'run', 'import', '--', 'crd.yaml']), 3 * MINUTE);
    const main = path.join(app, 'main.ts');
    fs.writeFileSync(main, fs.readFileSync(main, 'utf8').replace('app.synth();', `${USES_IMPORT}$&`));
    await succeed(app, offline(['npm', 'run', 'synth']), 3 * MINUTE);
    const written = fs.readFileSync(path.join(app, 'dist/queues.k8s.yaml'), 'utf8');
    expect(written.includes('mode: fast'), 'the imported class renders something else', written);
  });
}

declareTests(process.argv.slice(2));
