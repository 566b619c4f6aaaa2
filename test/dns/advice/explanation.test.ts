import { adviceFor, ETCD, FIXED_CACHE, NODE_LOCAL, REDIS, situation, text } from './situations';
import { answer } from '../../../src/dns/advice/answer';
import { wait } from '../../../src/dns/advice/chain';
import { explain } from '../../../src/dns/advice/explain';
import { question } from '../../../src/dns/advice/question';
import { liveSentences, reloadSeconds } from '../../../src/dns/advice/reload';
import { targets } from '../../../src/dns/advice/targets';
import { parse } from '../../../src/model/corefile/parse';
import { kubeadm } from '../../model/corefile/corefiles';

describe('the summary of the DNS advice', () => {
  const BOTH = 'a peer that was looked up too early and one that restarted are both found';

  test('says how long DNS takes to find a peer, both today and after the advised change', () => {
    expect(answer(adviceFor('kubeadm', { kubernetesVersion: '1.29' }))).toEqual({
      today: `${BOTH} up to 30 s late`,
      afterwards: `${BOTH} at once`,
    });
    expect(answer(adviceFor('kubeadm', { kubernetesVersion: '1.26' })).afterwards).toBe(
      'a peer that was looked up too early is found up to 1 s late, one that restarted up to 30 s late',
    );
  });

  test('says that there is nothing to change if the Corefile is already fixed, and why no change is possible with Cloud DNS', () => {
    expect(answer(adviceFor('kubeadm', { current: text(kubeadm(FIXED_CACHE)) }))).toEqual({
      today: `${BOTH} at once`,
      afterwards: 'the same: there is nothing to change',
    });
    expect(answer(adviceFor('gke-cloud-dns')).afterwards).toMatch(/^no change is written: Cloud DNS has no Corefile/);
  });

  test('includes the delay of a node-local cache that the platform runs by default, or says that the delay is unknown', () => {
    const given = { coreDnsVersion: '1.11.3' };
    expect(answer(adviceFor('kubespray', given))).toEqual({
      today: `${BOTH} up to 10 s late`,
      afterwards: `${BOTH} up to 5 s late`,
    });
    expect(answer(adviceFor('kubespray', { ...given, withoutNodeLocal: true }))).toEqual({
      today: `${BOTH} up to 5 s late`,
      afterwards: `${BOTH} at once`,
    });
    expect(answer(adviceFor('gke-kube-dns')).today).toContain(
      'up to 5 s late if NodeLocal DNSCache is enabled, which is the default',
    );
    expect(answer(adviceFor('aks')).afterwards).toBe(
      `${BOTH} at once; but AKS LocalDNS, if it is enabled, adds up to 5 s and can give one stale answer (its settings are described below)`,
    );
    expect(answer(adviceFor('gardener')).afterwards).toBe(`${BOTH} at once`);
  });

  test('gives the longest delay of several Services, and says that it is the worst case', () => {
    const current = text(kubeadm('cache 30 {\n disable denial etcd.prod.svc.cluster.local\n }'));
    expect(answer(adviceFor('kubeadm', { current, services: [ETCD, REDIS] })).today).toBe(
      `${BOTH} up to 30 s late (the worst of the Services; each is explained below)`,
    );
  });

  test('gives no number of seconds when the current Corefile is not known', () => {
    expect(answer(adviceFor('openshift', { current: undefined }))).toEqual({
      today: 'unknown without the current Corefile',
      afterwards:
        'a peer that was looked up too early is found sooner; provide the current Corefile to see by how much',
    });
  });
});

