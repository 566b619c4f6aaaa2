// The labels that Kubernetes adds to the pods of a workload.
import { CONTROLLER_LABELS, POD_NAME_LABEL } from '../identity/labels';
import { type Json, map, text } from '../values/json';

export const JOB_NAME_LABEL = 'batch.kubernetes.io/job-name';

/** Stands for a value that only the cluster knows, or that differs between the pods. It is not a valid label value, so no selector can name it. */
export const GENERATED = '<generated>';

const OF_STATEFUL_SET = Object.fromEntries(CONTROLLER_LABELS.map((key) => [key, GENERATED]));

export function labelsAddedTo({ kind, metadata, spec }: Json): Record<string, string> {
  switch (kind) {
    case 'StatefulSet':
      return { ...OF_STATEFUL_SET, [POD_NAME_LABEL]: `${text(metadata?.name)}-${GENERATED}` };
    case 'Job':
      return labelsOfJob(map(spec), text(metadata?.name) ?? GENERATED);
    case 'CronJob':
      return labelsOfJob(map(spec?.jobTemplate?.spec), GENERATED);
    case 'Deployment':
      return { 'pod-template-hash': GENERATED };
    case 'DaemonSet':
      return { 'controller-revision-hash': GENERATED, 'pod-template-generation': GENERATED };
    default:
      return {};
  }
}

function labelsOfJob({ manualSelector }: Json, name: string): Record<string, string> {
  if (manualSelector === true) return {};
  return {
    [JOB_NAME_LABEL]: name,
    'job-name': name,
    'batch.kubernetes.io/controller-uid': GENERATED,
    'controller-uid': GENERATED,
  };
}
