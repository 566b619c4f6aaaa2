import type { SoftwareFacts } from './software';
import type { Upgrades } from './upgrades/upgrades';
import { otherMajor } from './upgrades/version';

export const glusterfs: SoftwareFacts = {
  id: 'glusterfs',
  title: 'GlusterFS',
  images: ['gluster/gluster-centos', 'ghcr.io/gluster/gluster-containers'],
  words: /gluster/i,
  ports: { glusterd: 24007, rdma: 24008 },
  users: [
    {
      start: 'root',
      source: 'gluster/gluster-containers CentOS/Dockerfile: systemd, and bricks need trusted attributes',
    },
  ],
  data: [
    {
      directory: '/var/lib/glusterd',
      source:
        'gluster/gluster-containers CentOS/Dockerfile; run of 10.3: a member that loses this directory forgets its peers',
    },
  ],
  peerPorts: [24007],
  decides: 'shards',
  upgrades,
};

const GLUSTER = 'GlusterFS Administration Guide, Managing GlusterFS Volumes';

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: otherMajor,
        uncertain: true,
        outcome: 'the older version must support the op-version that the pool has stored',
        source: 'GlusterFS documentation, Features/Opversion',
      },
    ],
    stored: [
      {
        what: "a member's host name",
        otherwise: '$(hostname -f)',
        betweenMembers: true,
        outcome: 'bricks are stored under the old names',
        source: GLUSTER,
      },
    ],
    membership: [
      {
        shrinks: 'the pool loses the bricks of the removed pods; run gluster volume remove-brick first',
        grows: 'new pods store nothing until you add them and their bricks to the pool',
        joins: /peer probe/,
        source: GLUSTER,
      },
    ],
  };
}
