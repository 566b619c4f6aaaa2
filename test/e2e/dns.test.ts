import { createInterface } from 'readline';
import { Readable } from 'stream';
import { added, AT_ONCE, FIVE_SECONDS, HALF_A_MINUTE, ONE_SECOND } from '../../e2e/dns/delays/bound';
import { CASES, exampleCases, TOO_OLD, unmeasured } from '../../e2e/dns/delays/cases';
import { DISABLE_BOTH, fixedDns } from '../../e2e/dns/delays/fix';
import { ALL_KEPT } from '../../e2e/dns/delays/other-names';
import { asFinishedCase, failed, judged } from '../../e2e/dns/delays/result';
import { lateSets } from '../../e2e/dns/delays/stateful-sets';
import { StubUpstream } from '../../e2e/dns/delays/stub-upstream';
import { applied } from '../../e2e/harness/core-dns/applied';
import { localCorefile, LocalPlaces } from '../../e2e/harness/core-dns/local-corefile';
import { Resolver } from '../../e2e/harness/core-dns/resolver';
import { StubApi } from '../../e2e/harness/core-dns/stub-api';
import { freePort } from '../../e2e/harness/process/ports';
import { formatsOf } from '../../src/dns/advice/deliver';
import { PLATFORMS } from '../../src/dns/advice/platforms';
import { negativeSeconds } from '../../src/model/corefile/caching';
import { parse } from '../../src/model/corefile/parse';
import { adviceFor, DEFAULTS, NODE_LOCAL, text } from '../dns/advice/situations';
import { corefile, platforms } from '../model/corefile/corefiles';

