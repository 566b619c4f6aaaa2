import * as fc from 'fast-check';
import { corefileRole, isClusterDns, isClusterDnsName } from '../../../../src/model/objects/hosts/cluster-dns-config';
import { namesNeeded } from '../../../../src/model/objects/hosts/names-used';
import { namespaceOfName, peerNames, peerServiceNames, podNames } from '../../../../src/model/objects/hosts/peer-names';
import { closing, letsMembersThrough, letsNamesResolve } from '../../../../src/model/objects/network/network-policies';
import { serviceViews } from '../../../../src/model/objects/network/services';
import { ObjectSet } from '../../../../src/model/objects/object-set';
import { RULES } from '../../../../src/rules';
import { DNS_RULES } from '../../../../src/rules/dns';
import { corefileViews } from '../../../../src/rules/readers/corefiles';
import { ownNames } from '../../../../src/rules/readers/own-names';
import { judge } from '../../../../src/rules/runner/run';
import { markAsDeclared, parse, validSet, ValidSet } from '../../../rules/harness';
import { configMap, corefile } from '../../../rules/page';
import { sampleSize } from '../../../sample';
import { corefiles, soup } from '../../corefile/arbitraries';
import { corefile as ofPlatform, platforms } from '../../corefile/corefiles';

describe('recognizing the ConfigMaps of the cluster DNS', () => {
  test('a name such as coredns is recognized only in its usual namespace, and a missing namespace is treated as kube-system', () => {
    for (const name of ['coredns', 'coredns-custom', 'node-local-dns', 'nodelocaldns', 'rke2-coredns-rke2-coredns']) {
      expect([
        isClusterDnsName(name, 'kube-system'),
        isClusterDnsName(name, undefined),
        isClusterDnsName(name, ''),
        isClusterDnsName(name, 'prod'),
      ]).toEqual([true, true, true, false]);
    }
    expect([isClusterDnsName('dns-default', 'openshift-dns'), isClusterDnsName('dns-default', 'kube-system')]).toEqual([
      true,
      false,
    ]);
    expect([isClusterDnsName('app', 'kube-system'), isClusterDnsName(undefined, undefined)]).toEqual([false, false]);
  });

  test('an object of another kind or API group is not recognized, even with the name coredns', () => {
    const metadata = { name: 'coredns', namespace: 'kube-system' };
    expect([
      isClusterDns({ apiVersion: 'v1', kind: 'ConfigMap', metadata }),
      isClusterDns({ kind: 'ConfigMap', metadata }),
    ]).toEqual([true, true]);
    expect([
      isClusterDns({ apiVersion: 'v1', kind: 'Secret', metadata }),
      isClusterDns({ apiVersion: 'x/v1', kind: 'ConfigMap', metadata }),
      isClusterDns(null),
    ]).toEqual([false, false, false]);
  });

  test('the keys of coredns-custom are recognized by their suffix, while other ConfigMaps use only the key Corefile', () => {
    const role = (name: string, key: string) => corefileRole({ metadata: { name } }, key);
    expect([role('coredns', 'Corefile'), role('coredns', 'db.server')]).toEqual(['main', undefined]);
    expect(
      ['db.server', 'log.override', 'log.include', 'Corefile', 'notes.txt'].map((key) => role('coredns-custom', key)),
    ).toEqual(['server', 'override', 'override', undefined, undefined]);
  });
});

