import { execFile } from 'child_process';
import { join, resolve } from 'path';
import { buildSync } from 'esbuild';

const ROOT = resolve(__dirname, '../../..');

export interface Ended {
  readonly status: number | string;
  readonly stdout: string;
  readonly stderr: string;
}

/** Compiles the command line from the sources. The file must be in the clone, where it finds its dependencies. */
export function buildCommand(): string {
  const outfile = join(ROOT, '.cache', 'registry', 'main.js');
  const entryPoints = [join(ROOT, 'src', 'cli', 'main.ts')];
  buildSync({ entryPoints, outfile, bundle: true, platform: 'node', packages: 'external', logLevel: 'error' });
  return outfile;
}

/** Runs the command line with manifests on its standard input, and with only the given variables. */
export function runCommand(
  command: string,
  args: readonly string[],
  objects: readonly object[],
  options: { readonly cwd: string; readonly env: Record<string, string> },
): Promise<Ended> {
  return new Promise((done) => {
    const child = execFile(process.execPath, [command, ...args, '-'], options, (error, stdout, stderr) =>
      done({ status: error?.code ?? error?.signal ?? 0, stdout, stderr }),
    );
    child.stdin!.end(objects.map((object) => JSON.stringify(object)).join('\n---\n'));
  });
}
