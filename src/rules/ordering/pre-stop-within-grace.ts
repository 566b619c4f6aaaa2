import { type Json, integer, isSet, list, map, shown } from '../../model/values/json';
import { causing, explained, withPrefix } from '../../text/message';
import type { Rule, Problem } from '../rule';

/** The first minor version that accepts a sleep of 0 seconds (feature gate PodLifecycleSleepActionAllowZero). */
const ZERO = 33;
/** Commands that tell the server to shut down, such as the lame duck mode of NATS. */
const STOPS_FIRST = /(?:\bp?kill(?:all)?|[\s=](?:shutdown|stop|quit|ldm))(?=[\s;&="']|$)/i;

const UNITS: Record<string, number> = { s: 1, m: 60, h: 3600, d: 86400 };

/**
 * The longest literal `sleep` in a command, in seconds. Sleeps are not summed, as they may be in different branches.
 */
function sleepOf(command: unknown): number {
  const script = scriptOf(command);
  return Math.max(
    0,
    ...[...script.matchAll(/\bsleep +([0-9]+(?:\.[0-9]+)?)([smhd]?)\b/g)].map((m) => Number(m[1]) * UNITS[m[2] || 's']),
  );
}

function scriptOf(command: unknown): string {
  return list(command)
    .map((part) => (typeof part === 'object' ? '' : String(part)))
    .join(' ');
}

/** The seconds of a hook's `sleep` handler, which default to 0; undefined if it has no such handler. */
function nativeSleep({ sleep }: Json): unknown {
  return (sleep ?? undefined) === undefined ? undefined : (map(sleep).seconds ?? 0);
}

/** Checks the sleep of a preStop hook against the grace period and the Kubernetes version. */
function problem(
  preStop: Json,
  grace: number,
  minor: number,
): Pick<Problem, 'message' | 'fix' | 'rejected' | 'severity' | 'proof'> | undefined {
  const hasOtherHandler = ['exec', 'httpGet', 'tcpSocket'].some((handler) => isSet(preStop[handler]));
  const native = minor < 30 && hasOtherHandler ? undefined : nativeSleep(preStop);
  if (native !== undefined && minor < 30) {
    return {
      message: causing(
        `preStop uses sleep, which Kubernetes 1.${minor} drops`,
        'the hook is left without a handler and no pod is created',
      ),
      fix: 'write exec: { command: [sleep, "<seconds>"] }, or target Kubernetes 1.30 or later',
      proof: 'rejected',
    };
  }
  if (native === 0 && minor < ZERO) {
    return {
      message: `preStop sleeps 0 seconds, which Kubernetes 1.${minor} rejects`,
      fix: 'sleep for one second, or remove the hook',
      proof: 'rejected',
    };
  }

  const seconds = typeof native === 'number' ? native : sleepOf(map(preStop.exec).command);
  const validatesTemplates = minor >= 34;
  const fix =
    'shorten the sleep, or raise terminationGracePeriodSeconds to the sleep plus the time that the shutdown takes';
  if (seconds < 0) {
    return {
      message: `preStop sleeps ${seconds} seconds, which is negative`,
      fix,
      rejected: validatesTemplates,
      proof: 'rejected',
    };
  }
  if (seconds < grace) return undefined;
  if (STOPS_FIRST.test(scriptOf(map(preStop.exec).command).split(/\bsleep\b/)[0])) {
    return {
      severity: 'info',
      message: explained(
        `preStop seems to stop the server, and then sleeps ${seconds} seconds`,
        `the hook ends with the server, which is killed only if it needs more than ${grace} seconds`,
      ),
      fix,
    };
  }
  const isInvalid = typeof native === 'number' && seconds > grace;
  return {
    message: causing(
      `preStop sleeps ${seconds} seconds, but the pod has only ${grace} seconds to stop`,
      'the process is killed without a clean shutdown',
    ),
    fix,
    rejected: validatesTemplates && isInvalid,
    proof: isInvalid ? 'rejected' : 'none',
  };
}

export const preStopWithinGrace: Rule = {
  id: 'pre-stop-within-grace',
  severity: 'error',
  title: 'a preStop hook ends within terminationGracePeriodSeconds',
  source:
    'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L3369; v1.28.15 pkg/kubelet/kuberuntime/kuberuntime_container.go L737-L743',
  set: (set, report, { minor }) => {
    const grace = integer(set.pod.terminationGracePeriodSeconds) ?? 30;
    for (const { container, path } of set.containers) {
      const preStop = map(map(container.lifecycle).preStop);
      const found = problem(preStop, grace, minor);
      // No hook fits into a grace period of 0, so in that case report only a `sleep` that the API server rejects.
      if (!found || (grace <= 0 && found.proof !== 'rejected')) continue;
      report({
        object: set.object,
        path: [...path, 'lifecycle', 'preStop'],
        message: withPrefix(`container ${shown(container.name)}: `, found.message),
        fix: found.fix,
        rejected: found.rejected,
        severity: found.severity,
        proof: found.proof,
      });
    }
  },
};
