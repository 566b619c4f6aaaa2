import { replacedByClass } from './copy-advice';
import { isSame } from './differences';
import { filledIn } from './filled-in';
import { isLive } from './kept';
import { Pair, Pairs, kindOf } from './pairs';
import { subject } from '../checker/reports/report';
import { APP_COMPONENT, BIND_BACKUP_COMPONENT } from '../identity/labels';
import { namespaceOf } from '../rules/objects/object-set';
import type { Json } from '../rules/rule';
import { isMap } from '../rules/values/json';
import { COPYING_PAGE } from '../software/copying';

export interface Notices {
  readonly lines: readonly string[];
  /** Kinds that were not fetched from the cluster, so that their objects in the new rendering cannot be compared. */
  readonly unfetchedKinds: ReadonlySet<string>;
}

/** Fewer that are missing may well have been removed. */
const MANY = 3;

/**
 * What is to be known before the changes are believed.
 *
 * @param inUse ConfigMaps and Secrets of the new rendering that a set reads
 */
export function notices(
  { pairs, others, repeatedBefore }: Pairs,
  live: boolean,
  inUse: ReadonlySet<Json> = new Set(),
): Notices {
  const [old, next] = [pairs.filter((pair) => pair.old !== undefined), pairs.filter((pair) => pair.next !== undefined)];
  const both = old.filter((pair) => pair.next !== undefined).length;
  const known = new Set(old.map((pair) => pair.old.kind));
  const unfetchedKinds = new Set(
    live ? next.map((pair): string => pair.next.kind).filter((kind) => !known.has(kind) && kind !== 'Deployment') : [],
  );
  const lines: string[] = [];
  if (!live && isPart(both, old.length)) lines.push(part('new', 'old', both, old.length, 'removed'));
  if (!live && isPart(both, next.length)) lines.push(part('old', 'new', both, next.length, 'new'));
  if (unfetchedKinds.size > 0) {
    lines.push(
      `the old objects are from a cluster, and hold no ${[...unfetchedKinds].sort().join(', no ')}: those of the new rendering are not compared`,
    );
  }
  if (repeatedBefore.length > 0) {
    lines.push(
      `the old rendering holds ${[...new Set(repeatedBefore.map(nameOf))].sort().join(', ')} twice: the last one was applied last, and is compared`,
    );
  }
  const replaced = replacedByClass(pairs, live).map(nameOf).sort();
  if (replaced.length > 0) {
    lines.push(
      `a server class takes the place of ${replaced.join(', ')}: to bring the data along, keep the old server running and copy it by the steps in ${COPYING_PAGE}`,
    );
  }
  const differing = others.filter((pair) => differs(pair, live) && !bindsBackup(pair.next ?? pair.old));
  const namesOf = (isUsed: boolean) =>
    differing
      .filter((pair) => inUse.has(pair.next) === isUsed)
      .map((pair) => nameOf(pair.next ?? pair.old))
      .sort();
  const [read, unread] = [namesOf(true), namesOf(false)];
  if (read.length > 0) {
    lines.push(`changed, and compared only for data directories and stored settings: ${read.join(', ')}`);
  }
  if (unread.length > 0) {
    lines.push(`not compared, though ${unread.length === 1 ? 'it differs' : 'they differ'}: ${unread.join(', ')}`);
  }
  return { lines, unfetchedKinds };
}

/** The Job of a server class that gets the PVC of its backups bound. It touches no data, and another one takes its place with each new image. */
function bindsBackup({ kind, spec }: Json): boolean {
  return kind === 'Job' && spec?.template?.metadata?.labels?.[APP_COMPONENT] === BIND_BACKUP_COMPONENT;
}

function isPart(both: number, all: number): boolean {
  return all - both >= MANY && both * 2 < all;
}

function part(lacking: string, whole: string, both: number, all: number, change: string): string {
  return `the ${lacking} rendering holds ${both} of the ${all} objects of the ${whole} one: if it is incomplete, the others only seem to be ${change}`;
}

function nameOf(object: Json): string {
  return subject({ kind: kindOf(object), namespace: namespaceOf(object), name: String(object.metadata.name) });
}

/** Of what is in a cluster and is not rendered nothing is known: it may be anybody's. */
function differs({ old, next }: Pair, live: boolean): boolean {
  if (old === undefined || next === undefined) return !live;
  if (isSame(old, next)) return false;
  return isLive(old) ? !holds(filledIn(old), filledIn(next)) : !isSame(filledIn(old), filledIn(next));
}

/** Whether a live object has all that is declared: what it has beside that may be defaults. */
function holds(live: Json, declared: Json): boolean {
  if (Array.isArray(declared)) {
    return Array.isArray(live) && live.length === declared.length && declared.every((item, i) => holds(live[i], item));
  }
  if (!isMap(declared)) return isSame(live, declared);
  return isMap(live)
    ? Object.keys(declared).every((key) => holds(live[key], declared[key]))
    : Object.keys(declared).length === 0;
}
