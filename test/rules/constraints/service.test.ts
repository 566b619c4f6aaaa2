import {
  clusterIpNoneCase,
  headlessIneffectiveFields,
  headlessTypeClusterip,
  serviceIpFamilies,
  serviceMultiportNames,
  serviceNameDns1035,
  servicePortNameFormat,
  serviceTypeFields,
} from '../../../src/rules/constraints/service';
import { serviceNameLabel } from '../../../src/rules/constraints/stateful-set';
import { afterChange, findings, validSet } from '../harness';

describe('cluster-ip-none-case', () => {
  test('None, an address and an omitted clusterIP pass', () => {
    expect(findings(clusterIpNoneCase, validSet().objects)).toEqual([]);
    expect(
      afterChange(clusterIpNoneCase, ({ service }) => {
        service.spec.clusterIP = '10.0.0.7';
      }),
    ).toEqual([]);
    expect(
      afterChange(clusterIpNoneCase, ({ service }) => {
        delete service.spec.clusterIP;
      }),
    ).toEqual([]);
  });

  test.each(['none', 'NONE'])('fails clusterIP %s, which the API server rejects', (clusterIP) => {
    const [finding, ...others] = afterChange(clusterIpNoneCase, ({ service }) => {
      service.spec.clusterIP = clusterIP;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'cluster-ip-none-case',
      severity: 'error',
      path: 'spec.clusterIP',
      acknowledgeable: false,
    });
    expect(finding.message).toContain(`clusterIP is "${clusterIP}", which is neither "None" nor an IP address`);
    expect(finding.fix).toBe('write clusterIP: None with a capital N');
  });

  test('a Service of no set is not judged, and null is not none', () => {
    expect(
      afterChange(clusterIpNoneCase, ({ service, objects }) => {
        service.spec.clusterIP = null;
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'other', namespace: 'prod' },
          spec: { clusterIP: 'none', selector: { app: 'other' } },
        });
      }),
    ).toEqual([]);
  });
});

describe('headless-ineffective-fields', () => {
  const field = (name: string, value: unknown) =>
    afterChange(headlessIneffectiveFields, ({ service }) => {
      service.spec[name] = value;
    });

  test('a headless Service without such fields passes, and so do the defaults that the server writes', () => {
    expect(findings(headlessIneffectiveFields, validSet().objects)).toEqual([]);
    expect(field('sessionAffinity', 'None')).toEqual([]);
    expect(field('internalTrafficPolicy', 'Cluster')).toEqual([]);
    expect(field('externalIPs', [])).toEqual([]);
  });

  test.each([
    ['sessionAffinity', 'ClientIP'],
    ['externalIPs', ['1.2.3.4']],
    ['loadBalancerIP', '1.2.3.4'],
    ['internalTrafficPolicy', 'Local'],
    ['trafficDistribution', 'PreferClose'],
  ])('fails %s %j with a warning', (name, value) => {
    const [finding, ...others] = field(name, value);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'headless-ineffective-fields',
      severity: 'warning',
      path: `spec.${name}`,
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      `${name} ${JSON.stringify(value)} is set on a headless Service; clients connect to the pods directly, so it has no effect`,
    );
  });

  test('fails externalTrafficPolicy as an error, because the API server refuses it', () => {
    expect(field('externalTrafficPolicy', 'Local')).toMatchObject([{ severity: 'error', acknowledgeable: false }]);
  });

  test('from 1.29 on externalTrafficPolicy beside external addresses is a warning: the API server takes it', () => {
    const severities = (minor: number) =>
      afterChange(
        headlessIneffectiveFields,
        ({ service }) => {
          Object.assign(service.spec, { externalTrafficPolicy: 'Local', externalIPs: ['198.18.0.1'] });
        },
        minor,
      )
        .filter(({ path }) => path === 'spec.externalTrafficPolicy')
        .map(({ severity }) => severity);
    expect([28, 29].map(severities)).toEqual([['error'], ['warning']]);
  });

  test('a Service for clients can use them all', () => {
    expect(
      afterChange(headlessIneffectiveFields, ({ objects }) =>
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'c', namespace: 'prod' },
          spec: { selector: { app: 'web' }, sessionAffinity: 'ClientIP' },
        }),
      ),
    ).toEqual([]);
  });
});

