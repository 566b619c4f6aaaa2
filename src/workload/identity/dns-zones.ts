import { type Names, serviceFqdn } from '../../model/identity/names';
import { type Json, text } from '../../model/values/json';
import { DNS_ZONE_MISSED } from '../../rules/rule';
import type { AppView } from '../stages/app-view';
import { isDnsPatch } from '../stages/dns-patch';
import type { DeclarationProblem } from '../stages/problem';
import { attempt } from '../values/plain';

/** Reports a JSON patch that has moved the pods' names out of the zones of a `CoreDnsPatch`, which reads only the props. */
export function missedZoneProblems(
  declared: Omit<Names, 'set'>,
  statefulSet: Json,
  view: AppView,
): DeclarationProblem[] {
  const namespace = text(statefulSet.metadata?.namespace) ?? declared.namespace;
  const service = text(statefulSet.spec?.serviceName) ?? declared.service;
  if (namespace === declared.namespace && service === declared.service) return [];

  const [before, after] = [declared, { ...declared, service, namespace }].map(serviceFqdn);
  if (!view.once(dnsZones).some((zones) => isCovered(before, zones) && !isCovered(after, zones))) return [];
  return [
    {
      ruleId: DNS_ZONE_MISSED,
      acknowledgeable: true,
      field: namespace === declared.namespace ? 'spec.serviceName' : 'metadata.namespace',
      message: `a JSON patch moves the pods' names to ${after}, but the CoreDnsPatch covers ${before}: cluster DNS still caches that a new pod does not exist`,
      fix: `add "${service}.${namespace}" to the prop services of the CoreDnsPatch, or set the namespace and headlessService.name in the props instead of the patch`,
    },
  ];
}

/** The zones of each `CoreDnsPatch` of the app. */
export function dnsZones({ rendered }: AppView): Array<ReadonlySet<string>> {
  const patches = rendered.root.node.findAll().filter(isDnsPatch);
  return patches.map((patch) => new Set(attempt(() => patch._coveredZones())));
}

function isCovered(name: string, zones: ReadonlySet<string>): boolean {
  const labels = name.split('.');
  return labels.some((_, first) => zones.has(labels.slice(first).join('.')));
}
