import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

/**
 * Whether cdk8s must list an object after another one of the same chart, directly or through further objects.
 * As in cdk8s, a dependency between two constructs holds for all objects below them.
 */
export function dependsOn(object: ApiObject, other: ApiObject): boolean {
  const reached = new Set<IConstruct>([object]);
  const expanded = new Set<IConstruct>();
  // A Set also iterates over the entries that are added meanwhile.
  for (const each of reached) {
    for (const target of each.node.scopes.flatMap(({ node }) => node.dependencies)) {
      if (expanded.has(target) || !target.node.scopes.includes(object.chart)) continue;
      expanded.add(target);
      for (const below of target.node.findAll().filter(ApiObject.isApiObject)) reached.add(below);
    }
  }
  return reached.has(other);
}
