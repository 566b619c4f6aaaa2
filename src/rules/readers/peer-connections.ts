import { CLASS_ANNOTATION } from '../../model/identity/labels';
import { splitOrdinal } from '../../model/identity/names';
import { namedTexts } from '../../model/objects/hosts/peer-names';
import { oncePerSet } from '../../model/objects/per-container';
import { portNumber } from '../../model/objects/servers/listeners';
import { serverConfigs } from '../../model/objects/servers/server-config';
import type { SetView } from '../../model/objects/set-view';
import { type Json, list, map } from '../../model/values/json';

export interface Connection {
  readonly from: SetView;
  readonly to: SetView;
  readonly port: number;
  /** The StatefulSet whose settings name the other one as a peer. */
  readonly naming: SetView;
}

const HOST = /(?<![\w.-])([a-z0-9][a-z0-9.-]*)(?::(\d+))?/g;
/** Settings that list peers. A word without a port counts as a host only in such a setting. */
const PEER_SETTING = /seed|unicast|join|peer|discovery|hosts|members|routes|cluster_formation/i;
/** Settings that name the primary, to which a replica connects on the client port. */
const PRIMARY_SETTING = /replicaof|slaveof|sentinel monitor|(master|primary)_host/i;
/** A host and its port as Redis and ClickHouse write them. */
const HOST_AND_PORT = /((?:replicaof|slaveof|sentinel monitor \S+) \S+) (\d+)|<host>([\w.-]+)<\/host>\s*<port>(\d+)/g;
/** The use of a variable, as in `psql -h "$PRIMARY_HOST" postgres`. Its name says nothing about the words around it. */
const VARIABLE_USE = /\$(\w+|\{\w+\}|\(\w+\))/g;

/** The connections between a StatefulSet and the others that its settings name as peers. */
export const peerConnections = oncePerSet(connectionsOf);

function connectionsOf(set: SetView): Connection[] {
  const isOfClass = set.annotations[CLASS_ANNOTATION] !== undefined;
  // The scripts of a server class connect only to that server's own pods.
  const texts = namedTexts(set).filter(({ object }) => !isOfClass || object.metadata?.name !== `${set.name}-scripts`);
  const lines = texts.flatMap(({ literal, called = '', object }) => {
    const withPorts = literal.replace(HOST_AND_PORT, (_, host, port, xmlHost, xmlPort) =>
      host ? `${host}:${port}` : `hosts ${xmlHost}:${xmlPort}`,
    );
    // Split into lines, but keep the items of a YAML list together with their key.
    return withPorts
      .split(/\n(?![ \t]*- )/)
      .map((line) => ({ line, setting: `${called} ${line.replace(VARIABLE_USE, '')}`, isOwn: object === set.object }));
  });
  return lines.flatMap(({ line, setting, isOwn }) => {
    const isPrimary = PRIMARY_SETTING.test(setting) && !PEER_SETTING.test(setting);
    const isPeerSetting = isPrimary || PEER_SETTING.test(setting);
    // Several StatefulSets may share a configuration file that names hosts which only one of them connects to.
    const hasPortsOfPeers = isOwn || /connect|voters/.test(line);
    return [...line.matchAll(HOST)]
      .filter(([, , port]) => isPeerSetting || (port !== undefined && hasPortsOfPeers))
      .filter(([, host, port]) => !isOfClass || isCertainlyRemote(host, port))
      .flatMap(([, host, port]) => connectionsTo(set, host, port, isPrimary));
  });
}

/** A server class writes words such as `true` and `/tls/ca.crt` into settings whose names suggest a list of peers. */
function isCertainlyRemote(host: string, port: string | undefined): boolean {
  return host !== 'localhost' && (port !== undefined || /\.svc(\.|$)/.test(host));
}

function connectionsTo(set: SetView, host: string, written: string | undefined, isPrimary: boolean): Connection[] {
  const found = peerAt(set, host);
  if (!found) return [];
  const { peer, service } = found;
  const between = sharedPeerPorts(set, peer);
  const usual = isPrimary ? clientPorts(peer, service) : between;
  const ports = written === undefined ? usual : [targetPortOf(service, peer, Number(written))];
  return ports.flatMap((port) => {
    const there = { from: set, to: peer, port, naming: set };
    // Members of one cluster connect in both directions.
    return between.includes(port) ? [there, { ...there, from: peer, to: set }] : [there];
  });
}

/** The default client ports of the StatefulSet's servers, if the Service exposes them under the same number. */
function clientPorts(set: SetView, { spec }: Json): number[] {
  const usual = serverConfigs(set).flatMap(({ startup }) => startup.listeners?.[0].port ?? []);
  return usual.filter((port) =>
    list(map(spec).ports).some((each) => each?.port === port && targetPortOf({ spec }, set, port) === port),
  );
}

/** Resolves `<service>` or `<pod>.<service>`, with or without a namespace, to another StatefulSet. */
function peerAt(set: SetView, host: string): { peer: SetView; service: Json } | undefined {
  const labels = host.split('.').filter(Boolean);
  const owner = labels.length > 1 ? splitOrdinal(labels[0])?.prefix : undefined;
  const [name, written = set.namespace, svc = 'svc'] = labels.slice(owner === undefined ? 0 : 1);
  const namespace = set.namespace === '' ? '' : written;
  const service = svc === 'svc' ? set.all.find('Service', namespace, name) : undefined;
  if (!service) return undefined;
  const peer = set.all
    .setsServedBy(namespace, map(service.spec).selector)
    .find((other) => other.name !== set.name && (owner ?? other.name) === other.name);
  return peer && { peer, service };
}

function sharedPeerPorts(one: SetView, other: SetView): readonly number[] {
  const portsOf = (set: SetView) =>
    serverConfigs(set).flatMap((config) => {
      const moved = (port: number) =>
        config.startup.listeners?.some(
          (each) => each.port === port && config.valuesOf(each.portSetting)?.some(({ value }) => value !== `${port}`),
        );
      return config.software.peerPorts?.filter((port) => !moved(port)) ?? [];
    });
  return portsOf(one).filter((port) => portsOf(other).includes(port));
}

function targetPortOf({ spec }: Json, { containers }: SetView, port: number): number {
  const target =
    map(spec).clusterIP === 'None' ? port : list(map(spec).ports).find((each) => each?.port === port)?.targetPort;
  return (
    containers.map(({ container }) => portNumber(container, target)).find((each) => typeof each === 'number') ?? port
  );
}
