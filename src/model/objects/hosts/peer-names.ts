import { SOFTWARE } from '../../../facts';
import { POD_NAME_ENV } from '../../identity/labels';
import { peerServiceName } from '../../identity/names';
import { withoutComments } from '../../values/config-entries';
import { hasFinalDot } from '../../values/final-dot';
import { type FieldPath, type Json, list, map, text } from '../../values/json';
import { podSpecIn, podSpecPathOf } from '../pod-places';
import { referencesOf } from '../references';
import type { SetView } from '../set-view';

/** A pod's DNS name, `<set>-<n>.<service>`, in a StatefulSet's variables, commands, probes, hooks or ConfigMaps. */
export interface PeerName {
  /** The whole name as written. */
  readonly name: string;
  /** The workload, ConfigMap or Secret that contains the name. */
  readonly object: Json;
  /** The name without namespace and domain, which resolves in the pod's own namespace. */
  readonly short: string;
  readonly path: FieldPath;
  readonly ordinal: number;
  /** The DNS labels after the Service, if any: the namespace, `svc` and the cluster domain. */
  readonly rest: readonly string[];
  /** Whether a final dot follows the name. The dot is not part of `name`. */
  readonly isAbsolute?: boolean;
}

/** A DNS name of a peer Service, starting with `<set>-<n>-peer` or `$(POD_NAME)-peer`. */
export interface PeerServiceName extends Omit<PeerName, 'ordinal'> {
  /** Undefined for `$(POD_NAME)-peer`. */
  readonly ordinal?: number;
  /** True if the name is certainly a host, because a port or a namespace follows. */
  readonly host: boolean;
}

/** Matches a pod's DNS name, and captures the StatefulSet, the ordinal, the Service and the remaining labels. */
export const NAME = /(?<![\w.-])([a-z0-9-]+)-(0|[1-9]\d*)\.([a-z0-9-]+)((?:\.[a-z0-9-]+)*)(?![\w-])/g;

