import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, JsonPatch, Testing, Yaml } from 'cdk8s';
import { parse } from 'yaml';
import { DEFAULTS, FIXED_CACHE, NODE_LOCAL } from './advice/situations';
import {
  ClusterContext,
  CoreDnsPatch,
  CoreDnsPatchProps,
  CurrentCorefile,
  DnsPlatform,
  DnsScope,
  IdentitySnapshot,
} from '../../src';
import { yamlText } from '../../src/dns/advice/yaml-text';
import { kubeadm } from '../model/corefile/corefiles';
import { db, refusal } from '../support';

const folder = mkdtempSync(join(tmpdir(), 'patch-'));
afterAll(() => rmSync(folder, { recursive: true }));

const OLD = CurrentCorefile.fromText(kubeadm('cache 30'));
const PLATFORM = DnsPlatform.kubeadm({ kubernetesVersion: '1.29' });
const OWNER = { platform: PLATFORM, current: OLD, ownsConfiguration: true };

/** An app with a namespaced chart for workloads and another for the cluster's DNS. */
function declare(props: Partial<CoreDnsPatchProps> = {}, namespace?: string) {
  const app = Testing.app();
  const prod = new Chart(app, 'prod', { namespace: 'prod' });
  const dns = new Chart(app, 'dns', { namespace });
  const patch = new CoreDnsPatch(dns, 'coredns', { ...OWNER, ...props });
  return { app, prod, dns, patch };
}

const disabled = (zones: string) =>
  kubeadm(`cache 30 {\n       disable success ${zones}\n       disable denial ${zones}\n    }`);

test('CoreDnsPatch says which cluster domain it assumes if the Corefile has two, unless clusterDomain is set', () => {
  const twoDomains = kubeadm('cache 30').replace('kubernetes cluster.local', 'kubernetes cluster.local corp.local');
  const costs = (clusterDomain?: string) =>
    declare({ current: CurrentCorefile.fromText(twoDomains), services: ['db.prod'], clusterDomain }).patch.costs.join();
  expect(costs()).toContain('is assumed to be the domain of the pods');
  expect(costs('cluster.local')).not.toContain('is assumed to be the domain of the pods');
});

test('CoreDnsPatch renders one ConfigMap in its own chart, and covers the workloads of all charts, including those added later', () => {
  const { app, prod, dns } = declare();
  db({}, prod, 'db');
  db({ headlessService: { name: 'peers' } }, new Chart(app, 'other', { namespace: 'test' }), 'etcd');
  expect(Testing.synth(dns)).toEqual([
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: 'coredns',
        namespace: 'kube-system',
        annotations: {
          'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
          'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=false,Delete=false',
          'kustomize.toolkit.fluxcd.io/prune': 'disabled',
          'kustomize.toolkit.fluxcd.io/ssa': 'merge',
          'helm.sh/resource-policy': 'keep',
        },
      },
      data: { Corefile: disabled('db.prod.svc.cluster.local peers.test.svc.cluster.local') },
    },
  ]);
  expect(Testing.synth(prod).map(({ metadata }) => metadata.namespace)).toEqual(['prod', 'prod', 'prod']);
});

test("CoreDnsPatch adds no variable that Flux would substitute, and leaves substitution on for the user's own variables", () => {
  const { prod, dns } = declare({ current: CurrentCorefile.fromText(kubeadm('cache 30\n    log ${ZONE}')) });
  db({}, prod, 'db');
  const [{ metadata, data }] = Testing.synth(dns);
  expect(data.Corefile.match(/\$\S*/g)).toEqual(['${ZONE}']);
  expect(Object.keys(metadata.annotations)).not.toContain('kustomize.toolkit.fluxcd.io/substitute');
});

