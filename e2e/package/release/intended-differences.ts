import type { IntendedDifference } from './differences';
import { INTENDED_FOR_SERVERS } from './intended-for-servers';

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
