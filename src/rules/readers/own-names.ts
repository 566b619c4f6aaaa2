import { type Literal, type PeerName, isIncomplete, literalsOf } from '../../model/objects/hosts/peer-names';
import type { SetView } from '../../model/objects/set-view';
import { hasFinalDot } from '../../model/values/final-dot';
import { type Json, list, map, text } from '../../model/values/json';

/** A DNS name that a pod builds from its own name: `$(POD_NAME).<service>`, or the shell equivalent. */
export interface OwnName extends Omit<PeerName, 'ordinal'> {
  readonly service: string;
  /** True if the name is certainly a host, because it follows a scheme or `@`, or precedes a port. */
  readonly host: boolean;
}

/** Control characters that stand for the pod's name and namespace, chosen because no manifest contains them. */
const POD = '\u0001';
const NAMESPACE = '\u0002';

// eslint-disable-next-line no-control-regex
const OWN = /(?<![\w.-])\u0001\.([a-z0-9-]+)((?:\.(?:[a-z0-9-]+|\u0002))*)(?![\w-]|\.\$)/g;
const VARIABLE = /(?<!\$)\$(?:\(([\w-]+(?: -s)?)\)|\{(\w+)\}|(\w+))|`(hostname(?: -s)?)`/g;
/** Ways to get the pod's host name that need no declaration in the manifest. */
const HOSTNAMES = new Set(['hostname', 'hostname -s', 'HOSTNAME']);
/** How many levels of nested variable references are expanded. */
const DEPTH = 3;

const known = new WeakMap<SetView, readonly OwnName[]>();

/** The DNS names that pods build for themselves in variables, commands, probes and hooks. The result is cached. */
export function ownNames(set: SetView): readonly OwnName[] {
  const found =
    known.get(set) ??
    (literalsOf(set).some(mayBeAddress) ? set.containers.flatMap((container) => namesIn(set, container)) : []);
  known.set(set, found);
  return found;
}

function mayBeAddress({ literal }: Literal): boolean {
  return /[$`]/.test(literal) && literal.includes('.');
}

function namesIn({ object, namespace }: SetView, containing: SetView['containers'][number]): OwnName[] {
  const literals = literalsOf({ object, containers: [containing] }).filter(mayBeAddress);
  if (literals.length === 0) return [];
  const values = valuesOf(containing.container);
  return literals.flatMap(({ literal, path }) => {
    const { expanded, spelling } = expand(literal, values);
    const complete = [...expanded.matchAll(OWN)].filter((match) => !isIncomplete(match));
    return complete.map(({ 0: whole, 1: service, 2: after, index }) => {
      const rest = after.split('.').filter(Boolean);
      const end = expanded.slice(index + whole.length);
      return {
        name: whole.replace(POD, () => spelling).replaceAll(NAMESPACE, namespace || '<namespace>'),
        object,
        short: `${spelling}.${service}`,
        path,
        service,
        rest: rest.map((part) => (part === NAMESPACE ? namespace : part)),
        isAbsolute: hasFinalDot(expanded, index, index + whole.length),
        host: /(:\/\/|@)$/.test(expanded.slice(0, index)) || /^:[\d$]/.test(end),
      };
    });
  });
}

/** The values of a container's `env` entries, with markers for the pod's name and namespace. */
function valuesOf(container: Json): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const env of list(container.env).map(map)) {
    const field = map(map(env.valueFrom).fieldRef).fieldPath;
    let value = text(env.value);
    if (field === 'metadata.name') value = POD;
    if (field === 'metadata.namespace') value = NAMESPACE;
    if (text(env.name) !== undefined && value !== undefined) values.set(env.name, value);
  }
  return values;
}

/** Expands variables, except those that the script assigns. `spelling` is the reference used for the pod's name. */
function expand(
  literal: string,
  values: ReadonlyMap<string, string>,
): { readonly expanded: string; readonly spelling: string } {
  let spelling = '';
  const replaced = (from: string) =>
    from.replace(VARIABLE, (whole, kubernetes?: string, braces?: string, bare?: string, ticks?: string) => {
      const name = kubernetes ?? braces ?? bare ?? ticks!;
      const shell = kubernetes === undefined || HOSTNAMES.has(name);
      if (shell && new RegExp(`(?:^|[\\s;&(])(?:${name}=|for ${name} in|read (?:-r )?${name}\\b)`, 'm').test(literal)) {
        return whole;
      }
      // Kubernetes does not define `$(HOSTNAME)`, and a shell would run it as a command.
      const value = values.get(name) ?? (HOSTNAMES.has(name) && !(kubernetes === 'HOSTNAME') ? POD : undefined);
      if (value === POD) spelling = whole;
      return value ?? whole;
    });
  let expanded = literal;
  for (let i = 0; i < DEPTH; i++) {
    const next = replaced(expanded);
    if (next === expanded) break;
    expanded = next;
  }
  return { expanded, spelling };
}
