import { namespaceOf } from '../../model/objects/object-set';
import { softwareWithData } from '../../model/objects/servers/data-place';
import type { SetView } from '../../model/objects/set-view';
import { hasStorage } from '../../model/objects/storage/volumes';
import { mustKeepData, runningContainers } from '../../model/paths/server-role';
import type { Json } from '../../model/values/json';
import { type Classification, hazard, inPlace, none, ofWholeObject } from '../changes/change';
import { filledIn } from '../changes/filled-in';
import { nameOf } from '../changes/object-names';
import { claimRemoved, claimRenamed } from '../claims/claim';
import { reviewRemovedNamespace } from '../claims/unkept-namespaces';
import type { Renderings } from '../manifests/renderings';
import { judgeData } from '../pods/data-hazards';
import type { Results } from '../results/results';
import { isInPrunedNamespace, keepingOf, pruningOf } from '../stateful-sets/kept-sets';
import { type Keeping, setRemoved } from '../stateful-sets/spec';

const OTHER_KIND: Readonly<Record<string, string>> = { StatefulSet: 'Deployment', Deployment: 'StatefulSet' };

/** Reports an object that is only in the old manifests. */
export function reportRemoved(old: Json, renderings: Renderings, results: Results): void {
  const replacement = renderings.addedAs(OTHER_KIND[old.kind], old);
  const verdict =
    replacement === undefined ? judgeRemoval(old, renderings) : judgeOtherKind(old, replacement, renderings, results);
  if (verdict !== undefined) results.add(old, ofWholeObject(verdict));
}

/** Reports a removed PVC together with the empty PVC that replaces it. */
export function reportRenamedClaim(old: Json, next: Json, renderings: Renderings, results: Results): void {
  const what = nameOf(old) === nameOf(next) ? 'namespace' : 'name';
  const path = ['metadata', what];
  results.add(old, {
    ...claimRenamed(old, what, renderings.settings.appliedBy, isInPrunedNamespace(old, renderings)),
    ...{ path, before: path, from: old.metadata[what], to: next.metadata[what] },
    // This is the identity of a removal, so that the hazard has the same id whether or not a successor is recognized.
    identity: { what: '', values: [undefined, undefined] },
  });
}

/** Reports the removed Namespaces. One that contains a StatefulSet or a PVC is a hazard. */
export function reportRemovedNamespaces(renderings: Renderings, results: Results): void {
  const { live, before, paired, kustomized, settings } = renderings;
  if (live) return;
  const inUse = new Set([
    ...before.all.sets.map(({ namespace }) => namespace),
    ...before.all.ofKind('PersistentVolumeClaim').map(namespaceOf),
  ]);
  const builtNameOf = (namespace: Json): string => kustomized(namespace)?.doubts?.identity ?? nameOf(namespace);
  const remaining = new Set(paired.others.flatMap(({ next }) => (next?.kind === 'Namespace' ? builtNameOf(next) : [])));
  for (const { old, next } of paired.others) {
    if (next !== undefined || old.kind !== 'Namespace' || remaining.has(builtNameOf(old))) continue;
    // A StatefulSet without a namespace may be applied to the removed Namespace.
    if (!inUse.has(nameOf(old)) && !inUse.has('')) {
      reviewRemovedNamespace(old, renderings, results);
      continue;
    }
    const effect = effectOnNamespace(keepingOf([old], settings.appliedBy));
    results.add(
      old,
      ofWholeObject(hazard('diff-namespace-removed', `the Namespace is removed from the manifests: ${effect}`)),
    );
  }
}

function effectOnNamespace(keeping: Keeping | undefined): string {
  const contents = 'with every StatefulSet and PVC in it, regardless of their retention policy';
  if (keeping === undefined) return `pruning deletes it ${contents}`;
  const kept = `${keeping.whoKeeps} it because of its annotations, which do not cover the removed objects in it`;
  return keeping.otherwise ? `${kept}; ${keeping.otherwise} can delete it ${contents}` : kept;
}

