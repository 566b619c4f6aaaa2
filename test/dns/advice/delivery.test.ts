import * as fc from 'fast-check';
import { parse } from 'yaml';
import { adviceFor, DEFAULTS, NODE_LOCAL, text, ZONE } from './situations';
import { Current } from '../../../src/dns/advice/current';
import { ALL_FORMATS, deliver, deliverAll, Format, formatsOf } from '../../../src/dns/advice/deliver';
import { configMap } from '../../../src/dns/advice/delivery/config-map';
import { corednsCustom, fieldManager, serverBlockText } from '../../../src/dns/advice/delivery/coredns-custom';
import { corefile } from '../../../src/dns/advice/delivery/corefile';
import { dnsOperator } from '../../../src/dns/advice/delivery/dns-operator';
import { eksConfigurationValues } from '../../../src/dns/advice/delivery/eks';
import { kept } from '../../../src/dns/advice/delivery/gitops';
import { helmChartConfig, helmValuesFile } from '../../../src/dns/advice/delivery/helm';
import { jsonPatch } from '../../../src/dns/advice/delivery/json-patch';
import { kops } from '../../../src/dns/advice/delivery/kops';
import { kubespray } from '../../../src/dns/advice/delivery/kubespray';
import { kustomize } from '../../../src/dns/advice/delivery/kustomize';
import { strategicMerge } from '../../../src/dns/advice/delivery/strategic-merge';
import { renderHelmServers } from '../../../src/dns/advice/helm-template';
import { PLATFORMS } from '../../../src/dns/advice/platforms';
import { parse as parseCorefile } from '../../../src/model/corefile/parse';
import { corefiles } from '../../model/corefile/arbitraries';

