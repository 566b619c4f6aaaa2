// What the process of the dry run changes for all scenarios, because they import it instead of getting it from `Context`.
import assert from 'assert';
import childProcess from 'child_process';
import net from 'net';
import { hasUnknown } from './unknown';

const COMPARISONS = ['strictEqual', 'notStrictEqual', 'deepStrictEqual', 'notDeepStrictEqual', 'match', 'doesNotMatch'];
/** Git and tar unpack the sources of a release. */
const ALLOWED_PROGRAMS = ['git', 'tar'];

/**
 * Lets an assertion pass unless it compares only what the library has computed.
 *
 * @param isOnlyLibrary whether no answer of the cluster can have gone into the operands
 */
export function judgeOnlyKnownValues(isOnlyLibrary: () => boolean): void {
  const assertions = assert as any;
  for (const name of COMPARISONS) {
    const compare = assertions[name];
    assertions[name] = (...args: unknown[]) => {
      if (isOnlyLibrary() && !hasUnknown(args.slice(0, 2))) compare(...args);
    };
  }
  assertions.ok = () => undefined;
  assertions.rejects = async (action: any) => {
    await Promise.try(typeof action === 'function' ? action : () => action).catch(() => undefined);
  };
}

/** The dry run may run as root, so a step that has bypassed `context.onHost()` must not reach this machine. */
export function refuseHostSteps(): void {
  const refuse = (what: string) => {
    throw new Error(`the scenario ${what} by itself; wrap that step in context.onHost()`);
  };
  for (const name of ['spawn', 'spawnSync', 'execFile', 'execFileSync'] as const) {
    const start: any = childProcess[name];
    childProcess[name] = ((program: string, args: string[] = [], ...rest: unknown[]) =>
      isHarmless(program, args) ? start(program, args, ...rest) : refuse(`starts ${program}`)) as any;
  }
  net.Socket.prototype.connect = () => refuse('opens a connection');
  process.kill = () => refuse('sends a signal');
}

/** esbuild compiles the scenarios, and a guard removes a temporary folder. */
function isHarmless(program: string, args: readonly string[]): boolean {
  return ALLOWED_PROGRAMS.includes(program) || program.endsWith('esbuild') || args[2] === 'guard';
}
