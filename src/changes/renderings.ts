import type { CompareOptions } from './comparison';
import { filledIn } from './filled-in';
import { isLive } from './kept';
import { keyOf } from './object-names';
import { type Pair, type Pairs, paired } from './pairs';
import { Sets } from './sets';
import { DEFAULT_SETTINGS, type Settings } from '../checker/settings';
import type { Json } from '../rules/rule';

/** The old and the new rendering, with their objects paired. Every step of a comparison reads this, and none changes it. */
export class Renderings {
  readonly minor: number;
  readonly settings: Settings;
  readonly fileOf: (object: Json) => string | undefined;
  readonly paired: Pairs;
  /** The pairs of all kinds. */
  readonly allPairs: readonly Pair[];
  readonly before: Sets;
  readonly after: Sets;
  /** Whether the old objects were read from a cluster. */
  readonly live: boolean;
  private readonly successors = new Map<Json, Json>();
  private readonly addedObjects = new Map<string, Json>();
  private readonly withDefaults = new Map<Json, Json>();

  constructor(before: readonly Json[], after: readonly Json[], options: CompareOptions) {
    this.minor = options.minor;
    this.settings = options.settings ?? DEFAULT_SETTINGS;
    this.fileOf = options.fileOf ?? (() => undefined);
    this.paired = paired(before, after);
    this.allPairs = [...this.paired.pairs, ...this.paired.others];
    this.before = new Sets(this.allPairs.flatMap(({ old }) => old ?? []));
    this.after = new Sets(this.allPairs.flatMap(({ next }) => next ?? []));
    this.live = this.paired.pairs.some(({ old }) => isLive(old));
    for (const { old, next } of this.allPairs) {
      if (old !== undefined && next !== undefined) this.successors.set(old, next);
    }
    for (const { old, next } of this.paired.pairs) {
      if (old === undefined) this.addedObjects.set(keyOf(next), next);
    }
  }

  /** The object of the new rendering that an old object becomes; undefined if it is removed. */
  successorOf(old: Json): Json | undefined {
    return this.successors.get(old);
  }

  /** The added object that has the namespace and the name of an old object, but another kind. */
  addedAs(kind: string, old: Json): Json | undefined {
    return this.addedObjects.get(keyOf({ kind, metadata: old.metadata }));
  }

  /** Those of some old StatefulSets that are not removed, with their defaults filled in. */
  remaining(oldSets: readonly Json[]): Json[] {
    return oldSets
      .filter((set) => this.successors.has(set))
      .map((set) => {
        if (!this.withDefaults.has(set)) this.withDefaults.set(set, filledIn(set));
        return this.withDefaults.get(set);
      });
  }
}
