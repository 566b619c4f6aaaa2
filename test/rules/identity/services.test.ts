import { clientServiceHidesNotReady } from '../../../src/rules/identity/client-service-hides-not-ready';
import { clientServiceSelectsPods } from '../../../src/rules/identity/client-service-selects-pods';
import { peerServiceAddress } from '../../../src/rules/identity/peer-service-address';
import { peerServiceExists } from '../../../src/rules/identity/peer-service-exists';
import { peerServiceNotReady } from '../../../src/rules/identity/peer-service-not-ready';
import { peerServiceSelector } from '../../../src/rules/identity/peer-service-selector';
import { perPodServiceOrdinal } from '../../../src/rules/identity/per-pod-service-ordinal';
import { perPodServiceSelector } from '../../../src/rules/identity/per-pod-service-selector';
import { serviceAllocationUnique } from '../../../src/rules/identity/service-allocation-unique';
import { afterChange, findings, validSet, UNPROVEN } from '../harness';

describe('client-service-hides-not-ready', () => {
  const client = (spec: any) =>
    afterChange(clientServiceHidesNotReady, ({ objects }) =>
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'web-client', namespace: 'prod' },
        spec: { selector: { app: 'web' }, ...spec },
      }),
    );

  test('accepts publishNotReadyAddresses on the headless Service, and a client Service without it', () => {
    expect(findings(clientServiceHidesNotReady, validSet().objects)).toEqual([]);
    expect(
      afterChange(clientServiceHidesNotReady, ({ service }) => {
        service.spec.publishNotReadyAddresses = true;
      }),
    ).toEqual([]);
    expect(client({ publishNotReadyAddresses: false })).toEqual([]);
  });

  test('reports a client Service with publishNotReadyAddresses, which sends traffic to pods that are not ready', () => {
    const [finding, ...others] = client({ publishNotReadyAddresses: true });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'client-service-hides-not-ready',
      severity: 'warning',
      path: 'spec.publishNotReadyAddresses',
      name: 'web-client',
    });
    expect(finding.message).toBe(
      '"web-client" is a Service for clients with publishNotReadyAddresses: true; connections reach pods that are not ready',
    );
  });

  test('accepts publishNotReadyAddresses on a second headless Service, and on the Service that serviceName names even if it is not headless', () => {
    expect(client({ clusterIP: 'None', publishNotReadyAddresses: true })).toEqual([]);
    expect(
      afterChange(clientServiceHidesNotReady, ({ service }) => {
        delete service.spec.clusterIP;
        service.spec.publishNotReadyAddresses = true;
      }),
    ).toEqual([]);
  });

  test.each(['web-0-peer', 'web-announce-0'])(
    'accepts publishNotReadyAddresses on the Service %s only if it selects a single pod',
    (name) => {
      const selecting = (pod: any) =>
        afterChange(clientServiceHidesNotReady, ({ objects }) =>
          objects.push({
            apiVersion: 'v1',
            kind: 'Service',
            metadata: { name, namespace: 'prod' },
            spec: { publishNotReadyAddresses: true, selector: { app: 'web', ...pod } },
          }),
        );
      expect(selecting({ 'statefulset.kubernetes.io/pod-name': 'web-0' })).toEqual([]);
      expect(selecting({})).toHaveLength(1);
    },
  );
});

