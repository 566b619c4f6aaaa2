import { bundledCoreDns } from './bundled-coredns';
import { nodeCacheName, nodeCacheVersion } from './node-cache-image';
import { NODE_LOCAL_PLATFORM, Platform } from './platform';
import { coreDnsVersion, kubernetesMinor, CoreDnsRelease, versionText } from './version';
import { CoreDnsContext } from '../../model/corefile/cst';

export interface KnownVersion {
  readonly version: CoreDnsRelease;
  readonly name: string;
  /** The same where a later one does as well. */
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

/** The version of the CoreDNS that reads the text: stated, or derived from the Kubernetes version. */
export function knownVersion({
  coreDnsVersion: own,
  nodeLocalCoreDnsVersion,
  kubernetesVersion,
  platform,
}: StatedVersions): KnownVersion | undefined {
  // There, the text is that of the node cache.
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

/** What is known of the two servers that read the texts. */
export interface Readings {
  readonly coreDns: CoreDnsContext;
  readonly nodeLocal: CoreDnsContext;
}

/** How the texts of a cluster are read. */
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
