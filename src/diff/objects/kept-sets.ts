// What pruning leaves of a StatefulSet or a Namespace whose annotations ask a tool to keep it.
import type { AppliedBy } from '../../check/engine/settings/applied-by';
import { isKept } from '../../model/objects/pruning';
import { deletionPolicyOf, missingKeepAnnotations } from '../../model/objects/storage/deletion-policies';
import type { Json } from '../../model/values/json';
import { nameOf } from '../engine/object-names';
import type { Renderings } from '../engine/renderings';
import type { Sets } from '../engine/sets';
import type { Keeping, Pruning } from '../set-changes';

const TOOLS: ReadonlyArray<readonly [AppliedBy, string]> = [
  ['argo-cd', 'Argo CD'],
  ['flux', 'Flux'],
  ['helm', 'Helm'],
];

/** Who keeps all these removed objects. Undefined if no tool that may apply the manifests does. */
export function keepingOf(objects: readonly Json[], appliedBy: AppliedBy | undefined): Keeping | undefined {
  const possible = TOOLS.filter(([tool]) => tool === (appliedBy ?? tool));
  const titles = possible.filter(([tool]) => objects.every((each) => isKept(each, tool))).map(([, title]) => title);
  if (titles.length === 0) return undefined;
  const whoKeeps =
    titles.length === 1 ? `${titles[0]} keeps` : `${titles.slice(0, -1).join(', ')} and ${titles.at(-1)} keep`;
  if (appliedBy !== undefined) return { whoKeeps };
  return { whoKeeps, otherwise: `pruning with ${titles.length === TOOLS.length ? 'kubectl' : 'another tool'}` };
}

/** What pruning does to a removed StatefulSet. Its own annotations do not help if its Namespace is pruned. */
export function pruningOf(old: Json, renderings: Renderings): Pruning {
  const { appliedBy } = renderings.settings;
  const namespace = removedNamespaceOf(old, renderings);
  if (namespace === undefined) return { keeping: keepingOf([old], appliedBy) };
  const keeping = keepingOf([old, namespace], appliedBy);
  // If both are annotated, a tool that ignores the annotations deletes both.
  return { keeping, losesNamespace: keeping !== undefined || !isKept(namespace, appliedBy) };
}

function removedNamespaceOf(old: Json, { before, after, live }: Renderings): Json | undefined {
  const name = before.namespaceOf(old);
  return live || after.all.find('Namespace', '', name) ? undefined : before.all.find('Namespace', '', name);
}

/** Whether a policy may refuse to delete a StatefulSet. Its annotations tell if the policy was not given to `diff`. */
export function isProtected(set: Json, side: Sets): boolean {
  const policy = deletionPolicyOf(side.all, side.namespaceOf(set), nameOf(set));
  return policy !== undefined || missingKeepAnnotations(set).length === 0;
}
