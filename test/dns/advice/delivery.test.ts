import * as fc from 'fast-check';
import { parse } from 'yaml';
import { adviceFor, DEFAULTS, NODE_LOCAL, text, ZONE } from './situations';
import { Current } from '../../../src/dns/advice/current';
import { ALL_FORMATS, deliver, deliverAll, Format, formatsOf } from '../../../src/dns/advice/deliver';
import { configMap } from '../../../src/dns/advice/delivery/config-map';
import { corednsCustom, corednsCustomPatch, serverBlockText } from '../../../src/dns/advice/delivery/coredns-custom';
import { corefile } from '../../../src/dns/advice/delivery/corefile';
import { dnsOperator, dnsOperatorPatch } from '../../../src/dns/advice/delivery/dns-operator';
import { eksConfigurationValues } from '../../../src/dns/advice/delivery/eks';
import { kept } from '../../../src/dns/advice/delivery/gitops';
import { helmChartConfig, helmValuesFile } from '../../../src/dns/advice/delivery/helm';
import { corefileInComponent, jsonPatch } from '../../../src/dns/advice/delivery/json-patch';
import { kops } from '../../../src/dns/advice/delivery/kops';
import { kubespray } from '../../../src/dns/advice/delivery/kubespray';
import { kustomize } from '../../../src/dns/advice/delivery/kustomize';
import { strategicMerge } from '../../../src/dns/advice/delivery/strategic-merge';
import { renderHelmServers } from '../../../src/dns/advice/helm-template';
import { PLATFORMS } from '../../../src/dns/advice/platforms';
import { parse as parseCorefile } from '../../../src/model/corefile/parse';
import { corefiles } from '../../model/corefile/arbitraries';

