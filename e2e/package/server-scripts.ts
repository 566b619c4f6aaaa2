// Checks the scripts of the server classes as users get them. The packed package has all of them, shellcheck passes, the
// rendered form of each is the same program as its file, and each class finds its own scripts in the package.
import { notStrictEqual, ok, strictEqual } from 'assert';
import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'fs';
import { createRequire } from 'module';
import { basename, join, resolve } from 'path';
import { compileFunction } from 'vm';
import { App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { pack } from './user-start';
import { SERVERS, TemplateServer, declaration } from '../../src/cli/templates';
import { asset, renderedAsset } from '../../src/io/assets';
import { runTool } from '../harness/build/cached-folder';
import { linterBinary, shfmtBinary } from '../harness/build/linters';
import { shared, slowTest } from '../harness/slow-test';

const ROOT = resolve(__dirname, '..', '..');
const SCRIPTS = readdirSync(join(ROOT, 'assets'), { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('.sh'),
);

/** The scripts that the example of a server gives its pods, by name. */
function scriptsOf(server: TemplateServer, library: object): Array<[name: string, text: string]> {
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  compileFunction(declaration(server), [], { contextExtensions: [{ ...library, Size, kplus }] }).call(chart);
  const { data = {} } = chart.toJson().find(({ metadata }) => metadata.name === `${server.id}-scripts`) ?? {};
  return Object.entries<string>(data).filter(([name]) => name.endsWith('.sh'));
}

/** The syntax tree that shfmt reads from a script, without the comments and the positions of its nodes. */
function programOf(script: string): string {
  const tree = execFileSync(shfmtBinary(), ['--to-json'], { input: script, encoding: 'utf8', maxBuffer: 2 ** 28 });
  const isComments = (key: string) => key === 'Comments' || key.endsWith('Last');
  const isPosition = (value: any) => value?.Offset !== undefined;
  return JSON.stringify(JSON.parse(tree, (key, value) => (isComments(key) || isPosition(value) ? undefined : value)));
}

function compareRenderedScripts(): void {
  // These show that the comparison notices a lost line that only looks like a comment.
  for (const script of ["awk '\n# text\n'\n", 'cat <<END\n# text\nEND\n']) {
    notStrictEqual(programOf(script), programOf(script.replace('# text\n', '')));
  }
  for (const path of SCRIPTS) {
    ok(programOf(renderedAsset(path)) === programOf(asset(path)), `assets/${path} is rendered as another program`);
  }
}

// Inside the checkout, where the package finds its peers.
mkdirSync(join(ROOT, '.cache'), { recursive: true });
const work = mkdtempSync(join(ROOT, '.cache', 'packed-'));
process.once('exit', () => rmSync(work, { recursive: true }));
const unpackedPackage = shared(async () => {
  runTool('tar', '-xzf', await pack(work), '-C', work);
  return join(work, 'package');
});

slowTest(`shellcheck passes ${SCRIPTS.length} scripts`, async () => {
  const unpacked = await unpackedPackage();
  // SC1091: /scripts/lib.sh exists only in a pod.
  runTool(linterBinary('shellcheck'), '--exclude=SC1091', ...SCRIPTS.map((path) => join(unpacked, 'assets', path)));
});

slowTest('shfmt reads the same program from each script and from its rendered form', compareRenderedScripts);

for (const server of SERVERS) {
  slowTest(`${server.title} renders its scripts from the package`, async () => {
    const scripts = scriptsOf(server, createRequire(__filename)(await unpackedPackage()));
    const own = SCRIPTS.filter((path) => path.startsWith(`${server.id}/`));
    strictEqual(
      scripts.length > 0,
      own.length > 0,
      `${server.title} renders ${scripts.length} scripts, and assets/${server.id} has ${own.length}`,
    );
    for (const [name, text] of scripts) {
      ok(
        SCRIPTS.some((path) => basename(path) === name && renderedAsset(path) === text),
        `${name} of ${server.title} is no file of assets/`,
      );
    }
  });
}
