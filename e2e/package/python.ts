/**
 * Tests the real Python package. It is built by jsii-pacmak, installed by pip into a new virtual environment, and used
 * by the app in examples/python as its README describes. Python must synthesize the same bytes as the same declarations
 * in TypeScript, and the same warnings for an app of 100 charts. `--keep` leaves the folder in place.
 * `--packed` takes the wheel in dist/python instead of building one.
 */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { transformSync } from 'esbuild';
import { packedFile } from './release/packed-files';
import { MINUTE, NO_UPGRADE_CHECK, expect, run, succeed, workFolder } from './user-start';
import { shared, slowTest } from '../harness/slow-test';

const ROOT = path.resolve(__dirname, '../..');
const EXAMPLE = path.join(ROOT, 'examples/python');
const CHARTS = path.join(__dirname, 'hundred-charts');
/** The examples that the app in examples/python declares again, and whose committed manifests it must match. */
const SAME = ['etcd', 'redis-replication'];

interface Synthesized {
  readonly warnings: string[];
  readonly manifests: ReadonlyMap<string, string>;
}

async function findPython(): Promise<void> {
  const outcome = await run(
    ROOT,
    ['python3', '-c', 'import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 15))'],
    MINUTE,
  ).catch(() => undefined);
  expect(
    outcome?.code === 0,
    'Python 3.15 or later with its modules venv and ensurepip is missing; put it on the PATH as python3',
    outcome?.output,
  );
}

async function buildWheel(): Promise<void> {
  console.log('the package builds, with its examples in Python');
  await succeed(ROOT, ['node', 'scripts/build/prepare.js'], 5 * MINUTE);
  await succeed(ROOT, ['npx', 'projen', 'package:python'], 5 * MINUTE);
}

/** Installs the app as the example's README describes, and returns the Python of the new environment. */
async function install(app: string, wheel: string): Promise<string> {
  fs.cpSync(EXAMPLE, app, {
    recursive: true,
    filter: (file) => !/\/(\.venv|__pycache__|\.pytest_cache|dist)$/.test(file),
  });
  await succeed(app, ['python3', '-m', 'venv', '.venv'], MINUTE);
  const python = path.join(app, '.venv/bin/python');
  // pip keeps what it has downloaded in the user's cache.
  await succeed(app, [python, '-m', 'pip', 'install', '--quiet', '-r', 'requirements.txt', wheel], 5 * MINUTE);
  return python;
}

function manifestsIn(folder: string): Map<string, string> {
  return new Map(
    fs
      .readdirSync(folder)
      .sort()
      .map((file) => [file, fs.readFileSync(path.join(folder, file), 'utf8')]),
  );
}

function expectSame(actual: ReadonlyMap<string, string>, expected: ReadonlyMap<string, string>): void {
  expect(
    [...actual.keys()].join() === [...expected.keys()].join(),
    `Python wrote ${[...actual.keys()].join(', ')}; TypeScript ${[...expected.keys()].join(', ')}`,
  );
  const differing = [...expected].filter(([file, text]) => actual.get(file) !== text).map(([file]) => file);
  expect(
    differing.length === 0,
    `Python and TypeScript wrote other bytes: ${differing.join(', ')}`,
    actual.get(differing[0]),
  );
}

async function compareExamples(app: string, python: string): Promise<void> {
  const cli = path.join(ROOT, 'node_modules/cdk8s-cli/bin/cdk8s');
  await succeed(app, ['node', cli, 'synth', NO_UPGRADE_CHECK, '--app', `${python} main.py`], 3 * MINUTE);
  const expected = SAME.flatMap((name) => [...manifestsIn(path.join(ROOT, 'examples', name, 'manifests'))]);
  expectSame(manifestsIn(path.join(app, 'dist')), new Map(expected));
  const linter = path.join(path.dirname(python), 'cdk8s-stateful');
  console.log(
    `  ${expected.map(([file]) => file).join(' ')}: ${(await succeed(app, [linter, 'check', 'dist'], MINUTE)).trim().split('\n').at(-1)}`,
  );
}

/** Runs the first complete program of the guide, and that of the package page, which is translated from the README. */
async function runDocumentation(app: string, python: string): Promise<void> {
  const page = await succeed(
    app,
    [python, '-c', "import importlib.metadata as m; print(m.metadata('cdk8s-stateful')['Description'])"],
    MINUTE,
  );
  for (const [name, text] of Object.entries({
    guide: fs.readFileSync(path.join(ROOT, 'docs/guides/installing.md'), 'utf8'),
    page,
  })) {
    const blocks = [...text.matchAll(/^```python\n([\s\S]*?)^```$/gm)].map(([, code]) => code);
    const source = blocks.find((code) => code.includes('app.synth()'));
    expect(source !== undefined, `the ${name} has no app in Python`, text);
    const outdir = path.join(app, `${name}-dist`);
    fs.writeFileSync(path.join(app, `${name}.py`), source);
    await succeed(app, ['env', `CDK8S_OUTDIR=${outdir}`, python, `${name}.py`], MINUTE);
    const sets = [...manifestsIn(outdir)].filter(([, manifest]) => manifest.includes('kind: StatefulSet'));
    expect(sets.length > 0, `the app of the ${name} writes no StatefulSet`);
  }
}

