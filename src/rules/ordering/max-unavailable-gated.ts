import { MAX_UNAVAILABLE } from '../../model/objects/disruption/update-order';
import {
  isMaxUnavailable,
  rollingUpdate,
  rolls,
  podsUpdatedAtOnce,
  updateCanLoseQuorum,
} from '../../model/objects/disruption/update-strategy';
import { most } from '../../model/objects/scale';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const maxUnavailableGated: Rule = {
  id: 'max-unavailable-gated',
  severity: 'warning',
  title: 'a rolling update does not rely on maxUnavailable before Kubernetes 1.37',
  source:
    'kubernetes v1.28.15 pkg/registry/apps/statefulset/strategy.go dropStatefulSetDisabledFields; kubernetes#137904, kubernetes#139466',
  set: (set, report, { minor }) => {
    const maxUnavailable = rollingUpdate(set).maxUnavailable ?? undefined;
    if (
      !isMaxUnavailable(maxUnavailable) ||
      minor >= MAX_UNAVAILABLE ||
      !rolls(set) ||
      updateCanLoseQuorum(set, minor)
    ) {
      return;
    }
    // If maxUnavailable amounts to one pod, dropping the field changes nothing.
    if (Math.min(podsUpdatedAtOnce(set, most(set)), most(set)) < 2) return;
    const off = minor === 35 ? 'Kubernetes 1.35, from 1.35.4 on,' : `Kubernetes 1.${minor}`;
    report({
      object: set.object,
      path: ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'],
      message: causing(
        `maxUnavailable is ${shown(maxUnavailable)}, but ${off} silently drops the field unless the feature gate MaxUnavailableStatefulSet is on`,
        'the update replaces one pod at a time',
      ),
      fix: 'leave maxUnavailable out, or target Kubernetes 1.37 or later',
    });
  },
};
