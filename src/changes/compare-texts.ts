import type { Change } from './change';
import { compare } from './compare';
import type { Comparison } from './comparison';
import { FieldName, fieldName } from './reports/field-name';
import { changeWithoutSecrets, changesSecret, remarksWithoutSecrets } from './reports/without-secrets';
import { reviewKustomizations } from './review/kustomize';
import { Loaded } from '../checker/load';
import { Places } from '../checker/place';
import type { Settings } from '../checker/settings';
import type { Texts } from '../checker/texts';
import type { Finding } from '../rules/finding';
import type { Json } from '../rules/rule';
import { Secrets } from '../secrets';

/** The number of pods that Kubernetes is made for. */
export const PODS_OF_A_CLUSTER = 150_000;

/** A change with its position: in the new rendering, or in the old one for a removal. */
export interface PlacedChange extends Change, Pick<Finding, 'file' | 'line' | 'column'> {}

export interface ChangedField extends FieldName {
  /** Whether the two values differ in something that is hidden. */
  readonly secretChanges: boolean;
}

export interface ComparedTexts extends Pick<Comparison, 'forecasts' | 'sets' | 'notices' | 'notJudged' | 'procedures'> {
  readonly changes: readonly PlacedChange[];
  readonly setOf: (change: PlacedChange) => ReturnType<Comparison['setOf']>;
  readonly fieldOf: (change: PlacedChange) => ChangedField;
}

export interface Rendering extends Pick<Texts, 'loaded'>, Partial<Pick<Texts, 'sources'>> {
  /** Objects without a source text; undefined if all were read from files. */
  readonly bare?: readonly Json[];
}

/** What each change between the objects of two renderings does, with its place and without secrets. */
export function compareTexts(before: Rendering, after: Rendering, minor: number, settings?: Settings): ComparedTexts {
  const objects = ({ loaded, bare = [] }: Rendering) => [...loaded.map(({ object }) => object), ...bare];
  refuseHugeSets('old', objects(before));
  refuseHugeSets('new', objects(after));
  const places = new Places();
  const origins = new Map<Json, Loaded>([...before.loaded, ...after.loaded].map((loaded) => [loaded.object, loaded]));
  // What came through stdin, or was given by a program, is in no file that could be applied.
  const fileOf = (object: Json) =>
    after.bare === undefined ? origins.get(object)?.source.file.replace(/^-$/, '') || undefined : undefined;
  const { changes, placeOf, setOf, ...rest } = compare(objects(before), objects(after), { minor, fileOf, settings });
  const changed = new Map<PlacedChange, Change>();
  const fields = new Map<PlacedChange, ChangedField>();
  const secrets = new Secrets([...objects(before), ...objects(after)]);
  const placed = changes.map((change): PlacedChange => {
    const field = placeOf(change)!;
    const loaded = origins.get(field.object);
    const place = loaded && { file: loaded.source.file, ...places.ofField(loaded, field.path) };
    const found: PlacedChange = { ...changeWithoutSecrets(change, field, secrets), ...place };
    changed.set(found, change);
    fields.set(found, { ...fieldName(field, found), secretChanges: changesSecret(change, field) });
    return found;
  });
  const ofKustomize = reviewKustomizations(before.sources ?? [], after.sources ?? [], after.loaded);
  return {
    ...rest,
    ...remarksWithoutSecrets({ ...rest, notJudged: [...rest.notJudged, ...ofKustomize] }, secrets),
    changes: placed,
    setOf: (change) => setOf(changed.get(change)!),
    fieldOf: (change) => fields.get(change) ?? { name: change.path, isImage: false, secretChanges: false },
  };
}

/** A comparison lists every pod, and the API admits more replicas than fit into memory. */
function refuseHugeSets(which: string, objects: readonly Json[]): void {
  const huge = objects.find(
    ({ kind, spec }) =>
      kind === 'StatefulSet' && typeof spec?.replicas !== 'object' && spec?.replicas > PODS_OF_A_CLUSTER,
  );
  if (huge === undefined) return;
  throw new Error(
    `StatefulSet ${JSON.stringify(huge.metadata?.name ?? '')} has ${Number(huge.spec.replicas)} replicas in the ` +
      `${which} manifests, but a cluster runs at most ${PODS_OF_A_CLUSTER} pods; write a smaller number`,
  );
}
