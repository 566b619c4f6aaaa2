// Decides which Services must lead to a pod.
import type { ExpectedSet } from './expected-set';
import { POD_INDEX_LABEL, POD_NAME_LABEL } from '../../model/identity/labels';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Workload, podTemplateOf, workloadsOf } from '../../model/objects/workloads';
import { type Json, list, map } from '../../model/values/json';
import { type Labels, mapSelects } from '../../model/values/selector';
import { type ObjectName, nameOf, titleOf, titleOfObject } from '../names';

export interface ExpectedService extends ObjectName {
  readonly selector: Labels;
  readonly ports: readonly Json[];
  /** The keys of the selector that a pod matches only if the server labels it at run time. */
  readonly runTimeLabels: readonly string[];
  /** The ports that do not lead to another workload of the input, which a rehearsal may not run. */
  readonly ownPorts: readonly Json[];
  /** Why the Service may be correct without an endpoint. */
  readonly whyMayBeEmpty?: string;
}

/** @param input all objects of the manifests, including those that a rehearsal leaves out */
export function expectedServices(sets: readonly ExpectedSet[], input: ObjectSet): ExpectedService[] {
  const links = sets.flatMap((set) => set.services.map((service) => ({ service, set })));
  return [...Map.groupBy(links, ({ service }) => service)].flatMap(([service, ofService]) => {
    const selector = map(service.spec?.selector);
    if (Object.keys(selector).length === 0) return [];
    const owners = ofService.map(({ set }) => set).filter(({ pods }) => pods.length > 0);
    const runTimeLabels = fewestUnmatchedKeys(selector, owners);
    const others = otherWorkloadsOf(service, owners, input);
    const [other] = others;
    const whyMayBeEmpty = other
      ? `it selects the pods of ${titleOfObject(other.object)}`
      : reasonForNoEndpoints(runTimeLabels, owners);
    const ports = list(service.spec.ports).map(map);
    const namesOfOthers = others.flatMap((workload) => portNamesOf(workload, input));
    const ownPorts = ports.filter(({ targetPort }) => !namesOfOthers.includes(targetPort));
    return [{ ...nameOf(service), selector, ports, runTimeLabels, ownPorts, whyMayBeEmpty }];
  });
}

/** The keys of a selector that the best matching pod lacks when it is created. */
function fewestUnmatchedKeys(selector: Labels, sets: readonly ExpectedSet[]): string[] {
  const keys = Object.keys(selector);
  return sets
    .flatMap(labelsOfPods)
    .map((labels) => keys.filter((key) => !mapSelects({ [key]: selector[key] }, labels)))
    .reduce((fewest, unmatched) => (unmatched.length < fewest.length ? unmatched : fewest), keys);
}

function labelsOfPods({ view, pods }: ExpectedSet): Labels[] {
  return pods.map(({ name }, i) => ({
    ...view.templateLabels,
    [POD_NAME_LABEL]: name,
    [POD_INDEX_LABEL]: view.start + i,
  }));
}

function portNamesOf(workload: Workload, input: ObjectSet): string[] {
  const ports = podTemplateOf(workload, input).containers.flatMap(({ container }) => list(container.ports));
  return ports.flatMap((port) => port?.name ?? []);
}

function otherWorkloadsOf(service: Json, owners: readonly ExpectedSet[], input: ObjectSet): Workload[] {
  const isOther = ({ object }: Workload) => owners.every((set) => titleOf(set) !== titleOfObject(object));
  return workloadsOf(input)
    .selectedBy(nameOf(service).namespace, { matchLabels: service.spec.selector })
    .filter(isOther);
}

function reasonForNoEndpoints(unmatched: readonly string[], owners: readonly ExpectedSet[]): string | undefined {
  if (owners.length === 0 || unmatched.includes(POD_NAME_LABEL) || unmatched.includes(POD_INDEX_LABEL)) {
    return 'it selects a pod that does not exist yet';
  }
  const hasOnePod = owners.every(({ pods }) => pods.length === 1);
  return hasOnePod && unmatched.length > 0 ? 'a single pod cannot have every role' : undefined;
}
