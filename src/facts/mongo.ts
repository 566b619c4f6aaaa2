import { chownsAndSwitchesUser, switchesGroup } from './privileges';
import { EXITS, type Requirement, bitnamiPassword, fromSecret, pair, variableOrFile } from './requirements';
import type { SoftwareFacts } from './software';
import { SPLIT, bitnamiReadme, firstName, firstPassword, imageDocs, peerTls, sharesEntry } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { olderMinor, otherMinor, skips } from './upgrades/version';

const ENTRY_POINT = 'docker-library/mongo docker-entrypoint.sh@2c69a57';
const BITNAMI = 'bitnami/bitnami-docker-mongodb libmongodb.sh@9932037';
const REPLICA_SET_OPTION = { settings: ['--replSet'], keys: ['replication.replSetName', 'replication.replSet'] };
const replicaSetMode = (value: RegExp) => ({ settings: ['MONGODB_REPLICA_SET_MODE'], value });
const KEY_FILE: Requirement = {
  what: 'key file, which a replica set with authentication needs',
  tag: /^(?![2-4]\b)/,
  anyOf: [
    {
      settings: ['--keyFile', '--clusterAuthMode', '--noauth'],
      keys: ['security.keyFile', 'security.clusterAuthMode'],
    },
  ],
  outcome: EXITS,
  fix: 'give all members the same key from a Secret, in a file that only their user can read, and pass it with --keyFile',
  source: `docker-library/mongo issues 504 and 512; ${ENTRY_POINT}`,
};