describe('headless-type-clusterip', () => {
  test('a headless Service of type ClusterIP and a NodePort with a virtual IP pass', () => {
    expect(findings(headlessTypeClusterip, validSet().objects)).toEqual([]);
    expect(
      afterChange(headlessTypeClusterip, ({ objects }) =>
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'web-client', namespace: 'prod' },
          spec: { type: 'NodePort', selector: { app: 'web' } },
        }),
      ),
    ).toEqual([]);
  });

  test.each(['NodePort', 'LoadBalancer'])(
    'fails a headless Service of type %s, which the API server rejects',
    (type) => {
      const [finding, ...others] = afterChange(headlessTypeClusterip, ({ service }) => {
        service.spec.type = type;
      });
      expect(others).toEqual([]);
      expect(finding).toMatchObject({
        ruleId: 'headless-type-clusterip',
        severity: 'error',
        path: 'spec.type',
        acknowledgeable: false,
      });
      expect(finding.message).toBe(
        `type is "${type}", but clusterIP is "None"; the API server rejects the Service, so the pods have no DNS names`,
      );
      expect(finding.fix).toBe(`set type: ClusterIP here, and add a second Service of type ${type} for clients`);
    },
  );

  test('an ExternalName is left to the rule about it', () => {
    expect(
      afterChange(headlessTypeClusterip, ({ service }) => {
        service.spec.type = 'ExternalName';
      }),
    ).toEqual([]);
  });
});

