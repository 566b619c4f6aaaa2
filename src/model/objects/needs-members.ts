import { entrypointWaits } from './init-wait';
import { peerNames } from './peer-names';
import { type ProbeKind, hasProbe } from './probes';
import { meets } from './server-conditions';
import type { ContainerView, SetView } from './set-view';
import { SOFTWARE, serverOf } from '../../software';
import { parseImage } from '../../software/image';
import type { ProbeTarget, SoftwareFacts } from '../../software/software';
import { type Json, list, map, text } from '../values/json';

/** Members of a known server that serve only when others are there. */
export interface PeerDependency {
  readonly software: SoftwareFacts;
  readonly view: ContainerView;
  /** The probe that fails until then: without the others the pod never becomes ready. */
  readonly probe?: ProbeKind;
  /** Whether the first start may succeed, and only a restart of all pods needs the others. */
  readonly restartOnly: boolean;
}

const known = new WeakMap<SetView, { readonly found?: PeerDependency }>();

/** Whether the members of a set need each other, by what is known of their server; of several members that know each other only. */
export function peerDependency(set: SetView): PeerDependency | undefined {
  const before = known.get(set) ?? { found: find(set) };
  known.set(set, before);
  return before.found;
}

/** A loop that asks for pods by a number that the script counts, as `ping db-$i.db`. */
const ASKS_OTHERS =
  /\b(until|while)\b[^]{0,500}?\b(ping|nslookup|getent|host|dig|nc|curl|wget)\b[^\n]{0,200}-\$\{?\w+\}?\./;

/** Whether no member may serve before others are there: by what it is declared or known to be, or since its start script waits for them. */
export function startsTogether(set: SetView): boolean {
  if (set.bootstrapTogether || peerDependency(set)?.restartOnly === false) return true;
  if (entrypointWaits(set, true).length > 0) return true;
  const words = set.containers
    .filter(({ init }) => !init)
    .flatMap(({ container }) => [...list(container.command), ...list(container.args)]);
  return words.some((word) => ASKS_OTHERS.test(text(word) ?? ''));
}

function find(set: SetView): PeerDependency | undefined {
  if (set.replicas < 2) return undefined;
  for (const view of set.containers.filter(({ init }) => !init)) {
    const software = serverOf(text(view.container.image) ?? '')?.software;
    const { together } = software ?? {};
    const when = together?.when.find((condition) => meets(set, condition));
    if (!software || !together || !when) continue;
    const probe = (['readinessProbe', 'startupProbe'] as const).find(
      (kind) => hasProbe(view, kind) && together.checks.some((check) => asks(view.container, kind, check)),
    );
    return { software, view, probe, restartOnly: when.restartOnly === true };
  }
  return undefined;
}

/** Whether some list names two members. */
export function isListed(set: SetView): boolean {
  return new Set(peerNames(set).map(({ ordinal }) => ordinal)).size > 1;
}

/** Whether a container may serve only with a majority, by the server that it is known or looks to be, or since the members name each other. */
export function mayNeedMajority(set: SetView, { container }: ContainerView): boolean {
  const image = text(container.image) ?? '';
  const decided = serverOf(image)?.software.decides;
  if (decided !== undefined) return decided === 'majority';
  const hints = [parseImage(image).repository, ...list(container.ports).map((port) => String(map(port).containerPort))];
  return (
    isListed(set) ||
    SOFTWARE.some(({ decides, words }) => decides === 'majority' && hints.some((word) => words.test(word)))
  );
}

/** Whether a probe of a container makes a check. */
export function asks(container: Json, kind: ProbeKind, { http, command, port }: ProbeTarget): boolean {
  const { httpGet, exec, tcpSocket } = map(container[kind]);
  if (http?.test(text(map(httpGet).path) ?? '')) return true;
  if (command?.test(list(map(exec).command).join(' '))) return true;
  if (port === undefined || !tcpSocket) return false;
  const probed = map(tcpSocket).port;
  const named = list(container.ports)
    .map(map)
    .find(({ name }) => name === probed);
  return Number(probed) === port || Number(named?.containerPort) === port;
}
