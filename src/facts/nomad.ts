import { ownService } from './requirements';
import type { SoftwareFacts } from './software';

const SERVERS = { matches: /bootstrap[-_]expect\W+([2-9]|\d\d)/i };
const RUN = 'run of nomad 1.11.3';

export const nomad: SoftwareFacts = {
  id: 'nomad',
  title: 'Nomad',
  images: ['hashicorp/nomad'],
  words: /nomad|\b4646\b/i,
  ports: { http: 4646, rpc: 4647, serf: 4648 },
  users: [{ start: 'root', runAs: 1000, source: `hashicorp/nomad Dockerfile@aa026cc: no USER; ${RUN}` }],
  data: [{ settings: ['-data-dir'], keys: ['data_dir'], source: RUN }],
  peerPorts: [4647, 4648],
  decides: 'majority',
  voters: { when: [SERVERS], few: true },
  together: {
    checks: [{ http: /^\/v1\/agent\/health(?!.*type=client)/ }],
    when: [SERVERS],
    source: `${RUN}: /v1/agent/health fails while there is no leader`,
  },
  startup: {
    programs: ['nomad'],
    storedAddresses: {
      ...SERVERS,
      setting: { keys: ['advertise.rpc', 'advertise.serf'] },
      onlyAddresses: true,
      // A script can write the current addresses into this file before each start.
      unless: /peers\.json/,
      file: 'its Raft configuration',
      fix: ownService('set rpc and serf in the advertise block to its name'),
      source: `hashicorp/nomad nomad/leader.go@aa026cc (addRaftPeer); ${RUN}: three servers at new addresses elect no leader`,
    },
  },
  upgrades: () => ({ versions: [] }),
};
