import { plain } from './plain';

/**
 * Deep equality of plain JSON.
 *
 * @param known the earlier value
 * @param now the current value
 * @param again the current value, rendered a second time; a scalar that differs each time, such as a timestamp, is
 * ignored
 */
export function same(known: any, now: any, again = now): boolean {
  if (known === now) return true;
  if (!isFilled(known) || !isFilled(now) || Array.isArray(known) !== Array.isArray(now)) {
    return !isFilled(now) && !isFilled(again) && now !== again;
  }
  const keys = Object.keys(known);
  return (
    keys.length === Object.keys(now).length &&
    keys.every((key) => key in now && same(known[key], now[key], again?.[key]))
  );
}

/**
 * Equivalent to `same(known, plain(value, true))`, but does not build the plain copy.
 *
 * @param known plain JSON
 * @param value anything that a manifest may hold
 */
export function equalsAsJson(known: any, value: any): boolean {
  if (value === null || typeof value !== 'object') return known === (value ?? undefined);
  if (Array.isArray(value)) {
    if (!Array.isArray(known) || known.length !== value.length) return false;
    for (let i = 0; i < value.length; i++) if (!equalsAsJson(known[i], value[i])) return false;
    return true;
  }
  // A cdk8s token, or a Quantity or IntOrString of cdk8s-plus.
  if (value.constructor !== Object || typeof value.resolve === 'function') return same(known, plain(value, true));
  if (!isFilled(known) || Array.isArray(known)) return false;
  let fields = 0;
  for (const key in value) {
    if (!equalsAsJson(known[key], value[key])) return false;
    if (known[key] !== undefined) fields++;
  }
  for (const _ in known) fields--;
  return fields === 0;
}

function isFilled(value: any): boolean {
  return typeof value === 'object' && value !== null;
}
