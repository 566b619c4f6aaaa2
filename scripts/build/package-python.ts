/** Builds the Python package into dist/python. jsii-pacmak has no hook between its two steps, and we add a module there. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';

const ROOT = path.resolve(__dirname, '../..');
const PACMAK = path.join(ROOT, 'node_modules/jsii-pacmak');
/** After this call, the module no longer shows its private classes. */
const PUBLISH = '\npublication.publish()\n';
const CONVERT = '\nfrom ._dict_options import convert_dicts_in\n\nconvert_dicts_in(globals())\n';

function run(program: string, ...args: string[]): void {
  execFileSync(program, args, { cwd: ROOT, stdio: 'inherit' });
}

function addConversionOfDicts(folder: string): void {
  const file = path.join(folder, '__init__.py');
  const parts = fs.readFileSync(file, 'utf8').split(PUBLISH);
  if (parts.length !== 2) throw new Error(`${file} does not call publication.publish() exactly once`);
  fs.writeFileSync(file, parts.join(CONVERT + PUBLISH));
  fs.copyFileSync(path.join(__dirname, 'dict_options.py'), path.join(folder, '_dict_options.py'));
}

function build(sources: string, environment: string): void {
  const python = path.join(environment, 'bin/python');
  const outdir = path.join(ROOT, 'dist/python');
  fs.rmSync(outdir, { recursive: true, force: true });
  run('python3', '-m', 'venv', environment);
  run(python, '-m', 'pip', 'install', '--quiet', '-r', path.join(PACMAK, 'lib/targets/python/requirements-dev.txt'));
  run(python, '-m', 'build', '--outdir', outdir, sources);
  run(python, '-m', 'twine', 'check', ...fs.readdirSync(outdir).map((name) => path.join(outdir, name)));
}

const work = fs.mkdtempSync(path.join(tmpdir(), 'package-python-'));
try {
  run(process.execPath, path.join(PACMAK, 'bin/jsii-pacmak'), '--target', 'python', '--code-only', '--outdir', work);
  addConversionOfDicts(path.join(work, 'python/src/cdk8s_stateful'));
  build(path.join(work, 'python'), path.join(work, 'environment'));
} finally {
  fs.rmSync(work, { recursive: true });
}
