import { Json, compact } from './json';

export interface SpreadConstraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly whenUnsatisfiable: string;
  readonly minDomains?: number;
  readonly selector?: Readonly<Record<string, string>>;
}

/** `topologySpreadConstraints` over the set's own pods, unless a constraint has a selector. */
export function spreadConstraints(constraints: readonly SpreadConstraint[], selector: Json): Json[] {
  return constraints.map((constraint) => ({
    labelSelector: constraint.selector ? { matchLabels: constraint.selector } : selector,
    maxSkew: constraint.maxSkew,
    ...compact({ minDomains: constraint.minDomains }),
    topologyKey: constraint.topologyKey,
    whenUnsatisfiable: constraint.whenUnsatisfiable,
  }));
}
