import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const replicasExplicit: Rule = {
  id: 'replicas-explicit',
  // Only info: the default of 1 is valid, and harm only comes from removing the field from a running StatefulSet.
  severity: 'info',
  title: 'spec.replicas is set, unless an autoscaler manages it',
  source: 'kubernetes v1.28.15 pkg/apis/apps/v1/defaults.go L144',
  set: ({ object, replicasWritten, scaler, range }, report) => {
    if (replicasWritten || scaler || range) return;
    report({
      object,
      path: ['spec', 'replicas'],
      message: explained(
        'spec.replicas is not set',
        'the first apply starts 1 pod, and removing the field from a running StatefulSet can scale it down to 1',
      ),
      fix: 'write spec.replicas, or add the HorizontalPodAutoscaler that manages it to the manifests',
    });
  },
};
