import { adviceFor, codes, DEFAULTS, ETCD, FIXED_CACHE, NODE_LOCAL, REDIS, situation, text, ZONE } from './situations';
import { Advice, Situation } from '../../../src/dns/advice/advice';
import {
  autopathNotes,
  bundleNotes,
  configMapNotes,
  domainNotes,
  foreignNotes,
  nodeCacheNotes,
  probeNotes,
  templateNotes,
} from '../../../src/dns/advice/notes';
import { platformOf } from '../../../src/dns/advice/platforms';
import { nodeLocalRemedy, remedy } from '../../../src/dns/advice/remedy';
import { UncachedScope } from '../../../src/dns/advice/service-name';
import { parse } from '../../../src/model/corefile/parse';
import { corefile, kubeadm } from '../../model/corefile/corefiles';

describe('the advice on changing the DNS cache of a cluster', () => {
  const waits = (advice: Advice) =>
    [advice.before, advice.after].map((explanation) =>
      explanation?.services.map(({ negative, positive }) => `${negative.seconds} ${positive.seconds}`).join(),
    );

  /** Seconds for a peer looked up too early and for the address of a restarted member, before and after. */
  test.each<[string, Partial<Situation>, Advice['kind'], string | undefined, string | undefined]>([
    ['kubeadm', { kubernetesVersion: '1.31' }, 'edit', '30 30', '0 0'],
    ['kubeadm', { kubernetesVersion: '1.26' }, 'edit', '30 30', '1 30'],
    ['kubeadm', { kubernetesVersion: '1.31', aboutToUpgrade: true }, 'edit', '30 30', '1 30'],
    ['kubeadm', { kubernetesVersion: '1.31', denialOnly: true }, 'edit', '30 30', '0 30'],
    ['kubeadm', { kubernetesVersion: '1.32', current: text(kubeadm(FIXED_CACHE)) }, 'nothing', '0 0', '0 0'],
    ['kubeadm', { kubernetesVersion: '1.36' }, 'edit', '30 30', '0 0'],
    [
      'kubeadm',
      { kubernetesVersion: '1.32', aboutToUpgrade: true, current: text(kubeadm(FIXED_CACHE)) },
      'nothing',
      '0 0',
      '0 0',
    ],
    ['kind', { kubernetesVersion: '1.34', current: text(kubeadm(FIXED_CACHE)) }, 'nothing', '0 0', '0 0'],
    ['kind', { kubernetesVersion: '1.29' }, 'edit', '30 30', '0 0'],
    ['minikube', { kubernetesVersion: '1.30' }, 'edit', '30 30', '0 0'],
    ['talos', {}, 'nothing', '0 0', '0 0'],
    ['self-managed', { coreDnsVersion: '1.12.0' }, 'edit', '5 5', '0 0'],
    ['node-local-dns', { nodeLocalCoreDnsVersion: '1.11.1', coreDnsVersion: '1.11.1' }, 'edit', '5 30', '0 0'],
    ['eks', { kubernetesVersion: '1.30' }, 'edit', '5 5', '0 0'],
    ['eks', { kubernetesVersion: '1.26' }, 'edit', '5 5', '1 5'],
    ['rke2', { coreDnsVersion: '1.10.1' }, 'edit', '30 30', '0 0'],
    ['helm', { coreDnsVersion: '1.11.3' }, 'edit', '30 30', '0 0'],
    ['kops', { coreDnsVersion: '1.11.3' }, 'edit', '30 30', '0 0'],
    // Its node cache, on by default, is counted.
    ['kubespray', { coreDnsVersion: '1.11.3' }, 'edit', '10 10', '5 5'],
    ['kubespray', { coreDnsVersion: '1.11.3', withoutNodeLocal: true }, 'edit', '5 5', '0 0'],
    [
      'kubespray',
      { coreDnsVersion: '1.11.3', nodeLocal: text(NODE_LOCAL), nodeLocalCoreDnsVersion: '1.25.0' },
      'edit',
      '10 10',
      '0 0',
    ],
    [
      'kubespray',
      { kubernetesVersion: '1.30', coreDnsVersion: '1.11.3', aboutToUpgrade: true, withoutNodeLocal: true },
      'edit',
      '5 5',
      '1 5',
    ],
    ['openshift', {}, 'operator-field', '5 5', '1 5'],
    ['openshift', { current: undefined }, 'operator-field', undefined, undefined],
    [
      'openshift',
      { current: text(corefile('OpenShift', 'cache 900 {\n        denial 9984 1\n    }')) },
      'nothing',
      '1 5',
      '1 5',
    ],
    ['aks', {}, 'own-server-block', '30 30', '0 0'],
    ['k3s', {}, 'own-server-block', '5 5', '0 0'],
    ['doks', {}, 'own-server-block', '5 5', '0 0'],
    ['gardener', {}, 'own-server-block', '30 30', '0 0'],
    ['aks', { current: undefined }, 'own-server-block', undefined, '0 0'],
    ['aks', { current: text(corefile('AKS', FIXED_CACHE)) }, 'nothing', '0 0', '0 0'],
    ['gke-kube-dns', {}, 'nothing', undefined, undefined],
    ['gke-cloud-dns', {}, 'refused', undefined, undefined],
    ['eks-auto', {}, 'refused', undefined, undefined],
    ['eks-auto', { coreDnsVersion: '1.12.0', current: text(DEFAULTS.eks!) }, 'edit', '5 5', '0 0'],
  ])(
    'on the platform %s with the options %j is of the kind "%s", and gives the cache times before and after',
    (id, more, kind, before, after) => {
      const advice = adviceFor(id, more);
      expect([advice.kind, ...waits(advice)]).toEqual([kind, before, after]);
    },
  );

  test.each(Object.keys(DEFAULTS))(
    'on the platform %s asks for no further edit once its edit has been applied',
    (id) => {
      const first = adviceFor(id, { coreDnsVersion: '1.11.1' });
      const { edit } = first;
      if (!edit) return expect(['own-server-block', 'operator-field', 'nothing']).toContain(first.kind);
      const second = adviceFor(id, { coreDnsVersion: '1.11.1', current: text(edit.text) });
      return expect([second.kind, second.edit, second.costs, second.live]).toEqual(['nothing', undefined, [], []]);
    },
  );

  test.each<[UncachedScope, string]>([
    ['service', `etcd.prod.svc.cluster.local ${ZONE}`],
    ['namespace', 'prod.svc.cluster.local'],
    ['cluster', 'cluster.local'],
  ])('with the scope "%s" disables caching for the zones %s', (scope, zones) => {
    const advice = adviceFor('kubeadm', { kubernetesVersion: '1.30', scope, services: [REDIS, ETCD, REDIS] });
    expect(advice.edit!.text).toBe(
      kubeadm(`cache 30 {\n       disable success ${zones}\n       disable denial ${zones}\n    }`),
    );
    expect(advice.services.map(({ service }) => service)).toEqual(['etcd', 'redis']);
  });

  test('replaces the disable options with a 1-second negative cache before a kubeadm upgrade, and changes nothing else', () => {
    const known = { kubernetesVersion: '1.31', services: [REDIS, ETCD] };
    const patched = adviceFor('kubeadm', {
      ...known,
      current: text(kubeadm('cache 30 { # ours\n      servfail 2s\n    }')),
    }).edit!.text;
    expect(patched).toContain('disable success');
    const advice = adviceFor('kubeadm', { ...known, aboutToUpgrade: true, current: text(patched) });
    expect(advice.edit!.text).toBe(kubeadm('cache 30 { # ours\n      servfail 2s\n      denial 9984 1\n    }'));
    expect(waits(advice)).toEqual(['0 0,0 0', '1 30,1 30']);
    expect(advice.costs).toContain(
      'disable on line 18, 19 is removed, with all its zones; ' +
        'after the upgrade, fetch the Corefile, render again without --about-to-upgrade (aboutToUpgrade), and apply the result',
    );
    expect(adviceFor('kubeadm', { ...known, aboutToUpgrade: true, current: text(advice.edit!.text) }).kind).toBe(
      'nothing',
    );
    expect(adviceFor('kubeadm', { ...known, current: text(advice.edit!.text) }).edit!.text).toContain(
      '      denial 9984 1\n      disable success etcd.prod',
    );
  });

  test('adds its zones to an existing disable line, because a second line would override the first', () => {
    const cache = 'cache 30 {\n       disable denial a.test b.test\n    }';
    expect(adviceFor('kubeadm', { current: text(kubeadm(cache)) }).edit!.text).toBe(
      kubeadm(`cache 30 {\n       disable denial a.test b.test ${ZONE}\n       disable success ${ZONE}\n    }`),
    );
  });

  test('edits a customized Corefile even on a Kubernetes version whose default Corefile needs no change', () => {
    const old = kubeadm('cache 60 # ours');
    expect(adviceFor('kubeadm', { kubernetesVersion: '1.34', current: text(old) }).edit!.text).toContain(
      'cache 60 { # ours\n',
    );
  });

  test('edits the Corefile of NodeLocal DNSCache too, and adds its cache times to those of CoreDNS', () => {
    const advice = adviceFor('kubeadm', {
      kubernetesVersion: '1.31',
      nodeLocal: text(NODE_LOCAL),
      nodeLocalCoreDnsVersion: '1.11.1',
    });
    expect(waits(advice)).toEqual(['35 35', '0 0']);
    expect(advice.nodeLocalEdit).toMatchObject({ name: 'node-local-dns', namespace: 'kube-system' });
    expect(advice.nodeLocalEdit!.text).toContain(
      `            disable success ${ZONE}\n            disable denial ${ZONE}\n`,
    );
    const unknown = adviceFor('kubeadm', { kubernetesVersion: '1.31', nodeLocal: text(NODE_LOCAL) });
    expect([unknown.nodeLocalEdit!.text.includes('denial 9984 1\n'), ...waits(unknown)]).toEqual([
      true,
      '35 35',
      '1 30',
    ]);
  });

  test('uses the name nodelocaldns for the ConfigMap of NodeLocal DNSCache on kubespray', () => {
    expect(adviceFor('kubespray', { coreDnsVersion: '1.11.1', nodeLocal: text(NODE_LOCAL) }).nodeLocalEdit!.name).toBe(
      'nodelocaldns',
    );
  });

  test('edits only NodeLocal DNSCache when the Corefile of CoreDNS needs no change', () => {
    const advice = adviceFor('kubeadm', { current: text(kubeadm(FIXED_CACHE)), nodeLocal: text(NODE_LOCAL) });
    expect([advice.kind, advice.edit, waits(advice)]).toEqual(['edit', undefined, ['5 30', '1 30']]);
    expect(advice.reasons).toEqual([
      'CoreDNS already expires these names soon enough: its Corefile needs no change',
      'NodeLocal DNSCache: no CoreDNS version was given, and versions before 1.9.4 do not start with disable: negative answers are cached for 1 s, the shortest time that every CoreDNS version accepts; ' +
        'if your version is 1.9.4 or later, specify it (--node-local-coredns-version, nodeLocalCoreDnsVersion), so that only these names are excluded from the cache, including their positive answers',
    ]);
  });

  test('lists the drawbacks that the change has on the given platform', () => {
    const costs = (id: string, more: Partial<Situation> = {}) => adviceFor(id, more).costs.join('\n');
    expect(costs('kubeadm', { kubernetesVersion: '1.30' })).toContain('only one repository can own a Corefile');
    expect(costs('aks')).toContain(
      'these names are no longer handled by these plugins of the main server block: template',
    );
    expect(costs('aks')).toContain('answers for all Services');
    expect(costs('aks', { current: undefined })).toContain('was not checked');
    expect(costs('helm', { current: text(`# mine\n${DEFAULTS.helm}`) })).toContain(
      'cannot hold these comments: # mine',
    );
    const fallsThrough = DEFAULTS.eks!.replace('fallthrough in-addr.arpa ip6.arpa', 'fallthrough');
    expect(costs('eks', { kubernetesVersion: '1.30', current: text(fallsThrough) })).toContain(
      'each miss goes to the following plugins',
    );
    expect(costs('eks', { kubernetesVersion: '1.30' })).not.toContain('each miss goes to');
  });

  test('names the files that the Corefile imports and that were not read', () => {
    const reasons = adviceFor('self-managed', {
      coreDnsVersion: '1.11.1',
      current: text(corefile('AKS', 'cache 30')),
    }).reasons;
    expect(reasons).toContain('not read: custom/*.server; a server block in one of them may answer instead');
    expect(reasons).toContain('not read: custom/*.override; plugins in one of them may answer first');
  });

  test('explains how the change takes effect only if there is a change', () => {
    expect(adviceFor('kubeadm', { kubernetesVersion: '1.30' }).live).toHaveLength(1);
    expect(adviceFor('talos').live).toEqual([]);
  });

  test('accepts a plugin that stock CoreDNS does not have, and notes it with its line', () => {
    const advice = adviceFor('kubeadm', {
      kubernetesVersion: '1.31',
      current: text(kubeadm('lighthouse\n    cache 30')),
    });
    expect([advice.kind, advice.notes]).toEqual([
      'edit',
      [
        'Corefile line 16: lighthouse: it is not a plugin of stock CoreDNS: an image that is not built with it does not start; make sure that the image has it',
      ],
    ]);
  });

  test('accepts a Corefile without the kubernetes plugin if kubernetai or an imported file may serve the cluster domain', () => {
    const codesOf = (more: string) =>
      codes(adviceFor('kubeadm', { kubernetesVersion: '1.31', current: text(`.:53 {\n cache 30\n ${more}\n}\n`) }));
    expect([codesOf('kubernetai cluster.local'), codesOf('import custom/*.override'), codesOf('whoami')]).toEqual([
      [],
      [],
      ['no-kubernetes'],
    ]);
  });

  test('does not mistake a Corefile that forwards Service names to another cluster for that of NodeLocal DNSCache', () => {
    const remote = 'svc.cluster.local:53 {\n forward . 10.1.0.1 {\n force_tcp\n }\n}\n';
    const { refusals } = adviceFor('kubeadm', {
      kubernetesVersion: '1.31',
      current: text(kubeadm('cache 30') + remote),
    });
    expect(refusals.map(({ fix }) => fix)).toEqual([
      'this server block forwards the name to another DNS server, such as that of another cluster: ' +
        'patch the Corefile of the cluster that runs the Service, and shorten any cache in this server block by hand',
    ]);
  });

  test('warns of the delay that NodeLocal DNSCache may add on RKE2, unless its Corefile is given or it is declared absent', () => {
    const aboutIt = (given: object) =>
      adviceFor('rke2', { coreDnsVersion: '1.12.0', ...given }).costs.filter((cost) =>
        cost.includes('nodelocal.enabled'),
      );
    expect(aboutIt({})).toEqual([expect.stringContaining('for another 5 s')]);
    expect(aboutIt({ nodeLocal: text(NODE_LOCAL) })).toEqual([expect.stringContaining('belongs to the chart')]);
    expect(aboutIt({ withoutNodeLocal: true })).toEqual([]);
  });

  test('notes that a Corefile looks like that of a platform that reverts edits, such as AKS, when another platform was chosen', () => {
    const notes = (id: string, own: string) =>
      adviceFor(id, { coreDnsVersion: '1.11.1', current: text(DEFAULTS[own]!) }).notes;
    expect(notes('kubeadm', 'aks')).toEqual([
      'Corefile line 28 imports custom/*.server, as on AKS, k3s, DigitalOcean Kubernetes, Gardener, which revert changes to this ConfigMap: ' +
        'if your cluster is one of them, choose that platform (aks, k3s, doks, gardener)',
    ]);
    expect([notes('self-managed', 'k3s'), notes('kubeadm', 'gardener'), notes('eks', 'doks')]).toEqual(
      Array(3).fill([expect.stringContaining('/*.server, as on AKS')]),
    );
    expect([notes('kubeadm', 'kubeadm'), notes('aks', 'aks'), notes('k3s', 'k3s')]).toEqual([[], [], []]);
  });

  test('notes that the given ConfigMap is not the one that the platform reads', () => {
    const notes = (id: string, name: string, namespace: string) =>
      adviceFor(id, { coreDnsVersion: '1.11.1', current: { ...text(DEFAULTS[id]!), metadata: { name, namespace } } })
        .notes;
    expect(notes('kubeadm', 'dns', 'infra')).toEqual([
      'the ConfigMap that you provided is infra/dns, but kubeadm reads kube-system/coredns, unless the cluster was set up differently',
    ]);
    expect([
      notes('kubeadm', 'coredns', 'kube-system'),
      notes('helm', 'my-release-coredns', 'dns'),
      notes('rke2', 'rke2-coredns-rke2-coredns', 'kube-system'),
    ]).toEqual([[], [], []]);
  });

  describe('when a change would be unsafe', () => {
    test.each<[string, string, Partial<Situation>, string[]]>([
      [
        'a Corefile with the disable option that kubeadm 1.32 or earlier is about to upgrade',
        'kubeadm',
        { aboutToUpgrade: true, current: text(kubeadm(FIXED_CACHE)) },
        ['upgrade-refuses-disable'],
      ],
      [
        'the disable option in an unrelated server block, before kubeadm upgrades Kubernetes 1.30',
        'kubeadm',
        {
          aboutToUpgrade: true,
          kubernetesVersion: '1.30',
          current: text(`${kubeadm('cache 30')}a.test {\n cache {\n  disable denial\n }\n}\n`),
        },
        ['upgrade-refuses-disable'],
      ],
      ['an empty list of Services', 'kubeadm', { services: [] }, ['no-service']],
      [
        'a Corefile with several errors that stop CoreDNS from starting, and lists them all',
        'kubeadm',
        { current: text(kubeadm('chache 30\n cache 30', 'ttl 99999').replace('reload\n', 'reload 0\n')) },
        ['plugin-arguments', 'unknown-plugin', 'plugin-arguments'],
      ],
      [
        'an AKS Corefile that has the cache plugin twice',
        'aks',
        { current: text(corefile('AKS', 'cache 30\n cache 60')) },
        ['plugin-twice'],
      ],
      ['an OpenShift Corefile with a syntax error', 'openshift', { current: text('. {') }, ['expected-close-brace']],
      [
        'a cache plugin whose options are on the same line as its braces',
        'k3s',
        { current: text(corefile('k3s', 'cache 30 { denial 9984 5 }')) },
        ['cache-malformed'],
      ],
      [
        'a Corefile without the kubernetes plugin',
        'kubeadm',
        { current: text('.:53 {\n forward . 1.1.1.1\n cache 30\n}\n') },
        ['no-kubernetes'],
      ],
      [
        'the Corefile of NodeLocal DNSCache given as that of CoreDNS',
        'kubeadm',
        { current: text(NODE_LOCAL) },
        ['no-kubernetes'],
      ],
      [
        'the Corefile of NodeLocal DNSCache given as that of CoreDNS on AKS',
        'aks',
        { current: text(NODE_LOCAL) },
        ['no-kubernetes'],
      ],
      [
        'a kubernetes plugin that serves only reverse zones',
        'kubeadm',
        { current: text(kubeadm('cache 30').replace('cluster.local in-addr.arpa ip6.arpa', '10.0.0.0/8')) },
        ['kubernetes-zone'],
      ],
      [
        'names that no server block answers for',
        'kubeadm',
        { current: text('a.test {\n kubernetes\n cache 30\n}\n'), services: [{ ...REDIS, domain: 'b.test' }] },
        ['cluster-domain'],
      ],
      [
        'the Corefile of CoreDNS given for the platform node-local-dns',
        'node-local-dns',
        { current: text(kubeadm('cache 30')) },
        ['no-node-cache'],
      ],
      [
        'the Corefile of CoreDNS given as that of NodeLocal DNSCache',
        'kubeadm',
        { nodeLocal: text(kubeadm('cache 30')) },
        ['no-node-cache'],
      ],
      [
        'a NodeLocal DNSCache Corefile without the forward plugin',
        'node-local-dns',
        { current: text('.:53 {\n cache 30\n}\n') },
        ['no-node-cache'],
      ],
      [
        'a CoreDNS version that does not support an option in the Corefile',
        'self-managed',
        { coreDnsVersion: '1.9.3', current: text(kubeadm('cache 30 {\n keepttl\n}')) },
        ['coredns-version'],
      ],
      ['a ConfigMap key on a platform that has no coredns-custom ConfigMap', 'kubeadm', { key: 'team-a' }, ['key']],
      ['a ConfigMap key that already ends in .server', 'aks', { key: 'team-a.server' }, ['key']],
      [
        'Service names and domains that are not valid in DNS',
        'kubeadm',
        {
          services: [
            { ...REDIS, service: 'Redis' },
            { ...REDIS, domain: 'a..b' },
          ],
        },
        ['service-name', 'service-name'],
      ],
      [
        'Kubernetes and CoreDNS versions that cannot be parsed',
        'kubeadm',
        { kubernetesVersion: 'new', coreDnsVersion: 'new', nodeLocalCoreDnsVersion: 'x' },
        ['kubernetes-version', 'coredns-version', 'coredns-version'],
      ],
      ['GKE with Cloud DNS, which has no cache setting', 'gke-cloud-dns', {}, ['no-setting']],
      [
        'EKS Auto Mode without a Corefile or a Service',
        'eks-auto',
        { services: [] },
        ['no-service', 'corefile-needed'],
      ],
      [
        'a Corefile given for kube-dns, which has none',
        'gke-kube-dns',
        { current: text(kubeadm('cache 30')) },
        ['no-corefile'],
      ],
      [
        'a NodeLocal DNSCache Corefile given for GKE',
        'gke-kube-dns',
        { nodeLocal: text(NODE_LOCAL) },
        ['no-node-cache'],
      ],
      ['EKS when the current Corefile is not given', 'eks', { current: undefined }, ['corefile-needed']],
      ['the scope "cluster" for a key of coredns-custom', 'aks', { scope: 'cluster', key: 'shop' }, ['scope']],
      ['a stated scope "service" without a key', 'aks', { scopeStated: true }, ['scope-without-key']],
      ['the scope "namespace" without a key', 'k3s', { scope: 'namespace', scopeStated: true }, ['scope-without-key']],
      [
        'a server block for all Services in the Corefile of AKS',
        'aks',
        {
          current: text(
            `${corefile('AKS', 'cache 30')}svc.cluster.local:53 {\n kubernetes cluster.local\n cache 30\n}\n`,
          ),
        },
        ['zone-already-served'],
      ],
      [
        'a Service in a cluster domain that the Corefile does not serve',
        'kubeadm',
        { services: [{ ...REDIS, domain: 'k8s.example.org' }] },
        ['cluster-domain'],
      ],
      [
        'a cluster domain that comes from an environment variable',
        'kubeadm',
        { current: text(kubeadm('cache').replace('kubernetes cluster.local', 'kubernetes {$D}')) },
        ['environment-variable'],
      ],
      [
        'a cache TTL that comes from an environment variable',
        'kubeadm',
        { current: text(kubeadm('cache {$TTL}')) },
        ['environment-variable'],
      ],
      [
        'an imported file that may contain a cache plugin',
        'kubeadm',
        { current: text(kubeadm('import custom/*.override')) },
        ['import-may-hold-cache'],
      ],
      ['a Corefile with unbalanced braces', 'kubeadm', { current: text('. {\n cache 30 {\n}') }, ['unbalanced-braces']],
      ['a Corefile with an unclosed quote', 'aks', { current: text('. {\n cache "30\n}') }, ['expected-close-brace']],
      [
        'denialOnly when the cache has the prefetch option',
        'kubeadm',
        { kubernetesVersion: '1.30', denialOnly: true, current: text(kubeadm('cache 30 {\n prefetch 10\n}')) },
        ['refresh-leaks'],
      ],
      [
        'denialOnly when the cache has the serve_stale option',
        'kubeadm',
        { kubernetesVersion: '1.30', denialOnly: true, current: text(kubeadm('cache 30 {\n serve_stale\n}')) },
        ['refresh-leaks'],
      ],
      [
        'an AKS Corefile that imports no custom server blocks',
        'aks',
        { current: text(kubeadm('cache 30')) },
        ['no-server-import'],
      ],
      [
        'a zone that already has its own server block on AKS',
        'aks',
        { current: text(`${corefile('AKS', 'cache 30')}${ZONE}:53 {\n kubernetes cluster.local\n cache 30\n}\n`) },
        ['zone-already-served'],
      ],
      [
        'an immutable ConfigMap',
        'kubeadm',
        { current: { ...text(kubeadm('cache 30')), immutable: true } },
        ['immutable'],
      ],
      [
        'a Corefile that the values of the Helm chart cannot express',
        'helm',
        { current: text(`(a) {\n whoami\n}\n${DEFAULTS.helm}`) },
        ['helm-values'],
      ],
      [
        'a change to several server blocks on kubespray',
        'kubespray',
        {
          scope: 'cluster',
          current: text(`${DEFAULTS.kubespray}prod.svc.cluster.local:53 {\n kubernetes cluster.local\n cache 30\n}\n`),
        },
        ['several-server-blocks'],
      ],
      [
        'errors in the Corefiles of both CoreDNS and NodeLocal DNSCache, and lists both',
        'kubeadm',
        { current: text(kubeadm('cache {$X}')), nodeLocal: text('. {\n cache {$X}\n forward . 1.1.1.1\n}') },
        ['environment-variable', 'environment-variable'],
      ],
    ])('is refused for %s', (_, id, more, expected) => {
      const advice = adviceFor(id, more);
      expect([advice.kind, codes(advice)]).toEqual(['refused', expected]);
      expect([advice.edit, advice.nodeLocalEdit, advice.serverBlock, advice.negativeTtl]).toEqual([
        undefined,
        undefined,
        undefined,
        undefined,
      ]);
      for (const { where, message, fix } of advice.refusals) {
        for (const part of [where, message, fix]) expect(part).toMatch(/[^.\s]$/);
      }
    });

    test('is not refused for serve_stale if both positive and negative caching are disabled', () => {
      const advice = adviceFor('kubeadm', {
        kubernetesVersion: '1.30',
        current: text(kubeadm('cache 30 {\n       serve_stale\n    }')),
      });
      expect([advice.kind, ...waits(advice)]).toEqual(['edit', '30 30', '0 0']);
    });
  });

  test('covers 4,000 Services in one edit, and explains them together instead of one by one', () => {
    const services = Array.from({ length: 4000 }, (_, at) => ({ ...REDIS, service: `s${at}` }));
    const advice = adviceFor('kubeadm', { kubernetesVersion: '1.30', services });
    expect(advice.edit!.text.match(/\.prod\.svc\.cluster\.local/g)).toHaveLength(8000);
    expect([advice.before!.sentences.length, advice.after!.sentences.length]).toEqual([2, 2]);
  });
});

