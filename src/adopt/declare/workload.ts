import { Amendments, declarePatches, onePerRule, todo } from './amendments';
import { declareContainer } from './containers';
import type { SetContext } from './context';
import { declareScheduling } from './scheduling';
import { clientOptions } from './services';
import { declareStorage } from './storage';
import { each, labelExpression } from './values';
import { commonLabelsOf, workloadProps } from './workload-props';
import { ADOPTED } from '../../model/objects/acknowledged';
import { list } from '../../model/values/json';
import { Code, code, paragraphs } from '../code/code';
import type { WorkloadObjects } from '../families';

/** Generates the statements that declare a StatefulSet with its Services, storage and PodDisruptionBudget. */
export function declareWorkload(family: WorkloadObjects, { patches, findings }: Amendments, context: SetContext): Code {
  const { workload, set, shared } = context;
  const { name, namespace = 'default' } = set.metadata;
  const pod = set.spec.template.spec;
  const id = shared.ids.take(name, `${namespace}-${name}`);
  const constructed = [
    code`const ${workload} = new StatefulWorkload(${shared.chart}, ${id}, ${workloadProps(family, id, context)});`,
  ];
  const expressions = each(set.spec.selector.matchExpressions, labelExpression);
  if (expressions) constructed.push(code`${workload}.select(kplus.LabelSelector.of(${{ expressions }}));`);

  const storage = declareStorage(context);
  const initContainers = list(pod.initContainers).map((container) =>
    declareContainer(container, code`addInitContainer`, storage.variables, context),
  );
  const containers = list(pod.containers).map((container) =>
    declareContainer(container, code`addContainer`, storage.variables, context),
  );
  const commonLabels = commonLabelsOf(family);
  const clients = family.clients.flatMap((service) => {
    const added = code`${workload}.addClientService(${clientOptions(service, commonLabels, context)});`;
    if (!patches.get(service)?.length) return [added];
    const variable = context.variable(context.shortName(service.metadata.name, 'service'), 'service');
    return [code`const ${variable} = ${added}`, ...declarePatches(variable, patches.get(service))];
  });

  return paragraphs([
    [...context.constants, ...constructed],
    declareScheduling(context),
    context.references,
    storage.statements,
    ...initContainers,
    ...containers,
    clients,
    declarePatches(code`${workload}.statefulSet`, patches.get(set)),
    declarePatches(code`${workload}.service`, patches.get(family.headless)),
    declarePatches(code`${workload}.budget?`, patches.get(family.budget)),
    onePerRule(findings.get(set)).flatMap((finding) => [
      todo(finding),
      code`${workload}.acknowledge(${finding.ruleId}, ${ADOPTED});`,
    ]),
  ]);
}
