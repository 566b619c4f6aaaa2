// `user:password` in the value of a variable or an option. The same form is also a host with a port, an image with a tag, or a user with a group.
import { isLiteral } from './names';
import { type Span, endOf } from './spans';
import { wordAt } from './value-extent';

/** One pair of a list. SFTP servers append numbers to it. */
const PAIR = /(?<=^|[\s,;|])([A-Za-z_][\w.@-]{0,80}):(?!\/\/)([^\s,;|]{1,200})/g;
const STARTS_WITH_PAIR = /^["']?[\w.@-]{1,81}:\S/;
const LONGEST_VALUE = 1000;
const NAMES_USERS = /user|login|account|auth|admin|basic|^u$/i;
/** Kafka's principals, such as `User:admin`, and names of things that are no accounts. */
const NAMES_OTHER_PAIRS = /super[._]?users|image|agent|host|addr|url|uri|endpoint|server|arn|role|group|scope/i;
const USUAL_USER = /^(?:admin|administrator|root|user|username|guest|elastic)$/;
/** A port or a group number, a version, a path, a variable, or a further level of a name such as `system:serviceaccount:a:b`. */
const NO_PASSWORD = /^(?:\d{1,5}(?:$|[/:])|v?\d+\.\d|\/|\$[({A-Z]|[a-z-]+:[a-z-]*:)/;

/** Whether a variable or an option of this name may hold a login. */
export function namesUsers(name: string): boolean {
  return NAMES_USERS.test(name);
}

/** If the word at an offset holds pairs, its part from the first password on. */
export function pairAt(name: string, text: string, start: number): Span | undefined {
  const near = text.slice(start, start + LONGEST_VALUE);
  if (!STARTS_WITH_PAIR.test(near)) return undefined;
  const value = wordAt(near, 0);
  const [first] = passwordsOfPairs(name, near.slice(value.start, value.end));
  return first && { start: start + value.start + first.start, end: start + value.end };
}

/** Where the value of a variable or an option holds the passwords of `user:password` pairs. */
export function passwordsOfPairs(name: string, value: string): Span[] {
  if (!value.includes(':') || NAMES_OTHER_PAIRS.test(name)) return [];
  const isOfUsers = namesUsers(name);
  // Without such a name, a value with blanks is more likely a command or a sentence.
  if (!isOfUsers && /\s/.test(value)) return [];
  return [...value.matchAll(PAIR)]
    .filter(([, user, password]) => user !== password && isLiteral(password) && !NO_PASSWORD.test(password))
    .filter(([, user, password]) => isOfUsers || USUAL_USER.test(user) || looksLikeLogin(user, password))
    .map((match) => ({ start: endOf(match) - match[2].length, end: endOf(match) }));
}

/** Tags and the values of labels are in lower case, and constants in upper case. */
function looksLikeLogin(user: string, password: string): boolean {
  const isMixed = /[A-Z]/.test(password) && /[a-z\d]/.test(password) && /[^A-Za-z]|[A-Z]{2}/.test(password);
  return /^[a-z]/.test(user) && !/[/:=]/.test(password) && (isMixed || /\w[!#%&^?]/.test(password));
}