describe('the notes that come with the DNS advice', () => {
  test('name a plugin that stock CoreDNS does not have, with its Corefile and line', () => {
    const file = parse('. {\n ads\n}');
    expect(foreignNotes(file, file).map((note) => note.split(': it is')[0])).toEqual([
      'Corefile line 2: ads',
      'NodeLocal DNSCache, Corefile line 2: ads',
    ]);
    expect(foreignNotes(undefined, parse('. {\n whoami\n}'))).toEqual([]);
  });

  test('mention the ConfigMap only if one is given and the platform reads a different one', () => {
    expect(configMapNotes(situation('kubeadm'))).toEqual([]);
    expect(
      configMapNotes(
        situation('openshift', {
          current: { ...text(''), metadata: { name: 'dns-default', namespace: 'openshift-dns' } },
        }),
      ),
    ).toEqual([]);
    expect(
      configMapNotes(
        situation('openshift', { current: { ...text(''), metadata: { name: 'coredns', namespace: 'kube-system' } } }),
      ),
    ).toHaveLength(1);
  });

  test('say that the CoreDNS bundled with the Kubernetes version lacks an option in the Corefile, unless a CoreDNS version is given', () => {
    const notes = (more: object, file = parse(kubeadm('cache 30 {\n keepttl\n }'))) =>
      bundleNotes(situation('kubeadm', { kubernetesVersion: '1.26', ...more }), file).map((note) => note.slice(0, 111));
    expect(notes({})).toEqual([
      'on this platform, Kubernetes 1.26 comes with CoreDNS 1.9.3, which does not start with keepttl on line 17 (added',
    ]);
    expect([
      notes({ coreDnsVersion: '1.11.1' }),
      notes({ kubernetesVersion: '1.27' }),
      notes({ kubernetesVersion: undefined }),
      notes({}, parse(kubeadm('cache 30'))),
    ]).toEqual([[], [], [], []]);
  });

  test('say which cluster domain is assumed when the kubernetes plugin serves several zones', () => {
    const two = parse(kubeadm('cache 30').replace('kubernetes cluster.local', 'kubernetes corp.test cluster.local'));
    expect(domainNotes(two, 'cluster.local')).toEqual([
      expect.stringMatching(
        /^the Corefile serves cluster\.local and corp\.test, and cluster\.local is assumed to be the domain of the pods: /,
      ),
    ]);
    expect(domainNotes(parse(kubeadm('cache 30')), 'cluster.local')).toEqual([]);
  });

  test('say that a Corefile with a placeholder for the cluster domain is a template', () => {
    expect(templateNotes(parse('__PILLAR__DNS__DOMAIN__:53 {\n}'), 'a.test')).toEqual([
      'the Corefile is a template: __PILLAR__DNS__DOMAIN__ is read as a.test; fill it in with the same value',
    ]);
    expect(templateNotes(parse('. {\n kubernetes $DNS_DOMAIN\n}', { domain: 'a.test' }), 'a.test')).toHaveLength(1);
    expect(templateNotes(parse(NODE_LOCAL), 'a.test')).toEqual([]);
  });

  test('say that the health or ready plugin is missing, on platforms whose CoreDNS probes need it', () => {
    const notes = (id: string, corefile: string) => probeNotes(platformOf(id)!, parse(corefile));
    const without = kubeadm('cache 30').replace(/ +ready\n/, '');
    expect(notes('eks', without)).toEqual([
      'the Corefile has no ready plugin on port 8181, which the add-on (since v1.9.3-eksbuild.3 and v1.10.1-eksbuild.6) uses to check ' +
        'whether a CoreDNS pod is ready: without it, no pod becomes ready; add the ready plugin to the server block',
    ]);
    expect(notes('kops', '. {\n}').map((note) => note.split(', which')[0])).toEqual([
      'the Corefile has no health plugin on port 8080',
      'the Corefile has no ready plugin on port 8181',
    ]);
    expect(
      [':8181', '0.0.0.0:8181', '{$ADDRESS}', ':8182', '127.0.0.1:8181'].map(
        (address) => notes('eks', `. {\n health\n ready ${address}\n}`).length,
      ),
    ).toEqual([0, 0, 0, 1, 1]);
    expect([
      notes('helm', without).length,
      notes('self-managed', without).length,
      notes('eks', kubeadm('cache 30')).length,
      notes('eks', '. {\n import x\n}').length,
    ]).toEqual([1, 0, 0, 0]);
  });

  test('mention the NodeLocal DNSCache that kubespray runs by default, unless its Corefile is given or it is declared absent', () => {
    const notes = (more: object) => nodeCacheNotes(situation('kubespray', more)).length;
    expect([
      notes({}),
      notes({ nodeLocal: text(NODE_LOCAL) }),
      notes({ withoutNodeLocal: true }),
      nodeCacheNotes(situation('kubeadm')).length,
    ]).toEqual([1, 0, 0, 0]);
  });

  test('say that autopath keeps short pod names cached, unless the scope or the CoreDNS version prevents that', () => {
    const current = text(kubeadm('autopath @kubernetes\n cache 30').replace('pods insecure', 'pods verified'));
    const notes = (more: object) => adviceFor('kubeadm', { current, kubernetesVersion: '1.30', ...more }).notes;
    expect(notes({})).toEqual([
      expect.stringContaining(
        'a lookup of a member as redis-0.redis.prod returns its old address for as long as before',
      ),
    ]);
    expect([
      notes({ scope: 'namespace' }),
      notes({ coreDnsVersion: '1.15.0' }),
      notes({ coreDnsVersion: '1.8.0' }),
      autopathNotes(undefined),
    ]).toEqual([[], [], [], []]);
  });
});

