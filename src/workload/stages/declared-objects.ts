import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { declaredEntries } from '../values/plain';

/** Finds the objects of an app by the names that they were declared with, for steps that come before the rendering. */
export class DeclaredObjects {
  private all?: readonly ApiObject[];
  private byName?: ReadonlyMap<string, ApiObject[]>;
  /** The objects that a search has found, with the values of their annotations after the steps. */
  private readonly found = new Map<ApiObject, readonly unknown[]>();

  public constructor(private readonly root: IConstruct) {}

  /** The objects of the core API with this kind and name, in all charts and namespaces. */
  public named(kind: string, name: string): readonly ApiObject[] {
    this.all ??= coreObjectsBelow(this.root);
    this.byName ??= Map.groupBy(this.all, (object) => `${object.kind}/${object.name}`);
    const objects = this.byName.get(`${kind}/${name}`) ?? [];
    for (const object of objects) this.found.set(object, []);
    return objects;
  }

  /** Call this after the steps, so that `haveChanged()` notices if the user replaces an annotation of theirs. */
  public rememberAnnotations(): void {
    for (const object of this.found.keys()) this.found.set(object, annotationValues(object));
  }

  /** Whether a search could now find other objects, or objects with other annotations. */
  public haveChanged(): boolean {
    if (this.all === undefined) return false;
    if (!isSameList(this.all, coreObjectsBelow(this.root))) return true;
    return this.found.entries().some(([object, values]) => !isSameList(values, annotationValues(object)));
  }
}

function annotationValues({ metadata }: ApiObject): unknown[] {
  return Object.values(declaredEntries(metadata).annotations ?? {});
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
