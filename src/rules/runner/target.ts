import { isDnsLabel } from '../../model/identity/dns-names';
import { DEFAULT_CLUSTER_DOMAIN } from '../../model/identity/names';
import { unfilledPart } from '../../model/values/unfilled-text';
import type { Target } from '../rule';

/** Older versions of Kubernetes silently drop `ordinals.start` and the PVC retention policy. */
const LOWEST_MINOR = 27;

/**
 * The versions whose API servers the rules were tested against: the first and the last. The oracle, the scripts and the pages
 * of the rules follow the last number; docs/contributing/rules.md says how a new one is taken in.
 */
export const PROVED_MINORS = [28, 38] as const;

/**
 * The oldest version that is checked if the user states none. Raising it would turn the warnings about the versions after
 * it into errors, which could fail a synth that has passed.
 */
const OLDEST_ASSUMED = 35;

/** The versions to check: the stated one, or else all recent ones. */
export function versionsOf(minor: number | undefined): Pick<Target, 'minor' | 'older'> {
  if (minor !== undefined) return { minor };
  const [, newest] = PROVED_MINORS;
  return { minor: newest, older: Array.from({ length: newest - OLDEST_ASSUMED }, (_, i) => OLDEST_ASSUMED + i) };
}

/** The target if the user states none. */
export const DEFAULT_TARGET: Target = { ...versionsOf(undefined), clusterDomain: DEFAULT_CLUSTER_DOMAIN };

/** The minor version of `1.31` or `v1.31.4-gke.1`; undefined for other text, or a version before 1.27. */
export function parseMinor(version: unknown): number | undefined {
  const match = /^v?1\.([0-9]{1,3})(\.[0-9]+)?([-+].*)?$/.exec(String(version));
  return match && Number(match[1]) >= LOWEST_MINOR ? Number(match[1]) : undefined;
}

/** The cluster domain without surrounding dots; undefined if it is invalid or shows a missing value. */
export function parseDomain(domain: unknown): string | undefined {
  const name = String(domain).replace(/^\.|\.$/g, '');
  return name.split('.').every(isDnsLabel) && unfilledPart(name, 'name') === undefined ? name : undefined;
}
