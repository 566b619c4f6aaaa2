import { type FieldPath, list, map, shown, text } from './json';
import { badLabels, isLabelValue, isQualifiedName } from './label-syntax';

/** A part of a selector that the API server rejects. */
export interface SelectorFault {
  readonly path: FieldPath;
  readonly message: string;
  readonly fix: string;
}

const LISTED = ['In', 'NotIn'];
const BARE = ['Exists', 'DoesNotExist'];

/** The faults of a label selector, apart from values of the wrong type. */
export function selectorFaults(selector: unknown): SelectorFault[] {
  const { matchLabels, matchExpressions } = map(selector);
  return [
    ...labelFaults(matchLabels).map((fault) => ({ ...fault, path: ['matchLabels', ...fault.path] })),
    ...list(matchExpressions)
      .map(map)
      .flatMap((expression, i) =>
        expressionFaults(expression).map((fault) => ({ ...fault, path: ['matchExpressions', i, ...fault.path] })),
      ),
  ];
}

/** The invalid keys and values among the labels that a selector requires. */
export function labelFaults(labels: unknown): SelectorFault[] {
  return badLabels(labels)
    .filter(({ key }) => typeof map(labels)[key] === 'string' || !isQualifiedName(key))
    .map(({ key, problem }) => ({
      path: [key],
      message: problem,
      fix: 'write the label exactly as it is on the pods',
    }));
}

function expressionFaults({ key, operator, values }: Record<string, unknown>): SelectorFault[] {
  const faults: SelectorFault[] = [];
  const fault = (field: string | readonly (string | number)[], message: string, fix: string) =>
    faults.push({ path: [field].flat(), message, fix });
  if (!isQualifiedName(text(key) ?? '')) {
    fault('key', `key ${shown(key)} is not a valid label key`, 'write the key of a label of the pods');
  }
  if (LISTED.includes(String(operator))) {
    if (list(values).length === 0) {
      fault('values', `operator ${operator} has no values`, 'list the values, or write operator Exists');
    }
    list(values).forEach((value, i) => {
      if (typeof value === 'string' && !isLabelValue(value)) {
        fault(
          ['values', i],
          `${shown(value)} is not a valid label value`,
          'write the value exactly as it is on the pods',
        );
      }
    });
  } else if (BARE.includes(String(operator))) {
    if (list(values).length > 0) {
      fault(
        'values',
        `operator ${operator} has the values ${shown(values)}`,
        'remove the values, or write operator In',
      );
    }
  } else {
    fault('operator', `operator ${shown(operator)} is not In, NotIn, Exists or DoesNotExist`, 'write one of them');
  }
  return faults;
}
