import { spawnSync } from 'child_process';
import { existsSync } from 'fs';
import { join } from 'path';
import { buildSync } from 'esbuild';

/** Runs a file of slow tests in its own process, because node:test sets the exit code. */
function runFile(source: string): { status: number | null; output: string; events: string[] } {
  const contents = `import { selectTests, shared, slowTest } from './slow-test';
    const event = (text) => console.error('event ' + text);
    ${source}`;
  const stdin = { contents, resolveDir: join(__dirname, '../../e2e/harness') };
  const [{ text }] = buildSync({ stdin, bundle: true, platform: 'node', write: false }).outputFiles;
  const { status, stdout, stderr } = spawnSync(process.execPath, { input: text, encoding: 'utf8', timeout: 60_000 });
  return { status, output: stdout + stderr, events: stderr.match(/(?<=^event ).*/gm) ?? [] };
}

describe('a file of slow tests', () => {
  test('removes the folder of a failed test, runs the next test, and exits with 1', () => {
    const { status, events } = runFile(`
      slowTest('first', (run) => { event(run.folder.path); throw new Error('wrong'); });
      slowTest('second', () => event('second'));`);
    expect([status, existsSync(events[0]), events[1]]).toEqual([1, false, 'second']);
  });

  test('runs only the selected tests, and starts what they share once', () => {
    const result = runFile(`
      const server = shared(() => event('start'), () => event('stop'));
      selectTests(['Redis']);
      slowTest('MySQL', shared(() => event('unused')));
      for (const name of ['Redis 7', 'Redis 8']) slowTest(name, () => server().then(() => event(name)));`);
    expect(result).toMatchObject({ status: 0, events: ['start', 'Redis 7', 'Redis 8', 'stop'] });
  });

  test('fails and ends if a shared server does not start', () => {
    const result = runFile(`
      slowTest('first', shared((run) => { run.processes.start('server', 'sleep', ['600']); throw new Error('no port'); }));`);
    expect(result).toMatchObject({ status: 1, output: expect.stringContaining('no port') });
  });

  test('refuses a selection that matches no test', () => {
    const result = runFile(`selectTests(['Redis', 'Rdeis']); slowTest('Redis', () => event('ran'));`);
    expect(result).toEqual({
      status: 2,
      output: 'error: no test has "Rdeis" in its name; the tests are:\nRedis\n',
      events: [],
    });
  });
});
