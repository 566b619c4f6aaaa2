import type { JsonPatch } from 'cdk8s';
import { patched } from '../stages/plain-object';
import type * as kube from '../values/kubernetes';
import { plain } from '../values/plain';

/** Matches the part of a JSON pointer that names an item of a list. */
const LIST_ITEM = /^(\d+|-)$/;

/** @param patches the patches of `extendContainer()`, by the name of their container */
export function withContainerPatches(
  spec: kube.PodSpec,
  patches: ReadonlyMap<string, readonly JsonPatch[]>,
): kube.PodSpec {
  if (patches.size === 0) return spec;
  const apply = (container: kube.Container): kube.Container =>
    patches.get(container.name)?.reduce((json, op) => patched(withParents(json, op), op), plain(container, false)) ??
    container;
  return { ...spec, containers: spec.containers.map(apply), initContainers: spec.initContainers?.map(apply) };
}

/** Creates the objects and lists on the path of an `add`, because the user cannot know which of them the defaults render. */
function withParents(container: object, patch: JsonPatch): object {
  const { op, path } = patch._toJson();
  if (op !== 'add') return container;
  const keys = String(path)
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  let parent: any = container;
  for (const [i, key] of keys.slice(0, -1).entries()) {
    if (parent[key] === undefined && !Array.isArray(parent)) parent[key] = LIST_ITEM.test(keys[i + 1]) ? [] : {};
    if (!Object.hasOwn(parent, key) || typeof parent[key] !== 'object' || parent[key] === null) break;
    parent = parent[key];
  }
  return container;
}