/** Classifies a StatefulSet that becomes a Deployment with the same name, or the reverse. */
function judgeOtherKind(old: Json, next: Json, renderings: Renderings, results: Results): Classification {
  const what = `this ${old.kind} becomes a ${next.kind}`;
  const oldPods = renderings.before.viewOf(old);
  if (!hasStorage(oldPods)) return judgeWithoutStorage(oldPods, what);
  if (!keepsClaims(oldPods, renderings.after.viewOf(next))) {
    return hazard('diff-kind-changed', `${what}: its PVCs and their data are not carried over`);
  }
  results.addAll(next, judgeData(old, next, renderings, results));
  return inPlace(
    'diff-kind-changed',
    `${what} that uses the same PVCs; stop the old one first, so that they do not both write`,
    'warning',
  );
}

function judgeWithoutStorage(oldPods: SetView, what: string): Classification {
  const [loss] = runningContainers(oldPods).flatMap((holder) => {
    const software = softwareWithData(oldPods, holder);
    return software && mustKeepData(oldPods, holder, software) ? software : [];
  });
  if (loss) {
    return hazard(
      'diff-kind-changed',
      `${what}: the data of ${loss.title} is deleted with the old pods; copy it out first, and load it into the new ones`,
    );
  }
  return inPlace(
    'diff-kind-changed',
    `${what}: the old pods have no persistent volume, and the new ones start empty`,
    'warning',
  );
}

function keepsClaims(old: SetView, next: SetView): boolean {
  const [oldClaims, newClaims] = [old, next].map(({ volumes }): string[] =>
    volumes.flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []),
  );
  return old.claims.length === 0 && oldClaims.length > 0 && oldClaims.every((claim) => newClaims.includes(claim));
}

function toolOf(old: Json, { settings, appliedObjects }: Renderings): Renderings['settings']['appliedBy'] {
  return settings.appliedBy ?? appliedObjects.get(old);
}

function judgeRemoval(old: Json, renderings: Renderings): Classification | undefined {
  if (old.kind === 'Deployment') return undefined;
  if (renderings.live) return judgeLiveObject(old, renderings);
  switch (old.kind) {
    case 'StatefulSet':
      return setRemoved(nameOf(old), filledIn(old), pruningOf(old, renderings));
    case 'PersistentVolumeClaim':
      return claimRemoved(old, toolOf(old, renderings), isInPrunedNamespace(old, renderings));
    case 'Service':
      return judgeRemovedService(old, renderings);
    default:
      return judgeRemovedBudget(old, renderings);
  }
}

/** An object that is in the cluster and not in the manifests may never have been part of them. */
function judgeLiveObject(old: Json, { before, settings }: Renderings): Classification | undefined {
  // The StatefulSet controller creates these PVCs, so they are in no manifest.
  if (old.kind === 'PersistentVolumeClaim' && before.of(old) !== undefined) return undefined;
  const keeping = settings.appliedBy && keepingOf([old], settings.appliedBy);
  const unlessKept =
    settings.appliedBy === 'helm'
      ? 'Helm deletes it if it belongs to the release'
      : 'kubectl apply leaves it there, but pruning may delete it';
  const outcome = keeping ? `${keeping.whoKeeps} it because of its annotations` : unlessKept;
  return none('diff-not-rendered', `exists in the cluster but not in the new manifests: ${outcome}`);
}

function judgeRemovedService(service: Json, renderings: Renderings): Classification {
  if (renderings.remaining(renderings.before.namedBy(service)).length > 0) {
    return hazard(
      'diff-prune-order',
      'a StatefulSet that remains gets the DNS names of its pods from this Service, and pruning removes them immediately',
    );
  }
  return inPlace(
    'diff-removed',
    'the Service is removed from the manifests: pruning deletes it, and clients that use it can no longer connect',
  );
}

function judgeRemovedBudget(budget: Json, renderings: Renderings): Classification {
  const hasNoBudgetLeft = (set: Json): boolean => {
    const successor = renderings.successorOf(set);
    return successor !== undefined && renderings.after.budgetsOf(successor).length === 0;
  };
  const unprotected = renderings
    .remaining(renderings.before.selectedBy(budget).filter(hasNoBudgetLeft))
    .find(({ spec }) => spec.replicas > 1);
  if (unprotected === undefined) {
    return inPlace('diff-removed', 'the PDB is removed from the manifests, and no StatefulSet in them needs it');
  }
  return hazard(
    'diff-pdb-removed',
    `no PDB is left, so a node drain may evict all ${unprotected.spec.replicas} pods at once`,
    'warning',
  );
}
