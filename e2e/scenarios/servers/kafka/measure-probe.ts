// Prints the CPU time of Kafka's readiness probe, with busybox's programs and a server on loopback that answers like a large cluster.
// An optional argument names another folder with the scripts.
import { execFile, execFileSync } from 'child_process';
import { once } from 'events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { AddressInfo, createServer } from 'net';
import { join, resolve } from 'path';
import { promisify } from 'util';
import { median } from '../../../../bench/median';
import { PrivateFolder } from '../../../harness/process/private-folder';

const SCRIPTS = process.argv[2] ?? resolve(__dirname, '../../../../assets/kafka');
const BROKERS = [0, 1, 2];
const PARTITIONS_PER_TOPIC = 10;
const RUNS = 3;

function int(bytes: number, value: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeIntBE(value, 0, bytes);
  return buffer;
}

const text = (value: string) => Buffer.concat([int(2, value.length), Buffer.from(value)]);
const list = (length: number, item: (index: number) => Buffer[]) =>
  Buffer.concat([int(4, length), ...Array.from({ length }, (_, index) => item(index)).flat()]);

/** A Metadata response of version 4, in which every broker has a copy of every partition. */
function response(partitions: number): Buffer {
  const partition = (number: number) => {
    const ids = list(BROKERS.length, (index) => [int(4, (number + index) % BROKERS.length)]);
    return [int(2, 0), int(4, number), int(4, number % BROKERS.length), ids, ids];
  };
  const body = Buffer.concat([
    Buffer.alloc(8),
    list(BROKERS.length, (id) => [int(4, id), text(`kafka-${id}.kafka.prod`), int(4, 9091), text('zone')]),
    text('cluster'),
    int(4, 0),
    list(partitions / PARTITIONS_PER_TOPIC, (topic) => [
      int(2, 0),
      text(`shop.orders.topic-${topic}`),
      int(1, 0),
      list(PARTITIONS_PER_TOPIC, partition),
    ]),
  ]);
  return Buffer.concat([int(4, body.length), body]);
}

function install(folder: string, port: number): void {
  for (const name of ['bin', '__cluster_metadata-0']) mkdirSync(join(folder, name));
  const busybox = execFileSync('which', ['busybox'], { encoding: 'utf8' }).trim();
  for (const name of execFileSync(busybox, ['--list'], { encoding: 'utf8' }).trim().split('\n')) {
    symlinkSync(busybox, join(folder, 'bin', name));
  }
  for (const name of ['lib.sh', 'ready.sh', 'metadata.awk']) {
    const script = readFileSync(join(SCRIPTS, name), 'utf8');
    const moved = script.replace(/\/scripts|\/tmp\/kafka/g, folder).replace('LOCAL_PORT=9091', `LOCAL_PORT=${port}`);
    writeFileSync(join(folder, name), moved);
  }
}

async function cpuSeconds(folder: string): Promise<number> {
  writeFileSync(join(folder, '__cluster_metadata-0', '0.log'), '');
  const env = { PATH: join(folder, 'bin'), POD_NAME: 'kafka-0', KAFKA_LOG_DIRS: folder, TIMEFORMAT: '%U %S' };
  const { stderr } = await promisify(execFile)('/bin/bash', ['--norc', '-c', 'time /bin/bash ready.sh'], {
    cwd: folder,
    env,
  });
  const [user, system] = stderr.trim().split(' ').map(Number);
  if (Number.isNaN(user + system)) throw new Error(stderr);
  return user + system;
}

async function measure(partitions: number): Promise<void> {
  const answer = response(partitions);
  const server = createServer((socket) => socket.once('data', () => socket.end(answer))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const folder = new PrivateFolder();
  try {
    install(folder.path, (server.address() as AddressInfo).port);
    const seconds = [];
    for (let run = 0; run < RUNS; run++) seconds.push(await cpuSeconds(folder.path));
    console.log(`${partitions} partitions: ${median(seconds).toFixed(2)} s`);
  } finally {
    server.close();
    folder.remove();
  }
}

void (async () => {
  for (const partitions of [1000, 10000, 30000]) await measure(partitions);
})();
