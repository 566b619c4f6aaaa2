import { keepsData } from '../../model/objects/keeps-data';
import { asks } from '../../model/objects/needs-members';
import { peerNames } from '../../model/objects/peer-names';
import { HANDLERS, hasProbe, secondsUntilKilled, probesOf } from '../../model/objects/probes';
import { most } from '../../model/objects/scale';
import { votingServer } from '../../model/objects/server-conditions';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { list, map, shown, text } from '../../model/values/json';
import { SOFTWARE, serverOf } from '../../software';
import { NO_SERVER } from '../../software/helpers';
import type { OwnCheck } from '../../software/software';
import { explained } from '../../text/message';
import { isMembership } from '../identity/peer-list-complete';
import type { Json, Rule } from '../rule';

/** Commands that ask the process itself, or are called after liveness: they do not fail for want of other members. */
const OF_ITSELF = anyOf(/\bping\b|ping_|live/, () => true);
/** Of these, the ones that succeed while data is still being read. */
const AT_ONCE = anyOf(/live/, ({ atOnce }) => atOnce);
/** Seconds for a server whose time to recover is not known: the most common figure of the known ones. */
const USUAL_RECOVERY = 300;

export const livenessDiffersFromReadiness: Rule = {
  id: 'liveness-differs-from-readiness',
  severity: 'warning',
  scope: 'set',
  title: 'the liveness probe differs from the readiness probe',
  source:
    'kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes; kube-score pod-probes-identical',
  set: (set, report) => {
    for (const holder of set.containers) {
      const { livenessProbe } = holder.container;
      if (probesOf(holder).filter(({ kind }) => kind !== 'startupProbe').length < 2) continue;
      if (!asksTheSame(holder)) continue;
      const command = list(map(map(livenessProbe).exec).command).join(' ');
      const port = Boolean(map(livenessProbe).tcpSocket);
      const want = most(set) > 1 && !port && !OF_ITSELF.test(command) ? wantOf(set, holder) : undefined;
      // It has no others to wait for, and may have to read its data first.
      const recovery = !port && !AT_ONCE.test(command) && !waitsForRecovery(holder) && keepsData(set, holder);
      if (!want && !recovery) continue;
      report({
        object: set.object,
        path: [...holder.path, 'livenessProbe'],
        message: explained(
          `livenessProbe of container ${shown(holder.container.name)} runs the same check as its readinessProbe`,
          want
            ? `when a member cannot serve without the others (${want}), the kubelet restarts it, and soon all the members`
            : 'the server cannot answer during crash recovery, so the kubelet keeps killing it before the recovery is done',
        ),
        fix: want
          ? 'make livenessProbe check only that the process responds, or leave livenessProbe out'
          : 'add a startupProbe that allows enough time for the longest recovery, or leave livenessProbe out',
      });
    }
  },
};

/** Whether a startup probe, or the delay and the retries of the liveness probe, leave the server time to recover. */
function waitsForRecovery(holder: ContainerView): boolean {
  const { image, livenessProbe } = holder.container;
  const needed = serverOf(text(image) ?? '')?.software.recovery?.seconds ?? USUAL_RECOVERY;
  return hasProbe(holder, 'startupProbe') || (secondsUntilKilled(map(livenessProbe)) ?? 0) >= needed;
}

/** Whether liveness and readiness of a container ask one thing. */
export function asksTheSame({ container: { livenessProbe, readinessProbe } }: ContainerView): boolean {
  const asked = canonical(handlers(livenessProbe));
  return asked !== '{}' && asked === canonical(handlers(readinessProbe));
}

/** What a member needs from the others before it can serve; undefined if nothing suggests that it needs them. */
function wantOf(set: SetView, holder: ContainerView): string | undefined {
  const image = text(holder.container.image) ?? '';
  const software = serverOf(image)?.software;
  if (software?.decides !== undefined) {
    const { decides, voters, together } = software;
    if (asks(holder.container, 'livenessProbe', { http: together?.alone })) return undefined;
    if (votingServer(set) === software || (decides === 'majority' && (set.quorum || !voters?.optional))) {
      return 'no quorum, no leader';
    }
    return decides === 'primary' ? 'no primary' : undefined;
  }
  if (NO_SERVER.test(image)) return undefined;
  // Of an image that nobody knows, what it says of its members.
  const listed = peerNames(set).some(
    (peer) => isMembership(peer) && holder.path.every((part, i) => peer.path[i] === part),
  );
  return set.quorum || set.bootstrapTogether || listed ? 'no quorum, no leader' : undefined;
}

function anyOf(usual: RegExp, fits: (check: OwnCheck) => boolean): RegExp {
  const known = SOFTWARE.flatMap(({ ownChecks = [] }) => ownChecks)
    .filter(fits)
    .map(({ command }) => command);
  return new RegExp([usual, ...known].map(({ source }) => source).join('|'), 'i');
}

function handlers(probe: Json): Json {
  return Object.fromEntries(
    HANDLERS.map((name) => [name, map(probe)[name]]).filter(([, handler]) => handler !== undefined && handler !== null),
  );
}

/** JSON in which the order of keys does not count. */
function canonical(value: Json): string {
  return JSON.stringify(value, (_, part) => {
    if (part === null || typeof part !== 'object' || Array.isArray(part)) return part;
    return Object.fromEntries(
      Object.keys(part)
        .sort()
        .map((key) => [key, part[key]]),
    );
  });
}
