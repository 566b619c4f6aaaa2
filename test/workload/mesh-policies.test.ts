import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { PeerNetworkPolicyOptions, RestoreSource, ServiceMesh, StatefulWorkload } from '../../src';
import { declaredServer } from '../servers/every-class';
import { rendered } from '../servers/support';

const PORTS = [
  [ServiceMesh.LINKERD, 4143],
  [ServiceMesh.ISTIO_AMBIENT, 15008],
] as const;
const from = (cidr: string) => ({ from: [{ ipBlock: { cidr } }] });
const ofLinkerd = (component: string, ...ports: number[]) => ({
  to: [
    {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'linkerd' } },
      podSelector: { matchLabels: { 'linkerd.io/control-plane-component': component } },
    },
  ],
  ports: ports.map((port) => ({ port, protocol: 'TCP' })),
});
const CONTROL_PLANE = [ofLinkerd('identity', 8080), ofLinkerd('destination', 8086, 8090)];
const portsOf = (rules: any[]) => rules.map(({ ports }) => ports?.map(({ port }: any) => port));
const shop = (chart: Chart) => [kplus.Pods.select(chart, 'shop', { labels: { app: 'shop' } })];

function workload(options: (chart: Chart) => PeerNetworkPolicyOptions, more?: (set: StatefulWorkload) => void) {
  return rendered((chart) => {
    const set = new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000 });
    set.addContainer({
      image: 'example.com/db:1.0',
      ports: [
        { name: 'sql', number: 5432 },
        { name: 'gossip', number: 7946, protocol: kplus.Protocol.UDP },
      ],
    });
    set.addNetworkPolicy(options(chart));
    more?.(set);
  });
}

describe('addNetworkPolicy() in a service mesh', () => {
  test.each(PORTS)('lets the clients use the port of %s', (mesh, port) => {
    const { object } = workload((chart) => ({ mesh, clients: shop(chart), clientPorts: ['sql'] }));
    expect(portsOf(object('NetworkPolicy').spec.ingress).slice(0, 2)).toEqual([undefined, [5432, port]]);
  });

  test('does not open the port of the mesh to clients that may only use UDP', () => {
    const options = { mesh: ServiceMesh.LINKERD, clientPorts: ['gossip'] };
    const { object } = workload((chart) => ({ ...options, clients: shop(chart) }));
    expect(portsOf(object('NetworkPolicy').spec.ingress)).toEqual([undefined, [7946]]);
  });

  test('does not open the port of the mesh to everyone for an external Service', () => {
    const { object } = workload(
      () => ({ mesh: ServiceMesh.LINKERD }),
      (set) => set.addExternalServices({ sourceRanges: ['0.0.0.0/0'], port: 'sql', host: '{name}.example.com' }),
    );
    expect(portsOf(object('NetworkPolicy').spec.ingress)).toEqual([undefined, [5432]]);
  });

  test("admits the kubelet's probes in Istio's ambient mode, with the IPv6 address in a policy of its own", () => {
    const { objects } = workload(() => ({ mesh: ServiceMesh.ISTIO_AMBIENT }));
    const [main, ipv6] = ['db', 'db-ipv6-probes'].map(
      (name) => objects.find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === name).spec,
    );
    expect(main.ingress.slice(1)).toEqual([from('169.254.7.127/32')]);
    expect(ipv6).toEqual({
      podSelector: main.podSelector,
      policyTypes: ['Ingress'],
      ingress: [from('fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128')],
    });
  });

  test('leaves no policy for the probes behind if the user removes the policy', () => {
    const { objects } = workload(
      () => ({ mesh: ServiceMesh.ISTIO_AMBIENT }),
      (set) => set.node.tryRemoveChild('NetworkPolicy'),
    );
    expect(objects.filter(({ kind }) => kind === 'NetworkPolicy')).toEqual([]);
  });

  test("lets the members and the Jobs reach Linkerd's control plane", () => {
    const { objects } = workload(
      () => ({ mesh: ServiceMesh.LINKERD, restrictEgress: true }),
      (set) => set.addJob('setup', { command: ['true'] }),
    );
    const policies = objects.filter(({ kind }) => kind === 'NetworkPolicy');
    expect(policies.map(({ spec }) => spec.egress.slice(-2))).toEqual([CONTROL_PLANE, CONTROL_PLANE]);
  });

  test('refuses an unknown mesh', () => {
    expect(() => workload(() => ({ mesh: 'istio' as ServiceMesh }))).toThrow(
      'addNetworkPolicy("db").mesh: "istio" is not a known service mesh',
    );
  });
});

describe('restrictNetwork() in a service mesh', () => {
  const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };
  const restricted = (mesh?: ServiceMesh) =>
    rendered((chart) => {
      const server = declaredServer(chart, 'Postgres', { backup, restoreFrom: RestoreSource.fromClaim('old') });
      server.restrictNetwork({ mesh });
      return server;
    });

  test.each(PORTS)('lets a backup reach the server through %s, without a warning', (mesh, port) => {
    const { object, server } = restricted(mesh);
    expect(portsOf(object('NetworkPolicy', 'db-backup-egress').spec.egress)[1]).toEqual([5432, port]);
    expect(portsOf(object('NetworkPolicy', 'db-members').spec.ingress)[1]).toEqual([5432, port]);
    expect(server.workload.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
  });

  test("lets Linkerd's proxy start in a trial restore that needs no other connection", () => {
    const egressOf = (mesh: ServiceMesh) => restricted(mesh).object('NetworkPolicy', 'db-verify-egress').spec.egress;
    expect(portsOf(egressOf(ServiceMesh.LINKERD))).toEqual([
      [53, 53],
      [5353, 5353],
      [8053, 8053],
      [8080],
      [8086, 8090],
    ]);
    expect(egressOf(ServiceMesh.ISTIO_AMBIENT)).toBeUndefined();
  });

  test('is not needed for the pod of a restore, which admits the members on any port', () => {
    expect(restricted().object('NetworkPolicy', 'db-restore').spec.ingress).toEqual([
      { from: [{ podSelector: { matchLabels: { 'app.kubernetes.io/name': 'db', 'cdk8s-stateful.dev/set': 'db' } } }] },
    ]);
  });

  test('refuses an unknown mesh', () => {
    expect(() => restricted('consul' as ServiceMesh)).toThrow(
      'restrictNetwork.mesh: "consul" is not a known service mesh',
    );
  });
});
