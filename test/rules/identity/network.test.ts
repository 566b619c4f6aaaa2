import { StatefulWorkload } from '../../../src';
import { dnsPolicyCluster } from '../../../src/rules/identity/dns-policy-cluster';
import { hostNetworkIdentity } from '../../../src/rules/identity/host-network-identity';
import { networkPolicyAdmitsClients } from '../../../src/rules/identity/network-policy-admits-clients';
import { networkPolicyAdmitsMembers } from '../../../src/rules/identity/network-policy-admits-members';
import { networkPolicySelectsPods } from '../../../src/rules/identity/network-policy-selects-pods';
import { db, rendered } from '../../support';
import { afterChange, findings, validSet } from '../harness';

describe('dns-policy-cluster', () => {
  const policy = (fields: any, replicas = 3) =>
    afterChange(dnsPolicyCluster, ({ pod, set }) => {
      Object.assign(pod, fields);
      set.spec.replicas = replicas;
    });

  test("no policy and the cluster's policies pass", () => {
    expect(findings(dnsPolicyCluster, validSet().objects)).toEqual([]);
    expect(policy({ dnsPolicy: 'ClusterFirst' })).toEqual([]);
    expect(policy({ dnsPolicy: 'ClusterFirstWithHostNet', hostNetwork: true })).toEqual([]);
  });

  test('fails the DNS of the node, which knows no cluster names', () => {
    const [finding, ...others] = policy({ dnsPolicy: 'Default' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'dns-policy-cluster',
      severity: 'warning',
      path: 'spec.template.spec.dnsPolicy',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'dnsPolicy "Default" uses the DNS servers of the node, which cannot resolve names in the cluster: the members cannot find each other',
    );
    expect(policy({ dnsPolicy: 'Default', hostNetwork: true })[0].fix).toBe('set dnsPolicy: ClusterFirstWithHostNet');
  });

  test('fails a DNS of its own without a search domain of the cluster', () => {
    expect(policy({ dnsPolicy: 'None', dnsConfig: { nameservers: ['1.1.1.1'] } })).toHaveLength(1);
    expect(
      policy({ dnsPolicy: 'None', dnsConfig: { nameservers: ['1.1.1.1'], searches: ['example.com', 7] } }),
    ).toHaveLength(1);
  });

  test('a DNS of its own with a search domain of the cluster, and a single member, pass', () => {
    expect(
      policy({
        dnsPolicy: 'None',
        dnsConfig: { nameservers: ['169.254.20.10'], searches: ['prod.svc.cluster.local.'] },
      }),
    ).toEqual([]);
    expect(policy({ dnsPolicy: 'Default' }, 1)).toEqual([]);
  });
});

describe('host-network-identity', () => {
  const host = (fields: any, replicas = 3, ports: any[] = []) =>
    afterChange(hostNetworkIdentity, ({ pod, set, container }) => {
      container.ports = ports;
      Object.assign(pod, { hostNetwork: true, ...fields });
      set.spec.replicas = replicas;
    });
  const apart = (topologyKey: string) => ({
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey }] },
  });

  test('pods off the host network pass', () => {
    expect(findings(hostNetworkIdentity, validSet().objects)).toEqual([]);
    expect(host({ hostNetwork: false })).toEqual([]);
  });

  test('fails pods on the host network with the DNS of the node and room for two on one node', () => {
    const [finding, ...others] = host({});
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'host-network-identity',
      severity: 'warning',
      path: 'spec.template.spec.hostNetwork',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'hostNetwork is true: the containers see the name of the node as their host name, ' +
        'cluster names do not resolve under dnsPolicy ClusterFirst, two pods on one node compete for the same ports',
    );
  });

  test('fails with only what is left to do', () => {
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet' })[0].message).not.toContain('dnsPolicy');
    expect(host({ affinity: apart('kubernetes.io/hostname') })[0].message).not.toContain('ports');
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet', affinity: apart('topology.kubernetes.io/zone') })).toHaveLength(
      1,
    );
  });

  test("pods with the cluster's DNS and a node for each pass, and a single one needs no anti-affinity", () => {
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet', affinity: apart('kubernetes.io/hostname') })).toEqual([]);
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet' }, 1)).toEqual([]);
  });

  test('an only pod that nobody looks for by its name has an information of the DNS of the node', () => {
    expect(host({}, 1)).toMatchObject([{ severity: 'info' }]);
  });

  test('pods whose ports are written never share a node: the scheduler sees that the ports are taken', () => {
    const ports = [{ containerPort: 80 }];
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet' }, 3, ports)).toEqual([]);
    expect(host({}, 3, ports).map(({ message }) => message)).toEqual([
      'hostNetwork is true: the containers see the name of the node as their host name, cluster names do not resolve under dnsPolicy ClusterFirst',
    ]);
  });
});

