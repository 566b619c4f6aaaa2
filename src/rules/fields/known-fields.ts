import { enabledSince } from './gated-fields';
import { KNOWN } from './known';
import { isEncrypted } from '../../model/objects/completion/replaced-values';
import type { FieldPath, Json } from '../../model/values/json';
import { distance } from '../../text/distance';

/** A field that the API server of a version does not know. */
export interface UnknownField {
  readonly path: FieldPath;
  /** The minor version that added the field. */
  readonly since?: number;
  /** The minor version that stores the field by default, if that is later than `since`. */
  readonly enabled?: number;
  /** The minor version that removed the field. */
  readonly until?: number;
  /** The field that was probably meant: the same name elsewhere, or a similar name here. */
  readonly meant?: FieldPath;
}

export interface KnownField {
  /** The struct type of the field; undefined for a scalar, or a map with arbitrary keys. */
  readonly type?: string;
  /** The value type, such as `text` or `int32`, if `type` is undefined. See `KNOWN`. */
  readonly value?: string;
  readonly list: boolean;
  readonly since: number;
  readonly until: number;
}
export type FieldsByName = ReadonlyMap<string, KnownField>;

/** A struct that contains a field, directly or indirectly. */
interface EnclosingStruct {
  readonly type: string;
  readonly path: FieldPath;
}

const FIELD = /^(\w+)(?:@(\d+))?(?:<(\d+))?(?:([:=])(\*?)([-\w.]+))?$/;
/** A name counts as a typo of a field if at most one in this many characters differs. */
const WRONG = 3;
/** How many levels down to search for a misplaced field: enough to get from a StatefulSet's spec to a container. */
const DEPTH = 3;
/** Resource names, which are map keys and not fields. */
const QUANTITIES = new Set(['cpu', 'memory', 'storage', 'ephemeral-storage']);

let lines: ReadonlyMap<string, string> | undefined;
const types = new Map<string, FieldsByName>();

/** The fields of a type, parsed on first use. A kind is named with its apiVersion, as in `apps/v1/StatefulSet`. */
export function fieldsOf(type: string): FieldsByName | undefined {
  const known = types.get(type);
  if (known) return known;
  lines ??= new Map(
    KNOWN.trim()
      .split('\n')
      .map((line) => [line.slice(0, line.indexOf(' ')), line]),
  );
  const line = lines.get(type);
  if (line === undefined) return undefined;
  const fields = new Map(
    line
      .split(' ')
      .slice(1)
      .map((word) => {
        const [, name, since = '0', until = 'Infinity', sign, list, of] = FIELD.exec(word)!;
        return [
          name,
          {
            ...(sign === '=' ? { value: of } : { type: of }),
            list: list === '*',
            since: Number(since),
            until: Number(until),
          },
        ];
      }),
  );
  types.set(type, fields);
  return fields;
}

let fieldNames: ReadonlySet<string> | undefined;

/** The names of the fields of all types. */
export function allFieldNames(): ReadonlySet<string> {
  return (fieldNames ??= new Set([...QUANTITIES, ...KNOWN.match(/(?<= )\w+/g)!]));
}

let kinds: readonly string[] | undefined;

/** The type of an object, or that of another version of its kind. Undefined if the kind is not in `KNOWN`. */
export function typeOfKind(apiVersion: unknown, kind: unknown): string | undefined {
  kinds ??= KNOWN.match(/^\S+\/\w+/gm)!;
  const versions = kinds.filter((type) => type.endsWith(`/${String(kind)}`));
  return versions.find((type) => type === `${String(apiVersion)}/${String(kind)}`) ?? versions[0];
}

const isKnownIn = (field: KnownField, minor: number) => minor >= field.since && minor < field.until;
const dependsOnVersion = (field: KnownField) => field.since > 0 || field.until < Infinity;

/** `minor` is read only where it matters, because the runner repeats a rule that reads it for other versions. */
interface Version {
  readonly minor: number;
}

/** The fields of an object that this Kubernetes version does not know. Empty if the kind is not in `KNOWN`. */
export function unknownFields(object: Json, target: Version): UnknownField[] {
  const type = `${String(object?.apiVersion)}/${String(object?.kind)}`;
  const fields = fieldsOf(type);
  if (!fields) return [];
  const walk = new UnknownFieldSearch(target);
  walk.struct(object, type, fields);
  return isEncrypted(object) ? walk.found.filter(({ path }) => path[0] !== 'sops') : walk.found;
}

