// Finds `user:password` in the value of a variable or an option, and tells it apart from `host:port`, `image:tag` and
// `user:group`.
import { isLiteral } from './names';
import { type Span, endOf } from './spans';
import { wordAt } from './value-extent';

/** One `user:password` pair in a list. SFTP servers append numeric ids to the pair. */
const PAIR = /(?<=^|[\s,;|])([A-Za-z_][\w.@-]{0,80}):(?!\/\/)([^\s,;|]{1,200})/g;
const STARTS_WITH_PAIR = /^["']?[\w.@-]{1,81}:\S/;
const LONGEST_VALUE = 1000;
const NAMES_USERS = /user|login|account|auth|admin|basic|^u$/i;
/** Names of settings whose `a:b` values are not logins, such as images or Kafka's principals (`User:admin`). */
const NAMES_OTHER_PAIRS = /super[._]?users|image|agent|host|addr|url|uri|endpoint|server|arn|role|group|scope/i;
const USUAL_USER = /^(?:admin|administrator|root|user|username|guest|elastic)$/;
/**
 * Text after a colon that is not a password: a port or group id, a version, a path, a variable, or the rest of a name
 * such as `system:serviceaccount:a:b`.
 */
const NO_PASSWORD = /^(?:\d{1,5}(?:$|[/:])|v?\d+\.\d|\/|\$[({A-Z]|[a-z-]+:[a-z-]*:)/;

/** Whether a variable or an option of this name may hold a login. */
export function namesUsers(name: string): boolean {
  return NAMES_USERS.test(name);
}

/** If the word at `start` has `user:password` pairs, the span from the first password to the end of the word. */
export function pairAt(name: string, text: string, start: number): Span | undefined {
  const near = text.slice(start, start + LONGEST_VALUE);
  if (!STARTS_WITH_PAIR.test(near)) return undefined;
  const value = wordAt(near, 0);
  const [first] = passwordsOfPairs(name, near.slice(value.start, value.end));
  return first && { start: start + value.start + first.start, end: start + value.end };
}

/** Finds the passwords of `user:password` pairs in the value of a variable or an option. */
export function passwordsOfPairs(name: string, value: string): Span[] {
  if (!value.includes(':') || NAMES_OTHER_PAIRS.test(name)) return [];
  const isOfUsers = namesUsers(name);
  // Unless the name suggests users, a value with spaces is more likely a command or a sentence.
  if (!isOfUsers && /\s/.test(value)) return [];
  return [...value.matchAll(PAIR)]
    .filter(([, user, password]) => user !== password && isLiteral(password) && !NO_PASSWORD.test(password))
    .filter(([, user, password]) => isOfUsers || USUAL_USER.test(user) || looksLikeLogin(user, password))
    .map((match) => ({ start: endOf(match) - match[2].length, end: endOf(match) }));
}

/** Requires mixed characters in the password, since tags and label values are lower case and constants upper case. */
function looksLikeLogin(user: string, password: string): boolean {
  const isMixed = /[A-Z]/.test(password) && /[a-z\d]/.test(password) && /[^A-Za-z]|[A-Z]{2}/.test(password);
  return /^[a-z]/.test(user) && !/[/:=]/.test(password) && (isMixed || /\w[!#%&^?]/.test(password));
}