describe('network-policy-admits-clients', () => {
  type ValidObjects = ReturnType<typeof validSet>;

  const members = { from: [{ podSelector: { matchLabels: { app: 'web' } } }] };
  const policy = (...ingress: any[]) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'web', namespace: 'prod' },
    spec: { podSelector: { matchLabels: { app: 'web' } }, ingress },
  });
  const clientService = (spec: object = {}) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web-client', namespace: 'prod' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec },
  });

  /** What is said of a set with a Service for clients and a policy with these rules. */
  function found(ingress: any[], service: object = {}, change: (s: ValidObjects) => void = () => undefined) {
    const made = validSet();
    change(made);
    return findings(networkPolicyAdmitsClients, [...made.objects, clientService(service), policy(...ingress)]);
  }

  test('fails a policy that lets only the members in, beside a Service for clients', () => {
    expect(found([members])).toMatchObject([
      {
        severity: 'warning',
        kind: 'NetworkPolicy',
        name: 'web',
        path: 'spec.ingress',
        message:
          'the NetworkPolicies allow only the members of StatefulSet "web" to connect to port 80; clients of Service "web-client" cannot connect',
        fix: 'add the clients to ingress, for example - from: [{ podSelector: { matchLabels: { app: shop } } }]',
      },
    ]);
  });

  test.each([
    ['some pods', { from: [{ podSelector: { matchLabels: { app: 'shop' } } }] }],
    ['everybody on this port', { ports: [{ port: 'http' }] }],
    ['a namespace', { from: [{ namespaceSelector: { matchLabels: { team: 'shop' } } }] }],
    ['addresses', { from: [{ ipBlock: { cidr: '198.18.0.0/15' } }] }],
    ['every pod of the namespace', { from: [{ podSelector: {} }] }],
  ])('a policy that lets %s in is deliberate', (_, rule) => {
    expect(found([members, rule])).toEqual([]);
  });

  test('fails where others are let in on another port alone, as for metrics', () => {
    expect(found([members, { ports: [{ port: 9100 }] }])).toHaveLength(1);
  });

  test('a policy that closes everything is no policy for members: what opens it may come from elsewhere', () => {
    expect(found([])).toEqual([]);
  });

  test.each([
    ['is headless', { clusterIP: 'None' }],
    ['leads to another workload', { selector: { app: 'shop' } }],
    ['has a port for members alone', { ports: [{ name: 'transport', port: 80 }] }],
    [
      'is for a single member, by which the others may know it',
      { selector: { 'app': 'web', 'statefulset.kubernetes.io/pod-name': 'web-0' } },
    ],
  ])('a Service that %s has no clients to let in', (_, spec) => {
    expect(found([members], spec)).toEqual([]);
  });

  test('a Service that the members call is theirs', () => {
    expect(
      found([members], {}, ({ container }) => {
        container.env = [{ name: 'SEEDS', value: 'http://web-client:80' }];
      }),
    ).toEqual([]);
  });

  test('a Job with the labels of the members is a client that is let in', () => {
    const template = { metadata: { labels: { app: 'web', job: 'load' } } };
    const job = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'load', namespace: 'prod' },
      spec: { template },
    };
    expect(
      found([members], {}, ({ objects }) => {
        objects.push(job);
      }),
    ).toEqual([]);
  });

  test('knows where MongoDB serves its clients, though its members meet there as well', () => {
    const mongo = (image: string, ...ports: number[]) =>
      found([members], { ports: [{ port: ports[0] }] }, ({ container }) => {
        container.image = image;
        container.ports = ports.map((containerPort) => ({ containerPort }));
      });
    expect([
      mongo('mongo:8.0', 27017).length,
      mongo('elasticsearch:9.5.2', 9300, 9200).length,
      mongo('elasticsearch:9.5.2', 9200, 9300).length,
    ]).toEqual([1, 0, 1]);
  });

  describe('addNetworkPolicy()', () => {
    const said = (use: (workload: StatefulWorkload) => void) => {
      const { chart, workload } = db();
      use(workload);
      return findings(networkPolicyAdmitsClients, Object.values(rendered(chart))).map(({ message }) =>
        message.replace(/;.*/, ''),
      );
    };

    test.each([
      ['for all members', {}],
      ['for a single one', { ordinal: 0 }],
    ])('fails without clients beside a client Service %s', (_, options) => {
      expect(
        said((workload) => {
          workload.addClientService(options);
          workload.addNetworkPolicy();
        }),
      ).toEqual(['the NetworkPolicies allow only the members of StatefulSet "db" to connect to port 5432']);
    });

    test('needs no clients beside Services of the members', () => {
      expect(
        said((workload) => {
          workload.addPeerServices();
          workload.addNetworkPolicy();
        }),
      ).toEqual([]);
    });
  });
});

