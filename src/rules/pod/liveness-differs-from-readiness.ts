import { SOFTWARE } from '../../facts';
import { NO_SERVER } from '../../facts/helpers';
import type { OwnCheck } from '../../facts/software';
import { HANDLERS, hasProbe, secondsUntilKilled, probesOf } from '../../model/objects/containers/probes';
import { isDeclared } from '../../model/objects/declared';
import { peerNames } from '../../model/objects/hosts/peer-names';
import { runsDatabase } from '../../model/objects/purpose/purpose';
import { most } from '../../model/objects/scale';
import { votingServer } from '../../model/objects/servers/server-conditions';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { keepsData } from '../../model/objects/storage/keeps-data';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { isMembership } from '../identity/peer-list-complete';
import { probeUses } from '../readers/needs-members';
import type { Rule, Severity } from '../rule';

/** Probe commands that check only the local process, or have "live" in their name. They pass without other members. */
const OF_ITSELF = anyOf(/\bping\b|ping_|live/, () => true);
/** Probe commands that succeed even while the server is still loading its data. */
const AT_ONCE = anyOf(/live/, ({ atOnce }) => atOnce);
/** The assumed crash recovery time in seconds, if a server's is unknown. It is the most common of the known times. */
export const USUAL_RECOVERY = 300;

export const livenessDiffersFromReadiness: Rule = {
  id: 'liveness-differs-from-readiness',
  severity: 'warning',
  failsStart: true,
  title: 'the liveness probe differs from the readiness probe',
  source:
    'kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes; kube-score pod-probes-identical',
  set: (set, report) => {
    for (const holder of set.containers) {
      const { livenessProbe } = holder.container;
      if (probesOf(holder).filter(({ kind }) => kind !== 'startupProbe').length < 2) continue;
      if (!hasIdenticalProbes(holder)) continue;
      const command = list(map(map(livenessProbe).exec).command).join(' ');
      const port = Boolean(map(livenessProbe).tcpSocket);
      const want = most(set) > 1 && !port && !OF_ITSELF.test(command) ? wantOf(set, holder) : undefined;
      // Even a server without peers may fail the probe while it recovers its data.
      const recovery = !port && !AT_ONCE.test(command) && !waitsForRecovery(set, holder) && keepsData(set, holder);
      if (!want && !recovery) continue;
      const { severity, why, fix } = want ? ofMembers(want) : ofSlowStart(set, holder);
      report({
        object: set.object,
        path: [...holder.path, 'livenessProbe'],
        severity,
        // A member that lacks the others becomes ready again when they return.
        ...(want && { failsStart: false }),
        message: explained(
          `livenessProbe of container ${shown(holder.container.name)} runs the same check as its readinessProbe`,
          why,
        ),
        fix,
      });
    }
  },
};

interface Verdict {
  readonly severity: Severity;
  readonly why: string;
  readonly fix: string;
}

function ofMembers(want: string): Verdict {
  return {
    severity: 'warning',
    why: `when a member cannot serve without the others (${want}), the kubelet restarts it, and soon all the members`,
    fix: 'make livenessProbe check only that the process responds, or leave livenessProbe out',
  };
}

/** A database starts more slowly as its data grows. Most other applications do not. */
function ofSlowStart(set: SetView, holder: ContainerView): Verdict {
  if (set.all.serverIn(holder.container)?.software.recovery) {
    return {
      severity: 'warning',
      why: 'the server cannot answer during crash recovery, so the kubelet keeps killing it before the recovery is done',
      fix: 'add a startupProbe that allows enough time for the longest recovery, or leave livenessProbe out',
    };
  }
  return {
    severity: runsDatabase(set, holder) || isDeclared(set) ? 'warning' : 'info',
    why: 'if a start takes longer than the probe allows, the kubelet keeps killing the container before it is ready',
    fix: 'add a startupProbe that allows enough time for the slowest start, or leave livenessProbe out',
  };
}

/** Whether a startup probe, or the delay and the retries of the liveness probe, leave the server time to recover. */
function waitsForRecovery(set: SetView, holder: ContainerView): boolean {
  const { livenessProbe } = holder.container;
  const needed = set.all.serverIn(holder.container)?.software.recovery?.seconds ?? USUAL_RECOVERY;
  return hasProbe(holder, 'startupProbe') || (secondsUntilKilled(map(livenessProbe)) ?? 0) >= needed;
}

/** Whether the liveness and readiness probes of a container have identical handlers. */
export function hasIdenticalProbes({ container: { livenessProbe, readinessProbe } }: ContainerView): boolean {
  const asked = canonical(handlers(livenessProbe));
  return asked !== '{}' && asked === canonical(handlers(readinessProbe));
}

/** Why a member cannot serve without the others, such as `no primary`; undefined if nothing suggests that. */
function wantOf(set: SetView, holder: ContainerView): string | undefined {
  const image = text(holder.container.image) ?? '';
  const software = set.all.serverIn(holder.container)?.software;
  if (software?.decides !== undefined) {
    const { decides, voters, together } = software;
    if (probeUses(holder.container, 'livenessProbe', { http: together?.alone })) return undefined;
    if (votingServer(set) === software || (decides === 'majority' && (set.quorum || !voters?.optional))) {
      return 'no quorum, no leader';
    }
    return decides === 'primary' ? 'no primary' : undefined;
  }
  if (NO_SERVER.test(image)) return undefined;
  // For an unknown image, a list of all members in the container's settings suggests a quorum.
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

/** Serializes a value as JSON with sorted keys. */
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
