import { most } from '../../model/objects/scale';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import type { SetView } from '../../model/objects/set-view';
import { shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS, SPEC } from '../constraints/rows';
import { hostsIn, ordinalOfHost } from '../readers/listed-hosts';
import type { Report, Rule } from '../rule';

const LOOPBACK = /^(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0)$/;
/** Matches sidecar images that accept connections on loopback and forward them. */
const TUNNEL = /tunnel|envoy|proxy/i;

export const memberListUsable: Rule = {
  id: 'member-list-usable',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'the list of members that a server joins points to the other pods, and still works while one of them is down',
  source: 'bitnami/charts#14100, #3626; settings: src/facts, each with its source',
  dependsOn: [SETTINGS, `${SPEC}.replicas`],
  set: (set, report) => {
    if (most(set) < 2) return;
    // Check only the first container, because a server in a sidecar often serves only its own pod.
    const config = serverConfigs(set).find(({ holder }) => holder === set.containers[0]);
    if (config) checkList(config, report);
  },
};

function checkList(config: ServerConfig, report: Report): void {
  const { set, software } = config;
  const { memberList } = config.startup;
  const values = (memberList && config.valuesOf(memberList)) ?? [];
  const hosts = [...new Set(values.flatMap(({ value }) => hostsIn(value)))];
  if (!memberList || hosts.length === 0) return;
  const [{ object, path, name }] = values;
  const service = set.serviceName ?? '<service>';
  if (hosts.every((host) => LOOPBACK.test(host)) && !hasTunnel(set)) {
    report({
      object,
      path,
      message: explained(
        `${name} lists the members of ${software.title} at ${hosts.join(', ')}, which in a pod is the pod itself`,
        `the ${most(set)} pods never reach each other, and form no cluster`,
      ),
      fix: `list each pod by its DNS name, such as ${set.podName(set.start)}.${service}`,
    });
  } else if (memberList.onlyOne && hosts.length === 1 && ordinalOfHost(set, hosts[0]) !== undefined) {
    const { outcome, isTolerable } = memberList.onlyOne;
    report({
      object,
      path,
      severity: isTolerable ? 'info' : 'warning',
      message: explained(`${name} names only ${shown(hosts[0])} of the ${most(set)} pods`, outcome),
      fix: `add more pods, such as ${otherPod(set, hosts[0])}`,
    });
  }
}

function hasTunnel({ containers }: SetView): boolean {
  return containers.slice(1).some(({ container }) => TUNNEL.test(text(container.image) ?? ''));
}

/** Replaces the pod name in `host` with the name of another pod of the StatefulSet. */
function otherPod(set: SetView, host: string): string {
  const [pod, ...domain] = host.split('.');
  const first = set.podName(set.start);
  return [pod === first ? set.podName(set.start + 1) : first, ...domain].join('.');
}
