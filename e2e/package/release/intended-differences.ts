import type { IntendedDifference } from './differences';
import { INTENDED_FOR_SERVERS } from './intended-for-servers';

export const INTENDED_DIFFERENCES: readonly IntendedDifference[] = [
  ...INTENDED_FOR_SERVERS,
  {
    reason: 'An app stays in sync under Argo CD after a kept object has left it.',
    place:
      /^(ConfigMap\/coredns(-custom)?|DNS\/default|Namespace\/\S+) metadata\.annotations\.argocd\.argoproj\.io\/compare-options$/,
  },
  {
    reason: 'RKE2 would return to its default Corefile if the HelmChartConfig were pruned.',
    place: /^HelmChartConfig\/rke2-coredns metadata\.annotations$/,
  },
  {
    reason:
      'The default key on k3s repeats the plugin hosts, so that a Service can be rewritten to the name of a node.',
    place: /^ConfigMap\/coredns-custom data\.cdk8s-stateful\.server$/,
    holds: ({ after }) => String(after).includes('NodeHosts'),
  },
];
