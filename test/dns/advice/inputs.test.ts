import * as fc from 'fast-check';
import { parse as yamlParse } from 'yaml';
import { ETCD, NODE_LOCAL, REDIS, situation, text } from './situations';
import { Current, fromConfigMap, readCurrent, Unusable } from '../../../src/dns/advice/current';
import { configMap } from '../../../src/dns/advice/delivery/config-map';
import { inputRefusals } from '../../../src/dns/advice/input-refusals';
import {
  domainRefusals,
  kubernetesDomains,
  likelyDomains,
  missesFallThrough,
  nodeCacheDomains,
  nodeCacheRefusals,
} from '../../../src/dns/advice/kubernetes-domain';
import { question } from '../../../src/dns/advice/question';
import {
  isService,
  memberName,
  readService,
  searchedName,
  serviceLines,
  zonesOf,
} from '../../../src/dns/advice/service-name';
import { yamlText } from '../../../src/dns/advice/yaml-text';
import { parse } from '../../../src/model/corefile/parse';
import { corefiles, soup } from '../../model/corefile/arbitraries';
import { corefile, kubeadm, platforms } from '../../model/corefile/corefiles';
import { sampleSize } from '../../sample';

describe('reading the current Corefile', () => {
  const TEXT = kubeadm('cache 30');
  const FETCHED = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: 'coredns',
      namespace: 'kube-system',
      labels: { 'eks.amazonaws.com/component': 'coredns' },
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}', 'a.test/b': 'c' },
      resourceVersion: '7',
      uid: 'x',
      managedFields: [],
    },
    data: { 'Corefile': TEXT, 'example.db': 'zone\n' },
  };
  const read = (text: string) => readCurrent(text) as Current & Partial<Unusable>;

  test('takes the Corefile, the other keys and the metadata from a ConfigMap, without the fields that the API server sets', () => {
    expect(read(yamlText(FETCHED))).toEqual({
      corefile: TEXT,
      otherData: { 'example.db': 'zone\n' },
      immutable: false,
      isFetched: true,
      metadata: {
        name: 'coredns',
        namespace: 'kube-system',
        labels: { 'eks.amazonaws.com/component': 'coredns' },
        annotations: { 'a.test/b': 'c' },
      },
    });
  });

  test('accepts a ConfigMap in JSON', () => expect(read(JSON.stringify(FETCHED, undefined, 4)).corefile).toBe(TEXT));

  test('keeps the binaryData of a ConfigMap, and records that it is immutable', () => {
    expect(read(yamlText({ ...FETCHED, binaryData: { x: 'AA==' }, immutable: true }))).toMatchObject({
      binaryData: { x: 'AA==' },
      immutable: true,
    });
  });

  test('assumes kube-system for a ConfigMap without a namespace', () => {
    expect(
      read(yamlText({ kind: 'ConfigMap', metadata: { name: 'coredns' }, data: { Corefile: TEXT } })).metadata,
    ).toEqual({ name: 'coredns', namespace: 'kube-system' });
  });

  test('finds the one ConfigMap with a Corefile in a List or among several YAML documents', () => {
    const other = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other' }, data: { x: 'y' } };
    expect(read(yamlText({ apiVersion: 'v1', kind: 'List', items: [other, FETCHED] })).metadata?.name).toBe('coredns');
    expect(read(`${yamlText(other)}---\n${yamlText(FETCHED)}---\n`).metadata?.name).toBe('coredns');
    expect(read(yamlText({ apiVersion: 'v1', kind: 'List', items: [FETCHED] })).corefile).toBe(TEXT);
  });

  test.each(platforms)('does not mistake the plain Corefile of %s for a YAML object', (platform) => {
    const text = corefile(platform, 'cache 30');
    expect(read(text)).toEqual({ corefile: text, otherData: {}, immutable: false });
  });

  test.each([
    '.\nwhoami',
    'a.test {\n whoami\n}',
    '# only: a comment\n. {\n whoami\n}\n',
    '. {\n template IN TXT x.test {\n  answer "{{ .Name }} 5 IN TXT a: b"\n }\n}',
  ])('does not mistake the plain Corefile %j for a YAML object', (text) => expect(read(text).corefile).toBe(text));

  test.each<[string, string, string]>([
    ['empty input', '', 'the input is empty'],
    ['input that is only whitespace', ' \n\n', 'the input is empty'],
    [
      'YAML that is not a Kubernetes object',
      'a: 1\nb: 2\n',
      'the object is a map without a kind instead of a ConfigMap',
    ],
    ['a Secret', yamlText({ ...FETCHED, kind: 'Secret' }), 'the object is a Secret instead of a ConfigMap'],
    [
      'a ConfigMap without a Corefile',
      yamlText({ ...FETCHED, data: { 'a': 'b', 'c.d': 'e' } }),
      'the ConfigMap coredns has no value for the key Corefile: it has a, c.d',
    ],
    [
      'a ConfigMap without data',
      yamlText({ kind: 'ConfigMap', metadata: { name: 'coredns' } }),
      'the ConfigMap coredns has no value for the key Corefile: it has no data',
    ],
    [
      'a Corefile that is a number',
      yamlText({ ...FETCHED, data: { Corefile: 5 } }),
      'the Corefile of the ConfigMap coredns is a number, not a string',
    ],
    [
      'a Corefile in binaryData',
      yamlText({ ...FETCHED, data: {}, binaryData: { Corefile: 'AA==' } }),
      'the ConfigMap coredns has its Corefile in binaryData',
    ],
    [
      'an empty Corefile',
      yamlText({ ...FETCHED, data: { Corefile: '\n' } }),
      'the Corefile is empty: CoreDNS would serve its built-in default',
    ],
    ['an empty List', 'apiVersion: v1\nkind: List\nitems: []\n', 'the YAML contains no object'],
    [
      'a List in which no ConfigMap has a Corefile',
      yamlText({ kind: 'List', items: [{ kind: 'Secret' }, { kind: 'ConfigMap' }] }),
      'none of the 2 objects is a ConfigMap with the key Corefile',
    ],
    [
      'a List in which two ConfigMaps have a Corefile',
      yamlText({ kind: 'List', items: [FETCHED, { ...FETCHED, metadata: {} }] }),
      '2 ConfigMaps have the key Corefile: coredns, one without a name',
    ],
    ['broken YAML', 'apiVersion: v1\nkind: ConfigMap\ndata:\n  Corefile: |\n x\n  - "\n', 'the YAML cannot be read'],
    [
      'YAML with many nested aliases, which are not expanded',
      `kind: &a [x]\nb: &b [${'*a,'.repeat(50)}]\nc: &c [${'*b,'.repeat(50)}]\nd: [${'*c,'.repeat(50)}]\n`,
      'the object is a map without a kind',
    ],
  ])('fails for %s', (_, text, message) => {
    expect(read(text).unusable).toContain(message);
    expect(read(text).fix).not.toBe('');
  });

  test('fails when a plain Corefile is passed to fromConfigMap()', () => {
    expect(fromConfigMap(TEXT)).toMatchObject({
      unusable: expect.stringMatching(/^the YAML (cannot be read|contains no object)/),
    });
    expect(fromConfigMap('')).toMatchObject({ unusable: 'the input is empty' });
  });
});

