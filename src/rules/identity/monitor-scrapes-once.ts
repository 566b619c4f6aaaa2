import { POD_NAME_LABEL } from '../../model/identity/labels';
import { type ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { LabelIndex } from '../../model/objects/selector-index';
import type { SetView } from '../../model/objects/set-view';
import { append } from '../../model/values/collections';
import { type Json, integer, isMap, list, map, shown } from '../../model/values/json';
import type { Labels } from '../../model/values/selector';
import { abridged } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import type { Problem, Rule } from '../rule';

/** The scope in which the objects of all namespaces are indexed. */
const ANY_NAMESPACE = '*';
/** Relabeling actions that can remove a target, or the labels in which two targets differ. */
const MAY_DROP = /keep|drop/i;

export const monitorScrapesOnce: Rule = {
  id: 'monitor-scrapes-once',
  severity: 'warning',
  title: 'a ServiceMonitor that is meant for a StatefulSet reaches each of its pods through exactly one Service',
  source: 'prometheus-operator 6adcebc50 pkg/prometheus/promcfg.go (generateServiceMonitorConfig)',
  dependsOn: ['Service.metadata.labels'],
  all: (all, report) => {
    const monitors = all.ofKind('ServiceMonitor').filter(isReadable);
    if (monitors.length === 0) return;
    const scopesOf = (object: Json): string[] => [namespaceOf(object), ANY_NAMESPACE];
    const services = new LabelIndex(all.services, labelsOf, scopesOf);
    const sets = new LabelIndex(
      all.sets,
      ({ templateLabels }) => templateLabels,
      ({ object }) => scopesOf(object),
    );
    for (const monitor of monitors) {
      const selectedIn = <T>(index: LabelIndex<T>): T[] =>
        namespacesOf(monitor).flatMap((namespace) => index.selectedBy(namespace, monitor.spec.selector));
      const selected = selectedIn(services);
      const problem =
        selected.length === 0 ? neverScraped(monitor, selectedIn(sets)) : scrapedTwice(monitor, selected, all);
      if (problem) report(problem);
    }
  },
};

function isReadable({ apiVersion, spec }: Json): boolean {
  return String(apiVersion).startsWith('monitoring.coreos.com/') && isMap(spec?.selector);
}

function labelsOf(object: Json): Labels {
  return map(object.metadata?.labels);
}

function namespacesOf(monitor: Json): string[] {
  const { any, matchNames } = map(monitor.spec.namespaceSelector);
  if (any === true) return [ANY_NAMESPACE];
  return list(matchNames).length > 0 ? [...new Set(list(matchNames).map(String))] : [namespaceOf(monitor)];
}

/** @param sets the StatefulSets whose pods have the labels that the monitor looks for in Services */
function neverScraped(monitor: Json, sets: readonly SetView[]): Problem | undefined {
  // If no Service of the pods has the port, the monitor may be meant for a Service that is not in the manifests.
  const hasPort = (set: SetView, service: Json): boolean =>
    list(monitor.spec.endpoints).some((endpoint) => portThrough(service, map(endpoint), set) !== undefined);
  const set = sets.find((each) => each.services.some((service) => hasPort(each, service)));
  if (set === undefined) return undefined;
  return {
    object: monitor,
    set,
    path: ['spec', 'selector'],
    message: explained(
      `the selector matches the pods of StatefulSet ${shown(set.name)}, but the labels of none of its Services`,
      'a ServiceMonitor selects Services, so it never scrapes these pods',
    ),
    fix: 'use a PodMonitor with this selector, or select a label that exactly one of the Services has',
  };
}

function scrapedTwice(monitor: Json, selected: readonly Json[], all: ObjectSet): Problem | undefined {
  const endpoints = list(monitor.spec.endpoints).map(map).filter(keepsAllTargets);
  const bySet = new Map<SetView, Json[]>();
  for (const service of selected) for (const set of setsBehind(service, all)) append(bySet, set, service);
  for (const [set, services] of bySet) {
    const [names] = endpoints.flatMap((endpoint) => overlapping(services, endpoint, set) ?? []);
    if (names === undefined) continue;
    return {
      object: monitor,
      set,
      path: ['spec', 'selector'],
      message: explained(
        `the selector matches the Services ${names}, which lead to the same port of StatefulSet ${shown(set.name)}`,
        'Prometheus scrapes a pod once for each Service, so sums over its metrics are too high',
      ),
      fix:
        'select a label that only one of the Services has, or use a PodMonitor that selects the pods; ' +
        'then check the queries that use the labels job and service',
    };
  }
  return undefined;
}

function keepsAllTargets({ relabelings, metricRelabelings }: Json): boolean {
  const filtersByService = ({ sourceLabels }: Json): boolean =>
    list(sourceLabels).some((label) => label === 'service' || label === 'job');
  return !list(relabelings).map(map).some(mergesTargets) && !list(metricRelabelings).map(map).some(filtersByService);
}

function mergesTargets({ action, regex, targetLabel }: Json): boolean {
  const dropsListedLabels = /^labeldrop$/i.test(String(action)) && /^[\w|()]+$/.test(String(regex ?? ''));
  if (dropsListedLabels) return /\bservice\b/.test(String(regex));
  return MAY_DROP.test(String(action)) || targetLabel === 'service';
}

/** The StatefulSets of which a Service selects all pods, or one by its name. */
function setsBehind(service: Json, all: ObjectSet): readonly SetView[] {
  const { [POD_NAME_LABEL]: pod, ...shared } = map(service.spec?.selector);
  const sets = all.setsServedBy(namespaceOf(service), shared);
  return pod === undefined ? sets : sets.filter(({ name }) => name === String(pod).replace(/-\d+$/, ''));
}

/** The names of Services through which an endpoint reaches the same port of the same pod. */
function overlapping(services: readonly Json[], endpoint: Json, set: SetView): string | undefined {
  for (const [port, alike] of Map.groupBy(services, (service) => portThrough(service, endpoint, set))) {
    const pods = new Set(alike.map(({ spec }) => spec.selector[POD_NAME_LABEL]));
    const shareAPod = alike.length > 1 && (pods.has(undefined) || pods.size < alike.length);
    if (port !== undefined && shareAPod) return abridged(alike.map(({ metadata }) => shown(metadata?.name)));
  }
  return undefined;
}

/** The number of the container port that an endpoint scrapes through a Service. */
function portThrough(service: Json, { port, targetPort }: Json, set: SetView): number | undefined {
  const declared = set.containers.flatMap(({ container }) => list(container.ports).map(map));
  const numberOf = (wanted: unknown): number | undefined =>
    declared.find(({ name, containerPort }) => wanted === name || wanted === containerPort)?.containerPort;
  if (!port) return targetPort ? numberOf(targetPort) : undefined;
  const published = list(service.spec?.ports).find((each) => each?.name === port);
  const target = published?.targetPort ?? published?.port;
  return target === undefined ? undefined : (integer(target) ?? numberOf(target));
}
