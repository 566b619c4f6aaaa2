import { apiVersionServed } from './api-version-served';
import { autoscalerTargetExists } from './autoscaler-target-exists';
import { barePodNameCollision } from './bare-pod-name-collision';
import { certificateCoversServices } from './certificate-covers-services';
import { clientServiceHidesNotReady } from './client-service-hides-not-ready';
import { clientServiceSelectsPods } from './client-service-selects-pods';
import { dnsPolicyCluster } from './dns-policy-cluster';
import { duplicateObject } from './duplicate-object';
import { foundersAreMembers } from './founders-are-members';
import { fqdnHostname64 } from './fqdn-hostname-64';
import { governingServiceExists } from './governing-service-exists';
import { governingServiceHeadless } from './governing-service-headless';
import { governingServiceNamespace } from './governing-service-namespace';
import { governingServiceNotExternalname } from './governing-service-not-externalname';
import { headlessPortNamed } from './headless-port-named';
import { headlessPortRemap } from './headless-port-remap';
import { headlessServiceUnreferenced } from './headless-service-unreferenced';
import { headlessTargetPortExists } from './headless-target-port-exists';
import { hostNetworkIdentity } from './host-network-identity';
import { hpaOwnsReplicas } from './hpa-owns-replicas';
import { memberSettingShared } from './member-setting-shared';
import { monitorScrapesOnce } from './monitor-scrapes-once';
import { namespaceExplicit } from './namespace-explicit';
import { networkPolicyAdmitsClients } from './network-policy-admits-clients';
import { networkPolicyAdmitsHelpers } from './network-policy-admits-helpers';
import { networkPolicyAdmitsMembers } from './network-policy-admits-members';
import { networkPolicySelectsPods } from './network-policy-selects-pods';
import { objectNameValid } from './object-name-valid';
import { ordinalsInt32 } from './ordinals-int32';
import { peerListComplete } from './peer-list-complete';
import { peerListDomain } from './peer-list-domain';
import { peerListMembers } from './peer-list-members';
import { peerListOrdinals } from './peer-list-ordinals';
import { peerServiceAddress } from './peer-service-address';
import { peerServiceExists } from './peer-service-exists';
import { peerServiceNotReady } from './peer-service-not-ready';
import { peerServiceSelector } from './peer-service-selector';
import { perPodServiceOrdinal } from './per-pod-service-ordinal';
import { perPodServiceSelector } from './per-pod-service-selector';
import { podFqdn253 } from './pod-fqdn-253';
import { podIndexLabelMinVersion } from './pod-index-label-min-version';
import { protectionMatchesSet } from './protection-matches-set';
import { protectionSurvivesPrune } from './protection-survives-prune';
import { publishNotReadyAddresses } from './publish-not-ready-addresses';
import { replicasExplicit } from './replicas-explicit';
import { replicasZero } from './replicas-zero';
import { selectorLabelsStable } from './selector-labels-stable';
import { selectorMatchesTemplate } from './selector-matches-template';
import { selectorNotEmpty } from './selector-not-empty';
import { selectorReservedLabels } from './selector-reserved-labels';
import { serviceAllocationUnique } from './service-allocation-unique';
import { serviceHostNamespace } from './service-host-namespace';
import { serviceNameSet } from './service-name-set';
import { serviceSelectorExact } from './service-selector-exact';
import { serviceSelectorMatchesTemplate } from './service-selector-matches-template';
import { serviceSelectorPresent } from './service-selector-present';
import { statefulSetKind } from './stateful-set-kind';
import { templateHostnameIgnored } from './template-hostname-ignored';
import { templateReservedLabels } from './template-reserved-labels';
import { workloadSelectorOverlap } from './workload-selector-overlap';
import { zoneVariableGuarded } from './zone-variable-guarded';
import { selectorValid } from '../constraints/labels';
import { templateHostnameOverride } from '../constraints/pod';
import {
  clusterIpNoneCase,
  headlessIneffectiveFields,
  headlessTypeClusterip,
  serviceIpFamilies,
  serviceMultiportNames,
  serviceNameDns1035,
  servicePortNameFormat,
  serviceTypeFields,
} from '../constraints/service';
import { ordinalsNonnegative, serviceNameLabel, stsNameDnsLabel, stsNameMax52 } from '../constraints/stateful-set';
import { integerFields, textFields } from '../constraints/types';
import type { Rule } from '../rule';

export const IDENTITY_RULES: readonly Rule[] = [
  statefulSetKind,
  apiVersionServed,
  stsNameDnsLabel,
  stsNameMax52,
  serviceNameDns1035,
  serviceNameSet,
  serviceNameLabel,
  governingServiceExists,
  governingServiceNamespace,
  governingServiceHeadless,
  governingServiceNotExternalname,
  headlessTypeClusterip,
  clusterIpNoneCase,
  serviceSelectorMatchesTemplate,
  serviceSelectorExact,
  serviceSelectorPresent,
  headlessServiceUnreferenced,
  publishNotReadyAddresses,
  clientServiceHidesNotReady,
  clientServiceSelectsPods,
  certificateCoversServices,
  networkPolicySelectsPods,
  networkPolicyAdmitsMembers,
  networkPolicyAdmitsClients,
  networkPolicyAdmitsHelpers,
  headlessPortRemap,
  headlessTargetPortExists,
  serviceMultiportNames,
  servicePortNameFormat,
  serviceIpFamilies,
  serviceTypeFields,
  serviceAllocationUnique,
  headlessPortNamed,
  headlessIneffectiveFields,
  selectorMatchesTemplate,
  selectorNotEmpty,
  selectorValid,
  selectorReservedLabels,
  selectorLabelsStable,
  templateReservedLabels,
  templateHostnameIgnored,
  templateHostnameOverride,
  hostNetworkIdentity,
  fqdnHostname64,
  podFqdn253,
  dnsPolicyCluster,
  workloadSelectorOverlap,
  barePodNameCollision,
  peerListOrdinals,
  foundersAreMembers,
  peerListMembers,
  memberSettingShared,
  peerListComplete,
  peerListDomain,
  serviceHostNamespace,
  namespaceExplicit,
  podIndexLabelMinVersion,
  zoneVariableGuarded,
  perPodServiceOrdinal,
  perPodServiceSelector,
  peerServiceSelector,
  peerServiceAddress,
  peerServiceNotReady,
  peerServiceExists,
  ordinalsNonnegative,
  ordinalsInt32,
  replicasExplicit,
  duplicateObject,
  objectNameValid,
  hpaOwnsReplicas,
  autoscalerTargetExists,
  monitorScrapesOnce,
  integerFields,
  textFields,
  replicasZero,
  protectionMatchesSet,
  protectionSurvivesPrune,
];
