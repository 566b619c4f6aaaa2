export { changesOfBudget } from './budget';
export { changesOfClaim, claimRemoved, claimRenamed, isGrown, isRestoreReceipt } from './claim';
export { CLAIM_SIZE, isGrowth } from './claim-size';
export type { NeighbourChange } from './neighbour-change';
export { changesOfService } from './service';
