import { ok } from 'assert';
import { execFile } from 'child_process';

/** What a program has printed, on both streams. */
export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

/** @param seconds the time after which the program is stopped */
export function execute(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  input = '',
  seconds = 300,
): Promise<Outcome> {
  return new Promise((resolve) => {
    const options = { env, timeout: seconds * 1000, maxBuffer: 256 * 1024 * 1024 };
    const child = execFile(command[0], command.slice(1), options, (error, stdout, stderr) =>
      resolve({ ok: !error, output: `${stdout}${stderr}`.trim() }),
    );
    child.stdin!.on('error', () => undefined).end(input);
  });
}

/** Returns the output of a program, and throws it if the program has failed. */
export function succeeded({ ok: hasSucceeded, output }: Outcome): string {
  ok(hasSucceeded, output);
  return output;
}