/** Walks an object to find unknown fields. They are rare, so the path is mutated in place and copied only for a hit. */
class UnknownFieldSearch {
  public readonly found: UnknownField[] = [];
  private readonly path: Array<string | number> = [];
  /** The stack of enclosing struct types; `lengths` has the length of the path to each. */
  private readonly types: string[] = [];
  private readonly lengths: number[] = [];

  public constructor(private readonly target: Version) {}

  public struct(value: any, type: string, fields: FieldsByName): void {
    this.types.push(type);
    this.lengths.push(this.path.length);
    for (const name of Object.keys(value)) {
      const field = fields.get(name);
      if (field === undefined || (dependsOnVersion(field) && !isKnownIn(field, this.target.minor))) {
        this.found.push(unknown(name, field, this.steps(), this.target.minor));
      } else if (field.type !== undefined) {
        this.held(value[name], name, field);
      }
    }
    this.types.pop();
    this.lengths.pop();
  }

  /** Descends into the value of a field, unless the value has the wrong type. */
  private held(value: any, key: string, { type, list }: KnownField): void {
    if (value === null || typeof value !== 'object' || Array.isArray(value) !== list) return;
    const fields = fieldsOf(type!)!;
    this.path.push(key);
    if (!list) this.struct(value, type!, fields);
    else for (let i = 0; i < value.length; i++) this.item(value[i], i, type!, fields);
    this.path.pop();
  }

  private item(value: any, index: number, type: string, fields: FieldsByName): void {
    if (!isStruct(value)) return;
    this.path.push(index);
    this.struct(value, type, fields);
    this.path.pop();
  }

  private steps(): EnclosingStruct[] {
    return this.types.map((type, i) => ({ type, path: this.path.slice(0, this.lengths[i]) }));
  }
}

function isStruct(value: unknown): boolean {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

function unknown(
  name: string,
  field: KnownField | undefined,
  steps: readonly EnclosingStruct[],
  minor: number,
): UnknownField {
  const path = [...steps[steps.length - 1].path, name];
  if (field === undefined) {
    return { path, meant: elsewhere(name, steps, minor) ?? similarFieldOfStruct(name, steps[steps.length - 1], minor) };
  }
  if (minor >= field.since) return { path, until: field.until };
  const enabled = enabledSince(steps[steps.length - 1].type, name);
  return { path, since: field.since, ...(enabled > field.since && { enabled }) };
}

/** Finds where a misplaced field belongs, by searching the enclosing structs and their children, nearest first. */
function elsewhere(name: string, steps: readonly EnclosingStruct[], minor: number): FieldPath | undefined {
  const seen = new Set<string>();
  let level = [...steps].reverse();
  for (let depth = 0; depth <= DEPTH; depth++) {
    const found = level.find(({ type }) => {
      const field = fieldsOf(type)?.get(name);
      return field && isKnownIn(field, minor);
    });
    if (found) return [...found.path, name];
    const withRequests =
      depth <= 1 && QUANTITIES.has(name) ? level.find(({ type }) => fieldsOf(type)?.has('requests')) : undefined;
    if (withRequests) return [...withRequests.path, 'requests', name];
    for (const { type } of level) seen.add(type);
    level = [false, true]
      .flatMap((list) => level.flatMap((step) => inside(step, list)))
      .filter(({ type }) => !seen.has(type));
  }
  return undefined;
}

/** The child structs of a struct or, with `ofLists`, the first entry of each of its lists of structs. */
function inside({ type: holder, path }: EnclosingStruct, ofLists: boolean): EnclosingStruct[] {
  const first = ofLists ? [0] : [];
  return [...fieldsOf(holder)!].flatMap(([key, { type, list }]) =>
    type === undefined || list !== ofLists ? [] : [{ type, path: [...path, key, ...first] }],
  );
}

/** Finds a similarly named field of the same struct: a near spelling, or `updateStrategy` for `strategy`. */
function similarFieldOfStruct(name: string, { type, path }: EnclosingStruct, minor: number): FieldPath | undefined {
  let best: string | undefined;
  let least = Math.max(1, Math.floor(name.length / WRONG)) + 1;
  for (const [other, field] of fieldsOf(type)!) {
    if (!isKnownIn(field, minor)) continue;
    const apart = distance(name.toLowerCase(), other.toLowerCase(), least);
    if (apart >= least) continue;
    best = other;
    least = apart;
  }
  best ??= longer(name, type, minor);
  return best === undefined ? undefined : [...path, best];
}

function longer(name: string, type: string, minor: number): string | undefined {
  const found = [...fieldsOf(type)!].filter(
    ([other, field]) => isKnownIn(field, minor) && other.endsWith(name.slice(0, 1).toUpperCase() + name.slice(1)),
  );
  return found.length === 1 ? found[0][0] : undefined;
}
