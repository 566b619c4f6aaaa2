import type { Entry } from './parts';
import { valuesOf } from './values';
import type { ComparedTexts, PlacedChange } from '../compare-texts';

/** A line below a message. */
export interface Row extends Pick<PlacedChange, 'file' | 'line' | 'column'> {
  readonly field: string;
  /** Empty where an object comes or goes as a whole. */
  readonly values: string;
}

/** How many keys the line of labels and annotations names. */
const KEYS = 6;

/**
 * The changed fields of an entry: images first, and labels and annotations last in one line, unless they are what is dangerous.
 *
 * @param set the name of the set that the entry is listed under
 */
export function rowsOf({ changes, effect }: Entry, set: string, { fieldOf }: Pick<ComparedTexts, 'fieldOf'>): Row[] {
  const metadata = changes.filter((change) => fieldOf(change).metadataKeys !== undefined);
  const folded = new Set(metadata.length > 1 && effect !== 'hazard' && effect !== 'rejected' ? metadata : []);
  const single = changes
    .filter((change) => !folded.has(change))
    .sort((a, b) => Number(fieldOf(b).isImage) - Number(fieldOf(a).isImage));
  const rows = single.map((change) => {
    const { name, secretChanges } = fieldOf(change);
    return row(
      change,
      [ownerOf(change, set), name].filter(Boolean).join(' ') || change.kind,
      valuesOf(change, secretChanges),
    );
  });
  if (folded.size === 0) return rows;
  const keys = [...new Set(metadata.flatMap((change) => fieldOf(change).metadataKeys ?? []))];
  const more = keys.length > KEYS ? ` and ${keys.length - KEYS} more` : '';
  return [...rows, row(metadata[0], 'labels and annotations', keys.slice(0, KEYS).join(', ') + more)];
}

function row({ file, line, column }: PlacedChange, field: string, values: string): Row {
  return { file, line, column, field, values };
}

/** As much of kind and name as the heading does not say. */
function ownerOf({ kind, name }: PlacedChange, set: string): string {
  if (kind === 'StatefulSet') return '';
  return name === set ? kind : `${kind} ${name}`;
}
