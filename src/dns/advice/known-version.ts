import { bundledCoreDns } from './bundled-coredns';
import { nodeCacheName, nodeCacheVersion } from './node-cache-image';
import { NODE_LOCAL_PLATFORM, Platform } from './platform';
import { coreDnsVersion, kubernetesMinor, CoreDnsRelease, versionText } from './version';
import { CoreDnsContext } from '../../model/corefile/cst';

export interface KnownVersion {
  readonly version: CoreDnsRelease;
  readonly name: string;
  /** The version as a lower bound for messages, such as "CoreDNS 1.11.1 or later, which comes with …". */
  readonly from: string;
}

/** The versions that the user stated. */
interface StatedVersions {
  readonly platform?: Platform;
  readonly coreDnsVersion?: string;
  readonly nodeLocalCoreDnsVersion?: string;
  readonly kubernetesVersion?: string;
}

function ofNodeCache(stated: string): KnownVersion | undefined {
  const found = nodeCacheVersion(stated);
  return found && { version: found.version, name: nodeCacheName(found), from: nodeCacheName(found) };
}

/** The CoreDNS version that the user stated, or else the one that the Kubernetes version ships with. */
export function knownVersion({
  coreDnsVersion: own,
  nodeLocalCoreDnsVersion,
  kubernetesVersion,
  platform,
}: StatedVersions): KnownVersion | undefined {
  // On the platform node-local-dns, the main Corefile is that of NodeLocal DNSCache.
  const ofNode = platform?.id === NODE_LOCAL_PLATFORM ? (nodeLocalCoreDnsVersion ?? own) : undefined;
  if (ofNode !== undefined) return ofNodeCache(ofNode);
  const version = own === undefined ? undefined : coreDnsVersion(own);
  if (version) return { version, name: `CoreDNS ${versionText(version)}`, from: `CoreDNS ${versionText(version)}` };
  const minor = kubernetesVersion === undefined ? undefined : kubernetesMinor(kubernetesVersion);
  const bundled = platform?.bundle && minor !== undefined ? bundledCoreDns(platform.bundle, minor) : undefined;
  return (
    bundled && {
      version: bundled,
      name: `CoreDNS ${versionText(bundled)}`,
      from: `CoreDNS ${versionText(bundled)} or later, which comes with Kubernetes 1.${minor} on this platform,`,
    }
  );
}

/** The CoreDNS version and cluster domain with which each of the two Corefiles is parsed. */
export interface Readings {
  readonly coreDns: CoreDnsContext;
  readonly nodeLocal: CoreDnsContext;
}

/** Derives the parser contexts for CoreDNS and NodeLocal DNSCache from the stated versions. */
export function readings(stated: StatedVersions, domain: string | undefined): Readings {
  const version = knownVersion(stated)?.version;
  const ofNode =
    stated.nodeLocalCoreDnsVersion === undefined
      ? undefined
      : nodeCacheVersion(stated.nodeLocalCoreDnsVersion)?.version;
  return {
    coreDns: { ...(version && { version }), ...(domain !== undefined && { domain }) },
    nodeLocal: { ...(ofNode && { version: ofNode }), ...(domain !== undefined && { domain }) },
  };
}
