import { dirname } from 'path';
import type { Case, Server, Spec } from './server';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { ETCD, ETCDCTL } from '../../harness/build/programs';

const [MOVED, FORMAT, OWNER, STORED] = [
  'diff-data-moved',
  'diff-data-format',
  'diff-data-owner',
  'diff-stored-setting',
];

/** @param at the settings for a data directory */
function placeAndOwner(at: (directory: string) => Partial<Spec>, empty: RegExp, denied: RegExp): Case[] {
  return [
    { what: 'the mount moves', now: { mountPath: '/srv/other' }, hazard: [MOVED, empty] },
    { what: 'the directory moves', now: at('/srv/data/other'), hazard: [MOVED, empty] },
    { what: 'a subPath is added', now: { subPath: 'below' }, hazard: [MOVED, empty] },
    { what: 'mount and directory move together', now: { mountPath: '/srv/other', ...at('/srv/other/db') } },
    { what: 'another user', now: { user: 2 }, hazard: [OWNER, denied] },
    { what: 'another user, after chown', now: { user: 2, init: 'chown -R 2 /srv/data' } },
  ];
}

const WITH_GROUP: Case = { what: 'another user, with fsGroup', now: { user: 2, fsGroup: 2 } };

function postgres(port: number): Server {
  const env = { PGDATA: '/srv/data/db', POSTGRES_PASSWORD: 'first' };
  const sql = `PGPASSWORD=$POSTGRES_PASSWORD psql -h $HOST -p ${port} -U postgres -c`;
  return {
    image: 'postgres:',
    install: (version) => condaPackages(`postgresql=${version}`),
    // Postgres looks for its files where it was installed, which is in a home folder that other users cannot enter.
    setUp: `prefix=$(dirname "$(/srv/program/bin/pg_config --sharedir)")
      mount -t tmpfs none "/$(echo "$prefix" | cut -d/ -f2)"
      mkdir -p "$(dirname "$prefix")"
      ln -s /srv/program "$prefix"`,
    entryPoint: `[ -e "$PGDATA" ] || { echo "$POSTGRES_PASSWORD" > /srv/password; initdb --no-sync -U postgres -A scram-sha-256 --pwfile /srv/password; }
      exec postgres -h $HOST -p ${port} -k /srv "$@"`,
    write: `${sql} "CREATE TABLE words AS SELECT 'precious'"`,
    read: `${sql} 'TABLE words'`,
    spec: { version: '16.13', args: [], env },
    cases: [
      ...placeAndOwner((PGDATA) => ({ env: { ...env, PGDATA } }), /"words" does not exist/, /Permission denied/),
      { ...WITH_GROUP, hazard: [OWNER, /wrong ownership/] },
      { what: 'a major version', now: { version: '17.10' }, hazard: [FORMAT, /files are incompatible/] },
      { what: 'a patch release', now: { version: '16.14' } },
      {
        what: 'another password',
        now: { env: { ...env, POSTGRES_PASSWORD: 'second' } },
        hazard: [STORED, /authentication failed/],
        advice: `${sql} "ALTER ROLE postgres PASSWORD 'second'"`,
      },
      { what: 'a setting that is not stored', now: { args: ['-c', 'work_mem=8MB'] } },
    ],
  };
}

