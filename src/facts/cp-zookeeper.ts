import { EXITS, IN_ZOOKEEPER_SERVERS, LOOPBACK_IS_THE_POD } from './requirements';
import type { SoftwareFacts } from './software';
import type { Upgrades } from './upgrades/upgrades';
import { RECONFIGURATION, needsSnapshot, zookeeper } from './zookeeper';

const IMAGE = 'confluentinc/kafka-images zookeeper/Dockerfile.ubi8@01863fa';
const CONFIGURE = 'confluentinc/kafka-images zookeeper/include/etc/confluent/docker/configure@8b85247';
const OWN_ID =
  'set it before the server starts, as in command: [sh, -c, ' +
  "'ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1)) exec /etc/confluent/docker/run']";

export const cpZookeeper: SoftwareFacts = {
  id: 'cp-zookeeper',
  title: 'ZooKeeper',
  images: ['confluentinc/cp-zookeeper'],
  words: /cp-zookeeper/i,
  ports: { client: 2181, follower: 2888, election: 3888 },
  users: [],
  data: [{ directory: '/var/lib/zookeeper/data', volume: '/var/lib/zookeeper/data', source: IMAGE }],
  changes: [{ directory: '/var/lib/zookeeper/log', volume: '/var/lib/zookeeper/log', source: IMAGE }],
  peerPorts: zookeeper.peerPorts,
  decides: 'majority',
  voters: zookeeper.voters,
  together: zookeeper.together,
  lists: /zookeeper_servers/,
  own: [
    {
      settings: ['ZOOKEEPER_SERVER_ID'],
      listed: true,
      shared: 'they all claim the same entry in the server list, so no quorum forms',
      remedy: OWN_ID,
      source: CONFIGURE,
    },
  ],
  memoryIntensive: true,
  startup: {
    writes: [
      {
        path: '/etc/kafka',
        content: 'its configuration',
        byEntryPoint: true,
        source: CONFIGURE,
      },
    ],
    requires: [
      {
        what: 'client port',
        by: 'entry point',
        anyOf: [{ settings: ['ZOOKEEPER_CLIENT_PORT', 'ZOOKEEPER_SECURE_CLIENT_PORT'] }],
        outcome: EXITS,
        fix: 'set the environment variable ZOOKEEPER_CLIENT_PORT to "2181"',
        source: CONFIGURE,
      },
      {
        what: 'server ID, although it has a list of members',
        by: 'entry point',
        given: [{ settings: ['ZOOKEEPER_SERVERS'] }],
        anyOf: [{ settings: ['ZOOKEEPER_SERVER_ID'] }],
        outcome: EXITS,
        fix: OWN_ID,
        source: CONFIGURE,
      },
    ],
    memberList: { settings: ['ZOOKEEPER_SERVERS'], namesEach: IN_ZOOKEEPER_SERVERS, source: LOOPBACK_IS_THE_POD },
  },
  upgrades,
};

function upgrades(): Upgrades {
  return {
    ...zookeeper.upgrades(),
    distribution: 'Confluent Platform',
    versions: [needsSnapshot('5.4')],
    opens: { zookeeper: { source: RECONFIGURATION } },
    dropsRoot: undefined,
  };
}