describe('the output files of a DNS change', () => {
  const known = { coreDnsVersion: '1.11.1' };
  const [only] = [(id: string, format: Format, more = {}) => deliver(adviceFor(id, { ...known, ...more }), format)[0]];
  const words = (corefile: string) =>
    parseCorefile(corefile)
      .tokens.map((token) => token.text)
      .join(' ');

  test.each(PLATFORMS.filter(({ delivery }) => delivery !== 'no-setting').map(({ id }) => id))(
    'for the platform %s match the snapshot',
    (id) => {
      const files = deliverAll(adviceFor(id, known));
      const shown = files.map(
        ({ fileName, text: written, how }) =>
          `--- ${fileName}\n${how(fileName)
            .map((line) => `# ${line}\n`)
            .join('')}${written}`,
      );
      expect(`\n${shown.join('')}`).toMatchSnapshot();
    },
  );

  test('mark the plain Corefile as for review only on a platform that overwrites an edited ConfigMap', () => {
    const how = (id: string) => deliver(adviceFor(id, { coreDnsVersion: '1.11.1' }), 'corefile')[0].how('Corefile');
    expect(how('eks')).toEqual([
      'for review only: this is the new Corefile; the platform needs it in the format eks-configuration-values, and overwrites an edited ConfigMap',
    ]);
    expect(how('kubeadm')).toEqual(['the value of the key Corefile in ConfigMap kube-system/coredns']);
  });

  test('come in exactly fifteen formats, such as configmap, json-patch and helm-values', () => {
    expect(ALL_FORMATS).toEqual([
      'json-patch',
      'kustomize',
      'configmap',
      'strategic-merge',
      'corefile',
      'merge-patch',
      'coredns-custom',
      'server-block',
      'eks-configuration-values',
      'helm-values',
      'helm-chart-config',
      'kops',
      'k0s',
      'kubespray',
      'dns-operator',
    ]);
  });

  test('contain the edited Corefile byte for byte in the EKS values, the kOps spec, the patches and the ConfigMap', () => {
    const edited = (id: string) => adviceFor(id, known).edit!.text;
    expect(JSON.parse(only('eks', 'eks-configuration-values').text)).toEqual({ corefile: edited('eks') });
    expect(parse(only('kops', 'kops').text).spec.kubeDNS).toEqual({
      provider: 'CoreDNS',
      externalCoreFile: edited('kops'),
    });
    expect(parse(only('kubeadm', 'configmap').text).data).toEqual({ Corefile: edited('kubeadm') });
    expect(parse(only('kubeadm', 'strategic-merge').text).data).toEqual({ Corefile: edited('kubeadm') });
    expect(only('kubeadm', 'corefile').text).toBe(edited('kubeadm'));
    const guarded = [
      { op: 'test', path: '/data/Corefile', value: DEFAULTS.kubeadm },
      { op: 'replace', path: '/data/Corefile', value: edited('kubeadm') },
    ];
    expect(JSON.parse(only('kubeadm', 'json-patch').text)).toEqual(guarded);
    expect(JSON.parse(parse(only('kubeadm', 'kustomize').text).patches[0].patch)).toEqual(guarded);
  });

  test('for RKE2 and the Helm chart contain values that render to the same tokens as the edited Corefile', () => {
    const rke2 = parse(parse(only('rke2', 'helm-chart-config').text).spec.valuesContent);
    expect(words(renderHelmServers(rke2, { domain: 'cluster.local' }))).toBe(
      words(adviceFor('rke2', known).edit!.text),
    );
    expect(words(renderHelmServers(parse(only('helm', 'helm-values').text), {}))).toBe(
      words(adviceFor('helm', known).edit!.text),
    );
  });

  test('for kubespray contain only the cache directive, without its indentation', () => {
    expect(parse(only('kubespray', 'kubespray').text)).toEqual({
      coredns_default_zone_cache_block: `cache 30 {\n    disable success ${ZONE}\n    disable denial ${ZONE}\n}\n`,
    });
  });

  test('cover NodeLocal DNSCache too, in a separate file unless the format can hold both changes', () => {
    const files = (id: string, format: Format) =>
      deliver(adviceFor(id, { ...known, nodeLocal: text(NODE_LOCAL) }), format).map(({ fileName }) => fileName);
    expect(files('kubeadm', 'configmap')).toEqual(['coredns.yaml', 'node-local-dns.yaml']);
    expect(files('kubeadm', 'json-patch')).toEqual(['coredns.patch.json', 'node-local-dns.patch.json']);
    expect(files('kubeadm', 'kustomize')).toEqual(['kustomization.yaml']);
    expect(files('eks', 'eks-configuration-values')).toEqual([
      'eks-configuration-values.json',
      'node-local-dns.patch.json',
    ]);
    expect(files('kops', 'kops')).toEqual(['kops-kube-dns.yaml']);
    expect(files('aks', 'coredns-custom')).toEqual(['coredns-custom.yaml', 'node-local-dns.yaml']);
    expect(files('gke-kube-dns', 'configmap')).toEqual([]);
  });

  test('are not written in any format when the cluster needs no change', () => {
    expect(deliverAll(adviceFor('talos'))).toEqual([]);
    expect(deliverAll(adviceFor('gke-kube-dns'))).toEqual([]);
  });

  test('come with a Kubernetes object to add to a cdk8s chart only if the file is a complete manifest', () => {
    const objects = (id: string) =>
      deliverAll(adviceFor(id, known))
        .filter(({ object }) => object)
        .map(({ object }) => `${object!.kind}/${object!.metadata.name}`);
    expect(['kubeadm', 'eks', 'rke2', 'helm', 'kops', 'kubespray', 'openshift', 'aks'].map(objects)).toEqual([
      ['ConfigMap/coredns'],
      [],
      ['HelmChartConfig/rke2-coredns'],
      [],
      [],
      [],
      ['DNS/default'],
      ['ConfigMap/coredns-custom'],
    ]);
    for (const { object, text: written } of PLATFORMS.flatMap(({ id, delivery }) =>
      delivery === 'no-setting' ? [] : deliverAll(adviceFor(id, known)),
    )) {
      if (object) expect(parse(written)).toEqual(object);
    }
  });

  test('cannot be requested in a format that the platform does not support', () => {
    expect(() => deliver(adviceFor('eks', known), 'configmap')).toThrow(
      'the EKS add-on does not support the format configmap: it supports eks-configuration-values, corefile',
    );
    expect(formatsOf('no-setting')).toEqual([]);
  });
});

describe('the ConfigMap output format', () => {
  const current: Current = {
    corefile: 'old\n',
    otherData: { 'example.db': 'zone\n', 'Corefile-backup': 'older\n' },
    binaryData: { logo: 'AA==' },
    immutable: false,
    metadata: {
      name: 'coredns',
      namespace: 'kube-system',
      labels: { 'k8s-app': 'kube-dns' },
      annotations: { 'a.test/b': 'c' },
    },
  };
  const edit = { current, name: 'coredns', namespace: 'kube-system', text: 'new {\n}\n' };

  test('keeps the other keys, labels and annotations of the original ConfigMap', () => {
    expect(parse(configMap(edit).text)).toEqual({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: 'coredns',
        namespace: 'kube-system',
        labels: { 'k8s-app': 'kube-dns' },
        annotations: {
          'a.test/b': 'c',
          'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
          'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=false,Delete=false',
          'kustomize.toolkit.fluxcd.io/prune': 'disabled',
          'kustomize.toolkit.fluxcd.io/ssa': 'merge',
          'helm.sh/resource-policy': 'keep',
        },
      },
      data: { 'Corefile': 'new {\n}\n', 'example.db': 'zone\n', 'Corefile-backup': 'older\n' },
      binaryData: { logo: 'AA==' },
    });
  });

  test('comes without a command, because an apply can remove what others have written', () => {
    expect(configMap(edit).how('new.yaml')).toEqual([
      'new.yaml holds the whole ConfigMap, so add it only to the manifests of its single owner: applying it can remove what others have written, which the default format does not',
    ]);
  });
});

describe('the coredns-custom output format', () => {
  const BLOCK = { key: 'redis.prod.server', text: 'a.test:53 {\n    errors\n}\n', zones: ['a.test'], isShared: false };

  test('is a ConfigMap with one key, annotated so that Flux does not prune it', () => {
    const { metadata, data } = parse(corednsCustom(BLOCK, 'kube-system').text);
    expect([metadata.name, metadata.namespace, data]).toEqual([
      'coredns-custom',
      'kube-system',
      { 'redis.prod.server': BLOCK.text },
    ]);
    expect(metadata.annotations['kustomize.toolkit.fluxcd.io/prune']).toBe('disabled');
  });

  test('is by default a merge patch with only that key, whose command creates a missing ConfigMap', () => {
    const { text: patch, how } = corednsCustomPatch(BLOCK, 'kube-system');
    expect(JSON.parse(patch)).toEqual({ data: { 'redis.prod.server': BLOCK.text } });
    expect(how('patch.json')[0]).toBe(
      'kubectl -n kube-system get configmap coredns-custom -o name || kubectl -n kube-system create configmap coredns-custom && ' +
        'kubectl -n kube-system patch configmap coredns-custom --type merge --field-manager cdk8s-stateful --patch-file patch.json',
    );
  });

  test('can also be written as a plain file that contains only the server block', () =>
    expect(serverBlockText(BLOCK)).toMatchObject({ fileName: 'redis.prod.server', text: BLOCK.text }));
});

describe('the output format for the OpenShift DNS operator', () => {
  test('is by default a merge patch of one field', () => {
    const { text: patch, how } = dnsOperatorPatch(1);
    expect([JSON.parse(patch), how('patch.json')[0]]).toEqual([
      { spec: { cache: { negativeTTL: '1s' } } },
      'kubectl patch dns.operator.openshift.io default --type merge --field-manager cdk8s-stateful --patch-file patch.json',
    ]);
  });

  test('sets only spec.cache.negativeTTL on the cluster-scoped DNS resource', () => {
    const { apiVersion, kind, metadata, spec } = parse(dnsOperator(1).text);
    expect([apiVersion, kind, metadata.name, metadata.namespace, spec]).toEqual([
      'operator.openshift.io/v1',
      'DNS',
      'default',
      undefined,
      { cache: { negativeTTL: '1s' } },
    ]);
  });
});

describe('the configuration values for the EKS add-on', () => {
  test('hold any Corefile byte for byte, as one line of JSON', async () => {
    await fc.assert(
      fc.property(corefiles, (given) => {
        const values = eksConfigurationValues({
          current: text(''),
          name: 'coredns',
          namespace: 'kube-system',
          text: given,
        }).text;
        expect(JSON.parse(values)).toEqual({ corefile: given });
        expect(values.trimEnd()).not.toContain('\n');
      }),
    );
  });
});

describe('the GitOps annotations of a DNS object', () => {
  test('stop Argo CD, Flux and Helm from deleting or replacing the object', () => {
    expect(kept()).toEqual({
      'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
      'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=false,Delete=false',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
      'kustomize.toolkit.fluxcd.io/ssa': 'merge',
      'helm.sh/resource-policy': 'keep',
    });
  });

  test('keep existing annotations and sync options, except those that would allow the object to be deleted', () => {
    expect(kept({ 'a.test/b': 'c', 'argocd.argoproj.io/sync-options': 'Prune=true, Validate=false' })).toMatchObject({
      'a.test/b': 'c',
      'argocd.argoproj.io/sync-options': 'Validate=false,ServerSideApply=true,Prune=false,Delete=false',
    });
  });
});

describe('the Helm output formats', () => {
  const edit = {
    current: text(''),
    name: 'coredns',
    namespace: 'kube-system',
    text: '.:53 {\n kubernetes cluster.local in-addr.arpa\n}\n',
  };

  test('leave out the cluster domain in a HelmChartConfig, because the RKE2 chart adds it, but keep it in a values file', () => {
    const { kind, metadata, spec } = parse(helmChartConfig(edit, { domain: 'cluster.local' }).text);
    expect([kind, metadata]).toEqual(['HelmChartConfig', { name: 'rke2-coredns', namespace: 'kube-system' }]);
    expect(parse(spec.valuesContent).servers[0].plugins).toEqual([{ name: 'kubernetes', parameters: 'in-addr.arpa' }]);
    expect(parse(helmValuesFile(edit, {}).text).servers[0].plugins).toEqual([
      { name: 'kubernetes', parameters: 'cluster.local in-addr.arpa' },
    ]);
  });

  test('throw for a Corefile that the values of the chart cannot express', () => {
    expect(() => helmValuesFile({ ...edit, text: '. {\n}\n' }, {})).toThrow('cannot express the key . without a port');
  });

  test('turn the other keys of the ConfigMap into zoneFiles, which the chart mounts beside the Corefile', () => {
    const { how, text: values } = helmValuesFile(
      { ...edit, current: { ...text(''), otherData: { 'own.db': '192.0.2.1 a.test\n' } } },
      {},
    );
    expect(parse(values).zoneFiles).toEqual([{ filename: 'own.db', contents: '192.0.2.1 a.test\n' }]);
    expect([
      how('values.yaml')[0].endsWith('and so is zoneFiles'),
      parse(helmValuesFile(edit, {}).text).zoneFiles,
    ]).toEqual([true, undefined]);
  });
});

describe('the JSON patch output format', () => {
  test('tests that the Corefile is still the original one before replacing it', () => {
    const current = { corefile: 'old', otherData: {}, immutable: false };
    const { text, fileName, how } = jsonPatch({ current, name: 'node-local-dns', namespace: 'dns', text: 'new' });
    expect(JSON.parse(text)).toEqual([
      { op: 'test', path: '/data/Corefile', value: 'old' },
      { op: 'replace', path: '/data/Corefile', value: 'new' },
    ]);
    expect([fileName, how(fileName)[0]]).toEqual([
      'node-local-dns.patch.json',
      'kubectl -n dns patch configmap node-local-dns --type json --patch-file node-local-dns.patch.json',
    ]);
  });
});

describe('the kOps output format', () => {
  test('puts the Corefiles of both CoreDNS and NodeLocal DNSCache into the cluster spec, or only the one that changes', () => {
    const edit = (name: string) => ({ current: text(''), name, namespace: 'kube-system', text: `# ${name}\n. {\n}\n` });
    const spec = (...args: Parameters<typeof kops>) => parse(kops(...args).text).spec.kubeDNS;
    expect(spec(edit('coredns'), edit('node-local-dns'))).toEqual({
      provider: 'CoreDNS',
      externalCoreFile: '# coredns\n. {\n}\n',
      nodeLocalDNS: { externalCoreFile: '# node-local-dns\n. {\n}\n' },
    });
    expect(spec(undefined, edit('x'))).toEqual({ nodeLocalDNS: { externalCoreFile: '# x\n. {\n}\n' } });
  });
});