test('CoreDnsPatch covers only the listed workloads when the workloads prop is set', () => {
  const { app, prod, patch } = declare();
  const { workload } = db({}, prod, 'db');
  db({}, prod, 'etcd');
  const one = new CoreDnsPatch(new Chart(app, 'one'), 'coredns', {
    ...OWNER,
    workloads: [workload],
  });
  expect(one.corefile).toBe(disabled('db.prod.svc.cluster.local'));
  expect(patch.corefile).toBe(disabled('db.prod.svc.cluster.local etcd.prod.svc.cluster.local'));
});

test('CoreDnsPatch respects the props scope and denialOnly, and takes the cluster domain and Kubernetes version from the context', () => {
  const text = (props: Partial<CoreDnsPatchProps>, domain = 'cluster.local') => {
    const app = Testing.app();
    app.node.setContext(ClusterContext.CLUSTER_DOMAIN, domain);
    app.node.setContext(ClusterContext.KUBERNETES_VERSION, '1.30');
    db({}, new Chart(app, 'prod', { namespace: 'prod' }), 'db');
    const current = CurrentCorefile.fromText(kubeadm('cache 30').replace('cluster.local', domain));
    return new CoreDnsPatch(new Chart(app, 'dns'), 'coredns', {
      ...OWNER,
      platform: DnsPlatform.kubeadm(),
      current,
      ...props,
    }).corefile;
  };
  expect(text({ scope: DnsScope.NAMESPACE })).toContain('disable denial prod.svc.cluster.local\n');
  expect(text({ scope: DnsScope.CLUSTER })).toContain('disable denial cluster.local\n');
  expect(text({ denialOnly: true })).not.toContain('disable success');
  expect(text({}, 'k8s.example.org')).toContain('disable denial db.prod.svc.k8s.example.org\n');
});

test('CoreDnsPatch keeps the name, other keys and labels of the original ConfigMap', () => {
  const current = CurrentCorefile.fromConfigMap(
    yamlText({
      kind: 'ConfigMap',
      metadata: { name: 'dns', namespace: 'infra', labels: { a: 'b' } },
      data: { 'Corefile': kubeadm('cache 30'), 'x.db': 'zone\n' },
      binaryData: { y: 'AA==' },
    }),
  );
  const { prod, dns } = declare({ current, platform: DnsPlatform.selfManaged({ coreDnsVersion: '1.11.1' }) });
  db({}, prod);
  expect(Testing.synth(dns)[0]).toMatchObject({
    metadata: { name: 'dns', namespace: 'infra', labels: { a: 'b' } },
    data: { 'Corefile': disabled('db.prod.svc.cluster.local'), 'x.db': 'zone\n' },
    binaryData: { y: 'AA==' },
  });
});

test('CoreDnsPatch renders no object and no patch when the Corefile needs no change, and returns that Corefile', () => {
  const { prod, dns, patch } = declare({ current: CurrentCorefile.fromText(kubeadm(FIXED_CACHE)) });
  db({}, prod);
  expect(Testing.synth(dns)).toEqual([]);
  expect([patch.isNeeded, patch.apiObject, patch.jsonPatch]).toEqual([false, undefined, undefined]);
  expect(patch.corefile).toBe(kubeadm(FIXED_CACHE));
});

test.each<[string, DnsPlatform, string, string]>([
  ['aks', DnsPlatform.aks(), 'ConfigMap/coredns-custom', 'kube-system'],
  ['rke2', DnsPlatform.rke2(), 'HelmChartConfig/rke2-coredns', 'kube-system'],
  ['openshift', DnsPlatform.openShift(), 'DNS/default', 'undefined'],
])('CoreDnsPatch renders the object that configures DNS on %s (%s)', (id, platform, object, namespace) => {
  const { prod, dns } = declare({ platform, current: CurrentCorefile.fromText(DEFAULTS[id]!) }, 'team');
  db({}, prod);
  expect(Testing.synth(dns).map(({ kind, metadata }) => `${kind}/${metadata.name} ${metadata.namespace}`)).toEqual([
    `${object} ${namespace}`,
  ]);
});