describe('service-ip-families', () => {
  const headless = (spec: any) =>
    afterChange(serviceIpFamilies, ({ service }) => {
      Object.assign(service.spec, spec);
    });

  test('the valid set passes, and so do one family and two with a policy for two', () => {
    expect(findings(serviceIpFamilies, validSet().objects)).toEqual([]);
    const good = [
      { ipFamilies: ['IPv6'] },
      { ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' },
      { ipFamilies: ['IPv6', 'IPv4'], ipFamilyPolicy: 'PreferDualStack' },
      { ipFamilyPolicy: 'RequireDualStack' },
      { ipFamilies: ['IPv4', 'IPv6'], selector: undefined },
      { type: 'ExternalName', externalName: 'a.example' },
    ];
    expect(good.flatMap(headless)).toEqual([]);
  });

  test.each([
    [{ ipFamilies: ['IPv4', 'IPv4'] }, 'spec.ipFamilies[1]', 'ipFamilies contains "IPv4" twice'],
    [{ ipFamilies: ['ipv4'] }, 'spec.ipFamilies[0]', 'ipFamilies contains "ipv4"'],
    [
      { ipFamilies: ['IPv4', 'IPv6', 'IPv4'], ipFamilyPolicy: 'PreferDualStack' },
      'spec.ipFamilies[2]',
      'ipFamilies contains "IPv4" twice',
    ],
    [
      { ipFamilies: ['IPv4', 'IPv6'], ipFamilyPolicy: 'SingleStack' },
      'spec.ipFamilyPolicy',
      'two ipFamilies are set with ipFamilyPolicy SingleStack',
    ],
    [
      { ipFamilies: ['IPv4', 'IPv6'] },
      'spec.ipFamilyPolicy',
      'two ipFamilies are set with no ipFamilyPolicy, which means SingleStack',
    ],
    [{ ipFamilyPolicy: 'DualStack' }, 'spec.ipFamilyPolicy', 'ipFamilyPolicy is "DualStack"'],
    [
      { type: 'ExternalName', ipFamilies: ['IPv4'] },
      'spec.ipFamilies',
      'ipFamilies is set on type ExternalName, which has no address',
    ],
  ])('fails %j, which nothing can acknowledge', (spec, path, message) => {
    expect(headless(spec)).toMatchObject([
      { severity: 'error', path, message: `${message}; the API server rejects the Service`, acknowledgeable: false },
    ]);
  });
});

describe('service-multiport-names', () => {
  const ports = (...values: any[]) =>
    afterChange(serviceMultiportNames, ({ service }) => {
      service.spec.ports = values;
    });

  test('one port without a name, and two with their own names, pass', () => {
    expect(findings(serviceMultiportNames, validSet().objects)).toEqual([]);
    expect(ports({ port: 80 })).toEqual([]);
    expect(ports({ name: 'a', port: 80 }, { name: 'b', port: 81 })).toEqual([]);
  });

  test('fails each of two ports without a name, which the API server refuses', () => {
    const found = ports({ port: 80 }, { port: 81 });
    expect(found.map(({ path }) => path)).toEqual(['spec.ports[0].name', 'spec.ports[1].name']);
    expect(found[0]).toMatchObject({
      ruleId: 'service-multiport-names',
      severity: 'error',
      kind: 'Service',
      acknowledgeable: false,
    });
    expect(found[0].message).toBe(
      'port 80 has no name, but the Service has 2 ports; the API server rejects the Service',
    );
  });

  test('fails the same name twice', () => {
    expect(ports({ name: 'a', port: 80 }, { name: 'a', port: 81 })).toMatchObject([{ path: 'spec.ports[1].name' }]);
  });

  test('fails the same number and protocol twice, written or by default', () => {
    expect(ports({ name: 'a', port: 80 }, { name: 'b', port: 80, protocol: 'TCP' })).toMatchObject([
      { path: 'spec.ports[1]' },
    ]);
  });

  test('the same number for TCP and UDP passes', () => {
    expect(ports({ name: 'dns', port: 53 }, { name: 'dns-udp', port: 53, protocol: 'UDP' })).toEqual([]);
  });
});

describe('service-name-dns1035', () => {
  test('a name that starts with a letter passes', () => {
    expect(findings(serviceNameDns1035, validSet().objects)).toEqual([]);
  });

  const named = (name: unknown, minor: number) =>
    afterChange(
      serviceNameDns1035,
      ({ service, set }) => {
        service.metadata.name = name;
        set.spec.serviceName = name;
      },
      minor,
    );

  test('fails a leading digit before Kubernetes 1.36, and none from 1.36 on', () => {
    const [finding, ...others] = named('0web', 35);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'service-name-dns1035',
      severity: 'error',
      path: 'metadata.name',
      kind: 'Service',
      acknowledgeable: false,
    });
    expect(finding.message).toContain(
      '"0web" starts with a digit, which is not allowed in a Service name before Kubernetes 1.36',
    );
    expect(named('0web', 36)).toEqual([]);
  });

  test.each(['we.b', 'Web', 'web-', 'a'.repeat(64)])('fails the name %j with every version', (name) => {
    expect(named(name, 28)).toHaveLength(1);
    expect(named(name, 36)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('fails a Service for clients and one for a single pod as well', () => {
    const found = afterChange(serviceNameDns1035, ({ objects }) =>
      objects.push(
        {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: '1-clients', namespace: 'prod' },
          spec: { selector: { app: 'web' } },
        },
        {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: '2-pod', namespace: 'prod' },
          spec: { selector: { 'statefulset.kubernetes.io/pod-name': 'web-0' } },
        },
      ),
    );
    expect(found.map(({ name }) => name)).toEqual(['1-clients', '2-pod']);
  });

  test('a Service of another workload, of another namespace or of another API group is not judged', () => {
    expect(
      afterChange(serviceNameDns1035, ({ objects }) =>
        objects.push(
          {
            apiVersion: 'v1',
            kind: 'Service',
            metadata: { name: '0other', namespace: 'prod' },
            spec: { selector: { app: 'other' } },
          },
          { apiVersion: 'v1', kind: 'Service', metadata: { name: '0web' }, spec: { selector: { app: 'web' } } },
          {
            apiVersion: 'serving.knative.dev/v1',
            kind: 'Service',
            metadata: { name: '0web', namespace: 'prod' },
            spec: { selector: { app: 'web' } },
          },
        ),
      ),
    ).toEqual([]);
  });

  test('the message says what the name is for', () => {
    const [governing] = named('0web', 28);
    expect(governing.message).toContain('so the pods have no DNS names');
    const long = 'w'.repeat(52);
    const found = afterChange(serviceNameDns1035, ({ set, objects }) => {
      set.metadata.name = long;
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: `${long}-100000-peer`, namespace: 'prod' },
        spec: { selector: { 'statefulset.kubernetes.io/pod-name': `${long}-100000` } },
      });
    });
    expect(found.map(({ message, fix }) => [message.slice(-150), fix])).toEqual([
      [
        'has 64 characters, but a DNS label can have at most 63; the API server rejects the Service but accepts the StatefulSet, so members that use this name cannot reach each other'.slice(
          -150,
        ),
        'use a name that starts with a letter and has at most 63 lower-case letters, digits and inner hyphens; this name is derived from the name of the StatefulSet',
      ],
    ]);
  });
});

