import type { IntendedDifference } from './differences';
import { INTENDED_FOR_SERVERS } from './intended-for-servers';

const OWN_NODES: IntendedDifference = {
  reason: 'The default spread also separates the pods on nodes without a zone label.',
  place: /^StatefulSet\/\S+ spec\.template\.spec\.affinity(\.podAntiAffinity)?$/,
  holds: ({ before, after }) =>
    before === undefined &&
    /"topologyKey":"kubernetes.io\/hostname"\},"weight":100\}\]\}+$/.test(JSON.stringify(after)),
};

export const INTENDED_DIFFERENCES: readonly IntendedDifference[] = [OWN_NODES, ...INTENDED_FOR_SERVERS];