test('CoreDnsPatch leaves the chart empty and provides the change as text on EKS, kOps, kubespray and Helm', () => {
  const texts = (id: string, platform: DnsPlatform) => {
    const { prod, dns, patch } = declare({ platform, current: CurrentCorefile.fromText(DEFAULTS[id]!) });
    db({}, prod);
    expect(patch.corefile).toContain('denial');
    expect(Testing.synth(dns)).toEqual([]);
    return patch;
  };
  const eks = texts('eks', DnsPlatform.eks({ kubernetesVersion: '1.30' }));
  expect(JSON.parse(eks.eksConfigurationValues!)).toEqual({ corefile: eks.corefile });
  expect([eks.helmValues, eks.jsonPatch, eks.serverBlock]).toEqual([undefined, undefined, undefined]);
  expect(parse(texts('kops', DnsPlatform.kops()).kopsSpec!).spec.kubeDNS.provider).toBe('CoreDNS');
  expect(parse(texts('kubespray', DnsPlatform.kubespray()).kubesprayVariables!)).toHaveProperty(
    'coredns_default_zone_cache_block',
  );
  expect(parse(texts('helm', DnsPlatform.helmChart()).helmValues!).servers).toHaveLength(1);
});

function warnings(props: Partial<CoreDnsPatchProps>, use?: (patch: CoreDnsPatch) => unknown): string[] {
  const { app, prod, patch } = declare(props);
  db({}, prod);
  use?.(patch);
  const written: string[] = [];
  const stderr = jest.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(String(text)) > 0);
  app.synth();
  stderr.mockRestore();
  return written.filter((text) => text.includes('[dns/coredns]'));
}

describe('when CoreDnsPatch has nothing to render', () => {
  const GKE = { platform: DnsPlatform.gkeKubeDns(), current: undefined };

  test('on GKE, the synth warns once that nothing can be changed, and names the alternative', () => {
    const [warning, ...more] = warnings(GKE);
    expect(warning.split('\n')).toEqual([
      "warning [dns/coredns] nothing is written, because the cluster's DNS cannot be changed (GKE with kube-dns)",
      expect.stringContaining('kube-dns has no Corefile'),
      expect.stringContaining('caches a negative answer for up to 5 s'),
      expect.stringContaining('has not been measured'),
      '  remove this CoreDnsPatch; if members must find each other immediately, use addPeerServices()',
      '',
    ]);
    expect(more).toEqual([]);
  });

  test('with a Corefile that needs no change, the synth says how soon pods are found', () => {
    expect(warnings({ current: CurrentCorefile.fromText(kubeadm(FIXED_CACHE)), ownsConfiguration: undefined })).toEqual(
      [
        "info [dns/coredns] nothing is written, because the cluster's DNS needs no change (kubeadm)\n" +
          '  CoreDNS already expires these names soon enough: its Corefile needs no change\n' +
          '  currently, a peer that was looked up too early and one that restarted are both found at once\n',
      ],
    );
  });

  test('the synth still warns after writeFiles() was called, because that method does not say why it wrote nothing', () => {
    expect(warnings(GKE, (patch) => patch.writeFiles(join(folder, 'gke')))).toHaveLength(1);
  });

  test('the synth does not warn if the app has read isNeeded or reasons', () => {
    expect(warnings(GKE, (patch) => patch.isNeeded)).toEqual([]);
    expect(warnings(GKE, (patch) => patch.reasons)).toEqual([]);
  });
});

test('CoreDnsPatch provides its change as a Kustomize Component, a strategic merge patch, and a JSON patch that first tests for the old Corefile', () => {
  const { prod, patch } = declare();
  db({}, prod);
  expect(JSON.parse(patch.jsonPatch!).map(({ op }: any) => op)).toEqual(['test', 'replace']);
  expect(parse(patch.kustomizePatch!).kind).toBe('Component');
  expect(parse(patch.strategicMergePatch!).data.Corefile).toBe(patch.corefile);
});

