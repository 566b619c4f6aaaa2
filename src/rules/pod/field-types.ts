import { explained } from '../../text/message';
import { describeMismatch } from '../fields/kinds';
import { ALWAYS, Rule } from '../rule';

export const fieldTypes: Rule = {
  id: 'field-types',
  severity: 'error',
  title: 'every field has the type that the API server expects: string, boolean, number, list or object',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/api (apps/v1, autoscaling/v2, core/v1, policy/v1, networking/v1, storage/v1 types.go); run of v1.28.15 and v1.36.3 with each of these fields',
  rejected: ALWAYS,
  mismatch: (mismatch, object) => {
    const { path, expected, unreadable } = mismatch;
    if (!unreadable) return undefined;
    return {
      object,
      path,
      unreadable,
      message: explained(
        `${describeMismatch(object, mismatch)}, which the API server cannot read`,
        `it rejects the ${object.kind}`,
      ),
      fix: `write ${expected}`,
    };
  },
};
