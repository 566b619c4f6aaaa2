import { existsSync } from 'fs';
import { createRequire } from 'module';
import { basename, dirname, join, resolve } from 'path';

type LoadedModule = { readonly exported: unknown; readonly problem?: undefined } | { readonly problem: string };

/** TypeScript loaders for a Node without built-in support, in the order in which they are looked up from the file. */
const COMPILERS: ReadonlyArray<readonly [name: string, start: (module: any) => void]> = [
  // Emit CommonJS, because the file is loaded with require(), and leave type checks to the project's compiler.
  // Diagnostic 5107 is ignored because TypeScript 6 rejects ts-node's defaults as deprecated.
  [
    'ts-node',
    ({ register }) => {
      register({ transpileOnly: true, ignoreDiagnostics: [5107], compilerOptions: { module: 'CommonJS' } });
    },
  ],
  ['tsx/cjs', () => undefined],
];

/** Loads a user's file in any format that this Node can read: CommonJS, ES modules, TypeScript. */
export function loadModule(file: string): LoadedModule {
  const path = resolve(file);
  if (!existsSync(path)) return { problem: `there is no such file: ${path}; correct its path` };
  // Require from a sibling path: jest loops forever on a module that is its own parent.
  const load = createRequire(join(dirname(path), 'package.json'));
  try {
    return { exported: load(path) };
  } catch (error) {
    return isForCompiler(path) ? compiled(path, load) : { problem: failed(error, path) };
  }
}

/** Whether the file is TypeScript and this version of Node.js cannot load it without a compiler. */
function isForCompiler(path: string): boolean {
  return /\.[cm]?ts$/.test(path) && !(process.features as { readonly typescript?: unknown }).typescript;
}

function compiled(path: string, load: NodeJS.Require): LoadedModule {
  const [name, start] =
    COMPILERS.find(([compiler]) => {
      try {
        return load.resolve(compiler) !== '';
      } catch {
        return false;
      }
    }) ?? [];
  if (name === undefined) {
    return {
      problem: `Node ${process.versions.node} cannot load TypeScript; install ts-node or tsx in the file's project, use Node 22.18 or later, or write JavaScript`,
    };
  }
  try {
    start!(load(name));
    return { exported: load(path) };
  } catch (error) {
    return { problem: failed(error, path) };
  }
}

/** Explains why a module cannot be loaded, with the line number if the stack trace has one for that file. */
function failed(error: unknown, path: string): string {
  const {
    code,
    message = String(error),
    stack = '',
  } = (error ?? {}) as { readonly code?: string; readonly message?: string; readonly stack?: string };
  if (code === 'ERR_REQUIRE_ESM') {
    return `Node ${process.versions.node} cannot load a file with import and export here; use require and module.exports, or use Node 20.19 or later`;
  }
  const [, line] = new RegExp(`${basename(path).replace(/[^\w]/g, '\\$&')}:(\\d+)`).exec(stack) ?? [];
  return `it cannot be loaded: ${message.split('\n')[0]}${line === undefined ? '' : ` (line ${line})`}; correct the error that this message describes`;
}
