import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

/** Finds the objects of an app by the names that they were declared with, for steps that come before the rendering. */
export class DeclaredObjects {
  private all?: readonly ApiObject[];
  private byName?: ReadonlyMap<string, ApiObject[]>;

  public constructor(private readonly root: IConstruct) {}

  /** The objects of the core API with this kind and name, in all charts and namespaces. */
  public named(kind: string, name: string): readonly ApiObject[] {
    this.all ??= coreObjectsBelow(this.root);
    this.byName ??= Map.groupBy(this.all, (object) => `${object.kind}/${object.name}`);
    return this.byName.get(`${kind}/${name}`) ?? [];
  }

  /** Whether a search could now find other objects. */
  public haveChanged(): boolean {
    return this.all !== undefined && !isSameList(this.all, coreObjectsBelow(this.root));
  }
}

/** This runs once for each chart, so it builds no list of all constructs. */
function coreObjectsBelow(scope: IConstruct, found: ApiObject[] = []): ApiObject[] {
  for (const child of scope.node.children) {
    if (ApiObject.isApiObject(child) && child.apiVersion === 'v1') found.push(child);
    coreObjectsBelow(child, found);
  }
  return found;
}

export function isSameList<T>(known: readonly T[], now: readonly T[]): boolean {
  return known.length === now.length && known.every((each, i) => each === now[i]);
}

export function apiObjectsBelow(scope: IConstruct): ApiObject[] {
  return scope.node.findAll().filter((each) => ApiObject.isApiObject(each));
}

/** Chooses one of several objects with the same name. If several charts declare it, they are for different clusters. */
export function nearest<T>(found: readonly T[], reader: IConstruct, chartOf: (each: T) => Chart): T | undefined {
  const isInOneChart = found.every((each) => chartOf(each) === chartOf(found[0]));
  return (isInOneChart ? found : found.filter((each) => chartOf(each) === Chart.of(reader))).at(-1);
}
