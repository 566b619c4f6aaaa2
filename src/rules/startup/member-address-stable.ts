import type { StoredAddresses } from '../../facts/requirements';
import { splitOrdinal } from '../../model/identity/names';
import { commandLine, unreadSources, variablesOf } from '../../model/objects/containers/container-inputs';
import { isWholeCluster } from '../../model/objects/purpose/cluster-members';
import { most } from '../../model/objects/scale';
import { dataPlaces, lastingVolumes } from '../../model/objects/servers/data-place';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import type { SetView } from '../../model/objects/set-view';
import { mountHolding, mountsOf } from '../../model/objects/storage/mounts';
import { list, map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, SETTINGS, SPEC } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

/** A template of go-sockaddr, such as `{{ GetPrivateIP }}` or `{{ GetInterfaceIP "eth0" }}`. */
const INTERFACE_TEMPLATE = /\{\{\s*Get\w*(IP|Interfaces)/;
const OWN_NAME = /^\$[({]?(POD_NAME|HOSTNAME|hostname( -f)?)[)}]?$/;

export const memberAddressStable: Rule = {
  id: 'member-address-stable',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a server does not store the IP addresses of pods on its volume',
  source: 'valkey-io/valkey-operator#275; servers: src/facts, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.lifecycle`, `${SPEC}.replicas`],
  changesSettings: true,
  set: (set, report) => {
    // With hostNetwork and a local volume, a pod keeps its IP address. An owning operator may repair stale addresses.
    if (set.pod.hostNetwork === true || list(map(set.object.metadata).ownerReferences).length > 0) {
      return;
    }
    for (const config of serverConfigs(set)) {
      const stored = config.startup.storedAddresses;
      if (!stored || !config.official || !meets(set, stored) || !isFullyVisible(config)) continue;
      // A single member that is not told its address has none to store until it meets the members of another workload.
      const isAlone = most(set) < 2 && isWholeCluster(config);
      if (isAlone && !stored.setting) continue;
      const place = placeOfPodAddress(config, stored);
      const claim = place && claimWithData(config);
      if (claim === undefined) continue;
      report({
        ...place!,
        message: explained(
          `${config.software.title} stores the IP addresses of the pods in ${stored.file}, on the volume ${shown(claim)}`,
          isAlone
            ? 'the pod gets a new address when it is replaced, so members that are added later cannot reach it'
            : (stored.outcome ??
                'pods get new addresses, so after all of them have restarted, the members do not find each other again'),
        ),
        fix: stored.fix,
      });
    }
  },
};

/** Whether the manifests show everything that the container runs. A script in the image may correct the addresses. */
function isFullyVisible(config: ServerConfig): boolean {
  const { set, holder, startedBy, mountedFiles } = config;
  if (unreadSources(set, holder).some(({ kind }) => kind === 'ConfigMap')) return false;
  return (
    startedBy !== 'unknown' ||
    commandLine(holder).some(({ word }) => mountedFiles.some(({ name }) => name === word && name.endsWith('.sh')))
  );
}

/** The field that makes the server store its pod's IP address; undefined if the server stores a stable address. */
function placeOfPodAddress(
  config: ServerConfig,
  { setting, onlyAddresses }: StoredAddresses,
): Pick<Problem, 'object' | 'path'> | undefined {
  const { set, holder } = config;
  const variables = variablesOf(set, holder).filter(({ field }) => field === 'status.podIP');
  const isSetByScript = (value: string) => {
    const name = /^\$\{?(\w+)\}?$/.exec(value)?.[1];
    return name !== undefined && meets(set, { matches: new RegExp(`\\b${name}=\\W+hostname -[iI]`) });
  };
  const isPodAddress = (value: string) =>
    /hostname -[iI]/.test(value) ||
    isSetByScript(value) ||
    variables.some(({ name }) => value.split(/\W+/).includes(name));
  const commandPlace = { object: set.object, path: [...holder.path, holder.container.args ? 'args' : 'command'] };
  if (setting) {
    const values = config.valuesOf(setting);
    if (onlyAddresses && values?.length === 0) return commandPlace;
    const value = values?.find((each) => isPodAddress(each.value) || (onlyAddresses && resolvesToPod(each.value, set)));
    return value && { object: value.object, path: value.path };
  }
  const announcesOther =
    variables.length === 0 && meets(set, { matches: /announce-ip/ }) && !meets(set, { matches: /hostname -[iI]/ });
  return announcesOther ? undefined : commandPlace;
}

/** Whether a value is a pod's own name, with or without the headless Service, or a template for one of its interfaces. */
function resolvesToPod(value: string, set: SetView): boolean {
  if (INTERFACE_TEMPLATE.test(value)) return true;
  const [host, service] = value.replace(/:\d+$/, '').split('.');
  const isPodName = OWN_NAME.test(host) || splitOrdinal(host)?.prefix === set.name;
  return isPodName && (service === undefined || service === set.spec.serviceName);
}

/** The persistent volume with the server's data directory, or the first one if a script chooses the directory. */
function claimWithData({ set, holder }: ServerConfig): string | undefined {
  const claims = lastingVolumes(set);
  const [place] = dataPlaces(set, holder);
  const mounts = place ? [mountHolding(holder, place.directory) ?? []].flat() : mountsOf(holder);
  return mounts.find(({ name }) => claims.has(name))?.name;
}
