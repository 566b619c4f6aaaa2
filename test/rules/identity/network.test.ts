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

  test('accepts a dnsPolicy that is unset, ClusterFirst or ClusterFirstWithHostNet', () => {
    expect(findings(dnsPolicyCluster, validSet().objects)).toEqual([]);
    expect(policy({ dnsPolicy: 'ClusterFirst' })).toEqual([]);
    expect(policy({ dnsPolicy: 'ClusterFirstWithHostNet', hostNetwork: true })).toEqual([]);
  });

  test('reports dnsPolicy: Default, with which pods cannot resolve cluster names', () => {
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

  test('reports dnsPolicy: None without a search domain of the cluster', () => {
    expect(policy({ dnsPolicy: 'None', dnsConfig: { nameservers: ['1.1.1.1'] } })).toHaveLength(1);
    expect(
      policy({ dnsPolicy: 'None', dnsConfig: { nameservers: ['1.1.1.1'], searches: ['example.com', 7] } }),
    ).toHaveLength(1);
  });

  test('accepts dnsPolicy: None with a search domain of the cluster, and dnsPolicy: Default for a single replica', () => {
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

  const withScript = (script: string, env: object[] = []) =>
    afterChange(hostNetworkIdentity, ({ pod, set, container }) => {
      Object.assign(pod, { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' });
      Object.assign(container, {
        command: ['sh', '-c', script.replace('SET', set.metadata.name).replace('SERVICE', set.spec.serviceName)],
        env,
      });
      set.spec.replicas = 1;
    });

  test.each([
    'exec server --id "${HOSTNAME##*-}"',
    'exec server --id ${HOSTNAME: -1}',
    'exec server --advertise "$(hostname).SERVICE:7000"',
    'exec server --advertise ${HOSTNAME}.SERVICE',
    '[[ `hostname` =~ -([0-9]+)$ ]] || exit 1',
    'id=$(hostname -s | rev | cut -d- -f1 | rev)',
    "id=$(echo $HOSTNAME | awk -F'-' '{print $NF}')",
    'HOST=$(hostname -s)\nid=${HOST##*-}',
    'if [ "$(hostname)" = SET-0 ]; then exec primary; fi',
  ])('warns about the script %j, which takes the name of the node for that of its pod', (script) => {
    expect(withScript(script)).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('takes that for the name of its pod') },
    ]);
  });

  test.each([
    'echo "starting on $HOSTNAME"',
    'exec server --advertise "$(hostname -i)" --node "$(hostname | cut -d. -f1)"',
    '# id=${HOSTNAME##*-}',
    'HOSTNAME=$POD_NAME; id=${HOSTNAME##*-}',
    'id=${POD_NAME##*-}',
  ])('accepts the script %j', (script) => {
    expect(withScript(script)).toEqual([]);
  });

  test('accepts the variable HOSTNAME if the container sets it to the name of its pod', () => {
    const env = [{ name: 'HOSTNAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
    expect(withScript('id=${HOSTNAME##*-}', env)).toEqual([]);
  });

  test('accepts pods without hostNetwork', () => {
    expect(findings(hostNetworkIdentity, validSet().objects)).toEqual([]);
    expect(host({ hostNetwork: false })).toEqual([]);
  });

  test('reports hostNetwork pods that cannot resolve cluster names and may share a node', () => {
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

  test('does not mention dnsPolicy if it is already ClusterFirstWithHostNet, or port conflicts if anti-affinity keeps the pods on separate nodes', () => {
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet' })[0].message).not.toContain('dnsPolicy');
    expect(host({ affinity: apart('kubernetes.io/hostname') })[0].message).not.toContain('ports');
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet', affinity: apart('topology.kubernetes.io/zone') })).toHaveLength(
      1,
    );
  });

  test('accepts hostNetwork with ClusterFirstWithHostNet if there is only one replica or anti-affinity keeps the pods apart', () => {
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet', affinity: apart('kubernetes.io/hostname') })).toEqual([]);
    expect(host({ dnsPolicy: 'ClusterFirstWithHostNet' }, 1)).toEqual([]);
  });

  test('lowers the severity to info for a single hostNetwork pod whose DNS name is not used', () => {
    expect(host({}, 1)).toMatchObject([{ severity: 'info' }]);
  });

  test('does not ask for anti-affinity if hostNetwork pods declare their ports, because the scheduler then keeps them apart', () => {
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

  test("reports a NetworkPolicy that admits only the StatefulSet's own pods although there is a client Service", () => {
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
    ['selected other pods', { from: [{ podSelector: { matchLabels: { app: 'shop' } } }] }],
    ['all sources on the port of the Service', { ports: [{ port: 'http' }] }],
    ['a namespace', { from: [{ namespaceSelector: { matchLabels: { team: 'shop' } } }] }],
    ['an IP block', { from: [{ ipBlock: { cidr: '198.18.0.0/15' } }] }],
    ['every pod of the namespace', { from: [{ podSelector: {} }] }],
  ])('accepts a NetworkPolicy that also admits %s', (_, rule) => {
    expect(found([members, rule])).toEqual([]);
  });

  test('reports a NetworkPolicy that admits clients only on a port that the client Service does not use, such as a metrics port', () => {
    expect(found([members, { ports: [{ port: 9100 }] }])).toHaveLength(1);
  });

  test('ignores a deny-all NetworkPolicy, because the policies that allow traffic may be defined elsewhere', () => {
    expect(found([])).toEqual([]);
  });

  test.each([
    ['is headless', { clusterIP: 'None' }],
    ['selects another workload', { selector: { app: 'shop' } }],
    ['has only a port for traffic between members', { ports: [{ name: 'transport', port: 80 }] }],
    ['selects a single pod', { selector: { 'app': 'web', 'statefulset.kubernetes.io/pod-name': 'web-0' } }],
  ])('accepts a NetworkPolicy that admits no clients if the only Service besides the governing one %s', (_, spec) => {
    expect(found([members], spec)).toEqual([]);
  });

  test("accepts a NetworkPolicy that admits no clients if the StatefulSet's own pods connect to the client Service", () => {
    expect(
      found([members], {}, ({ container }) => {
        container.env = [{ name: 'SEEDS', value: 'http://web-client:80' }];
      }),
    ).toEqual([]);
  });

  test('accepts a NetworkPolicy that admits only pods with the labels of the StatefulSet if the pods of a Job have those labels too', () => {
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

  test('reports a NetworkPolicy that blocks clients from port 27017 of MongoDB or 9200 of Elasticsearch, but not from the peer port 9300', () => {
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

  describe('when addNetworkPolicy() is called without clients', () => {
    const said = (use: (workload: StatefulWorkload) => void) => {
      const { chart, workload } = db();
      use(workload);
      return findings(networkPolicyAdmitsClients, Object.values(rendered(chart))).map(({ message }) =>
        message.replace(/;.*/, ''),
      );
    };

    test.each([
      ['for all members', {}],
      ['for a single member', { ordinal: 0 }],
    ])('reports a workload that has a client Service %s', (_, options) => {
      expect(
        said((workload) => {
          workload.addClientService(options);
          workload.addNetworkPolicy();
        }),
      ).toEqual(['the NetworkPolicies allow only the members of StatefulSet "db" to connect to port 5432']);
    });

    test('accepts a workload that has only peer Services', () => {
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
    ['no NetworkPolicy', []],
    [
      'only a NetworkPolicy for other pods',
      [{ podSelector: { matchLabels: { app: 'api' } }, policyTypes: ['Ingress'] }],
    ],
    ['an ingress rule for the members', [ingress(clients, { from: [self] })]],
    [
      'a deny-all policy and a second policy that admits the members',
      [{ podSelector: {}, policyTypes: ['Ingress'] }, ingress({ from: [self] })],
    ],
    ['an ingress rule for all sources', [ingress({})]],
    ['an ingress rule for all pods in the namespace', [ingress({ from: [{ podSelector: {} }] })]],
    ['an ingress rule that names their peer port', [ingress({ from: [self], ports: [{ port: 'peer' }] })]],
    [
      'an ingress rule for a port range that includes their peer port',
      [ingress({ from: [self], ports: [{ port: 2379, endPort: 2380 }] })],
    ],
    [
      'an ingress rule that selects their namespace by name',
      [ingress({ from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'prod' } } }] })],
    ],
    ['an egress rule for the members and one for DNS', [egress({ to: [self] }, dns)]],
    ['an egress rule for all destinations', [egress({})]],
  ])('reports nothing for pods that need to reach each other when there is %s', (_, specs) => {
    expect(found(specs)).toEqual([]);
  });

  test("reports a NetworkPolicy that admits clients but not the StatefulSet's own pods", () => {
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
      'opens only the client port',
      [ingress({ ports: [{ port: 2379 }] })],
      'ingress between the members of StatefulSet "web" on port 2380',
    ],
    [
      'opens the peer port only for another protocol',
      [ingress({ from: [self], ports: [{ port: 2380, protocol: 'UDP' }] })],
      'ingress between the members of StatefulSet "web" on port 2380',
    ],
    [
      'admits only pods from another namespace',
      [
        ingress({
          from: [{ ...self, namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'stage' } } }],
        }),
      ],
      'ingress between the members of StatefulSet "web";',
    ],
    [
      'denies all ingress',
      [{ podSelector: {}, policyTypes: ['Ingress'] }],
      'ingress between the members of StatefulSet "web";',
    ],
    [
      'has no policyTypes and admits only clients',
      [{ podSelector: {}, ingress: [clients] }],
      'ingress between the members of StatefulSet "web";',
    ],
    ['allows egress only to DNS', [egress(dns)], 'egress between the members'],
    [
      'allows egress to the members but not to DNS',
      [egress({ to: [self] })],
      'egress from the members of StatefulSet "web" to port 53',
    ],
  ])('reports a NetworkPolicy that %s', (_, specs, message) => {
    const all = found(specs).map((finding) => finding.message);
    expect(all).toHaveLength(1);
    expect(all[0]).toContain(message);
  });

  test('ignores pods that do not refer to each other, and a single replica', () => {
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

  test('reports a NetworkPolicy that blocks traffic between the pods if they run a clustered server such as etcd, or advertise their own DNS name', () => {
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

  test('reports a NetworkPolicy that blocks the port in the peer list, even if the container declares no ports', () => {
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

  test('accepts a NetworkPolicy that selects the pods of the StatefulSet, or all pods', () => {
    expect(
      [
        { matchLabels: { app: 'web' } },
        { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] },
        {},
        undefined,
      ].flatMap((selector) => found(selector)),
    ).toEqual([]);
  });

  test('reports a podSelector that requires one more label than the pods have', () => {
    expect(found({ matchLabels: { app: 'web', tier: 'data' } })).toMatchObject([
      {
        severity: 'warning',
        kind: 'NetworkPolicy',
        name: 'clients',
        path: 'spec.podSelector',
        message:
          'podSelector requires {"tier":"data"}, which the pods of StatefulSet "web" do not have, and it matches no other pods in the manifests; ' +
          'the policy applies to no pod, so it neither blocks nor allows any traffic',
        fix: 'copy the labels of the StatefulSet: podSelector: { matchLabels: {"app":"web"} }; if the pods are already running, first check that the policy allows all their connections',
      },
    ]);
  });

  test('reports a podSelector expression that has the right label value under the wrong key', () => {
    expect(
      found({ matchExpressions: [{ key: 'app.kubernetes.io/name', operator: 'In', values: ['web'] }] }),
    ).toHaveLength(1);
  });

  test('reports a podSelector whose label value matches no pod only if the NetworkPolicy is named after the StatefulSet', () => {
    expect(
      ['web', 'web-netpol', 'allow-web', 'web-api'].map((name) => found({ matchLabels: { app: 'shop' } }, name).length),
    ).toEqual([1, 1, 1, 0]);
  });

  test('accepts a NetworkPolicy for other pods, whether or not they are in the manifests', () => {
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