describe('service-name-label', () => {
  test('a bare Service name passes, and a missing one is left to another rule', () => {
    expect(findings(serviceNameLabel, validSet().objects)).toEqual([]);
    expect(
      afterChange(serviceNameLabel, ({ set }) => {
        set.spec.serviceName = '0-web';
      }),
    ).toEqual([]);
    expect(
      afterChange(serviceNameLabel, ({ set }) => {
        delete set.spec.serviceName;
      }),
    ).toEqual([]);
  });

  const fqdn = (minor: number) =>
    afterChange(
      serviceNameLabel,
      ({ set }) => {
        set.spec.serviceName = 'web.prod.svc.cluster.local';
      },
      minor,
    );

  test('fails a full domain name, which the API server refuses from 1.33 on', () => {
    const [finding, ...others] = fqdn(32);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'service-name-label',
      severity: 'error',
      path: 'spec.serviceName',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('"web.prod.svc.cluster.local" contains dots, which a DNS label cannot');
    expect(finding.fix).toContain('for example "web"');
    expect(fqdn(33)).toMatchObject([{ acknowledgeable: false }]);
  });

  test.each(['Web', 'web_1', 'a'.repeat(64)])('fails serviceName %j', (serviceName) => {
    expect(
      afterChange(serviceNameLabel, ({ set }) => {
        set.spec.serviceName = serviceName;
      }),
    ).toHaveLength(1);
  });
});

