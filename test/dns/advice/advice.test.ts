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

describe('advise', () => {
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
  ])('%s with %j comes to: %s', (id, more, kind, before, after) => {
    const advice = adviceFor(id, more);
    expect([advice.kind, ...waits(advice)]).toEqual([kind, before, after]);
  });

  test.each(Object.keys(DEFAULTS))('%s: the second time there is nothing to do', (id) => {
    const first = adviceFor(id, { coreDnsVersion: '1.11.1' });
    const { edit } = first;
    if (!edit) return expect(['own-server-block', 'operator-field', 'nothing']).toContain(first.kind);
    const second = adviceFor(id, { coreDnsVersion: '1.11.1', current: text(edit.text) });
    return expect([second.kind, second.edit, second.costs, second.live]).toEqual(['nothing', undefined, [], []]);
  });

  test.each<[UncachedScope, string]>([
    ['service', `etcd.prod.svc.cluster.local ${ZONE}`],
    ['namespace', 'prod.svc.cluster.local'],
    ['cluster', 'cluster.local'],
  ])('the scope %s takes %s out of the caches', (scope, zones) => {
    const advice = adviceFor('kubeadm', { kubernetesVersion: '1.30', scope, services: [REDIS, ETCD, REDIS] });
    expect(advice.edit!.text).toBe(
      kubeadm(`cache 30 {\n       disable success ${zones}\n       disable denial ${zones}\n    }`),
    );
    expect(advice.services.map(({ service }) => service)).toEqual(['etcd', 'redis']);
  });

  test('before an upgrade the lines of disable make room for one that kubeadm migrates, and nothing else changes', () => {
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

  test('zones join the lines that are there, since a second line would silently override the first', () => {
    const cache = 'cache 30 {\n       disable denial a.test b.test\n    }';
    expect(adviceFor('kubeadm', { current: text(kubeadm(cache)) }).edit!.text).toBe(
      kubeadm(`cache 30 {\n       disable denial a.test b.test ${ZONE}\n       disable success ${ZONE}\n    }`),
    );
  });

  test('a version alone decides nothing: a customised text is edited on any version', () => {
    const old = kubeadm('cache 60 # ours');
    expect(adviceFor('kubeadm', { kubernetesVersion: '1.34', current: text(old) }).edit!.text).toContain(
      'cache 60 { # ours\n',
    );
  });

  test('a NodeLocal DNSCache in front gets its own change, and the times are added', () => {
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

  test('kubespray calls the ConfigMap of its node cache otherwise', () => {
    expect(adviceFor('kubespray', { coreDnsVersion: '1.11.1', nodeLocal: text(NODE_LOCAL) }).nodeLocalEdit!.name).toBe(
      'nodelocaldns',
    );
  });

  test('with nothing to do behind it, a NodeLocal DNSCache is still to be changed', () => {
    const advice = adviceFor('kubeadm', { current: text(kubeadm(FIXED_CACHE)), nodeLocal: text(NODE_LOCAL) });
    expect([advice.kind, advice.edit, waits(advice)]).toEqual(['edit', undefined, ['5 30', '1 30']]);
    expect(advice.reasons).toEqual([
      'CoreDNS already expires these names soon enough: its Corefile needs no change',
      'NodeLocal DNSCache: no CoreDNS version was given, and versions before 1.9.4 do not start with disable: negative answers are cached for 1 s, the shortest time that every CoreDNS version accepts; ' +
        'if your version is 1.9.4 or later, specify it (--node-local-coredns-version, nodeLocalCoreDnsVersion), so that only these names are excluded from the cache, including their positive answers',
    ]);
  });

  test('the costs tell what this change means there', () => {
    const costs = (id: string, more: Partial<Situation> = {}) => adviceFor(id, more).costs.join('\n');
    expect(costs('kubeadm', { kubernetesVersion: '1.30' })).toContain('only one repository can own a Corefile');
    expect(costs('aks')).toContain(
      'these names are no longer handled by these plugins of the main server block: template',
    );
    expect(costs('aks')).toContain('use server-side apply');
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

  test('imported files that were not read are named', () => {
    const reasons = adviceFor('self-managed', {
      coreDnsVersion: '1.11.1',
      current: text(corefile('AKS', 'cache 30')),
    }).reasons;
    expect(reasons).toContain('not read: custom/*.server; a server block in one of them may answer instead');
    expect(reasons).toContain('not read: custom/*.override; plugins in one of them may answer first');
  });

  test('how the change takes effect is explained only if there is one', () => {
    expect(adviceFor('kubeadm', { kubernetesVersion: '1.30' }).live).toHaveLength(1);
    expect(adviceFor('talos').live).toEqual([]);
  });

  test('a plugin of a custom build is accepted, and reported with its place', () => {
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

  test('what may answer unseen keeps no text from being edited', () => {
    const codesOf = (more: string) =>
      codes(adviceFor('kubeadm', { kubernetesVersion: '1.31', current: text(`.:53 {\n cache 30\n ${more}\n}\n`) }));
    expect([codesOf('kubernetai cluster.local'), codesOf('import custom/*.override'), codesOf('whoami')]).toEqual([
      [],
      [],
      ['no-kubernetes'],
    ]);
  });

  test('a Corefile that forwards a namespace to another cluster is not taken for that of a node cache', () => {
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

  test("RKE2's own node cache is said to add a delay only if nothing is known about it", () => {
    const aboutIt = (given: object) =>
      adviceFor('rke2', { coreDnsVersion: '1.12.0', ...given }).costs.filter((cost) =>
        cost.includes('nodelocal.enabled'),
      );
    expect(aboutIt({})).toEqual([expect.stringContaining('for another 5 s')]);
    expect(aboutIt({ nodeLocal: text(NODE_LOCAL) })).toEqual([expect.stringContaining('belongs to the chart')]);
    expect(aboutIt({ withoutNodeLocal: true })).toEqual([]);
  });

  test('a text of a platform that restores it is reported under the name of another', () => {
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

  test("a ConfigMap that is not the platform's is reported", () => {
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

  describe('refusals', () => {
    test.each<[string, string, Partial<Situation>, string[]]>([
      [
        'disable in the text of a control plane that kubeadm up to 1.32 is about to upgrade',
        'kubeadm',
        { aboutToUpgrade: true, current: text(kubeadm(FIXED_CACHE)) },
        ['upgrade-refuses-disable'],
      ],
      [
        'the same with a version before it, in a cache of other names',
        'kubeadm',
        {
          aboutToUpgrade: true,
          kubernetesVersion: '1.30',
          current: text(`${kubeadm('cache 30')}a.test {\n cache {\n  disable denial\n }\n}\n`),
        },
        ['upgrade-refuses-disable'],
      ],
      ['no Service', 'kubeadm', { services: [] }, ['no-service']],
      [
        'everything with which CoreDNS does not start',
        'kubeadm',
        { current: text(kubeadm('chache 30\n cache 30', 'ttl 99999').replace('reload\n', 'reload 0\n')) },
        ['plugin-arguments', 'unknown-plugin', 'plugin-arguments'],
      ],
      [
        'the same beside a separate server block',
        'aks',
        { current: text(corefile('AKS', 'cache 30\n cache 60')) },
        ['plugin-twice'],
      ],
      ["the same of an operator's text", 'openshift', { current: text('. {') }, ['expected-close-brace']],
      [
        'a one-line option block',
        'k3s',
        { current: text(corefile('k3s', 'cache 30 { denial 9984 5 }')) },
        ['cache-malformed'],
      ],
      [
        'a text without kubernetes',
        'kubeadm',
        { current: text('.:53 {\n forward . 1.1.1.1\n cache 30\n}\n') },
        ['no-kubernetes'],
      ],
      ['the text of a node cache', 'kubeadm', { current: text(NODE_LOCAL) }, ['no-kubernetes']],
      [
        'the text of a node cache beside a separate server block',
        'aks',
        { current: text(NODE_LOCAL) },
        ['no-kubernetes'],
      ],
      [
        'only reverse zones',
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
        "CoreDNS's own text as that of the node cache",
        'node-local-dns',
        { current: text(kubeadm('cache 30')) },
        ['no-node-cache'],
      ],
      ["CoreDNS's own text in front of it", 'kubeadm', { nodeLocal: text(kubeadm('cache 30')) }, ['no-node-cache']],
      [
        'a node cache that forwards to nobody',
        'node-local-dns',
        { current: text('.:53 {\n cache 30\n}\n') },
        ['no-node-cache'],
      ],
      [
        'a version that does not know an option of the text',
        'self-managed',
        { coreDnsVersion: '1.9.3', current: text(kubeadm('cache 30 {\n keepttl\n}')) },
        ['coredns-version'],
      ],
      ['a key where there are none', 'kubeadm', { key: 'team-a' }, ['key']],
      ['a key that has the suffix already', 'aks', { key: 'team-a.server' }, ['key']],
      [
        'names that DNS cannot hold',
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
        'versions that are none',
        'kubeadm',
        { kubernetesVersion: 'new', coreDnsVersion: 'new', nodeLocalCoreDnsVersion: 'x' },
        ['kubernetes-version', 'coredns-version', 'coredns-version'],
      ],
      ['Cloud DNS', 'gke-cloud-dns', {}, ['no-setting']],
      ['EKS Auto Mode without a text', 'eks-auto', { services: [] }, ['no-service', 'corefile-needed']],
      ['a Corefile of kube-dns', 'gke-kube-dns', { current: text(kubeadm('cache 30')) }, ['no-corefile']],
      ['a node cache of GKE', 'gke-kube-dns', { nodeLocal: text(NODE_LOCAL) }, ['no-node-cache']],
      ['a text that is not known', 'eks', { current: undefined }, ['corefile-needed']],
      ['the cluster domain in a separate server block', 'aks', { scope: 'cluster' }, ['scope']],
      [
        'another cluster domain',
        'kubeadm',
        { services: [{ ...REDIS, domain: 'k8s.example.org' }] },
        ['cluster-domain'],
      ],
      [
        'a domain from the environment',
        'kubeadm',
        { current: text(kubeadm('cache').replace('kubernetes cluster.local', 'kubernetes {$D}')) },
        ['environment-variable'],
      ],
      ['a cache from the environment', 'kubeadm', { current: text(kubeadm('cache {$TTL}')) }, ['environment-variable']],
      [
        'an import that may bring a cache',
        'kubeadm',
        { current: text(kubeadm('import custom/*.override')) },
        ['import-may-hold-cache'],
      ],
      ['unbalanced braces', 'kubeadm', { current: text('. {\n cache 30 {\n}') }, ['unbalanced-braces']],
      ['an open quote', 'aks', { current: text('. {\n cache "30\n}') }, ['expected-close-brace']],
      [
        'denial alone with prefetch, which leaks',
        'kubeadm',
        { kubernetesVersion: '1.30', denialOnly: true, current: text(kubeadm('cache 30 {\n prefetch 10\n}')) },
        ['refresh-leaks'],
      ],
      [
        'denial alone with serve_stale, which leaks',
        'kubeadm',
        { kubernetesVersion: '1.30', denialOnly: true, current: text(kubeadm('cache 30 {\n serve_stale\n}')) },
        ['refresh-leaks'],
      ],
      ['a Corefile that imports no server block', 'aks', { current: text(kubeadm('cache 30')) }, ['no-server-import']],
      [
        'a zone that has a server block',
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
        'a Corefile that no Helm values can say',
        'helm',
        { current: text(`(a) {\n whoami\n}\n${DEFAULTS.helm}`) },
        ['helm-values'],
      ],
      [
        'several server blocks with kubespray',
        'kubespray',
        {
          scope: 'cluster',
          current: text(`${DEFAULTS.kubespray}prod.svc.cluster.local:53 {\n kubernetes cluster.local\n cache 30\n}\n`),
        },
        ['several-server-blocks'],
      ],
      [
        "a broken node cache, along with CoreDNS's own",
        'kubeadm',
        { current: text(kubeadm('cache {$X}')), nodeLocal: text('. {\n cache {$X}\n forward . 1.1.1.1\n}') },
        ['environment-variable', 'environment-variable'],
      ],
    ])('fails for %s', (_, id, more, expected) => {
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

    test('prefetch and serve_stale do no harm where both caches are switched off', () => {
      const advice = adviceFor('kubeadm', {
        kubernetesVersion: '1.30',
        current: text(kubeadm('cache 30 {\n       serve_stale\n    }')),
      });
      expect([advice.kind, ...waits(advice)]).toEqual(['edit', '30 30', '0 0']);
    });
  });

  test('thousands of Services are decided in one go, and read as one sentence', () => {
    const services = Array.from({ length: 4000 }, (_, at) => ({ ...REDIS, service: `s${at}` }));
    const advice = adviceFor('kubeadm', { kubernetesVersion: '1.30', services });
    expect(advice.edit!.text.match(/\.prod\.svc\.cluster\.local/g)).toHaveLength(8000);
    expect([advice.before!.sentences.length, advice.after!.sentences.length]).toEqual([2, 2]);
  });
});

describe('notes', () => {
  test('plugins of custom builds are reported with the text and the line', () => {
    const file = parse('. {\n ads\n}');
    expect(foreignNotes(file, file).map((note) => note.split(': it is')[0])).toEqual([
      'Corefile line 2: ads',
      'NodeLocal DNSCache, Corefile line 2: ads',
    ]);
    expect(foreignNotes(undefined, parse('. {\n whoami\n}'))).toEqual([]);
  });

  test("a text without its ConfigMap, and the platform's own ConfigMap, are noted nothing", () => {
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

  test('a Kubernetes whose CoreDNS does not know an option of the text is reported, unless the version is given', () => {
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

  test('several zones of kubernetes are reported, with the one that is taken', () => {
    const two = parse(kubeadm('cache 30').replace('kubernetes cluster.local', 'kubernetes corp.test cluster.local'));
    expect(domainNotes(two, 'cluster.local')).toEqual([
      expect.stringMatching(
        /^the Corefile serves cluster\.local and corp\.test, and cluster\.local is assumed to be the domain of the pods: /,
      ),
    ]);
    expect(domainNotes(parse(kubeadm('cache 30')), 'cluster.local')).toEqual([]);
  });

  test('a template is reported as a template', () => {
    expect(templateNotes(parse('__PILLAR__DNS__DOMAIN__:53 {\n}'), 'a.test')).toEqual([
      'the Corefile is a template: __PILLAR__DNS__DOMAIN__ is read as a.test; fill it in with the same value',
    ]);
    expect(templateNotes(parse('. {\n kubernetes $DNS_DOMAIN\n}', { domain: 'a.test' }), 'a.test')).toHaveLength(1);
    expect(templateNotes(parse(NODE_LOCAL), 'a.test')).toEqual([]);
  });

  test('a text without the plugins that probes ask is reported where there are such probes', () => {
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

  test('a node cache that runs by default is reported, unless its text is given or there is none', () => {
    const notes = (more: object) => nodeCacheNotes(situation('kubespray', more)).length;
    expect([
      notes({}),
      notes({ nodeLocal: text(NODE_LOCAL) }),
      notes({ withoutNodeLocal: true }),
      nodeCacheNotes(situation('kubeadm')).length,
    ]).toEqual([1, 0, 0, 0]);
  });

  test('names that autopath has the cache keep are reported where the scope leaves them there', () => {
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

describe('remedy', () => {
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
  ])('%s with %j: disable is %s', (id, more, disables) => {
    const chosen = choose(id, more);
    expect(chosen.disables).toBe(disables);
    expect(chosen.request).toEqual(
      disables
        ? { zones: [ZONE], disable: ['success', 'denial'] }
        : { zones: [ZONE], disable: [], denial: { capacity: 9984, ttl: 1 } },
    );
  });

  test.each(['disable denial a.test', 'servfail 1s', 'keepttl'])(
    'the option %s proves that CoreDNS knows disable',
    (option) => {
      expect(choose('helm', {}, parse(kubeadm(`cache 30 {\n ${option}\n }`)))).toMatchObject({
        disables: true,
        reason: expect.stringContaining(`the Corefile has ${option.split(' ')[0]}`),
      });
    },
  );

  test('denial alone leaves positive answers in the cache, and says so', () => {
    const chosen = choose('kubeadm', { kubernetesVersion: '1.29', denialOnly: true });
    expect(chosen.request).toEqual({ zones: [ZONE], disable: ['denial'] });
    expect(chosen.costs[0]).toBe(
      'positive answers stay cached, so clients still use the old address of a restarted member',
    );
  });

  test('disable tells that kubeadm up to 1.32 will not migrate it, where such an upgrade may come', () => {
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

  test('the reasons say what is known and what follows', () => {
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
    '%s: a Kubernetes version that tells no CoreDNS is said to tell none',
    (id) => {
      expect(choose(id, { kubernetesVersion: '1.31' }).reason).toMatch(
        /^no CoreDNS version was given \(Kubernetes 1\.31 does not determine it on .+\), and versions before 1\.9\.4 .*\(--coredns-version, coreDnsVersion\)/,
      );
      expect(choose(id, { kubernetesVersion: '1.31', coreDnsVersion: '1.11.1' }).disables).toBe(true);
    },
  );

  test('the text of a node cache has the version of the node cache', () => {
    const reading = (more: Partial<Situation>) => choose('node-local-dns', more, parse(NODE_LOCAL));
    expect([
      reading({ nodeLocalCoreDnsVersion: '1.11.1' }).disables,
      reading({ coreDnsVersion: '1.11.1' }).disables,
      reading({ coreDnsVersion: '1.11.1', nodeLocalCoreDnsVersion: '1.9.3' }).disables,
    ]).toEqual([true, true, false]);
    expect(reading({}).reason).toContain('(--node-local-coredns-version, nodeLocalCoreDnsVersion)');
  });

  test('where Kubernetes brings CoreDNS along, its version may be given instead', () => {
    expect(choose('kubeadm').reason).toContain(
      'specify it (--coredns-version, coreDnsVersion; or --kubernetes-version, kubernetesVersion), so that',
    );
  });

  test('what is not cached on a node goes on to CoreDNS', () => {
    const [cost] = choose('node-local-dns', { nodeLocalCoreDnsVersion: '1.11.1' }, parse(NODE_LOCAL)).costs;
    expect(cost).toBe('every lookup of these names, AAAA included, is forwarded from NodeLocal DNSCache to CoreDNS');
  });

  test('many zones are counted, not listed', () => {
    const reason = remedy(
      situation('helm', { coreDnsVersion: '1.11.1' }),
      ['a.test', 'b.test', 'c.test', 'd.test', 'e.test'],
      PLAIN,
    ).reason;
    expect(reason).toContain('not cached for a.test, b.test, c.test and 2 more; other names are unaffected');
  });

  test('a node cache has a version of its own', () => {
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

  test('a tag of the node cache is not read as a version of CoreDNS', () => {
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

  test('kubespray upgrades by kubeadm, and needs a run of its playbook before', () => {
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
