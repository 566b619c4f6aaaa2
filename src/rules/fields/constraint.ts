import type { Shape } from './shape';
import type { SetView } from '../../model/objects/set-view';
import type { Correction } from '../../model/values/correction';
import type { FieldPath, Json } from '../../model/values/json';
import type { Message } from '../../text/message';

/** Where a value is in its manifest. */
export interface FieldContext {
  readonly object: Json;
  readonly path: FieldPath;
  /** Name of the field; for an entry of a list, that of the list. */
  readonly key: string;
  /** The object or list that holds the value. */
  readonly parent: Json;
  /** The StatefulSet that the object is or belongs to. */
  readonly set: SetView | undefined;
}

/** What is wrong with a value. */
export interface Fault {
  /** @default - the field of the row itself */
  readonly path?: FieldPath;
  readonly message: Message;
  /** What breaks; it follows the message after a semicolon. @default - that of the row */
  readonly effect?: string;
  readonly fix: string;
  readonly correction?: Correction;
  /** @default - that of the rule */
  readonly severity?: 'error' | 'warning';
  /** Whether the API server rejects the object at apply: always, never or `since(34)`. @default - that of the rule */
  readonly rejected?: boolean | ((minor: number) => boolean);
}

/** Computed from a value, its place and the minor version of Kubernetes. */
export type OfValue<T> = (value: Json, at: FieldContext, minor: number) => T;

interface ConstraintRow extends Pick<Fault, 'effect' | 'severity' | 'rejected'> {
  /** The kind, then the path: `Service.spec.ports[].{port,nodePort}`. `[]` is each entry of a list, braces hold alternatives. */
  readonly field: string;
  /** The first minor version that the row holds for. @default - all */
  readonly since?: number;
  /** Limits the row to some places. It is only asked about values that fail, so it may be slow. */
  readonly when?: (at: FieldContext, minor: number) => boolean;
  /** Whether the row also gets values of the wrong type, to explain them better than `field-types` does. */
  readonly anyType?: boolean;
  /** Whether the field must be set: `true` where its parent is, `always` even where that is not. */
  readonly required?: true | 'always';
}

/** A predicate over one value. */
export interface ValueRow extends ConstraintRow {
  /** Is not asked about a field that is absent or null. */
  readonly accepts: OfValue<boolean>;
  /** @default - `<field> is <value>` */
  readonly message?: Message | OfValue<Message>;
  readonly fix: string | OfValue<string>;
  readonly correction?: Correction | OfValue<Correction | undefined>;
}

/** For a value that can be wrong in several ways or places, such as a map of labels. The types of its parts are not yet checked. */
export interface FaultsRow extends ConstraintRow {
  readonly faults: OfValue<readonly Fault[]>;
}

/** One thing that Kubernetes demands of one field. */
export type Constraint = ValueRow | FaultsRow;

/** Stands for every entry of a list. */
export const EACH = '[]';

/** Rows by the path of their field, so that one walk over a manifest meets them all. */
export class ConstraintTree {
  public readonly rows: Constraint[] = [];
  public readonly fields = new Map<string, ConstraintTree>();
  /** Fields that are visited even where they are absent. */
  public readonly required = new Set<string>();

  /** Throws unless the API has a field at the path. */
  public add(row: Constraint, [key, ...rest]: readonly string[], shape: Shape): void {
    if (key === undefined) {
      this.rows.push(row);
      return;
    }
    const below = shapeBelow(shape, key);
    if (!below) throw new Error(`${row.field}: the API has no ${key} there`);
    if (row.required === 'always' ? !rest.includes(EACH) : row.required && rest.length === 0) this.required.add(key);
    const tree = this.fields.get(key) ?? new ConstraintTree();
    this.fields.set(key, tree);
    tree.add(row, rest, below);
  }
}

/** Expands the `field` of a row into its paths, each with the kind first. */
export function pathsOf(field: string): string[][] {
  const braces = /\{([^{}]*)\}/.exec(field);
  if (!braces) return [field.replaceAll(EACH, `.${EACH}`).split('.')];
  return braces[1].split(',').flatMap((each) => pathsOf(field.replace(braces[0], each)));
}

function shapeBelow(shape: Shape, key: string): Shape | undefined {
  if (shape.type === 'struct') return shape.fields[key];
  return shape.type === 'list' && key === EACH ? shape.of : undefined;
}