async function refuseWrongTypes(app: string, python: string): Promise<void> {
  for (const [argument, call] of Object.entries({
    replicas: '"db", replicas="3"',
    id: 'None',
    supplemental_groups: '"db", supplemental_groups=["a"]',
  })) {
    const { output } = await run(
      app,
      [python, '-c', `import cdk8s, cdk8s_stateful; cdk8s_stateful.StatefulWorkload(cdk8s.Testing.chart(), ${call})`],
      MINUTE,
    );
    expect(
      output.includes(`TypeError: type of argument ${argument} must be`),
      `a wrong type of ${argument} is not refused by its name`,
      output,
    );
  }
}

async function connectOtherLines(app: string, python: string): Promise<void> {
  await succeed(app, [python, '-m', 'pip', 'install', '--quiet', 'cdk8s-plus-33'], 5 * MINUTE);
  for (const line of ['cdk8s_plus_28', 'cdk8s_plus_33']) {
    const output = await succeed(app, [python, path.join(__dirname, 'plus-lines/servers.py'), line], 3 * MINUTE);
    for (const url of [
      'postgresql://shop:$(PGPASSWORD)@db-primary',
      'postgresql://reports:$(BI_PASSWORD)@db-primary',
    ]) {
      expect(output.includes(url), `a Deployment of ${line} does not get ${url}`, output);
    }
  }
}

async function synthesize(work: string, program: string[]): Promise<Synthesized> {
  const outdir = fs.mkdtempSync(path.join(work, 'charts-'));
  const output = await succeed(ROOT, ['env', `CDK8S_OUTDIR=${outdir}`, ...program], 5 * MINUTE);
  return { warnings: output.split('\n').filter((line) => line.startsWith('warning ')), manifests: manifestsIn(outdir) };
}

async function compareHundredCharts(work: string, interpreter: string): Promise<void> {
  // The file must be inside the repository, so that it can import the package by its name.
  const compiled = path.join(ROOT, '.cache/hundred-charts.js');
  fs.mkdirSync(path.dirname(compiled), { recursive: true });
  fs.writeFileSync(
    compiled,
    transformSync(fs.readFileSync(path.join(CHARTS, 'main.ts'), 'utf8'), { loader: 'ts', format: 'cjs' }).code,
  );
  const typescript = ['node', compiled];
  const python = [interpreter, path.join(CHARTS, 'main.py')];

  const [expected, actual] = [await synthesize(work, typescript), await synthesize(work, python)];
  expectSame(actual.manifests, expected.manifests);
  expect(
    expected.warnings.length === 100,
    `TypeScript printed ${expected.warnings.length} warnings for 100 charts, where one is due in each`,
    expected.warnings.slice(0, 3).join('\n'),
  );
  expect(
    actual.warnings.join('\n') === expected.warnings.join('\n'),
    `Python printed ${actual.warnings.length} warnings, TypeScript ${expected.warnings.length}`,
    actual.warnings.slice(0, 3).join('\n'),
  );
  console.log(`  ${actual.manifests.size} manifests and ${actual.warnings.length} warnings are the same`);
}

function declareTests(work: string): void {
  const app = path.join(work, 'app');
  const python = shared(async () => {
    await findPython();
    if (!process.argv.includes('--packed')) await buildWheel();
    return install(app, packedFile('wheel'));
  });

  slowTest('pip installs the wheel', python);
  slowTest('the app keeps its identities', async () =>
    succeed(app, [await python(), '-m', 'pytest', '-q'], 2 * MINUTE),
  );
  slowTest('etcd and Redis are the bytes of TypeScript', async () => compareExamples(app, await python()));
  slowTest('the programs of the guide and the package page run', async () => runDocumentation(app, await python()));
  slowTest('an argument of a wrong type is named', async () => refuseWrongTypes(app, await python()));
  slowTest('dicts give the same manifests as the classes of options', async () =>
    succeed(app, [await python(), path.join(__dirname, 'python-dicts.py')], 2 * MINUTE),
  );
  slowTest('a server connects the Deployments of two lines of cdk8s-plus', async () => {
    await connectOtherLines(app, await python());
  });
  slowTest('100 charts are written and judged as in TypeScript', async () => {
    await compareHundredCharts(work, await python());
  });
}

declareTests(workFolder('python'));
