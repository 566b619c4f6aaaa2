import { annotations, labels, labelValue, qualified } from './allow';
import { Allow, INT64, int64, list, Struct, text } from './shape';
import { ValueCheck, typed } from './typed';
import { map } from '../../model/values/json';
import { isQualifiedName } from '../../model/values/label-syntax';

/** The API server truncates a generateName to this many characters. */
const MADE_FROM = 58;

type NameTest = (name: string, minor: number) => boolean;

const OWNER = typed('OwnerReference', {}, ['apiVersion', 'kind', 'name', 'uid'], (value) => {
  const { apiVersion, kind } = map(value);
  if (/\/$|\/.*\//.test(String(apiVersion))) return 'an apiVersion with a group and a version, such as apps/v1';
  return apiVersion === 'v1' && kind === 'Event' ? 'an owner other than an Event' : undefined;
});
/** Allows at most one owner with `controller: true`. Identical owner references count as one. */
const oneController: Allow = (value: any[]) => {
  const controllers = value
    .map(map)
    .filter(({ controller }) => controller === true)
    .map(({ apiVersion, kind, name, uid, blockOwnerDeletion }) =>
      JSON.stringify([apiVersion, kind, name, uid, blockOwnerDeletion ?? null]),
    );
  return new Set(controllers).size > 1 ? 'controller: true for only one owner' : undefined;
};
const OWNERS = list(OWNER, oneController);

/** The built-in finalizers, which need no domain prefix. */
const STANDARD = ['kubernetes', 'orphan', 'foregroundDeletion'];
const FINALIZER = 'a name with a domain, such as example.org/name';
const qualifiedFinalizer: Allow = (value) => (isQualifiedName(value) ? undefined : FINALIZER);
const standardFinalizer: Allow = (value) =>
  STANDARD.includes(value) || (isQualifiedName(value) && value.includes('/')) ? undefined : FINALIZER;
const oneWay: Allow = (value: any[]) =>
  value.includes('orphan') && value.includes('foregroundDeletion')
    ? 'orphan or foregroundDeletion, but not both'
    : undefined;
const FINALIZERS = list(text(standardFinalizer), oneWay);

/** The API server overwrites `generation` only for some kinds. For the others, it rejects a negative value. */
const GENERATION = int64((value) =>
  value < 0 ? 'the metadata without generation, which the API server sets itself' : undefined,
);

/** `ObjectMeta` of a pod template. Its ownerReferences are not checked, because pods do not inherit them. */
export const POD_METADATA = typed('ObjectMeta', { finalizers: FINALIZERS });
/** `ObjectMeta` of a volume claim template, which is copied to the PVCs. */
export const CLAIM_METADATA = typed('ObjectMeta', {
  finalizers: FINALIZERS,
  generation: GENERATION,
  ownerReferences: OWNERS,
});
/** `ObjectMeta` of a StatefulSet. */
export const setMetadata = (generated: NameTest, expected: string): Struct =>
  typed(
    'ObjectMeta',
    { finalizers: FINALIZERS, generateName: prefixOf(generated, expected), ownerReferences: OWNERS },
    [],
    generates(generated, expected),
  );
const checked = (generated: NameTest, expected: string): Readonly<Record<string, ValueCheck>> => ({
  labels,
  annotations,
  generateName: prefixOf(generated, expected),
  ownerReferences: OWNERS,
  finalizers: FINALIZERS,
  generation: GENERATION,
});
/** `ObjectMeta` of an object other than a StatefulSet. `other` overrides the checks of individual fields. */
export const metadata = (
  generated: NameTest,
  expected: string,
  other: Readonly<Record<string, ValueCheck>> = {},
): Struct => typed('ObjectMeta', { ...checked(generated, expected), ...other }, [], generates(generated, expected));

/** Accepts any `generation`, for kinds where the API server resets it to 1 on creation. */
export const COUNTED = { generation: INT64 };

/** Overrides the finalizer check, for kinds that accept finalizers without a domain prefix. */
export const ANY_FINALIZER = { finalizers: list(text(qualifiedFinalizer), oneWay) };

/** Requires a name that is valid for the kind, or a generated one. */
export function named(holds: NameTest, expected: string): Struct {
  const name: Allow = (value, minor) => (value === '' || holds(value, minor) ? undefined : expected);
  return typed('ObjectMeta', { ...checked(holds, expected), name }, [], (value, minor) => {
    if (!map(value).name && !map(value).generateName) return 'a name';
    return generates(holds, expected)(value, minor);
  });
}

/**
 * `generateName` may end with a hyphen, since the API server appends to it. The server then validates neither the hyphen nor the
 * character before it.
 */
export function prefixOf(holds: NameTest, expected: string): Allow {
  return (value, minor) => {
    if (value === '') return undefined;
    const validated = value.length > 1 && value.endsWith('-') ? `${value.slice(0, -2)}a` : value;
    return holds(validated, minor) ? undefined : expected;
  };
}

/** Without a name, the generated one must be valid as a whole. Errors in `generateName` itself are not repeated. */
export function generates(holds: NameTest, expected: string): Allow {
  const refused = prefixOf(holds, expected);
  return (value, minor) => {
    const { name, generateName } = map(value);
    if (name || typeof generateName !== 'string' || generateName === '' || refused(generateName, minor) !== undefined) {
      return undefined;
    }
    return holds(`${generateName.slice(0, MADE_FROM)}a`, minor)
      ? undefined
      : `a generateName that results in ${expected}`;
  };
}

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'];
const requirement: Allow = (value) => {
  const { operator, values } = map(value);
  if (!OPERATORS.includes(operator)) return `an operator: ${OPERATORS.join(', ')}`;
  const some = Array.isArray(values) && values.length > 0;
  const needsValues = operator.endsWith('In');
  if (some === needsValues) return undefined;
  return needsValues ? 'values, which In and NotIn need' : `the operator ${operator} without values`;
};

export const CHECKED_SELECTOR = typed('LabelSelector', {
  matchLabels: labels,
  matchExpressions: {
    each: typed('LabelSelectorRequirement', { key: qualified, values: { each: labelValue } }, ['key'], requirement),
  },
});
