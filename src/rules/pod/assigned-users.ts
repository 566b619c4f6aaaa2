import type { SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem } from '../rule';

/** The hint that takes the place of a warning about users and groups on OpenShift. A run reports it only once. */
export function leftToOpenShift(set: SetView, field: string): Omit<Problem, 'object' | 'path'> {
  return {
    severity: 'info',
    oneOf: `StatefulSet ${shown(set.name)}`,
    subjects: { isLeftToPlatform: true },
    message: explained(
      `the pods rely on OpenShift to assign ${field}`,
      'its restricted security context constraints do that, but anyuid and other distributions do not',
    ),
    fix: `leave ${field} out on OpenShift, which rejects an ID outside the range of the namespace; if your cluster is not OpenShift, write platform: kubernetes in the settings`,
  };
}
