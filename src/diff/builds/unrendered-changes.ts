import { uniqueBy } from '../../model/values/collections';
import type { Topic } from '../changes/change';
import { describedField } from '../changes/field';
import type { ComparedTexts } from '../reports/compared-texts';
import type { ReportEntry } from '../reports/entry';

/** A changed file whose effect is not known, because its kustomization, chart or encryption was not rendered, or its old content cannot be read. */
export interface UnrenderedChange {
  readonly kind: 'Kustomization' | 'Chart' | 'Encrypted file' | 'Filtered file' | 'Submodule' | 'Repaired file';
  /** The directory of the kustomization, the chart or the submodule, or else the file itself. */
  readonly name: string;
  readonly file: string;
  readonly change: 'added' | 'changed' | 'removed';
}

const RISKS: Readonly<Record<UnrenderedChange['kind'], string>> = {
  'Kustomization': 'the kustomization was not built',
  'Chart': 'diff does not render charts',
  'Encrypted file': 'diff does not decrypt files',
  'Filtered file': 'diff does not run the Git filter that would restore the old content',
  'Submodule': 'the old commit of the submodule is not available',
  'Repaired file': 'what was invalid in the old version was not compared',
};

/** A changed file that is listed for review. It is only named, so that no value needs to be hidden. */
export interface FileToReview extends UnrenderedChange {
  readonly topic: Topic;
  readonly risk: string;
}

/** @param next undefined if the invalid file is deleted */
export function repairOf(old: string, next?: string): UnrenderedChange {
  const file = next ?? old;
  return { kind: 'Repaired file', name: file, file, change: next === undefined ? 'removed' : 'changed' };
}

/** Lists each file once, with the first reason why it was not compared. */
export function unrenderedToReview(changes: readonly UnrenderedChange[]): FileToReview[] {
  return uniqueBy(changes, ({ file }) => file).map((each) => ({
    ...each,
    topic: 'unrendered',
    risk: `${RISKS[each.kind]}, so the effect on the pods and their data is not known`,
  }));
}

export function withFilesToReview(compared: ComparedTexts, changes: readonly FileToReview[]): ComparedTexts {
  const entryOf = (each: FileToReview): ReportEntry => ({
    owner: { kind: each.kind, namespace: '', name: each.name },
    level: 'review',
    topic: each.topic,
    rows: [{ location: () => ({}), field: describedField(each.file), values: each.change, lines: [] }],
    message: each.risk,
  });
  const notJudged = changes.map((each) => ({
    namespace: '',
    name: each.name,
    topic: each.topic,
    field: each.file,
    message: `is ${each.change}; ${each.risk}`,
  }));
  return {
    ...compared,
    notJudged: [...compared.notJudged, ...notJudged],
    entries: () => [...compared.entries(), ...changes.map(entryOf)],
  };
}
