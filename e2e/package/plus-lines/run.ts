/**
 * Tests the packed package in the app of `cdk8s init`, with several versions of cdk8s-plus. The server classes must
 * compile under `strict` with only the app's own cdk8s-plus, and `StatefulWorkload` must compile with the alias from
 * docs/guides/installing.md. Each version must render the same as cdk8s-plus-28.
 */
import { deepStrictEqual } from 'node:assert';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { Yaml } from 'cdk8s';
import { shared, slowTest } from '../../harness/slow-test';
import { filledIn, pageBlock } from '../../scenarios/servers/faults/page-commands';
import { MINUTE, createApp, expect, install, pack, run, succeed, workFolder } from '../user-start';
import { current } from '../user-start/apps';

const OURS = 'cdk8s-plus-28';
const OTHER_LINES = { 'cdk8s-plus-31': '2.6.43', 'cdk8s-plus-33': '2.5.57', 'cdk8s-plus-34': '2.0.54' };
/** Without `--skipLibCheck`, as in the app of `cdk8s init`. */
const COMPILE = ['npx', 'tsc'];

/** Makes these programs the only ones of the app. */
function writePrograms(app: string, line: string, programs: readonly string[]): void {
  for (const file of fs.readdirSync(app).filter((name) => name.endsWith('.ts'))) fs.rmSync(path.join(app, file));
  for (const program of programs) {
    const source = fs.readFileSync(path.join(__dirname, `${program}.ts`), 'utf8');
    fs.writeFileSync(path.join(app, `${program}.ts`), source.replace(`'${OURS}'`, `'${line}'`));
  }
}

/** Compiles and runs the programs, and returns their objects. */
async function synthesize(app: string, line: string, ...programs: string[]): Promise<object[]> {
  writePrograms(app, line, programs);
  await succeed(app, COMPILE, 10 * MINUTE);
  const dist = path.join(app, 'dist');
  fs.rmSync(dist, { recursive: true, force: true });
  for (const program of programs) await succeed(app, ['node', `${program}.js`], 3 * MINUTE);
  const files = fs.readdirSync(dist).sort();
  return files.flatMap((file) => Yaml.load(path.join(dist, file))).map(comparable);
}

/**
 * The versions of cdk8s-plus have different defaults for the client pods, so only what `connect()` adds to them is
 * compared.
 */
function comparable(object: any): object {
  const { kind, metadata, spec } = object;
  if (!/^shop-(web|nightly)-/.test(metadata.name)) return object;
  const { initContainers, containers, volumes } = (spec.jobTemplate?.spec ?? spec).template.spec;
  return { kind, initContainers, containers, volumes };
}

async function installLine(app: string, tarball: string, versions: Readonly<Record<string, string>>): Promise<void> {
  const { cdk8s, constructs } = current(OURS);
  createApp(app, tarball, 'cdk8s-stateful', { cdk8s, constructs, ...versions });
  // These packages take most of the time of an install, and are not used here.
  const unused = ['cdk8s-cli', 'jest', 'ts-jest', '@types/jest', 'ts-node'].map((name) => `devDependencies.${name}`);
  await succeed(app, ['npm', 'pkg', 'delete', ...unused], MINUTE);
  await install(app);
}

const work = workFolder('plus-lines');
const withOurLine = shared(async () => {
  const tarball = await pack(work);
  const usual = path.join(work, OURS);
  await installLine(usual, tarball, current(OURS));
  const expected = await synthesize(usual, OURS, 'servers', 'workload');
  const ofServers = expected.filter(({ metadata }: any) => metadata?.name !== 'queue');
  return { tarball, expected, ofServers };
});

for (const [line, version] of Object.entries(OTHER_LINES)) {
  const app = path.join(work, line);
  const installed = shared(async () => installLine(app, (await withOurLine()).tarball, { [line]: version }));

  slowTest(`${line} ${version}: the server classes compile, and render the same objects`, async () => {
    const { ofServers } = await withOurLine();
    await installed();
    deepStrictEqual(await synthesize(app, line, 'servers'), ofServers);
  });

  slowTest(`${line} ${version}: with the alias, so does StatefulWorkload`, async () => {
    const { expected } = await withOurLine();
    await installed();
    if (line === 'cdk8s-plus-33') {
      writePrograms(app, line, ['workload']);
      const { output } = await run(app, COMPILE, 10 * MINUTE);
      expect(output.includes('error TS2322'), 'StatefulWorkload no longer needs the alias: correct the guide', output);
    }
    const alias = filledIn(pageBlock('../guides/installing.md', 'alias'), '', { LINE: line });
    await succeed(app, ['sh', '-e', '-c', alias], 10 * MINUTE);
    deepStrictEqual(await synthesize(app, line, 'servers', 'workload'), expected);
  });
}
