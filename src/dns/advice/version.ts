import { CoreDnsRelease } from '../../model/corefile/version';

export { atLeast, versionText } from '../../model/corefile/version';
export type { CoreDnsRelease } from '../../model/corefile/version';

/** The first CoreDNS whose cache plugin knows `disable`: coredns v1.9.4 plugin/cache/setup.go. */
export const DISABLE_SINCE: CoreDnsRelease = [1, 9, 4];

/** Reads `1.11.3`, `v1.11.1-eksbuild.4`, `1.9`, a vendor's `v1.9.3.10-aliyun` or an image with such a tag, and nothing else. */
export function coreDnsVersion(text: string): CoreDnsRelease | undefined {
  const match = /^(?:\S+:)?v?([0-9]{1,4})\.([0-9]{1,4})(?:\.([0-9]{1,4})(?:\.[0-9]+)?)?(?:[-+@_].*)?$/.exec(
    text.trim(),
  );
  return match ? [Number(match[1]), Number(match[2]), Number(match[3] ?? 0)] : undefined;
}

/** The minor of `1.29`, `v1.29.4` or `1.29.4-eks-1`; undefined for anything else. */
export function kubernetesMinor(text: string): number | undefined {
  const match = /^v?1\.([0-9]{1,3})(?:\.[0-9]+)?(?:[-+].*)?$/.exec(text.trim());
  return match ? Number(match[1]) : undefined;
}
