import { copiesFitReplicas } from './copies-fit-replicas';
import { pdbCopies } from './pdb-copies';
import { pdbCountsReady } from './pdb-counts-ready';
import { pdbHpa } from './pdb-hpa';
import { pdbNamespace } from './pdb-namespace';
import { pdbNeverEvictable } from './pdb-never-evictable';
import { pdbNoProtection } from './pdb-no-protection';
import { pdbNotForRollouts } from './pdb-not-for-rollouts';
import { pdbOverlap } from './pdb-overlap';
import { pdbPercentRounding } from './pdb-percent-rounding';
import { pdbPresent } from './pdb-present';
import { pdbQuorum } from './pdb-quorum';
import { pdbSelectorEmpty } from './pdb-selector-empty';
import { pdbSelectorExact } from './pdb-selector-exact';
import { pdbSelectorMatches } from './pdb-selector-matches';
import { pdbSelectorNull } from './pdb-selector-null';
import { pdbSingleReplica } from './pdb-single-replica';
import { pdbSomeField } from './pdb-some-field';
import { pdbUnhealthyPolicy } from './pdb-unhealthy-policy';
import { pdbUnmanagedPods } from './pdb-unmanaged-pods';
import { quorumSize } from './quorum-size';
import { requiredAntiAffinityCapacity } from './required-anti-affinity-capacity';
import type { Rule } from '../rule';
import { shardsAutoscaled } from './shards-autoscaled';
import { spreadMatchLabelKeys } from './spread-match-label-keys';
import { spreadPresent } from './spread-present';
import { spreadSelectorSelf } from './spread-selector-self';
import { pdbApiVersion, pdbOneField, pdbUnhealthyPolicyValue, pdbValueFormat } from '../constraints/budget';
import { affinityValid, spreadValid } from '../constraints/scheduling';

export const DISRUPTION_RULES: readonly Rule[] = [
  pdbPresent,
  pdbApiVersion,
  pdbNamespace,
  pdbSelectorMatches,
  pdbSelectorExact,
  pdbSelectorEmpty,
  pdbSelectorNull,
  pdbOneField,
  pdbSomeField,
  pdbValueFormat,
  pdbNeverEvictable,
  pdbNoProtection,
  pdbQuorum,
  pdbCopies,
  pdbPercentRounding,
  pdbOverlap,
  pdbUnhealthyPolicy,
  pdbUnhealthyPolicyValue,
  pdbSingleReplica,
  pdbUnmanagedPods,
  pdbNotForRollouts,
  pdbCountsReady,
  pdbHpa,
  spreadPresent,
  spreadSelectorSelf,
  spreadMatchLabelKeys,
  spreadValid,
  affinityValid,
  requiredAntiAffinityCapacity,
  quorumSize,
  copiesFitReplicas,
  shardsAutoscaled,
];
