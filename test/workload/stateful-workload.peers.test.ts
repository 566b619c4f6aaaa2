import { App, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Disruption, IpFamily, IpFamilyPolicy, Members, PodDefaults, StatefulWorkload } from '../../src';
import { SCALED_ELSEWHERE, chart, db, pod, refusal, rendered, ruleIds, set, yaml } from '../support';

const peersOf = (scope: Chart) => Testing.synth(scope).filter((object) => /-peer$/.test(object.metadata.name));

describe('addPeerServices()', () => {
  test('renders these manifests for an etcd whose members find each other by peer Services', () => {
    const scope = chart();
    const etcd = new StatefulWorkload(scope, 'etcd', {
      replicas: 3,
      runAs: 1000,
      members: Members.quorum({ bootstrapTogether: true }),
    });
    const server = etcd.addContainer({
      image: 'quay.io/coreos/etcd:v3.6.5',
      ports: [
        { name: 'client', number: 2379 },
        { name: 'peer', number: 2380 },
      ],
      args: [
        '--name=$(POD_NAME)',
        '--data-dir=/data/etcd',
        `--initial-cluster=${etcd.peers('{name}=http://{peerFqdn}:2380')}`,
        `--initial-advertise-peer-urls=${etcd.self('http://{peerFqdn}:2380')}`,
      ],
      readiness: kplus.Probe.fromHttpGet('/readyz', { port: 2379 }),
    });
    etcd.claim('data', { storage: Size.gibibytes(10) }).mount(server, '/data');
    etcd.addPeerServices();
    expect(yaml(scope)).toMatchSnapshot();
    // This etcd is given no addresses to listen on.
    expect(etcd.findings.filter((f) => f.severity !== 'info').map(({ ruleId }) => ruleId)).toEqual([
      'listen-address-reachable',
      'listen-address-reachable',
    ]);
  });

  test('renders every peer Service before the StatefulSet, so that its name exists when the pod starts', () => {
    const { chart: scope, workload } = db();
    const services = workload.addPeerServices();
    expect(services.map((service) => [service.node.id, service.name])).toEqual([
      ['PeerService-0', 'db-0-peer'],
      ['PeerService-1', 'db-1-peer'],
      ['PeerService-2', 'db-2-peer'],
    ]);
    expect(Testing.synth(scope).map((o) => `${o.kind}/${o.metadata.name}`)).toEqual([
      'Service/db',
      'Service/db-0-peer',
      'Service/db-1-peer',
      'Service/db-2-peer',
      'StatefulSet/db',
      'PodDisruptionBudget/db',
    ]);
  });

  test('does not change the other objects of the workload', () => {
    const others = (peers: boolean) => {
      const { chart: scope, workload } = db();
      workload.addNetworkPolicy({ restrictEgress: true });
      if (peers) workload.addPeerServices();
      return Testing.synth(scope).filter((object) => !/-peer$/.test(object.metadata.name));
    };
    expect(others(true)).toEqual(others(false));
  });

  test('gives each Service all container ports, including those of containers that are added later', () => {
    const { chart: scope, workload } = db();
    workload.addPeerServices({ appProtocols: { admin: 'http' } });
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      ports: [
        { name: 'admin', number: 8080 },
        { number: 53, protocol: kplus.Protocol.UDP },
      ],
    });
    for (const { spec } of peersOf(scope)) {
      expect(spec.ports).toEqual([
        { name: 'sql', port: 5432, targetPort: 5432, protocol: 'TCP' },
        { name: 'admin', port: 8080, targetPort: 8080, protocol: 'TCP', appProtocol: 'http' },
        { name: 'udp-53', port: 53, targetPort: 53, protocol: 'UDP' },
      ]);
    }
    expect(peersOf(scope)).toHaveLength(3);
  });

  test("puts the workload's labels and the given annotations and IP families on each Service", () => {
    const { chart: scope, workload } = db({
      metadata: { labels: { team: 'x' } },
      replicas: 1,
      disruption: Disruption.allowOutage('a test'),
    });
    workload.addPeerServices({
      annotations: { note: 'n' },
      ipFamilies: [IpFamily.IPV6],
      ipFamilyPolicy: IpFamilyPolicy.SINGLE_STACK,
    });
    expect(peersOf(scope)).toEqual([
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: {
          name: 'db-0-peer',
          namespace: 'prod',
          annotations: { note: 'n' },
          labels: {
            'app.kubernetes.io/name': 'db',
            'app.kubernetes.io/instance': 'db',
            'app.kubernetes.io/managed-by': 'cdk8s',
            'team': 'x',
          },
        },
        spec: {
          type: 'ClusterIP',
          ipFamilies: ['IPv6'],
          ipFamilyPolicy: 'SingleStack',
          ports: [{ name: 'sql', port: 5432, targetPort: 5432, protocol: 'TCP' }],
          publishNotReadyAddresses: true,
          selector: {
            'app.kubernetes.io/name': 'db',
            'app.kubernetes.io/instance': 'db',
            'statefulset.kubernetes.io/pod-name': 'db-0',
          },
        },
      },
    ]);
  });

  test('renders Services up to the autoscaling maximum, while peers() lists only the minimum', () => {
    const { chart: scope, workload } = db({
      replicas: undefined,
      autoscale: { min: 3, max: 5 },
      acknowledge: SCALED_ELSEWHERE,
      ordinalsStart: 7,
      kubernetesVersion: '1.31',
    });
    workload.addPeerServices();
    expect(peersOf(scope).map((s) => s.metadata.name)).toEqual([
      'db-7-peer',
      'db-8-peer',
      'db-9-peer',
      'db-10-peer',
      'db-11-peer',
    ]);
    expect(workload.peers('{peer}')).toBe('db-7-peer,db-8-peer,db-9-peer');
    expect(ruleIds(workload)).toEqual([]);
  });
});

