// Finds and runs Kustomize. Without flags, it runs no plugin and no Helm, and loads no file outside a kustomization.
import { accessSync, constants, statSync } from 'fs';
import { devNull } from 'os';
import { delimiter, isAbsolute, join } from 'path';
import { attempt } from '../process/attempt';
import { startProgram, stopProgram } from '../process/child-programs';

export interface Program {
  readonly file: string;
  /** The arguments before the directory. */
  readonly args: readonly string[];
}

export interface Limits {
  readonly seconds: number;
  readonly bytes: number;
  readonly allowsExternal: boolean;
}

export type Run =
  | { readonly end: 'done'; readonly output: string }
  | { readonly end: 'failed'; readonly message: string }
  | { readonly end: 'too-slow' | 'too-large' | 'interrupted' };

const COMMANDS: ReadonlyArray<readonly [name: string, subcommand: string]> = [
  ['kustomize', 'build'],
  ['kubectl', 'kustomize'],
];
/** The number of characters that are kept from the end of standard error. */
const LONGEST_MESSAGE = 100_000;
/** What the program needs to start, also through a version manager. Old versions copy other variables into ConfigMaps. */
const NEEDED_VARIABLES =
  /^(PATH|HOME|USER|TMPDIR|TEMP|TMP|SystemRoot|USERPROFILE|(XDG|ASDF|MISE|AQUA|SNAP)_(?!.*TOKEN)\w+)$/i;
/** Nothing can listen on port 0. */
const NO_PROXY_SERVER = 'http://127.0.0.1:0';

/** Searches only the absolute directories of the PATH, so that no file of the input is taken for the program. */
export function findProgram(): Program | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  const extension = process.platform === 'win32' ? '.exe' : '';
  for (const [name, subcommand] of COMMANDS) {
    const file = folders.map((folder) => join(folder, name + extension)).find(isExecutable);
    if (file !== undefined) return { file, args: [subcommand] };
  }
  return undefined;
}

function isExecutable(file: string): boolean {
  const isFile = attempt(() => statSync(file).isFile()).value === true;
  return isFile && attempt(() => accessSync(file, constants.X_OK)).problem === undefined;
}

/** Builds the kustomization in a directory, whose path must be absolute. */
export function runBuild({ file, args }: Program, directory: string, limits: Limits): Promise<Run> {
  return new Promise((resolve) => {
    const child = startProgram(file, [...args, directory], environment(limits.allowsExternal));
    const timer = setTimeout(() => finish({ end: 'too-slow' }), limits.seconds * 1000);
    const finish = (run: Run): void => {
      clearTimeout(timer);
      stopProgram(child);
      resolve(run);
    };
    const chunks: Buffer[] = [];
    let size = 0;
    let message = '';
    child.stdout.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > limits.bytes) finish({ end: 'too-large' });
      else chunks.push(chunk);
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => (message = (message + text).slice(-LONGEST_MESSAGE)));
    child.once('error', () => finish({ end: 'interrupted' }));
    child.once('close', (code) => {
      if (code === 0) finish({ end: 'done', output: Buffer.concat(chunks).toString() });
      else finish(code === null ? { end: 'interrupted' } : { end: 'failed', message });
    });
  });
}

/** Addresses are refused before the program runs. If one was overlooked, these variables still stop Git and downloads. */
function environment(allowsExternal: boolean): NodeJS.ProcessEnv {
  // Some builds of kubectl ask the cluster for its version before they do anything.
  const withoutCluster = { KUBECONFIG: devNull, KUBERC: 'off' };
  if (allowsExternal) return { ...process.env, ...withoutCluster, GIT_TERMINAL_PROMPT: '0' };
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => NEEDED_VARIABLES.test(name))),
    ...withoutCluster,
    GIT_ALLOW_PROTOCOL: 'none',
    HTTP_PROXY: NO_PROXY_SERVER,
    HTTPS_PROXY: NO_PROXY_SERVER,
  };
}
