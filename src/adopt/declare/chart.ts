import { Amendments, onePerRule, todo } from './amendments';
import { ChartContext, SetContext } from './context';
import { MemberNames } from './member-names';
import { declareWorkload } from './workload';
import { DEFAULT_CLUSTER_DOMAIN } from '../../model/identity/names';
import type { Json } from '../../model/values/json';
import { Code, call, code, paragraphs, source } from '../code/code';
import { VariableNames, camelCase, kebabCase, withKind } from '../code/names';
import { WorkloadObjects, objectsOf } from '../families';
import type { TopLevelStatement } from '../program';

/** The Kubernetes version and cluster domain that the user specified. */
export type Cluster = Pick<ChartContext, 'kubernetesVersion' | 'clusterDomain'>;

/**
 * Generates the class MyChart with all objects. A single StatefulSet is declared in the constructor; if there are
 * several, each gets its own function.
 */
export function declareChart(
  objects: readonly Json[],
  families: readonly WorkloadObjects[],
  amendments: Amendments,
  cluster: Cluster,
): TopLevelStatement[] {
  const isSingle = families.length === 1;
  const namespaces = new Set(objects.map(({ metadata }) => metadata.namespace));
  const shared: ChartContext = {
    ...cluster,
    chart: isSingle ? code`this` : code`chart`,
    namespace: namespaces.size === 1 ? [...namespaces][0] : undefined,
    ids: new VariableNames(),
    globals: new VariableNames(),
    scripts: new Map(),
  };
  const members = new MemberNames(cluster.clusterDomain ?? DEFAULT_CLUSTER_DOMAIN);
  const sets = families.map((family) => {
    const context = new SetContext(family.set, shared);
    const variable = isSingle ? context.workload : source(shared.globals.variable(family.set.metadata.name, 'set'));
    members.add(family.set, variable);
    return { context, variable, body: declareWorkload(family, amendments, context) };
  });

  const declared = new Set(families.flatMap(objectsOf));
  const others = objects.filter((object) => !declared.has(object));
  const declareAll = (some: readonly Json[]) =>
    some.map((object) => declareObject(object, amendments, shared, members));
  // kubectl applies in the order of the file, and a namespace must exist first.
  const before = declareAll(others.filter(({ kind }) => kind === 'Namespace'));
  const after = declareAll(others.filter(({ kind }) => kind !== 'Namespace'));
  const { uses } = paragraphs(after);

  const parts: TopLevelStatement[] = [];
  const workloads = sets.map(({ context, variable, body }) => {
    parts.push(...context.scripts.map((script) => ({ code: script })));
    if (isSingle) return body;
    const add = source(shared.globals.take(camelCase(`add ${context.set.metadata.name}`)));
    const isUsed = uses.has(variable.text);
    parts.push(setFunction(add, paragraphs([[body], isUsed ? [code`return ${context.workload};`] : []])));
    return isUsed ? code`const ${variable} = ${add}(this);` : code`${add}(this);`;
  });
  return [...parts, chartClass(shared.namespace, paragraphs([...before, workloads, ...after]))];
}

function setFunction(name: Code, body: Code): TopLevelStatement {
  return { code: code`function ${name}(chart: Chart) {\n${body}\n}`, toJavaScript: [['chart: Chart', 'chart']] };
}

function chartClass(namespace: string | undefined, body: Code): TopLevelStatement {
  const inherited = call(code`super`, code`scope`, code`id`, namespace && { namespace });
  return {
    code: code`export class MyChart extends Chart {\nconstructor(scope: Construct, id: string) {\n${inherited};\n\n${body}\n}\n}`,
    toJavaScript: [
      ['export class', 'class'],
      ['scope: Construct, id: string', 'scope, id'],
    ],
  };
}

function declareObject(
  object: Json,
  { findings, kept }: Amendments,
  shared: ChartContext,
  members: MemberNames,
): Code[] {
  const { apiVersion, kind, metadata, ...body } = object;
  const id = shared.ids.take(kebabCase(withKind(metadata.name, kind)).replace(/config-config-map$/, 'config-map'));
  const props = {
    apiVersion,
    kind,
    metadata: {
      ...metadata,
      namespace: shared.namespace ? undefined : metadata.namespace,
      ...(kept.has(object) && { annotations: call(code`Keep.annotations`, metadata.annotations) }),
    },
    ...members.inJson(body),
  };
  return [...onePerRule(findings.get(object)).map(todo), code`new ApiObject(this, ${id}, ${props});`];
}