test('CoreDnsPatch renders a second ConfigMap for NodeLocal DNSCache', () => {
  const { prod, dns } = declare({
    platform: DnsPlatform.kubeadm({
      kubernetesVersion: '1.29',
      nodeLocalDns: CurrentCorefile.fromText(NODE_LOCAL),
      nodeLocalCoreDnsVersion: '1.11.1',
    }),
  });
  db({}, prod);
  expect(Testing.synth(dns).map(({ metadata }) => metadata.name)).toEqual(['coredns', 'node-local-dns']);
});

test('CoreDnsPatch provides no object or patch for CoreDNS when only NodeLocal DNSCache needs a change', () => {
  const { prod, dns, patch } = declare({
    current: CurrentCorefile.fromText(kubeadm(FIXED_CACHE)),
    platform: DnsPlatform.kubeadm({ nodeLocalDns: CurrentCorefile.fromText(NODE_LOCAL) }),
  });
  db({}, prod);
  expect(Testing.synth(dns).map(({ metadata }) => metadata.name)).toEqual(['node-local-dns']);
  expect([patch.isNeeded, patch.apiObject, patch.jsonPatch, patch.strategicMergePatch]).toEqual([
    true,
    undefined,
    undefined,
    undefined,
  ]);
  expect(parse(patch.kustomizePatch!).patches).toHaveLength(1);
});

test('CoreDnsPatch reports the DNS delays before and after the change, with its reasons and drawbacks', () => {
  const { prod, patch } = declare();
  db({}, prod);
  expect(patch.today[0]).toBe(
    'a peer looked up too early stays invisible for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
  );
  expect(patch.afterwards[0]).toBe(
    'a peer looked up too early is found as soon as CoreDNS learns of it, because cache has disable denial for the name',
  );
  expect(patch.reasons[0]).toContain('CoreDNS 1.11.1 or later');
  expect(patch.costs.at(-1)).toContain('within 37.5 s');
});

test('CoreDnsPatch applies addJsonPatch() whether it is called before or after the rendered object is first read', () => {
  const { prod, dns, patch } = declare();
  patch.addJsonPatch(JsonPatch.add('/metadata/labels', { early: 'x' }));
  db({}, prod);
  expect(patch.apiObject?.name).toBe('coredns');
  patch.addJsonPatch(JsonPatch.add('/metadata/labels/late', 'y'));
  expect(Testing.synth(dns)[0].metadata.labels).toEqual({ early: 'x', late: 'y' });
});

test('CoreDnsPatch keeps its JSON patches if a workload is declared after a synth', () => {
  const { prod, dns, patch } = declare();
  db({}, prod);
  Testing.synth(dns);
  patch.addJsonPatch(JsonPatch.add('/metadata/labels', { team: 'x' }));
  db({}, prod, 'etcd');
  expect(Testing.synth(dns)).toMatchObject([
    {
      metadata: { labels: { team: 'x' } },
      data: { Corefile: disabled('db.prod.svc.cluster.local etcd.prod.svc.cluster.local') },
    },
  ]);
});

test('CoreDnsPatch covers the Services of another app if they are exported with servicesOf() and passed in servicesFiles', () => {
  const theirs = new Chart(Testing.app(), 'theirs', { namespace: 'shop' });
  db({}, theirs, 'kafka');
  db({}, theirs, 'etcd');
  expect(CoreDnsPatch.servicesOf(theirs.node.root)).toBe('etcd.shop\nkafka.shop\n');
  const path = join(folder, 'services.txt');
  writeFileSync(path, `# of the shop\n${CoreDnsPatch.servicesOf(theirs)}\n`);
  const { prod, patch } = declare({ servicesFiles: [path], services: ['redis.cache'] });
  db({}, prod);
  expect(patch.corefile).toBe(
    disabled(
      ['db.prod', 'etcd.shop', 'kafka.shop', 'redis.cache'].map((name) => `${name}.svc.cluster.local`).join(' '),
    ),
  );
});