describe('validating the input of the DNS advice', () => {
  const codes = (...args: Parameters<typeof situation>) =>
    inputRefusals(question(situation(...args))).map(({ code }) => code);

  test('accepts valid input', () =>
    expect(codes('kubeadm', { kubernetesVersion: '1.29', coreDnsVersion: '1.11.1' })).toEqual([]));

  test('reports all problems at once', () => {
    expect(
      codes('aks', {
        services: [{ ...REDIS, namespace: 'a b' }],
        kubernetesVersion: 'x',
        coreDnsVersion: 'y',
        scope: 'cluster',
        key: 'shop',
      }),
    ).toEqual(['service-name', 'kubernetes-version', 'coredns-version', 'scope']);
  });

  test('reports a mismatched cluster domain only when the rest of the input is valid', () => {
    const current = text(kubeadm('cache').replaceAll('cluster.local', 'a.test'));
    expect(codes('kubeadm', { current })).toEqual(['cluster-domain']);
    expect(codes('kubeadm', { current, kubernetesVersion: 'x' })).toEqual(['kubernetes-version']);
  });

  test('rejects a second NodeLocal DNSCache Corefile when the platform is node-local-dns', () => {
    expect(codes('node-local-dns', { nodeLocal: text(NODE_LOCAL) })).toEqual(['node-local-twice']);
    expect(codes('kubeadm', { nodeLocal: text(NODE_LOCAL) })).toEqual([]);
  });

  test('rejects a NodeLocal DNSCache tag that is given as the CoreDNS version, or is too old for the Corefile', () => {
    expect(codes('kubeadm', { coreDnsVersion: '1.22.13' })).toEqual(['coredns-version']);
    const current = text(NODE_LOCAL.replace('denial 9984 5', 'disable denial'));
    expect(codes('node-local-dns', { current, nodeLocalCoreDnsVersion: '1.22.13' })).toEqual(['coredns-version']);
    expect(codes('node-local-dns', { current, nodeLocalCoreDnsVersion: '1.22.14' })).toEqual([]);
  });

  test('accepts a Corefile with removed plugins only if the version given is old enough to have them', () => {
    const current = text(
      '.:53 {\n kubernetes cluster.local {\n  upstream\n }\n proxy . /etc/resolv.conf\n cache 30\n}\n',
    );
    expect([
      codes('self-managed', { current, coreDnsVersion: '1.4.0' }),
      codes('kubeadm', { current, kubernetesVersion: '1.13' }),
    ]).toEqual([[], []]);
    expect(
      inputRefusals(question(situation('self-managed', { current }))).map(({ code, fix }) => [
        code,
        fix.includes('if an older CoreDNS runs with it, specify its version'),
      ]),
    ).toEqual([
      ['plugin-arguments', true],
      ['unknown-plugin', true],
    ]);
  });

  test('rejects a Corefile template whose placeholders for zones were not filled in', () => {
    const node = NODE_LOCAL.replace('cluster.local:53', '{{ KubeDNS.Domain }}:53');
    expect(codes('node-local-dns', { current: text(node) })).toEqual(['template']);
    expect(
      codes('kubeadm', { current: text(kubeadm('cache 30').replace('cluster.local', '{{ dns_domain }}')) }),
    ).toEqual(['template']);
  });

  test('suggests only the replacement for a removed plugin, and does not ask for the CoreDNS version, if a version was given', () => {
    const current = text('.:53 {\n kubernetes cluster.local\n proxy . /etc/resolv.conf\n cache 30\n}\n');
    expect(
      inputRefusals(question(situation('self-managed', { current, coreDnsVersion: '1.6.7' }))).map(({ fix }) => fix),
    ).toEqual(['write forward, with the same zone and addresses']);
  });
});

