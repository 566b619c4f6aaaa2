import { App, Chart, Size } from 'cdk8s';
import { Construct } from 'constructs';
import { rendered, withOpenPeerPort, withOpenPort, withUntestedBackups } from './support';
import {
  Credentials,
  Etcd,
  Kafka,
  MariaDb,
  Memcached,
  MySql,
  Nats,
  Postgres,
  PostgresProps,
  Prometheus,
  Redis,
  RedisEngine,
  StatefulServer,
  ZooKeeper,
} from '../../src';

const STORED = { storage: Size.gibibytes(1) };
const DATA = { ...STORED, credentials: Credentials.fromSecretName('password') };
const CLASSES = {
  Redis: [Redis, { ...DATA, version: '8.8.0' }],
  Valkey: [Redis, { ...DATA, version: '9.1.0', engine: RedisEngine.VALKEY }],
  Postgres: [Postgres, { ...DATA, version: '17.10-trixie', storage: Size.gibibytes(8) }],
  MySql: [MySql, { ...DATA, version: '8.4.10' }],
  MariaDb: [MariaDb, { ...DATA, version: '11.8.8' }],
  Etcd: [Etcd, { ...DATA, version: '3.6.16' }],
  Kafka: [Kafka, { ...DATA, version: '4.3.1' }],
  ZooKeeper: [ZooKeeper, { ...DATA, version: '3.9.5' }],
  Nats: [Nats, { ...DATA, version: '2.14.5' }],
  Prometheus: [Prometheus, { ...STORED, version: '3.13.2' }],
  Memcached: [Memcached, { version: '1.6.45' }],
} as const;

export type ServerName = keyof typeof CLASSES;
export const SERVER_NAMES = Object.keys(CLASSES) as ServerName[];

/** Constructs a server with the props that it requires and these. */
export function constructedServer(scope: Construct, name: ServerName, props: object, id = 'db'): StatefulServer {
  const [Class, required] = CLASSES[name];
  return new Class(scope, id, { ...required, ...props } as any);
}

/** The same, but it passes the synth without TLS, a NetworkPolicy or a trial restore. */
export function declaredServer(scope: Construct, name: ServerName, props: object, id = 'db'): StatefulServer {
  const server = constructedServer(scope, name, props, id);
  if (server instanceof Etcd) return withOpenPeerPort(server);
  if (server instanceof Prometheus || server instanceof Memcached) return withOpenPort(server);
  const { backup } = props as PostgresProps;
  return backup && !backup.verify ? withUntestedBackups(server) : server;
}

export function declaredPostgres(scope: Construct, props: Partial<PostgresProps> = {}, id = 'db'): Postgres {
  return declaredServer(scope, 'Postgres', props, id) as Postgres;
}

/** Synthesizes a server with the props that it requires and these. */
export function renderedServer(
  name: ServerName,
  props: object | ((chart: Chart) => object),
  afterwards?: (server: StatefulServer, chart: Chart) => unknown,
) {
  return rendered((chart) => {
    const given = typeof props === 'function' ? props(chart) : props;
    const declared = declaredServer(chart, name, given);
    afterwards?.(declared, chart);
    return declared;
  });
}

/** Synthesizes a server, which must succeed, and returns the warnings about its declaration. */
export function warningsOf(...declaration: Parameters<typeof renderedServer>) {
  return renderedServer(...declaration)
    .server.workload.findings.filter(({ ruleId }) => ruleId.startsWith('server-'))
    .map(({ ruleId, path, message, fix }) => `${ruleId}: ${path}: ${message}; ${fix.split('; or accept it: ')[0]}`);
}

/** The errors about the declaration of a server, in the format of `warningsOf()`. */
export function errorsOf(
  name: ServerName,
  props: object,
  afterwards?: (server: StatefulServer, chart: Chart) => unknown,
) {
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  const server = declaredServer(chart, name, props);
  afterwards?.(server, chart);
  return server.workload.findings
    .filter(({ severity }) => severity === 'error')
    .map(({ ruleId, path, message, fix }) => `${ruleId}: ${path}: ${message}; ${fix.split('; or accept it: ')[0]}`);
}
