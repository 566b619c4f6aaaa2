import { isCustomResource } from '../completion/made-objects';
import { type ObjectSet, namespaceOf } from '../object-set';
import { type Literal, literalsOf } from './peer-names';
import { append } from '../../values/collections';
import { withoutComments } from '../../values/config-entries';
import { type Json, integer, map, shown, text, textsIn } from '../../values/json';
import { abridged } from '../../values/up-to-three';
import { entriesOf } from '../containers/config-sources';
import { oncePerInput } from '../per-container';
import { otherPodTemplates } from '../workloads';

/** An object that connects or routes to a Service or to a pod by its name. */
export interface HostUser {
  readonly object: Json;
  /** The number or the name of the port, if the object gives one. */
  readonly port?: number | string;
  /** Whether it is a route, such as an Ingress. Its proxy usually connects to the endpoints, and not to the name. */
  readonly isRoute: boolean;
  /** Whether it names one pod below the Service, as in `db-0.db` or `$(POD_NAME).db`. */
  readonly isOfPod?: boolean;
  /** Whether only a dot makes the word look like a host, as in `redis.conf`. */
  readonly isGuess?: boolean;
  /** The name of the setting, which in a ConfigMap or a Secret is the key. */
  readonly called?: string;
}

/** Captures the scheme, the host and the port of anything that may be an address. */
const ADDRESS = /(?<![\w-])(?:(https?):\/\/)?([a-z0-9][a-z0-9.-]*)(?::(\d+))?/g;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };
/** Settings in which a word without a port or a domain is a host. */
const HOST_SETTING = /host|addr|server|endpoint|url|uri|^-h$/i;
/** Text after which such a word is a host, as in `redis://`, `user@` and `host: `. */
const BEFORE_HOST = /(:\/\/|@|(host(name)?|server|addr(ess)?)["']? ?[:= ] ?["']?| -h )$/i;
/** Text before which such a word is the user of a URL, as in `postgres:secret@`. */
const AFTER_USER = /^(:[^\s/@,]*)?@/;
const [LOOK_BACK, LOOK_AHEAD] = [16, 256];
const POD_NAME = /-\d+$/;
const BELOW_POD = /^([^.]*-)?\d+\./;
/** Ingress, the routes of the Gateway API, and those of OpenShift, Traefik, Contour and Istio. */
const ROUTE_KIND = /^Ingress$|Route(TCP|UDP)?$|^HTTPProxy$|^VirtualService$/;
const BACKEND_FIELDS = new Set(['backendRefs', 'service', 'services', 'to', 'alternateBackends', 'destination']);

/** The objects that name a Service or a pod. This reads all settings, so ask only once a mistake has been found. */
export function usersOfHost(all: ObjectSet, namespace: string, name: string): readonly HostUser[] {
  return indexOf(all).get(`${namespace}/${name}`) ?? [];
}

/** The kinds and names of the first few users, for a message. */
export function namesOfUsers(users: ReadonlyArray<Pick<HostUser, 'object'>>): string {
  return abridged([...new Set(users.map(({ object }) => `${object.kind} ${shown(object.metadata?.name)}`))]);
}

type Index = Map<string, HostUser[]>;

const indexOf = oncePerInput((all): Index => {
  const index: Index = new Map();
  for (const workload of [...all.sets, ...otherPodTemplates(all)]) addAddresses(index, literalsOf(workload));
  for (const object of [...all.ofKind('ConfigMap'), ...all.ofKind('Secret')]) {
    addAddresses(
      index,
      [...entriesOf(object)].map(([called, { content, path }]) => ({
        literal: withoutComments(content),
        object,
        path,
        called,
      })),
    );
  }
  for (const object of all.objects) {
    if (ROUTE_KIND.test(text(object?.kind) ?? '')) {
      addBackends(index, object);
    } else if (isCustomResource(object)) {
      addAddresses(
        index,
        textsIn([object.spec]).map((literal) => ({ literal: withoutComments(literal), object, path: [] })),
      );
    }
  }
  return index;
});

function addAddresses(index: Index, literals: readonly Literal[]): void {
  for (const { literal, object, called = '' } of literals) {
    const isHostSetting = HOST_SETTING.test(called) && !/\n|:\/\//.test(literal);
    for (const { 1: scheme, 2: host, 3: port, index: start } of literal.matchAll(ADDRESS)) {
      const isAddress = Boolean(scheme ?? port) || host.includes('.') || isHostSetting;
      if (!isAddress && !BEFORE_HOST.test(literal.slice(Math.max(0, start - LOOK_BACK), start))) continue;
      if (!isAddress && AFTER_USER.test(literal.slice(start + host.length, start + LOOK_AHEAD))) continue;
      const isOfPod = literal[start - 1] === '.' || BELOW_POD.test(host);
      add(index, host, { object, port: port ? Number(port) : DEFAULT_PORTS[scheme], isRoute: false, isOfPod, called });
    }
  }
}

function addBackends(index: Index, route: Json): void {
  for (const { name, host, namespace, port } of backendsIn(route.spec)) {
    const service = [text(name) ?? text(host), text(namespace)].filter(Boolean).join('.');
    add(index, service, {
      object: route,
      port: integer(port) ?? integer(port?.number) ?? text(port?.name ?? port),
      isRoute: true,
    });
  }
}

function backendsIn(value: Json): Json[] {
  if (value === null || typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([field, child]) =>
    BACKEND_FIELDS.has(field) ? [child].flat().map(map) : backendsIn(child),
  );
}

function add(index: Index, host: string, user: HostUser): void {
  const labels = host.split('.');
  const names = labels.slice(0, POD_NAME.test(labels[0]) ? 2 : 1);
  const namespace = labels[names.length] || namespaceOf(user.object);
  // An object without a namespace may be applied to the one that a full name contains.
  const namespaces =
    namespace !== '' && (labels.includes('svc') || labels.length === names.length + 1) ? [namespace, ''] : [namespace];
  const guess = labels.includes('svc') || user.port !== undefined ? user : { ...user, isGuess: true };
  for (const each of namespaces) {
    for (const name of names) append(index, `${each}/${name}`, each === namespace ? user : guess);
  }
}