describe('the cluster domain of a Corefile', () => {
  const domains = (kubernetes: string, key = '.') => kubernetesDomains(parse(`${key} {\n ${kubernetes}\n}`));

  test('is the zone of the kubernetes plugin that is not for reverse lookups', () => {
    expect(domains('kubernetes cluster.local in-addr.arpa ip6.arpa 10.0.0.0/8')).toEqual(['cluster.local']);
    expect(kubernetesDomains(parse(corefile('kOps', 'cache')))).toEqual(['cluster.local']);
    expect(kubernetesDomains(parse(corefile('RKE2', 'cache')))).toEqual(['cluster.local']);
    expect(domains('kubernetes', 'k8s.example.org:53')).toEqual(['k8s.example.org']);
  });

  test('is unknown if no kubernetes plugin names a zone', () => {
    expect(domains('kubernetes')).toEqual([]);
    expect(domains('forward . 1.1.1.1')).toEqual([]);
  });

  test('must match the domain of the Services', () => {
    const file = parse('. {\n kubernetes k8s.example.org in-addr.arpa\n}');
    expect(domainRefusals(file, [REDIS, ETCD])).toEqual([
      {
        code: 'cluster-domain',
        where: 'Corefile',
        message:
          'the kubernetes plugin serves k8s.example.org, but the names are declared for cluster.local: the patch would list zones that are never queried',
        fix: 'declare the cluster domain k8s.example.org, or provide the Corefile of the cluster that uses cluster.local',
      },
    ]);
    expect(domainRefusals(file, [{ ...REDIS, domain: 'k8s.example.org' }])).toEqual([]);
    expect(domainRefusals(parse('. {\n forward . 1.1.1.1\n}'), [REDIS])).toEqual([]);
  });

  test('must not come from an environment variable', () => {
    expect(domainRefusals(parse('. {\n kubernetes {$DOMAIN}\n}'), [REDIS])).toMatchObject([
      { code: 'environment-variable', where: 'Corefile line 2' },
    ]);
  });

  test('has its unknown names passed to later plugins only if the fallthrough option covers the domain or all zones', () => {
    const through = (option: string) =>
      missesFallThrough(
        parse(`. {\n kubernetes cluster.local {\n  ${option}\n }\n}`),
        'redis-0.redis.prod.svc.cluster.local',
      );
    expect(['fallthrough', 'fallthrough cluster.local', 'fallthrough .'].map(through)).toEqual([true, true, true]);
    expect(['fallthrough in-addr.arpa ip6.arpa', 'ttl 30', 'fallthrough uster.local'].map(through)).toEqual([
      false,
      false,
      false,
    ]);
  });

  test('is assumed to be cluster.local if that is one of several zones, and otherwise the first zone', () => {
    const likely = (zones: string) => likelyDomains(parse(`. {\n kubernetes ${zones}\n}`));
    expect([
      likely('corp.test cluster.local in-addr.arpa'),
      likely('b.test a.test'),
      likely('CLUSTER_DOMAIN REVERSE_CIDRS'),
    ]).toEqual([['cluster.local', 'corp.test'], ['b.test', 'a.test'], []]);
  });

  test('is, in NodeLocal DNSCache, the zone that is forwarded to the same server as reverse lookups', () => {
    const own = NODE_LOCAL.replace('cluster.local', 'corp.test');
    const stub = 'example.org:53 {\n forward . 192.0.2.1\n}\n';
    expect([
      nodeCacheDomains(parse(NODE_LOCAL)),
      nodeCacheDomains(parse(own)),
      nodeCacheDomains(parse(stub + own)),
      likelyDomains(parse(own)),
    ]).toEqual([['cluster.local'], ['corp.test'], ['corp.test'], ['corp.test']]);
    expect(nodeCacheDomains(parse(corefile('kubeadm to 1.31', 'cache 30')))).toEqual([]);
  });

  test('must match the domain of the Services in NodeLocal DNSCache, which would otherwise send their names to external DNS servers', () => {
    const refused = (text: string) =>
      nodeCacheRefusals(parse(text), [REDIS], 'Corefile').map(({ code, fix }) => `${code}: ${fix.slice(0, 36)}`);
    expect([refused(NODE_LOCAL.replace('cluster.local', 'corp.test')), refused(NODE_LOCAL)]).toEqual([
      ['cluster-domain: declare the cluster domain corp.test'],
      [],
    ]);
  });

  test('is not taken from a server block of NodeLocal DNSCache that forwards nothing', () => {
    const text = 'probe.example:53 {\n whoami\n}\n.:53 {\n cache 30\n forward . 192.0.2.10 {\n  force_tcp\n }\n}\n';
    expect(nodeCacheRefusals(parse(text), [REDIS], 'Corefile')).toEqual([]);
  });

  test('is not guessed from a forwarded zone if the Corefile of CoreDNS is passed as that of NodeLocal DNSCache: the input is rejected', () => {
    const own = `corp.test:53 {\n forward . 192.0.2.1 {\n  force_tcp\n }\n}\n${corefile('kubeadm to 1.31', 'cache 30')}`;
    expect(nodeCacheRefusals(parse(own), [REDIS], 'Corefile').map(({ code }) => code)).toEqual(['no-node-cache']);
  });
});

