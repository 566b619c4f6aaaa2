import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

const manifest = JSON.parse(readFileSync(join(__dirname, '../../.projen/tasks.json'), 'utf8'));

/** Runs a task with its own settings, but with a program that does nothing except for this statement. */
function exitCodeOf(name: string, statement: string): number | null {
  const folder = mkdtempSync(join(tmpdir(), 'task-'));
  try {
    const task = { ...manifest.tasks[name], steps: [{ exec: 'node program.js' }] };
    mkdirSync(join(folder, '.projen'));
    writeFileSync(
      join(folder, '.projen/tasks.json'),
      JSON.stringify({ ...manifest, env: {}, tasks: { [name]: task } }),
    );
    writeFileSync(join(folder, 'program.js'), statement);
    return spawnSync(process.execPath, [require.resolve('projen/bin/projen'), name], { cwd: folder }).status;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each(['test', 'lint', 'synth', 'compile', 'docgen', 'package:js', 'test:all', 'test:e2e'])(
  'the task %s fails if its program is killed, and passes if it ends normally',
  (name) => {
    expect(exitCodeOf(name, "process.kill(process.pid, 'SIGKILL')")).toBe(1);
    expect(exitCodeOf(name, '')).toBe(0);
  },
);