function redis(port: number, busPort: number): Server {
  const cli = `redis-cli -e --no-raw -h $HOST -p ${port}`;
  const options = (...more: string[]) => ({ args: ['--dir', '/srv/data/db', ...more] });
  const withLog = (...more: string[]) => options('--appendonly', 'yes', ...more);
  const empty = /\(nil\)/;
  return {
    image: 'redis:',
    install: (version) => condaPackages(`redis-server=${version}`),
    entryPoint: `umask 077; mkdir -p "$2"; exec redis-server "$@" --bind $HOST --port ${port}`,
    write: `${cli} set word precious`,
    read: `${cli} get word`,
    spec: { version: '7.4.7', ...options() },
    cases: [
      ...placeAndOwner((directory) => ({ args: ['--dir', directory] }), empty, /Permission denied/),
      WITH_GROUP,
      { what: 'a downgrade', now: { version: '7.2.11' }, hazard: [FORMAT, /Can't handle RDB format/] },
      { what: 'an earlier patch release', now: { version: '7.4.0' } },
      {
        what: 'the log is switched on',
        now: withLog(),
        hazard: [STORED, empty],
        advice: `${cli} config set appendonly yes; [ "$(${cli} info persistence | grep -cE 'aof_rewrite_(in_progress|scheduled):0')" = 2 ]`,
      },
      { what: 'the log is switched off, with snapshots', old: withLog(), now: options() },
      {
        what: 'the log is switched off, without snapshots',
        old: withLog('--save', ''),
        now: options(),
        hazard: [STORED, empty],
      },
      {
        what: 'cluster mode is switched on',
        now: options('--cluster-enabled', 'yes', '--cluster-port', String(busPort)),
        hazard: [STORED, /CLUSTERDOWN/],
      },
      { what: 'another dbfilename', now: options('--dbfilename', 'other.rdb'), hazard: [STORED, empty] },
      {
        what: 'another appendfilename',
        old: withLog(),
        now: withLog('--appendfilename', 'other.aof'),
        hazard: [STORED, empty],
      },
      {
        what: 'another appenddirname',
        old: withLog(),
        now: withLog('--appenddirname', 'other'),
        hazard: [STORED, empty],
      },
    ],
  };
}

function mysql(port: number): Server {
  const sql = `MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --no-defaults -h $HOST -P ${port} -u root -e`;
  const options = (...more: string[]) => ({ args: ['--datadir', '/srv/data/db', ...more] });
  return {
    image: 'mysql:',
    install: (version) => condaPackages(`mysql-server=${version}`, `mysql-client=${version}`),
    entryPoint: `echo "CREATE USER root IDENTIFIED BY '$MYSQL_ROOT_PASSWORD';
      GRANT ALL ON *.* TO root;" > /srv/first.sql
      [ -e "$2" ] || mysqld --no-defaults "$@" --initialize-insecure --init-file=/srv/first.sql
      exec mysqld --no-defaults "$@" --bind-address=$HOST --port=${port} --socket=/srv/socket --mysqlx=off --skip-name-resolve --performance-schema=off`,
    write: `${sql} "CREATE DATABASE app; CREATE TABLE app.words AS SELECT 'precious'"`,
    read: `${sql} 'TABLE app.words'`,
    spec: { version: '8.4.2', ...options(), env: { MYSQL_ROOT_PASSWORD: 'first' } },
    cases: [
      ...placeAndOwner((directory) => ({ args: ['--datadir', directory] }), /Unknown database/, /Permission denied/),
      WITH_GROUP,
      {
        what: 'a downgrade',
        now: { version: '8.0.33' },
        hazard: [FORMAT, /downgrade|Data Dictionary initialization failed/i],
      },
      {
        what: 'a skipped release',
        old: { version: '8.0.33' },
        now: { version: '9.0.1' },
        hazard: [FORMAT, /Cannot upgrade from/],
      },
      { what: 'the next release', old: { version: '8.0.33' }, now: { version: '8.4.2' } },
      {
        what: 'the next release, with an option that it has removed',
        old: { version: '8.0.33', ...options('--default-authentication-plugin=mysql_native_password') },
        now: { version: '8.4.2' },
        hazard: ['diff-setting-removed', /unknown variable 'default-authentication-plugin/],
      },
      {
        what: 'another password',
        now: { env: { MYSQL_ROOT_PASSWORD: 'second' } },
        hazard: [STORED, /Access denied/],
        advice: `${sql} "ALTER USER root IDENTIFIED BY 'second'"`,
      },
      {
        what: 'lower_case_table_names',
        now: options('--lower-case-table-names=1'),
        hazard: [STORED, /Different lower_case_table_names/],
      },
      { what: 'innodb_page_size', now: options('--innodb-page-size=8k'), hazard: [STORED, /page size|different size/] },
      { what: 'a setting that is not stored', now: options('--max-connections=50') },
    ],
  };
}

function etcd(port: number, peerPort: number): Server {
  const cli = `"${goBinary(ETCDCTL)}" --endpoints $HOST:${port}`;
  const members = (
    replicas: number,
    { scheme = 'http', net = '127.0.0', name = 'db', more = ['--data-dir=/srv/data/db'] } = {},
  ) => {
    const url = (index: number | string) => `${scheme}://${net}.1${index}:${peerPort}`;
    const list = Array.from({ length: replicas }, (_, i) => `${name}-${i}=${url(i)}`);
    return {
      replicas,
      args: [
        `--name=${name}-$(INDEX)`,
        `--listen-peer-urls=${url('$(INDEX)')}`,
        `--initial-advertise-peer-urls=${url('$(INDEX)')}`,
        `--initial-cluster=${list}`,
        ...more,
      ],
    };
  };
  const empty = /"Count" : 0/;
  /** The member runs, and has asked for votes several times without getting them. */
  const noLeader = /(?:is starting a new election[^]*?){5}/;
  return {
    image: 'gcr.io/etcd-development/etcd:v',
    install: (version) => (version === '3.6.16' ? dirname(goBinary(ETCD)) : condaPackages(`etcd=${version}`)),
    entryPoint: `exec etcd "$@" --listen-client-urls=http://$HOST:${port} --advertise-client-urls=http://$HOST:${port}`,
    write: `${cli} put word precious`,
    read: `${cli} get word -w fields`,
    spec: { version: '3.6.16', ...members(1) },
    cases: [
      ...placeAndOwner((directory) => members(1, { more: [`--data-dir=${directory}`] }), empty, /permission denied/),
      WITH_GROUP,
      {
        what: 'a skipped release',
        old: { ...members(3), version: '3.4.16' },
        now: { version: '3.6.16' },
        midway: true,
        hazard: [FORMAT, noLeader],
      },
      {
        what: 'another name, without --data-dir',
        old: { ...members(1, { more: [] }), workingDir: '/srv/data' },
        now: members(1, { name: 'other', more: [] }),
        hazard: [STORED, empty],
      },
      { what: 'another name, with --data-dir', now: members(1, { name: 'other' }) },
      {
        what: 'other peer addresses',
        old: members(3),
        now: members(3, { net: '127.0.1' }),
        hazard: [STORED, noLeader],
      },
      {
        what: 'TLS between members',
        old: members(3),
        now: members(3, { scheme: 'https', more: ['--data-dir=/srv/data/db', '--peer-auto-tls'] }),
        hazard: [STORED, noLeader],
      },
      {
        what: 'another token, which only a new cluster reads',
        old: members(3),
        now: members(3, { more: ['--data-dir=/srv/data/db', '--initial-cluster-token=other'] }),
      },
      { what: 'fewer members', old: members(3), now: members(1), hazard: ['diff-replicas-down', noLeader] },
      { what: 'more members', old: members(3), now: members(4), hazard: ['diff-replicas-up', /cluster ID mismatch/] },
    ],
  };
}

export const SERVERS: Readonly<Record<string, (port: number, peerPort: number) => Server>> = {
  postgres,
  redis,
  mysql,
  etcd,
};