describe('Service names in the DNS advice', () => {
  test('must be written as <service>.<namespace>', () => {
    expect(readService(' redis.prod ', 'cluster.local')).toEqual(REDIS);
    for (const wrong of ['redis', 'redis.prod.svc', 'Redis.prod', 'redis.', '.prod', 'redis.pr_od', '9redis.prod']) {
      expect(readService(wrong, 'cluster.local')).toBeUndefined();
    }
  });

  test('are rejected if they are not valid in DNS', () => {
    expect(isService(REDIS)).toBe(true);
    expect(isService({ ...REDIS, domain: 'cluster.local.' })).toBe(false);
    expect(isService({ ...REDIS, service: 'x'.repeat(64) })).toBe(false);
    expect(isService({})).toBe(false);
  });

  test('become sorted, unique DNS zones: one per Service, per namespace or for the cluster, depending on the scope option', () => {
    expect(zonesOf([REDIS, ETCD, REDIS], 'service')).toEqual([
      'etcd.prod.svc.cluster.local',
      'redis.prod.svc.cluster.local',
    ]);
    expect(zonesOf([REDIS, ETCD], 'namespace')).toEqual(['prod.svc.cluster.local']);
    expect(zonesOf([REDIS, { ...ETCD, namespace: 'x' }], 'cluster')).toEqual(['cluster.local']);
  });

  test('are turned into the DNS name of pod 0 when the advice needs a sample pod name', () =>
    expect(memberName(REDIS)).toBe('redis-0.redis.prod.svc.cluster.local'));

  test('can be read from a file with comments, blank lines and CRLF line endings', () => {
    expect(serviceLines('# ours\r\nredis.prod # cache\r\n\n  etcd.prod\n')).toEqual([
      { text: 'redis.prod', line: 2 },
      { text: 'etcd.prod', line: 4 },
    ]);
  });

  test("are expanded to the name that a client's DNS search list tries first, such as redis-0.redis.prod.prod.svc.cluster.local", () =>
    expect(searchedName(REDIS)).toBe('redis-0.redis.prod.prod.svc.cluster.local'));
});