export const mongo: SoftwareFacts = {
  id: 'mongo',
  title: 'MongoDB',
  images: ['mongo'],
  otherBuilds: ['mongodb', 'mongodb-community-server', 'mongodb-enterprise-server', 'percona-server-mongodb'],
  bitnami: {
    names: ['mongodb'],
    data: [
      {
        directory: '/bitnami/mongodb',
        parts: /^data$/,
        settings: ['MONGODB_DATA_DIR'],
        source: 'bitnami/charts bitnami/mongodb: where the claim is mounted',
      },
    ],
  },
  words: /mongo|\b27017\b/i,
  programs: ['mongod'],
  clients: ['mongo', 'mongosh'],
  ports: { mongodb: 27017 },
  users: [{ start: 'root', runAs: 999, source: 'docker-library/mongo 8.0/Dockerfile, docker-entrypoint.sh@2c69a57' }],
  privileges: {
    groupSwitches: switchesGroup({
      group: 999,
      chowns: ['/data/db', '/data/configdb'],
      source: 'docker-library/mongo 8.0/Dockerfile, docker-entrypoint.sh',
    }),
    asRoot: chownsAndSwitchesUser(['/data/db'], { source: 'docker-library/mongo docker-entrypoint.sh@2c69a57' }),
  },
  data: [
    {
      directory: '/data/db',
      volume: '/data/db',
      settings: ['--dbpath'],
      keys: ['dbPath', 'dbpath'],
      mustExist: true,
      source: 'docker-library/mongo 8.0/Dockerfile',
    },
    {
      special: 'config server without a dbPath',
      matches: /--configsvr|clusterRole\W+configsvr/,
      unless: /dbpath/i,
      directory: '/data/configdb',
      volume: '/data/configdb',
      keys: ['dbPath'],
      source: 'docker-library/mongo 8.0/docker-entrypoint.sh (_dbPath); docker-library/docs mongo/content.md',
    },
  ],
  directories: ['/data/db', '/var/lib/mongodb'],
  peerPorts: [27017],
  secondServer: { isLockedOut: true, source: 'bitnami/charts issues 7405 and 8087' },
  decides: 'majority',
  // `together` is omitted: with mongod 8.3.7, one of three members restarted alone and became a secondary, which the
  // usual probe accepts.
  voters: { when: [{ matches: /replSet|REPLICA_SET_NAME/ }], optional: true },
  roles: {
    diskless: [{ MONGODB_REPLICA_SET_MODE: /^arbiter$/ }, { MONGODB_SHARDING_MODE: /^mongos$/ }],
    named: /arbiter/,
  },
  // Matches a member's line in `rs.initiate({ members: [{ _id: 0, host: "db-0.db" }] })`.
  lists: /\b_id\W+\d+\W+host\b/,
  memoryIntensive: true,
  startup: {
    programs: ['mongos'],
    memory: [
      {
        settings: ['--wiredTigerCacheSizeGB'],
        keys: ['storage.wiredTiger.engineConfig.cacheSizeGB'],
        unit: '1G',
        source: 'run of mongod 8.0.23 --help',
      },
    ],
    listeners: [
      {
        port: 27017,
        portSetting: { settings: ['--port'], keys: ['net.port'] },
        settings: ['--bind_ip'],
        keys: ['net.bindIp', 'bind_ip'],
        overriddenBy: { settings: ['--bind_ip_all'], keys: ['net.bindIpAll', 'bind_ip_all'] },
        loopback: { tag: /^(?!2\b|3\.[0-4]\b)/, withoutEntryPoint: true, fix: 'add the argument --bind_ip_all' },
        source: 'docker-library/mongo docker-entrypoint.sh; run of mongod 8.0.23',
      },
    ],
    writes: [
      {
        path: '/tmp',
        settings: ['--unixSocketPrefix'],
        keys: ['net.unixDomainSocket.pathPrefix'],
        unless: /nounixsocket|unixDomainSocket\W+enabled\W+false/,
        content: 'its socket',
        source: 'run of mongod 8.0.23',
      },
      { settings: ['--logpath'], keys: ['systemLog.path'], content: 'its log', source: 'run of mongod 8.0.23' },
    ],
    keyFiles: [
      {
        settings: ['--keyFile'],
        keys: ['security.keyFile'],
        refusedBits: 0o077,
        dropsRoot: true,
        source: 'run of mongod 8.0.23',
      },
    ],
    apiRequests: [
      {
        matches: /^(MONGO_SIDECAR|KUBERNETES)_POD_LABELS=/,
        verb: 'list',
        resource: 'pods',
        outcome: 'the sidecar never forms the replica set',
        source: 'cravall/mongo-k8s-sidecar issue 123; morphy2k/k8s-mongo-sidecar issue 59',
      },
    ],
    chown: {
      directories: ['/data/db', '/data/configdb'],
      recursive: true,
      unless: /mongos\b/,
      source: 'docker-library/mongo docker-entrypoint.sh',
    },
    bitnami: {
      reads: { configPaths: ['/opt/bitnami/mongodb/conf/mongodb.conf'], optionVariables: ['MONGODB_EXTRA_FLAGS'] },
      writes: ['/opt/bitnami/mongodb/conf', '/opt/bitnami/mongodb/tmp'],
      source: 'bitnami/charts bitnami/mongodb/templates@5165628, issue 5908',
    },
    requires: [
      ...pair('MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD', { by: 'entry point', source: ENTRY_POINT }),
      {
        ...KEY_FILE,
        given: [REPLICA_SET_OPTION, { settings: ['--auth'], keys: ['security.authorization'], value: /^(?!disabled)/ }],
      },
      // With a root user, the entry point adds --auth, so a replica set needs a key file.
      { ...KEY_FILE, by: 'entry point', given: [REPLICA_SET_OPTION, variableOrFile('MONGO_INITDB_ROOT_USERNAME')] },
      { ...bitnamiPassword(['MONGODB_ROOT_PASSWORD'], BITNAMI), given: [replicaSetMode(/^primary$/)] },
      {
        what: 'replica set key',
        by: 'bitnami',
        given: [replicaSetMode(/./), variableOrFile('MONGODB_ROOT_PASSWORD', 'MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD')],
        anyOf: [variableOrFile('MONGODB_REPLICA_SET_KEY')],
        outcome: EXITS,
        fix: `${fromSecret('MONGODB_REPLICA_SET_KEY')}, to the same value for all members`,
        source: BITNAMI,
      },
    ],
  },
  upgrades,
};

