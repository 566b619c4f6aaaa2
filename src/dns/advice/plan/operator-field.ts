import { NEEDS_NO_CHANGE, hasEffectAlready, nothing, DeliveryPlan } from './plan';
import { SHORTEST_TTL } from '../../../model/corefile/own-cache-lines';
import { Question } from '../question';
import { remedy } from '../remedy';

/** Plans a shorter TTL for negative answers, set through OpenShift's DNS operator. */
export function operatorField(question: Question): DeliveryPlan {
  const { situation, zones, file } = question;
  if (hasEffectAlready(file, question, { ...remedy(situation, zones, file), disables: false })) {
    return nothing(NEEDS_NO_CHANGE);
  }
  return {
    kind: 'operator-field',
    negativeTtl: SHORTEST_TTL,
    reasons: [situation.platform.because],
    costs: [
      `this applies to every name: negative answers for external names are also cached for only ${SHORTEST_TTL} s, so more queries go upstream`,
      'positive answers stay cached, so clients still use the old address of a restarted member; the operator has no setting for individual names',
    ],
    refusals: [],
  };
}