describe('client-service-selects-pods', () => {
  interface Given {
    readonly labels?: Record<string, string>;
    readonly selector: any;
    readonly name?: string;
    readonly spec?: any;
    readonly beside?: any[];
  }

  /** What is said of a Service beside a set whose pods carry `labels`. */
  const found = ({
    labels = { app: 'web', component: 'db' },
    selector,
    name = 'clients',
    spec,
    beside = [],
  }: Given) => {
    const { objects, set, service, budget } = validSet();
    for (const selected of [set.spec.selector, budget.spec.selector]) selected.matchLabels = labels;
    service.spec.selector = labels;
    set.spec.template.metadata.labels = labels;
    const client = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace: 'prod' },
      spec: { selector, ports: [{ port: 80 }], ...spec },
    };
    return findings(clientServiceSelectsPods, [...objects, client, ...beside]);
  };

  test('accepts a Service that selects the pods by any of their labels', () => {
    expect(
      [{ app: 'web' }, { component: 'db' }, { app: 'web', component: 'db' }].flatMap((selector) => found({ selector })),
    ).toEqual([]);
  });

  test('reports a Service whose selector requires one more label than the pods have', () => {
    const [finding, ...others] = found({ selector: { app: 'web', component: 'db', tier: 'sessions' } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'Service',
      name: 'clients',
      path: 'spec.selector.tier',
      fix: 'copy the labels of the StatefulSet: selector: {"app":"web","component":"db"}',
    });
    expect(finding.message).toBe(
      'the selector requires {"tier":"sessions"}, which the pods of StatefulSet "web" do not have, and it matches no other pods in the manifests; ' +
        'the Service has no endpoints, so clients cannot connect',
    );
  });

  test.each([
    ['a misspelled label value', { app: 'postgers' }, 'spec.selector.app'],
    [
      'the right label value under the wrong key',
      { 'app.kubernetes.io/name': 'postgres' },
      'spec.selector["app.kubernetes.io/name"]',
    ],
    ['a label value with the wrong capitalization', { app: 'Postgres' }, 'spec.selector.app'],
  ])('reports a Service selector with %s', (_, selector, path) => {
    expect(found({ labels: { app: 'postgres' }, selector })).toMatchObject([{ path }]);
  });

  test('reports a Service that is named after the StatefulSet and has its port, but selects a label value that the pods do not have', () => {
    for (const name of ['web-client', 'web-rw', 'web-ro', 'web-primary', 'web-master', 'web-replicas']) {
      expect(found({ selector: { app: 'shop' }, name })).toMatchObject([{ name }]);
    }
    expect(found({ selector: { app: 'shop' }, name: 'web-client', spec: { ports: [{ port: 5432 }] } })).toEqual([]);
  });

  test.each([
    ['a workload that is defined elsewhere', { app: 'api' }],
    ['another component of the same application', { app: 'web', component: 'api' }],
    ['another workload of the same release', { 'app.kubernetes.io/instance': 'shop', 'name': 'api' }],
    ['the pod that is labeled as the leader at run time', { app: 'web', role: 'master' }],
    ['the pod that Vault labels as active', { 'app': 'web', 'vault-active': 'true' }],
    ['one pod by its name', { 'app': 'web', 'statefulset.kubernetes.io/pod-name': 'web-0' }],
  ])('accepts a Service that selects %s', (_, selector) => {
    expect(
      found({ labels: { 'app': 'web', 'component': 'db', 'app.kubernetes.io/instance': 'shop' }, selector }),
    ).toEqual([]);
  });

  test('accepts a Service that selects a Deployment, has no selector or is of type ExternalName', () => {
    const labels = { app: 'web', component: 'db', role: 'sessions' };
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'api', namespace: 'prod' },
      spec: { template: { metadata: { labels } } },
    };
    expect(found({ selector: labels, beside: [deployment] })).toEqual([]);
    expect(found({ selector: undefined, name: 'web-client' })).toEqual([]);
    expect(
      found({ selector: { app: 'webs' }, spec: { type: 'ExternalName', externalName: 'db.example.com' } }),
    ).toEqual([]);
  });

  test('reports a Service that selects by app.kubernetes.io/name while the pods have the label app, even among several StatefulSets', () => {
    const { set: other } = validSet();
    other.metadata.name = 'other';
    expect(
      found({ labels: { app: 'postgres' }, selector: { 'app.kubernetes.io/name': 'postgres' }, beside: [other] }),
    ).toMatchObject([{ name: 'clients' }]);
  });
});

describe('peer-service-address', () => {
  const service = (name: string, spec: any) =>
    afterChange(peerServiceAddress, ({ objects }) =>
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name, namespace: 'prod' },
        spec: { selector: { 'app': 'web', 'statefulset.kubernetes.io/pod-name': 'web-1' }, ...spec },
      }),
    );

  test('accepts a per-pod peer Service of any type that has a cluster IP', () => {
    expect(findings(peerServiceAddress, validSet().objects)).toEqual([]);
    expect(service('web-1-peer', {})).toEqual([]);
    expect(service('web-1-peer', { clusterIP: '10.0.0.7' })).toEqual([]);
    expect(service('web-1-peer', { type: 'NodePort' })).toEqual([]);
  });

  test('reports a per-pod peer Service that is headless or of type ExternalName', () => {
    const [finding, ...others] = service('web-1-peer', { clusterIP: 'None' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'peer-service-address',
      severity: 'warning',
      path: 'spec.clusterIP',
      name: 'web-1-peer',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      '"web-1-peer" is headless, so its name resolves to the address of the pod; ' +
        'after a pod is replaced, its peers use the old address for as long as any DNS cache holds it',
    );
    expect(service('web-1-peer', { type: 'ExternalName', externalName: 'x.example.com' })).toMatchObject([
      { path: 'spec.type' },
    ]);
  });

  test('ignores a headless per-pod Service whose name does not end in -peer', () => {
    expect(service('web-1', { clusterIP: 'None' })).toEqual([]);
  });
});

