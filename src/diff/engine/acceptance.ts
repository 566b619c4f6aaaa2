import type { Change, FieldChange } from './change';
import { nameOf } from './object-names';
import { stableUuid } from '../../model/identity/stable-id';
import { namespaceOf } from '../../model/objects/object-set';
import { map, text } from '../../model/values/json';
import type { Json } from '../../rules/rule';

const PREFIX = 'accept.cdk8s-stateful.dev/';
const PLACEHOLDER = '<reason>';

/** The hazards that somebody has accepted, by an annotation in the new rendering or in the settings. */
export class Acceptances {
  private readonly annotated: ReadonlyMap<string, string>;
  /** What the old rendering has too was written for an earlier change. */
  private readonly earlier: ReadonlyMap<string, string>;
  private readonly used = new Set<string>();
  private readonly remarks = new Set<string>();

  constructor(
    before: readonly Json[],
    after: readonly Json[],
    private readonly settings: ReadonlyMap<string, string> = new Map(),
  ) {
    this.earlier = annotationsOf(before);
    this.annotated = annotationsOf(after);
  }

  /** The reason for a hazard, or else the lines that would accept it. */
  of(object: Json, fieldChange: FieldChange, isRendered: boolean): Pick<Change, 'accept' | 'accepted'> {
    const { what, values } = fieldChange.identity ?? identityOf(fieldChange);
    // Users keep these ids, so what goes into them must not change.
    const id = `${fieldChange.ruleId}-${stableUuid(JSON.stringify([object.kind, namespaceOf(object), nameOf(object), what, values])).slice(0, 8)}`;
    this.used.add(id);
    const isForEarlierChange = this.annotated.has(id) && this.annotated.get(id) === this.earlier.get(id);
    const reasons = [isForEarlierChange ? undefined : this.annotated.get(id), values && this.settings.get(id)];
    const accepted = reasons.find((reason) => reason && reason !== PLACEHOLDER);
    if (accepted) return { accepted };
    if (isForEarlierChange) {
      this.remarks.add(
        `the annotation for ${id} is also in the old manifests, so it accepts an earlier change; write a new reason to accept this one`,
      );
    } else if (reasons.some((reason) => reason !== undefined)) {
      this.remarks.add(`${id} is not accepted, because no reason is given`);
    } else if (this.settings.has(id)) {
      this.remarks.add(
        `${id} can only be accepted with an annotation, because an entry in acceptedHazards would also accept later changes`,
      );
    }
    const line = `${id}: "${PLACEHOLDER}"`;
    return { accept: { ...(isRendered && { annotation: PREFIX + line }), ...(values && { setting: line }) } };
  }

  /** Acceptances that have no effect. Call it after all hazards. */
  notices(): string[] {
    const added = [...this.annotated.keys()].filter((id) => !this.earlier.has(id));
    const unused = [...added, ...this.settings.keys()].filter((id) => !this.used.has(id));
    return [
      ...this.remarks,
      ...(unused.length > 0
        ? [
            `these accepted hazards do not occur in this change: ${unused.join(', ')}; remove each one once its change has been applied`,
          ]
        : []),
    ];
  }
}

/** Values in a pod template may be secret, and the labels of a selector are one hazard together. */
function identityOf({ path, from, to }: FieldChange): NonNullable<FieldChange['identity']> {
  return path[1] === 'template' || path[1] === 'selector'
    ? { what: path[1] }
    : { what: path.join('.'), values: [from, to] };
}

function annotationsOf(objects: readonly Json[]): Map<string, string> {
  const found = new Map<string, string>();
  for (const object of objects) {
    for (const [key, reason] of Object.entries(map(object.metadata?.annotations))) {
      if (key.startsWith(PREFIX)) found.set(key.slice(PREFIX.length), text(reason)?.trim() ?? '');
    }
  }
  return found;
}
