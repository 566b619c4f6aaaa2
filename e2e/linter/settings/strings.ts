// Gives the real servers the arguments that the classes render for texts that look like numbers, booleans or sizes.
import { writeFileSync } from 'fs';
import { join } from 'path';
import { natsDifferences } from './nats-strings';
import { linkFirstPlace } from './postgres';
import { ask } from './program';
import { type ServerName, renderedServer } from '../../../test/servers/every-class';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { ETCD, PROMETHEUS } from '../../harness/build/programs';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const TEXTS = ['0123', '1.50', 'true', 'false', '1GB'];

/** Whether a program accepts the arguments. If it shows what it has read, that must also be the text. */
type Reads = (args: readonly string[], text: string, run: Run) => boolean | Promise<boolean>;

const postgres: Reads = (args, text, run) => {
  for (const name of ['postgresql.conf', 'postgresql.auto.conf']) writeFileSync(run.folder.file(name), '');
  const installed = condaPackages('postgresql=17.10');
  linkFirstPlace(installed);
  const program = join(installed, 'bin', 'postgres');
  return ask([program, '-C', 'application_name', '-D', run.folder.path, ...args]).output === `${text}\n`;
};

const redis: Reads = async (args, text, run) => {
  const bin = join(condaPackages('redis-server=8.8.0'), 'bin');
  const socket = run.folder.file('redis.sock');
  const local = ['--port', '0', '--unixsocket', socket, '--save', '', '--dir', run.folder.path];
  const server = run.processes.start(`redis-${text}`, join(bin, 'redis-server'), [...args, ...local]);
  const answer = await waitFor('Redis to answer', 60, () => {
    server.check();
    const { ok, output } = ask([join(bin, 'redis-cli'), '-s', socket, 'config', 'get', 'syslog-ident']);
    return ok && output;
  });
  await server.stop();
  return answer === `syslog-ident\n${text}\n`;
};

const mysql: Reads = (args, text) => {
  const program = join(condaPackages('mysql-server=8.4.2', 'mysql-client=8.4.2'), 'bin', 'mysqld');
  return (
    /^report-user +(.*)$/m.exec(ask([program, '--no-defaults', ...args, '--verbose', '--help']).output)?.[1] === text
  );
};

const etcd: Reads = (args) => ask([goBinary(ETCD), ...args, '--version']).ok;

/** Prometheus parses its flags first, and then exits because its configuration file is missing. */
const prometheus: Reads = (args, _text, run) =>
  ask([goBinary(PROMETHEUS), ...args, `--config.file=${run.folder.file('missing.yml')}`]).output.includes(
    'Error loading config',
  );

/** The option that a class renders for a setting, and its value if that is an argument of its own. */
function argumentsFor(server: ServerName, name: string, text: string): string[] {
  const args: string[] = renderedServer(server, { settings: { [name]: text } }).pod.containers[0].args;
  const at = args.findIndex((word) => word.includes(name));
  return args.slice(at, args[at + 1] === text ? at + 2 : at + 1);
}

type Differences = (run: Run) => string[] | Promise<string[]>;

function differencesOf(server: ServerName, name: string, reads: Reads): Differences {
  return async (run) => {
    const differences: string[] = [];
    for (const text of TEXTS) {
      const args = argumentsFor(server, name, text);
      if (!(await reads(args, text, run))) differences.push(`${server} does not read ${args.join(' ')} as "${text}"`);
    }
    return differences;
  };
}

export const STRING_CASES: Readonly<Record<string, Differences>> = {
  postgres: differencesOf('Postgres', 'application_name', postgres),
  redis: differencesOf('Redis', 'syslog-ident', redis),
  mysql: differencesOf('MySql', 'report-user', mysql),
  etcd: differencesOf('Etcd', 'distributed-tracing-service-name', etcd),
  prometheus: differencesOf('Prometheus', 'web.page-title', prometheus),
  nats: natsDifferences,
};