describe('service-port-name-format', () => {
  const port = (value: any) =>
    afterChange(servicePortNameFormat, ({ service }) => {
      service.spec.ports = [{ port: 80, ...value }];
    });

  test('labels, short target port names and qualified protocols pass, and so do omitted ones', () => {
    expect(findings(servicePortNameFormat, validSet().objects)).toEqual([]);
    expect(port({ name: 'a'.repeat(63), targetPort: 'a23456789-12345', appProtocol: 'kubernetes.io/h2c' })).toEqual([]);
    expect(port({ appProtocol: 'HTTP_2.0' })).toEqual([]);
    expect(port({ name: null, targetPort: 80, appProtocol: null })).toEqual([]);
  });

  test('fails a target port name of 16 characters, which the API server refuses', () => {
    const [finding, ...others] = port({ targetPort: 'a'.repeat(16) });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'service-port-name-format',
      severity: 'error',
      path: 'spec.ports[0].targetPort',
      acknowledgeable: false,
    });
    expect(finding.message).toContain('"aaaaaaaaaaaaaaaa" is not a port name (at most 15');
  });

  test('fails a number that is written as text, and says to write the number', () => {
    expect(port({ targetPort: '8080' })).toMatchObject([{ fix: 'write the number: targetPort: 8080' }]);
  });

  test.each(['HTTP', 'my_port', 'a'.repeat(64)])('fails the port name %j', (name) => {
    expect(port({ name })).toMatchObject([{ path: 'spec.ports[0].name' }]);
  });

  test.each(['a--b', '-a', 'a-', 'Http'])('fails the target port name %j', (targetPort) => {
    expect(port({ targetPort })).toHaveLength(1);
  });

  test.each(['http 2', 'a/b/c', ''])('fails appProtocol %j', (appProtocol) => {
    expect(port({ appProtocol })).toMatchObject([{ path: 'spec.ports[0].appProtocol' }]);
  });

  test.each([
    [{ port: 0 }, 'port'],
    [{ port: 70000 }, 'port'],
    [{ port: null }, 'port'],
    [{ targetPort: 65536 }, 'targetPort'],
    [{ targetPort: -1 }, 'targetPort'],
    [{ protocol: 'tcp' }, 'protocol'],
  ])('fails %j', (given, field) => {
    expect(port(given)).toMatchObject([{ severity: 'error', path: `spec.ports[0].${field}`, acknowledgeable: false }]);
  });

  test('a target port of 0 is that of the Service, and a port in quotes is left to the rule about numbers', () => {
    expect([port({ targetPort: 0 }), port({ port: '80' })]).toEqual([[], []]);
  });
});