describe('checking the Corefiles in ConfigMaps', () => {
  const target = { minor: 28, clusterDomain: 'cluster.local' };
  const keys = (object: any) => corefileViews(new ObjectSet([object])).map(({ key, role }) => [key, role]);
  const ids = (...objects: any[]) => judge(objects, RULES, target).map(({ finding }) => finding.ruleId);
  const ZERO = corefile('  cache 30 {\n    denial 0\n  }');

  test('reads the key Corefile of the cluster DNS ConfigMaps, and the .server, .override and .include keys of coredns-custom', () => {
    for (const name of ['coredns', 'node-local-dns', 'nodelocaldns', 'rke2-coredns-rke2-coredns']) {
      expect(keys(configMap(name, { 'Corefile': ZERO, 'NodeHosts': '10.0.0.1 a', 'x.server': ZERO }))).toEqual([
        ['Corefile', 'main'],
      ]);
    }
    expect(keys(configMap('dns-default', { Corefile: ZERO }, 'openshift-dns'))).toEqual([['Corefile', 'main']]);
    expect(
      keys(
        configMap('coredns-custom', {
          'a.server': '',
          'b.override': '',
          'c.include': '',
          'Corefile': '',
          'd.hosts': '',
        }),
      ),
    ).toEqual([
      ['a.server', 'server'],
      ['b.override', 'override'],
      ['c.include', 'override'],
    ]);
  });

  test('checks a DNS ConfigMap in its usual namespace or without one, and skips it in any other namespace', () => {
    const named = (name: string, namespace?: string) =>
      ids({ ...configMap(name, { Corefile: ZERO }), metadata: { name, namespace } });
    expect([named('coredns'), named('coredns', 'kube-system'), named('dns-default', 'openshift-dns')]).toEqual(
      Array(3).fill(['corefile-denial-zero']),
    );
    expect([
      named('coredns', 'prod'),
      named('coredns', 'openshift-dns'),
      named('dns-default', 'kube-system'),
      named('dns', 'kube-system'),
    ]).toEqual([[], [], [], []]);
  });

  test('skips other kinds and API groups, and reports only a type error for data that is not a string', () => {
    expect(ids({ ...configMap('coredns', { Corefile: ZERO }), apiVersion: 'x.test/v1' })).toEqual([]);
    expect(ids({ ...configMap('coredns', { Corefile: ZERO }), kind: 'Secret' })).toEqual([]);
    expect(ids(configMap('coredns', { Corefile: 7 }), configMap('coredns-custom', { 'a.override': null }))).toEqual([
      'field-types',
    ]);
  });

  test('omits a finding that the ignore annotation of the ConfigMap lists', () => {
    const object = configMap('coredns', { Corefile: ZERO });
    object.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'corefile-denial-zero: a small cache is wanted' };
    expect(ids(object)).toEqual([]);
  });

  test.each(platforms)('reports nothing for the default Corefile of %s', (platform) => {
    expect(ids(configMap('coredns', { Corefile: ofPlatform(platform, 'cache 30') }))).toEqual([]);
  });

  test('never throws on generated text, and gives every finding a line and a column', async () => {
    await fc.assert(
      fc.property(fc.oneof(soup, corefiles), (text) => {
        const objects = [
          configMap('coredns', { Corefile: text }),
          configMap('coredns-custom', { 'a.server': text, 'b.override': text }),
        ];
        for (const { finding } of judge(objects, DNS_RULES, target)) {
          expect(finding.message).toMatch(/^line [1-9]\d*, column [1-9]\d*: /);
        }
      }),
      { numRuns: sampleSize(500) },
    );
  });

  test('does not read a Corefile again for each rule, and never reads the data of ConfigMaps that are unrelated to DNS', () => {
    const other = {
      ...configMap('app', {}),
      get data(): never {
        throw new Error('read');
      },
    };
    const reads = (rules: typeof DNS_RULES) => {
      let count = 0;
      const read = (name: string) => ({
        ...configMap(name, {}),
        data: {
          get Corefile() {
            count++;
            return ZERO;
          },
        },
      });
      judge([other, read('coredns'), read('node-local-dns')], rules, target);
      return count;
    };
    expect(DNS_RULES.length).toBeGreaterThan(10);
    expect(reads(DNS_RULES)).toBe(reads(DNS_RULES.slice(0, 1)));
    expect(() => judge([other], RULES, target)).not.toThrow();
  });
});

