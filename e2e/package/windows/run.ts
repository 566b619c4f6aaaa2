/**
 * Tests the commands and the generated apps with Windows' Node under Wine, in a path with spaces and umlauts. Git,
 * Kustomize and PowerShell are not part of it, and a script that prints its input stands in for kubectl.
 *
 * Arguments choose tests by a part of their names. `--tarball FILE` tests that package, such as an earlier release, and
 * `--keep` leaves the apps in place.
 */
import { doesNotMatch, match, strictEqual } from 'node:assert';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { parseArgs } from 'node:util';
import { Wine } from './wine';
import { selectTests, shared, slowTest } from '../../harness/slow-test';
import { EXCEPTION, INCLUDED_ERROR, TYPE_ERROR, expectCaught } from '../synth-guards';
import { MINUTE, pack, succeed, workFolder } from '../user-start';
import { ROOT } from '../user-start/processes';

const { values, positionals } = parseArgs({
  options: { tarball: { type: 'string' }, keep: { type: 'boolean' } },
  allowPositionals: true,
});
const work = workFolder('windows');
const home = path.join(work, 'Jürgen Müller', 'my code');
/** The unpacked tarball, which stands for a clone that has been built. */
const UNPACKED = 'node package\\bin\\cdk8s-stateful';
const COMMAND = 'node_modules\\.bin\\cdk8s-stateful';
const app = path.join(home, 'my-app');

const tarball = shared(() => (values.tarball ? path.resolve(values.tarball) : pack(work)));
const windows = shared(async () => {
  fs.mkdirSync(home, { recursive: true });
  await succeed(home, ['tar', '-xf', await tarball()], MINUTE);
  return Wine.start(work);
});

const withApp = shared(async () => {
  const wine = await windows();
  await wine.succeed(home, `${UNPACKED} init workload --out my-app`);
  const copy = path.join(app, path.basename(await tarball()));
  fs.copyFileSync(await tarball(), copy);
  await wine.install(app);
  // Without this file, adopt has to start npm to pack the library.
  fs.rmSync(copy);
  return wine;
});

/** The manifests are in `saved`, because a failed synth deletes `dist`. */
async function withManifests(): Promise<Wine> {
  const wine = await withApp();
  if (!fs.existsSync(path.join(app, 'saved'))) await wine.succeed(app, 'npm run synth -- --no-validate --output saved');
  return wine;
}

/** All apps have the same dependencies, so they borrow those of the first. */
async function withPackages(folder: string, steps: () => Promise<void>): Promise<void> {
  const [own, borrowed] = [app, folder].map((each) => path.join(each, 'node_modules'));
  fs.renameSync(own, borrowed);
  await steps().finally(() => fs.renameSync(borrowed, own));
}

selectTests(positionals);

slowTest('the app of init compiles, passes its test, and is checked by its synth', async () => {
  const output = await (await withApp()).succeed(app, 'npm run build');
  match(output, /Snapshots: +1 passed/);
  match(output, /0 errors, 0 warnings, 0 infos: 1 StatefulSet/);
  doesNotMatch(fs.readFileSync(path.join(app, 'dist/my-app.k8s.yaml'), 'utf8'), /\r/);
});

slowTest('a plain cdk8s synth fails on a type error, an exception and a faulty included object', async () => {
  const wine = await withApp();
  for (const mistake of [TYPE_ERROR, EXCEPTION, INCLUDED_ERROR]) {
    await expectCaught(app, mistake, () => wine.run(app, 'node_modules\\.bin\\cdk8s synth'));
  }
  await expectCaught(app, TYPE_ERROR, () => wine.run(app, 'npm test'));
});

slowTest('check and diff read a glob with backslashes', async () => {
  const wine = await withManifests();
  match(await wine.succeed(app, `${COMMAND} check .\\saved\\*.yaml`), /^0 errors.*: 1 StatefulSet/);
  const text = fs.readFileSync(path.join(app, 'saved/my-app.k8s.yaml'), 'utf8');
  fs.writeFileSync(path.join(app, 'larger.yaml'), text.replace('storage: 1Gi', 'storage: 30Gi'));
  const { code, output } = await wine.run(app, `${COMMAND} diff saved\\*.yaml larger.yaml`);
  match(output, /30Gi/);
  strictEqual(code, 1);
});

slowTest('adopt packs the library, and its app passes its test and its synth', async () => {
  const wine = await withManifests();
  match(await wine.succeed(app, `${COMMAND} adopt saved --out ..\\adopted`), /commit that file with the app/);
  const adopted = path.join(home, 'adopted');
  await withPackages(adopted, async () =>
    match(await wine.succeed(adopted, 'npm run build'), /0 errors.*: 1 StatefulSet/),
  );
});

slowTest('every script of the platform template passes', async () => {
  const wine = await withApp();
  const platform = path.join(home, 'platform');
  fs.cpSync(path.join(ROOT, 'examples/platform-template'), platform, { recursive: true });
  await withPackages(platform, async () => {
    for (const script of ['synth', 'check', 'images', 'test']) await wine.succeed(platform, `npm run ${script}`);
  });
});

slowTest('npm run rehearse passes whole commands, with $WORD unexpanded', async () => {
  const wine = await windows();
  await wine.succeed(home, `${UNPACKED} init workload --out rehearsed`);
  const folder = path.join(home, 'rehearsed');
  fs.writeFileSync(path.join(folder, 'cdk8s-stateful.cmd'), '@node -p "JSON.stringify(process.argv)" %*\r\n');
  match(
    await wine.succeed(folder, 'npm run --silent rehearse'),
    /"--write","amtool [^"]* alertname=\$WORD --author=test --comment=test","--read","amtool [^"]* query"\]/,
  );
});

slowTest('the command that init prints gives kubectl a Secret with random passwords', async () => {
  const wine = await windows();
  const printed = await wine.succeed(home, `${UNPACKED} init postgres --out db`);
  const folder = path.join(home, 'db');
  fs.writeFileSync(path.join(folder, 'kubectl.cmd'), `@echo %*\r\n@node -p "fs.readFileSync(0, 'utf8')"\r\n`);
  const received = await wine.succeed(
    folder,
    printed.split('\n').find((line) => line.includes('postgres-password'))!,
  );
  match(received, /"stringData":\{"password":"[0-9a-f-]{36}","app-password":"[0-9a-f-]{36}"\}/);
});

slowTest('init names a drive that does not exist', async () => {
  const { code, output } = await (await withApp()).run(app, `${COMMAND} init workload --out Q:\\app`);
  match(output, /the drive Q:\\ does not exist/);
  strictEqual(code, 2);
});
