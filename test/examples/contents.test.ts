import { readFileSync } from 'fs';
import { join } from 'path';
import { Testing } from 'cdk8s';
import { parse, parseAllDocuments } from 'yaml';
import { ClusterDnsChart, CoreDnsNegativeCacheChart } from '../../examples/coredns-negative-cache/main';
import { ElasticsearchChart } from '../../examples/elasticsearch/main';
import { PrometheusArticleChart } from '../../examples/prometheus-article/main';
import { EXAMPLES } from '../../scripts/docs/example-folders';
import { synthTemplate } from '../../scripts/docs/synth-examples';
import { negativeSeconds } from '../../src/model/corefile/caching';
import { kubeadm } from '../model/corefile/corefiles';
import { ManifestChecker } from 'cdk8s-stateful';

describe('the example coredns-negative-cache', () => {
  const file = (name: string) => readFileSync(join(__dirname, '../../examples/coredns-negative-cache', name), 'utf8');
  const { identity } = new CoreDnsNegativeCacheChart(Testing.app(), 'coredns-negative-cache').workload;
  const before = file('corefile.before');
  const configMap = parse(file('manifests/cluster-dns.k8s.yaml'));
  const after: string = configMap.data.Corefile;

  test("starts from kubeadm's Corefile up to 1.31, which caches NXDOMAIN for 30 seconds", () => {
    expect(before).toBe(kubeadm('cache 30'));
    expect(negativeSeconds(before, identity.pod(1).fqdn)).toMatchObject({ seconds: 30, exact: true });
  });

  test('changes nothing in the Corefile except to stop caching the names of its Service', () => {
    expect(after).toBe(
      kubeadm(
        [
          'cache 30 {',
          '       disable success etcd.default.svc.cluster.local',
          '       disable denial etcd.default.svc.cluster.local',
          '    }',
        ].join('\n'),
      ),
    );
  });

  test('no longer caches NXDOMAIN for its Service, but still does for other Services', () => {
    expect(negativeSeconds(after, identity.pod(1).fqdn)).toMatchObject({ seconds: 0, exact: true });
    expect(negativeSeconds(after, 'other-1.other.default.svc.cluster.local')).toMatchObject({
      seconds: 30,
      exact: true,
    });
  });

  test('puts the change into one ConfigMap in kube-system, separate from the workload', () => {
    const { kind, metadata, data } = configMap;
    expect([kind, metadata.namespace, metadata.name, Object.keys(data)]).toEqual([
      'ConfigMap',
      'kube-system',
      'coredns',
      ['Corefile'],
    ]);
  });

  test('lists the costs of the patch, including its effect on kubeadm upgrades', () => {
    const app = Testing.app();
    new CoreDnsNegativeCacheChart(app, 'coredns-negative-cache');
    const { patch } = new ClusterDnsChart(app, 'cluster-dns');
    expect(patch.corefile).toBe(after);
    expect(patch.today[0]).toContain('stays invisible for up to 30 s');
    expect(patch.afterwards[0]).toContain('is found as soon as CoreDNS learns of it');
    expect(patch.costs.some((cost) => cost.includes('CoreDNSUnsupportedPlugins'))).toBe(true);
  });
});

describe('the example elasticsearch', () => {
  const objects = (bootstrapped?: boolean) =>
    Testing.synth(new ElasticsearchChart(Testing.app(), 'elasticsearch', { bootstrapped }));
  const config = (all: any[]): string => all.find(({ kind }) => kind === 'ConfigMap').data['elasticsearch.yml'];

  test('drops cluster.initial_master_nodes once the cluster has formed, and changes nothing else', () => {
    const [first, later] = [objects(), objects(true)];
    const line = 'cluster.initial_master_nodes: ["es-0","es-1","es-2"]\n';
    expect(config(first)).toContain(line);
    expect(config(later)).toBe(config(first).replace(line, ''));
    const others = (all: any[]) => all.filter(({ kind }) => kind !== 'ConfigMap');
    expect(others(later)).toEqual(others(first));
  });
});

