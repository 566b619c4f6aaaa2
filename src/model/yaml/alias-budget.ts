interface Spent {
  readonly nodes: number;
  readonly aliased: number;
}

/** Aliases may produce 99% of the nodes of a document with up to `FEW` nodes, falling to 10% at `MANY` nodes. */
const FEW = 400_000;
const MANY = 4_000_000;

/**
 * Counts the nodes of a document with its aliases expanded, and stops a few lines from expanding to billions.
 *
 * @see go.yaml.in/yaml/v2 v2.4.3 decode.go (allowedAliasRatio)
 */
export class AliasBudget {
  private nodes = 0;
  private aliased = 0;
  private readonly sizes = new Map<string, Spent>();

  count(): void {
    this.nodes++;
  }

  /** Starts measuring the node that an anchor labels. */
  open(anchor: string): void {
    this.sizes.set(anchor, { nodes: this.nodes, aliased: this.aliased });
  }

  close(anchor: string): void {
    const before = this.sizes.get(anchor)!;
    this.sizes.set(anchor, { nodes: this.nodes - before.nodes, aliased: this.aliased - before.aliased });
  }

  /** Counts the nodes that an alias expands to. Returns false if the document then exceeds the limit. */
  spend(anchor: string): boolean {
    const { nodes } = this.sizes.get(anchor)!;
    this.nodes += nodes + 1;
    this.aliased += nodes;
    return this.aliased <= 100 || this.nodes <= 1000 || this.aliased / this.nodes <= allowed(this.nodes);
  }
}

function allowed(nodes: number): number {
  if (nodes <= FEW) return 0.99;
  return nodes >= MANY ? 0.1 : 0.99 - 0.89 * ((nodes - FEW) / (MANY - FEW));
}
