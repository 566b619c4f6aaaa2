import type { Difference } from './differences';
import { INTENDED_FOR_SERVERS } from './intended-for-servers';

/** A change since the last release that the changelog announces. `compat` fails for any other, and for an entry that matches nothing. */
export interface IntendedDifference {
  /** What users gain. */
  readonly reason: string;
  readonly place: RegExp;
  /** A further condition, for a place that can also change by mistake. */
  readonly holds?: (difference: Difference) => boolean;
}

export const INTENDED_DIFFERENCES: readonly IntendedDifference[] = [
  ...INTENDED_FOR_SERVERS,
  {
    reason: 'The properties securityContext report what the manifest has, so a container that copies them matches.',
    place: /^StatefulSet\/web .*containers\[log\]\.securityContext\.(readOnlyRootFilesystem|runAsUser)$/,
  },
  {
    reason:
      'The default key of coredns-custom is the same for all Services, so no change leaves two keys for one zone.',
    place: /^ConfigMap\/coredns-custom data\.(db\.prod|cdk8s-stateful)\.server$/,
    holds: ({ place, before, after }) => (place.includes('cdk8s-stateful') ? before : after) === undefined,
  },
  {
    reason:
      'The HelmChartConfig of an already patched Corefile stays, because RKE2 would undo the patch if it were pruned.',
    place: /^HelmChartConfig\/rke2-coredns$/,
    holds: ({ before }) => before === undefined,
  },
];
