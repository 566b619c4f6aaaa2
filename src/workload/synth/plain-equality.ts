import { plain } from './plain';

/**
 * Deep equality of plain JSON.
 *
 * @param known what was seen before
 * @param now what is there now
 * @param again a second look at the same: what differs between the two looks, as a time or a counter does, is no change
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
 * Whether a value comes to this JSON: `same(known, plain(value, true))`, without making it.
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
  // A token, or a number or text of cdk8s-plus.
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
