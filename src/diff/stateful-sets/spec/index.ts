export { changesOfSet, restartsOf } from './fields';
export { isQuorum, mayFormQuorum, votersOf } from './quorum';
export { deletesClaimsWithSet, type Keeping, type Pruning, setRemoved, setRenamed } from './removal';
export { TWO_MERGES, judgeScaleDown } from './replicas';
export { releasedPods, stopsAllAtOnce } from './rollout';
export type { Scaling, SetChange } from './set-change';
export { declaredCopies, mayHoldOwnData } from './shards';
export { untrackedFixOfClaims, untrackedFixOfSelector } from './untracked';