describe('the delay of CoreDNS and a node-local cache together', () => {
  const NAME = 'pod-9.sem.default.svc.cluster.local';
  const block = (...options: string[]) => `cache 30 {\n${options.map((option) => `  ${option}\n`).join('')} }`;
  const negative = (cache: string, front: string | undefined) =>
    wait(parse(kubeadm(cache)), front === undefined ? undefined : parse(front), NAME, 'denial');
  const positive = (cache: string, front: string | undefined) =>
    wait(parse(kubeadm(cache)), front === undefined ? undefined : parse(front), NAME, 'success');
  const FORWARDER = '. {\n cache 30\n forward . 10.96.0.10\n}';

  /** The measured worst cases lie just below: 34.4-34.7, 5.4, 4.7-4.8, 29.95 and 5.41 s. */
  test.each<[string, string, string | undefined, number]>([
    ['the default Corefile of kubeadm up to 1.31', 'cache 30', undefined, 30],
    ['NodeLocal DNSCache in front of kubeadm up to 1.31', 'cache 30', NODE_LOCAL, 35],
    ['NodeLocal DNSCache in front of denial 9984 1', block('denial 9984 1'), NODE_LOCAL, 6],
    [
      'NodeLocal DNSCache in front of kubeadm from 1.32',
      block('disable success cluster.local', 'disable denial cluster.local'),
      NODE_LOCAL,
      5,
    ],
    ['"cache 30" on the node and "disable denial" in CoreDNS', block('disable denial cluster.local'), FORWARDER, 30],
    ['"cache 30" on the node and "denial 9984 1" in CoreDNS', block('denial 9984 1'), FORWARDER, 6],
    ['"denial 9984 1" in both caches', block('denial 9984 1'), NODE_LOCAL.replace('denial 9984 5', 'denial 9984 1'), 2],
    [
      'NodeLocal DNSCache set not to cache negative answers',
      block('disable denial cluster.local'),
      NODE_LOCAL.replace('denial 9984 5', 'disable denial cluster.local'),
      0,
    ],
    ['a longer cache time on the node than in CoreDNS', block('denial 9984 10'), FORWARDER.replace('30', '60'), 15],
    ['keepttl, which makes CoreDNS return the full TTL for cached answers', block('keepttl'), FORWARDER, 60],
  ])('is computed exactly for a negative answer with %s', (_, cache, front, seconds) => {
    expect(negative(cache, front)).toMatchObject({ seconds, exact: true });
  });

  test("is the sum of both cache times for a positive answer, or the node's cache time alone if CoreDNS does not cache", () => {
    expect(positive('cache 30', NODE_LOCAL)).toMatchObject({ seconds: 35, exact: true });
    expect(positive(block('disable success cluster.local'), NODE_LOCAL)).toMatchObject({ seconds: 30, exact: true });
  });

  test('is explained by a reason that names both caches', () => {
    expect(negative('cache 30', NODE_LOCAL).because).toBe(
      'CoreDNS serves it for up to 30 s (kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds), ' +
        'and NodeLocal DNSCache in front of it adds up to 5 s (the upstream server returns a TTL of 30; cache keeps it 5 s, whatever the TTL)',
    );
  });

  test('is explained in words, and not as 0 seconds, for a cache that keeps nothing', () => {
    const off = block('disable denial cluster.local');
    expect(negative(off, NODE_LOCAL).because).toMatch(
      /^CoreDNS does not cache it \(cache has disable denial for the name\), and NodeLocal DNSCache in front of it adds up to 5 s /,
    );
    expect(negative('cache 30', NODE_LOCAL.replace('denial 9984 5', 'disable denial cluster.local')).because).toContain(
      'and NodeLocal DNSCache in front of it adds nothing (',
    );
  });

  test('is unknown if the TTL that CoreDNS returns to the node is unknown', () => {
    const coreDns = parse(kubeadm(block('disable denial cluster.local'), 'ttl {$TTL}'));
    expect(wait(coreDns, undefined, NAME, 'denial').seconds).toBe(0);
    expect(wait(coreDns, parse(NODE_LOCAL), NAME, 'denial')).toMatchObject({
      seconds: undefined,
      because: expect.stringContaining('the TTL that CoreDNS returns to NodeLocal DNSCache is unknown'),
    });
  });

  test('is unknown if either Corefile cannot be parsed', () => {
    expect(negative('cache 30', '. {')).toMatchObject({
      seconds: undefined,
      exact: false,
      because: expect.stringContaining('in NodeLocal DNSCache, CoreDNS rejects the Corefile'),
    });
    expect(wait(parse('. {'), parse(NODE_LOCAL), NAME, 'denial').seconds).toBeUndefined();
  });
});

