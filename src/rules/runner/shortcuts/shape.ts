import { unfilledPart } from '../../../model/values/unfilled-text';
import type { Json, Target } from '../../rule';

/** The placeholder for the set's name. */
const OWN = '\u0001';
/** Names that are far from every limit of length, in every place where they are used. */
const ORDINARY = /^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$/;
const LONGEST_DOMAIN = 60;

/** A set and the objects around it, as far as their shape goes. */
export interface SetWithObjects {
  readonly set: { readonly name: string; readonly pod: Json };
  readonly objects: readonly Json[];
}

/** The role of a string for the rules. */
type StringRole = 'name' | 'labels' | 'text' | 'other';

/** Whether a family is far from every limit that depends on the length or the letters of its name, and its name was not missing. */
export function isOrdinary({ set }: SetWithObjects, target: Target): boolean {
  return (
    ORDINARY.test(set.name) &&
    unfilledPart(set.name, 'name') === undefined &&
    target.clusterDomain.length <= LONGEST_DOMAIN &&
    set.pod.setHostnameAsFQDN !== true
  );
}

/**
 * Whether two ordinary families differ in the name of the set alone, so that the rules must say the same of both.
 *
 * The name may stand where it is a name: of the set and its objects, in labels and selectors, and in `<set>-<ordinal>`
 * and `<host>.<service>` of commands, args and variables. Where it occurs anywhere else nothing is concluded.
 */
export function alike(a: SetWithObjects, b: SetWithObjects): boolean {
  const names = new NamePair(templateOf(a.set), b.set.name);
  return (
    a.objects.length === b.objects.length && a.objects.every((object, i) => names.same(object, b.objects[i], 'other'))
  );
}

/**
 * Whether two ordinary families have the same shape: the same kinds of objects with the same keys and lists as long.
 *
 * @param differs called with each place, as `pathKey()` writes it, whose text, number or truth value differs by more than the name of the set
 */
export function sameShape(a: SetWithObjects, b: SetWithObjects, differs: (place: string) => void): boolean {
  const path: string[] = [];
  const names = new NamePair(templateOf(a.set), b.set.name, { path, differs: () => differs(pathKey(path)) });
  return (
    a.objects.length === b.objects.length &&
    a.objects.every((object, i) => {
      path[0] = `${i}`;
      return names.same(object, b.objects[i], 'other');
    })
  );
}

/** A place in the objects of a family: the number of the object, then the keys that lead there. */
export function pathKey(path: readonly string[]): string {
  return path.join('\n');
}

/** The current path of a comparison, and its handler for values that differ. */
interface Differences {
  readonly path: string[];
  readonly differs: () => void;
}

/** The strings of the first set with its name removed. Cached, since hundreds of sets are compared with it. */
class Template {
  private readonly known: Readonly<Record<StringRole, Map<string, readonly string[] | undefined>>> = {
    name: new Map(),
    labels: new Map(),
    text: new Map(),
    other: new Map(),
  };

  constructor(public readonly name: string) {}

  /** The parts of a text around the name; undefined where the name is used in a way that is not understood. */
  public partsOf(value: string, place: StringRole): readonly string[] | undefined {
    const known = this.known[place];
    if (!known.has(value)) known.set(value, replaced(value, this.name, place)?.split(OWN));
    return known.get(value);
  }
}

const templates = new WeakMap<SetWithObjects['set'], Template>();

function templateOf(set: SetWithObjects['set']): Template {
  const template = templates.get(set) ?? new Template(set.name);
  templates.set(set, template);
  return template;
}

class NamePair {
  constructor(
    private readonly a: Template,
    private readonly b: string,
    private readonly differences?: Differences,
  ) {}

  same(x: Json, y: Json, place: StringRole): boolean {
    if (typeof x === 'string' && typeof y === 'string') return this.sameText(x, y, place) || this.differs();
    if (x === null || y === null || x === undefined || y === undefined) return x === y;
    if (typeof x !== 'object' && typeof y !== 'object') return x === y || this.differs();
    if (typeof x !== 'object' || typeof y !== 'object' || Array.isArray(x) !== Array.isArray(y)) return false;
    let keys = 0;
    for (const key in x) {
      this.differences?.path.push(key);
      // Keys are words of the API or the user's own, equal in both: no rule takes one for the name of a set.
      if (!(key in y) || !this.same(x[key], y[key], placeOf(key, place))) return false;
      this.differences?.path.pop();
      keys++;
    }
    for (const _ in y) keys--;
    return keys === 0;
  }

  private differs(): boolean {
    this.differences?.differs();
    return this.differences !== undefined;
  }

  private sameText(x: string, y: string, place: StringRole): boolean {
    const hasA = x.includes(this.a.name);
    const hasB = y.includes(this.b);
    if (!hasA && !hasB) return x === y;
    if (!hasA || !hasB) return false;
    const parts = this.a.partsOf(x, place);
    // The other set's name may occur as an ordinary word in both strings.
    return parts !== undefined && parts.join(this.b) === y && occurrences(y, this.b) === parts.length - 1;
  }
}

/** Counts the occurrences of a name, including overlapping ones: "a-a" occurs twice in "a-a-a". */
function occurrences(text: string, name: string): number {
  let found = 0;
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) found++;
  return found;
}

/** The text with its name taken out; undefined where the name is used in a way that is not understood. */
function replaced(value: string, name: string, place: StringRole): string | undefined {
  if ((place === 'name' || place === 'labels') && value === name) return OWN;
  if (place === 'labels' && /^-[0-9]+$/.test(value.slice(name.length)) && value.startsWith(name)) {
    return OWN + value.slice(name.length);
  }
  if (place === 'name' && value.startsWith(`${name}-`) && !value.includes(name, 1)) {
    return OWN + value.slice(name.length);
  }
  const text = place === 'text' ? value.replace(inText(name), OWN) : value;
  return text.includes(name) ? undefined : text;
}

function inText(name: string): RegExp {
  return new RegExp(`(?<![A-Za-z0-9-])${name}(?=-[0-9]|\\.)|(?<=-[0-9]+\\.)${name}(?![A-Za-z0-9])`, 'g');
}

function placeOf(key: string, place: StringRole): StringRole {
  if (place === 'labels') return 'labels';
  switch (key) {
    case 'labels':
    case 'selector':
    case 'matchLabels':
      return 'labels';
    case 'serviceName':
    case 'metadata':
    case 'scaleTargetRef':
      return 'name';
    case 'args':
    case 'command':
    case 'env':
      return 'text';
    default:
      return place === 'text' || (place === 'name' && key === 'name') ? place : 'other';
  }
}