describe('service-type-fields', () => {
  /** A Service for clients beside the set. */
  const client = (spec: any, minor = 28) =>
    afterChange(
      serviceTypeFields,
      ({ objects }) =>
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'web-client', namespace: 'prod' },
          spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec },
        }),
      minor,
    );

  test('the valid set passes, and so does every type with the fields that it may have', () => {
    expect(findings(serviceTypeFields, validSet().objects)).toEqual([]);
    const good = [
      {},
      { type: 'ClusterIP', sessionAffinity: 'ClientIP' },
      { type: 'NodePort', externalTrafficPolicy: 'Local', ports: [{ port: 80, nodePort: 30080 }] },
      {
        type: 'LoadBalancer',
        externalTrafficPolicy: 'Cluster',
        loadBalancerClass: 'example.com/x',
        allocateLoadBalancerNodePorts: false,
      },
      { type: 'LoadBalancer', externalTrafficPolicy: '' },
      { type: 'ExternalName', externalName: 'db.example.com.', ports: undefined },
      { clusterIP: 'None', ports: undefined },
    ];
    expect(good.flatMap(client)).toEqual([]);
  });

  test.each([
    [{ type: 'ExternalName' }, 'spec.externalName', 'type is ExternalName and externalName is missing'],
    [
      { type: 'ExternalName', externalName: '' },
      'spec.externalName',
      'type is ExternalName and externalName is missing',
    ],
    [
      { type: 'ExternalName', externalName: 'Bad_Name' },
      'spec.externalName',
      'externalName "Bad_Name" is not a DNS name',
    ],
    [
      { type: 'NodePort', externalTrafficPolicy: 'local' },
      'spec.externalTrafficPolicy',
      'externalTrafficPolicy is "local"',
    ],
    [
      { externalTrafficPolicy: 'Local' },
      'spec.externalTrafficPolicy',
      'externalTrafficPolicy "Local" is set on type ClusterIP',
    ],
    [{ type: 'clusterip' }, 'spec.type', 'type is "clusterip"'],
    [{ ports: [{ port: 80, nodePort: 30080 }] }, 'spec.ports[0].nodePort', 'nodePort 30080 is set on type ClusterIP'],
    [{ loadBalancerClass: 'a/b' }, 'spec.loadBalancerClass', 'loadBalancerClass is set on type ClusterIP'],
    [
      { type: 'NodePort', allocateLoadBalancerNodePorts: false },
      'spec.allocateLoadBalancerNodePorts',
      'allocateLoadBalancerNodePorts is set on type NodePort',
    ],
    [{ sessionAffinity: 'clientip' }, 'spec.sessionAffinity', 'sessionAffinity is "clientip"'],
    [{ internalTrafficPolicy: 'local' }, 'spec.internalTrafficPolicy', 'internalTrafficPolicy is "local"'],
    [{ ports: [] }, 'spec.ports', 'the Service has no ports, which is only allowed for a headless Service'],
  ])('fails %j, which nothing can acknowledge', (spec, path, message) => {
    expect(client(spec)).toMatchObject([
      { severity: 'error', path, message: `${message}; the API server rejects the Service`, acknowledgeable: false },
    ]);
  });

  test.each([
    [
      { type: 'NodePort', ports: [{ port: 80, nodePort: 8080 }] },
      'spec.ports[0].nodePort',
      'nodePort 8080 is outside 30000-32767',
    ],
    [
      { type: 'LoadBalancer', ports: [{ port: 80 }, { name: 'b', port: 81, nodePort: 32768 }] },
      'spec.ports[1].nodePort',
      'nodePort 32768 is outside 30000-32767',
    ],
    [
      { type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 80 },
      'spec.healthCheckNodePort',
      'healthCheckNodePort 80 is outside 30000-32767',
    ],
  ])('fails %j, which a cluster with another range of node ports can take', (spec, path, message) => {
    expect(client(spec)).toMatchObject([
      {
        severity: 'error',
        path,
        acknowledgeable: true,
        message: `${message}, so the API server rejects the Service unless its --service-node-port-range differs`,
      },
    ]);
  });

  test('externalTrafficPolicy needs a type that clients outside reach; from 1.29 on external addresses will do', () => {
    const reported = (spec: any, minor: number) =>
      client({ externalTrafficPolicy: 'Local', ...spec }, minor).map(({ message }) => message.split(';')[0]);
    const outside = { externalIPs: ['198.18.0.1'] };
    expect([28, 29, 36].map((minor) => reported(outside, minor))).toEqual([
      ['externalTrafficPolicy "Local" is set on type ClusterIP'],
      [],
      [],
    ]);
    expect(reported({ ...outside, type: 'ExternalName', externalName: 'a.example.com' }, 36)).toEqual([
      'externalTrafficPolicy "Local" is set on type ExternalName',
    ]);
    expect(reported({ ...outside, externalTrafficPolicy: 'local' }, 36)).toEqual(['externalTrafficPolicy is "local"']);
  });

  test('node ports that a server gives out by default pass, and so does the choice left to it', () => {
    for (const nodePort of [30000, 32767, 0, null]) {
      expect(client({ type: 'NodePort', ports: [{ port: 80, nodePort }] })).toEqual([]);
    }
  });

  test('externalTrafficPolicy of a headless Service is left to the rule about those', () => {
    expect(client({ clusterIP: 'None', externalTrafficPolicy: 'Local' })).toEqual([]);
  });

  test('peer Services of a set without ports are reported once, by the construct that made them', () => {
    const peers = (labels: any, ports: any) =>
      afterChange(serviceTypeFields, ({ set, container, objects }) => {
        set.metadata.labels = labels;
        container.ports = ports;
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'web-0-peer', namespace: 'prod' },
          spec: { selector: { 'statefulset.kubernetes.io/pod-name': 'web-0' } },
        });
      }).length;
    const ours = { 'app.kubernetes.io/managed-by': 'cdk8s' };
    expect([peers(ours, undefined), peers(ours, [{ containerPort: 80 }]), peers(undefined, undefined)]).toEqual([
      0, 1, 1,
    ]);
  });
});
