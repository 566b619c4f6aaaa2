// Synthesizes every example into its manifests/ folder, one file a chart. It prints the identity table of one example,
// and a line for each of the others. --all prints every table, and the names of examples choose theirs.
// With --check nothing is written: it fails, naming the manifests that differ from what the examples declare.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { createRequire } from 'module';
import { tmpdir } from 'os';
import { join, relative, resolve } from 'path';
import { parseArgs } from 'util';
import { App, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { EXAMPLES, exampleNames, manifestFolder } from './example-folders';
import { IdentitySnapshot } from 'cdk8s-stateful';

const ROOT = resolve(__dirname, '../..');
const load = createRequire(__filename);
/** Its table is short, and shows every kind of object. */
const USUAL_EXAMPLE = 'coredns-negative-cache';
const FOLDER_WIDTH = Math.max(...exampleNames().map((name) => relative(ROOT, manifestFolder(name)).length));

type ChartClass = new (scope: Construct, id: string) => Chart;

/** What one example declares. */
export interface Synthesized {
  /** The chart of its own name. */
  readonly chart: Chart;
  /** Every chart, that one first. */
  readonly charts: readonly Chart[];
  /** The texts that `cdk8s synth` writes, by file name: one for each chart. */
  readonly manifests: ReadonlyMap<string, string>;
}

/** Writes a folder for each environment, as a repository of its own would. */
const TEMPLATE = join(EXAMPLES, 'platform-template');

/** The files of an app, as its synth writes them. */
function written(build: (app: App) => void): ReadonlyMap<string, string> {
  const outdir = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-example-'));
  try {
    const app = new App({ outdir });
    build(app);
    app.synth();
    return new Map(
      readdirSync(outdir)
        .sort()
        .map((file) => [file, readFileSync(join(outdir, file), 'utf8')]),
    );
  } finally {
    rmSync(outdir, { recursive: true });
  }
}

/** `ClusterDnsChart` is called `cluster-dns`; the chart of the example's own name is called like the example. */
function chartId({ name: className }: ChartClass, example: string): string {
  const own = className.toLowerCase() === `${example.replaceAll('-', '')}chart`;
  return own
    ? example
    : className
        .replace(/Chart$/, '')
        .replace(/(?<=[a-z0-9])(?=[A-Z])/g, '-')
        .toLowerCase();
}

/**
 * Runs the charts of an example, in one app.
 *
 * @throws if the example has no chart of its name, or its declaration is refused
 */
export function synthExample(name: string): Synthesized {
  const exported: any[] = Object.values(load(join(EXAMPLES, name, 'main')));
  const classes = exported
    .filter((value): value is ChartClass => typeof value === 'function' && Object.getPrototypeOf(value) === Chart)
    .map((chartClass) => ({ chartClass, id: chartId(chartClass, name) }))
    .sort((one, other) => Number(other.id === name) - Number(one.id === name));
  if (classes[0]?.id !== name) {
    throw new Error(
      `main.ts exports no chart of the name ${name}; export a class that extends Chart and is called like the example`,
    );
  }
  let charts: Chart[] = [];
  const manifests = written((app) => {
    charts = classes.map(({ chartClass, id }) => new chartClass(app, id));
  });
  return { chart: charts[0], charts, manifests };
}

/** Loads a module of the template, which is a package of its own, as if this library were installed there. */
function loadInstalled(module: string): any {
  const resolver = load('module');
  const { _resolveFilename: stock } = resolver;
  const library = load.resolve('cdk8s-stateful');
  resolver._resolveFilename = (request: string, ...rest: unknown[]) =>
    request === 'cdk8s-stateful' ? library : stock.call(resolver, request, ...rest);
  try {
    return load(join(TEMPLATE, module));
  } finally {
    resolver._resolveFilename = stock;
  }
}

/** What the template for platforms writes, by environment. Only a user's own copy of it commits these files. */
export function synthTemplate(): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const { deploy } = loadInstalled('main');
  const { ENVIRONMENTS } = loadInstalled('platform/environments');
  return new Map(
    Object.entries(ENVIRONMENTS).map(([name, environment]) => [name, written((app) => deploy(app, environment))]),
  );
}

/** Brings a folder to what an example declares; names what differed, and writes it unless it only looks. */
function bring(folder: string, manifests: ReadonlyMap<string, string>, check: boolean): string[] {
  const there = existsSync(folder) ? readdirSync(folder) : [];
  const stale = there.filter((file) => !manifests.has(file));
  const differing = [...manifests].filter(
    ([file, text]) => !there.includes(file) || readFileSync(join(folder, file), 'utf8') !== text,
  );
  if (!check) {
    mkdirSync(folder, { recursive: true });
    for (const file of stale) rmSync(join(folder, file));
    for (const [file, text] of differing) writeFileSync(join(folder, file), text);
  }
  return [...stale, ...differing.map(([file]) => file)].map((file) => relative(ROOT, join(folder, file)));
}

/** The line that stands for an example whose table is not shown. */
function summaryOf(name: string, { charts }: Synthesized): string {
  const objects = charts.flatMap((chart) => chart.toJson());
  const sets = new Set(objects.filter(({ kind }) => kind === 'StatefulSet').map(({ metadata }) => metadata.name));
  return `${relative(ROOT, manifestFolder(name)).padEnd(FOLDER_WIDTH)}  ${objects.length} objects for ${[...sets].join(', ')}`;
}

function tableOf(name: string, { chart, manifests }: Synthesized): string {
  const paths = [...manifests.keys()].map((file) => `  ${relative(ROOT, join(manifestFolder(name), file))}\n`);
  return `${IdentitySnapshot.complete(chart).text}${paths.join('')}`;
}

/** The examples whose tables are printed. */
function shownExamples(all: boolean | undefined, named: readonly string[]): readonly string[] {
  const names = exampleNames();
  const unknown = named.filter((name) => !names.includes(name));
  if (unknown.length > 0) throw new Error(`there is no example ${unknown.join(', ')}; choose from ${names.join(', ')}`);
  if (all) return names;
  return named.length > 0 ? named : [USUAL_EXAMPLE];
}

function synthAll(shown: readonly string[], check: boolean): number {
  const others = exampleNames().filter((name) => !shown.includes(name));
  const names = [...shown, ...others];
  const refused: string[] = [];
  const differing: string[] = [];
  for (const name of names) {
    try {
      const example = synthExample(name);
      console.log(shown.includes(name) ? tableOf(name, example) : summaryOf(name, example));
      differing.push(...bring(manifestFolder(name), example.manifests, check));
    } catch (error) {
      refused.push(name);
      console.error(`refused: examples/${name}: ${(error as Error).message}\n`);
    }
  }
  const outcome = check
    ? differing
        .map((path) => `differs: ${path}`)
        .concat(differing.length > 0 ? ['run npm run synth, and commit what changed'] : [])
    : differing.map((path) => `written: ${path}`);
  const counts = [
    `${names.length} examples`,
    `${refused.length} refused`,
    `${differing.length} manifests ${check ? 'differ' : 'changed'}`,
  ];
  const hint = others.length > 0 ? '. To see every table, run npm run synth -- --all' : '';
  console.log([...outcome, counts.join(', ') + hint].join('\n'));
  return refused.length > 0 || (check && differing.length > 0) ? 1 : 0;
}

function main(): number {
  try {
    const options = { all: { type: 'boolean' }, check: { type: 'boolean' } } as const;
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    return synthAll(shownExamples(values.all, positionals), values.check ?? false);
  } catch (error) {
    console.error((error as Error).message);
    return 2;
  }
}

if (require.main === module) process.exitCode = main();