describe('peer-service-exists', () => {
  const peer = (ordinal: number, set = 'web', namespace = 'prod') => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: `${set}-${ordinal}-peer`, namespace },
    spec: { selector: { 'statefulset.kubernetes.io/pod-name': `${set}-${ordinal}` } },
  });
  const named = (value: unknown, services: readonly number[], change: (s: any) => void = () => {}) =>
    afterChange(peerServiceExists, (s) => {
      s.container.args = ['--name=x', value];
      change(s);
      s.objects.push(...services.map((ordinal) => peer(ordinal)));
    });

  test('accepts a StatefulSet that refers to no peer Service, or only to those in the manifests', () => {
    expect(findings(peerServiceExists, validSet().objects)).toEqual([]);
    expect(named('web-0-peer:80,web-1-peer.prod:80,http://web-2-peer.prod.svc.cluster.local:80', [0, 1, 2])).toEqual(
      [],
    );
    expect(named('http://$(POD_NAME)-peer.prod.svc.cluster.local:80', [0, 1, 2])).toEqual([]);
  });

  test('reports a reference to a missing peer Service as an error when the other pods have theirs', () => {
    const [finding, ...others] = named('web-0-peer,web-1-peer,web-2-peer', [0, 1]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'peer-service-exists',
      severity: 'error',
      path: 'spec.template.spec.containers[0].args[1]',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      '"web-2-peer" needs the Service "web-2-peer", which is not in the manifests; the name never resolves, so the member is never found',
    );
    expect(finding.fix).toBe('add web-2-peer like the other peer Services, or refer only to members that have one');
  });

  test('only warns when the manifests have no peer Service at all, because they may be defined elsewhere', () => {
    const [finding] = named('db=web-0-peer.prod.svc.cluster.local', []);
    expect(finding).toMatchObject({ severity: 'warning' });
    expect(finding.fix).toBe(
      'add a Service for each pod (addPeerServices), or use the DNS names of the pods under "web"',
    );
  });

  test('reports the host name $(POD_NAME)-peer if any pod, up to the maximum number of replicas, has no <pod>-peer Service', () => {
    expect(named('http://$(POD_NAME)-peer:80', [0, 2])).toMatchObject([
      { message: expect.stringContaining('"$(POD_NAME)-peer" needs the Service "web-1-peer"') },
    ]);
    expect(named('http://${POD_NAME}-peer:80', [0, 1])).toHaveLength(1);
    expect(
      named('$(POD_NAME)-peer', [0, 1, 2], ({ set }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/replicas': '3-4' };
        delete set.spec.replicas;
      }),
    ).toHaveLength(1);
    expect(
      named('$(POD_NAME)-peer', [0], ({ set }) => {
        delete set.spec.replicas;
      }),
    ).toEqual([]);
  });

  test('handles two billion replicas without going through every ordinal', () => {
    expect(
      named('$(POD_NAME)-peer:1', [0, 1], ({ set }) => {
        set.spec.replicas = 2_000_000_000;
      }),
    ).toHaveLength(1);
  });

  test.each([
    '/tls/web-7-peer',
    '/tls/$(POD_NAME)-peer',
    'web-7-peer.crt',
    'web-7-peer.tar.gz',
    'db-7-peer:80',
    'my-web-7-peer:80',
    'x.web-7-peer:80',
    'web-7-peers:80',
    'web-07-peer:80',
    'web-7-peer.stage.svc:80',
    'web-7-peer.example.com:80',
  ])('does not mistake the text %s for a reference to a peer Service of the StatefulSet "web"', (value) => {
    expect(named(value, [0, 1, 2])).toEqual([]);
  });

  test('treats "web-7-peer" without a port as a reference to a Service only if the manifests have at least one peer Service', () => {
    expect(named('web-7-peer', [])).toEqual([]);
    expect(named('web-7-peer', [0])).toHaveLength(1);
  });

  test('reports a peer Service as missing if it exists only in another namespace', () => {
    expect(named('web-1-peer:80', [0], ({ objects }) => objects.push(peer(1, 'web', 'stage')))).toHaveLength(1);
  });

  test("accepts a peer Service's DNS name with any namespace in it if the StatefulSet has no namespace", () => {
    const bare = (services: readonly number[]) =>
      named('web-1-peer.default.svc.cluster.local:80', services, ({ set }) => {
        delete set.metadata.namespace;
      });
    expect(bare([])).toMatchObject([{ severity: 'warning' }]);
    const found = afterChange(peerServiceExists, ({ set, container, objects }) => {
      delete set.metadata.namespace;
      container.args = ['web-1-peer.default.svc.cluster.local:80'];
      objects.push({ ...peer(1), metadata: { name: 'web-1-peer' } });
    });
    expect(found).toEqual([]);
  });

  test('does not throw when args or command have the wrong type', () => {
    expect(
      named(null, [], ({ container }) => {
        container.command = 'web-9-peer:80';
      }),
    ).toEqual([]);
  });

  test('names the missing Service web-0-peer in a warning about the argument --join=web-0-peer:2380', () => {
    expect(
      afterChange(peerServiceExists, ({ container }) => {
        container.args = ['--join=web-0-peer:2380'];
      }),
    ).toMatchObject([
      {
        severity: 'warning',
        message:
          '"web-0-peer" needs the Service "web-0-peer", which is not in the manifests; the name never resolves, so the member is never found',
      },
    ]);
  });
});