/** Whether a variable or a template completes the matched name, as in `web-0.web-${ROLE}`. */
export function isIncomplete({ 0: name, index = 0, input = '' }: RegExpMatchArray): boolean {
  return name.endsWith('-') || /^(\$[({\w]|\{\{)/.test(input.slice(index + name.length, index + name.length + 2));
}

/** A DNS name of the form `<set>-<n>.<service>`, which may belong to any StatefulSet. */
export interface PodName extends PeerName {
  readonly owner: string;
  readonly service: string;
  /** The name of the variable or option that contains the DNS name, plus the preceding text on its line. */
  readonly context: string;
}

const known = new WeakMap<SetView, readonly PodName[]>();
const read = new WeakMap<Json, readonly PodName[]>();

/** Every `<set>-<n>.<service>` in a StatefulSet's containers, ConfigMaps and Secrets. The result is cached. */
export function podNames(set: SetView): readonly PodName[] {
  return known.getOrInsertComputed(set, () => [
    ...literalsOf(set).flatMap(namesIn),
    ...objectsRead(set).flatMap(namesOf),
  ]);
}

/** Every `<set>-<n>.<service>` in the containers of another workload, such as a Deployment or CronJob. */
export function namesOfClient(workload: Json): PodName[] {
  const pod = podSpecPathOf(workload.kind);
  const containers = ['containers', 'initContainers'].flatMap((field) =>
    list(podSpecIn(workload)[field]).map((container, i) => ({ container: map(container), path: [...pod, field, i] })),
  );
  return literalsOf({ object: workload, containers }).flatMap(namesIn);
}

/** Matches settings whose host names are never resolved, such as certificate SANs and `NO_PROXY`. */
export const NO_HOSTS =
  /alt[-_ ]?names?|(?<![a-z0-9])sans?(?![a-z0-9])|subject[-_]?alt|\bdns(\.\d+|:)|dns[-_]?names|(cert(ificate)?|tls|ssl)[-_]?(hosts?|dns|domains?|names?)|(^|[^-\w])-hostname=|openssl|cfssl|\bcsr\b|no[-_]?proxy|nonproxyhosts/gi;

/** Names of settings that list all members: those of known servers, and generic ones. */
export const MEMBERSHIP = new RegExp(
  [
    'initial[-_]?members',
    '\\bmembers\\b',
    '(^|[-_ ])peers?\\b',
    ...SOFTWARE.flatMap(({ lists }) => lists?.source ?? []),
  ].join('|'),
  'gi',
);

/** A range of pod names in the syntax of MinIO (`web-{0...3}.web`) or of a shell (`web-{0..3}.web`). */
const RANGE = new RegExp(NAME.source.replace('(0|[1-9]\\d*)', '\\{(\\d{1,4})\\.{2,3}(\\d{1,4})\\}'), 'g');
/** The most entries to read from one list of hosts. No real list has more, and the limit keeps the check linear. */
const MANY = 100;

function namesIn({ literal, object, path, called = '' }: Literal): PodName[] {
  if (!literal.includes('.')) return [];
  const before = lines(literal);
  const complete = [...literal.matchAll(NAME)].filter((match) => !isIncomplete(match));
  const single = complete.map(({ 0: name, 1: owner, 2: ordinal, 3: service, 4: rest, index }) => ({
    object,
    path,
    name,
    owner,
    service,
    ordinal: Number(ordinal),
    short: `${owner}-${ordinal}.${service}`,
    rest: parts(rest),
    isAbsolute: hasFinalDot(literal, index, index + name.length),
    context: `${called} ${before(index)}`,
  }));
  return [...single, ...(literal.includes('{') ? rangesIn(literal, { object, path }, called) : [])].filter(
    ({ context }) => {
      const other = lastOf(NO_HOSTS, context);
      return other < 0 || other <= lastOf(MEMBERSHIP, context);
    },
  );
}

function rangesIn(literal: string, place: Pick<PeerName, 'object' | 'path'>, called: string): PodName[] {
  const before = lines(literal);
  return [...literal.matchAll(RANGE)]
    .filter((match) => !isIncomplete(match))
    .flatMap(({ 0: name, 1: owner, 2: first, 3: last, 4: service, 5: rest, index }) => {
      const context = `${called} ${before(index)}`;
      return Array.from(
        { length: Math.min(MANY, Math.max(0, Number(last) - Number(first) + 1)) },
        (_, i) => Number(first) + i,
      ).map((ordinal) => ({
        ...place,
        name,
        owner,
        service,
        ordinal,
        short: `${owner}-${ordinal}.${service}`,
        rest: parts(rest),
        isAbsolute: hasFinalDot(literal, index, index + name.length),
        context,
      }));
    });
}

/** The index of the last match of a pattern, or -1. */
export function lastOf(pattern: RegExp, haystack: string): number {
  // matchAll() copies the pattern, which costs more than a search that finds nothing.
  return haystack.search(pattern) < 0 ? -1 : [...haystack.matchAll(pattern)].at(-1)!.index;
}

/**
 * Returns a function that gives the part of a line before an index, omitting the middle of a long line. The function
 * must be called with ascending indexes.
 */
function lines(literal: string): (index: number) => string {
  let start = 0;
  let end = literal.indexOf('\n');
  return (index) => {
    while (end !== -1 && end < index) {
      start = end + 1;
      end = literal.indexOf('\n', start);
    }
    return index - start <= 400
      ? literal.slice(start, index)
      : `${literal.slice(start, start + 100)} ${literal.slice(index - 300, index)}`;
  };
}

/** The name as it is written, with its final dot if it has one. A correction must replace that dot too. */
export function asWritten({ name, isAbsolute }: Pick<PeerName, 'name' | 'isAbsolute'>): string {
  return isAbsolute ? `${name}.` : name;
}

/** A key that identifies a field among the objects of one StatefulSet. */
export function placeOf({ object, path }: Pick<PeerName, 'object' | 'path'>): string {
  return [object.kind, map(object.metadata).name, ...path].join('/');
}

/** The DNS names of a StatefulSet's own pods in its containers, ConfigMaps and Secrets. */
export function peerNames(set: SetView): PodName[] {
  return podNames(set).filter(({ owner, service }) => owner === set.name && service === set.serviceName);
}

const listed = new WeakMap<SetView, readonly PodName[]>();

/** Like `peerNames()`, plus bare pod names (`web-0`) in the containers' lists of members. */
export function memberNames(set: SetView): readonly PodName[] {
  const found = listed.get(set) ?? [
    ...peerNames(set),
    ...literalsOf(set).flatMap((literal) => bareNames(set, literal)),
  ];
  listed.set(set, found);
  return found;
}

function bareNames(
  { name: owner, serviceName: service = '' }: SetView,
  { literal, object, path, called = '' }: Literal,
): PodName[] {
  if (owner === '' || !literal.includes(`${owner}-`)) return [];
  const before = lines(literal);
  const own = [...literal.matchAll(/(?<![\w.-])([a-z0-9-]+)-(0|[1-9]\d*)(?![\w.-])/g)].filter(
    ([, set]) => set === owner,
  );
  // A single bare name could mean anything, so require at least two different ones.
  return new Set(own.map(([name]) => name)).size < 2
    ? []
    : own
        .map(({ 0: name, 2: ordinal, index }) => ({
          object,
          path,
          name,
          owner,
          service,
          ordinal: Number(ordinal),
          short: name,
          rest: [],
          context: `${called} ${before(index)}`,
        }))
        .filter(({ context }) => lastOf(MEMBERSHIP, context) > lastOf(NO_HOSTS, context));
}

/** The namespace in which a DNS name resolves. Undefined if the name may be external, like `web-0.example.com`. */
export function namespaceOfName(
  from: { readonly namespace: string },
  { rest: [namespace, svc] }: PeerName,
): string | undefined {
  if (namespace === undefined) return from.namespace;
  const isClusterName = svc === 'svc' || (svc === undefined && namespace === from.namespace);
  return isClusterName ? namespace : undefined;
}

/** Matches a peer Service's DNS name outside file paths. Captures StatefulSet, ordinal, domain and a port's colon. */
const PEER_NAME = new RegExp(
  `(?<![\\w.-]|(?<!/)/)${peerServiceName(`(?:([a-z0-9-]+)-(0|[1-9]\\d*)|\\$[({]?${POD_NAME_ENV}[)}]?)`)}((?:\\.[a-z0-9-]+)*)(?:(:)(?=[\\d$])|(?![\\w-]))`,
  'g',
);

/** The names of a StatefulSet's peer Services that occur in its own containers. */
export function peerServiceNames(set: SetView): PeerServiceName[] {
  return literalsOf(set).flatMap(({ literal, path, object }) =>
    [...literal.matchAll(PEER_NAME)].flatMap(({ 0: whole, 1: owner, 2: ordinal, 3: after, 4: port, index }) => {
      const rest = parts(after);
      const inCluster = rest[1] === 'svc' || (rest.length === 1 && rest[0] === set.namespace);
      // etcd-0-peer.crt is a file.
      if ((owner !== undefined && owner !== set.name) || (rest.length > 0 && !inCluster)) return [];
      const name = port === undefined ? whole : whole.slice(0, -port.length);
      return [
        {
          name,
          object,
          short: after === '' ? name : name.slice(0, -after.length),
          path,
          ordinal: owner === undefined ? undefined : Number(ordinal),
          rest,
          isAbsolute: hasFinalDot(literal, index, index + name.length),
          host: inCluster || port !== undefined,
        },
      ];
    }),
  );
}

function parts(rest: string): string[] {
  return rest.split('.').filter(Boolean);
}

/** A string that a workload passes to its containers, and the field that contains it. */
export interface Literal {
  readonly literal: string;
  readonly object: Json;
  readonly path: FieldPath;
  /** The name of the variable, option or ConfigMap key that has this value. */
  readonly called?: string;
}

/** A shell comment. */
const REMARK_OF_SHELL = /(^|[\s;])#.*$/gm;

function withoutRemarks(word: string): string {
  return word.includes('#') ? word.replace(REMARK_OF_SHELL, '$1') : word;
}

const COMMANDS: readonly FieldPath[] = [
  ['command'],
  ['args'],
  ...['startupProbe', 'readinessProbe', 'livenessProbe'].map((probe) => [probe, 'exec', 'command']),
  ...['postStart', 'preStop'].map((hook) => ['lifecycle', hook, 'exec', 'command']),
];

interface Spelling {
  readonly object: Json;
  readonly containers: ReadonlyArray<{ readonly container: Json; readonly path: FieldPath }>;
}

const spelt = new WeakMap<Spelling, readonly Literal[]>();

/** The variable values and the command, probe and hook words of a workload's containers. The result is cached. */
export function literalsOf(of: Spelling): readonly Literal[] {
  return spelt.getOrInsertComputed(of, readLiterals);
}

function readLiterals({ object, containers }: Spelling): Literal[] {
  const found: Literal[] = [];
  for (const { container, path } of containers) {
    list(container.env).forEach((env, i) =>
      found.push({
        literal: text(env?.value) ?? '',
        object,
        path: [...path, 'env', i, 'value'],
        called: text(env?.name),
      }),
    );
    for (const field of COMMANDS) {
      if (container[field[0]] === undefined) continue;
      const words = list(field.reduce<Json>((value, key) => map(value)[key], container));
      words.forEach((word, i) =>
        found.push({
          literal: withoutRemarks(text(word) ?? ''),
          object,
          path: [...path, ...field, i],
          called: calledOf(words, i),
        }),
      );
    }
  }
  return found;
}

/** The word before an argument. Consecutive URLs form one list, so they all get the word before the first URL. */
function calledOf(words: readonly Json[], index: number): string | undefined {
  const isUrl = (i: number) => /^https?:\/\//.test(text(words[i]) ?? '');
  let first = index;
  while (index - first < MANY && isUrl(first) && isUrl(first - 1)) first--;
  return text(words[first - 1]);
}

/** Every string that a StatefulSet passes to its containers, including the values of its ConfigMaps and Secrets. */
export function textsOf(set: SetView): string[] {
  const values = objectsRead(set).flatMap((object) => Object.values(map(object.data ?? object.stringData)));
  return [...literalsOf(set).map(({ literal }) => literal), ...values.flatMap((value) => text(value) ?? [])];
}

/** The strings in a StatefulSet's containers, ConfigMaps and Secrets, with paths and names and without comments. */
export function namedTexts(set: SetView): Literal[] {
  return [...literalsOf(set), ...objectsRead(set).flatMap(entriesOf)];
}

/** The ConfigMaps and Secrets that a StatefulSet requires and that are in the manifests. */
function objectsRead(set: SetView): Json[] {
  return [
    ...new Set(
      referencesOf(set)
        .filter(({ kind }) => kind === 'ConfigMap' || kind === 'Secret')
        .flatMap(({ kind, name }) => set.all.find(kind, set.namespace, name) ?? []),
    ),
  ];
}

/** The pod DNS names in a ConfigMap or in a Secret's `stringData`. Cached, as StatefulSets may share the object. */
function namesOf(object: Json): readonly PodName[] {
  return read.getOrInsertComputed(object, () => entriesOf(object).flatMap(namesIn));
}

const entries = new WeakMap<Json, readonly Literal[]>();

/** A ConfigMap's `data` or a Secret's `stringData` without comments. Cached, as StatefulSets may share the object. */
export function entriesOf(object: Json): readonly Literal[] {
  const field = object.kind === 'Secret' ? 'stringData' : 'data';
  const found =
    entries.get(object) ??
    Object.entries(map(object[field])).map(([entry, value]) => ({
      literal: withoutComments(text(value) ?? ''),
      object,
      path: [field, entry],
      called: entry,
    }));
  entries.set(object, found);
  return found;
}