const MONGO_UPGRADE = 'MongoDB manual, Upgrade a Replica Set to 8.0, Downgrade 8.3';
const MONGO_IMAGE = `${imageDocs('mongo')}; ${bitnamiReadme('mongodb')}`;
const REPLICA_SET = /replSet|REPLICA_SET_NAME/;
const REPLICA_SET_NAME = { settings: ['--replSet', 'MONGODB_REPLICA_SET_NAME'], keys: ['replSetName', 'replSet'] };
const MONGO_MEMBERS = 'MongoDB manual, Rename a Replica Set, Change Hostnames in a Replica Set';

/** A key file holds one key, in which white space does not count, or a YAML list of them. */
const keysIn = (file: string) =>
  file
    .split(/^-/m)
    .map((key) => key.replace(/[\s"']/g, ''))
    .filter(Boolean);

function upgrades(): Upgrades {
  return {
    names: [
      'mongodb',
      'mongodb-sharded',
      'mongodb-community-server',
      'mongodb-enterprise-server',
      'percona-server-mongodb',
    ],
    versions: [
      {
        step: skips('3.2', '3.4', '3.6', '4.0', '4.2', '4.4', '5.0', '6.0', '7.0', '8.0'),
        outcome:
          'this skips a release; upgrade one release at a time, and raise featureCompatibilityVersion after each upgrade',
        source: MONGO_UPGRADE,
      },
      {
        step: olderMinor,
        outcome: 'a downgrade only works if featureCompatibilityVersion is lowered first',
        source: MONGO_UPGRADE,
      },
      {
        step: otherMinor,
        uncertain: true,
        outcome: 'the server only starts if featureCompatibilityVersion has been raised to the old release',
        source: MONGO_UPGRADE,
      },
    ],
    removed: [
      {
        since: '4.2',
        names: [{ settings: ['--smallfiles'] }],
        source: 'dwmkerr/mongo-monitor pull request 33; Uberspace/lab pull request 462',
      },
      {
        since: '6.1',
        names: [{ settings: ['--journal', '--nojournal'], keys: ['storage.journal.enabled'] }],
        source: 'docker-library/mongo issue 643',
      },
    ],
    missingPrograms: [
      {
        since: '6.0',
        programs: { mongo: 'mongosh' },
        inProbes: 'it starts much more slowly, so also raise timeoutSeconds, or use a tcpSocket probe',
        inBitnami: true,
        source:
          'docker-library/mongo commit 9631e54 and issue 558; bitnami/containers issue 2062; bitnami/charts issues 10264 and 10316',
      },
      { before: '5.0', programs: { mongosh: 'mongo' }, source: 'docker-library/docs pull request 2183' },
    ],
    disposable: [{ matches: /REPLICA_SET_MODE=arbiter/ }],
    copiedElsewhere: [{ matches: /REPLICA_SET_MODE=(secondary|hidden)/ }],
    layout: { bitnami: '/bitnami/mongodb/data/db' },
    dropsRoot: true,
    stored: [
      firstPassword('the password of root', ['MONGO_INITDB_ROOT_PASSWORD', 'MONGODB_ROOT_PASSWORD'], MONGO_IMAGE),
      firstPassword('the password', ['MONGODB_PASSWORD', 'MONGODB_EXTRA_PASSWORDS'], MONGO_IMAGE),
      firstName('the root user', ['MONGO_INITDB_ROOT_USERNAME', 'MONGODB_ROOT_USER'], MONGO_IMAGE),
      {
        what: 'authentication',
        pattern: /^(MONGO_INITDB_ROOT_USERNAME)(?:_FILE)?=./,
        otherwise: 'off',
        matches: /^(?![^]*(--auth\b|keyFile|authorization\W+enabled))/,
        isHarmful: (from) => from === 'off',
        outcome:
          'the image then requires a password, but only creates the user at the first start; create the user in the server first',
        source: MONGO_IMAGE,
      },
      {
        what: 'the name of the replica set',
        ...REPLICA_SET_NAME,
        otherwise: 'none',
        isHarmful: (from) => from !== 'none',
        outcome: 'the stored configuration has the old name, so the members no longer form a replica set',
        source: MONGO_MEMBERS,
      },
      {
        what: 'the name of the replica set',
        ...REPLICA_SET_NAME,
        otherwise: 'none',
        isHarmful: (from) => from === 'none',
        uncertain: true,
        outcome: 'the server accepts no writes until rs.initiate() is run',
        source: 'MongoDB manual, Convert a Standalone mongod to a Replica Set',
      },
      {
        what: "a member's port",
        settings: ['--port', 'MONGODB_PORT_NUMBER'],
        keys: ['net.port'],
        otherwise: '27017',
        matches: /^(?![^]*(shardsvr|configsvr|clusterRole))[^]*(replSet|REPLICA_SET_NAME)/,
        outcome: 'the stored configuration lists the old ports, so no primary is elected',
        source: MONGO_MEMBERS,
      },
      {
        what: "a member's host name",
        otherwise: '$(hostname -f)',
        matches: REPLICA_SET,
        outcome: 'the stored configuration lists the old hosts, so no primary is elected',
        source: MONGO_MEMBERS,
      },
      {
        what: 'directoryPerDB',
        settings: ['MONGODB_ENABLE_DIRECTORY_PER_DB'],
        keys: ['directoryPerDB'],
        pattern: /(--directoryperdb)/,
        otherwise: 'off',
        isHarmful: (from, to) => from === 'off' || to === 'off',
        outcome: 'it is fixed when the data is created, and the server does not start with a different value',
        source: 'mongodb/mongo storage_engine_metadata.cpp',
      },
      {
        what: 'the storage engine',
        settings: ['--storageEngine'],
        keys: ['storage.engine'],
        outcome: 'it is fixed when the data is created, and the server does not start with a different engine',
        source: 'mongodb/mongo, error 28662',
      },
      {
        what: 'the key of the replica set',
        settings: ['MONGODB_REPLICA_SET_KEY'],
        file: /key-?file[^/]*$|\/(mongo(db)?\.key|key\.txt)$/i,
        secret: true,
        betweenMembers: true,
        isHarmful: (from, to) => !sharesEntry(keysIn(from), keysIn(to)),
        outcome: `${SPLIT}; first give every member a key file that lists both keys`,
        source: 'MongoDB manual, Rotate Keys for Replica Sets',
      },
      {
        what: 'authentication between members',
        pattern: /(?:--|^ +)(keyFile)\b/m,
        otherwise: 'off',
        matches: /^(?![^]*transitionToAuth)[^]*replSet/,
        unless: /transitionToAuth/,
        betweenMembers: true,
        outcome: `${SPLIT}; use --transitionToAuth as an intermediate step`,
        source: 'MongoDB manual, Update Replica Set to Keyfile Authentication (No Downtime)',
      },
      peerTls(
        {
          pattern: /\b(allow|prefer|require)(?:TLS|SSL)\b/,
          matches: REPLICA_SET,
          isHarmful: (from, to) => {
            const modes = ['off', 'allow', 'prefer', 'require'];
            return Math.abs(modes.indexOf(from) - modes.indexOf(to)) > 1;
          },
          outcome: `${SPLIT}; use allowTLS and then preferTLS as intermediate steps, each in its own update`,
        },
        'MongoDB manual, Upgrade a Cluster to Use TLS/SSL',
      ),
    ],
    membership: [
      {
        matches: REPLICA_SET,
        shrinks: 'the removed members still count toward the quorum; remove them with rs.remove() first',
        grows: 'new pods are not members until you run rs.add()',
        joins: /rs\.(add|reconfig)|replSetReconfig|MONGODB_INITIAL_PRIMARY_HOST|MONGO_SIDECAR/,
        voters: { settings: ['MONGODB_INITIAL_PRIMARY_HOST'], pattern: /(?<![\w.-])([\w.-]+):27017/ },
        name: REPLICA_SET_NAME,
        source: MONGO_MEMBERS,
      },
    ],
  };
}
