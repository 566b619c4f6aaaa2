import { ApiObject, ApiObjectMetadataDefinition } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { addNew } from '../../model/values/collections';
import { ENTRY_WITHOUT_VALUE } from '../../rules/rule';
import { DeclarationProblem } from '../stages/problem';
import { declaredEntries } from '../values/plain';
import { resolvedValue } from '../values/tokens';

/** The maps of a workload with user-chosen keys. Entries without a value are not rendered, so rules cannot find them. */
interface WorkloadWithMaps {
  readonly podMetadata: ApiObjectMetadataDefinition;
  readonly containers: readonly kplus.Container[];
  readonly initContainers: readonly kplus.Container[];
}

const isMissing = (value: unknown) => (resolvedValue(value) ?? undefined) === undefined;

const isUnset = (variable: kplus.EnvValue | undefined) =>
  variable?.valueFrom === undefined && isMissing(variable?.value);

/** Reports each label, annotation and environment variable that has no value, once. */
export function emptyEntries(
  holder: WorkloadWithMaps,
  objects: readonly ApiObject[],
  selectors: Readonly<Record<string, object | undefined>>,
): DeclarationProblem[] {
  const maps = [...Object.entries(selectors), ...metadataOf(holder, objects)];
  const containers = [...holder.containers, ...holder.initContainers];
  const found = [
    ...maps.flatMap(([field, entries]) => entriesWithoutValue(field, entries)),
    ...containers.flatMap(unsetVariables),
  ];
  // Keep the first report, which names the prop that the user wrote. Selector labels reappear as pod labels.
  const reported = new Set<string>();
  return found.filter(({ message }) => addNew(reported, message));
}

/** All maps of labels and annotations, each with the name of its prop. */
function metadataOf(
  { podMetadata }: WorkloadWithMaps,
  objects: readonly ApiObject[],
): Array<[field: string, entries: object | undefined]> {
  const all = [
    ['podMetadata', podMetadata] as const,
    ...objects.map((object) => ['metadata', object.metadata] as const),
  ];
  return all.flatMap(([field, record]) => {
    const { labels, annotations } = declaredEntries(record);
    return [
      [`${field}.labels`, labels],
      [`${field}.annotations`, annotations],
    ];
  });
}

function unsetVariables({ name: container, env }: kplus.Container): DeclarationProblem[] {
  return Object.entries(env.variables)
    .filter(([, variable]) => isUnset(variable))
    .map(([name]) => ({
      ...RULE,
      field: `envVariables[${JSON.stringify(name)}]`,
      message: `environment variable ${JSON.stringify(name)} of container ${JSON.stringify(container)} has no value: the server would get an empty string`,
      fix: "pass a string to EnvValue.fromValue(), using '' for an empty value; or leave the variable out",
    }));
}

/** Reports the keys of a map whose value is null or undefined. */
export function entriesWithoutValue(field: string, entries: object | undefined): DeclarationProblem[] {
  return Object.entries(entries ?? {})
    .filter(([, value]) => isMissing(value))
    .map(([key]) => ({
      ...RULE,
      field: `${field}[${JSON.stringify(key)}]`,
      message: `${JSON.stringify(key)} has no value: it would be silently omitted`,
      fix: 'give it a value, or leave the key out',
    }));
}

const RULE = { ruleId: ENTRY_WITHOUT_VALUE, acknowledgeable: true };
