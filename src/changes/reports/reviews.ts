import { titleOfSet } from './parts';
import { shortenDigests } from './values';
import { push } from '../../rules/objects/selector-index';
import type { NotJudged } from '../change';

/** Fields of which the same is said. */
export interface ReviewLine {
  readonly fields: string;
  readonly message: string;
}

/** What is to be reviewed in some StatefulSets that change in the same way. */
export interface Review {
  readonly titles: readonly string[];
  readonly lines: readonly ReviewLine[];
}

/** Groups what is to be reviewed, so that no sentence is printed twice for one StatefulSet. */
export function reviewsOf(notJudged: readonly NotJudged[]): Review[] {
  const bySet = new Map<string, NotJudged[]>();
  for (const entry of notJudged) push(bySet, titleOfSet(entry), entry);
  const reviews = new Map<string, Review & { readonly titles: string[] }>();
  for (const [title, entries] of bySet) {
    const lines = linesOf(entries);
    const key = JSON.stringify(lines);
    if (!reviews.has(key)) reviews.set(key, { titles: [], lines });
    reviews.get(key)!.titles.push(title);
  }
  return [...reviews.values()];
}

function linesOf(entries: readonly NotJudged[]): ReviewLine[] {
  const fieldsByMessage = new Map<string, string[]>();
  for (const { field, message } of entries) push(fieldsByMessage, message, field);
  return [...fieldsByMessage].map(([message, fields]) => ({
    fields: joined(fields),
    message: shortenDigests(message),
  }));
}

/** `container db, variable A, variable B`: an owner is not repeated. */
function joined(fields: readonly string[]): string {
  const ownerOf = (field: string): string => field.slice(0, field.indexOf(', ') + 1);
  return fields.reduce((text, field, i) => {
    const owner = ownerOf(field);
    const hasSameOwner = owner !== '' && owner === ownerOf(fields[i - 1]);
    return hasSameOwner ? `${text},${field.slice(owner.length)}` : `${text}; ${field}`;
  });
}
