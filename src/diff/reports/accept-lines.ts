// The end of a report, which says how to accept its hazards and rejections.
import { type EntryOwner, type ReportEntry, titleWithCopy } from './entry';
import type { ReportPart } from './parts';
import { append } from '../../model/values/collections';

export const SETTINGS = 'acceptedHazards in .cdk8s-stateful.yaml';

const HOW_TO_ACCEPT = 'If you have made a hazard safe, accept it: copy its line from below, and fill in your reason.';
const HOW_TO_CONFIRM =
  'If you are undoing a change that the API server has rejected, the cluster may never have had the old value. Check what it has:';
const HOW_TO_ACCEPT_REJECTION =
  'If it already has the new value, accept the rejection: copy its line from below, and fill in your reason.';

/** The lines that the user copies, and where to put them. */
interface AcceptLines {
  /** The object to annotate with the lines; undefined if they belong in the settings file. */
  readonly object?: EntryOwner;
  readonly lines: readonly string[];
}

/** How to accept either the hazards or the rejections. */
export interface AcceptSection {
  /** The commands to run first, after a sentence that says why. */
  readonly check?: { readonly sentence: string; readonly commands: readonly string[] };
  readonly sentence: string;
  readonly groups: readonly AcceptLines[];
  readonly alternative?: string;
}

/** @param all the entries of all objects, because a part stands for every object that has the same rejections */
export function acceptSectionsOf(parts: readonly ReportPart[], all: readonly ReportEntry[]): AcceptSection[] {
  const hazards = parts.flatMap(({ entries }) => entries).filter(({ level, accept }) => level === 'hazard' && accept);
  const rejections = all.filter(({ level, accept }) => level === 'rejected' && accept);
  const commands = [...new Set(rejections.flatMap(({ accept }) => accept!.confirm ?? []))];
  const sections: AcceptSection[] = [
    { sentence: HOW_TO_ACCEPT, ...linesOf(hazards) },
    { check: { sentence: HOW_TO_CONFIRM, commands }, sentence: HOW_TO_ACCEPT_REJECTION, ...linesOf(rejections) },
  ];
  return sections.filter(({ groups }) => groups.length > 0);
}

/** For each entry the line that accepts it: an annotation, or an entry in the settings if its object is removed. */
function linesOf(entries: readonly ReportEntry[]): Pick<AcceptSection, 'groups' | 'alternative'> {
  const byObject = new Map<string, string[]>();
  const objects = new Map(entries.map(({ accept }) => [titleWithCopy(accept!.object), accept!.object]));
  for (const { accept, ruleId } of entries) {
    const line = accept!.annotation ?? accept!.setting!;
    // The hazard id of a new `check` finding does not contain the rule's name, so add the name as a YAML comment.
    const labelled = line.includes(`${ruleId}-`) ? line : `${line} # ${ruleId}`;
    append(byObject, accept!.annotation === undefined ? '' : titleWithCopy(accept!.object), labelled);
  }
  // List the annotations last, because the `alternative` sentence that follows them refers to them.
  const sorted = [...byObject].sort(([a], [b]) => Number(a !== '') - Number(b !== ''));
  const groups = sorted.map(([title, lines]) => ({ object: objects.get(title), lines: [...new Set(lines)] }));
  const annotations = entries.filter(({ accept }) => accept!.annotation !== undefined);
  const onlyAnnotations = new Set(annotations.filter(({ accept }) => !accept!.setting).map(({ ruleId }) => ruleId));
  if (annotations.every(({ accept }) => !accept!.setting)) return { groups };
  const exception = onlyAnnotations.size === 0 ? '' : `, except for ${[...onlyAnnotations].join(', ')}`;
  return { groups, alternative: `You can also put the part after the slash under ${SETTINGS}${exception}.` };
}
