import { WEB_SERVER } from '../../facts/helpers';
import { hasProbe } from '../../model/objects/containers/probes';
import { isDeclared } from '../../model/objects/declared';
import { ordered, rolls } from '../../model/objects/disruption/update-strategy';
import { isWorker } from '../../model/objects/purpose/purpose';
import { most } from '../../model/objects/scale';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { claimNames, mountsOf } from '../../model/objects/storage/mounts';
import { list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { isListed, mayNeedMajority, startsTogether } from '../readers/needs-members';
import type { Rule } from '../rule';
import { BY_RECREATING } from '../safe-fixes';

export const readinessProbePresent: Rule = {
  id: 'readiness-probe-present',
  severity: 'warning',
  title: 'the server containers of a pod have a readiness or startup probe',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go (isRunningAndReady)',
  set: (set, report) => {
    const open = unprobedServers(set).filter(
      ({ container }) => set.all.serverIn(container)?.software.atOnce === undefined,
    );
    if (open.length === 0 || !isWaitedFor(set)) return;
    const isRolled = most(set) > 1 && rolls(set);
    const outcome = isRolled
      ? 'a rolling update takes the next pod down before this one can serve'
      : 'Services send connections to it before it can serve';
    // Until a single pod can serve, its clients fail with or without a probe.
    const matters = most(set) > 1 && !isWorker(set) && (isRolled || isDeclared(set) || hasServiceForReadyPods(set));
    for (const holder of open) {
      report({
        object: set.object,
        path: [...holder.path, 'readinessProbe'],
        severity: matters && !isWebServer(holder) ? 'warning' : 'info',
        message: explained(
          `container ${shown(holder.container.name)} has no readiness probe, so it counts as ready once started`,
          outcome,
        ),
        fix: advice(set, holder),
      });
    }
  },
};

const SERVES = 'add a readinessProbe that succeeds once the member can serve';

/**
 * Builds the fix. If a readiness probe could keep the other members from being created or found in DNS, the fix also
 * names the settings that prevent that deadlock.
 */
function advice(set: SetView, holder: ContainerView): string {
  const { service } = set;
  if (most(set) < 2) return SERVES;
  const together = startsTogether(set);
  const majority = !together && mayNeedMajority(set, holder);
  const needsNames = together || isListed(set) || (majority && ordered(set));
  const hidesMembers = needsNames && service !== undefined && map(service.spec).publishNotReadyAddresses !== true;
  const publish = hidesMembers
    ? `publishNotReadyAddresses: true on Service ${shown(map(service.metadata).name)}`
    : undefined;
  if (!ordered(set)) {
    return publish
      ? `write ${publish}, and only then ${SERVES}, because otherwise the members cannot find each other in DNS`
      : SERVES;
  }
  const first = set.podName(set.start);
  if (!together && !majority) {
    return `add a readinessProbe that ${first} can pass alone, even after all pods were down, because OrderedReady creates the other pods only when it is ready`;
  }
  const parallel = `write podManagementPolicy: Parallel before the first apply${publish ? `, and ${publish}` : ''}, and only then add a readinessProbe`;
  if (together) {
    return `${parallel}: the members need each other to start, and under OrderedReady ${first} would wait for pods that are never created; ${BY_RECREATING}`;
  }
  return (
    `${parallel}: after all pods were down, ${first} may need the others to serve, and OrderedReady would never create them; ` +
    'a StatefulSet that keeps OrderedReady needs a probe that passes without them, such as tcpSocket on the peer port'
  );
}

/** The server containers without a readiness or startup probe. Helpers such as exporters and proxies are excluded. */
function unprobedServers(set: SetView): readonly ContainerView[] {
  const main = set.containers.filter(({ init }) => !init);
  const open = main.filter((holder) => !hasProbe(holder, 'readinessProbe') && !hasProbe(holder, 'startupProbe'));
  if (open.length === 0) return open;
  const claims = claimNames(set);
  const dataOf = (holder: ContainerView) =>
    mountsOf(holder)
      .map(({ name }) => name)
      .filter((name) => claims.has(name));
  const probed = new Set(main.filter((holder) => !open.includes(holder)).flatMap(dataOf));
  const keepers = open.filter((holder) => dataOf(holder).some((name) => !probed.has(name)));
  const servers = keepers.filter(hasPorts);
  // If a probed container mounts a PVC, another one counts as a server only if it has a port and its own PVC.
  if (servers.length > 0 || probed.size > 0) return servers;
  if (keepers.length > 0) return keepers.slice(0, 1);
  return open.length < main.length ? [] : [open.find(hasPorts) ?? open[0]];
}

/** Whether a container runs a web server with its default command, and so is ready almost immediately. */
function isWebServer({ container }: ContainerView): boolean {
  return (
    WEB_SERVER.test(text(container.image) ?? '') &&
    list(container.command).length === 0 &&
    list(container.args).length === 0
  );
}

function hasServiceForReadyPods({ services }: SetView): boolean {
  return services.some(({ spec }) => spec.publishNotReadyAddresses !== true);
}

function hasPorts({ container }: ContainerView): boolean {
  return list(container.ports).length > 0;
}

/** Whether readiness matters, because the pods have clients or hold data. It does not for controllers and agents. */
function isWaitedFor(set: SetView): boolean {
  return set.services.length > 0 || (set.claims.length > 0 && (most(set) > 1 || set.containers.some(hasPorts)));
}
