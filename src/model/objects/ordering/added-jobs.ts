import { JOB_OF_LABEL } from '../../identity/labels';
import { oncePerInput } from '../per-container';
import { SetView } from '../set-view';

/** A Job of `addJob()`. */
export interface AddedJob {
  readonly pods: SetView;
  /** The StatefulSet that the Job belongs to, if that is in the input. */
  readonly set?: SetView;
}

export const addedJobsOf = oncePerInput((all): readonly AddedJob[] => {
  const jobs = all.ofKind('Job').map((object) => new SetView(object, all));
  const added = jobs.filter(({ templateLabels }) => JOB_OF_LABEL in templateLabels);
  if (added.length === 0) return [];
  const sets = new Map(all.sets.map((set) => [`${set.namespace}/${set.name}`, set]));
  return added.map((pods) => ({ pods, set: sets.get(`${pods.namespace}/${pods.templateLabels[JOB_OF_LABEL]}`) }));
});