describe('deciding whether the pods of a StatefulSet need their own DNS names', () => {
  /** Why the names of single pods matter in the valid set after `change`. */
  function needed(change: (s: ValidSet) => void): string | undefined {
    const s = validSet();
    change(s);
    const [set] = new ObjectSet(s.objects).sets;
    return namesNeeded(set, set.serviceName);
  }

  test('answers no if the StatefulSet mentions no pod name', () => {
    expect(needed(() => undefined)).toBeUndefined();
  });

  test.each([
    [
      'an argument',
      (s: ValidSet) => {
        s.container.args = ['--join', 'web-0.web:80'];
      },
      'web-0.web',
    ],
    [
      'an environment variable',
      (s: ValidSet) => {
        s.container.env = [{ name: 'PEERS', value: 'web-1.web.prod.svc.cluster.local' }];
      },
      'web-1.web.prod.svc.cluster.local',
    ],
    [
      'a ConfigMap',
      (s: ValidSet) =>
        s.objects.push({
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'c', namespace: 'prod' },
          data: { 'a.conf': 'server web-2.web\n' },
        }),
      'web-2.web',
    ],
    [
      'a client in another namespace',
      (s: ValidSet) =>
        s.objects.push(
          parse(
            '{ apiVersion: apps/v1, kind: Deployment, metadata: { name: c, namespace: shop }, spec: { template: { spec: { containers: [{ env: [{ name: DB, value: web-0.web.prod.svc }] }] } } } }',
          )[0],
        ),
      'web-0.web.prod.svc',
    ],
  ])('answers yes if the DNS name of a pod appears in %s', (_, change, name) => {
    expect(needed(change)).toBe(`"${name}" is used as a host name`);
  });

  test.each([
    [
      'the pod name of the downward API',
      ['$(ME).web.$(NS).svc'],
      [{ name: 'ME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
    ],
    ['$HOSTNAME in a shell', ['-c', 'exec server --name ${HOSTNAME}.web'], []],
    ['the hostname command', ['-c', 'server --host=$(hostname).web.prod'], []],
    [
      'a variable that holds the name of the Service',
      ['rabbit@$(ME).$(SVC).prod.svc'],
      [
        { name: 'ME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
        { name: 'SVC', value: 'web' },
      ],
    ],
  ])('answers yes if a container builds its own DNS name from %s', (_, args, env) => {
    expect(needed(({ container }) => Object.assign(container, { args, env }))).toBe(
      `"${args[args.length - 1]}" is used as a host name`,
    );
  });

  test.each([
    ['that belongs to another Service', ['web-0.other']],
    ['that belongs to another StatefulSet', ['db-0.web']],
    ['in an external domain', ['web-0.web.example.com']],
    ['that is a file path', ['/var/log/$(HOSTNAME).log']],
    ['that only begins like the name of the Service', ['$(HOSTNAME).web2']],
  ])('ignores a name %s', (_, args) => {
    expect(
      needed(({ container }) => {
        container.args = args;
      }),
    ).toBeUndefined();
  });

  test('counts only names that contain .svc if serviceName is missing, because a short name such as web-0.log could be a file', () => {
    const args = (value: string) =>
      needed(({ set, container }) => {
        delete set.spec.serviceName;
        container.args = [value];
      });
    expect(args('web-0.log')).toBeUndefined();
    expect(args('$(HOSTNAME).log')).toBeUndefined();
    expect(args('web-0.web.prod.svc')).toBe('"web-0.web.prod.svc" is used as a host name');
    expect(args('$(HOSTNAME).web.prod.svc')).toBe('"$(HOSTNAME).web.prod.svc" is used as a host name');
  });

  test('answers yes if the StatefulSet is annotated as a cluster or comes from a construct, or if publishNotReadyAddresses is set', () => {
    expect(
      needed(({ set }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
      }),
    ).toBe('the members are declared to find each other');
    expect(
      needed(({ set }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': '3' };
      }),
    ).toBe('the members are declared to find each other');
    expect(
      needed(({ set }) => {
        markAsDeclared(set);
      }),
    ).toBe('every declared member is meant to have a DNS name');
    expect(
      needed(({ service }) => {
        service.spec.publishNotReadyAddresses = true;
      }),
    ).toBe('publishNotReadyAddresses suggests that the members look for each other');
  });

  test("counts a pod's DNS name with any namespace if the StatefulSet has no namespace", () => {
    expect(
      needed((s) => {
        for (const object of s.objects) delete object.metadata.namespace;
        s.container.args = ['web-0.web.prod.svc'];
      }),
    ).toBe('"web-0.web.prod.svc" is used as a host name');
  });
});

describe('evaluating NetworkPolicies for the pods of a StatefulSet', () => {
  /** The valid set beside one policy over its pods. */
  function beside(spec: object, namespace = 'prod') {
    const policy = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'web', namespace },
      spec: { podSelector: { matchLabels: { app: 'web' } }, ...spec },
    };
    return { policy, set: new ObjectSet([...validSet().objects, policy]).sets[0] };
  }
  const ingress = (...rules: object[]) => beside({ ingress: rules });
  const own = { podSelector: { matchLabels: { app: 'web' } } };

  test('a policy restricts the directions in policyTypes, which default to ingress, plus egress if it has egress rules', () => {
    const closed = (spec: object, namespace?: string) =>
      (['ingress', 'egress'] as const).filter((way) => closing(beside(spec, namespace).set, way).length > 0);
    expect(closed({})).toEqual(['ingress']);
    expect(closed({ egress: [{}] })).toEqual(['ingress', 'egress']);
    expect(closed({ policyTypes: ['Egress'] })).toEqual(['egress']);
    expect(closed({ podSelector: { matchLabels: { app: 'other' } } })).toEqual([]);
    expect(closed({}, 'stage')).toEqual([]);
  });

  describe('traffic between the pods', () => {
    const reach = ({ policy, set }: ReturnType<typeof beside>, port?: { port: number; protocol?: string }) =>
      letsMembersThrough(set, [policy], 'ingress', port);

    test('is allowed if an ingress rule has no "from", or selects the labels of the pods', () => {
      expect(reach(ingress({}))).toBe(true);
      expect(reach(ingress({ from: [own] }))).toBe(true);
      expect(reach(ingress({ from: [{ podSelector: { matchLabels: { app: 'client' } } }] }))).toBe(false);
      expect(reach(ingress())).toBe(false);
    });

    test('is allowed only on the ports that an ingress rule lists by number, name or range, with a matching protocol', () => {
      expect(reach(ingress({ from: [own], ports: [{ port: 80 }] }), { port: 80 })).toBe(true);
      expect(reach(ingress({ from: [own], ports: [{ port: 'http' }] }), { port: 80 })).toBe(true);
      expect(reach(ingress({ from: [own], ports: [{ port: 79, endPort: 81 }] }), { port: 80 })).toBe(true);
      expect(reach(ingress({ from: [own], ports: [{ port: 81 }] }), { port: 80 })).toBe(false);
      expect(reach(ingress({ from: [own], ports: [{ port: 80, protocol: 'UDP' }] }), { port: 80 })).toBe(false);
    });

    test('is allowed if a namespaceSelector matches their namespace by the label kubernetes.io/metadata.name', () => {
      const from = (name: string) =>
        ingress({ from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } }] });
      expect(reach(from('prod'))).toBe(true);
      expect(reach(from('stage'))).toBe(false);
    });
  });

  test('DNS lookups work only if egress to UDP port 53 is allowed to other namespaces or to all destinations', () => {
    const resolves = (...rules: object[]) => {
      const { policy, set } = beside({ egress: rules });
      return letsNamesResolve(set, [policy]);
    };
    expect(resolves({ ports: [{ port: 53, protocol: 'UDP' }] })).toBe(true);
    expect(resolves({ to: [{ namespaceSelector: {} }], ports: [{ port: 53, protocol: 'UDP' }] })).toBe(true);
    expect(resolves({ ports: [{ port: 'dns', protocol: 'UDP' }] })).toBe(true);
    expect(resolves({ ports: [{ port: 53 }] })).toBe(false);
    expect(resolves({ to: [own] })).toBe(false);
  });
});

