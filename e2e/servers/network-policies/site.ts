import { writeFileSync } from 'fs';
import { Enforcer } from './enforcer';
import { Network, Port, Target } from './network';
import { JOB_OF_LABEL } from '../../../src/model/identity/labels';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { PrivateFolder } from '../../harness/process/private-folder';

export const NAMESPACE = 'prod';
export const TRUSTED = { trusted: 'yes' };
/** In Istio's ambient mode, the probes of the kubelet come from the address of `probes`. */
export const OUTSIDE = { bucket: '198.51.100.10', internet: '203.0.113.10', probes: '169.254.7.127' };
/** The Service of the pod `source` leads from one of these ports to the other. */
export const SOURCE = { port: 7432, targetPort: 6432 };

/** The pods that a server called `db` can have. */
const OWN_PODS = ['db-0', 'db-1', 'db-backup', 'db-verify', 'db-restore', 'db-databases', 'db-job'];
/** The other pods, with their namespaces. Only `monitoring` has the labels `TRUSTED`. */
const OTHER_PODS: Readonly<Record<string, string>> = {
  'client': NAMESPACE,
  'stranger': NAMESPACE,
  'scraper': 'monitoring',
  // It has the labels of a member, like a server of the same name.
  'namesake': 'staging',
  'source': 'legacy',
  'coredns': 'kube-system',
  'openshift-dns': 'openshift-dns',
  'identity': 'linkerd',
  'destination': 'linkerd',
};
const LINKERD_COMPONENTS = ['identity', 'destination'];
const PODS = [...OWN_PODS, ...Object.keys(OTHER_PODS)];
const ADDRESSES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(PODS.map((name, i) => [name, `10.244.1.${i + 1}`])),
  ...OUTSIDE,
};
const SERVICES = [
  { name: 'DNS', address: '10.96.0.10', port: 53, pod: 'coredns', targetPort: 53 },
  { name: 'DNS of Gardener', address: '10.96.0.11', port: 53, pod: 'coredns', targetPort: 8053 },
  { name: 'DNS of OpenShift', address: '10.96.0.12', port: 53, pod: 'openshift-dns', targetPort: 5353 },
  { name: 'Service of source', address: '10.96.0.13', pod: 'source', ...SOURCE },
];
/** Tried for every server, besides its declared ports. A Postgres standby listens on 25433 while it is empty. */
const COMMON_PORTS = [443, 5353, SOURCE.targetPort, 8053, 8080, 25433];
/** The ports of the meshes' proxies, and of Linkerd's control plane. Plain listeners stand in for these programs. */
const MESH_PORTS = [4143, 15008, 8086, 8090];

/** For each host, what it reaches: `name` if everything that was tried is open, and otherwise `name:port`. */
export type Connections = Record<string, string[]>;
type NamedTarget = Target & { readonly name: string };

/** The pods of one server, and everything around them. Each host listens on all ports that are tried. */
export class Site {
  private readonly network = new Network();
  private readonly folder = new PrivateFolder();

  /** @param objects those of all apps that will be tried */
  public async start(objects: readonly KubernetesObject[]): Promise<void> {
    const ports = [53, ...portsToTry(objects)].flatMap(withBothProtocols);
    await Promise.all(Object.values(ADDRESSES).map((address) => this.network.addHost(address, ports)));
    for (const { address, port, pod, targetPort } of SERVICES) {
      for (const each of withBothProtocols(port)) {
        this.network.addService({ ...each, address }, ADDRESSES[pod], targetPort);
      }
    }
  }