describe('the example platform-template', () => {
  const TEMPLATE = join(EXAMPLES, 'platform-template');
  const checker = new ManifestChecker({ rules: [join(TEMPLATE, 'platform/rules.js')] });

  let dist: ReturnType<typeof synthTemplate>;

  beforeAll(() => {
    dist = synthTemplate();
  });

  const manifestsOf = (environment: string): string => [...dist.get(environment)!.values()].join('---\n');

  /** What Acme's rules say of production with a change in it. */
  function found(from: RegExp | string, to: string): string[] {
    const text = manifestsOf('production');
    expect(text).toMatch(from);
    return checker
      .checkYaml(text.replace(from, to))
      .filter(({ ruleId }) => ruleId.startsWith('acme/'))
      .map(({ ruleId, kind, name, message }) => `${ruleId} ${kind} ${name}: ${message.split(';')[0]}`);
  }

  test('writes a file for each team in each environment', () => {
    expect([...dist].map(([environment, files]) => [environment, ...files.keys()])).toEqual([
      ['staging', 'payments.k8s.yaml', 'search.k8s.yaml'],
      ['production', 'payments.k8s.yaml', 'search.k8s.yaml'],
    ]);
  });

  test.each([
    ['staging', 2],
    ['production', 3],
  ])('gives each StatefulSet in %s %i replicas and the defaults of the platform', (environment, replicas) => {
    const objects = parseAllDocuments(manifestsOf(environment)).map((document) => document.toJS());
    const sets = objects.filter(({ kind }) => kind === 'StatefulSet');
    expect(sets.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)).toEqual([
      'payments/ledger',
      'search/index',
    ]);
    for (const { spec } of sets) {
      expect(spec.replicas).toBe(replicas);
      for (const { image } of spec.template.spec.containers) expect(image).toMatch(/^registry\.acme\.example\//);
      expect(spec.template.spec).toMatchObject({
        imagePullSecrets: [{ name: 'acme-pull' }],
        nodeSelector: { 'acme.example/pool': 'data' },
        priorityClassName: 'data',
      });
    }
  });

  test.each(['staging', 'production'])(
    'gets no error or warning in %s from the built-in rules or its custom rules',
    (environment) => {
      const text = manifestsOf(environment);
      expect(checker.checkYaml(text).filter(({ severity }) => severity !== 'info')).toEqual([]);
    },
  );

  test('has a custom rule that reports a storage class without backups', () => {
    expect(found('storageClassName: fast', 'storageClassName: local')).toEqual([
      'acme/storage-class StatefulSet ledger: the class is local, which nobody backs up',
    ]);
  });

  test('has a custom rule that reports an object without a cost-center label', () => {
    expect(found(/^ {4}acme\.example\/cost-center: .*\n/m, '')).toEqual([
      expect.stringMatching(/^acme\/mandatory-labels .*: there is no label acme\.example\/cost-center$/),
    ]);
  });

  test('has a custom rule that reports a team that exceeds its storage budget', () => {
    expect(found('storage: 100Gi', 'storage: 200Gi')).toEqual([
      'acme/storage-budget StatefulSet index: the sets of search ask for 600 GiB, and its budget is 400',
    ]);
  });
});

describe('the example prometheus, which reproduces a published manifest', () => {
  const source = parse(readFileSync(join(__dirname, '../fixtures/prometheus-k8s.yaml'), 'utf8'));
  const chart = new PrometheusArticleChart(Testing.app(), 'prometheus-article');
  const objects: any[] = chart.toJson();
  const ours = objects.find((object) => object.kind === 'StatefulSet');

  /** Every path to a leaf of a JSON value, with the leaf. */
  function leaves(value: any, path = ''): Array<[string, unknown]> {
    const isBranch = typeof value === 'object' && value !== null && Object.keys(value).length > 0;
    return isBranch
      ? Object.entries(value).flatMap(([key, child]) => leaves(child, `${path}/${key}`))
      : [[path, value]];
  }

  /** Paths of a value that another one does not have. */
  function added(value: any, to: any): string[] {
    const known = new Set(leaves(to).map(([path]) => path));
    return leaves(value)
      .map(([path]) => path)
      .filter((path) => !known.has(path));
  }

  describe('its pod template', () => {
    test('equals the published one in every field and in the order of lists', () => {
      expect(ours.spec.template).toStrictEqual(source.spec.template);
    });

    test.each(leaves(source.spec.template))('has the published value at %s', (path, value) => {
      expect(new Map(leaves(ours.spec.template)).get(path)).toStrictEqual(value);
    });

    test('has no field that the published one lacks', () => {
      expect(added(ours.spec.template, source.spec.template)).toEqual([]);
    });
  });

  describe('its StatefulSet', () => {
    test.each(Object.keys(source.spec))('has the published value of spec.%s', (field) => {
      expect(ours.spec[field]).toStrictEqual(source.spec[field]);
    });

    test.each(leaves(source.metadata))('has the published value of metadata%s', (path, value) => {
      expect(new Map(leaves(ours.metadata)).get(path)).toEqual(value);
    });

    test('has the published apiVersion and kind', () => {
      expect([ours.apiVersion, ours.kind]).toEqual(['apps/v1', 'StatefulSet']);
      expect([source.apiVersion, source.kind]).toEqual(['apps/v1', 'StatefulSet']);
    });
  });

  describe('its additions', () => {
    const OBJECTS = ['Service prometheus-operated', 'PodDisruptionBudget prometheus-k8s', 'Service prometheus-k8s'];
    const LABELS = ['app.kubernetes.io/instance', 'app.kubernetes.io/managed-by', 'app.kubernetes.io/name'];

    test('the only extra objects are a governing Service, a PodDisruptionBudget and a client Service', () => {
      expect(
        objects.filter((object) => object !== ours).map((object) => `${object.kind} ${object.metadata.name}`),
      ).toEqual(OBJECTS);
    });

    test('the StatefulSet gains three labels, and no annotation, spec field or other metadata', () => {
      expect(added(ours, source)).toEqual(LABELS.map((label) => `/metadata/labels/${label}`));
    });

    test('a Service named prometheus-k8s exposes the port web', () => {
      const pinged = objects.find((object) => object.kind === 'Service' && object.metadata.name === 'prometheus-k8s');
      expect(pinged.metadata.namespace).toBe('kubesphere-monitoring-system');
      expect(pinged.spec).toEqual({
        type: 'ClusterIP',
        selector: { app: 'prometheus', prometheus: 'k8s' },
        ports: [{ name: 'web', port: 9090, targetPort: 'web', protocol: 'TCP' }],
      });
    });
  });
});
