import { manualPage } from '../../../text/manual';
import { type Json, map, text } from '../../values/json';

/** The steps that take an object of the cluster's DNS out of an app's manifests, and leave it in the cluster. */
export const HAND_OVER_STEPS = manualPage('reference/coredns.md#give-up-the-ownership');

/** The DNS ConfigMaps of, in order: kubeadm, k3s, EKS and AKS; custom imports; NodeLocal DNSCache; kubespray; RKE2. */
const SYSTEM = new Set(['coredns', 'coredns-custom', 'node-local-dns', 'nodelocaldns', 'rke2-coredns-rke2-coredns']);
const CUSTOM = 'coredns-custom';

/** How CoreDNS uses a ConfigMap entry: as the whole Corefile, as more server blocks, or inside a server block. */
export type CorefileRole = 'main' | 'server' | 'override';

/** Whether a ConfigMap with this name configures cluster DNS. A missing namespace counts as kube-system. */
export function isClusterDnsName(name: string | undefined, namespace: string | undefined): boolean {
  if (name === 'dns-default') return namespace === 'openshift-dns';
  return (
    name !== undefined &&
    SYSTEM.has(name) &&
    (namespace === undefined || namespace === '' || namespace === 'kube-system')
  );
}

/** Whether an object is a ConfigMap of cluster DNS. */
export function isClusterDns(object: Json): boolean {
  const { name, namespace } = map(object?.metadata);
  return (
    object?.kind === 'ConfigMap' &&
    (text(object.apiVersion) ?? 'v1') === 'v1' &&
    isClusterDnsName(text(name), text(namespace))
  );
}

/** The Helm chart of CoreDNS names its ConfigMap after the release, so any Corefile in kube-system counts. */
export function isDnsConfig(object: Json): boolean {
  if (object?.kind !== 'ConfigMap') return false;
  return isClusterDns(object) || (object.metadata?.namespace === 'kube-system' && 'Corefile' in map(object.data));
}

/** Whether an object is the ConfigMap whose keys the Corefile of some platforms imports. */
export function isCustomDns(object: Json): boolean {
  return isClusterDns(object) && object.metadata.name === CUSTOM;
}

/** Whether an object is the one from which OpenShift's DNS operator generates the Corefile. */
export function isDnsOperator(object: Json): boolean {
  return object?.kind === 'DNS' && object.apiVersion === 'operator.openshift.io/v1';
}

/** Whether an object holds the values from which RKE2 generates the Corefile. */
export function isDnsChartConfig(object: Json): boolean {
  return object?.kind === 'HelmChartConfig' && object.metadata?.name === 'rke2-coredns';
}

/** Whether a ConfigMap has the annotations for both Flux and Argo CD with which our patch renders it. */
export function hasPatchAnnotations(configMap: Json): boolean {
  return isMergedByFlux(configMap) && 'argocd.argoproj.io/sync-options' in map(configMap.metadata?.annotations);
}

/** Whether Flux leaves the fields that kubectl has written. */
export function isMergedByFlux(object: Json): boolean {
  return map(object.metadata?.annotations)['kustomize.toolkit.fluxcd.io/ssa'] === 'merge';
}

/** Whether a ConfigMap of cluster DNS configures NodeLocal DNSCache rather than CoreDNS itself. */
export function isNodeCache(configMap: Json): boolean {
  return ['node-local-dns', 'nodelocaldns'].includes(configMap.metadata.name);
}

/** The role of a key in a cluster DNS ConfigMap, or undefined if CoreDNS does not read it as a Corefile. */
export function corefileRole(configMap: Json, key: string): CorefileRole | undefined {
  if (configMap.metadata.name !== CUSTOM) return key === 'Corefile' ? 'main' : undefined;
  if (key.endsWith('.server')) return 'server';
  return key.endsWith('.override') || key.endsWith('.include') ? 'override' : undefined;
}
