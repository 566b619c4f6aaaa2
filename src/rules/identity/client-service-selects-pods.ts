import { selectsOperatorPods } from '../../model/objects/completion/operator-workloads';
import { serviceViews } from '../../model/objects/network/services';
import { namespaceOf, type ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import { workloadsOf } from '../../model/objects/workloads';
import { type Json, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { intendedSet } from '../readers/intended-set';
import type { Rule } from '../rule';
import { labelsToPaste, selectorFix } from '../safe-fixes';

/** Common suffixes that a client Service adds to the name of its StatefulSet. */
const ENDING =
  /-(client|clients|service|svc|lb|loadbalancer|nodeport|external|public|internal|headless|hs|cs|rw|ro|read|readonly|write|primary|master|leader|secondary|replicas?)$/;

export const clientServiceSelectsPods: Rule = {
  id: 'client-service-selects-pods',
  severity: 'warning',
  title: 'a client Service selects the pods of its StatefulSet',
  source:
    'stefanprodan/mgob#114; kubernetes v1.28.15 pkg/controller/endpointslice/endpointslice_controller.go (AsSelectorPreValidated: every pair must match)',
  dependsOn: ['Service.spec.selector'],
  all: (all, report) => {
    const lone = loneServices(all);
    if (lone.length === 0) return;
    const byName = new Map(all.sets.map((set) => [`${set.namespace}/${set.name}`, set]));
    for (const service of lone) {
      const name = text(map(service.metadata).name) ?? '';
      const namespace = namespaceOf(service);
      const selector = map(map(service.spec).selector);
      const called = [name, name.replace(ENDING, '')]
        .flatMap((one) => byName.get(`${namespace}/${one}`) ?? [])
        .find((set) => leadsTo(service, set));
      const meant = intendedSet(selector, all, namespace, called);
      if (!meant || workloadsOf(all).selectedBy(namespace, { matchLabels: selector }).length > 0) continue;
      if (selectsOperatorPods(all, namespace, { matchLabels: selector })) continue;
      const { set, missing } = meant;
      report({
        object: service,
        path: ['spec', 'selector', Object.keys(missing)[0]],
        set,
        // The selector may match a workload outside these manifests.
        outside: true,
        message: explained(
          `the selector requires ${shown(missing)}, which the pods of StatefulSet ${shown(set.name)} do not have, and it matches no other pods in the manifests`,
          'the Service has no endpoints, so clients cannot connect',
        ),
        fix: selectorFix(
          service,
          { matchLabels: selector },
          set,
          `copy the labels of the StatefulSet: selector: ${labelsToPaste(set)}`,
        ),
      });
    }
  },
};

/** Services that have a selector but are not related to any StatefulSet. */
function loneServices(all: ObjectSet): readonly Json[] {
  const taken = new Set(serviceViews(all).map(({ service }) => service));
  return all.services.filter((service) => {
    const spec = map(service.spec);
    return (
      !taken.has(service) &&
      (text(service.apiVersion) ?? 'v1') === 'v1' &&
      spec.type !== 'ExternalName' &&
      Object.keys(map(spec.selector)).length > 0
    );
  });
}

/**
 * Whether the Service targets a container port of the StatefulSet. A similar name alone could mean another workload.
 */
function leadsTo(service: Json, set: SetView): boolean {
  const ports = set.containers.flatMap(({ container }) => [container.ports].flat()).map(map);
  const wanted = [map(service.spec).ports]
    .flat()
    .map(map)
    .map(({ port, targetPort }) => targetPort ?? port);
  return ports.some(({ name, containerPort }) =>
    wanted.some((one) => one !== undefined && (one === containerPort || one === name)),
  );
}
