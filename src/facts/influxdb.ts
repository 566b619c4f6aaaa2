import { chownsAndSwitchesUser } from './privileges';
import { EXITS_WHILE_EMPTY, variableOrFile } from './requirements';
import type { SoftwareFacts } from './software';
import { firstPassword, imageDocs } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { otherMajor } from './upgrades/version';

export const influxdb: SoftwareFacts = {
  id: 'influxdb',
  title: 'InfluxDB',
  images: ['influxdb'],
  bitnami: {},
  words: /influx|\b8086\b/i,
  ports: { v2: 8086, v3: 8181 },
  users: [
    {
      tag: /^2/,
      start: 'root',
      runAs: 1000,
      source: 'influxdata/influxdata-docker influxdb/2.9/Dockerfile, entrypoint.sh',
    },
    {
      tag: /^3/,
      start: 'influxdb3',
      runAs: 1500,
      source:
        'influxdata/influxdata-docker influxdb/3.9-core/Dockerfile; influxdata/helm-charts charts/influxdb3-core/values.yaml',
    },
  ],
  privileges: {
    asRoot: chownsAndSwitchesUser(['/var/lib/influxdb2'], {
      tag: /^2/,
      source: 'influxdata/influxdata-docker influxdb/2.9/entrypoint.sh@d457cb9',
    }),
  },
  data: [
    {
      tag: /^2/,
      directory: '/var/lib/influxdb2',
      volume: '/var/lib/influxdb2',
      settings: ['INFLUXD_ENGINE_PATH', '--engine-path'],
      source: 'influxdata/influxdata-docker influxdb/2.7/Dockerfile, entrypoint.sh',
    },
    { tag: /^3/, settings: ['--data-dir'], source: 'docker-library/docs influxdb/README.md' },
    {
      tag: /^1/,
      directory: '/var/lib/influxdb',
      volume: '/var/lib/influxdb',
      parts: /^(data|meta|wal)$/,
      settings: ['INFLUXDB_DATA_DIR'],
      source: 'influxdata/influxdata-docker influxdb/1.8/Dockerfile@032b0c1',
    },
  ],
  dataSettings: [
    ...['engine', 'bolt', 'sqlite'].map((part) => ({
      settings: [`--${part}-path`, `INFLUXD_${part.toUpperCase()}_PATH`],
      keys: [`${part}-path`],
    })),
    { settings: ['INFLUXDB_DATA_DIR'], keys: ['data.dir'] },
    { settings: ['INFLUXDB_DATA_WAL_DIR'], keys: ['data.wal-dir'] },
    { settings: ['INFLUXDB_META_DIR'], keys: ['meta.dir'] },
    { settings: ['--data-dir', 'INFLUXDB3_DATA_DIR', 'INFLUXDB3_DB_DIR'] },
  ].map((names) => ({ ...names, source: 'InfluxDB documentation, configuration options of versions 1, 2 and 3' })),
  directories: ['/var/lib/influxdb', '/var/lib/influxdb2'],
  decides: 'nobody',
  memoryIntensive: true,
  startup: {
    programs: ['influxd', 'influxdb3'],
    configPaths: ['/etc/influxdb/influxdb.conf', '/etc/influxdb2'],
    listeners: [
      {
        port: 8086,
        settings: ['--http-bind-address', 'INFLUXD_HTTP_BIND_ADDRESS', 'INFLUXDB_HTTP_BIND_ADDRESS'],
        keys: ['http-bind-address', 'http.bind-address'],
        tls: {
          on: {
            settings: ['--tls-cert', 'INFLUXD_TLS_CERT', 'INFLUXDB_HTTP_HTTPS_ENABLED'],
            keys: ['tls-cert', 'http.https-enabled'],
          },
        },
        source: 'influxdata/influxdb cmd/influxd/launcher/cmd.go@00e2ff3, services/httpd/config.go',
      },
      {
        port: 8181,
        settings: ['--http-bind', 'INFLUXDB3_HTTP_BIND_ADDR'],
        tls: { on: { settings: ['--tls-cert', 'INFLUXDB3_TLS_CERT'] } },
        source: 'influxdata/helm-charts issue 764',
      },
    ],
    requires: ['USERNAME', 'PASSWORD', 'ORG', 'BUCKET'].map((part) => ({
      what: `DOCKER_INFLUXDB_INIT_${part}, although DOCKER_INFLUXDB_INIT_MODE is set`,
      tag: /^2/,
      by: 'entry point',
      atFirstStart: true,
      given: [{ settings: ['DOCKER_INFLUXDB_INIT_MODE'] }],
      anyOf: [variableOrFile(`DOCKER_INFLUXDB_INIT_${part}`)],
      outcome: EXITS_WHILE_EMPTY,
      fix: `set the environment variable DOCKER_INFLUXDB_INIT_${part}`,
      source: 'influxdata/influxdata-docker influxdb/2.9/entrypoint.sh@d457cb9 (ensure_init_vars_set)',
    })),
  },
  upgrades,
};

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: otherMajor,
        unless: /INIT_MODE=upgrade/,
        outcome: 'each major version has its own storage format, so the server starts without the old data',
        source: imageDocs('influxdb'),
      },
    ],
    layout: { offsets: { 'INFLUXD_ENGINE_PATH': '..', '--engine-path': '..', 'INFLUXDB_DATA_DIR': '..' } },
    dropsRoot: true,
    stored: [
      firstPassword(
        'the password',
        ['DOCKER_INFLUXDB_INIT_PASSWORD', 'INFLUXDB_ADMIN_PASSWORD', 'INFLUXDB_ADMIN_USER_PASSWORD'],
        imageDocs('influxdb'),
      ),
      firstPassword(
        'the token',
        ['DOCKER_INFLUXDB_INIT_ADMIN_TOKEN', 'INFLUXDB_ADMIN_USER_TOKEN'],
        imageDocs('influxdb'),
      ),
      {
        what: 'the node id',
        settings: ['--node-id', 'INFLUXDB_NODE_ID'],
        outcome: 'its files are stored under the old ID, so the server starts empty',
        source: imageDocs('influxdb'),
      },
    ],
  };
}
