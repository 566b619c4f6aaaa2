import * as labels from '../../model/identity/labels';
import type { DeclarationProblem } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { compact } from '../values/compact';

type Labels = Record<string, string>;

export interface SetLabels {
  readonly selector: Labels;
  /** The labels of the pods, without those of `PlatformDefaults`. */
  readonly ofPods: Labels;
  /** The labels that all objects of the workload share. */
  readonly ofObjects: Labels;
}

/** @param name the name of the StatefulSet */
export function labelsOf(name: string, props: StatefulWorkloadProps): SetLabels {
  const [app, instance] = [props.app?.name ?? name, props.app?.instance ?? name];
  const parts = compact({ [labels.APP_COMPONENT]: props.app?.component, [labels.APP_PART_OF]: props.app?.partOf });
  const own = labels.selectorLabels(app, instance, props.untracked ? labels.SET_LABEL : undefined);
  const selector = props.selector ?? own;
  const recommended = props.podDefaults?._level === 'none' ? {} : { ...own, ...(parts as Labels) };
  return {
    selector,
    ofPods: { ...recommended, ...selector, ...props.podMetadata?.labels },
    ofObjects: props.commonLabels ?? {
      ...labels.selectorLabels(app, instance),
      ...(parts as Labels),
      [labels.APP_MANAGED_BY]: 'cdk8s',
      ...props.metadata?.labels,
    },
  };
}

/** Reports pod labels that contradict the selector, which the Service, PodDisruptionBudget and spread constraints use too. */
export function labelProblems({ selector, ofPods }: SetLabels): DeclarationProblem[] {
  return Object.keys(selector)
    .filter((key) => ofPods[key] !== selector[key])
    .map((key) => ({
      ruleId: 'selector-matches-template',
      field: `podMetadata.labels[${JSON.stringify(key)}]`,
      message:
        `the pod label would be ${JSON.stringify(ofPods[key])}, but the selector requires ${JSON.stringify(selector[key])}: ` +
        'the API server rejects the StatefulSet, and its Service and PodDisruptionBudget select no pods',
      fix: 'leave the label out here, or set it in selector or app',
    }));
}