describe('deliver', () => {
  const known = { coreDnsVersion: '1.11.1' };
  const [only] = [(id: string, format: Format, more = {}) => deliver(adviceFor(id, { ...known, ...more }), format)[0]];
  const words = (corefile: string) =>
    parseCorefile(corefile)
      .tokens.map((token) => token.text)
      .join(' ');

  test.each(PLATFORMS.filter(({ delivery }) => delivery !== 'no-setting').map(({ id }) => id))(
    '%s: every file that is written',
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

  test('where the platform overwrites an edited ConfigMap, its text is to look at', () => {
    const how = (id: string) => deliver(adviceFor(id, { coreDnsVersion: '1.11.1' }), 'corefile')[0].how('Corefile');
    expect(how('eks')).toEqual([
      'for review only: this is the new Corefile; the platform needs it in the format eks-configuration-values, and overwrites an edited ConfigMap',
    ]);
    expect(how('kubeadm')).toEqual(['the value of the key Corefile in ConfigMap kube-system/coredns']);
  });

  test('the formats are these', () => {
    expect(ALL_FORMATS).toEqual([
      'configmap',
      'json-patch',
      'kustomize',
      'strategic-merge',
      'corefile',
      'coredns-custom',
      'server-block',
      'eks-configuration-values',
      'helm-chart-config',
      'helm-values',
      'kops',
      'kubespray',
      'dns-operator',
    ]);
  });

  test('the Corefile in the EKS values, the kOps spec, the patches and the ConfigMap is the edited text, byte for byte', () => {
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

  test('the servers of RKE2 and of the Helm chart render the words of the edited text', () => {
    const rke2 = parse(parse(only('rke2', 'helm-chart-config').text).spec.valuesContent);
    expect(words(renderHelmServers(rke2, { domain: 'cluster.local' }))).toBe(
      words(adviceFor('rke2', known).edit!.text),
    );
    expect(words(renderHelmServers(parse(only('helm', 'helm-values').text), {}))).toBe(
      words(adviceFor('helm', known).edit!.text),
    );
  });

  test('kubespray gets the cache directive alone, without its indentation', () => {
    expect(parse(only('kubespray', 'kubespray').text)).toEqual({
      coredns_default_zone_cache_block: `cache 30 {\n    disable success ${ZONE}\n    disable denial ${ZONE}\n}\n`,
    });
  });

  test('a node cache in front is a file of its own, in the same way where it can', () => {
    const files = (id: string, format: Format) =>
      deliver(adviceFor(id, { ...known, nodeLocal: text(NODE_LOCAL) }), format).map(({ fileName }) => fileName);
    expect(files('kubeadm', 'configmap')).toEqual(['coredns.yaml', 'node-local-dns.yaml']);
    expect(files('kubeadm', 'json-patch')).toEqual(['coredns.patch.json', 'node-local-dns.patch.json']);
    expect(files('kubeadm', 'kustomize')).toEqual(['kustomization.yaml']);
    expect(files('eks', 'eks-configuration-values')).toEqual(['eks-configuration-values.json', 'node-local-dns.yaml']);
    expect(files('kops', 'kops')).toEqual(['kops-kube-dns.yaml']);
    expect(files('aks', 'coredns-custom')).toEqual(['coredns-custom.yaml', 'node-local-dns.yaml']);
    expect(files('gke-kube-dns', 'configmap')).toEqual([]);
  });

  test('nothing to do is no file, whatever the format', () => {
    expect(deliverAll(adviceFor('talos'))).toEqual([]);
    expect(deliverAll(adviceFor('gke-kube-dns'))).toEqual([]);
  });

  test('objects are those that a chart can hold, and no other file has one', () => {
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

  test('fails for a format that the platform does not take', () => {
    expect(() => deliver(adviceFor('eks', known), 'configmap')).toThrow(
      'the EKS add-on does not support the format configmap: it supports eks-configuration-values, corefile',
    );
    expect(formatsOf('no-setting')).toEqual([]);
  });
});

describe('config map', () => {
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

  test('a fetched ConfigMap keeps its other keys, labels and annotations', () => {
    expect(parse(configMap(edit).text)).toEqual({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: 'coredns',
        namespace: 'kube-system',
        labels: { 'k8s-app': 'kube-dns' },
        annotations: {
          'a.test/b': 'c',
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

  test('a Corefile that came without its ConfigMap must be applied, never replaced', () => {
    expect(configMap(edit).how('new.yaml')).toHaveLength(1);
    expect(configMap({ ...edit, current: { ...current, metadata: undefined } }).how('new.yaml')[1]).toContain(
      '`kubectl replace` would delete them',
    );
  });
});

describe('coredns custom', () => {
  const BLOCK = { key: 'redis.prod.server', text: 'a.test:53 {\n    errors\n}\n' };

  test('the ConfigMap holds one key, and neither Argo CD nor Flux prunes it', () => {
    const { metadata, data } = parse(corednsCustom(BLOCK, 'kube-system').text);
    expect([metadata.name, metadata.namespace, data]).toEqual([
      'coredns-custom',
      'kube-system',
      { 'redis.prod.server': BLOCK.text },
    ]);
    expect(metadata.annotations['kustomize.toolkit.fluxcd.io/prune']).toBe('disabled');
  });

  test('it is applied under a field manager of its own, named after the key', () => {
    expect(corednsCustom(BLOCK, 'kube-system').how('coredns-custom.yaml')[0]).toBe(
      'kubectl apply --server-side --field-manager redis.prod -f coredns-custom.yaml: you take ownership of only the key redis.prod.server',
    );
    expect(fieldManager(`${'a'.repeat(200)}.server`)).toBe('a'.repeat(128));
  });

  test('the server block alone is its text', () =>
    expect(serverBlockText(BLOCK)).toMatchObject({ fileName: 'redis.prod.server', text: BLOCK.text }));
});

describe('dns operator', () => {
  test("it is applied under a field manager that is not everybody's", () =>
    expect(dnsOperator(1).how('dns-operator.yaml')[0]).toMatch(
      /^kubectl apply --server-side --field-manager cluster-dns -f dns-operator\.yaml:/,
    ));

  test("one field of the operator's resource is written, which is of the cluster", () => {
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

describe('eks', () => {
  test('the values hold any Corefile, byte for byte, on one line', () => {
    fc.assert(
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

describe('gitops', () => {
  test('neither Argo CD, Flux nor Helm deletes or overwrites the object', () => {
    expect(kept()).toEqual({
      'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=false,Delete=false',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
      'kustomize.toolkit.fluxcd.io/ssa': 'merge',
      'helm.sh/resource-policy': 'keep',
    });
  });

  test('annotations and sync options that an object has stay, but for those that would delete it', () => {
    expect(kept({ 'a.test/b': 'c', 'argocd.argoproj.io/sync-options': 'Prune=true, Validate=false' })).toMatchObject({
      'a.test/b': 'c',
      'argocd.argoproj.io/sync-options': 'Validate=false,ServerSideApply=true,Prune=false,Delete=false',
    });
  });
});

describe('helm', () => {
  const edit = {
    current: text(''),
    name: 'coredns',
    namespace: 'kube-system',
    text: '.:53 {\n kubernetes cluster.local in-addr.arpa\n}\n',
  };

  test("a HelmChartConfig holds the values as text, without what RKE2's chart adds", () => {
    const { kind, metadata, spec } = parse(helmChartConfig(edit, { domain: 'cluster.local' }).text);
    expect([kind, metadata]).toEqual(['HelmChartConfig', { name: 'rke2-coredns', namespace: 'kube-system' }]);
    expect(parse(spec.valuesContent).servers[0].plugins).toEqual([{ name: 'kubernetes', parameters: 'in-addr.arpa' }]);
    expect(parse(helmValuesFile(edit, {}).text).servers[0].plugins).toEqual([
      { name: 'kubernetes', parameters: 'cluster.local in-addr.arpa' },
    ]);
  });

  test('fails for a text that the values cannot say', () => {
    expect(() => helmValuesFile({ ...edit, text: '. {\n}\n' }, {})).toThrow('cannot express the key . without a port');
  });

  test('further keys of the ConfigMap become zoneFiles, which the chart mounts beside the Corefile', () => {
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

describe('json patch', () => {
  test('the patch fails on any text but the one that was fetched', () => {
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

describe('kops', () => {
  test('the cluster spec holds both Corefiles, or the one that changes', () => {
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

describe('kubespray', () => {
  const block = (text: string) =>
    parse(
      kubespray(
        { current: { corefile: '', otherData: {}, immutable: false }, name: 'coredns', namespace: 'kube-system', text },
        'a.test',
      ).text,
    ).coredns_default_zone_cache_block;

  test('the block is that of the server block which answers, comments included, without indentation and carriage returns', () => {
    expect(block('b.test {\n cache 1\n}\n. {\r\n\tcache 30 { # x\r\n\t\tkeepttl\r\n\t}\r\n}\r\n')).toBe(
      'cache 30 { # x\n\tkeepttl\n}\n',
    );
    expect(block('. {\n  cache 30\n}\n')).toBe('cache 30\n');
  });
});

describe('kustomize', () => {
  test('a component has one guarded patch for each ConfigMap', () => {
    const edit = (name: string) => ({
      current: { corefile: 'old', otherData: {}, immutable: false },
      name,
      namespace: 'kube-system',
      text: 'new',
    });
    const { kind, patches } = parse(kustomize([edit('coredns'), edit('node-local-dns')]).text);
    expect([kind, patches.map(({ target }: any) => target)]).toEqual([
      'Component',
      [
        { version: 'v1', kind: 'ConfigMap', name: 'coredns', namespace: 'kube-system' },
        { version: 'v1', kind: 'ConfigMap', name: 'node-local-dns', namespace: 'kube-system' },
      ],
    ]);
    expect(JSON.parse(patches[1].patch).map(({ op }: any) => op)).toEqual(['test', 'replace']);
  });
});

describe('strategic merge', () => {
  const edit = {
    current: { ...text('old'), otherData: { x: 'y' } },
    name: 'coredns',
    namespace: 'kube-system',
    text: 'new\r\n',
  };

  test('the patch names the Corefile and no other key', () => {
    expect(parse(strategicMerge(edit).text)).toEqual({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace: 'kube-system' },
      data: { Corefile: 'new\r\n' },
    });
  });

  test('the Corefile alone is its text to the byte', () => expect(corefile(edit).text).toBe('new\r\n'));
});
