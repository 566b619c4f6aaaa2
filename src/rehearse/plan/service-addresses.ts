// Finds the addresses under which pods look for the Services of the manifests.
import { entriesOf } from '../../model/objects/containers/config-sources';
import { type ServiceHost, serviceHostsIn } from '../../model/objects/hosts/service-hosts';
import { type Json, textsIn } from '../../model/values/json';
import { nameOf } from '../names';

export interface Address extends ServiceHost {
  /** A text such as `nats.io:4222` is the address of a Service only in a cluster that has such a namespace. */
  readonly isCertain: boolean;
}

/** The forms without `.svc`, as in `db-0.db.prod`, `db.prod:5432` and `http://db.prod`. */
const SHORT_FORMS = [
  // Without a port, this could be the name of a file, such as `db-0.db.crt`.
  { pattern: /(?<=-\d+\.)([a-z0-9-]+)\.([a-z0-9-]+)(?=:\d)/g, isCertain: true },
  { pattern: /(?<=-\d+\.)([a-z0-9-]+)\.([a-z0-9-]+)(?![\w.-])/g, isCertain: false },
  { pattern: /(?<![\w})$-])([a-z0-9-]+)\.([a-z0-9-]+)(?=:\d)/g, isCertain: false },
  { pattern: /(?<=\/\/|@)([a-z0-9-]+)\.([a-z0-9-]+)(?![\w.-])/g, isCertain: false },
];
const COMMENT_LINES = /^[ \t]*(#|\/\/ ).*$/gm;

export function serviceNamesIn(objects: readonly Json[]): Set<string> {
  return new Set(objects.filter(({ kind }) => kind === 'Service').map((service) => nameOf(service).name));
}

export function addressesIn(objects: readonly Json[], services: ReadonlySet<string>): Address[] {
  return objects
    .flatMap(textsForPods)
    .flatMap((text) => addressesInText(text.replace(COMMENT_LINES, '')))
    .filter(({ service }) => services.has(service));
}

function textsForPods(object: Json): string[] {
  const isData = object.kind === 'Secret' || object.kind === 'ConfigMap';
  return isData ? [...entriesOf(object).values()].map(({ content }) => content) : textsIn(object.spec);
}

function addressesInText(text: string): Address[] {
  const full = serviceHostsIn(text).map((host) => ({ ...host, isCertain: true }));
  const short = SHORT_FORMS.flatMap(({ pattern, isCertain }) =>
    [...text.matchAll(pattern)].map(([name, service, namespace]) => ({ name, service, namespace, isCertain })),
  );
  return [...full, ...short];
}
