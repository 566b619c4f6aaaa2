export { changesOfBudget } from './budget';
export { changesOfClaim, claimRemoved, isGrown } from './claim';
export type { NeighbourChange } from './neighbour-change';
export { changesOfService } from './service';
