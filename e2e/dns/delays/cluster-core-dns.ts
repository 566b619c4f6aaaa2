import { join } from 'path';
import { CoreDnsVersion } from '../../harness/build/programs';
import { Access, kubeconfig } from '../../harness/control-plane/access';
import { CoreDns, Host } from '../../harness/core-dns/core-dns';
import { localCorefile } from '../../harness/core-dns/local-corefile';
import { ServerText } from '../../harness/core-dns/server-text';
import { freePort } from '../../harness/process/ports';
import { Ended, waitFor } from '../../harness/process/wait';

export interface ClusterCoreDnsOptions extends ServerText {
  readonly version: CoreDnsVersion;
  /** The `address:port` that replaces the servers in /etc/resolv.conf. */
  readonly upstream: string;
  /**
   * `address:port` of the cluster's DNS server, for a cache in front of it.
   *
   * @default - the Corefile names none
   */
  readonly clusterDns?: string;
  /** Further files beside the Corefile, by name. */
  readonly files?: Readonly<Record<string, string>>;
}

/** A name that every cluster has. */
const ALWAYS = 'kubernetes.default.svc.cluster.local';
const LIMIT = 60;

/**
 * Starts CoreDNS with a cluster's Corefile and access to its API server, and returns once it either serves or has
 * exited.
 */
export async function launchInCluster(access: Access, host: Host, options: ClusterCoreDnsOptions): Promise<CoreDns> {
  const { version, corefile, custom = {}, upstream, clusterDns } = options;
  const folder = CoreDns.folder(host, version);
  const places = {
    port: await freePort(),
    health: await freePort(),
    ready: await freePort(),
    metrics: await freePort(),
    api: `kubeconfig ${join(folder, 'kubeconfig')} local`,
    folder,
    upstream,
    clusterDns,
  };
  // An override has lines of a server block, and no block whose port could be replaced.
  const local = (file: string, text: string): string =>
    file.endsWith('.override') ? text : localCorefile(text, places);
  const files = {
    ...options.files,
    kubeconfig: kubeconfig(access),
    Corefile: localCorefile(corefile, places),
    ...Object.fromEntries(Object.entries(custom).map(([file, text]) => [`custom/${file}`, local(file, text)])),
  };
  return CoreDns.start(host, folder, { version, files, port: places.port });
}

/** Like `launchInCluster`, but also waits until CoreDNS resolves cluster names. */
export async function startInCluster(access: Access, host: Host, options: ClusterCoreDnsOptions): Promise<CoreDns> {
  const dns = await launchInCluster(access, host, options);
  try {
    await waitFor(
      `CoreDNS ${options.version} to know ${ALWAYS}`,
      LIMIT,
      async () => {
        if (dns.ended) throw dns.ended;
        return (await dns.resolver.ask(ALWAYS)).rcode === 'NOERROR';
      },
      100,
    );
    return dns;
  } catch (error) {
    await dns.stop();
    throw error instanceof Ended
      ? error
      : new Error(`${(error as Error).message}\nthe end of its log:\n${dns.lastLines}`);
  }
}
