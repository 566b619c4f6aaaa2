import * as fc from 'fast-check';
import { adviceFor, codes, DEFAULTS, NODE_LOCAL, text, ZONE } from './situations';
import { Situation } from '../../../src/dns/advice/advice';
import { bundledCoreDns } from '../../../src/dns/advice/bundled-coredns';
import { formatsOf } from '../../../src/dns/advice/deliver';
import { helmValues, lostComments } from '../../../src/dns/advice/helm-servers';
import { HelmValues, renderHelmServers } from '../../../src/dns/advice/helm-template';
import { knownVersion, readings } from '../../../src/dns/advice/known-version';
import { isNodeCacheImage, nodeCacheName, nodeCacheVersion } from '../../../src/dns/advice/node-cache-image';
import { lostOptions, lostPlugins, serverBlock, serverBlockRefusals } from '../../../src/dns/advice/own-server-block';
import { platformOf, PLATFORMS } from '../../../src/dns/advice/platforms';
import { atLeast, coreDnsVersion, kubernetesMinor, versionText } from '../../../src/dns/advice/version';
import { Directive } from '../../../src/model/corefile/cst';
import { parse } from '../../../src/model/corefile/parse';
import { corefiles } from '../../model/corefile/arbitraries';
import { corefile, kubeadm } from '../../model/corefile/corefiles';

describe('the CoreDNS version that is bundled with a Kubernetes version', () => {
  test.each<[number, unknown]>([
    [8, undefined],
    [10, [1, 0, 6]],
    [13, [1, 2, 6]],
    [15, [1, 3, 1]],
    [18, [1, 6, 7]],
    [19, [1, 7, 0]],
    [22, [1, 8, 4]],
    [26, [1, 9, 3]],
    [27, [1, 10, 1]],
    [28, [1, 10, 1]],
    [29, [1, 11, 1]],
    [32, [1, 11, 3]],
    [36, [1, 14, 2]],
    [37, [1, 14, 6]],
    [38, [1, 15, 0]],
    [40, [1, 15, 0]],
  ])('kubeadm 1.%i comes with CoreDNS %j or later', (minor, version) =>
    expect(bundledCoreDns('kubeadm', minor)).toEqual(version),
  );

  test.each<[number, unknown]>([
    [24, undefined],
    [26, [1, 9, 3]],
    [27, [1, 10, 1]],
    [33, [1, 10, 1]],
  ])('EKS 1.%i comes with CoreDNS %j or later', (minor, version) =>
    expect(bundledCoreDns('eks', minor)).toEqual(version),
  );
});