describe('peer-service-not-ready', () => {
  const service = (name: string, published: unknown, annotations: any = {}, change: (s: any) => void = () => {}) =>
    afterChange(peerServiceNotReady, (s) => {
      s.set.metadata.annotations = annotations;
      change(s);
      s.objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name, namespace: 'prod' },
        spec: {
          publishNotReadyAddresses: published,
          selector: { 'app': 'web', 'statefulset.kubernetes.io/pod-name': 'web-1' },
        },
      });
    });
  const TOGETHER = { 'cdk8s-stateful.dev/bootstrap': 'together, 3' };
  const QUORUM = { 'cdk8s-stateful.dev/members': 'quorum' };

  test('accepts a peer Service that sets publishNotReadyAddresses, or whose pods do not bootstrap together', () => {
    expect(findings(peerServiceNotReady, validSet().objects)).toEqual([]);
    expect(service('web-1-peer', undefined)).toEqual([]);
    expect(service('web-1-peer', true, TOGETHER)).toEqual([]);
  });

  test.each([undefined, false, 'true'])(
    'reports a peer Service whose publishNotReadyAddresses is %j when the pods bootstrap together',
    (published) => {
      const [finding, ...others] = service('web-1-peer', published, TOGETHER);
      expect(others).toEqual([]);
      expect(finding).toMatchObject({
        ruleId: 'peer-service-not-ready',
        severity: 'error',
        path: 'spec.publishNotReadyAddresses',
        name: 'web-1-peer',
        acknowledgeable: true,
      });
      expect(finding.message).toContain(
        'connections are refused until the member is ready, but the members are declared to need each other before that, so each waits for the others forever',
      );
    },
  );

  test('gives a warning, not an error, for a peer Service without publishNotReadyAddresses if the pods form a quorum and start in parallel', () => {
    expect(
      service('web-1-peer', false, QUORUM, ({ set }) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
    ).toMatchObject([{ severity: 'warning' }]);
    expect(service('web-1-peer', false, QUORUM)).toEqual([]);
  });

  test('ignores a per-pod Service whose name does not end in -peer', () => {
    expect(service('web-1', false, TOGETHER)).toEqual([]);
  });
});

