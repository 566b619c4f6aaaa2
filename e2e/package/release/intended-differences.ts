import type { IntendedDifference } from './differences';
import { INTENDED_FOR_SERVERS } from './intended-for-servers';

const OWN_NODES: IntendedDifference = {
  reason: 'The default spread also separates the pods on nodes without a zone label.',
  place: /^StatefulSet\/\S+ spec\.template\.spec\.affinity(\.podAntiAffinity)?$/,
  holds: ({ before, after }) =>
    before === undefined &&
    /"topologyKey":"kubernetes.io\/hostname"\},"weight":100\}\]\}+$/.test(JSON.stringify(after)),
};

const RESTORE_GUARD: IntendedDifference = {
  reason: 'A pod of restoreClaims() does not start on an empty volume.',
  place: /^StatefulSet\/restored spec\.template\.spec\.initContainers(\[check-restore\])?$/,
  holds: ({ before }) => before === undefined,
};

const SOURCE_RANGES: IntendedDifference = {
  reason: 'A load balancer says who may connect.',
  place: /^Service\/db-outside spec\.loadBalancerSourceRanges$/,
  holds: ({ before }) => before === undefined,
};

export const INTENDED_DIFFERENCES: readonly IntendedDifference[] = [
  OWN_NODES,
  RESTORE_GUARD,
  SOURCE_RANGES,
  ...INTENDED_FOR_SERVERS,
];
