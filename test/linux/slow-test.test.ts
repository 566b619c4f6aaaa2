import { spawnSync } from 'child_process';
import { existsSync, readFileSync, rmSync } from 'fs';
import { join } from 'path';
import { buildSync } from 'esbuild';

/** Runs a file of slow tests in its own process, because node:test sets the exit code. */
function runFile(source: string): { status: number | null; output: string; events: string[] } {
  const contents = `import { reportCase, selectTests, shared, slowTest } from './slow-test';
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

  test('keeps the logs of a shared server if a test fails', () => {
    const { output } = runFile(`
      const server = shared(({ folder }) => require('fs').writeFileSync(folder.file('logs', 'server.log'), 'disk full'));
      slowTest('first', async () => { await server(); throw new Error('wrong'); });`);
    const [, kept] = /The logs are in (.+)/.exec(output)!;
    expect(readFileSync(join(kept, 'server.log'), 'utf8')).toBe('disk full');
    rmSync(kept, { recursive: true });
  });

  test.each([
    [0, true],
    [1, false],
  ])('reports all cases that ran together, and exits with %i if the first has passed: %s', (status, passed) => {
    const result = runFile(`
      slowTest('delays', (_, context) => Promise.all([
        reportCase(context, { name: 'kubeadm', seen: 'after 30 s', passed: ${passed}, why: 'too late' }),
        reportCase(context, { name: 'k3s', seen: 'after 1 s', passed: true }),
      ]));`);
    expect(result).toMatchObject({
      status,
      output: expect.stringMatching(/kubeadm[^]*after 30 s[^]*k3s[^]*after 1 s/),
    });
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
