import { hasProbe } from '../../model/objects/containers/probes';
import { peerNames } from '../../model/objects/hosts/peer-names';
import { valuesOf } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import type { SetView } from '../../model/objects/set-view';
import { type Json, map, shown, stated } from '../../model/values/json';
import { explained } from '../../text/message';
import { hostsIn } from '../readers/listed-hosts';
import { peerDependency } from '../readers/needs-members';
import type { Problem, Rule } from '../rule';

export const publishNotReadyAddresses: Rule = {
  id: 'publish-not-ready-addresses',
  severity: 'warning',
  proof: 'no-start',
  // The fix is in a Service, so it reaches a pod that already fails.
  failsStart: false,
  title: 'the headless Service publishes members that are not ready yet, when members have to find each other first',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/utils.go L42; nats-io/k8s#441; kubernetes#92559',
  set: (set, report) => {
    const problem =
      hiddenMembers(set) ??
      serverConfigs(set)
        .flatMap((config) => hiddenSeeds(config) ?? [])
        .at(0);
    if (problem !== undefined) report(problem);
  },
};

function hiddenMembers(set: SetView): Problem | undefined {
  const { bootstrapTogether, quorum, parallel, replicas } = set;
  const several = parallel && replicas > 1;
  const known = several && !bootstrapTogether ? peerDependency(set) : undefined;
  const service = (known?.software.seeds && seedService(set, known.software.seeds)) ?? set.service;
  const spec = map(service?.spec);
  if (!service || spec.type === 'ExternalName' || spec.publishNotReadyAddresses === true) return undefined;
  const [named] = several && !quorum && !bootstrapTogether && probed(set) ? peerNames(set) : [];
  if (!bootstrapTogether && !(quorum && several) && !named && !known?.probe) return undefined;
  const isCertain = bootstrapTogether || (known?.probe && !known.restartOnly);
  return { ...problemOf(service, whyNeeded(set, known, named?.name)), severity: isCertain ? 'error' : 'warning' };
}

/** A server that joins before it is ready finds nobody at its first start, if it only knows Services that hide its pods. */
function hiddenSeeds(config: ServerConfig): Problem | undefined {
  const { set, software, startup } = config;
  if (startup.joinsBeforeReady === undefined || !probed(set)) return undefined;
  const hosts = (config.valuesOf(startup.joins) ?? []).flatMap(({ value }) => hostsIn(value));
  const services = hosts.map((host) => ownServiceAt(set, host));
  const hidesPods = (service: Json): boolean =>
    service?.spec?.clusterIP === 'None' && service.spec.publishNotReadyAddresses !== true;
  if (services.length === 0 || !services.every(hidesPods)) return undefined;
  const exits = config.valuesOf(startup.joinsBeforeReady.exitsIf)?.some(({ value }) => value === 'true');
  const [first, ...others] = set.all.setsServedBy(set.namespace, services[0].spec.selector);
  // Among several StatefulSets, one is nearly always ready, so a mere delay is not worth a finding.
  if (others.length > 0 && !(exits && first.name === set.name)) return undefined;
  const outcome = exits ? 'exit before it is ever ready' : 'start minutes late';
  return problemOf(
    services[0],
    `${software.title} joins through this Service before that, so its first pod can ${outcome}`,
  );
}

/** The host may begin with the kind of lookup, as in `dnssrv+_gossip._tcp.logs`. */
function ownServiceAt(set: SetView, host: string): Json | undefined {
  const [name, namespace = set.namespace] = host.replace(/^\w+\+(_[\w-]+\.)*/, '').split('.');
  const isHere = set.namespace === '' || namespace === set.namespace;
  return isHere ? set.services.find((service) => map(service.metadata).name === name) : undefined;
}

function problemOf(service: Json, reason: string): Problem {
  return {
    object: service,
    path: ['spec', 'publishNotReadyAddresses'],
    message: explained(
      `publishNotReadyAddresses is ${stated(map(service.spec).publishNotReadyAddresses)}`,
      `pods have no DNS records until they are ready, but ${reason}`,
    ),
    fix: 'set publishNotReadyAddresses: true on the headless Service only',
    correction: { set: { publishNotReadyAddresses: true } },
  };
}

/** The Service that the seed setting names for peer discovery. It need not be the governing Service. */
function seedService(set: SetView, called: RegExp): Json | undefined {
  const hosts = new Set(
    valuesOf(set, called)
      .flatMap((value) => value.split(/[\s,[\]"']+/))
      .map((host) => host.split(/[.:]/)[0]),
  );
  return set.services.find((service) => hosts.has(map(service.metadata).name));
}

/** Whether a probe delays readiness. Without one, a pod is ready and gets its DNS record as soon as it runs. */
function probed(set: SetView): boolean {
  return set.containers.some(
    (view) => !view.init && (hasProbe(view, 'readinessProbe') || hasProbe(view, 'startupProbe')),
  );
}

function whyNeeded(set: SetView, known: ReturnType<typeof peerDependency>, peerName?: string): string {
  if (set.bootstrapTogether) {
    return 'the members are declared to look each other up before that, so each waits for the others forever';
  }
  if (known?.probe) {
    return `${known.software.title} has to find its peers before its ${known.probe} succeeds, so each member waits for the others forever`;
  }
  if (peerName) {
    return `members that start in parallel and know each other as ${shown(peerName)} usually look each other up before that`;
  }
  return 'members of a quorum that start in parallel usually look each other up before that';
}