describe('peer-service-selector', () => {
  const service = (name: string, selector: any, change: (s: any) => void = () => {}) =>
    afterChange(peerServiceSelector, (s) => {
      change(s);
      s.objects.push({ apiVersion: 'v1', kind: 'Service', metadata: { name, namespace: 'prod' }, spec: { selector } });
    });
  const of = (pod: string) => ({ 'app': 'web', 'statefulset.kubernetes.io/pod-name': pod });

  test('accepts a peer Service that selects the pod that it is named after', () => {
    expect(findings(peerServiceSelector, validSet().objects)).toEqual([]);
    expect(service('web-1-peer', of('web-1'))).toEqual([]);
  });

  test('reports a peer Service that selects a different pod from the one that it is named after', () => {
    const [finding, ...others] = service('web-1-peer', of('web-2'));
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'peer-service-selector',
      ...UNPROVEN,
      path: 'spec.selector["statefulset.kubernetes.io/pod-name"]',
      kind: 'Service',
      name: 'web-1-peer',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      '"web-1-peer" is the peer Service of web-1, but its selector {"app":"web","statefulset.kubernetes.io/pod-name":"web-2"} does not name that pod; ' +
        'members that connect to web-1 reach "web-2"',
    );
    expect(finding.fix).toBe(
      'write statefulset.kubernetes.io/pod-name: web-1 in the selector, or give the Service another name',
    );
  });

  test('reports a peer Service that selects all pods, no pods or the pods of another workload', () => {
    expect(service('web-1-peer', { app: 'web' })).toMatchObject([
      { message: expect.stringContaining('reach any pod it selects, or none') },
    ]);
    expect(service('web-1-peer', undefined)).toHaveLength(1);
    expect(service('web-1-peer', { app: 'other' })).toHaveLength(1);
  });

  test('ignores a Service that is not named <pod>-peer, is named after an unknown StatefulSet or is the governing Service', () => {
    expect(service('web-1', of('web-2'))).toEqual([]);
    expect(service('web-peer', of('web-2'))).toEqual([]);
    expect(service('db-1-peer', of('web-2'))).toEqual([]);
    expect(
      service('web-1-peer', { app: 'web' }, ({ set }) => {
        set.spec.serviceName = 'web-1-peer';
      }),
    ).toEqual([]);
  });
});

describe('per-pod-service-ordinal', () => {
  const forPod = (pod: unknown, change: (s: any) => void = () => {}, namespace: string | undefined = 'prod') =>
    afterChange(perPodServiceOrdinal, (s) => {
      change(s);
      s.objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'one', namespace },
        spec: { selector: { 'app': 'web', 'statefulset.kubernetes.io/pod-name': pod } },
      });
    });

  test('accepts per-pod Services for ordinals that exist', () => {
    expect(findings(perPodServiceOrdinal, validSet().objects)).toEqual([]);
    expect(forPod('web-0')).toEqual([]);
    expect(forPod('web-2')).toEqual([]);
  });

  test('reports a per-pod Service for an ordinal above the last one', () => {
    const [finding, ...others] = forPod('web-3');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'per-pod-service-ordinal',
      ...UNPROVEN,
      path: 'spec.selector["statefulset.kubernetes.io/pod-name"]',
      kind: 'Service',
      name: 'one',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      '"web-3" names ordinal 3, but StatefulSet "web" has ordinals 0 to 2; the Service never has an endpoint',
    );
    expect(finding.fix).toBe('remove the Service, or select one of web-0 to web-2');
  });

  test('names no range for a StatefulSet with one pod', () => {
    const [{ message, fix }] = forPod('web-1', ({ set }) => {
      set.spec.replicas = 1;
    });
    expect([message, fix]).toEqual([
      '"web-1" names ordinal 1, but StatefulSet "web" has only the ordinal 0; the Service never has an endpoint',
      'remove the Service, or select web-0',
    ]);
  });

  test('reports a per-pod Service for an ordinal below ordinals.start', () => {
    expect(
      forPod('web-0', ({ set }) => {
        set.spec.ordinals = { start: 5 };
      }),
    ).toHaveLength(1);
    expect(
      forPod('web-7', ({ set }) => {
        set.spec.ordinals = { start: 5 };
      }),
    ).toEqual([]);
  });

  test('only warns of a Service for a pod whose StatefulSet the manifests do not define in that namespace, because it may exist in the cluster', () => {
    expect(forPod('db-9')).toMatchObject([
      {
        severity: 'warning',
        message:
          '"db-9" would be a pod of StatefulSet "db", which the manifests do not define in this namespace; without it the Service never has an endpoint',
      },
    ]);
    expect(forPod('web-9', () => {}, 'staging')).toMatchObject([{ severity: 'warning', namespace: 'staging' }]);
  });

  test('ignores a StatefulSet without replicas, and a selector value that is not a pod name', () => {
    expect(
      forPod('web-9', ({ set }) => {
        delete set.spec.replicas;
      }),
    ).toEqual([]);
    expect(forPod(9)).toEqual([]);
    expect(forPod('web')).toEqual([]);
  });

  test('reports a StatefulSet in which several pods have their own Service but one does not', () => {
    const first = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'zero', namespace: 'prod' },
      spec: { selector: { 'statefulset.kubernetes.io/pod-name': 'web-0' } },
    };
    const beside = (pod: string, change: (s: any) => void = () => {}) =>
      forPod(pod, (s) => {
        s.objects.push(first);
        change(s);
      });
    expect(beside('web-1')).toMatchObject([
      {
        severity: 'warning',
        kind: 'StatefulSet',
        path: 'spec.replicas',
        message: expect.stringContaining('2 pods have their own Service, but web-2 has none'),
      },
    ]);
    expect(
      beside('web-1', ({ set }) => {
        set.spec.replicas = 2;
      }),
    ).toEqual([]);
    expect(
      beside('web-1', ({ objects }) =>
        objects.push({
          kind: 'HorizontalPodAutoscaler',
          metadata: { namespace: 'prod', name: 'h' },
          spec: { maxReplicas: 3, scaleTargetRef: { kind: 'StatefulSet', name: 'web' } },
        }),
      ),
    ).toEqual([]);
  });
});