describe('DNS names in templates', () => {
  test('a template can use the names of peer Services before or after addPeerServices(), with the same result', () => {
    const build = (early: boolean) => {
      const { chart: scope, workload, container } = db();
      if (early) workload.addPeerServices();
      container.env.addVariable('PEERS', kplus.EnvValue.fromValue(workload.peers('{peerFqdn}:5432')));
      container.env.addVariable('SELF', kplus.EnvValue.fromValue(workload.self('{peer}:5432')));
      if (!early) workload.addPeerServices();
      expect(ruleIds(workload)).toEqual([]);
      return yaml(scope);
    };
    expect(build(false)).toBe(build(true));
    expect(build(true)).toContain(
      'value: db-0-peer.prod.svc.cluster.local:5432,db-1-peer.prod.svc.cluster.local:5432,db-2-peer.prod.svc.cluster.local:5432',
    );
    expect(build(true)).toContain('value: $(POD_NAME)-peer:5432');
  });

  test('self() with {peerFqdn} adds the POD_NAME variable to the container, even without pod defaults', () => {
    const { chart: scope, workload } = db({ podDefaults: PodDefaults.none() });
    workload.addPeerServices();
    workload.addContainer({ name: 'two', image: 'example/two:1', args: [workload.self('{peerFqdn}')] });
    expect(pod(scope).containers[1].env[0].name).toBe('POD_NAME');
  });

  test("selfShell() builds the pod's DNS name from POD_NAME, and adds that variable even without pod defaults", () => {
    const { chart: scope, workload } = db({ podDefaults: PodDefaults.none() });
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      command: ['sh', '-c', workload.selfShell('id={ordinal+1} at={fqdn}')],
    });
    expect(pod(scope).containers[1].command[2]).toBe('id=$(($POD_ORDINAL+1)) at=$POD_NAME.db.prod.svc.cluster.local');
    expect(pod(scope).containers[1].env[0].name).toBe('POD_NAME');
  });

  test('a command in byOrdinal() can reach one member by the name of its peer Service', () => {
    const { workload } = db();
    const command = workload.byOrdinal({
      first: ['redis-server'],
      others: ['redis-server', '--replicaof', workload.peerFqdn(0), '6379'],
    });
    workload.addPeerServices();
    expect(command[2]).toContain('*) exec redis-server --replicaof db-0-peer.prod.svc.cluster.local 6379 "$@" ;;');
    expect(ruleIds(workload)).toEqual([]);
  });

  test('tlsNames() includes the names of the peer Services after those of the pods', () => {
    const { workload } = db({ replicas: 1 });
    workload.addPeerServices();
    expect(workload.identity.tlsNames()).toEqual([
      'db',
      'db.prod',
      'db.prod.svc',
      'db.prod.svc.cluster.local',
      'db-0',
      'db-0.db',
      'db-0.db.prod',
      'db-0.db.prod.svc',
      'db-0.db.prod.svc.cluster.local',
      'db-0-peer',
      'db-0-peer.prod',
      'db-0-peer.prod.svc',
      'db-0-peer.prod.svc.cluster.local',
    ]);
  });
});