test('CoreDnsPatch writes the key cdk8s-stateful in coredns-custom, unless the key prop is set', () => {
  const key = (wish?: string) => {
    const { prod, dns } = declare({ platform: DnsPlatform.k3s(), current: undefined, key: wish });
    db({}, prod);
    return Object.keys(Testing.synth(dns)[0].data);
  };
  expect([key(), key('team-a')]).toEqual([['cdk8s-stateful.server'], ['team-a.server']]);
});

test('the identity snapshot lists the Services of a patch, although the default key covers all others too', () => {
  const { app, prod } = declare({ platform: DnsPlatform.k3s(), current: undefined });
  db({}, prod);
  expect(IdentitySnapshot.complete(app).text.split('CoreDnsPatch')[1]).toMatch(
    /covers:? +db\.prod\.svc\.cluster\.local\n/,
  );
});

test('CoreDnsPatch and DnsPlatform copy their props, so the app can reuse them for another patch', () => {
  const app = Testing.app();
  const prod = new Chart(app, 'prod', { namespace: 'prod' });
  const options = { coreDnsVersion: '1.11.1' };
  const platform = DnsPlatform.kubeadm(options);
  options.coreDnsVersion = '1.8.0';
  const workloads = [db({}, prod).workload];
  const props = { ...OWNER, platform, workloads, services: ['redis.cache'], scope: DnsScope.SERVICE };
  const patch = new CoreDnsPatch(new Chart(app, 'dns'), 'coredns', props);
  workloads.push(db({}, prod, 'later').workload);
  props.services.push('kafka.shop');
  props.scope = DnsScope.CLUSTER;
  expect(patch.corefile).toBe(disabled('db.prod.svc.cluster.local redis.cache.svc.cluster.local'));
});

describe('app.synth() with a CoreDnsPatch', () => {
  const synth = (current: CurrentCorefile, charts = 1, props: Partial<CoreDnsPatchProps> = {}) => {
    const outdir = mkdtempSync(join(folder, 'out-'));
    const app = new App({ outdir });
    for (let at = 0; at < charts; at++) db({}, new Chart(app, `prod-${at}`, { namespace: `prod-${at}` }));
    const patch = new CoreDnsPatch(new Chart(app, 'dns'), 'coredns', { ...OWNER, current, ...props });
    return { app, outdir, patch };
  };

  test('writes a ConfigMap that contains the patched Corefile byte for byte', () => {
    const { app, outdir, patch } = synth(OLD);
    app.synth();
    expect(parse(readFileSync(join(outdir, 'dns.k8s.yaml'), 'utf8')).data.Corefile).toBe(patch.corefile);
    expect(Yaml.load(join(outdir, 'dns.k8s.yaml'))[0].data.Corefile).toBe(patch.corefile);
  });

  test('throws and writes no file if the Corefile cannot be patched', () => {
    const { app, outdir } = synth(CurrentCorefile.fromText(kubeadm('cache {$TTL}')));
    expect(() => app.synth()).toThrow(
      'environment-variable: Corefile line 16: {$TTL} depends on the environment of CoreDNS; replace the variable with its value',
    );
    expect(readdirSync(outdir)).toEqual([]);
  });

  test('reads a file of Service names only once, however many charts there are', () => {
    const path = join(folder, 'once.txt');
    writeFileSync(path, 'redis.cache\n');
    const { app, outdir, patch } = synth(OLD, 20, { servicesFiles: [path] });
    expect(patch.corefile).toContain('db.prod-19.svc.cluster.local');
    rmSync(path);
    app.synth();
    expect(readFileSync(join(outdir, 'dns.k8s.yaml'), 'utf8')).toContain('redis.cache.svc.cluster.local');
  });
});