describe('finding the DNS names that a pod builds from its own name', () => {
  const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });

  /** The addresses in one argument, with these variables. */
  function names(literal: string, env: unknown[] = [field('POD_NAME', 'metadata.name')]) {
    const { objects, container } = validSet();
    Object.assign(container, { env, args: [literal] });
    return ownNames(new ObjectSet(objects).sets[0]);
  }
  const read = (literal: string, env?: unknown[]) =>
    names(literal, env).map(({ name, service, rest, host }) => [name, service, rest.join('.'), host]);

  test('recognizes any variable from metadata.name, $HOSTNAME and the hostname command as the name of the pod', () => {
    expect(read('http://$(ME).web:80', [field('ME', 'metadata.name')])).toEqual([['$(ME).web', 'web', '', true]]);
    for (const spelled of [
      '$(POD_NAME)',
      '${POD_NAME}',
      '$POD_NAME',
      '$HOSTNAME',
      '${HOSTNAME}',
      '$(hostname)',
      '$(hostname -s)',
      '`hostname`',
    ]) {
      expect(read(`${spelled}.web.prod.svc`)).toEqual([[`${spelled}.web.prod.svc`, 'web', 'prod.svc', false]]);
    }
  });

  test('expands variables that have a literal value or hold the namespace, including nested references', () => {
    const env = [
      field('POD_NAME', 'metadata.name'),
      field('NS', 'metadata.namespace'),
      { name: 'SERVICE', value: 'clients' },
      { name: 'HOST', value: '$(POD_NAME).$(SERVICE)' },
    ];
    expect(read('$(POD_NAME).$(SERVICE).$(NS).svc', env).slice(-1)).toEqual([
      ['$(POD_NAME).clients.prod.svc', 'clients', 'prod.svc', false],
    ]);
    expect(names('none', env)).toMatchObject([
      { name: '$(POD_NAME).clients', path: ['spec', 'template', 'spec', 'containers', 0, 'env', 3, 'value'] },
    ]);
  });

  test('ignores variables that are unknown, escaped, set by the script itself, or part of a longer word', () => {
    for (const literal of [
      '$(POD).web',
      '$$(POD_NAME).web',
      '$(HOSTNAME).web',
      'a-$(POD_NAME).web',
      '$(POD_NAME).$(SERVICE).svc',
      '$(POD_NAME).web.$(ZONE).svc',
      '$(POD_NAME)-web',
      '$POD_NAMES.web',
      '$(POD_NAME).WEB',
      'POD_NAME=x-1; echo ${POD_NAME}.web',
      'for HOSTNAME in a b; do ping $HOSTNAME.web; done',
      'read -r HOSTNAME; ping $HOSTNAME.web',
      '$(POD_NAME)',
    ]) {
      expect([literal, read(literal)]).toEqual([literal, []]);
    }
  });

  test('terminates on variables that refer to each other', () => {
    expect(
      read('$(A)', [
        { name: 'A', value: '$(B).web' },
        { name: 'B', value: '$(A).web' },
      ]),
    ).toEqual([]);
  });
});