describe('mistakes with peer Services', () => {
  test('using their names without addPeerServices() gives one error, which is reported with all other errors', () => {
    const { chart: scope, workload, container } = db();
    workload.peers('{name}=http://{peerFqdn}:2380');
    workload.peers('{name}=http://{peerFqdn}:2380');
    workload.self('{peer}');
    workload.peers('{nmae}');
    container.env.addVariable('A', kplus.EnvValue.fromValue('db-7.db'));
    expect(ruleIds(workload)).toEqual(['peer-template', 'declaration', 'peer-list-ordinals']);
    expect(refusal(scope)).toContain(
      '[test/db] declaration: StatefulSet prod/db addPeerServices: {peerFqdn} in template "{name}=http://{peerFqdn}:2380", {peer} in template "{peer}": ' +
        'no peer Services are declared, so the name never resolves and the members never find each other; ' +
        'call addPeerServices() on the workload, before or after this call; or use {fqdn} to refer to the pods directly',
    );
  });

  test('reading peerName or peerFqdn from the identity without addPeerServices() is rejected', () => {
    const { chart: scope, workload } = db();
    expect([workload.identity.pod(0).peerName, workload.identity.pod(1).peerFqdn]).toEqual([
      'db-0-peer',
      'db-1-peer.prod.svc.cluster.local',
    ]);
    expect(refusal(scope)).toContain('peerName of pod 0, peerFqdn of pod 1: no peer Services are declared');
  });

  test('a second call of addPeerServices() is rejected, and returns the Services of the first', () => {
    const { chart: scope, workload } = db();
    const first = workload.addPeerServices();
    expect(workload.addPeerServices({ annotations: { a: 'b' } })).toEqual(first);
    expect(refusal(scope)).toContain(
      'declaration: StatefulSet prod/db addPeerServices: addPeerServices() is called twice: each pod has only one peer Service, so the options of the second call would be lost; ' +
        'call addPeerServices() once, with all options',
    );
  });

  test('calling tlsNames() before addPeerServices() is rejected', () => {
    const { chart: scope, workload } = db();
    workload.identity.tlsNames();
    expect(ruleIds(workload)).toEqual([]);
    workload.addPeerServices();
    expect(refusal(scope)).toContain(
      'declaration: StatefulSet prod/db identity.tlsNames: tlsNames() was called before addPeerServices(): the certificate would lack the names of the peer Services, ' +
        'so connections to those names would fail verification; call addPeerServices() before tlsNames()',
    );
  });

  test('a workload without ports gets one error, not one for each Service', () => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { replicas: 3, runAs: 1000 });
    workload.addContainer({ image: 'example/db:1' });
    workload.addPeerServices();
    expect(workload.findings.filter((f) => f.severity === 'error')).toMatchObject([
      {
        ruleId: 'service-type-fields',
        path: 'addPeerServices',
        message: 'no container declares a port, and the API server rejects a Service that has a cluster IP and no port',
        fix: 'declare the ports that the members use on the containers',
      },
    ]);
  });

  test('an appProtocol for a port that does not exist is rejected', () => {
    const { workload } = db();
    workload.addPeerServices({ appProtocols: { sql: 'tcp', sqll: 'tcp' } });
    expect(workload.findings.filter((f) => f.severity === 'error')).toMatchObject([
      {
        ruleId: 'declaration',
        message: 'appProtocols has an entry for sqll, but no container port has that name, so the entry has no effect',
        fix: 'use the names of the container ports: sql',
      },
    ]);
  });

  test('a Service name that would be too long is rejected, not truncated', () => {
    const name = 'd'.repeat(52);
    const { workload } = db({ ordinalsStart: 100_000, replicas: 2, kubernetesVersion: '1.31' }, chart(), name);
    workload.addPeerServices();
    expect(workload.findings.filter((f) => f.severity === 'error').map((f) => [f.ruleId, f.name])).toEqual([
      ['service-name-dns1035', `${name}-100000-peer`],
      ['service-name-dns1035', `${name}-100001-peer`],
    ]);
    const fits = db({ ordinalsStart: 10_000, replicas: 2, kubernetesVersion: '1.31' }, chart(), name);
    fits.workload.addPeerServices();
    expect(ruleIds(fits.workload)).toEqual([]);
  });

  test('an autoscaler without the autoscale prop is rejected, because new pods would get no Service', () => {
    const { workload } = db({ replicas: undefined, acknowledge: SCALED_ELSEWHERE });
    workload.addPeerServices();
    workload.markHasAutoscaler();
    expect(workload.findings.filter((f) => f.severity === 'error')).toMatchObject([
      {
        ruleId: 'autoscaler-derived',
        message: expect.stringContaining('the number of peer Services is computed for a fixed number (1)'),
      },
    ]);
  });

  test.each([
    [
      'select another pod',
      JsonPatch.replace('/spec/selector/statefulset.kubernetes.io~1pod-name', 'db-1'),
      ['peer-service-selector'],
    ],
    [
      'select a pod that never exists',
      JsonPatch.replace('/spec/selector/statefulset.kubernetes.io~1pod-name', 'db-9'),
      ['per-pod-service-ordinal', 'peer-service-selector'],
    ],
    ['select a label that no pod has', JsonPatch.add('/spec/selector/tier', 'x'), ['per-pod-service-selector']],
    ['publish only ready pods', JsonPatch.remove('/spec/publishNotReadyAddresses'), ['peer-service-not-ready']],
    ['be headless', JsonPatch.add('/spec/clusterIP', 'None'), ['peer-service-address']],
    [
      'have another name than the one in the peer list',
      JsonPatch.replace('/metadata/name', 'db-0-pier'),
      ['peer-service-exists'],
    ],
  ])('a peer Service that is patched to %s is reported', (_, patch, expected) => {
    const { workload, container } = db({ members: Members.quorum({ bootstrapTogether: true }) });
    container.env.addVariable('PEERS', kplus.EnvValue.fromValue(workload.peers('{peerFqdn}:5432')));
    workload.addPeerServices()[0].addJsonPatch(patch);
    expect(
      workload.findings
        .filter((f) => f.severity !== 'info')
        .map((f) => f.ruleId)
        .sort(),
    ).toEqual([...expected].sort());
  });
});

test('with peer Services, the NetworkPolicy still allows traffic between the pods by their labels, not by IP address', () => {
  const { chart: scope, workload } = db();
  workload.addPeerServices();
  workload.addNetworkPolicy({ restrictEgress: true });
  const { spec } = rendered(scope)['NetworkPolicy/db'];
  const members = [{ podSelector: { matchLabels: set(scope).spec.selector.matchLabels } }];
  expect(spec.ingress).toContainEqual({ from: members });
  expect(spec.egress).toContainEqual({ to: members });
  expect(JSON.stringify(spec)).not.toContain('ipBlock');
});

test('a chart of twenty workloads with peer Services has no warning or error', () => {
  const scope = new Chart(new App(), 'many', { namespace: 'prod' });
  const workloads = Array.from({ length: 20 }, (_, i) => db({}, scope, `db-${i}x`).workload);
  workloads.forEach((workload) => workload.addPeerServices() && workload.peerFqdn(0));
  expect(workloads.flatMap((workload) => workload.findings.filter((f) => f.severity !== 'info'))).toEqual([]);
  expect(Testing.synth(scope)).toHaveLength(20 * 6);
});
