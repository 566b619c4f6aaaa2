import { append } from '../../values/collections';
import { type Json, list, text } from '../../values/json';
import { type ObjectSet, namespaceOf } from '../object-set';

/** The Certificates of cert-manager in the manifests, by the DNS names that they cover. */
export class Certificates {
  private readonly byName = new Map<string, Json[]>();

  public constructor(all: ObjectSet) {
    for (const certificate of all.ofKind('Certificate')) {
      if (!text(certificate.apiVersion)?.startsWith('cert-manager.io/')) continue;
      for (const name of dnsNamesOf(certificate)) {
        append(this.byName, `${namespaceOf(certificate)}/${name}`, certificate);
      }
    }
  }

  public get isEmpty(): boolean {
    return this.byName.size === 0;
  }

  /** A Certificate of the namespace that is valid for one of the hosts, by its name or through a wildcard. */
  public covering(namespace: string, hosts: readonly string[]): Json | undefined {
    const names = hosts.flatMap((host) => [host, host.replace(/^[^.]+\./, '*.')]);
    return names.map((name) => this.byName.get(`${namespace}/${name}`)?.[0]).find(Boolean);
  }
}

export function dnsNamesOf(certificate: Json): string[] {
  return list(certificate.spec?.dnsNames).flatMap((name) => text(name)?.toLowerCase() ?? []);
}