describe('the explanation of DNS delays', () => {
  const sentences = (corefile: string, front?: string, services = [REDIS]) =>
    explain(corefile, front, services).sentences;

  test('gives the seconds and the reason for both negative and positive answers', () => {
    expect(sentences(kubeadm('cache 30'))).toEqual([
      'a peer looked up too early stays invisible for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
      'the address of a restarted member is still returned for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
    ]);
  });

  test('says that peers are found immediately when there is no cache plugin', () => {
    expect(sentences(kubeadm(''))).toEqual([
      'a peer looked up too early is found as soon as CoreDNS learns of it, because there is no cache plugin',
      'the address of a restarted member is no longer returned once CoreDNS learns of the new one, because there is no cache plugin',
    ]);
  });

  test('says so when a delay is only an estimate, or is unknown', () => {
    expect(sentences(kubeadm('cache 30').replace('in-addr.arpa ip6.arpa\n', '\n'))[0]).toContain(
      ', as far as the Corefile shows, because kubernetes falls through',
    );
    expect(sentences(kubeadm('cache {$TTL}'))[0]).toBe(
      'how long a peer looked up too early stays invisible is unknown, because {$TTL} of cache depends on the environment of CoreDNS',
    );
    expect(sentences('. {')[0]).toBe(
      "how long a peer looked up too early stays invisible is unknown, because CoreDNS rejects the Corefile: line 1: Unexpected token '{', expecting '}'",
    );
  });

  test('includes the delay of NodeLocal DNSCache', () => {
    expect(sentences(kubeadm('cache 30'), NODE_LOCAL)[0]).toContain(
      'stays invisible for up to 35 s, because CoreDNS serves it for up to 30 s',
    );
    expect(explain(kubeadm('cache 30'), NODE_LOCAL, [REDIS]).services).toMatchObject([
      { service: REDIS, negative: { seconds: 35 }, positive: { seconds: 35 } },
    ]);
  });

  test('names Services only if their delays differ, and names at most three in a sentence', () => {
    expect(sentences(kubeadm('cache 30'), undefined, [REDIS, ETCD])).toHaveLength(2);
    const text = kubeadm('cache 30 {\n disable denial etcd.prod.svc.cluster.local\n }');
    const many = ['a', 'b', 'c'].map((service) => ({ ...REDIS, service }));
    expect(sentences(text, undefined, [ETCD, REDIS, ...many]).map((sentence) => sentence.slice(0, 60))).toEqual([
      'etcd.prod: a peer looked up too early is found as soon as Co',
      'etcd.prod: the address of a restarted member is still return',
      'redis.prod, a.prod, b.prod and 1 more: a peer looked up too ',
      'redis.prod, a.prod, b.prod and 1 more: the address of a rest',
    ]);
  });

  test('says that autopath keeps the old address of a pod cached under its short name, except in CoreDNS 1.15', () => {
    const text = kubeadm(
      'autopath @kubernetes\n    cache 30 {\n disable success redis.prod.svc.cluster.local\n disable denial redis.prod.svc.cluster.local\n }',
    ).replace('pods insecure', 'pods verified');
    const reading = (version?: [number, number, number]) =>
      explain(text, undefined, [REDIS], { coreDns: { version }, nodeLocal: {} }).services[0];
    expect(reading([1, 11, 1])).toMatchObject({
      negative: { seconds: 0 },
      positive: {
        seconds: 30,
        exact: true,
        because: expect.stringContaining(
          'autopath causes the answer for <pod>.<service>.<namespace> to be cached under',
        ),
      },
    });
    expect(reading()).toMatchObject({ positive: { seconds: 30, exact: false } });
    expect(reading([1, 15, 0])).toMatchObject({ positive: { seconds: 0 } });
  });

  test('says that autopath in the main server block still caches short names when the Service has its own server block', () => {
    const main = kubeadm('autopath @kubernetes\n    cache 30').replace('pods insecure', 'pods verified');
    const own = 'redis.prod.svc.cluster.local:53 {\n kubernetes cluster.local\n}\n';
    expect(explain(main + own, undefined, [REDIS]).services).toMatchObject([
      { negative: { seconds: 0 }, positive: { seconds: 30, ofShortName: true } },
    ]);
  });
});

