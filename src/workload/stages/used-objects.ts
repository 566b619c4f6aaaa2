import type { CheckedConstruct } from './checked-construct';
import { splitOrdinal } from '../../model/identity/names';
import { acknowledged } from '../../model/objects/acknowledged';
import { awaitsSubstitution } from '../../model/objects/completion/replaced-values';
import { closing } from '../../model/objects/network/network-policies';
import { ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { accountOf, findBeside } from '../../model/objects/permissions';
import { allReferencesOf } from '../../model/objects/references';
import type { SetView } from '../../model/objects/set-view';
import { claimKey, claimOwners } from '../../model/objects/storage/claim-names';
import { otherPodTemplates } from '../../model/objects/workloads';
import { type FieldPath, type Json, list, map, text, valueAt } from '../../model/values/json';
import type { Judged } from '../../rules/runner/run';
import { isTextWithToken } from '../values/tokens';

/** A workload of ours, with its rendered StatefulSet. */
interface User {
  readonly construct: CheckedConstruct;
  readonly set: SetView;
}

/** Finds the workload that uses an object of its chart. The index is built only once such an object has an error. */
export class UsedObjects {
  private users?: ReadonlyMap<Json, User>;

  public constructor(
    private readonly objects: readonly Json[],
    private readonly ownerOf: (object: Json) => CheckedConstruct | undefined,
    private readonly pathOf: (object: Json) => string | undefined,
  ) {}

  /** For an error of `check`: the first workload that uses its object, unless that has acknowledged it. */
  public reporterOf({ object, path, finding }: Judged): CheckedConstruct | undefined {
    if (finding.severity !== 'error' || isProvisional(object, path)) return undefined;
    this.users ??= this.index();
    const user = this.users.get(object);
    const isAccepted = user && finding.acknowledgeable && acknowledged(user.set.object, finding.ruleId);
    return isAccepted ? undefined : user?.construct;
  }

  private index(): Map<Json, User> {
    const all = new ObjectSet(this.objects);
    const users = new Map<Json, User>();
    const byPath = new Map<string, User>();
    const add = (user: User, used: readonly Json[]): void => {
      for (const object of used) if (object && !users.has(object)) users.set(object, user);
    };
    for (const set of all.sets) {
      const construct = this.ownerOf(set.object);
      if (!construct) continue;
      const user = { construct, set };
      byPath.set(construct.node.path, user);
      if (construct._internals.declaration.declarer === 'server class') {
        byPath.set(construct.node.scope!.node.path, user);
      }
      add(user, [...neededBy(set), ...appliedTo(set)]);
    }
    for (const claim of all.ofKind('PersistentVolumeClaim')) {
      const set = setOfClaim(claim, all);
      const construct = set && this.ownerOf(set.object);
      if (construct) add({ construct, set }, [claim]);
    }
    // The Jobs of a workload and the backups of a server class are their children.
    for (const pods of otherPodTemplates(all)) {
      const path = this.pathOf(pods.object) ?? '';
      const user = byPath.get(path.slice(0, path.lastIndexOf('/')));
      if (user) add(user, neededBy(pods));
    }
    return users;
  }
}

/** Whether the cluster gets another value: a placeholder is replaced later, and a key without a value is not written. */
function isProvisional(object: Json, path: FieldPath): boolean {
  const value = valueAt(object, path);
  return awaitsSubstitution(object, path) || isTextWithToken(value) || Object.values(map(value)).includes(undefined);
}

/** The objects that the pods name, and the StorageClasses of their PVCs. */
function neededBy(pods: SetView): Json[] {
  const find = (kind: string, name: unknown): Json => findBeside(pods, kind, text(name) ?? '');
  const named = allReferencesOf(pods).map(({ kind, name }) => find(kind, name));
  const claims = named.filter((object) => object?.kind === 'PersistentVolumeClaim');
  return [
    ...named,
    ...claims.map(({ spec }) => find('StorageClass', spec?.storageClassName)),
    ...list(pods.pod.imagePullSecrets).map((secret) => find('Secret', secret?.name)),
    find('ServiceAccount', accountOf(pods)),
    find('Namespace', pods.namespace),
  ];
}

/** The StatefulSet for one of whose pods a PVC has been created in advance. */
function setOfClaim(claim: Json, all: ObjectSet): SetView | undefined {
  const prefix = splitOrdinal(text(claim.metadata?.name) ?? '')?.prefix ?? '';
  return claimOwners(all).get(claimKey(namespaceOf(claim), prefix))?.[0].set;
}

/** The objects that select or scale the pods of a StatefulSet. */
function appliedTo(set: SetView): Json[] {
  const policies = [...closing(set, 'ingress'), ...closing(set, 'egress')];
  return [set.service, ...set.services, ...set.budgets, set.autoscaler, ...policies];
}
