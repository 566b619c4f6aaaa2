import { ChildProcess, spawn } from 'child_process';
import { once } from 'events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { setTimeout } from 'timers/promises';
import { sampledTest } from '../sample';

const SCRIPT = join(__dirname, '../../assets/common/volume-lock.sh');

interface Container {
  readonly process: ChildProcess;
  log: string;
}

let folder: string;
let volume: string;
let containers: Container[];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lock-'));
  volume = join(folder, 'volume');
  mkdirSync(volume);
  containers = [];
});

afterEach(() => {
  for (const { process } of containers) {
    process.stdin!.end();
    process.kill('SIGKILL');
  }
  rmSync(folder, { recursive: true });
});

/** Runs a start script. Its `cat` stands for a server, which ends when its input is closed. */
function start(commands = 'lock_volume "$VOLUME"; echo started; exec cat', variables: object = {}): Container {
  const env = { PATH: `${folder}:${process.env.PATH}`, VOLUME: volume, ...variables };
  const child = spawn('/bin/sh', ['-euc', `. "$0"; ${commands}`, SCRIPT], { env });
  const container = { process: child, log: '' };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (container.log += text));
  containers.push(container);
  return container;
}

async function whenLogged(container: Container, text: string): Promise<Container> {
  while (!container.log.includes(text)) {
    if (container.process.stdout!.closed) throw new Error(`the script has ended with: ${container.log}`);
    await setTimeout(10);
  }
  return container;
}

function letFlockFail(message: string): void {
  writeFileSync(join(folder, 'flock'), `#!/bin/sh\necho '${message}' >&2\nexit 1\n`, { mode: 0o755 });
}

test('the first pod takes the volume lock without a message, and the lock file is a hidden file', async () => {
  expect((await whenLogged(start(), 'started')).log).toBe('started\n');
  expect(readdirSync(volume)).toEqual(['.volume.lock']);
});

test('a second pod logs that it is waiting for the volume lock, and starts when the first has been killed', async () => {
  const first = await whenLogged(start(), 'started');
  const second = await whenLogged(start(), 'Waiting');
  first.process.kill('SIGKILL');
  expect((await whenLogged(second, 'started')).log.split('\n')).toEqual([
    `Waiting for the lock ${volume}/.volume.lock. Another pod still uses this volume, probably one that was deleted with --force. This pod starts when that one has stopped.`,
    `This pod now has the lock ${volume}/.volume.lock.`,
    'started',
    '',
  ]);
});

test('the callback of lock_volume runs once, and only in a pod that has to wait for the lock', async () => {
  const script = 'answer() { echo answering; }; lock_volume "$VOLUME" volume answer; echo started; exec cat';
  const first = await whenLogged(start(script), 'started');
  const second = await whenLogged(start(script), 'Waiting');
  first.process.kill('SIGKILL');
  await whenLogged(second, 'started');
  expect([first.log.match(/answering/g), second.log.match(/answering/g)]).toEqual([null, ['answering']]);
});

test('a child process keeps the volume lock after the script has ended', async () => {
  const first = start('lock_volume "$VOLUME"; sleep 60 > /dev/null 2>&1 & echo $!');
  await once(first.process, 'close');
  const second = await whenLogged(start(), 'Waiting').finally(() => process.kill(Number(first.log)));
  expect((await whenLogged(second, 'started')).log).toContain('This pod now has the lock');
});

test('a script that executes itself again keeps the volume lock, and does not wait for its own child processes', async () => {
  const again = `exec sh -c '. "$0"; lock_volume "$VOLUME"; echo started; exec cat' "$0"`;
  const first = await whenLogged(start(`lock_volume "$VOLUME"; exec 3<&0; cat <&3 & ${again}`), 'started');
  expect(first.log).toBe('started\n');
  expect((await whenLogged(start(), 'Waiting')).log).not.toContain('started');
});

sampledTest.each([
  ['has VOLUME_IS_LOCKED', 'lock_volume "$VOLUME"', { VOLUME_IS_LOCKED: 'yes' }],
  ['uses a lock with another name', 'lock_volume "$VOLUME" sentinel', {}],
])("a second container that %s does not wait for the server's volume lock", async (_, lock, variables) => {
  await whenLogged(start(), 'started');
  expect((await whenLogged(start(`${lock}; echo started; exec cat`, variables), 'started')).log).toBe('started\n');
});

// The first two are messages of util-linux, the others of BusyBox with glibc and with musl.
sampledTest.each([
  'flock: 9: No locks available',
  'flock: 9: Function not implemented',
  'flock: Operation not supported',
  'flock: Not supported',
])('if flock fails with "%s", the pod starts without the volume lock and logs a warning', async (message) => {
  letFlockFail(message);
  const container = await whenLogged(await whenLogged(start(), 'started'), 'Warning');
  expect(container.log).toContain(`cannot lock its volume, because its file system has no locks (${message}).`);
});

test('if flock fails with an I/O error, the pod waits until it gets the volume lock', async () => {
  letFlockFail('flock: 9: Input/output error');
  const container = await whenLogged(start(), 'which cannot be taken: flock: 9: Input/output error');
  writeFileSync(join(folder, 'flock'), '#!/bin/sh\n');
  expect((await whenLogged(container, 'started')).log).toContain('This pod now has the lock');
});

test('a server whose image has no flock still starts, with a warning', async () => {
  const container = start('lock_volume "$VOLUME"; echo started; read -r _', { PATH: folder });
  await whenLogged(await whenLogged(container, 'started'), 'Warning');
  expect(container.log).toContain('cannot lock its volume, because this image has no flock command.');
});
