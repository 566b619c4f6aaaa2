// `--storage-class` gives both inputs the same class, so the cluster never sees an update that changes it.
import type { Refusal } from './refusal';
import { type Version, claimsIn } from './version';
import { storageClassOf } from '../../model/objects/storage/storage-class';
import { type Json, list } from '../../model/values/json';
import { titleOfObject } from '../names';

export interface ClassChanges {
  readonly refusals: Refusal[];
  readonly notChecked: string[];
}

/** Compares two versions that still have the StorageClasses of the manifests. */
export function hiddenClassChanges(old: Version, next: Version): ClassChanges {
  const keyOf = (claim: Json, owner: Json) => `${titleOfObject(owner)} ${claimName(claim, owner)}`;
  const oldClaims = new Map(claimsIn(old.applied).map(({ claim, owner }) => [keyOf(claim, owner), claim]));
  const changes: ClassChanges = { refusals: [], notChecked: [] };
  for (const { claim, owner } of claimsIn(next.applied)) {
    const [from, to] = [oldClaims.get(keyOf(claim, owner)) ?? claim, claim].map(storageClassOf);
    if (from === to) continue;
    const where = titleOfObject(owner);
    const change = `changes the StorageClass of ${claimName(claim, owner)} from ${shownClass(from)} to ${shownClass(to)}`;
    // A PVC without a class has got the default of the real cluster, which may be the class that the update names.
    const isRejected = claim === owner ? from !== undefined : list(owner.spec.volumeClaimTemplates).includes(claim);
    if (isRejected) {
      const message = `the update ${change}, which Kubernetes rejects, and --storage-class would hide that`;
      const fix =
        'keep the old class in the second input, or run cdk8s-stateful diff on the two inputs to see what the change needs';
      changes.refusals.push({ where, message, fix });
    } else {
      changes.notChecked.push(
        `The update of ${where} ${change}. That was not tried, because --storage-class replaces both.`,
      );
    }
  }
  return changes;
}

/** The template of an ephemeral volume has no name of its own. */
function claimName(claim: Json, owner: Json): string {
  const volumes = list(owner.spec?.template?.spec?.volumes);
  return volumes.find((volume) => volume?.ephemeral?.volumeClaimTemplate === claim)?.name ?? claim.metadata?.name;
}

function shownClass(name: string | undefined): string {
  return name === undefined ? 'the default' : name || 'none';
}