describe('network-policy-admits-members', () => {
  const policy = (name: string, spec: any) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: 'prod' },
    spec,
  });
  const self = { podSelector: { matchLabels: { app: 'web' } } };
  const clients = { from: [{ podSelector: { matchLabels: { app: 'api' } } }] };
  const dns = { ports: [{ port: 53, protocol: 'UDP' }] };

  /** What is said of three members that know each other by name, below these policies. */
  const found = (specs: any[], change: (s: ReturnType<typeof validSet>) => void = () => undefined) => {
    const made = validSet();
    made.container.ports = [
      { name: 'client', containerPort: 2379 },
      { name: 'peer', containerPort: 2380 },
    ];
    made.container.env = [{ name: 'PEERS', value: 'web-0.web:2380,web-1.web:2380,web-2.web:2380' }];
    change(made);
    return findings(networkPolicyAdmitsMembers, [...made.objects, ...specs.map((spec, i) => policy(`p${i}`, spec))]);
  };
  const ingress = (...rules: any[]) => ({
    podSelector: { matchLabels: { app: 'web' } },
    policyTypes: ['Ingress'],
    ingress: rules,
  });
  const egress = (...rules: any[]) => ({ podSelector: {}, policyTypes: ['Egress'], egress: rules });

  test.each([
    ['no policy', []],
    ['a policy for other pods', [{ podSelector: { matchLabels: { app: 'api' } }, policyTypes: ['Ingress'] }]],
    ['a rule for the members', [ingress(clients, { from: [self] })]],
    [
      'a rule for the members in a policy beside the one that closes all',
      [{ podSelector: {}, policyTypes: ['Ingress'] }, ingress({ from: [self] })],
    ],
    ['a rule for everybody', [ingress({})]],
    ['a rule for everything in the namespace', [ingress({ from: [{ podSelector: {} }] })]],
    ['a rule for their port by its name', [ingress({ from: [self], ports: [{ port: 'peer' }] })]],
    ['a rule for a range with their port', [ingress({ from: [self], ports: [{ port: 2379, endPort: 2380 }] })]],
    [
      'a rule for the namespace by its name',
      [ingress({ from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'prod' } } }] })],
    ],
    ['egress to the members and to DNS', [egress({ to: [self] }, dns)]],
    ['egress to everything', [egress({})]],
  ])('members are let through by %s', (_, specs) => {
    expect(found(specs)).toEqual([]);
  });

  test('fails a policy for clients that shuts the members out', () => {
    expect(found([ingress(clients)])).toMatchObject([
      {
        severity: 'warning',
        kind: 'NetworkPolicy',
        name: 'p0',
        path: 'spec.ingress',
        message:
          'no NetworkPolicy allows ingress between the members of StatefulSet "web"; they cannot reach each other',
        fix: 'add to ingress: - from: [{ podSelector: { matchLabels: {"app":"web"} } }]',
      },
    ]);
  });

  test.each([
    [
      'a rule for the port of the clients alone',
      [ingress({ ports: [{ port: 2379 }] })],
      'ingress between the members of StatefulSet "web" on port 2380',
    ],
    [
      'another protocol',
      [ingress({ from: [self], ports: [{ port: 2380, protocol: 'UDP' }] })],
      'ingress between the members of StatefulSet "web" on port 2380',
    ],
    [
      'another namespace',
      [
        ingress({
          from: [{ ...self, namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'stage' } } }],
        }),
      ],
      'ingress between the members of StatefulSet "web";',
    ],
    [
      'everything closed',
      [{ podSelector: {}, policyTypes: ['Ingress'] }],
      'ingress between the members of StatefulSet "web";',
    ],
    [
      'a policy without types',
      [{ podSelector: {}, ingress: [clients] }],
      'ingress between the members of StatefulSet "web";',
    ],
    ['egress to DNS alone', [egress(dns)], 'egress between the members'],
    [
      'egress to the members alone',
      [egress({ to: [self] })],
      'egress from the members of StatefulSet "web" to port 53',
    ],
  ])('fails %s', (_, specs, message) => {
    const all = found(specs).map((finding) => finding.message);
    expect(all).toHaveLength(1);
    expect(all[0]).toContain(message);
  });

  test('members that do not know each other, and an only one, need no way to each other', () => {
    expect(
      found([ingress(clients)], ({ container }) => {
        delete container.env;
      }),
    ).toEqual([]);
    expect(
      found([ingress(clients)], ({ set }) => {
        set.spec.replicas = 1;
      }),
    ).toEqual([]);
  });

  test('fails members of a server that is known to form a cluster, and members that advertise their own name', () => {
    const image = (name: string) =>
      found([ingress(clients)], ({ container }) => {
        container.env = [];
        container.image = name;
      });
    expect([image('quay.io/coreos/etcd:v3.5.17').length, image('nginx:1.27').length]).toEqual([1, 0]);
    const env = [
      { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'NODE', value: 'rabbit@$(POD_NAME).web' },
    ];
    expect(
      found([ingress(clients)], ({ container }) => {
        container.env = env;
      }),
    ).toHaveLength(1);
  });

  test('where neither the image nor the name of a port tells where members meet, the port in their peer list does', () => {
    const said = (spec: any) =>
      found([spec], ({ container }) => {
        container.ports = [];
      }).map(({ message }) => message.replace('no NetworkPolicy allows ', ''));
    expect(said(egress(dns))).toEqual([
      'egress between the members of StatefulSet "web" on port 2380; they cannot reach each other',
    ]);
    expect(said(ingress({ ports: [{ port: 9187 }] }))).toEqual([
      'ingress between the members of StatefulSet "web" on port 2380; they cannot reach each other',
    ]);
    expect(['TCP', 'UDP'].flatMap((protocol) => said(ingress({ ports: [{ port: 2380, protocol }] })))).toEqual([]);
  });
});

