import { essentials, omit } from './essentials';
import { PatchOperation, patchesBetween } from './patches';
import { keyOf, titleOf } from './selection';
import { compare } from '../diff/pipeline/compare';
import { IGNORE_ANNOTATION, OUTLIVES_APP, REPLICAS_ANNOTATION } from '../model/identity/labels';
import { SYNC_OPTIONS } from '../model/identity/sync-options';
import { hasTwinPorts } from '../model/objects/network/twin-ports';
import { keptByDefault } from '../model/objects/storage/keep-annotations';
import { Json, formatPath, map } from '../model/values/json';
import { withServerSideApplyIfNeeded } from '../workload/stages/server-side-apply';
import { compact } from '../workload/values/compact';

/** The patches that make a rendered object equivalent to the original, ignoring this library's own annotations. */
export function missingFrom(rendered: Json, original: Json): PatchOperation[] {
  return patchesBetween(comparable(rendered), comparable(withAddedAnnotations(rendered, original)));
}

function withAddedAnnotations(rendered: Json, original: Json): Json {
  if (becomesKept(rendered, original)) return keptByDefault(original);
  return becomesServerSide(rendered, original) ? withServerSideApplyIfNeeded(original, false) : original;
}

/** Whether a workload has told Argo CD to apply an object server-side, because it has twin ports. */
export function becomesServerSide(rendered: Json, original: Json): boolean {
  if (!hasTwinPorts(original)) return false;
  const [before, after] = [original, rendered].map((object) => object?.metadata.annotations?.[SYNC_OPTIONS]);
  return before !== after;
}

/** Whether the program has added the annotations that keep a Namespace or a mounted PVC from being pruned. */
export function becomesKept(rendered: Json, original: Json): boolean {
  if (original.kind !== 'Namespace' && original.kind !== 'PersistentVolumeClaim') return false;
  const [before, after] = [original, rendered].map(({ metadata }) => map(metadata.annotations));
  return Object.keys(OUTLIVES_APP).some((key) => before[key] !== after[key]);
}

/**
 * Lists how applying the rendered manifests would change the original objects; empty if it would not. Runs `diff` first
 * and then compares every field, because `diff` covers only a few kinds. Values are not printed, because they may be
 * passwords.
 */
export function differencesFromOriginals(
  originals: readonly Json[],
  rendered: readonly Json[],
  minor: number,
): string[] {
  const effects = compare(originals, rendered, { minor }).changes.filter(
    ({ effect }) => effect !== 'none' && effect !== 'in-place',
  );
  const lines = effects.map(
    ({ kind, namespace, name, path, effect }) =>
      `${titleOf({ kind, metadata: { namespace, name } })}: ${path}: the generated code would change this field (${effect})`,
  );
  if (lines.length > 0) return lines;

  const unmatched = new Map(rendered.map((object) => [keyOf(object), object]));
  for (const original of originals) {
    const twin = unmatched.get(keyOf(original));
    unmatched.delete(keyOf(original));
    if (twin === undefined) {
      lines.push(`${titleOf(original)}: the generated code would lose this object`);
    } else {
      lines.push(
        ...missingFrom(twin, original).map(
          ({ path }) => `${titleOf(original)}: ${formatPath(path)}: the generated code would change or lose this field`,
        ),
      );
    }
  }
  return [
    ...lines,
    ...[...unmatched.values()].map((object) => `${titleOf(object)}: the generated code would add this object`),
  ];
}

function comparable(object: Json): Json {
  const { metadata, ...rest } = essentials(object);
  return {
    ...rest,
    metadata: compact({
      ...metadata,
      annotations: omit(metadata.annotations, [IGNORE_ANNOTATION, REPLICAS_ANNOTATION]),
    }),
  };
}