describe('k0s', () => {
  test('gets the whole Corefile in a merge patch for its ConfigMap', () => {
    const advice = adviceFor('k0s', { coreDnsVersion: '1.11.1', kubernetesVersion: '1.36' });
    const [{ target, patch }] = parse(deliver(advice, 'k0s')[0].text).spec.network.coreDNS.patches;
    expect([target, patch.type]).toEqual([
      { kind: 'ConfigMap', name: 'coredns', namespace: 'kube-system' },
      'MergePatch',
    ]);
    expect(parse(patch.content)).toEqual({ data: { Corefile: advice.edit!.text } });
  });

  test('is refused before 1.36, with other ways to go on', () => {
    expect(adviceFor('k0s', { kubernetesVersion: 'v1.35.4+k0s' }).refusals).toMatchObject([
      { code: 'no-setting', fix: expect.stringContaining('--disable-components=coredns') },
    ]);
  });

  test.each([
    ['self-managed', 1],
    ['kubeadm', 1],
    ['k0s', 0],
  ])('is recognized by the label of its ConfigMap, so that the platform %s gets %i note', (id, count) => {
    const metadata = { name: 'coredns', namespace: 'kube-system', labels: { 'k0s.k0sproject.io/stack': 'coredns' } };
    const { notes } = adviceFor(id, { current: { ...text(DEFAULTS.k0s!), metadata } });
    expect(notes.filter((note) => note.endsWith('choose the platform k0s'))).toHaveLength(count);
  });
});

