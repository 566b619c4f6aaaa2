import type { Sourced } from './software';

/** A program whose pods each handle one shard of the work, chosen by the pod's name or number. */
export interface Sharded extends Sourced {
  readonly images: RegExp;
  /** Matches the option that selects the shard, if its value differs by pod. */
  readonly part: RegExp;
  /** Matches the option that makes several pods handle each shard. */
  readonly copies?: RegExp;
}

export const SHARDED: readonly Sharded[] = [
  {
    images: /(^|\/)kube-state-metrics(?![\w-])/,
    part: /--(pod|shard)[= ]\S*[$`]/,
    source:
      'kubernetes/kube-state-metrics pkg/options/options.go@00096d1 (--pod, --shard): "used for auto-detecting sharding"',
  },
  {
    images: /(^|\/)vmagent(?![\w-])/,
    part: /-promscrape\.cluster\.memberNum[= ]\S*[$`]/,
    copies: /-promscrape\.cluster\.replicationFactor[= ]([2-9]|\d\d)/,
    source:
      'VictoriaMetrics/VictoriaMetrics docs/vmagent.md: "scrape targets can be split among multiple vmagent instances"',
  },
];
