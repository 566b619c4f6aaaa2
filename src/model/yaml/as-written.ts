import { Locator } from './locate';
import type { FieldPath, Json } from '../values/json';

/** The digits of a number as the document has them, because YAML reads the version 1.30 as 1.3. Other values stay. */
export function asWritten(document: string, path: FieldPath, value: Json): Json {
  if (typeof value !== 'number') return value;
  const digits = /^[\d.]+/.exec(document.slice(new Locator(document).offset(path)))?.[0];
  return Number(digits) === value ? digits : value;
}
