import { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { hasLabelCharacters } from '../../model/identity/dns-names';
import { nameFromId } from '../../model/identity/names';
import { inventedName } from '../stages/invented-names';
import type { DeclarationProblem } from '../stages/problem';

/** The ids that the inner construct of a wrapper usually has. They say nothing about what it runs. */
const GENERIC_IDS = ['Workload', 'Default', 'Resource'];
/** A name with other characters may contain a placeholder that a later tool fills in, so only the rules check it. */
const PLAIN_TEXT = /^[\w .-]+$/;

/**
 * The name of a StatefulSet: the given one, or else one from the construct's id. The child of a wrapper may have a
 * generic id, and is then named after the wrapper.
 *
 * @param prop where the user can write a name
 */
export function setName(
  { node }: IConstruct,
  given: string | undefined,
  prop: string,
): { name: string; problems: DeclarationProblem[] } {
  const name = given ?? nameInTree(node);
  if (name !== undefined) return { name, problems: [] };
  const problem = {
    field: prop,
    message: `the construct ID ${node.id} is too generic to name the StatefulSet and its PVCs`,
    fix: `set ${prop}, for example to a name that the caller of your construct passes in`,
  };
  return { name: substituteName(node), problems: [problem] };
}

/** The id of a chart often names an environment, so it does not name a StatefulSet. */
function nameInTree({ id, scope }: IConstruct['node']): string | undefined {
  if (!GENERIC_IDS.includes(id)) return nameFromId(id);
  return scope === undefined || Chart.isChart(scope) ? undefined : nameInTree(scope.node);
}

/** Like `setName()`, but replaces an invalid name. Otherwise every object of the server would report the same error. */
export function serverName(
  server: IConstruct,
  props: { readonly name?: string; readonly workload?: { readonly metadata?: { readonly name?: string } } },
): { name: string; problems: DeclarationProblem[] } {
  const given = props.name ?? props.workload?.metadata?.name;
  const named = setName(server, given, 'name');
  const { name } = named;
  if (typeof name !== 'string' || !PLAIN_TEXT.test(name) || hasLabelCharacters(name)) return named;
  const words = nameFromId(name)
    .toLowerCase()
    .match(/[a-z0-9]+/g) ?? ['db'];
  const problem = {
    ruleId: 'sts-name-dns-label',
    field: 'name',
    message: `${given === undefined ? 'the construct ID' : 'the name'} ${JSON.stringify(given ?? (GENERIC_IDS.includes(server.node.id) ? name : server.node.id))} cannot name a StatefulSet and its Services`,
    fix: `set name to lower-case letters, digits and inner hyphens, such as '${words.join('-')}'`,
  };
  return { name: substituteName(server.node), problems: [problem] };
}

/** A valid name that no other workload has, so that the error about the name stays the only one. */
function substituteName(node: IConstruct['node']): string {
  return inventedName({ node }, `unnamed-${node.addr.slice(-6)}`);
}