describe('per-pod-service-selector', () => {
  const selecting = (selector: any, namespace = 'prod') =>
    afterChange(perPodServiceSelector, ({ objects }) =>
      objects.push({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'one', namespace }, spec: { selector } }),
    );
  const POD = { 'statefulset.kubernetes.io/pod-name': 'web-1' };

  test('accepts a per-pod Service that selects by pod name, with or without the labels of the pod', () => {
    expect(findings(perPodServiceSelector, validSet().objects)).toEqual([]);
    expect(selecting({ app: 'web', ...POD })).toEqual([]);
    expect(selecting(POD)).toEqual([]);
  });

  test('reports a per-pod Service whose selector has a label that the pod does not have', () => {
    const [finding, ...others] = selecting({ app: 'web', tier: 'db', ...POD });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'per-pod-service-selector',
      ...UNPROVEN,
      path: 'spec.selector.tier',
      kind: 'Service',
      name: 'one',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector requires {"tier":"db"}, which the pod template of StatefulSet "web" does not have; ' +
        'the Service never has an endpoint, so every connection to it is refused',
    );
  });

  test('reports a per-pod Service whose selector has a different label value from the pod', () => {
    expect(selecting({ app: 'other', ...POD })).toMatchObject([{ path: 'spec.selector.app' }]);
  });

  test('ignores labels that the controller sets, Services for all pods, and pods of other StatefulSets', () => {
    expect(selecting({ 'apps.kubernetes.io/pod-index': '1', ...POD })).toEqual([]);
    expect(selecting({ app: 'web', tier: 'db' })).toEqual([]);
    expect(selecting({ tier: 'db', ...POD }, 'stage')).toEqual([]);
    expect(selecting({ 'tier': 'db', 'statefulset.kubernetes.io/pod-name': 'db-1' })).toEqual([]);
  });
});

