// Checks that clients can reach the pods through their Services.
import { type Problem, liveObject } from './live';
import type { ObjectSet } from '../../model/objects/object-set';
import { addNew } from '../../model/values/collections';
import { type Json, list, map } from '../../model/values/json';
import { mapSelects } from '../../model/values/selector';
import { type ObjectName, enumerated, nameOf, titleOf } from '../names';
import type { ExpectedService } from '../plan/expected-services';
import type { ExpectedSet } from '../plan/expected-set';
import type { Version } from '../plan/version';

const SERVICE_OF_SLICE = 'kubernetes.io/service-name';

export function absentEndpoints(set: ExpectedSet, live: ObjectSet): Problem[] {
  return set.pods.flatMap((object) => {
    const pod = liveObject(live, object);
    if (pod === undefined) return [];
    return set.services
      .filter((service) => mapSelects(service.spec?.selector, map(pod.metadata.labels)) && !isIn(pod, service, live))
      .map(({ metadata }) => ({ object, message: `is not a ready endpoint of the Service ${metadata.name}` }));
  });
}

export function absentPorts({ services }: Version, live: ObjectSet): Problem[] {
  return services.flatMap((service) => absentPortsOf(service, service.ownPorts, live));
}

/** Remembers which Services have had an endpoint, because a role such as that of a leader may be vacant for a while. */
export class ServiceHistory {
  /** Each version has its own entries, because an update may change the labels that the server sets. */
  private readonly served = new Set<ExpectedService>();
  private readonly noted = new Set<string>();

  add({ services }: Version, live: ObjectSet): void {
    for (const service of services) if (readySlices(service, live).length > 0) this.served.add(service);
  }

  neverServed({ services }: Version, live: ObjectSet): Problem[] {
    return services
      .filter((service) => service.whyMayBeEmpty === undefined && !this.served.has(service))
      .map((service) => ({
        object: service,
        message:
          'has not had a ready endpoint after any step with these manifests, so no client can connect through it',
        fix: `correct the label ${enumerated(service.runTimeLabels)} in its selector, or let the server set that label on its pods`,
        output: { title: 'The selector and the pods have these labels', text: labelComparison(service, live) },
      }));
  }

  /** Describes the Services that lead nowhere without failing the rehearsal, each of them once. */
  notes({ services }: Version, live: ObjectSet): string[] {
    const notes = services.flatMap((service) => {
      const isEmpty = readySlices(service, live).length === 0;
      const lacks = isEmpty
        ? ['has no ready endpoint']
        : absentPortsOf(service, service.ports, live).map(({ message }) => message);
      const whyMayBeEmpty = service.whyMayBeEmpty ?? 'it had one after an earlier step';
      return lacks.map((lack) => `${titleOf(service)} ${lack}. That is not a failure, because ${whyMayBeEmpty}.`);
    });
    return notes.filter((note) => addNew(this.noted, note));
  }
}

/** Kubernetes leaves a port out of the EndpointSlices if no container has the name in its `targetPort`. */
function absentPortsOf(service: ExpectedService, wanted: readonly Json[], live: ObjectSet): Problem[] {
  const slices = readySlices(service, live);
  if (slices.length === 0) return [];
  const served = new Set(slices.flatMap(({ ports }) => list(ports)).map(({ name }) => name ?? ''));
  return wanted
    .filter(({ name }) => !served.has(name ?? ''))
    .map(({ name, port }) => ({
      object: service,
      message: `has no ready endpoint for its port ${name || port}`,
      fix: 'set the targetPort to the name or the number of a port of a container, with the same protocol',
    }));
}

function labelComparison({ namespace, selector, runTimeLabels }: ExpectedService, live: ObjectSet): string {
  const shown = (labels: Json) =>
    runTimeLabels.map((key) => (key in map(labels) ? `${key}=${labels[key]}` : `no label ${key}`)).join(', ');
  const pods = live.ofKind('Pod').filter(({ metadata }) => metadata.namespace === namespace);
  const ofPods = pods.map(({ metadata }) => `${metadata.name} has ${shown(metadata.labels)}`);
  return [...ofPods, `the selector has ${shown(selector)}`].join('\n');
}

function isIn(pod: Json, service: Json, live: ObjectSet): boolean {
  return readySlices(nameOf(service), live)
    .flatMap(readyEndpoints)
    .some(({ targetRef }) => targetRef?.uid === pod.metadata.uid);
}

function readySlices({ namespace, name }: ObjectName, live: ObjectSet): Json[] {
  return live
    .ofKind('EndpointSlice')
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_OF_SLICE] === name)
    .filter((slice) => readyEndpoints(slice).length > 0);
}

function readyEndpoints({ endpoints }: Json): Json[] {
  return list(endpoints).filter(({ conditions }) => conditions?.ready !== false);
}
