// Most clouds give a load balancer a public address. No default is safe, because any ranges could lock clients out.
import type { IConstruct } from 'constructs';
import { POD_INDEX_LABEL, POD_NAME_LABEL } from '../../model/identity/labels';
import { isUnrestrictedLoadBalancer } from '../../model/objects/network/load-balancers';
import { append } from '../../model/values/collections';
import { type Json, list, map } from '../../model/values/json';
import type { Labels } from '../../model/values/selector';
import { SERVICE_PUBLIC } from '../../rules/rule';
import { manualPage } from '../../text/manual';
import type { StatefulIdentity } from '../identity/stateful-identity';
import { type AppView, placeOf } from '../stages/app-view';
import type { Declaration } from '../stages/declaration';
import type { DeclarationProblem } from '../stages/problem';

interface PodOwner extends IConstruct {
  readonly identity: StatefulIdentity;
}

const MOST_NAMED = 3;

/** Refuses the load balancers for a workload's pods that do not say who may connect, whoever has declared them. */
export function publicServiceProblems(
  workload: PodOwner,
  declaration: Declaration,
  view: AppView,
): DeclarationProblem[] {
  if (view.once(unrestrictedByLabel).size === 0) return [];
  const manifests = declaration.remainingObjects.map((object) => view.rendered.manifestOf(object));
  const set = manifests.find((each) => each?.kind === 'StatefulSet');
  const own = manifests.filter(isUnrestrictedLoadBalancer);
  const open = [...new Set([...own, ...(set ? selectingPodsOf(workload, set, view) : [])])];
  return open.length === 0 ? [] : [problemOf(open)];
}

function selectingPodsOf(workload: PodOwner, set: Json, view: AppView): Json[] {
  const { namespace } = set.metadata;
  const ofTemplate: Labels = map(set.spec?.template?.metadata?.labels);
  const ofPods = workload.identity.pods.map(({ name, ordinal }) => ({
    ...ofTemplate,
    [POD_NAME_LABEL]: name,
    [POD_INDEX_LABEL]: `${ordinal}`,
  }));
  const selecting = [ofTemplate, ...ofPods].flatMap((labels) => view.selectorsOf(workload, namespace, labels));
  return [...selecting.filter(isUnrestrictedLoadBalancer), ...narrowingSelectorOf(workload, set, view)];
}

/** The Services that add a label to the StatefulSet's selector, such as one that a leader gives its own pod. */
function narrowingSelectorOf(workload: IConstruct, set: Json, view: AppView): Json[] {
  const place = placeOf(workload, set.metadata.namespace);
  const labels = Object.entries(map(set.spec?.selector?.matchLabels));
  const byLabel = view.once(unrestrictedByLabel);
  const [fewest = []] = labels
    .map(([key, value]) => byLabel.get(`${place} ${key}=${value}`) ?? [])
    .sort((one, other) => one.length - other.length);
  return fewest.filter(({ spec }) => labels.every(([key, value]) => spec.selector[key] === value));
}

/** The unrestricted load balancers of the app, by their namespace and each label of their selector. */
function unrestrictedByLabel({ rendered }: AppView): Map<string, Json[]> {
  const found = new Map<string, Json[]>();
  for (const { json, origin } of rendered.inAllCharts('Service')) {
    if (!isUnrestrictedLoadBalancer(json)) continue;
    const place = placeOf(origin, json.metadata?.namespace);
    for (const [key, value] of Object.entries(map(json.spec.selector))) append(found, `${place} ${key}=${value}`, json);
  }
  return found;
}

function problemOf(services: readonly Json[]): DeclarationProblem {
  const names = services.slice(0, MOST_NAMED).map(({ metadata }) => metadata?.name);
  const further = services.length > MOST_NAMED ? ` and ${services.length - MOST_NAMED} more` : '';
  const ports = new Set(services.flatMap(({ spec }) => list(spec.ports).map((each) => each?.port)));
  return {
    ruleId: SERVICE_PUBLIC,
    acknowledgeable: true,
    field: 'sourceRanges',
    message:
      `nothing says who may connect to the LoadBalancer ${names.join(', ')}${further}, ` +
      `so most clouds open the ${ports.size === 1 ? 'port' : 'ports'} ${[...ports].join(', ')} to the internet`,
    fix:
      'list the addresses of the clients in sourceRanges, or in loadBalancerSourceRanges of a Service of your own; ' +
      "for a public website, write ['0.0.0.0/0'], and add '::/0' if it has IPv6; " +
      `or add an annotation that makes it internal, see ${manualPage('guides/clients-and-configuration.md#add-a-load-balancer')}`,
  };
}