  /** Enforces the policies of an app, and tries every connection from or to a pod of its server. */
  public async connectionsOf(objects: readonly KubernetesObject[]): Promise<Connections> {
    const pods = podsOf(objects);
    const policies = objects.filter(({ kind }) => kind === 'NetworkPolicy');
    const file = this.folder.file('objects.json');
    writeFileSync(file, JSON.stringify([...namespaces(), ...pods, ...policies.map(withDefaultProtocol)]));
    const enforcer = new Enforcer({ objects: file });
    try {
      await enforcer.whenEnforcing();
      this.network.forgetConnections();
      const hosts = [...pods.map(({ metadata }) => metadata.name), ...Object.keys(OUTSIDE)];
      const tryFrom = async (host: string) => {
        const targets = targetsOf(host, hosts, portsToTry(objects));
        return [host, summary(targets, await this.network.reachedFrom(ADDRESSES[host], targets))];
      };
      return Object.fromEntries(await Promise.all(hosts.map(tryFrom)));
    } finally {
      await enforcer.stop();
    }
  }

  public stop(): void {
    this.network.stop();
    this.folder.remove();
  }
}

function withBothProtocols(port: number): Port[] {
  return [
    { port, protocol: 'TCP' },
    { port, protocol: 'UDP' },
  ];
}

function portsToTry(objects: readonly KubernetesObject[]): number[] {
  const containers = objects.flatMap(({ spec }) => spec?.template?.spec.containers ?? []);
  const declared = containers.flatMap(({ ports = [] }) => ports).map(({ containerPort }) => containerPort);
  return [...new Set([...COMMON_PORTS, ...MESH_PORTS, ...declared])];
}

function targetsOf(from: string, hosts: readonly string[], ports: readonly number[]): NamedTarget[] {
  const portsOf = (name: string) =>
    ports.map((port): NamedTarget => ({ name, address: ADDRESSES[name], port, protocol: 'TCP' }));
  // The pods of Jobs listen on no port, and have no policy for ingress.
  const listening = hosts.filter(
    (name) => name !== from && !['db-backup', 'db-verify', 'db-databases', 'db-job'].includes(name),
  );
  if (!OWN_PODS.includes(from)) return listening.filter((name) => OWN_PODS.includes(name)).flatMap(portsOf);
  const services = SERVICES.flatMap((service): NamedTarget[] =>
    service.port === 53
      ? withBothProtocols(53).map((port) => ({ ...service, ...port }))
      : [{ ...service, protocol: 'TCP' }],
  );
  return [...listening.flatMap(portsOf), ...services];
}

function summary(tried: readonly NamedTarget[], reached: readonly NamedTarget[]): string[] {
  const partlyClosed = new Set(tried.filter((target) => !reached.includes(target)).map(({ name }) => name));
  return [...new Set(reached.map(({ name, port }) => (partlyClosed.has(name) ? `${name}:${port}` : name)))].sort();
}

function podsOf(objects: readonly KubernetesObject[]): KubernetesObject[] {
  const labels = new Map<string, Record<string, string>>(
    LINKERD_COMPONENTS.map((name) => [name, { 'linkerd.io/control-plane-component': name }]),
  );
  for (const { kind, metadata, spec } of objects) {
    const template = (spec?.jobTemplate?.spec ?? spec)?.template;
    const ownName = template?.metadata.labels[JOB_OF_LABEL] ? 'db-job' : metadata.name;
    const names = kind === 'StatefulSet' ? ['db-0', 'db-1', 'namesake'] : [ownName];
    if (template) names.forEach((name) => labels.set(name, template.metadata.labels));
  }
  return PODS.filter((name) => labels.has(name) || name in OTHER_PODS).map((name) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: OTHER_PODS[name] ?? NAMESPACE, labels: labels.get(name) },
    status: { phase: 'Running', podIP: ADDRESSES[name], podIPs: [{ ip: ADDRESSES[name] }] },
  }));
}

function namespaces(): KubernetesObject[] {
  return [...new Set(Object.values(OTHER_PODS))].map((name) => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { 'kubernetes.io/metadata.name': name, ...(name === 'monitoring' && TRUSTED) } },
  }));
}

/** The controller relies on the API server to fill this in. */
function withDefaultProtocol(policy: KubernetesObject): KubernetesObject {
  return JSON.parse(JSON.stringify(policy), (_, value) => (value?.port ? { protocol: 'TCP', ...value } : value));
}
