import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { hasCustomResolvers, withUnresolvedContainers } from './spared-resolvers';
import { type Json, isMap, list, text } from '../../model/values/json';

/** An API object of one of our constructs. Its `toJson()` returns only what the rules have judged. */
export interface JudgedObject extends ApiObject {
  /** Renders the current manifest without running the rules. @internal */
  _render(): Json;
}

export function isJudged(object: ApiObject): object is JudgedObject {
  return '_render' in object;
}

/** The manifest that an object has now, with its JSON patches. This runs no rules and does not change a later synth. */
export function currentManifest(object: ApiObject): Json {
  if (isJudged(object)) return object._render();
  const owner: IConstruct & { spread?: unknown } = object.node.scope!;
  const isOfPlusWorkload = 'podMetadata' in owner && owner.node.defaultChild === object;
  if (!isOfPlusWorkload) return object.toJson();
  const render = (): Json => (hasCustomResolvers(object) ? withUnresolvedContainers(object) : object.toJson());
  if (owner.spread !== true) return render();
  // A cdk8s-plus workload with `spread` adds two more affinity terms to itself each time that it is rendered.
  owner.spread = false;
  try {
    return withoutAffinity(render());
  } finally {
    owner.spread = true;
  }
}

/** The terms of earlier renderings would make the object seem to have changed. */
function withoutAffinity(manifest: Json): Json {
  delete manifest.spec?.template?.spec?.affinity;
  return manifest;
}

/** Whether a kind is `List`, as `kubectl get` writes it, or a typed list such as `StatefulSetList`. */
export function isListKind(kind: unknown): boolean {
  return text(kind)?.endsWith('List') ?? false;
}

/** The manifest itself, or the items of a list and of its nested lists. The items of a typed list may leave out their kind. */
export function objectsIn(manifest: Json): Json[] {
  const { apiVersion, kind, items } = manifest;
  if (!isListKind(kind) || !Array.isArray(items)) return [manifest];
  const inherited = { apiVersion, kind: kind.slice(0, -'List'.length) };
  return list(items)
    .filter(isMap)
    .flatMap((item) => objectsIn({ ...inherited, ...item }));
}