describe('finding the DNS names of pods in container arguments', () => {
  function set(args: unknown[]) {
    const s = validSet();
    s.container.args = args;
    return new ObjectSet(s.objects).sets[0];
  }

  test('splits a name into its StatefulSet, ordinal, Service and remaining labels', () => {
    expect(
      podNames(set(['http://zk-2.zk-headless.prod.svc.cluster.local:2181'])).map(
        ({ name, short, owner, ordinal, service, rest }) => [name, short, owner, ordinal, service, rest],
      ),
    ).toEqual([
      [
        'zk-2.zk-headless.prod.svc.cluster.local',
        'zk-2.zk-headless',
        'zk',
        2,
        'zk-headless',
        ['prod', 'svc', 'cluster', 'local'],
      ],
    ]);
  });

  test('finds several names in one argument, and records the path of that argument', () => {
    expect(
      podNames(set(['-v', 'a-0.s,b-10.s c-1.s'])).map(({ owner, ordinal, path }) => [
        owner,
        ordinal,
        path.slice(-2).join(),
      ]),
    ).toEqual([
      ['a', 0, 'args,1'],
      ['b', 10, 'args,1'],
      ['c', 1, 'args,1'],
    ]);
  });

  test("counts a name as a peer only if it has the StatefulSet's own name and Service", () => {
    expect(peerNames(set(['web-0.web,web-1.other,db-0.web'])).map(({ name }) => name)).toEqual(['web-0.web']);
  });

  test('works out the namespace of a name, unless the name could belong to an external domain', () => {
    const s = set(
      ['web-0.web', 'web-0.web.prod', 'web-0.web.stage.svc', 'web-0.web.stage', 'web-0.web.example.com'].map(String),
    );
    expect(podNames(s).map((name) => namespaceOfName(s, name))).toEqual([
      'prod',
      'prod',
      'stage',
      undefined,
      undefined,
    ]);
  });

  test('finds the name of a per-pod Service such as web-0-peer, but not a file with a similar name', () => {
    expect(
      peerServiceNames(
        set([
          'web-0-peer:80',
          '$(POD_NAME)-peer.prod.svc',
          'web-1-peer',
          'db-0-peer:80',
          'web-0-peer.crt',
          '/etc/web-0-peer',
        ]),
      ).map(({ name, ordinal, host }) => [name, ordinal, host]),
    ).toEqual([
      ['web-0-peer', 0, true],
      ['$(POD_NAME)-peer.prod.svc', undefined, true],
      ['web-1-peer', 1, false],
    ]);
  });

  test('finds all 20,000 names in one long argument', () => {
    const names = Array.from({ length: 20000 }, (_, i) => `web-${i}.web.prod.svc`).join(',');
    expect(podNames(set([`--peers=${names}`]))).toHaveLength(20000);
  });

  test('ignores names in the SAN list of a certificate and in a no-proxy list', () => {
    expect(
      podNames(set(['-ext', 'SAN=dns:web-0.web', '--no-proxy=web-1.web', '--peers=web-2.web'])).map(({ name }) => name),
    ).toEqual(['web-2.web']);
  });

  test('expands a range such as web-{0...2} into its pods, as MinIO and shells do', () => {
    const names = (word: string) =>
      podNames(set([word])).map(({ name, short, ordinal, rest }) => [name, short, ordinal, rest.join('.')]);
    expect(names('http://web-{0...2}.web.prod.svc:9000/data{1...4}')).toEqual(
      [0, 1, 2].map((ordinal) => ['web-{0...2}.web.prod.svc', `web-${ordinal}.web`, ordinal, 'prod.svc']),
    );
    expect([
      names('web-{1..2}.web').map(([, short]) => short),
      names('web-{2..1}.web'),
      names('web-{0...9999}.web').length,
    ]).toEqual([['web-1.web', 'web-2.web'], [], 100]);
  });
});

