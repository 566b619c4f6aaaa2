// Each group is judged by itself, but it may refer to the objects of another. `check` and `diff` both find those here.
import { nameOf } from '../../../model/objects/object-name';
import { CLUSTER_SCOPED, namespaceOf } from '../../../model/objects/object-set';
import { append } from '../../../model/values/collections';
import { type Json, text } from '../../../model/values/json';
import type { Group } from '../input/groups';
import type { LoadedObject } from '../input/load';

/** Two groups that have the same object of one of these kinds are variants of one app. */
const DEFINING_KINDS = new Set(['StatefulSet', 'Deployment', 'DaemonSet', 'Service']);

export type Member = Pick<Group, 'kind' | 'objects'>;

/** Some objects of a neighbour. */
export type Offer<M> = readonly [neighbour: M, objects: readonly LoadedObject[]];

/** An index of the objects of all groups, which keeps the cost of finding them linear. */
export class Neighbourhood<M extends Member> {
  private readonly claims = new Map<M, readonly string[]>();
  private readonly offers = new Map<string, Array<Offer<M>>>();
  private readonly statedNamespaces = new Set<string>();

  /** @param keysOf the keys under which an object can be found */
  constructor(members: readonly M[], keysOf: (object: Json, member: M) => readonly string[]) {
    for (const member of members) {
      this.claims.set(member, claimsOf(member));
      // Nobody applies a file that its kustomization does not list.
      if (member.kind === 'unlisted') continue;
      const byKey = new Map<string, LoadedObject[]>();
      for (const loaded of member.objects) {
        this.statedNamespaces.add(scopeOf(loaded.object));
        for (const key of keysOf(loaded.object, member)) append(byKey, key, loaded);
      }
      for (const [key, objects] of byKey) append(this.offers, key, [member, objects]);
    }
    this.statedNamespaces.delete('');
  }

  /** The objects with these keys, from the groups that are neither the seekers nor their variants. */
  offeredTo(seekers: readonly M[], keys: Iterable<string>): Array<Offer<M>> {
    const own = new Set(seekers);
    const claimed = new Set(seekers.flatMap((seeker) => this.claims.get(seeker)!));
    const isVariant = (member: M): boolean => this.claims.get(member)!.some((claim) => claimed.has(claim));
    return [...keys].flatMap((key) => this.withKey(key)).filter(([member]) => !own.has(member) && !isVariant(member));
  }

  /** The objects with a key, from all groups that are applied. */
  withKey(key: string): ReadonlyArray<Offer<M>> {
    return this.offers.get(key) ?? [];
  }

  /** The scopes in which these objects can refer to others. */
  scopesAround(objects: readonly Json[]): Set<string> {
    // If only one namespace is stated anywhere, the objects without one are taken to be in it.
    return new Set(['', ...(this.statedNamespaces.size === 1 ? this.statedNamespaces : objects.map(scopeOf))]);
  }

  /** Divides groups into sets in which none is a variant of another. */
  withoutVariants(members: readonly M[]): M[][] {
    const firstFreeSet = new Map<string, number>();
    const setOf = (member: M): number => {
      const claims = this.claims.get(member)!;
      const index = claims.reduce((highest, claim) => Math.max(highest, firstFreeSet.get(claim) ?? 0), 0);
      for (const claim of claims) firstFreeSet.set(claim, index + 1);
      return index;
    };
    return [...Map.groupBy(members, setOf).values()];
  }
}

/**
 * What a group has in common with its variants: a workload or Service with the same name or source in one namespace. The
 * source of a StatefulSet counts in any namespace, because that of a kustomization is not known before it is built.
 */
function claimsOf({ objects }: Member): string[] {
  return objects
    .filter(({ object }) => DEFINING_KINDS.has(object.kind))
    .flatMap(({ object, written = object, source }) => [
      `${namespaceOf(object)} ${titleOf(object)}`,
      `${object.kind === 'StatefulSet' ? '' : namespaceOf(object)} ${titleOf(written)} ${source.file}`,
    ]);
}

/** The namespace of an object; empty if it has none or is cluster-scoped. */
export function scopeOf(object: Json): string {
  return CLUSTER_SCOPED.has(object.kind) ? '' : namespaceOf(object);
}

export function titleOf(object: Json): string {
  return `${text(object.kind)} ${nameOf(object)}`;
}
