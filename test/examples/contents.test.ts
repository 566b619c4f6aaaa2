import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Testing } from 'cdk8s';
import { parse } from 'yaml';
import { ClusterDnsChart, CoreDnsNegativeCacheChart } from '../../examples/coredns-negative-cache/main';
import { ElasticsearchChart } from '../../examples/elasticsearch/main';
import { PrometheusArticleChart } from '../../examples/prometheus-article/main';
import { EXAMPLES } from '../../scripts/docs/example-folders';
import { synthTemplate } from '../../scripts/docs/synth-examples';
import { negativeSeconds } from '../../src/model/corefile/caching';
import { kubeadm } from '../model/corefile/corefiles';
import { ManifestChecker } from 'cdk8s-stateful';

describe('coredns negative cache', () => {
  const file = (name: string) => readFileSync(join(__dirname, '../../examples/coredns-negative-cache', name), 'utf8');
  const { identity } = new CoreDnsNegativeCacheChart(Testing.app(), 'coredns-negative-cache').workload;
  const before = file('corefile.before');
  const configMap = parse(file('manifests/cluster-dns.k8s.yaml'));
  const after: string = configMap.data.Corefile;

  test('before is the Corefile of kubeadm up to 1.31, which keeps a denial for thirty seconds', () => {
    expect(before).toBe(kubeadm('cache 30'));
    expect(negativeSeconds(before, identity.pod(1).fqdn)).toMatchObject({ seconds: 30, exact: true });
  });

  test('after is before with the names of this Service cached no more, and nothing else changed', () => {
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

  test('after keeps no denial of this Service, and those of others as before', () => {
    expect(negativeSeconds(after, identity.pod(1).fqdn)).toMatchObject({ seconds: 0, exact: true });
    expect(negativeSeconds(after, 'other-1.other.default.svc.cluster.local')).toMatchObject({
      seconds: 30,
      exact: true,
    });
  });

  test('the change is one object of kube-system, apart from the workload', () => {
    const { kind, metadata, data } = configMap;
    expect([kind, metadata.namespace, metadata.name, Object.keys(data)]).toEqual([
      'ConfigMap',
      'kube-system',
      'coredns',
      ['Corefile'],
    ]);
  });

  test('the patch says what it costs, the upgrade of kubeadm among it', () => {
    const app = Testing.app();
    new CoreDnsNegativeCacheChart(app, 'coredns-negative-cache');
    const { patch } = new ClusterDnsChart(app, 'cluster-dns');
    expect(patch.corefile).toBe(after);
    expect(patch.today[0]).toContain('stays invisible for up to 30 s');
    expect(patch.afterwards[0]).toContain('is found as soon as CoreDNS learns of it');
    expect(patch.costs.some((cost) => cost.includes('CoreDNSUnsupportedPlugins'))).toBe(true);
  });
});

describe('elasticsearch', () => {
  const objects = (bootstrapped?: boolean) =>
    Testing.synth(new ElasticsearchChart(Testing.app(), 'elasticsearch', { bootstrapped }));
  const config = (all: any[]): string => all.find(({ kind }) => kind === 'ConfigMap').data['elasticsearch.yml'];

  test('the list of the first masters stands in the configuration until the cluster has formed, and nothing else changes then', () => {
    const [first, later] = [objects(), objects(true)];
    const line = 'cluster.initial_master_nodes: ["es-0","es-1","es-2"]\n';
    expect(config(first)).toContain(line);
    expect(config(later)).toBe(config(first).replace(line, ''));
    const others = (all: any[]) => all.filter(({ kind }) => kind !== 'ConfigMap');
    expect(others(later)).toEqual(others(first));
  });
});

describe('platform template', () => {
  const TEMPLATE = join(EXAMPLES, 'platform-template');
  const checker = new ManifestChecker({ rules: [join(TEMPLATE, 'platform/rules.js')] });

  /** The manifests of an environment, as they are committed. */
  function committed(environment: string): Record<string, string> {
    const folder = join(TEMPLATE, 'dist', environment);
    return Object.fromEntries(
      readdirSync(folder)
        .sort()
        .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
    );
  }

  /** What Acme's rules say of production with a change in it. */
  function found(from: RegExp | string, to: string): string[] {
    const text = Object.values(committed('production')).join('---\n');
    expect(text).toMatch(from);
    return checker
      .checkYaml(text.replace(from, to))
      .filter(({ ruleId }) => ruleId.startsWith('acme/'))
      .map(({ ruleId, kind, name, message }) => `${ruleId} ${kind} ${name}: ${message.split(';')[0]}`);
  }

  test('each environment has a folder with what is declared for it: run npm run synth, and commit what changed', () => {
    const declared = synthTemplate();
    expect([...declared.keys()]).toEqual(['staging', 'production']);
    for (const [name, manifests] of declared) expect(committed(name)).toEqual(Object.fromEntries(manifests));
  });

  test.each(['staging', 'production'])('nothing is wrong in %s, by our rules and by those of Acme', (environment) => {
    const text = Object.values(committed(environment)).join('---\n');
    expect(checker.checkYaml(text).filter(({ severity }) => severity !== 'info')).toEqual([]);
  });

  test('fails a class that nobody backs up', () => {
    expect(found('storageClassName: fast', 'storageClassName: local')).toEqual([
      'acme/storage-class StatefulSet ledger: the class is local, which nobody backs up',
    ]);
  });

  test('fails an object without an owner', () => {
    expect(found(/^ {4}acme\.example\/cost-center: .*\n/m, '')).toEqual([
      expect.stringMatching(/^acme\/mandatory-labels .*: there is no label acme\.example\/cost-center$/),
    ]);
  });

  test('fails a team that asks for more than its budget', () => {
    expect(found('storage: 100Gi', 'storage: 200Gi')).toEqual([
      'acme/storage-budget StatefulSet index: the sets of search ask for 600 GiB, and its budget is 400',
    ]);
  });
});

describe('prometheus parity', () => {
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

  describe('the published pod template', () => {
    test('equals ours to the last field and list order', () => {
      expect(ours.spec.template).toStrictEqual(source.spec.template);
    });

    test.each(leaves(source.spec.template))('has at %s what ours has', (path, value) => {
      expect(new Map(leaves(ours.spec.template)).get(path)).toStrictEqual(value);
    });

    test('has no field that ours adds to', () => {
      expect(added(ours.spec.template, source.spec.template)).toEqual([]);
    });
  });

  describe('the published StatefulSet', () => {
    test.each(Object.keys(source.spec))('has the same spec.%s as ours', (field) => {
      expect(ours.spec[field]).toStrictEqual(source.spec[field]);
    });

    test.each(leaves(source.metadata))('has its metadata%s in ours', (path, value) => {
      expect(new Map(leaves(ours.metadata)).get(path)).toEqual(value);
    });

    test('is of the same API as ours', () => {
      expect([ours.apiVersion, ours.kind]).toEqual(['apps/v1', 'StatefulSet']);
      expect([source.apiVersion, source.kind]).toEqual(['apps/v1', 'StatefulSet']);
    });
  });

  describe('what is added around the published set', () => {
    const OBJECTS = ['Service prometheus-operated', 'PodDisruptionBudget prometheus-k8s', 'Service prometheus-k8s'];
    const LABELS = ['app.kubernetes.io/instance', 'app.kubernetes.io/managed-by', 'app.kubernetes.io/name'];

    test('is a governing Service, a budget and a client Service, and no other object', () => {
      expect(
        objects.filter((object) => object !== ours).map((object) => `${object.kind} ${object.metadata.name}`),
      ).toEqual(OBJECTS);
    });

    test('is three labels of the StatefulSet, and no annotation, spec field or other metadata', () => {
      expect(added(ours, source)).toEqual(LABELS.map((label) => `/metadata/labels/${label}`));
    });

    test('answers to the name prometheus-k8s, on the port web', () => {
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