describe('writing a Corefile as YAML', () => {
  const config = (text: string) => ({ kind: 'ConfigMap', data: { Corefile: text, other: 'x: y' } });
  const back = (text: string) => yamlParse(yamlText(config(text)));

  test('uses a block literal for an ordinary Corefile', () => {
    const [, first, second] = yamlText({ Corefile: kubeadm('cache 30') }).split('\n');
    expect(yamlText({ Corefile: kubeadm('cache 30') }).startsWith('Corefile: |\n')).toBe(true);
    expect([first, second]).toEqual(['  .:53 {', '      errors']);
  });

  test.each<[string, string]>([
    ['no final newline', '. {\n}'],
    ['several final newlines', '. {\n}\n\n\n'],
    ['a long line', `. {\n ${'x '.repeat(500)}y\n}\n`],
    ['non-ASCII letters', '# é 中\n. {\n}\n'],
    ['a tab at the start of a later line', '. {\n\tcache\n}\n'],
    ['an indented first line', '    . {\n    }'],
    ['a leading newline', '\n  . {\n}\n'],
  ])('uses a block literal for text with %s', (_, text) => {
    expect(yamlText({ text })).toMatch(/^text: \|2?[-+]?\n/);
    expect(yamlParse(yamlText({ text }))).toEqual({ text });
  });

  test.each<[string, string]>([
    ['trailing spaces', '. {\n cache 30 \n}\n'],
    ['a tab at the start of the first line', '\t. {\n}\n'],
    ['CRLF', '. {\r\n cache\r\n}\r\n'],
    ['a lone CR', '. {\r}\n'],
    ['a BOM', '\ufeff. {\n}\n'],
    ['a line separator', '. {\n "\u2028"\n}\n'],
    ['a next-line character', '. {\u0085}\n'],
    ['a bell character', '. {\n "\u0007"\n}\n'],
    ['nothing but newlines', '\n\n'],
  ])('uses a quoted string on one line for text with %s', (_, text) => {
    expect(yamlText({ text })).toMatch(/^text: ".*"\n$/);
    expect(yamlParse(yamlText({ text }))).toEqual({ text });
  });

  test('preserves any Corefile byte for byte when the YAML is parsed again', async () => {
    await fc.assert(
      fc.property(fc.oneof(corefiles, soup, fc.string({ unit: 'binary' })), (text) => {
        expect(back(text)).toEqual(config(text));
      }),
      { numRuns: sampleSize(1000) },
    );
  });

  test('gives the same YAML when the result is parsed and written again', async () => {
    await fc.assert(
      fc.property(corefiles, (text) => {
        expect(yamlText(back(text))).toBe(yamlText(config(text)));
      }),
    );
  });

  test.each([
    'yes',
    'Yes',
    'YES',
    'no',
    'No',
    'NO',
    'on',
    'On',
    'ON',
    'off',
    'Off',
    'OFF',
    'y',
    'Y',
    'n',
    'N',
    'true',
    'False',
    'null',
    'Null',
    '~',
    '',
    '1_000',
    '12:30:45',
    '1:2',
    '190:20:30.15',
    '017',
    '0o17',
    '0O1_7',
    '0b1',
    '0B1',
    '0x1F',
    '0X1f',
    '1e3',
    '1.5',
    '+12',
    '.inf',
    '.NaN',
    '2001-01-01',
    '2001-12-14t21:59:43.10-05:00',
    '=',
    '<<',
  ])('quotes %j as a key and as a value, so that YAML 1.1 and 1.2 both read it as a string', (word) => {
    const object = { labels: { [word]: word }, list: [word] };
    const printed = yamlText(object);
    expect(printed.match(/"/g)).toHaveLength(6);
    for (const version of ['1.1', '1.2'] as const) expect(yamlParse(printed, { version })).toEqual(object);
  });

  test('quotes the labels and data of a ConfigMap that YAML 1.1 would read as booleans or numbers', () => {
    const printed = configMap({
      name: 'coredns',
      namespace: 'kube-system',
      text: 'on',
      current: {
        corefile: '',
        immutable: false,
        otherData: { y: 'n', hosts: '12:30:45' },
        metadata: { name: 'coredns', namespace: 'kube-system', labels: { managed: 'yes' } },
      },
    }).text;
    expect(printed.split('\n').filter((line) => /"/.test(line))).toEqual([
      '    managed: "yes"',
      '  Corefile: "on"',
      '  "y": "n"',
      '  hosts: "12:30:45"',
    ]);
  });
});
