import { spawn } from 'child_process';
import { join } from 'path';
import { compiled } from '../compiled';

const ROOT = join(__dirname, '../..');

/** Starts a process that runs the code `guard`, and then kills that process. */
export async function killAfterGuarding(guard: string): Promise<void> {
  const child = spawn(
    process.execPath,
    [compiled(`${guard}; console.log('guarded'); setInterval(() => undefined, 1000);`)],
    {
      cwd: ROOT,
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  await new Promise((resolve) => child.stdout.once('data', resolve));
  child.kill('SIGKILL');
  await new Promise((resolve) => child.once('close', resolve));
}
