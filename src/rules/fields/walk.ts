import {
  type Constraint,
  type ConstraintTree,
  EACH,
  type Fault,
  type OfValue,
  type FieldContext,
  type ValueRow,
} from './constraint';
import { EMPTY, TYPES, isBytes } from './decoding';
import type { Shape, Struct } from './shape';
import { replacedBeforeApply } from '../../model/objects/completion/replaced-values';
import type { SetView } from '../../model/objects/set-view';
import { type FieldPath, type Json, isMap, isSet, map, stated, valueAt } from '../../model/values/json';

/** A value that does not fit the shape of its field. */
export interface ShapeMismatch {
  readonly path: FieldPath;
  /** Undefined where the field is missing. */
  readonly value: unknown;
  readonly expected: string;
  /** Whether the value has the wrong type, so that the API server cannot decode the object. */
  readonly unreadable: boolean;
}

/** Receives the results of a `Walk`. For each field, constraint faults come before the shape mismatch. */
export interface WalkListener {
  fault(row: Constraint, path: FieldPath, fault: Fault, unreadable: boolean): void;
  mismatch(mismatch: ShapeMismatch): void;
}

/** Validates a value against a shape, and returns all mismatches. */
export function mismatches(value: unknown, shape: Shape, minor: number): ShapeMismatch[] {
  const found: ShapeMismatch[] = [];
  new Walk(value, [minor], { fault: () => undefined, mismatch: (each) => found.push(each) }).visit(value, shape);
  return found;
}

/** One pass over a manifest that checks types, shapes and constraints. Null counts as absent, except in a list. */
export class Walk implements FieldContext {
  /** Nearly every value is valid, so the path changes in place and is only copied for a finding. */
  public readonly path: Array<string | number> = [];
  private unreadable = 0;

  /** @param minors the versions to check, newest first; a check without a `minor` parameter is not repeated for each */
  constructor(
    public readonly object: Json,
    private readonly minors: readonly number[],
    private readonly listener: WalkListener,
    private readonly setOf?: (object: Json) => SetView | undefined,
  ) {}

  public get key(): string {
    return String(this.path.at(typeof this.path.at(-1) === 'number' ? -2 : -1));
  }

  public get parent(): Json {
    return valueAt(this.object, this.path.slice(0, -1)) ?? {};
  }

  public get set(): SetView | undefined {
    return this.setOf?.(this.object);
  }

  public visit(value: Json, shape: Shape, tree?: ConstraintTree): void {
    if (!isSet(value)) return;
    const { type } = shape;
    const { expected, reads } = TYPES[type];
    const readable = reads(value);
    if (tree && tree.rows.length > 0) {
      for (const row of tree.rows) if (readable || row.anyType) this.checkRow(row, value, readable);
    }
    if (this.minors[0] < (shape.since ?? 0)) return;
    if (!readable) {
      this.unreadable++;
      const keys = type === 'bytes' && isMap(value) ? Object.keys(value).filter((each) => !isBytes(value[each])) : [];
      // Only one key is reported, so a placeholder must not take the place of a real mistake.
      const mistakes = keys.filter((key) => replacedBeforeApply(value, [key]) === 'nothing');
      const first = [...mistakes, ...keys].slice(0, 1);
      this.listener.mismatch({ path: [...this.path, ...first], value, expected, unreadable: true });
      return;
    }
    const before = this.unreadable;
    if (type === 'list') this.visitEntries(value, shape.of, tree?.fields.get(EACH));
    else if (type === 'struct') this.visitFields(value, shape, tree);
    // The API server validates nothing that it cannot decode.
    if (shape.allow && this.unreadable === before) this.checkShape(value, shape.allow);
  }

  private visitEntries(entries: readonly Json[], shape: Shape, tree?: ConstraintTree): void {
    for (let i = 0; i < entries.length; i++) {
      this.path.push(i);
      this.visit(entries[i] ?? EMPTY.get(shape.type), shape, tree);
      this.path.pop();
    }
  }

  private visitFields(value: Json, { fields, needs }: Struct, tree?: ConstraintTree): void {
    if (tree && tree.required.size > 0) this.visitAbsent(value, tree, true);
    for (const field of needs) {
      if ((value[field] ?? '') !== '') continue;
      this.path.push(field);
      if (value[field] === '') tree?.fields.get(field)?.rows.forEach((row) => this.checkRow(row, '', true));
      this.listener.mismatch({ path: [...this.path], value: undefined, expected: field, unreadable: false });
      this.path.pop();
    }
    for (const field in value) {
      if (!Object.hasOwn(fields, field) || (value[field] === '' && needs.includes(field))) continue;
      this.path.push(field);
      this.visit(value[field], fields[field], tree?.fields.get(field));
      this.path.pop();
    }
  }

  private visitAbsent(parent: Json, tree: ConstraintTree, parentIsSet: boolean): void {
    for (const field of tree.required) {
      if (isSet(parent[field])) continue;
      const below = tree.fields.get(field)!;
      this.path.push(field);
      for (const row of below.rows) {
        if (parentIsSet ? row.required : row.required === 'always') this.checkRow(row, parent[field], true);
      }
      this.visitAbsent(map(parent[field]), below, false);
      this.path.pop();
    }
  }

  private checkRow(row: Constraint, value: Json, readable: boolean): void {
    const ofVersion = ('faults' in row ? row.faults : row.accepts).length > 2;
    for (const minor of this.minors) {
      if (minor < (row.since ?? 0)) return;
      const faults = 'faults' in row ? row.faults(value, this, minor) : undefined;
      const valid = 'faults' in row ? faults!.length === 0 : isSet(value) && row.accepts(value, this, minor);
      if (valid && !ofVersion) return;
      if (valid || row.when?.(this, minor) === false) continue;
      for (const fault of 'faults' in row ? faults! : [this.faultOf(row, value, minor)]) {
        this.listener.fault(row, [...this.path, ...(fault.path ?? [])], fault, !readable && fault.rejected !== false);
      }
    }
  }

  private faultOf({ message, fix, correction }: ValueRow, value: Json, minor: number): Fault {
    const computed = <T>(given: T | OfValue<T>) =>
      typeof given === 'function' ? (given as OfValue<T>)(value, this, minor) : given;
    return {
      message: computed(message ?? `${this.key} is ${stated(value)}`),
      fix: computed(fix),
      correction: computed(correction),
    };
  }

  private checkShape(value: Json, allow: NonNullable<Struct['allow']>): void {
    for (const minor of this.minors) {
      const refused = allow(value, minor);
      if (refused !== undefined) {
        const { path, expected } = typeof refused === 'string' ? { path: [], expected: refused } : refused;
        this.listener.mismatch({
          path: [...this.path, ...path],
          value: valueAt(value, path),
          expected,
          unreadable: false,
        });
      }
      if (allow.length < 2) return;
    }
  }
}