describe('the kubespray output format', () => {
  const block = (text: string) =>
    parse(
      kubespray(
        { current: { corefile: '', otherData: {}, immutable: false }, name: 'coredns', namespace: 'kube-system', text },
        'a.test',
      ).text,
    ).coredns_default_zone_cache_block;

  test('takes the cache directive from the server block that serves the name, with comments but without indentation or carriage returns', () => {
    expect(block('b.test {\n cache 1\n}\n. {\r\n\tcache 30 { # x\r\n\t\tkeepttl\r\n\t}\r\n}\r\n')).toBe(
      'cache 30 { # x\n\tkeepttl\n}\n',
    );
    expect(block('. {\n  cache 30\n}\n')).toBe('cache 30\n');
  });
});

describe('the Kustomize output format', () => {
  test('is a Component with one patch per ConfigMap, which tests the old Corefile before replacing it', () => {
    const edit = (name: string) => ({
      current: { corefile: 'old', otherData: {}, immutable: false },
      name,
      namespace: 'kube-system',
      text: 'new',
    });
    const { kind, patches } = parse(kustomize([edit('coredns'), edit('node-local-dns')].map(corefileInComponent)).text);
    expect([kind, patches.map(({ target }: any) => target)]).toEqual([
      'Component',
      [
        { version: 'v1', kind: 'ConfigMap', name: 'coredns' },
        { version: 'v1', kind: 'ConfigMap', name: 'node-local-dns' },
      ],
    ]);
    expect(JSON.parse(patches[1].patch).map(({ op }: any) => op)).toEqual(['test', 'replace']);
  });
});

describe('the strategic merge patch and plain Corefile output formats', () => {
  const edit = {
    current: { ...text('old'), otherData: { x: 'y' } },
    name: 'coredns',
    namespace: 'kube-system',
    text: 'new\r\n',
  };

  test('the patch sets the Corefile key and no other key of the ConfigMap', () => {
    expect(parse(strategicMerge(edit).text)).toEqual({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace: 'kube-system' },
      data: { Corefile: 'new\r\n' },
    });
  });

  test('the plain file is the edited Corefile, byte for byte', () => expect(corefile(edit).text).toBe('new\r\n'));
});