describe('relating Services to StatefulSets', () => {
  const service = (name: string, spec: any, namespace = 'prod', apiVersion = 'v1') => ({
    apiVersion,
    kind: 'Service',
    metadata: { name, namespace },
    spec,
  });
  const views = (...more: any[]) =>
    serviceViews(new ObjectSet([...validSet().objects, ...more])).map((view) => ({
      name: view.name,
      headless: view.headless,
      governs: view.governs.length,
      selects: view.selects.length,
      member: view.member?.ordinal,
      peerOf: view.peerOf?.ordinal,
    }));
  const WEB = { name: 'web', headless: true, governs: 1, selects: 1, member: undefined, peerOf: undefined };

  test('the governing Service is recognized as headless, and as governing and selecting its StatefulSet', () => {
    expect(views()).toEqual([WEB]);
  });

  test('a Service with a pod-name selector is linked to that pod, and counts as its peer Service if it is called <pod>-peer', () => {
    const selector = { 'app': 'web', 'statefulset.kubernetes.io/pod-name': 'web-2' };
    expect(views(service('web-primary', { selector }), service('web-2-peer', { selector }))).toEqual([
      WEB,
      { name: 'web-primary', headless: false, governs: 0, selects: 0, member: 2, peerOf: undefined },
      { name: 'web-2-peer', headless: false, governs: 0, selects: 0, member: 2, peerOf: 2 },
    ]);
  });

  test('a Service that neither governs nor selects a StatefulSet is left out', () => {
    expect(
      views(
        service('other', { selector: { app: 'x' } }),
        service('away', { selector: { app: 'web' } }, 'stage'),
        service('empty', { selector: {} }),
        service('odd', {}, 'prod', 'example.com/v1'),
      ),
    ).toEqual([WEB]);
  });

  test('an ExternalName Service selects no pods, even if it has a selector', () => {
    expect(views(service('alias', { type: 'ExternalName', selector: { app: 'web' } }))).toEqual([WEB]);
  });
});
