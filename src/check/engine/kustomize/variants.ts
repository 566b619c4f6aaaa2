import type { Build } from './builds';
import type { Resource } from './resource';
import { CLUSTER_SCOPED, namespaceOf } from '../../../model/objects/object-set';
import { uniqueBy } from '../../../model/values/collections';
import { type Json, text } from '../../../model/values/json';

/** The kinds that one kustomization often provides for all the others. */
const CLASSES = ['StorageClass', 'PriorityClass'];

/**
 * Groups the builds that can be in one cluster together. Builds that define the same object are variants of each other,
 * and two that state no namespace may be applied to different ones.
 */
export function compatibleGroups(builds: readonly Build[]): Resource[][] {
  const groups: Build[][] = [];
  const firstFreeGroup = new Map<string, number>();
  for (const build of builds.filter(({ unlisted }) => unlisted !== 'unused')) {
    const claims = build.resources.flatMap(claimsOf);
    const index = claims.reduce((highest, claim) => Math.max(highest, firstFreeGroup.get(claim) ?? 0), 0);
    (groups[index] ??= []).push(build);
    for (const claim of claims) firstFreeGroup.set(claim, index + 1);
  }
  const unused = builds.filter(({ unlisted }) => unlisted === 'unused').map((build) => [build]);
  const shared = new SharedObjects(groups.flat().flatMap(({ resources }) => resources));
  return [...groups, ...unused].map((group) => shared.addedTo(group.flatMap(({ resources }) => resources)));
}

/** What no other build in the same group may have. Overlays of one base are variants even if they rename its objects. */
function claimsOf({ object, written = object }: Resource): string[] {
  const namespace = namespaceOf(object);
  const isNamespaceOpen = namespace === '' && !CLUSTER_SCOPED.has(object.kind);
  return isNamespaceOpen ? ['no namespace'] : [object, written].map((each) => `${namespace} ${titleOf(each)}`);
}

function titleOf({ kind, metadata }: Json): string {
  return `${text(kind)} ${text(metadata?.name)}`;
}

/** The Namespaces and classes of all builds. One that the builds define in different ways is left out. */
class SharedObjects {
  private readonly byTitle = new Map<string, Resource | undefined>();
  private readonly classes: readonly string[];

  constructor(resources: readonly Resource[]) {
    const shared = resources.filter(({ object }) => object.kind === 'Namespace' || CLASSES.includes(object.kind));
    for (const resource of uniqueBy(shared, ({ object }) => JSON.stringify(object))) {
      const title = titleOf(resource.object);
      this.byTitle.set(title, this.byTitle.has(title) ? undefined : resource);
    }
    this.classes = [...this.byTitle].flatMap(([title, each]) => (CLASSES.includes(each?.object.kind) ? title : []));
  }

  addedTo(resources: readonly Resource[]): Resource[] {
    const wanted = new Set([...this.classes, ...resources.map(({ object }) => `Namespace ${namespaceOf(object)}`)]);
    for (const { object } of resources) wanted.delete(titleOf(object));
    return [...resources, ...[...wanted].flatMap((title) => this.byTitle.get(title) ?? [])];
  }
}
