import { isDnsLabel, isDomain, isRfc1035Label } from '../../model/identity/dns-names';
import { hostFqdn, namespaceFqdn, podName, serviceFqdn } from '../../model/identity/names';

/** The parts of a headless Service's DNS name. */
export interface ServiceName {
  readonly service: string;
  readonly namespace: string;
  /** Cluster domain. */
  readonly domain: string;
}

/** How much of the cluster's DNS is taken out of the caches: a Service, its namespace, or the cluster domain. */
export type UncachedScope = 'service' | 'namespace' | 'cluster';

export const SCOPES: readonly UncachedScope[] = ['service', 'namespace', 'cluster'];

/** Reads `<service>.<namespace>`; undefined if it is invalid. */
export function readService(text: string, domain: string): ServiceName | undefined {
  const [service, namespace, ...more] = text.trim().split('.');
  return more.length === 0 && isService({ service, namespace, domain }) ? { service, namespace, domain } : undefined;
}

/** Splits a file of Service names into lines, without comments and blank lines. `line` counts from 1. */
export function serviceLines(text: string): { readonly text: string; readonly line: number }[] {
  return text
    .split(/\r?\n/)
    .map((each, at) => ({ text: each.replace(/#.*/, '').trim(), line: at + 1 }))
    .filter((each) => each.text !== '');
}

/** Whether the Service name, namespace and cluster domain are all valid. */
export function isService({ service, namespace, domain }: Partial<ServiceName>): boolean {
  return isRfc1035Label(service ?? '') && isDnsLabel(namespace ?? '') && isDomain(domain ?? '');
}

/** Formats a Service as `<service>.<namespace>`, as in flags and messages. */
export function serviceText({ service, namespace }: ServiceName): string {
  return `${service}.${namespace}`;
}

/** The fully qualified name of a sample pod of the Service, used to evaluate caching. */
export function memberName(name: ServiceName): string {
  return hostFqdn(name, podName(name.service, 0));
}

/**
 * The first name that a pod in the same namespace queries when its search list expands `<pod>.<service>.<namespace>`.
 */
export function searchedName(name: ServiceName): string {
  return `${podName(name.service, 0)}.${serviceText(name)}.${namespaceFqdn(name)}`;
}

/** The zone with the names of all Services of a cluster. */
export function servicesZone(domain: string): string {
  return `svc.${domain}`;
}

/** The DNS zones that cover the Services at the given scope, sorted and without duplicates. */
export function zonesOf(services: readonly ServiceName[], scope: UncachedScope): string[] {
  const zone = (name: ServiceName) =>
    scope === 'service' ? serviceFqdn(name) : scope === 'namespace' ? namespaceFqdn(name) : name.domain;
  return [...new Set(services.map(zone))].sort();
}