describe('service-allocation-unique', () => {
  /** A Service of the namespace prod. */
  const service = (name: string, spec: any, namespace = 'prod') => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace },
    spec: { selector: { app: name }, ports: [{ port: 80 }], ...spec },
  });
  const nodePort = (name: string, port: number, more: any = {}, namespace = 'prod') =>
    service(name, { type: 'NodePort', ports: [{ port: 80, nodePort: port, ...more }] }, namespace);
  const reported = (...services: any[]) =>
    findings(serviceAllocationUnique, services).map(
      ({ name, path, message }) => `${name} ${path}: ${message.split(',')[0]}`,
    );

  test('accepts Services whose node ports and cluster IPs differ or are assigned by the API server', () => {
    expect(findings(serviceAllocationUnique, validSet().objects)).toEqual([]);
    expect(
      reported(
        nodePort('a', 30080),
        nodePort('b', 30081),
        nodePort('c', 0),
        nodePort('d', 0),
        service('e', { clusterIP: '10.0.0.1' }),
        service('f', { clusterIP: '10.0.0.2' }),
      ),
    ).toEqual([]);
    const nobody = ['None', '', null, undefined, 7, 'x'].flatMap((clusterIP, i) => [
      service(`a${i}`, { clusterIP }),
      service(`b${i}`, { clusterIP }),
    ]);
    expect(reported(...nobody)).toEqual([]);
  });

  test('reports the second of two Services with the same nodePort, even across namespaces and protocols', () => {
    const [finding, ...others] = findings(serviceAllocationUnique, [
      nodePort('a', 30080),
      nodePort('b', 30080, {}, 'stage'),
    ]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      name: 'b',
      namespace: 'stage',
      path: 'spec.ports[0].nodePort',
      acknowledgeable: false,
      message:
        'nodePort 30080 is also used by Service "a" in namespace "prod", but must be unique in the cluster; the API server rejects the Service that is applied later',
    });
    expect(reported(nodePort('a', 30080), nodePort('b', 30080, { protocol: 'UDP' }))).toEqual([
      'b spec.ports[0].nodePort: nodePort 30080 is also used by Service "a" in namespace "prod"',
    ]);
    expect(reported(nodePort('a', 30080), nodePort('b', 30080), nodePort('c', 30080))).toHaveLength(2);
  });

  test('accepts one Service that uses the same nodePort for TCP and UDP', () => {
    const both = service('a', {
      type: 'NodePort',
      ports: [
        { name: 'a', port: 53, nodePort: 30053 },
        { name: 'b', port: 53, nodePort: 30053, protocol: 'UDP' },
      ],
    });
    expect(reported(both)).toEqual([]);
  });

  test('reports a healthCheckNodePort that is also the nodePort of another Service, if that health check is in effect', () => {
    const balancer = (type: string, policy: string) =>
      service('b', { type, externalTrafficPolicy: policy, healthCheckNodePort: 30080, ports: [{ port: 81 }] });
    expect(reported(nodePort('a', 30080), balancer('LoadBalancer', 'Local'))).toEqual([
      'b spec.healthCheckNodePort: healthCheckNodePort 30080 is also used by Service "a" in namespace "prod"',
    ]);
    expect(reported(balancer('LoadBalancer', 'Local'), nodePort('a', 30080))).toEqual([
      'a spec.ports[0].nodePort: nodePort 30080 is also used by Service "b" in namespace "prod"',
    ]);
    expect(reported(nodePort('a', 30080), balancer('LoadBalancer', 'Cluster'), balancer('NodePort', 'Local'))).toEqual(
      [],
    );
  });

  test.each([
    ['198.18.0.7', '198.18.0.7'],
    ['fd00::7', 'FD00:0:0::7'],
  ])('reports two Services whose cluster IPs %s and %s are the same address', (first, second) => {
    expect(
      reported(service('a', { clusterIP: first, clusterIPs: [first] }), service('b', { clusterIP: second })),
    ).toEqual([`b spec.clusterIP: clusterIP "${second}" is also used by Service "a" in namespace "prod"`]);
  });

  test('reports two dual-stack Services that share their second cluster IP', () => {
    const dual = (name: string, ...clusterIPs: string[]) =>
      service(name, { clusterIP: clusterIPs[0], clusterIPs, ipFamilyPolicy: 'RequireDualStack' });
    expect(reported(dual('a', '198.18.0.7', 'fd00::7'), dual('b', '198.18.0.8', 'fd00::7'))).toEqual([
      'b spec.clusterIPs[1]: clusterIPs "fd00::7" is also used by Service "a" in namespace "prod"',
    ]);
    expect(reported(dual('a', '198.18.0.7', 'fd00::7'), dual('b', '198.18.0.8', 'fd00::8'))).toEqual([]);
  });

  test('ignores a nodePort or clusterIP on a Service whose type does not allocate it', () => {
    expect(reported(nodePort('a', 30080), service('b', { ports: [{ port: 80, nodePort: 30080 }] }))).toEqual([]);
    expect(
      reported(
        service('a', { clusterIP: '198.18.0.7' }),
        service('b', { type: 'ExternalName', externalName: 'x.example.com', clusterIP: '198.18.0.7' }),
      ),
    ).toEqual([]);
  });

  test('treats a second definition of the same Service as replacing the first, not as a conflict', () => {
    expect(reported(nodePort('a', 30080), nodePort('a', 30080))).toEqual([]);
    expect(reported(nodePort('a', 30080), nodePort('a', 30081), nodePort('b', 30080))).toEqual([]);
  });

  test('ignores Services that are Helm hooks, which exist only briefly', () => {
    const hook = (name: string, event: string) => ({
      ...nodePort(name, 30080),
      metadata: { name, namespace: 'prod', annotations: { 'helm.sh/hook': event } },
    });
    expect(reported(hook('a', 'pre-install'), hook('b', 'test'), nodePort('c', 30080))).toEqual([]);
  });
});
