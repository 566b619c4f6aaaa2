import { DEFAULT_NAMESPACE } from '../../identity/names';
import { type Json, textsIn } from '../../values/json';

/** The part `<service>.<namespace>.svc` of the DNS name of a Service or of one of its pods. */
export interface ServiceHost {
  readonly name: string;
  readonly service: string;
  readonly namespace: string;
}

/** A name that follows a variable directly is not matched, since the variable may be its first part. */
const SERVICE_HOST = /(?<![\w})$-])([a-z0-9-]+)\.([a-z0-9-]+)\.svc(?![\w-])/g;

function mayNameService(text: string): boolean {
  return text.includes('.svc');
}

export function serviceHostsIn(text: string): ServiceHost[] {
  if (!mayNameService(text)) return [];
  return [...text.matchAll(SERVICE_HOST)].map(([name, service, namespace]) => ({ name, service, namespace }));
}

/** The Services that any text in these values names as being in the namespace `default`. */
export function servicesNamedInDefault(values: readonly Json[]): ReadonlySet<string> {
  const hosts = textsIn(values).filter(mayNameService).flatMap(serviceHostsIn);
  return new Set(hosts.filter(({ namespace }) => namespace === DEFAULT_NAMESPACE).map(({ service }) => service));
}
