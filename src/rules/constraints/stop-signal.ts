import { CONTAINER, podOf } from './rows';
import { shown } from '../../model/values/json';
import type { Constraint } from '../fields/constraint';
import { STOP_SIGNALS } from '../fields/gated-fields';

const NAMED_SIGNALS =
  'ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS TERM TRAP ' +
  'TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ RTMIN RTMAX';
const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`);

/** @see kubernetes v1.38.0-rc.0 pkg/apis/core/validation/validation.go (validateStopSignal) */
const SIGNALS: ReadonlyMap<unknown, readonly string[]> = new Map([
  [
    'linux',
    [...NAMED_SIGNALS.split(' '), ...numbered('RTMIN+', 15), ...numbered('RTMAX-', 14)].map((name) => `SIG${name}`),
  ],
  ['windows', ['SIGKILL', 'SIGTERM']],
]);

const FIELD = `${CONTAINER}.lifecycle.stopSignal`;

/** The rows of `pod-os-valid` about `stopSignal`, whose values depend on the operating system. */
export const STOP_SIGNAL_ROWS: readonly Constraint[] = [
  {
    field: FIELD,
    since: STOP_SIGNALS,
    accepts: (_, at) => Boolean(podOf(at).os),
    message: 'stopSignal is set in a pod without os.name',
    fix: 'write os: { name: linux } in the spec of the pod, or remove stopSignal',
  },
  {
    field: FIELD,
    since: STOP_SIGNALS,
    accepts: (signal, at) => SIGNALS.get(podOf(at).os?.name)?.includes(signal) ?? true,
    message: (signal, at) => `stopSignal is ${shown(signal)}, which is not a signal of ${podOf(at).os.name}`,
    fix: (_, at) =>
      podOf(at).os.name === 'windows' ? 'write SIGTERM or SIGKILL' : 'write the full name, such as SIGINT or SIGTERM',
  },
];
