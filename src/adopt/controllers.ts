import { isSame } from '../diff/engine/differences';
import { isLive, lastApplied } from '../diff/engine/kept';
import { Json, map } from '../model/values/json';

/** What the API server fills into the spec of the other kinds that run pods. `npm run test:all -- adopt -- styles` holds it against a real one. */
const DEFAULTS: Readonly<Record<string, Json>> = {
  Deployment: {
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } },
  },
  DaemonSet: {
    revisionHistoryLimit: 10,
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
  },
  CronJob: { concurrencyPolicy: 'Allow', suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 },
  Job: {
    backoffLimit: 6,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: 'TerminatingOrFailed',
  },
};

/** Filled in only if both are missing: either one alone means something else. */
const SINGLE_RUN = { completions: 1, parallelism: 1 };

/** With them, the API server refuses to create the Job again. */
const JOB_LABELS = ['controller-uid', 'job-name', 'batch.kubernetes.io/controller-uid', 'batch.kubernetes.io/job-name'];

/** The fields of a spec that the server has filled in. What the last apply held is not among them: the next one would try to remove it. */
export function filledFields(object: Json): string[] {
  if (!isLive(object)) return [];
  const spec = map(object.spec);
  const applied = map(lastApplied(object)?.spec);
  const isFilled = ([key, value]: [string, Json]) => isSame(spec[key], value) && applied[key] === undefined;
  const filled = Object.entries(map(DEFAULTS[object.kind]))
    .filter(isFilled)
    .map(([key]) => key);
  if (object.kind === 'Job' && Object.entries(SINGLE_RUN).every(isFilled)) filled.push(...Object.keys(SINGLE_RUN));
  return filledLabels(object).length > 0 ? [...filled, 'selector'] : filled;
}

/** The labels that the server has given to an object and to its pod template. */
export function filledLabels(object: Json): string[] {
  return object.apiVersion === 'batch/v1' && object.kind === 'Job' && isLive(object) && !object.spec?.manualSelector
    ? JOB_LABELS
    : [];
}
