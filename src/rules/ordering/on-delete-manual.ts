import { map } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const onDeleteManual: Rule = {
  id: 'on-delete-manual',
  // Only info: OnDelete is a deliberate choice, and operators that use it delete the pods themselves.
  severity: 'info',
  title: 'with the OnDelete update strategy, you or an operator delete the pods after each change',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L659',
  set: ({ spec, object }, report) => {
    if (map(spec.updateStrategy).type !== 'OnDelete') return;
    report({
      object,
      path: ['spec', 'updateStrategy', 'type'],
      message: causing(
        'type is OnDelete',
        'a pod gets a changed template only when it is deleted, so if one is lost before you update the others, the pods run two different revisions',
      ),
      fix: 'delete the pods one at a time after each change (an operator may do this for you), or write type: RollingUpdate',
    });
  },
};