describe('the validation of CoreDnsPatch', () => {
  const lines = (props: Partial<CoreDnsPatchProps>, workload = true) => {
    const { prod, dns } = declare(props);
    if (workload) db({}, prod);
    return refusal(dns)
      .split('\n')
      .slice(1)
      .map((line) => /\[dns\/coredns\] (.*)$/.exec(line)![1]);
  };

  test('reports all problems with the props at once', () => {
    expect(
      lines({
        current: CurrentCorefile.fromFile(join(folder, 'missing')),
        platform: DnsPlatform.kubeadm({ nodeLocalDns: CurrentCorefile.fromText('') }),
        services: ['redis'],
        servicesFiles: [join(folder, 'nowhere')],
        clusterDomain: 'a..b',
        key: 'a/b',
      }).map((line) => line.split(':')[0]),
    ).toEqual(['unusable', 'unusable', 'cluster-domain', 'services-file', 'service-name', 'key']);
  });

  test('fails for an app without workloads', () => {
    expect(lines({}, false)).toEqual([
      'no-service: services: there is no headless Service whose names could be excluded from the caches; specify one, as <service>.<namespace>',
    ]);
  });

  test('fails for GKE with Cloud DNS, and suggests workarounds', () => {
    expect(lines({ platform: DnsPlatform.gkeCloudDns(), current: undefined })).toEqual([
      'no-setting: GKE with Cloud DNS: Cloud DNS has no Corefile, and it has no known cache setting; let the members retry until their peers answer, ' +
        'or give each member its own Service, whose name exists before the pod does',
    ]);
  });

  test('fails on a Gardener version whose NodeLocal DNSCache would copy the server block, unless there is no such cache', () => {
    const gardener = (withoutNodeLocalDns: boolean) => ({
      platform: DnsPlatform.gardener({ gardenerVersion: '1.140', withoutNodeLocalDns }),
      current: undefined,
    });
    expect(lines(gardener(false))).toEqual([expect.stringMatching(/^node-cache-copies: Gardener 1\.140\.0: /)]);
    expect(() => lines(gardener(true))).toThrow('the synth was not refused');
  });

  test('fails on Gardener of an unknown version, which may be such a version', () => {
    expect(lines({ platform: DnsPlatform.gardener(), current: undefined })).toEqual([
      expect.stringMatching(
        /^node-cache-copies: Gardener of an unknown version: .*gardenerVersion.*withoutNodeLocalDns/,
      ),
    ]);
  });

  test.each([DnsScope.SERVICE, DnsScope.NAMESPACE])(
    'fails for the scope %s without a key of coredns-custom',
    (scope) => {
      expect(lines({ platform: DnsPlatform.aks(), current: undefined, scope })).toEqual([
        expect.stringMatching(/^scope-without-key: .*leave out the scope; or specify a key/),
      ]);
    },
  );

  test('fails for a line in servicesFiles that is not a valid Service name', () => {
    const path = join(folder, 'wrong.txt');
    writeFileSync(path, 'redis.prod\nredis\n');
    expect(lines({ servicesFiles: [path] })).toEqual([
      `service-name: ${path} line 2: "redis" is not a valid Service name; write <service>.<namespace>`,
    ]);
  });

  test('makes the getters and writeFiles() throw if the Corefile is invalid', () => {
    const { prod, patch } = declare({ current: CurrentCorefile.fromText('. {') });
    db({}, prod);
    for (const ask of [
      () => patch.corefile,
      () => patch.reasons,
      () => patch.apiObject,
      () => patch.writeFiles(join(folder, 'refused')),
    ]) {
      expect(ask).toThrow('[dns/coredns] cannot generate the DNS change:\n  expected-close-brace');
    }
    expect(existsSync(join(folder, 'refused'))).toBe(false);
  });
});