describe('preparing the input of the DNS advice', () => {
  test('removes duplicate Services and sorts them by name', () => {
    const { services, zones, names } = question(situation('kubeadm', { services: [REDIS, ETCD, REDIS] }));
    expect(services).toEqual([ETCD, REDIS]);
    expect(zones).toEqual(['etcd.prod.svc.cluster.local', 'redis.prod.svc.cluster.local']);
    expect(names).toEqual(['etcd-0.etcd.prod.svc.cluster.local', 'redis-0.redis.prod.svc.cluster.local']);
  });

  test('parses the Corefile only if one is given', () => {
    expect(question(situation('kubeadm')).file?.blocks).toHaveLength(1);
    expect(question(situation('gke-kube-dns'))).not.toHaveProperty('file');
  });
});

describe('the time until CoreDNS loads a changed Corefile', () => {
  const within = (reload: string) => reloadSeconds(parse(`. {\n ${reload}\n}`));

  /** plugin/reload/setup.go of 1.15.0: an interval of 30 s, moved by at most a quarter of it to either side. */
  test.each<[string, number | undefined]>([
    ['reload', 37.5],
    ['reload 10s', 12.5],
    ['reload 2s 0s', 2],
    ['reload 1m30s 10s', 95],
    ['reload 30s 60s', 37.5],
    ['reload 500ms', 0.625],
    ['whoami', undefined],
  ])('is, for a Corefile with the line "%s", at most %s seconds', (reload, seconds) =>
    expect(within(reload)).toBe(seconds),
  );

  test('is explained, with the advice to restart the pods if there is no reload plugin', () => {
    expect(liveSentences(parse('. {\n whoami\n}'))).toEqual([
      'the kubelet may take two minutes to write the new Corefile into the pods; the Corefile has no reload plugin, so restart the CoreDNS pods after that',
    ]);
    expect(liveSentences(parse('. {\n reload\n}'))).toEqual([
      'the kubelet may take two minutes to write the new Corefile into the pods; the reload plugin then loads it within 37.5 s, and CoreDNS starts with empty caches',
    ]);
    expect(liveSentences(undefined)).toEqual([
      'the kubelet may take two minutes to write the new Corefile into the pods; CoreDNS then loads it with its reload plugin, or at its next start',
    ]);
  });
});

describe('the DNS advice', () => {
  test('lists what its change modifies: ConfigMaps, a key and zones in coredns-custom, or the DNS operator', () => {
    expect(targets(adviceFor('kubeadm', { nodeLocal: text(NODE_LOCAL) }))).toEqual([
      { what: 'the Corefile of ConfigMap kube-system/coredns' },
      { what: 'the Corefile of ConfigMap kube-system/node-local-dns', nodeCache: NODE_LOCAL },
    ]);
    expect(targets(adviceFor('node-local-dns'))).toEqual([
      { what: 'the Corefile of ConfigMap kube-system/node-local-dns', nodeCache: NODE_LOCAL },
    ]);
    expect(targets(adviceFor('aks', { services: [REDIS, ETCD], key: 'team-a' })).map(({ what }) => what)).toEqual([
      'the key team-a.server of ConfigMap coredns-custom',
      'the zone etcd.prod.svc.cluster.local in ConfigMap coredns-custom',
      'the zone redis.prod.svc.cluster.local in ConfigMap coredns-custom',
    ]);
    expect(targets(adviceFor('openshift'))).toEqual([{ what: 'the cache of the DNS operator' }]);
    expect(targets(adviceFor('aks'), true)).toEqual([
      { what: 'the whole ConfigMap coredns-custom', content: 'cdk8s-stateful.server' },
    ]);
    expect(targets(adviceFor('talos'))).toEqual([]);
  });
});
