import { fieldsOf, type KnownField } from './known-fields';
import { sinceMinor, type Allow, type AllowWhole, type Shape, type Struct } from './shape';

/** The check of a field that has the right type: a predicate, `all` for a list and `each` for its entries, or a whole shape. */
export type ValueCheck = Allow | Shape | { readonly each?: ValueCheck; readonly all?: Allow };

/** Types whose fields are only type-checked. */
const plain = new Map<string, Struct>();

/**
 * A type of the API with the types of all its fields, as the API server publishes them.
 *
 * @param refused by field, what is refused though it has the right type
 * @param needs fields without which it is refused
 * @param allow what is refused of the fields together
 */
export function typed(
  type: string,
  refused: Readonly<Record<string, ValueCheck>> = {},
  needs: readonly string[] = [],
  allow?: AllowWhole,
): Struct {
  let fields: Struct['fields'] | undefined;
  // Read when a first object is checked: most programs meet few types.
  return {
    type: 'struct',
    needs,
    allow,
    get fields() {
      return (fields ??= shapesOf(type, refused));
    },
  };
}

function shapesOf(type: string, refused: Readonly<Record<string, ValueCheck>>): Struct['fields'] {
  const fields = fieldsOf(type);
  if (!fields) throw new Error(`known.ts has no type ${type}`);
  const unknown = Object.keys(refused).find((name) => !fields.has(name));
  if (unknown !== undefined) throw new Error(`${type} has no field ${unknown}`);
  const shapes: Record<string, Shape> = {};
  for (const [name, field] of fields) {
    // What newer servers no longer know, they drop unread.
    if (field.until !== Infinity) continue;
    const shape = shapeOf(field, refused[name]);
    if (shape) shapes[name] = field.since === 0 || shape.since !== undefined ? shape : sinceMinor(field.since, shape);
  }
  return shapes;
}

/** Undefined for what holds anything. */
function shapeOf({ type, value, list, ...field }: KnownField, refused?: ValueCheck): Shape | undefined {
  if (refused !== undefined && 'type' in refused) return refused;
  if (!list) return valueOf(type ?? value, refused as Allow | undefined);
  const { each, all } = typeof refused === 'object' ? refused : { each: undefined, all: refused };
  const of = shapeOf({ ...field, type, value, list: false }, each);
  return of && { type: 'list', of, allow: all };
}

function valueOf(type: string | undefined, allow?: Allow): Shape | undefined {
  if (type === undefined) return undefined;
  if (type === 'anything') return { type: 'struct', fields: {}, needs: [] };
  // Types of the API begin with a capital letter, or with the version that they are of.
  if (!/^[A-Z]|\./.test(type)) return { type: type as 'text', allow };
  if (allow) return typed(type, {}, [], allow);
  const known = plain.get(type) ?? typed(type);
  plain.set(type, known);
  return known;
}