describe('the DNS advice for Gardener', () => {
  /** The end of the text of Gardener's node cache: pkg/component/networking/nodelocaldns/resources.go. */
  const OWN_CACHE = `${NODE_LOCAL}import generated-config/custom-server-block.server\n`;
  const outcome = (more: Partial<Situation>) => {
    const advice = adviceFor('gardener', { gardenerVersion: undefined, ...more });
    return [advice.kind, codes(advice).join()];
  };

  /** The tags of gardener/gardener whose node cache imports the server blocks as they are. */
  test.each(['1.131.0', 'v1.132.0', '1.133', '1.140.2', '1.144.6'])(
    'is refused on Gardener %s, where NodeLocal DNSCache would not start with the added server block',
    (gardenerVersion) => {
      expect(outcome({ gardenerVersion })).toEqual(['refused', 'node-cache-copies']);
      expect(outcome({ gardenerVersion, withoutNodeLocal: true })).toEqual(['own-server-block', '']);
    },
  );

  test.each(['1.130.5', '1.131.1', '1.145.0', 'v1.149.3'])('adds a server block on Gardener %s', (gardenerVersion) => {
    expect(outcome({ gardenerVersion })).toEqual(['own-server-block', '']);
  });

  test('is refused if the Gardener version is unknown, unless there is no NodeLocal DNSCache', () => {
    expect(outcome({})).toEqual(['refused', 'node-cache-copies']);
    expect(outcome({ withoutNodeLocal: true })).toEqual(['own-server-block', '']);
  });

  test('is refused if the NodeLocal DNSCache Corefile imports the custom server blocks, unless the Gardener version makes that safe', () => {
    const nodeLocal = text(OWN_CACHE);
    expect(outcome({ nodeLocal })).toEqual(['refused', 'node-cache-copies']);
    const advice = adviceFor('gardener', { nodeLocal, gardenerVersion: '1.145.1' });
    expect([advice.kind, advice.nodeLocalEdit]).toEqual(['own-server-block', undefined]);
    expect(advice.after!.services).toMatchObject([{ negative: { seconds: 0 }, positive: { seconds: 0 } }]);
  });

  test('says that NodeLocal DNSCache still delays lookups from Gardener 1.157, unless the cluster has none', () => {
    const advice = (more: Partial<Situation>) => adviceFor('gardener', { gardenerVersion: '1.157.0', ...more });
    const saysSo = (more: Partial<Situation>) =>
      advice(more).costs.some((cost) => cost.includes('still caches these names'));
    const nodeLocal = text(OWN_CACHE);
    expect(advice({ nodeLocal }).after!.services).toMatchObject([
      { negative: { seconds: 5 }, positive: { seconds: 5 } },
    ]);
    expect([{ nodeLocal }, {}, { withoutNodeLocal: true }, { gardenerVersion: '1.156.1' }].map(saysSo)).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  test('is refused if the Gardener version cannot be parsed, or is given for another platform', () => {
    expect(codes(adviceFor('gardener', { gardenerVersion: 'new' }))).toEqual(['gardener-version']);
    expect(codes(adviceFor('kubeadm', { gardenerVersion: '1.145' }))).toEqual(['gardener-version']);
  });
});

describe('converting a Corefile to the values of the CoreDNS Helm chart', () => {
  const said = (text: string, domain?: string) =>
    helmValues(text, domain === undefined ? {} : { domain }) as HelmValues;
  const words = (text: string) => {
    const { blocks, imports, errors } = parse(text);
    const full = ({ tokens }: Directive) =>
      tokens
        .map((token) => token.text)
        .join(' ')
        .replace(' { }', '');
    return [
      blocks.map(({ keys, directives, imports: own }) => [
        keys.map((key) => key.text),
        directives.map(full),
        own.map(({ pattern }) => pattern.text),
      ]),
      imports.map(({ pattern }) => pattern.text),
      errors,
    ];
  };

  test('keeps the zones, the port, and each plugin with its arguments and options', () => {
    expect(said(kubeadm('cache 30 {\n       disable denial a.test\n    }')).servers).toEqual([
      {
        zones: [{ zone: '.', use_tcp: true }],
        port: 53,
        plugins: [
          { name: 'errors' },
          { name: 'health', configBlock: 'lameduck 5s' },
          { name: 'ready' },
          {
            name: 'kubernetes',
            parameters: 'cluster.local in-addr.arpa ip6.arpa',
            configBlock: 'pods insecure\nfallthrough in-addr.arpa ip6.arpa\nttl 30',
          },
          { name: 'prometheus', parameters: ':9153' },
          { name: 'forward', parameters: '. /etc/resolv.conf', configBlock: 'max_concurrent 1000' },
          { name: 'cache', parameters: '30', configBlock: 'disable denial a.test' },
          { name: 'loop' },
          { name: 'reload' },
          { name: 'loadbalance' },
        ],
      },
    ]);
  });

  test('keeps several zones, their schemes and ports, and imports', () => {
    const text = 'import x/*.server\ndns://a.test:5300, b.test:53 {\n import x/*.override\n log\n}\n';
    expect(said(text)).toEqual({
      extraConfig: { import: { parameters: 'x/*.server' } },
      servers: [
        {
          zones: [
            { zone: 'a.test:5300', scheme: 'dns://' },
            { zone: 'b.test', use_tcp: true },
          ],
          port: 53,
          plugins: [{ name: 'import', parameters: 'x/*.override' }, { name: 'log' }],
        },
      ],
    });
    expect(renderHelmServers(said(text), {})).toBe(
      'import x/*.server\ndns://a.test:5300 b.test:53 {\n    import  x/*.override\n    log \n}\n',
    );
  });

  test('leaves out the cluster domain for RKE2, whose chart adds it to the kubernetes plugin', () => {
    const rke2 = (kubernetes: string) => said(`.:53 {\n ${kubernetes}\n}\n`, 'cluster.local').servers[0].plugins[0];
    expect(rke2('kubernetes cluster.local cluster.local in-addr.arpa')).toEqual({
      name: 'kubernetes',
      parameters: 'cluster.local in-addr.arpa',
    });
    expect(rke2('kubernetes cluster.local in-addr.arpa')).toEqual({ name: 'kubernetes', parameters: 'in-addr.arpa' });
    expect(rke2('kubernetes cluster.local')).toEqual({ name: 'kubernetes', parameters: 'cluster.local' });
    const text = corefile('RKE2', 'cache   30');
    expect(words(renderHelmServers(said(text, 'cluster.local'), { domain: 'cluster.local' }))).toEqual(words(text));
  });

  test('keeps the comments inside the options of a plugin, and lists the other comments as lost', () => {
    const text = '# top\n.:53 {\n log # why\n cache 30 { # brace\n  # inside\n  keepttl # end\n }\n}\n';
    expect(said(text).servers[0].plugins[1].configBlock).toBe('# brace\n # inside\n keepttl # end');
    expect(lostComments(text, said(text))).toEqual(['# top', '# why']);
  });

  test.each<[string, string, string]>([
    ['a server block without a port', '. {\n whoami\n}\n', 'the chart cannot express the key . without a port'],
    ['a snippet', '(a) {\n whoami\n}\n.:53 {\n import a\n}\n', 'the chart does not support snippets such as (a)'],
    ['two imports', 'import a/*.x\nimport b/*.x\n.:53 {\n whoami\n}\n', 'the chart supports only one import'],
    ['a quoted string that spans several lines', '.:53 {\n log "a\nb"\n}\n', 'a quoted string spans several lines'],
    ['a zone that contains a space', '"a b:53" {\n whoami\n}\n', 'they would render a different Corefile'],
    [
      'a Corefile that CoreDNS itself rejects',
      '.:53 {\n whoami\n}\nimport x {\n whoami\n}\n',
      'Import takes only one argument',
    ],
  ])('fails for %s', (_, text, message) => {
    expect(helmValues(text)).toMatchObject({
      code: 'helm-values',
      where: expect.stringMatching(/^Corefile/),
      message: expect.stringContaining(message),
      fix: expect.any(String),
    });
  });

  test('either fails or gives values that render to the same tokens, for any Corefile', async () => {
    let values = 0;
    await fc.assert(
      fc.property(corefiles, fc.constantFrom(undefined, 'cluster.local'), (text, domain) => {
        const ported = text.replace(/^(\S*(?:, \S+)?) \{/gm, (line, key: string) =>
          key.includes(':53') ? line : `${key}:53 {`,
        );
        const found = helmValues(ported, { domain });
        if ('code' in found) return;
        values++;
        const once = (given: unknown) =>
          JSON.parse(
            JSON.stringify(given).replaceAll('kubernetes cluster.local cluster.local', 'kubernetes cluster.local'),
          );
        expect(once(words(renderHelmServers(found, { domain })))).toEqual(words(ported));
      }),
      { numRuns: 500 },
    );
    expect(values).toBeGreaterThan(100);
  });
});

describe('rendering a Corefile from the values of the CoreDNS Helm chart', () => {
  const servers = [
    {
      zones: [{ zone: 'a.test' }, { zone: 'b.test', scheme: 'dns://' }],
      port: 53,
      plugins: [
        { name: 'kubernetes', parameters: 'in-addr.arpa', configBlock: 'ttl 30\npods insecure' },
        { name: 'loop' },
      ],
    },
  ];

  test('writes the port after the last zone, and indents each line of options', () => {
    expect(renderHelmServers({ servers }, {})).toBe(
      'a.test dns://b.test:53 {\n    kubernetes  in-addr.arpa {\n            ttl 30\n            pods insecure\n        }\n    loop \n}\n',
    );
  });

  test('puts the cluster domain before the arguments of the kubernetes plugin for RKE2', () => {
    expect(renderHelmServers({ servers }, { domain: 'cluster.local' })).toContain(
      'kubernetes   cluster.local  in-addr.arpa {',
    );
  });

  test('writes extraConfig at the top level, outside the server blocks', () => {
    expect(renderHelmServers({ extraConfig: { import: { parameters: 'x/*.server' } }, servers: [] }, {})).toBe(
      'import x/*.server\n',
    );
  });
});

describe('determining the CoreDNS version', () => {
  test('prefers an explicit CoreDNS version to the one that is bundled with the Kubernetes version', () => {
    const given = { platform: platformOf('kubeadm')!, kubernetesVersion: '1.29' };
    expect(knownVersion({ ...given, coreDnsVersion: '1.9.3' })?.version).toEqual([1, 9, 3]);
    expect(knownVersion(given)).toEqual({
      version: [1, 11, 1],
      name: 'CoreDNS 1.11.1',
      from: 'CoreDNS 1.11.1 or later, which comes with Kubernetes 1.29 on this platform,',
    });
    expect(knownVersion({ ...given, platform: platformOf('kops')! })).toBeUndefined();
  });

  test('uses the CoreDNS version that is built into the NodeLocal DNSCache image for its Corefile', () => {
    expect(knownVersion({ platform: platformOf('node-local-dns')!, coreDnsVersion: '1.22.13' })).toMatchObject({
      version: [1, 7, 0],
      name: expect.stringContaining('1.22.13'),
    });
    expect(readings({ coreDnsVersion: '1.11.1', nodeLocalCoreDnsVersion: '1.22.13' }, 'a.test')).toEqual({
      coreDns: { version: [1, 11, 1], domain: 'a.test' },
      nodeLocal: { version: [1, 7, 0], domain: 'a.test' },
    });
    expect(readings({}, undefined)).toEqual({ coreDns: {}, nodeLocal: {} });
  });
});

describe('NodeLocal DNSCache image tags', () => {
  /** go.mod of kubernetes/dns at each tag. */
  test.each<[string, string]>([
    ['1.16.0', '1.7.0'],
    ['1.20.0', '1.8.3'],
    ['1.21.0', '1.7.0'],
    ['1.21.4', '1.7.0'],
    ['1.22.13', '1.7.0'],
    ['1.22.14', '1.10.0'],
    ['1.22.28', '1.10.0'],
    ['1.23.1', '1.10.0'],
    ['1.24.0', '1.11.3'],
    ['1.26.4', '1.11.3'],
    ['1.26.5', '1.12.2'],
    ['1.26.7', '1.13.1'],
    ['1.27.0', '1.13.1'],
    ['registry.k8s.io/dns/k8s-dns-node-cache:1.22.13', '1.7.0'],
    ['host:5000/dns/k8s-dns-node-cache:1.15.13@sha256:0a1b', '1.6.7'],
    ['rancher/hardened-dns-node-cache:1.26.4-build20250814', '1.11.3'],
    ['k8s-dns-node-cache:1.15.0', '1.2.6'],
  ])('the image %s contains CoreDNS %s', (tag, version) => {
    expect(nodeCacheVersion(tag)?.version.join('.')).toBe(version);
    expect(nodeCacheVersion(tag)?.tag).toBeDefined();
  });

  test('a CoreDNS version that is given in place of a tag is used unchanged, and the tag "latest" yields no CoreDNS version', () => {
    expect(['1.7.0', '1.11.1', '1.15.0'].map((version) => nodeCacheVersion(version))).toEqual([
      { version: [1, 7, 0] },
      { version: [1, 11, 1] },
      { version: [1, 15, 0] },
    ]);
    expect(nodeCacheVersion('latest')).toBeUndefined();
    expect([nodeCacheName({ version: [1, 7, 0] }), nodeCacheName({ version: [1, 7, 0], tag: '1.22.13' })]).toEqual([
      'CoreDNS 1.7.0',
      'CoreDNS 1.7.0, which NodeLocal DNSCache 1.22.13 contains,',
    ]);
  });

  test.each<[string, boolean]>([
    ['1.22.13', true],
    ['1.26.7', true],
    ['registry.k8s.io/dns/k8s-dns-node-cache:1.15.0', true],
    ['1.15.0', false],
    ['1.17.0', false],
    ['registry.k8s.io/coredns/coredns:v1.22.0', false],
    ['latest', false],
  ])('%s, given as a CoreDNS version, is recognized as a NodeLocal DNSCache image: %s', (text, is) =>
    expect(isNodeCacheImage(text)).toBe(is),
  );
});

describe('the separate CoreDNS server block that is generated for chosen Services', () => {
  const AKS = parse(DEFAULTS.aks!);
  const DOMAINS = ['cluster.local'];
  const on = (id: string) => platformOf(id)!;

  test('serves the zone of each Service, on the port of the main server block', () => {
    expect(serverBlock([ZONE, 'etcd.prod.svc.cluster.local'], ['cluster.local'], AKS, on('gardener')))
      .toBe(`${ZONE}:53 etcd.prod.svc.cluster.local:53 {
    errors
    ready
    prometheus :9153
    kubernetes cluster.local {
        ttl 5
    }
    loadbalance
}
`);
  });

  test('uses the port of the platform if no Corefile is given, and copies the bind plugin of the main server block', () => {
    expect(serverBlock([ZONE], ['cluster.local'], undefined, on('gardener')).split('\n')[0]).toBe(`${ZONE}:8053 {`);
    expect(serverBlock([ZONE], ['cluster.local'], parse('. {\n bind 10.0.0.1 eth0\n}'), on('aks'))).toContain(
      '\n    bind 10.0.0.1 eth0\n',
    );
  });

  test.each<[string, string | undefined, string[]]>([
    ['has the default ready and prometheus plugins if no Corefile is given', undefined, ['ready', 'prometheus :9153']],
    ['has no ready or prometheus plugin if the main server block has none', '. {\n kubernetes\n}', []],
    [
      'copies the ready and prometheus plugins with their addresses and options',
      '. {\n prometheus {$POD_IP}:9253\n ready :8282 {\n  monitor continuously\n }\n}',
      ['prometheus {$POD_IP}:9253', 'ready :8282 {', '    monitor continuously', '}'],
    ],
  ])('%s', (_, text, lines) => {
    const block = serverBlock([ZONE], ['cluster.local'], text === undefined ? undefined : parse(text), on('aks')).split(
      '\n',
    );
    expect(block.slice(2, block.indexOf('    kubernetes cluster.local {'))).toEqual(lines.map((line) => `    ${line}`));
  });

  test('copies the connection and filter options of the kubernetes plugin, and lists the options that it does not copy', () => {
    const kubernetes = (...options: string[]) => parse(DEFAULTS.aks!.replace('ttl 30', options.join('\n')));
    const options = [
      'endpoint https://10.0.0.1:6443',
      'tls cert "a key" ca # files',
      'kubeconfig /etc/kube admin',
      'namespaces prod test',
      'labels app in (a, b)',
      'namespace_labels team=a',
      'endpoint_pod_names',
      'ignore empty_service',
      'apiserver_qps 5',
    ];
    expect(
      serverBlock([ZONE], ['cluster.local'], kubernetes(...options, 'ttl 60'), on('aks'))
        .split('\n')
        .slice(4, 15),
    ).toEqual([
      '    kubernetes cluster.local {',
      '        endpoint https://10.0.0.1:6443',
      '        tls cert "a key" ca',
      '        kubeconfig /etc/kube admin',
      '        namespaces prod test',
      '        labels app in (a, b)',
      '        namespace_labels team=a',
      '        endpoint_pod_names',
      '        ignore empty_service',
      '        apiserver_qps 5',
      '        ttl 5',
    ]);
    expect(lostOptions(kubernetes(...options), [ZONE])).toEqual([]);
    expect(lostOptions(kubernetes('noendpoints', 'multicluster clusterset.local'), [ZONE])).toEqual([
      'noendpoints',
      'multicluster',
    ]);
    expect([lostOptions(undefined, [ZONE]), lostOptions(parse('. {\n kubernetes\n}'), [ZONE])]).toEqual([[], []]);
  });

  test('lists the extra plugins of the main server block that no longer apply to its zones', () => {
    expect(
      lostPlugins(parse('. {\n errors\n hosts\n rewrite a\n rewrite b\n cache\n log\n}'), [ZONE], DOMAINS),
    ).toEqual(['hosts', 'rewrite', 'log']);
    expect(lostPlugins(undefined, [ZONE], DOMAINS)).toEqual([]);
  });

  const NODE_HOSTS = ['hosts /etc/coredns/NodeHosts . {', '    ttl 60', '    reload 15s', '    fallthrough', '}'];

  test.each<[string, string, string | undefined, string[]]>([
    ['the hosts of k3s', 'k3s', DEFAULTS.k3s, NODE_HOSTS],
    ['the hosts of k3s without its Corefile', 'k3s', undefined, NODE_HOSTS],
    [
      'hosts without arguments',
      'aks',
      '. {\n hosts {\n fallthrough\n }\n}',
      ['hosts /etc/hosts . {', '    fallthrough', '}'],
    ],
    ['hosts with zones', 'aks', '. {\n hosts file a.test\n}', ['hosts file a.test']],
    [
      'each rewrite',
      'gardener',
      '. {\n rewrite stop {\n name regex (.*)\\.a {1}\n }\n rewrite name b c\n}',
      ['rewrite stop {', '    name regex (.*)\\.a {1}', '}', 'rewrite name b c'],
    ],
    [
      'the rewrite of Gardener without its Corefile',
      'gardener',
      undefined,
      ['rewrite stop name suffix .svc.cluster.local.svc.cluster.local .svc.cluster.local answer auto'],
    ],
    ['nothing on AKS', 'aks', undefined, []],
  ])('repeats %s only if it answers for all Services', (_, id, corefile, lines) => {
    const file = corefile === undefined ? undefined : parse(corefile);
    const answering = (zone: string): string[] => {
      const block = serverBlock([zone], DOMAINS, file, on(id)).split('\n');
      const plugins = block.slice(2, block.indexOf('    kubernetes cluster.local {')).map((line) => line.slice(4));
      return plugins.filter((line) => !/^(ready|prometheus)/.test(line));
    };
    expect([answering('svc.cluster.local'), answering('cluster.local'), answering(ZONE)]).toEqual([lines, lines, []]);
    expect(lostPlugins(file, ['svc.cluster.local'], DOMAINS)).toEqual([]);
  });

  test('is refused if the Corefile imports no server blocks or already has one for the zone', () => {
    const codes = (text: string) => serverBlockRefusals(parse(text), [ZONE]).map(({ code }) => code);
    expect(serverBlockRefusals(AKS, [ZONE])).toEqual([]);
    expect(codes('. {\n import custom/*.server\n}')).toEqual(['no-server-import']);
    expect(codes(`${ZONE} {\n whoami\n}\n`)).toEqual(['no-server-import', 'zone-already-served']);
  });
});

describe('the list of DNS platforms', () => {
  test('contains exactly the expected platforms, each with its way of applying a change', () => {
    expect(PLATFORMS.map(({ id, delivery }) => `${id}: ${delivery}`)).toEqual([
      'kubeadm: config-map',
      'kind: config-map',
      'minikube: config-map',
      'talos: config-map',
      'self-managed: config-map',
      'node-local-dns: config-map',
      'eks: eks-add-on',
      'rke2: helm-chart-config',
      'helm: helm-values',
      'kops: kops-cluster',
      'k0s: k0s-config',
      'kubespray: kubespray-variable',
      'openshift: dns-operator',
      'aks: own-server-block',
      'k3s: own-server-block',
      'doks: own-server-block',
      'gardener: own-server-block',
      'gke-kube-dns: no-corefile',
      'gke-cloud-dns: no-setting',
      'eks-auto: config-map',
    ]);
  });

  test('gives each platform a unique id, a title, a reason and a source', () => {
    expect(new Set(PLATFORMS.map(({ id }) => id)).size).toBe(PLATFORMS.length);
    expect(PLATFORMS.filter(({ because, source, title }) => because === '' || source === '' || title === '')).toEqual(
      [],
    );
    expect(platformOf('gardener')?.port).toBe(8053);
    expect(platformOf('nowhere')).toBeUndefined();
  });

  test('has an output format for every platform except GKE with Cloud DNS', () => {
    expect(PLATFORMS.filter(({ delivery }) => formatsOf(delivery).length === 0).map(({ id }) => id)).toEqual([
      'gke-cloud-dns',
    ]);
  });
});

describe('parsing versions', () => {
  test.each<[string, unknown]>([
    ['1.11.3', [1, 11, 3]],
    ['v1.11.1-eksbuild.4', [1, 11, 1]],
    ['1.9', [1, 9, 0]],
    [' 1.9.4 ', [1, 9, 4]],
    ['registry.k8s.io/coredns/coredns:v1.11.1', [1, 11, 1]],
    ['host:5000/eks/coredns:v1.10.1-eksbuild.4', [1, 10, 1]],
    ['coredns:1.9.3@sha256:ab', [1, 9, 3]],
    ['v1.9.3.10-7dfca203-aliyun', [1, 9, 3]],
    ['v1.10.1_vmware.13', [1, 10, 1]],
    ['host:5000/coredns', undefined],
    ['coredns:latest', undefined],
    ['coredns@sha256:0a1b', undefined],
    ['1', undefined],
    ['latest', undefined],
    ['', undefined],
    ['1.9.x', undefined],
  ])('reads %j as the CoreDNS version %j', (given, version) => expect(coreDnsVersion(given)).toEqual(version));

  test.each<[string, unknown]>([
    ['1.29', 29],
    ['v1.29.4', 29],
    ['1.28.5-eks-1', 28],
    ['v1.31.2+k3s1', 31],
    ['2.1', undefined],
    ['29', undefined],
    ['1.29.x', undefined],
  ])('reads %j as the Kubernetes minor version %j', (given, minor) => expect(kubernetesMinor(given)).toBe(minor));

  test('lets versions be compared numerically, so that 1.10.0 is later than 1.9.4', () => {
    const later = (a: string, b: string) => atLeast(coreDnsVersion(a)!, coreDnsVersion(b)!);
    expect([
      later('1.9.4', '1.9.4'),
      later('1.10.0', '1.9.4'),
      later('2.0.0', '1.9.4'),
      later('1.9.3', '1.9.4'),
      later('1.8.9', '1.9.4'),
    ]).toEqual([true, true, true, false, false]);
    expect(versionText([1, 9, 4])).toBe('1.9.4');
  });
});
