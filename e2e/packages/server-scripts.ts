// The scripts of the server classes as users get them: the packed package has all of them, shellcheck passes, and each class finds its own there.
import { ok, strictEqual } from 'assert';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'fs';
import { createRequire } from 'module';
import { basename, join, resolve } from 'path';
import { compileFunction } from 'vm';
import { App, Chart, Size } from 'cdk8s';
import { pack } from './user-start';
import { SERVERS, TemplateServer, declaration } from '../../src/cli/templates';
import { runTool } from '../build/cached-folder';
import { linterBinary } from '../build/linters';

const ROOT = resolve(__dirname, '..', '..');
const SCRIPTS = readdirSync(join(ROOT, 'assets'), { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('.sh'),
);

/** The scripts that the example of a server gives its pods, by name. */
function scriptsOf(server: TemplateServer, library: object): Array<[name: string, text: string]> {
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  compileFunction(declaration(server), [], { contextExtensions: [{ ...library, Size }] }).call(chart);
  const { data = {} } = chart.toJson().find(({ metadata }) => metadata.name === `${server.id}-scripts`) ?? {};
  return Object.entries<string>(data).filter(([name]) => name.endsWith('.sh'));
}

async function check(folder: string): Promise<void> {
  runTool('tar', '-xzf', await pack(folder), '-C', folder);
  const unpacked = join(folder, 'package');
  // SC1091: /scripts/lib.sh exists only in a pod.
  runTool(linterBinary('shellcheck'), '--exclude=SC1091', ...SCRIPTS.map((path) => join(unpacked, 'assets', path)));
  console.log(`shellcheck passes ${SCRIPTS.length} scripts`);

  const library = createRequire(__filename)(unpacked);
  for (const server of SERVERS) {
    const scripts = scriptsOf(server, library);
    const own = SCRIPTS.filter((path) => path.startsWith(`${server.id}/`));
    strictEqual(
      scripts.length > 0,
      own.length > 0,
      `${server.title} renders ${scripts.length} scripts, and assets/${server.id} has ${own.length}`,
    );
    for (const [name, text] of scripts) {
      ok(
        SCRIPTS.some((path) => basename(path) === name && readFileSync(join(ROOT, 'assets', path), 'utf8') === text),
        `${name} of ${server.title} is no file of assets/`,
      );
    }
    console.log(`${server.title} renders ${scripts.length} of them unchanged`);
  }
}

// Inside the checkout, where the package finds its peers.
mkdirSync(join(ROOT, '.cache'), { recursive: true });
const work = mkdtempSync(join(ROOT, '.cache', 'packed-'));
check(work)
  .finally(() => rmSync(work, { recursive: true }))
  .catch((error) => {
    console.error(`error: ${error.message}`);
    process.exitCode = 1;
  });
