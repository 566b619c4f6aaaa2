import type { Shape } from './shape';
import { isMap } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';

const INT32 = 2 ** 31;
const INT64 = 2 ** 63;

const isWhole = (value: unknown, limit: number) =>
  Number.isInteger(value) && Number(value) >= -limit && Number(value) < limit;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const isByte = (value: unknown) => Number.isInteger(value) && Number(value) >= 0 && Number(value) < 256;

export function isBytes(value: unknown): boolean {
  if (typeof value === 'string') return BASE64.test(value.replace(/[\r\n]/g, ''));
  // Go's JSON decoder also accepts a list of numbers for a []byte.
  if (Array.isArray(value)) return value.every((each) => each === null || isByte(each));
  return value === null;
}

/** RFC 3339. */
const TIME = /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-3]):[0-5]\d:[0-5]\d([.,]\d+)?(Z|[+-]\d\d:\d\d)$/;
const isQuantity = (value: unknown) => value === null || parseQuantity(value) !== undefined;

/** For each type, how messages describe it (`expected`) and whether a value decodes as that type (`reads`). */
export const TYPES: Readonly<
  Record<Shape['type'], { readonly expected: string; readonly reads: (value: any) => boolean }>
> = {
  'text': {
    expected: 'a string, in quotes if it looks like a number or a boolean',
    reads: (value) => typeof value === 'string',
  },
  'flag': { expected: 'true or false without quotes', reads: (value) => typeof value === 'boolean' },
  'time': {
    expected: 'a time such as 2026-01-31T12:00:00Z',
    reads: (value) => typeof value === 'string' && TIME.test(value),
  },
  'int32': { expected: 'a whole number without quotes', reads: (value) => isWhole(value, INT32) },
  'int64': { expected: 'a whole number without quotes', reads: (value) => isWhole(value, INT64) },
  'int-or-text': {
    expected: 'a whole number or a string',
    reads: (value) => typeof value === 'string' || isWhole(value, INT32),
  },
  'quantity': { expected: 'a quantity such as 500m or 10Gi', reads: isQuantity },
  'texts': {
    expected: 'a mapping with string values',
    reads: (value) => isMap(value) && Object.values(value).every((each) => typeof each === 'string' || each === null),
  },
  'bytes': {
    expected: 'the values in base64, or put plain strings in stringData',
    reads: (value) => isMap(value) && Object.values(value).every(isBytes),
  },
  'quantities': {
    expected: 'a mapping of resource names to quantities',
    reads: (value) => isMap(value) && Object.values(value).every(isQuantity),
  },
  'list': { expected: 'a list', reads: Array.isArray },
  'struct': { expected: 'an object', reads: isMap },
};

/** The zero value of each type, to which the API server decodes a null list entry. */
export const EMPTY: ReadonlyMap<Shape['type'], unknown> = new Map<Shape['type'], unknown>([
  ['text', ''],
  ['struct', {}],
  ['int32', 0],
  ['int64', 0],
  ['int-or-text', 0],
]);
