// Flux fills in a name such as `${APP}` after the build, so it may well be the name that the PVC had before.
import type { VariableNumber } from './numbers';
import type { Pair } from './pairs';
import { type FieldPath, type Json, list, valueAt } from '../../model/values/json';
import { hasFluxVariable } from '../../model/values/placeholders';

const VOLUMES = ['spec', 'template', 'spec', 'volumes'];

/** Pairs a removed PVC with an added one, if only these two have that namespace and spec, and their names may be equal. */
export function claimsWithVariableNames(pairs: readonly Pair[]): Pair[] {
  const unpaired = pairs.filter(({ old, next }) => !(old && next) && (old ?? next).kind === 'PersistentVolumeClaim');
  const alike = Map.groupBy(unpaired, ({ old, next = old }) => JSON.stringify([next.metadata.namespace, next.spec]));
  const twos = [...alike.values()].filter(({ length }) => length === 2);
  const joined = twos.map(([one, other]) => ({ old: one.old ?? other.old, next: one.next ?? other.next }));
  return joined.filter(({ old, next }) => old && next && variableClaimNamesOf(old, next).length > 0);
}

/** The name of a PVC, or those in the volumes of a workload, if they have a variable on only one side. */
export function variableClaimNamesOf(old: Json, next: Json): VariableNumber[] {
  const inVolumes = list(valueAt(next, VOLUMES)).map((_, i) => [...VOLUMES, i, 'persistentVolumeClaim', 'claimName']);
  const paths: FieldPath[] = next.kind === 'PersistentVolumeClaim' ? [['metadata', 'name']] : inVolumes;
  return paths.flatMap((path): VariableNumber[] => {
    const [from, to] = [old, next].map((object) => String(valueAt(object, path) ?? ''));
    const [pattern, name] = hasFluxVariable(from) ? [from, to] : [to, from];
    if (!hasFluxVariable(pattern) || hasFluxVariable(name) || name === '') return [];
    const fits = name.startsWith(pattern.split('$')[0]) && name.endsWith(pattern.split('}').at(-1)!);
    return fits ? [{ path, oldPath: path, from, to, reading: 'unknown', compared: [name, name] }] : [];
  });
}