describe('the choice between disabling the CoreDNS cache and shortening it', () => {
  const PLAIN = parse(kubeadm('cache 30'));
  const choose = (id: string, more: Partial<Situation> = {}, file = PLAIN) => remedy(situation(id, more), [ZONE], file);

  /** `disable` where its CoreDNS surely knows it, `denial 9984 1` everywhere else. */
  test.each<[string, Partial<Situation>, boolean]>([
    ['kubeadm', {}, false],
    ['kubeadm', { kubernetesVersion: '1.26' }, false],
    ['kubeadm', { kubernetesVersion: '1.27' }, true],
    ['kubeadm', { kubernetesVersion: 'v1.31.4' }, true],
    ['kubeadm', { kubernetesVersion: '1.40' }, true],
    ['kubeadm', { kubernetesVersion: '1.29', aboutToUpgrade: true }, false],
    ['kubeadm', { kubernetesVersion: '1.32', aboutToUpgrade: true }, false],
    ['kubeadm', { kubernetesVersion: '1.33', aboutToUpgrade: true }, true],
    ['kubeadm', { aboutToUpgrade: true, coreDnsVersion: '1.11.3' }, false],
    ['kubeadm', { kubernetesVersion: '1.29', coreDnsVersion: '1.9.3' }, false],
    ['kubeadm', { kubernetesVersion: '1.26', coreDnsVersion: '1.9.4' }, true],
    ['kind', { kubernetesVersion: '1.29', aboutToUpgrade: true }, true],
    ['eks', { kubernetesVersion: '1.26' }, false],
    ['eks', { kubernetesVersion: '1.27' }, true],
    ['kops', { kubernetesVersion: '1.31' }, false],
    ['kops', { coreDnsVersion: '1.11.3' }, true],
    ['helm', {}, false],
    ['helm', { coreDnsVersion: '1.8.0' }, false],
  ])('on the platform %s with the options %j is to disable it: %s', (id, more, disables) => {
    const chosen = choose(id, more);
    expect(chosen.disables).toBe(disables);
    expect(chosen.request).toEqual(
      disables
        ? { zones: [ZONE], disable: ['success', 'denial'] }
        : { zones: [ZONE], disable: [], denial: { capacity: 9984, ttl: 1 } },
    );
  });

  test.each(['disable denial a.test', 'servfail 1s', 'keepttl'])(
    'is to disable it if the Corefile has the option %s, which proves that CoreDNS is new enough',
    (option) => {
      expect(choose('helm', {}, parse(kubeadm(`cache 30 {\n ${option}\n }`)))).toMatchObject({
        disables: true,
        reason: expect.stringContaining(`the Corefile has ${option.split(' ')[0]}`),
      });
    },
  );

  test('leaves positive answers cached when denialOnly is set, and lists that as a drawback', () => {
    const chosen = choose('kubeadm', { kubernetesVersion: '1.29', denialOnly: true });
    expect(chosen.request).toEqual({ zones: [ZONE], disable: ['denial'] });
    expect(chosen.costs[0]).toBe(
      'positive answers stay cached, so clients still use the old address of a restarted member',
    );
  });

  test('warns that kubeadm cannot migrate the disable option, only on kubeadm clusters older than 1.32', () => {
    const advisedFor = (id: string, kubernetesVersion: string) =>
      choose(id, { kubernetesVersion }).costs.some((cost) => cost.includes('CoreDNSUnsupportedPlugins'));
    expect([
      advisedFor('kubeadm', '1.29'),
      advisedFor('kubeadm', '1.31'),
      advisedFor('kubeadm', '1.32'),
      advisedFor('kubeadm', '1.35'),
      advisedFor('kind', '1.29'),
      advisedFor('eks', '1.29'),
    ]).toEqual([true, true, false, false, false, false]);
  });

  test('comes with a reason that says whether the CoreDNS version supports the disable option, or that the version is unknown', () => {
    expect(choose('kubeadm', { kubernetesVersion: '1.29' }).reason).toBe(
      `CoreDNS 1.11.1 or later, which comes with Kubernetes 1.29 on this platform, supports disable (since 1.9.4): negative and positive answers are not cached for ${ZONE}; other names are unaffected`,
    );
    expect(choose('kubeadm', { kubernetesVersion: '1.26' }).reason).toBe(
      'CoreDNS 1.9.3 does not support disable (since 1.9.4) and would not start with it: negative answers are cached for 1 s, the shortest time that every CoreDNS version accepts',
    );
    expect(choose('helm').reason).toBe(
      'no CoreDNS version was given, and versions before 1.9.4 do not start with disable: negative answers are cached for 1 s, the shortest time that every CoreDNS version accepts; ' +
        'if your version is 1.9.4 or later, specify it (--coredns-version, coreDnsVersion), so that only these names are excluded from the cache, including their positive answers',
    );
    expect(choose('kubeadm', { kubernetesVersion: '1.29', aboutToUpgrade: true }).reason).toContain(
      'kubeadm up to 1.32 refuses to migrate a Corefile with disable',
    );
  });

  test.each(['talos', 'self-managed', 'rke2', 'helm', 'kops', 'kubespray'])(
    'on the platform %s asks for the CoreDNS version, because the Kubernetes version does not determine it',
    (id) => {
      expect(choose(id, { kubernetesVersion: '1.31' }).reason).toMatch(
        /^no CoreDNS version was given \(Kubernetes 1\.31 does not determine it on .+\), and versions before 1\.9\.4 .*\(--coredns-version, coreDnsVersion\)/,
      );
      expect(choose(id, { kubernetesVersion: '1.31', coreDnsVersion: '1.11.1' }).disables).toBe(true);
    },
  );

  test('on the platform node-local-dns depends on nodeLocalCoreDnsVersion if it is given, and otherwise on coreDnsVersion', () => {
    const reading = (more: Partial<Situation>) => choose('node-local-dns', more, parse(NODE_LOCAL));
    expect([
      reading({ nodeLocalCoreDnsVersion: '1.11.1' }).disables,
      reading({ coreDnsVersion: '1.11.1' }).disables,
      reading({ coreDnsVersion: '1.11.1', nodeLocalCoreDnsVersion: '1.9.3' }).disables,
    ]).toEqual([true, true, false]);
    expect(reading({}).reason).toContain('(--node-local-coredns-version, nodeLocalCoreDnsVersion)');
  });

  test('on kubeadm asks for either the CoreDNS version or the Kubernetes version', () => {
    expect(choose('kubeadm').reason).toContain(
      'specify it (--coredns-version, coreDnsVersion; or --kubernetes-version, kubernetesVersion), so that',
    );
  });

  test('for NodeLocal DNSCache warns that every uncached lookup is forwarded to CoreDNS', () => {
    const [cost] = choose('node-local-dns', { nodeLocalCoreDnsVersion: '1.11.1' }, parse(NODE_LOCAL)).costs;
    expect(cost).toBe('every lookup of these names, AAAA included, is forwarded from NodeLocal DNSCache to CoreDNS');
  });

  test('comes with a reason that names the first three uncached zones and counts the rest', () => {
    const reason = remedy(
      situation('helm', { coreDnsVersion: '1.11.1' }),
      ['a.test', 'b.test', 'c.test', 'd.test', 'e.test'],
      PLAIN,
    ).reason;
    expect(reason).toContain('not cached for a.test, b.test, c.test and 2 more; other names are unaffected');
  });

  test('for a NodeLocal DNSCache in front of CoreDNS depends only on the version of NodeLocal DNSCache', () => {
    const front = (more: Partial<Situation>) =>
      nodeLocalRemedy(
        situation('kubeadm', { kubernetesVersion: '1.31', coreDnsVersion: '1.11.3', ...more }),
        [ZONE],
        PLAIN,
      ).disables;
    expect([
      front({}),
      front({ nodeLocalCoreDnsVersion: '1.9.3' }),
      front({ nodeLocalCoreDnsVersion: '1.10.1' }),
      front({ nodeLocalCoreDnsVersion: '1.10.1', aboutToUpgrade: true }),
    ]).toEqual([false, false, true, true]);
  });

  test('does not mistake an image tag of NodeLocal DNSCache for a CoreDNS version', () => {
    const reading = (nodeLocalCoreDnsVersion: string) =>
      choose('node-local-dns', { nodeLocalCoreDnsVersion }, parse(NODE_LOCAL));
    expect(['1.21.0', '1.22.13', '1.22.14', '1.26.4'].map((tag) => reading(tag).disables)).toEqual([
      false,
      false,
      true,
      true,
    ]);
    expect(reading('registry.k8s.io/dns/k8s-dns-node-cache:1.22.13').reason).toMatch(
      /^CoreDNS 1\.7\.0, which NodeLocal DNSCache 1\.22\.13 contains, does not support disable/,
    );
    expect(nodeLocalRemedy(situation('kubeadm', { nodeLocalCoreDnsVersion: '1.22.13' }), [ZONE], PLAIN).disables).toBe(
      false,
    );
  });

  test('on kubespray takes kubeadm upgrades into account, and says to run the playbook before upgrading', () => {
    const advisedFor = (more: object) => choose('kubespray', { coreDnsVersion: '1.11.3', ...more });
    expect(advisedFor({ kubernetesVersion: '1.30' }).costs).toContainEqual(
      expect.stringMatching(/CoreDNSUnsupportedPlugins.*--about-to-upgrade.*--tags coredns/),
    );
    expect([
      advisedFor({ aboutToUpgrade: true, kubernetesVersion: '1.30' }).disables,
      advisedFor({ aboutToUpgrade: true, kubernetesVersion: '1.33' }).disables,
    ]).toEqual([false, true]);
  });
});
