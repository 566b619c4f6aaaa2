export { changesOfSet, restartsOf } from './fields';
export { isQuorum, votersOf } from './quorum';
export { setRemoved, setRenamed } from './removal';
export { releasedPods } from './rollout';
export type { Scaling, SetChange } from './set-change';