describe('network-policy-selects-pods', () => {
  const found = (podSelector: any, name = 'clients', beside: any[] = []) =>
    findings(networkPolicySelectsPods, [
      ...validSet().objects,
      {
        apiVersion: 'networking.k8s.io/v1',
        kind: 'NetworkPolicy',
        metadata: { name, namespace: 'prod' },
        spec: { podSelector, ingress: [{}] },
      },
      ...beside,
    ]);

  test('a policy for the pods passes, and so does one for every pod', () => {
    expect(
      [
        { matchLabels: { app: 'web' } },
        { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] },
        {},
        undefined,
      ].flatMap((selector) => found(selector)),
    ).toEqual([]);
  });

  test('fails a policy that asks for one more label than the pods carry', () => {
    expect(found({ matchLabels: { app: 'web', tier: 'data' } })).toMatchObject([
      {
        severity: 'warning',
        kind: 'NetworkPolicy',
        name: 'clients',
        path: 'spec.podSelector',
        message:
          'podSelector requires {"tier":"data"}, which the pods of StatefulSet "web" do not have, and it matches no other pods in the manifests; ' +
          'the policy applies to no pod, so it neither blocks nor allows any traffic',
        fix: 'copy the labels of the StatefulSet: podSelector: { matchLabels: {"app":"web"} }',
      },
    ]);
  });

  test('fails the value under another key, also as an expression', () => {
    expect(
      found({ matchExpressions: [{ key: 'app.kubernetes.io/name', operator: 'In', values: ['web'] }] }),
    ).toHaveLength(1);
  });

  test('fails another value where the policy is called after the set', () => {
    expect(
      ['web', 'web-netpol', 'allow-web', 'web-api'].map((name) => found({ matchLabels: { app: 'shop' } }, name).length),
    ).toEqual([1, 1, 1, 0]);
  });

  test('a policy for other pods passes, whether they are here or not', () => {
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'api', namespace: 'prod' },
      spec: { template: { metadata: { labels: { app: 'web', tier: 'front' } } } },
    };
    expect(found({ matchLabels: { app: 'api' } })).toEqual([]);
    expect(found({ matchLabels: { app: 'web', tier: 'front' } }, 'web', [deployment])).toEqual([]);
    expect(
      found({
        matchExpressions: [
          { key: 'app', operator: 'NotIn', values: ['web'] },
          { key: 'tier', operator: 'Exists' },
        ],
      }),
    ).toEqual([]);
  });
});
