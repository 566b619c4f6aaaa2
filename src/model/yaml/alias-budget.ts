interface AliasUsage {
  readonly nodes: number;
  readonly characters: number;
}

/** Aliases may produce 99% of the nodes of a document with up to `FEW` nodes, falling to 10% at `MANY` nodes. */
const FEW = 400_000;
const MANY = 4_000_000;

/** Aliases may add this many characters to a file, and `GROWTH` times its length. */
const FREE_CHARACTERS = 16_000_000;
const GROWTH = 10;

/** Limits the text that the aliases in all documents of a file stand for. A long string is only one node. */
export class AliasedText {
  private left: number;

  constructor(file: string) {
    this.left = FREE_CHARACTERS + GROWTH * file.length;
  }

  get isTooLong(): boolean {
    return this.left < 0;
  }

  add(characters: number): void {
    this.left -= characters;
  }
}

/**
 * Counts the nodes of a document with its aliases expanded, and stops a few lines from expanding to billions.
 *
 * @see go.yaml.in/yaml/v2 v2.4.3 decode.go (allowedAliasRatio)
 */
export class AliasBudget {
  private nodes = 0;
  private aliased = 0;
  private characters = 0;
  private readonly sizes = new Map<string, AliasUsage>();

  constructor(readonly text: AliasedText = new AliasedText('')) {}

  /** @param characters the length of the node, if it is a scalar */
  count(characters = 0): void {
    this.characters += characters;
    this.nodes++;
  }

  /** Starts measuring the node that an anchor labels. */
  open(anchor: string): void {
    this.sizes.set(anchor, { nodes: this.nodes, characters: this.characters });
  }

  close(anchor: string): void {
    const before = this.sizes.get(anchor)!;
    this.sizes.set(anchor, { nodes: this.nodes - before.nodes, characters: this.characters - before.characters });
  }

  /** Counts the nodes that an alias expands to. Returns false if the document then exceeds the limit. */
  spend(anchor: string): boolean {
    const { nodes, characters } = this.sizes.get(anchor)!;
    this.nodes += nodes + 1;
    this.aliased += nodes;
    this.characters += characters;
    this.text.add(characters);
    return this.aliased <= 100 || this.nodes <= 1000 || this.aliased / this.nodes <= allowed(this.nodes);
  }
}

function allowed(nodes: number): number {
  if (nodes <= FEW) return 0.99;
  return nodes >= MANY ? 0.1 : 0.99 - 0.89 * ((nodes - FEW) / (MANY - FEW));
}