describe('two CoreDnsPatch constructs in one app', () => {
  type Wish = Partial<CoreDnsPatchProps> & { readonly cluster?: string };
  const AKS = DnsPlatform.aks();
  /** A chart for each patch, which is for the workload of its number. */
  const refused = (wishes: Wish[]) => {
    const app = Testing.app();
    const prod = new Chart(app, 'prod', { namespace: 'prod' });
    const charts = wishes.map(({ cluster, ...props }, at) => {
      const { workload } = db({}, prod, `db-${at}`);
      const chart = new Chart(app, `dns-${at}`);
      if (cluster !== undefined) chart.node.setContext(ClusterContext.CLUSTER, cluster);
      new CoreDnsPatch(chart, 'patch', { ...OWNER, workloads: [workload], ...props });
      return chart;
    });
    return charts.flatMap((chart) => chart.node.children.flatMap(({ node }) => node.validate()));
  };

  test('fail if they change the same Corefile, and the error names both', () => {
    expect(refused([{}, {}])).toEqual([
      'second-patch: dns-0/patch and dns-1/patch: both change the Corefile of ConfigMap kube-system/coredns: the one that is applied last reverts the other, or prevents CoreDNS from starting; ' +
        'list all Services in one patch; or, if the patches are for different clusters, set ClusterContext.CLUSTER to a different name on the charts of each cluster',
    ]);
    expect(refused([{}, {}, {}])).toHaveLength(3);
  });

  test('fail if they change the same key or the same zone in coredns-custom', () => {
    const custom = { platform: AKS, current: undefined };
    expect(
      refused([
        { ...custom, key: 'a' },
        { ...custom, key: 'a' },
      ]),
    ).toEqual([
      expect.stringContaining('dns-0/patch and dns-1/patch: both change the key a.server of ConfigMap coredns-custom'),
    ]);
    expect(
      refused([
        { ...custom, key: 'a' },
        { ...custom, key: 'b', services: ['db-0.prod'] },
      ]),
    ).toEqual([
      expect.stringContaining('both change the zone db-0.prod.svc.cluster.local in ConfigMap coredns-custom'),
    ]);
    expect(refused([custom, custom])).toEqual([]);
  });

  test.each([['a'], [undefined]])('fail if both own coredns-custom, and have the different keys %s and b', (key) => {
    const custom = { platform: AKS, current: undefined };
    expect(
      refused([
        { ...custom, key },
        { ...custom, key: 'b' },
      ]),
    ).toEqual([expect.stringContaining('both change the whole ConfigMap coredns-custom')]);
  });

  test('can write patches for different keys of coredns-custom', () => {
    const app = Testing.app();
    for (const key of ['a', 'b']) {
      const props = { platform: AKS, ownsConfiguration: false, services: [`${key}.prod`], key };
      new CoreDnsPatch(new Chart(app, key), 'patch', props).writeFiles(join(folder, `key-${key}`));
    }
    expect(() => app.synth()).not.toThrow();
  });

  test('fail if they change the same EKS add-on or the same OpenShift DNS operator', () => {
    const eks = {
      platform: DnsPlatform.eks({ kubernetesVersion: '1.30' }),
      current: CurrentCorefile.fromText(DEFAULTS.eks!),
    };
    expect(refused([eks, eks]).filter((line) => line.startsWith('second-patch'))).toHaveLength(1);
    expect(
      refused([
        { platform: DnsPlatform.openShift(), current: undefined },
        { platform: DnsPlatform.openShift(), current: undefined },
      ]),
    ).toHaveLength(1);
  });

  test.each<[string, Wish, Wish]>([
    ['their charts have different cluster names', { cluster: 'eu' }, { cluster: 'us' }],
    ['they are for different platforms', {}, { platform: DnsPlatform.kind({ kubernetesVersion: '1.29' }) }],
    [
      'they are for different Kubernetes versions',
      {},
      { platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.30' }) },
    ],
    ['they start from different Corefiles', {}, { current: CurrentCorefile.fromText(kubeadm('cache 60')) }],
    [
      'they change different ConfigMaps',
      {},
      {
        current: CurrentCorefile.fromConfigMap(
          yamlText({
            kind: 'ConfigMap',
            metadata: { name: 'dns', namespace: 'infra' },
            data: { Corefile: kubeadm('cache 30') },
          }),
        ),
      },
    ],
    [
      'neither needs to change anything',
      { current: CurrentCorefile.fromText(kubeadm(FIXED_CACHE)) },
      { current: CurrentCorefile.fromText(kubeadm(FIXED_CACHE)) },
    ],
  ])('are accepted if %s', (_, one, other) => expect(refused([one, other])).toEqual([]));

  test('fail if they change the same NodeLocal DNSCache Corefile, even on different platforms', () => {
    const front = CurrentCorefile.fromText(NODE_LOCAL);
    expect(
      refused([
        { platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.29', nodeLocalDns: front }) },
        {
          platform: DnsPlatform.kind({ kubernetesVersion: '1.30', nodeLocalDns: front }),
          current: CurrentCorefile.fromText(kubeadm('cache 60')),
        },
      ]),
    ).toEqual([expect.stringContaining('both change the Corefile of ConfigMap kube-system/node-local-dns')]);
  });

  test('fail if they are in the same chart, even on different platforms', () => {
    const { dns, prod } = declare();
    db({}, prod);
    new CoreDnsPatch(dns, 'second', { ...OWNER, platform: DnsPlatform.kind({ kubernetesVersion: '1.30' }) });
    expect(refusal(dns)).toContain('second-patch: dns/coredns and dns/second');
  });

  test('make writeFiles() of the second one throw if they change the same Corefile', () => {
    const { dns, prod, patch } = declare();
    const { workload } = db({}, prod);
    const second = new CoreDnsPatch(dns, 'second', { ...OWNER, workloads: [workload] });
    expect(() => second.writeFiles(join(folder, 'second'))).toThrow(
      '[dns/second] second-patch: dns/coredns and dns/second: both change the Corefile of ConfigMap kube-system/coredns',
    );
    expect(existsSync(join(folder, 'second'))).toBe(false);
    expect(patch.writeFiles(join(folder, 'first'))).not.toEqual([]);
  });
});

test('CoreDnsPatch.writeFiles() writes one file per format into the given directory', () => {
  const { prod, patch } = declare();
  db({}, prod);
  const into = join(folder, 'files');
  expect(patch.writeFiles(into)).toEqual(
    ['coredns.patch.json', 'kustomization.yaml', 'coredns.yaml', 'coredns.patch.yaml', 'coredns.Corefile'].map((name) =>
      join(into, name),
    ),
  );
  expect(readFileSync(join(into, 'coredns.Corefile'), 'utf8')).toBe(patch.corefile);
});

test('CoreDnsPatch.writeFiles() refuses to overwrite the file that the current Corefile was read from', () => {
  const path = join(folder, 'coredns.yaml');
  writeFileSync(
    path,
    yamlText({ kind: 'ConfigMap', metadata: { name: 'coredns' }, data: { Corefile: kubeadm('cache 30') } }),
  );
  const before = readFileSync(path, 'utf8');
  const { prod, patch } = declare({ current: CurrentCorefile.fromFile(path) });
  db({}, prod);
  expect(() => patch.writeFiles(folder)).toThrow(
    `${path} is an input file and would be overwritten, so the next synth would start from its own output; choose another directory`,
  );
  expect([readFileSync(path, 'utf8'), existsSync(join(folder, 'coredns.patch.json'))]).toEqual([before, false]);
});

test('CoreDnsPatch.writeFiles() refuses to write into the output directory of the app, whose files are applied as manifests', () => {
  const { app, prod, patch } = declare();
  db({}, prod);
  expect(() => patch.writeFiles(join(app.outdir, 'dns'))).toThrow(
    'a patch is not a Kubernetes object; choose a directory outside it',
  );
});