describe('simulating how a platform applies a DNS patch', () => {
  const NEW = { coreDnsVersion: '1.15.0' };
  const FRONT = { ...NEW, nodeLocal: text(NODE_LOCAL), nodeLocalCoreDnsVersion: '1.15.0' };
  const words = (corefile: string) => parse(corefile).tokens.map((token) => token.text);
  const editing = PLATFORMS.filter(({ id }) => adviceFor(id, NEW).edit !== undefined).map(
    ({ id, delivery }) => [id, delivery] as const,
  );

  test.each(editing)('on %s, every output format yields the same Corefile', (id, delivery) => {
    const advice = adviceFor(id, NEW);
    for (const format of formatsOf(delivery)) {
      const { coreDns, nodeLocal } = applied(advice, format, DEFAULTS[id]!);
      expect({ format, words: words(coreDns!.corefile) }).toEqual({ format, words: words(advice.edit!.text) });
      expect({ custom: coreDns!.custom, nodeLocal }).toEqual({ custom: undefined, nodeLocal: undefined });
    }
  });

  test.each(['kubeadm', 'eks', 'rke2', 'helm', 'kops', 'k0s', 'kubespray', 'openshift', 'aks'])(
    'on %s, every output format includes the Corefile for NodeLocal DNSCache',
    (id) => {
      const advice = adviceFor(id, FRONT);
      for (const format of formatsOf(advice.platform.delivery)) {
        expect(applied(advice, format, DEFAULTS[id] ?? '').nodeLocal).toBe(advice.nodeLocalEdit!.text);
      }
    },
  );

  test('the NodeLocal DNSCache of GKE cannot be changed, so no Corefile is produced for it', () => {
    const { nodeLocalEdit, refusals } = adviceFor('gke-kube-dns', FRONT);
    expect([nodeLocalEdit, refusals.map(({ code }) => code)]).toEqual([undefined, ['no-node-cache']]);
  });

  test("a custom server block is added under its own key, and the platform's Corefile is unchanged", () => {
    const advice = adviceFor('gardener', NEW);
    const custom = { 'cdk8s-stateful.server': advice.serverBlock!.text };
    expect(advice.serverBlock!.text).toMatch(/^svc\.cluster\.local:8053 \{/);
    for (const format of ['coredns-custom', 'server-block'] as const) {
      expect(applied(advice, format, DEFAULTS.gardener!)).toEqual({ coreDns: { corefile: DEFAULTS.gardener, custom } });
    }
  });

  test('the OpenShift DNS operator writes negativeTTL into the cache of every server block that has one', () => {
    const { coreDns } = applied(adviceFor('openshift'), 'dns-operator', DEFAULTS.openshift!);
    expect(coreDns!.corefile).toBe(DEFAULTS.openshift!.replace('denial 9984 30', 'denial 9984 1'));
  });

  test.each(['json-patch', 'kustomize'] as const)(
    'a patch in the format %s fails if the Corefile has changed since it was made',
    (format) => {
      expect(() => applied(adviceFor('kubeadm', NEW), format, '. {\n}\n')).toThrow(
        'the patch tests another text than the present one',
      );
    },
  );
});

describe('adapting a Corefile to run on this machine', () => {
  const places: LocalPlaces = {
    port: 1,
    health: 2,
    ready: 3,
    metrics: 4,
    api: 'kubeconfig /run/kubeconfig local',
    folder: '/run/dns',
    upstream: '127.0.0.1:5',
    clusterDns: '127.0.0.1:6',
  };

  test('changes addresses and paths, but no setting that affects caching', () => {
    expect(localCorefile(corefile('kubeadm to 1.31', 'cache 30 {\n       disable denial a.test\n    }'), places))
      .toBe(`.:1 {
bind 127.0.0.1
    errors
    health 127.0.0.1:2 {
       lameduck 5s
    }
    ready 127.0.0.1:3
    kubernetes cluster.local in-addr.arpa ip6.arpa {
kubeconfig /run/kubeconfig local
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus 127.0.0.1:4
    forward . 127.0.0.1:5 {
       max_concurrent 1000
    }
    cache 30 {
       disable denial a.test
    }
    loop
    reload
    loadbalance
}
`);
  });

  test('makes NodeLocal DNSCache forward to the local cluster DNS server', () => {
    const text = localCorefile(corefile('NodeLocal', 'cache 30'), places);
    expect(text.match(/^.*(forward|bind|:\d+ \{).*$/gm)).toEqual([
      'cluster.local:1 {',
      '    bind 127.0.0.1',
      '    forward . 127.0.0.1:6 {',
      'in-addr.arpa:1 {',
      '    bind 127.0.0.1',
      '    forward . 127.0.0.1:6 {',
      '.:1 {',
      '    bind 127.0.0.1',
      '    forward . 127.0.0.1:5',
    ]);
  });

  test('points imports and hosts files to the given directory', () => {
    const text = localCorefile(corefile('k3s', 'cache 30'), places);
    expect(text.match(/\S*(custom|NodeHosts)\S*/g)).toEqual([
      '/run/dns/NodeHosts',
      '/run/dns/custom/*.override',
      '/run/dns/custom/*.server',
    ]);
  });

  test('adds an options block to a kubernetes plugin that has none', () => {
    expect(localCorefile('. {\n kubernetes a.test\n}\n', places)).toContain(
      ' kubernetes a.test {\nkubeconfig /run/kubeconfig local\n}\n',
    );
  });

  test.each(platforms)('keeps every directive of the %s Corefile in its order', (platform) => {
    const names = (text: string) =>
      parse(text).blocks.map(({ directives }) =>
        directives.map(({ name }) => name.text).filter((name) => name !== 'bind'),
      );
    const text = corefile(platform, 'cache 30');
    expect(names(localCorefile(text, places))).toEqual(names(text));
    expect(parse(localCorefile(text, places)).errors).toEqual([]);
  });

  test('keeps the ports of the server blocks if no local port is given, and writes the given API server endpoint', () => {
    const text = localCorefile(corefile('OpenShift', 'cache 30'), {
      ...places,
      port: undefined,
      api: 'endpoint http://127.0.0.1:7',
    });
    expect(text.match(/^.*(:5353|endpoint).*$/gm)).toEqual([
      '.:5353 {',
      'endpoint http://127.0.0.1:7',
      'hostname.bind:5353 {',
    ]);
  });
});

describe('the DNS resolver of the e2e tests', () => {
  describe('with a simulated upstream server', () => {
    let upstream: StubUpstream;
    let resolver: Resolver;
    beforeAll(async () => {
      upstream = await StubUpstream.start();
      resolver = new Resolver(Number(upstream.address.split(':')[1]));
    });
    afterAll(() => {
      resolver.close();
      upstream.stop();
    });

    test('resolves a known name with a TTL of 60 seconds', async () => {
      expect(await resolver.ask('a.example')).toEqual({
        rcode: 'NOERROR',
        addresses: ['198.18.254.1'],
        owners: ['a.example'],
        ttl: 60,
      });
    });

    test("gets NXDOMAIN with the zone's TTL for a missing name", async () => {
      expect(await resolver.ask('missing-a.example')).toEqual({
        rcode: 'NXDOMAIN',
        addresses: [],
        owners: [],
        ttl: 60,
      });
    });

    test('gets NXDOMAIN for a name outside the zone of that server', async () =>
      expect((await resolver.ask('a.test')).rcode).toBe('NXDOMAIN'));

    test('sends queries that the server counts per name, ignoring case', async () => {
      await Promise.all(['b.example', 'B.example', 'c.example'].map((name) => resolver.ask(name)));
      expect(['b.example', 'c.example', 'd.example'].map((name) => upstream.queries(name))).toEqual([2, 1, 0]);
    });
  });

  test('times out if no server answers', async () => {
    const resolver = new Resolver(await freePort(), 0.2);
    await expect(resolver.ask('a.example')).rejects.toThrow('no answer for a.example within 0.2 s');
    resolver.close();
  });
});

describe('the stub API server for CoreDNS', () => {
  const SLICES = '/apis/discovery.k8s.io/v1/endpointslices';
  let api: StubApi;
  beforeEach(async () => {
    api = await StubApi.start();
  });
  afterEach(() => api.stop());

  const get = async (path: string) => (await fetch(api.url + path)).json() as any;
  const hosts = ({ endpoints }: any): string[] => endpoints.map(({ hostname }: any) => hostname);

  test('lists one headless Service, and no objects of other kinds', async () => {
    expect(await get('/api/v1/services')).toMatchObject({
      kind: 'ServiceList',
      apiVersion: 'v1',
      items: [{ metadata: { name: 'db', namespace: 'prod' }, spec: { clusterIP: 'None' } }],
    });
    expect(await get('/api/v1/pods')).toMatchObject({ kind: 'PodList', items: [] });
  });

  test('answers 404 for a path that it does not serve', async () =>
    expect((await fetch(`${api.url}/apis/apps/v1/statefulsets`)).status).toBe(404));

  test('lists only the most recently published set of pods in its EndpointSlice', async () => {
    api.publish(['pod-0']);
    api.publish(['pod-1']);
    const {
      items: [slice],
    } = await get(SLICES);
    expect(hosts(slice).filter((name) => name.startsWith('pod'))).toEqual(['pod-1']);
    expect(hosts(slice)).toContain(api.marker(0));
  });

  test('answers a watch with sendInitialEvents with the current objects, a bookmark, and then every change', async () => {
    const answer = await fetch(`${api.url}${SLICES}?watch=true&sendInitialEvents=true`);
    const lines = createInterface({ input: Readable.fromWeb(answer.body as any) })[Symbol.asyncIterator]();
    const next = async () => JSON.parse((await lines.next()).value!);
    expect((await next()).type).toBe('ADDED');
    expect(await next()).toMatchObject({
      type: 'BOOKMARK',
      object: { metadata: { annotations: { 'k8s.io/initial-events-end': 'true' } } },
    });
    api.publish(['pod-0']);
    const { type, object } = await next();
    expect([type, hosts(object)[0]]).toEqual(['MODIFIED', 'pod-0']);
  });
});

describe('the test cases that measure DNS delays', () => {
  const SERVICE = 'db.dns.svc.cluster.local';

  test('each case has its own StatefulSet with a valid name', () => {
    expect(new Set(CASES.map(({ set }) => set)).size).toBe(CASES.length);
    expect(CASES.filter(({ set }) => !/^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$/.test(set))).toEqual([]);
  });

  test('each case expects the delay that is computed from its Corefile, unless it has a second DNS server or a custom server block', () => {
    const own = CASES.filter(({ behind, server }) => behind === undefined && server(SERVICE).custom === undefined);
    expect(own.length).toBeGreaterThan(20);
    for (const { text, fix, server, newName } of own) {
      const { seconds } = negativeSeconds(server(SERVICE).corefile, `db-1.${SERVICE}`);
      expect({ text, fix, within: seconds! >= newName.least && seconds! <= newName.most }).toEqual({
        text,
        fix,
        within: true,
      });
    }
  });

  test('every platform that has a Corefile is measured both without a fix and with the advised one', () => {
    expect(unmeasured()).toEqual([]);
    const fixes = new Map<string, string[]>();
    for (const { text, fix } of CASES.filter(({ version }) => version === '1.15.0')) {
      fixes.set(text, [...(fixes.get(text) ?? []), fix]);
    }
    expect([...fixes].map(([text, all]) => `${text}: ${all.join('; ')}`)).toEqual([
      'kubeadm to 1.31, kind, minikube: none; disable success + denial; disable denial; denial 9984 1',
      'EKS add-on, CoreDNS of your own: none; disable success + denial; disable denial; denial 9984 1',
      'RKE2: none; disable success + denial; disable denial; denial 9984 1',
      'CoreDNS Helm chart: none; disable success + denial',
      'kOps: none; disable success + denial',
      'k0s: none; disable success + denial',
      'kubespray: none; disable success + denial',
      'OpenShift: none; operator, negativeTTL 1s',
      'AKS: none; default key; server block without cache',
      'k3s: none; default key; server block without cache',
      'DigitalOcean Kubernetes: none; default key; server block without cache',
      'Gardener: none; default key; server block without cache',
      'kubeadm from 1.32, Talos: none',
      'NodeLocal, kubeadm to 1.31: none; none, asked again after 9 s; disable success + denial, not on the node; disable success + denial, on the node too; denial 9984 1, on the node too',
      'AKS with LocalDNS: none; server block without cache; server block without cache, LocalDNS with 1 s and Disable',
    ]);
  });

  test('platforms that share a measurement have the same Corefile and get the same advice', () => {
    const advised = (id: string) =>
      fixedDns({ platform: id, corefile: DEFAULTS[id]! }, DISABLE_BOTH, '1.15.0', SERVICE);
    for (const [one, others] of [
      ['kubeadm', ['kind', 'minikube']],
      ['eks', ['self-managed']],
    ] as const) {
      for (const other of others) expect([DEFAULTS[other], advised(other)]).toEqual([DEFAULTS[one], advised(one)]);
    }
  });

  test('a case with a fix uses the very configuration that the advice produces for its platform', () => {
    const server = (set: string) => CASES.find((each) => each.set === set)!.server(SERVICE);
    expect(server('kubespray-1-15-0-disable-success-denial').corefile).toContain(
      `cache 30 {\n        disable success ${SERVICE}\n        disable denial ${SERVICE}\n    }`,
    );
    expect(server('openshift-1-15-0-operator-negativettl-1s').corefile).toContain(
      'cache 900 {\n        denial 9984 1\n    }',
    );
    expect(server('aks-1-15-0-server-block-without-cache')).toEqual({
      corefile: DEFAULTS.aks,
      custom: { 'shop.server': expect.stringContaining(`${SERVICE}:53 {`) },
    });
    expect(server('aks-1-15-0-default-key').custom).toEqual({
      'cdk8s-stateful.server': expect.stringMatching(/^svc\.cluster\.local:53 \{/),
    });
  });

  test('defining a case throws if the DNS advice does not offer its fix on its platform', () => {
    expect(() => fixedDns({ platform: 'talos', corefile: DEFAULTS.talos! }, DISABLE_BOTH, '1.15.0', SERVICE)).toThrow(
      'no advice is given for disable success + denial on Talos: nothing',
    );
    expect(() =>
      fixedDns({ platform: 'gke-cloud-dns', corefile: DEFAULTS.eks! }, DISABLE_BOTH, '1.15.0', SERVICE),
    ).toThrow('on GKE with Cloud DNS: refused');
  });

  test("a NodeLocal DNSCache case patches the node's Corefile unless it measures a fix of CoreDNS alone", () => {
    const front = (set: string) => CASES.find((each) => each.set === set)!.server(SERVICE).corefile;
    expect(front('node-local-cluster')).toBe(NODE_LOCAL);
    expect(front('node-local-both')).toContain(`disable denial ${SERVICE}\n`);
    expect(front('node-local-short')).toContain('denial 9984 1\n');
  });

  test('no measured case gives the disable option to a CoreDNS version that lacks it', () => {
    for (const { version, server } of CASES.filter((each) => each.version === TOO_OLD.version)) {
      expect({ version, disables: server(SERVICE).corefile.includes('disable') }).toEqual({
        version: '1.8.0',
        disables: false,
      });
    }
  });

  test('the Corefile of an example app is measured three times: unpatched, with "cache 5", and patched', () => {
    const cases = exampleCases('etcd', 'before { cache 30 }', 'after');
    expect(cases.map(({ set, fix, server }) => [set, fix, server('').corefile])).toEqual([
      ['etcd', 'none', 'before { cache 30 }'],
      ['etcd', 'cache 5', 'before { cache 5 }'],
      ['etcd', 'disable success + denial', 'after'],
    ]);
  });

  test('each case gets a Service and a StatefulSet, and looks up the names of their pods', () => {
    const { identity, objects } = lateSets(['a', 'b']).get('b')!;
    expect(objects.map(({ kind, metadata }) => `${kind} ${metadata.namespace}/${metadata.name}`)).toEqual([
      'Service dns/b',
      'StatefulSet dns/b',
    ]);
    expect(identity.pod(1).fqdn).toBe('b-1.b.dns.svc.cluster.local');
  });
});

describe('judging a DNS measurement', () => {
  const named = { text: 'kubeadm', version: '1.15.0', fix: 'none' };
  const promise = { ...named, newName: AT_ONCE, changedAddress: HALF_A_MINUTE, others: ALL_KEPT };
  const measured = { newName: 0.5, changedAddress: 29.9, others: ALL_KEPT };

  test('passes if the results are within the expected bounds', () => {
    expect(judged(promise, measured)).toMatchObject({
      passed: true,
      newName: 0.5,
      changedAddress: 29.9,
      bounds: '<= 1; 20 to 31',
      others: 'kept',
    });
  });

  test.each<[string, object, string]>([
    ['a new name that resolves too late', { newName: 1.01 }, 'new name: 1.01 s, and not <= 1'],
    [
      'a changed address that is seen too late',
      { changedAddress: 31.01 },
      'changed address: 31.01 s, and not 20 to 31',
    ],
    [
      'a cache that does not keep the answer that the case is about',
      { changedAddress: 3 },
      'changed address: 3.00 s, and not 20 to 31',
    ],
    [
      'unrelated names that are no longer cached',
      { others: { ...ALL_KEPT, outside: false } },
      'other names are not kept: outside, and not kept',
    ],
    [
      'both delays being out of bounds',
      { newName: 2, changedAddress: 40 },
      'new name: 2.00 s, and not <= 1; changed address: 40.00 s, and not 20 to 31',
    ],
  ])('fails for %s', (_, difference, why) =>
    expect(judged(promise, { ...measured, ...difference })).toMatchObject({ passed: false, why }),
  );

  test('fails if names outside the cluster are still cached although the measured fix should stop their caching', () => {
    expect(judged({ ...promise, others: { ...ALL_KEPT, outsideDenial: false } }, measured).why).toBe(
      'other names are kept, and not not kept: outside denials',
    );
  });

  test('expects the sum of both delays if one cache forwards to another', () => {
    expect(added(HALF_A_MINUTE, FIVE_SECONDS)).toEqual({ least: 20, most: 37 });
    expect(added(ONE_SECOND, ONE_SECOND)).toEqual({ least: 0, most: 3 });
  });

  test('reports the delays of each case, and why a case has failed', () => {
    const results = [
      judged(promise, measured),
      judged({ ...promise, fix: 'disable denial' }, { ...measured, newName: 12 }),
      failed(named, new Error('no answer')),
    ];
    expect(results.map(asFinishedCase)).toEqual([
      {
        name: 'kubeadm 1.15.0 none',
        seen: 'new name: 0.50 s, changed address: 29.90 s, expected: <= 1; 20 to 31, other names: kept',
        passed: true,
      },
      {
        name: 'kubeadm 1.15.0 disable denial',
        seen: 'new name: 12.00 s, changed address: 29.90 s, expected: <= 1; 20 to 31, other names: kept',
        passed: false,
        why: 'new name: 12.00 s, and not <= 1',
      },
      { name: 'kubeadm 1.15.0 none', seen: '', passed: false, why: 'no answer' },
    ]);
  });
});
