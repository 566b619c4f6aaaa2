import { DeclarationProblem } from './problem';

/**
 * Reports pod labels that contradict the selector, which the Service, PodDisruptionBudget and spread constraints use
 * too.
 */
export function labelProblems(
  selector: { readonly [key: string]: string },
  podLabels: { readonly [key: string]: string } = {},
): DeclarationProblem[] {
  return Object.keys(selector)
    .filter((key) => key in podLabels && podLabels[key] !== selector[key])
    .map((key) => ({
      ruleId: 'selector-matches-template',
      field: `podMetadata.labels[${JSON.stringify(key)}]`,
      message:
        `the pod label would be ${JSON.stringify(podLabels[key])}, but the selector requires ${JSON.stringify(selector[key])}: ` +
        'the API server rejects the StatefulSet, and its Service and PodDisruptionBudget select no pods',
      fix: 'leave the label out here, or set it in selector or app',
    }));
}
