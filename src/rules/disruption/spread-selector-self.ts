import { CONTROLLER_LABELS } from '../../model/identity/labels';
import { selectsOperatorPods } from '../../model/objects/completion/operator-workloads';
import type { ObjectSet } from '../../model/objects/object-set';
import { hasNamedMembers, isSinglePod } from '../../model/objects/purpose/purpose';
import { most } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { cleaned, requiredLabels, workloadsOf } from '../../model/objects/workloads';
import { list, shown } from '../../model/values/json';
import { selects } from '../../model/values/selector';
import { causing } from '../../text/message';
import { POD } from '../constraints/rows';
import {
  type SpreadTerm,
  antiAffinityTerms,
  isSelector,
  spreadConstraints,
  spreadsItself,
} from '../readers/spread-terms';
import type { Problem, Rule } from '../rule';
import { labelsToPaste } from '../safe-fixes';

export const spreadSelectorSelf: Rule = {
  id: 'spread-selector-self',
  severity: 'error',
  title: 'the topology spread constraints and anti-affinity of a StatefulSet select its own pods',
  source:
    'kubernetes v1.28.15 pkg/scheduler/framework/plugins/podtopologyspread/common.go L151-L166 (countPodsMatchSelector); v1.36.3 pkg/api/pod/warnings.go',
  dependsOn: [`${POD}.topologySpreadConstraints[].labelSelector`],
  all: (all, report, { closedWorld }) => {
    for (const set of all.sets) {
      // Another rule reports a StatefulSet selector that misses its own pods. Do not report copies of it again.
      if (set.selector !== undefined && !selects(cleaned(set.selector), set.templateLabels)) continue;
      const constraints = spreadConstraints(set).filter(
        (term) => !spreadsItself(set, term) || missesOwnPods(set, term),
      );
      const own = [...spreadConstraints(set), ...antiAffinityTerms(set)].some((term) => spreadsItself(set, term));
      const missed = [
        ...constraints,
        ...(own ? [] : antiAffinityTerms(set).filter((term) => isMistake(all, set, term))),
      ];
      for (const missing of missed) {
        const labelSelector = missing.term.labelSelector;
        const found = verdict(all, set, missing);
        const { severity, outside } = closedWorld ? found : lowered(set, found);
        report({
          object: set.object,
          path: [...missing.path, 'labelSelector'],
          severity,
          outside,
          message: causing(
            `labelSelector is ${labelSelector ? shown(labelSelector) : 'missing'}, ${reading(set, labelSelector)}`,
            'the pods of this StatefulSet are not counted, so all of them may run on one node',
          ),
          ...remedy(set, missing),
          set,
        });
      }
    }
  },
};

type Verdict = Pick<Problem, 'severity' | 'outside'>;

/**
 * Chooses the severity for a selector that misses the StatefulSet's pods. It is an error if the selector was meant for
 * them, a warning if it selects another known workload, and otherwise may refer to pods outside the manifests.
 */
function verdict(all: ObjectSet, set: SetView, { term: { labelSelector } }: SpreadTerm): Verdict {
  if (!isSelector(labelSelector) || isEmpty(labelSelector)) return {};
  if (workloadsOf(all).selectedBy(set.namespace, labelSelector).length > 0) return { severity: 'warning' };
  return requiredLabels(labelSelector).every(isOwn(set)) ? {} : { outside: true };
}

/**
 * A single pod has nothing to be spread from, and only members that name each other depend on it. A plain warning,
 * unlike an error without proof, lets diff stop the change that makes the pods such members.
 */
function lowered(set: SetView, found: Verdict): Verdict {
  if (isSinglePod(set)) return { severity: 'info' };
  return hasNamedMembers(set) ? found : { severity: 'warning' };
}

function remedy(set: SetView, { term, required }: SpreadTerm): Pick<Problem, 'fix' | 'correction'> {
  const labelSelector = `{ matchLabels: ${labelsToPaste(set)} }`;
  const caveat = required
    ? `; first make sure that the nodes have ${most(set)} different values of ${shown(term.topologyKey)}, because otherwise pods stay Pending`
    : '';
  return { fix: `write labelSelector: ${labelSelector}${caveat}`, correction: { set: { labelSelector } } };
}

/** The part of the message that explains why the selector does not match the pods. */
function reading(set: SetView, labelSelector: unknown): string {
  if (!isSelector(labelSelector)) return 'which selects no pod';
  return isEmpty(labelSelector)
    ? 'and a constraint with an empty selector counts no pods'
    : `but the pods have the labels ${shown(set.templateLabels)}`;
}

/**
 * Whether a spread constraint has an empty selector to which matchLabelKeys adds no label. The scheduler then counts no
 * pods, although an empty selector matches all pods elsewhere.
 */
function missesOwnPods({ templateLabels }: SetView, { term }: SpreadTerm): boolean {
  return (
    isEmpty(term.labelSelector) &&
    !list(term.matchLabelKeys).some((key) => key in templateLabels || CONTROLLER_LABELS.includes(key))
  );
}

function isEmpty(selector: unknown): boolean {
  const { matchLabels, matchExpressions } = cleaned(selector);
  return Object.keys(matchLabels).length === 0 && matchExpressions.length === 0;
}

/**
 * Whether an anti-affinity term was probably meant for the StatefulSet's own pods: it resembles their labels and
 * selects no known workload. Avoiding another workload is legitimate.
 */
function isMistake(all: ObjectSet, set: SetView, { term }: SpreadTerm): boolean {
  if (term.namespaces || term.namespaceSelector || term.mismatchLabelKeys) return false;
  if (!isSelector(term.labelSelector)) return true;
  const labels = requiredLabels(term.labelSelector);
  const alike = labels.length > 0 && (labels.every(([key]) => key in set.templateLabels) || labels.some(isOwn(set)));
  if (selectsOperatorPods(all, set.namespace, term.labelSelector)) return false;
  return alike && workloadsOf(all).selectedBy(set.namespace, term.labelSelector).length === 0;
}

/** Returns a test for whether a label's value, under any key, is the StatefulSet's name or a value of its selector. */
function isOwn(set: SetView): (label: readonly [key: string, value: string]) => boolean {
  const values = new Set([set.name, ...Object.values(cleaned(set.selector).matchLabels).map(String)]);
  return ([, value]) => values.has(value);
}
