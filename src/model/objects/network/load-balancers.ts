import { type Json, list, map } from '../../values/json';

const BETA = 'service.beta.kubernetes.io';
const TRUE = /^true$/i;
const INTERNAL = /^internal$/i;
const ANY = /\S/;

/**
 * The annotations that keep a load balancer from the internet, with the values that do so.
 *
 * @see https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer, in its current and
 * earlier versions
 */
const RESTRICTIONS: ReadonlyMap<string, RegExp> = new Map([
  [`${BETA}/load-balancer-source-ranges`, ANY],
  [`${BETA}/aws-load-balancer-scheme`, INTERNAL],
  [`${BETA}/aws-load-balancer-internal`, /^(true|0\.0\.0\.0\/0)$/],
  ['networking.gke.io/load-balancer-type', INTERNAL],
  ['cloud.google.com/load-balancer-type', INTERNAL],
  [`${BETA}/azure-load-balancer-internal`, TRUE],
  ['service.kubernetes.io/ibm-load-balancer-cloud-provider-ip-type', /^private$/],
  [`${BETA}/openstack-internal-load-balancer`, TRUE],
  [`${BETA}/cce-load-balancer-internal-vpc`, TRUE],
  ['service.kubernetes.io/qcloud-loadbalancer-internal-subnetid', ANY],
  [`${BETA}/alibaba-cloud-loadbalancer-address-type`, /^intranet$/],
  [`${BETA}/oci-load-balancer-internal`, TRUE],
]);

/** Whether an object is a Service of type LoadBalancer that has no source ranges and is not internal. */
export function isUnrestrictedLoadBalancer(object: Json): boolean {
  if (object?.apiVersion !== 'v1' || object.kind !== 'Service' || object.spec?.type !== 'LoadBalancer') return false;
  if (list(object.spec.loadBalancerSourceRanges).length > 0) return false;
  const annotations = Object.entries(map(object.metadata?.annotations));
  return !annotations.some(([key, value]) => RESTRICTIONS.get(key)?.test(String(value)));
}
