import type { ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import { claimKey, claimOwners } from '../../model/objects/storage/claim-names';
import { storageClassOf } from '../../model/objects/storage/storage-class';
import { addNew, append } from '../../model/values/collections';
import type { Correction } from '../../model/values/correction';
import { type FieldPath, type Json, list, map, shown, text } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';
import { selects } from '../../model/values/selector';
import { causing } from '../../text/message';
import { CLAIM } from '../constraints/rows';
import type { Rule } from '../rule';

/** A PVC or volume claim template that a PersistentVolume may be meant for, with its name for messages. */
interface Claimant {
  readonly claim: Json;
  readonly name: string;
  readonly set?: SetView;
}

const MANY = 50;
const CLAIM_NAME = /^(.*)-(?:0|[1-9]\d*)$/;

export const volumeFitsClaim: Rule = {
  id: 'volume-fits-claim',
  severity: 'warning',
  title: 'a PersistentVolume that you create for a PVC is large enough and has the requested modes',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go L185 (FindMatchingVolume)',
  dependsOn: [`${CLAIM}.spec`],
  all: (all, report) => {
    const volumes = all.ofKind('PersistentVolume').filter((volume) => !isProvisioned(volume, all));
    if (volumes.length === 0) return;
    const byClass = claimants(all);
    const spare = new SpareVolumes(volumes);
    for (const volume of volumes) {
      const reserved = map(map(volume.spec).claimRef);
      const named =
        text(reserved.name) === undefined
          ? undefined
          : ownerOf(all, text(reserved.namespace) ?? '', String(reserved.name));
      if (text(reserved.name) !== undefined && !named) continue;
      const wanted = named ? [named] : (byClass.get(storageClassOf(volume) ?? '') ?? []);
      // With this many different PVCs in one StorageClass, it is impossible to tell which one the volume is for.
      if (wanted.length > MANY) continue;
      const faults = wanted.map((claimant) => ({ claimant, fault: faultOf(volume, claimant.claim) }));
      // If the volume fits any PVC, assume that it is meant for that one.
      const [first] = faults;
      if (!first?.fault || faults.some(({ fault }) => fault === undefined)) continue;
      if (!named && wanted.every((each) => spare.isServed(each))) continue;
      const { claimant, fault } = first;
      report({
        object: volume,
        path: fault.path,
        set: claimant.set,
        // Another volume that fits may be in the cluster.
        outside: true,
        message: causing(
          `PersistentVolume ${shown(map(volume.metadata).name)} ${fault.has}, but ${claimant.name} requests ${fault.asked}`,
          'the two are never bound, and a PVC without a volume stays Pending, as does its pod',
        ),
        fix: `${fault.fix}, or change the request to match the volume before the first apply`,
        correction: fault.correction,
      });
    }
  },
};

/** Determines whether every pod already has a matching PersistentVolume, so that a mismatched one is just a spare. */
class SpareVolumes {
  private readonly byClass = new Map<string, Json[]>();
  private readonly served = new Map<Claimant, boolean>();

  public constructor(volumes: readonly Json[]) {
    for (const volume of volumes) {
      if (!map(volume.spec).claimRef) append(this.byClass, storageClassOf(volume) ?? '', volume);
    }
  }

  public isServed(claimant: Claimant): boolean {
    const known = this.served.get(claimant);
    if (known !== undefined) return known;
    const fitting = (this.byClass.get(storageClassOf(claimant.claim) ?? '') ?? []).filter(
      (volume) => faultOf(volume, claimant.claim) === undefined,
    );
    const isServed = fitting.length >= (claimant.set?.replicas ?? 1);
    this.served.set(claimant, isServed);
    return isServed;
  }
}

/** Groups PVCs and volume claim templates by StorageClass. Identical specs are kept once, as there may be hundreds. */
function claimants(all: ObjectSet): ReadonlyMap<string, readonly Claimant[]> {
  const found = new Map<string, Claimant[]>();
  const known = new Set<string>();
  const add = (claimant: Claimant) => {
    const key = storageClassOf(claimant.claim) ?? '';
    if (addNew(known, `${key} ${JSON.stringify(map(claimant.claim).spec)}`)) append(found, key, claimant);
  };
  for (const set of all.sets) set.claims.forEach((claim, i) => add(ofTemplate(set, claim, set.claimNameAt(i))));
  for (const claim of all.ofKind('PersistentVolumeClaim')) {
    add({ claim, name: `PersistentVolumeClaim ${shown(map(claim.metadata).name)}` });
  }
  return found;
}

function ofTemplate(set: SetView, claim: Json, name: string): Claimant {
  return { set, claim, name: `volume claim template ${shown(name)} of StatefulSet ${shown(set.name)}` };
}

/** The volume claim template from which the PVC with this name is created. */
function ownerOf(all: ObjectSet, namespace: string, claim: string): Claimant | undefined {
  const [owner] = claimOwners(all).get(claimKey(namespace, CLAIM_NAME.exec(claim)?.[1] ?? '')) ?? [];
  return owner && ofTemplate(owner.set, owner.set.claims[owner.index], owner.claim);
}

/** Whether an unreserved volume's StorageClass provisions dynamically, so that no PVC depends on this volume. */
function isProvisioned(volume: Json, all: ObjectSet): boolean {
  const provisioner = text(all.find('StorageClass', '', storageClassOf(volume) ?? '')?.provisioner);
  return provisioner !== undefined && provisioner !== 'kubernetes.io/no-provisioner' && !map(volume.spec).claimRef;
}

interface VolumeMismatch {
  readonly path: FieldPath;
  readonly has: string;
  readonly asked: string;
  readonly fix: string;
  readonly correction?: Correction;
}

/** Why a PersistentVolume cannot bind to a PVC; undefined if it can, or if it is not meant for that PVC. */
function faultOf(volume: Json, claim: Json): VolumeMismatch | undefined {
  const [has, asks] = [map(volume.spec), map(claim.spec)];
  // A PVC that selects volumes by label or by name is not meant for any other volume.
  if (asks.selector && !selects(map(asks.selector), map(map(volume.metadata).labels))) return undefined;
  if (asks.volumeName && asks.volumeName !== map(volume.metadata).name) return undefined;
  const [size, wanted] = [map(has.capacity).storage, map(map(asks.resources).requests).storage];
  if ((parseQuantity(size) ?? Infinity) < (parseQuantity(wanted) ?? 0)) {
    return {
      path: ['spec', 'capacity', 'storage'],
      has: `has ${shown(size)}`,
      asked: shown(wanted),
      fix: `give the volume a capacity of at least ${String(wanted)}`,
    };
  }
  const closed = list(asks.accessModes).find((mode) => !list(has.accessModes).includes(mode));
  if (closed !== undefined) {
    return {
      path: ['spec', 'accessModes'],
      has: `has accessModes ${shown(has.accessModes)}`,
      asked: shown(closed),
      fix: `add ${closed} to its accessModes`,
    };
  }
  const [mode, other] = [has.volumeMode ?? 'Filesystem', asks.volumeMode ?? 'Filesystem'];
  return mode === other
    ? undefined
    : {
        path: ['spec', 'volumeMode'],
        has: `has volumeMode ${mode}`,
        asked: other,
        fix: `write volumeMode: ${other}`,
        correction: { set: { volumeMode: other } },
      };
}
