/** Checks a value of the right type. Returns what was expected, or undefined if it is valid. */
export type Allow = (value: any, minor: number) => string | undefined;

/** An invalid field within an object: its relative path, and what was expected there. */
export interface FieldFault {
  readonly path: ReadonlyArray<string | number>;
  readonly expected: string;
}

/** Like `Allow`, for an object whose fields all have the right type. It may name the field at fault. */
export type AllowWhole = (value: any, minor: number) => string | FieldFault | undefined;

/** The schema of a field: the type that the API server decodes, and the check of its value. */
export type Shape = Typed & {
  /** The minor version that added the field. Older versions drop it without validation. */
  readonly since?: number;
};

type Typed =
  | { readonly type: 'text' | 'flag' | 'time' | 'int32' | 'int64' | 'quantity' | 'int-or-text'; readonly allow?: Allow }
  | { readonly type: 'texts' | 'bytes'; readonly allow?: Allow }
  | { readonly type: 'quantities'; readonly allow?: Allow }
  | { readonly type: 'list'; readonly of: Shape; readonly allow?: Allow }
  | Struct;

/** An object with known fields. Other keys are ignored here. */
export interface Struct {
  readonly type: 'struct';
  readonly fields: Readonly<Record<string, Shape>>;
  /** The required fields. */
  readonly needs: readonly string[];
  readonly allow?: AllowWhole;
}

export const text = (allow?: Allow): Shape => ({ type: 'text', allow });
export const int64 = (allow?: Allow): Shape => ({ type: 'int64', allow });
export const list = (of: Shape, allow?: Allow): Shape => ({ type: 'list', of, allow });
export const struct = (
  fields: Readonly<Record<string, Shape>>,
  needs: readonly string[] = [],
  allow?: AllowWhole,
): Struct => ({ type: 'struct', fields, needs, allow });

/** Marks a field as supported only from minor version `since` on. */
export function sinceMinor(since: number, shape: Shape): Shape {
  // Do not spread a struct: that would evaluate its lazy `fields` getter (see `typed()`).
  return shape.type === 'struct'
    ? {
        type: 'struct',
        needs: shape.needs,
        allow: shape.allow,
        since,
        get fields() {
          return shape.fields;
        },
      }
    : { ...shape, since };
}

export const INT64 = int64();
