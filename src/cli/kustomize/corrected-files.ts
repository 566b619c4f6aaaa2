// A kustomization file with a syntax error does not say which files it lists. That must not stop the change that corrects it.
import type { Both, DiffSide } from './changed-files';
import { valuesOf } from '../../check/engine/kustomize/documents';
import { baseName } from '../../check/engine/kustomize/file-tree';
import { FILE_NAMES, isKustomizationFile } from '../../check/engine/kustomize/kustomization';
import { type UnrenderedChange, repairOf } from '../../diff/builds/unrendered-changes';

/** Uses each corrected kustomization file for the old manifests too, so that the files it lists can be compared. */
export function useCorrectedFiles([before, after]: Both<DiffSide>): UnrenderedChange[] {
  const invalid = before.texts.sources.filter(
    ({ file, text }) => FILE_NAMES.includes(baseName(file)) && valuesOf(text) === undefined,
  );
  if (invalid.length === 0) return [];
  const valid = new Map(after.texts.sources.filter(isKustomizationFile).map((each) => [after.keyOf(each.file), each]));
  return invalid.flatMap((source): UnrenderedChange[] => {
    const corrected = valid.get(before.keyOf(source.file));
    if (corrected === undefined) return [];
    before.texts.replace(source, corrected.text);
    return [repairOf(corrected.file)];
  });
}
