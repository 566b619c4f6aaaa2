import { ApiObject, Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { CoreDnsPatch, Credentials, DnsPlatform, ManifestChecker, Postgres } from '../../../src';
import { namespaceExplicit } from '../../../src/rules/identity/namespace-explicit';
import { serviceHostNamespace } from '../../../src/rules/identity/service-host-namespace';
import { declaredPostgres } from '../../servers/every-class';
import { chart, db, mistakes, refusal, ruleIds } from '../../support';
import { afterChange, findings, type ValidSet } from '../harness';

const withoutNamespace = () => new Chart(Testing.app(), 'test');

function postgres(scope: Chart, replicas: number, more: object = {}): Postgres {
  return declaredPostgres(scope, { replicas, ...more });
}

function connectClient(server: Postgres, scope: Chart): void {
  const client = new kplus.Deployment(scope, 'shop', {
    metadata: { name: 'shop' },
    containers: [{ image: 'example/shop:1' }],
  });
  server.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') }).connect(client);
}

describe('namespace-explicit', () => {
  test('is one error when a chart without a namespace renders a peer list', () => {
    const { chart: scope, workload } = db({}, withoutNamespace());
    workload.containers[0].env.addVariable('PEERS', kplus.EnvValue.fromValue(workload.peers('{fqdn}')));
    expect(workload.findings.filter(({ severity }) => severity !== 'info')).toMatchObject([
      {
        ruleId: 'namespace-explicit',
        severity: 'error',
        path: 'metadata.namespace',
        message: expect.stringContaining('host names such as "db.default.svc" are rendered for the namespace default'),
      },
    ]);
    workload.acknowledge('namespace-explicit', 'a test');
    const objects = Testing.synth(scope).map(({ metadata, ...rest }) => ({
      ...rest,
      metadata: { ...metadata, annotations: {} },
    }));
    expect(findings(namespaceExplicit, objects)).toHaveLength(1);
  });

  test('refuses a replicated Postgres in a chart without a namespace, because the DNS name of its primary includes a namespace', () => {
    expect(ruleIds(postgres(withoutNamespace(), 3).workload)).toContain('namespace-explicit');
  });

  test.each<[string, (host: string, scope: Chart) => unknown]>([
    [
      'a cdk8s-plus Deployment',
      (host, scope) => new kplus.Deployment(scope, 'shop', { containers: [{ image: 'example/shop:1', args: [host] }] }),
    ],
    [
      'a custom resource in another chart',
      (host, scope) =>
        new ApiObject(new Chart(scope.node.root, 'other'), 'app', {
          apiVersion: 'example.com/v1',
          kind: 'App',
          spec: { host },
        }),
    ],
    [
      'a CoreDnsPatch',
      (_, scope) =>
        new CoreDnsPatch(new Chart(scope.node.root, 'dns'), 'coredns', {
          platform: DnsPlatform.aks(),
          key: 'shop',
          ownsConfiguration: true,
        }),
    ],
  ])("is an error when a chart has no namespace and only %s uses a pod's FQDN", (_, use) => {
    const { chart: scope, workload } = db({}, withoutNamespace());
    use(workload.fqdn(0), scope);
    expect(ruleIds(workload)).toEqual(['namespace-explicit']);
  });

  test('is silent if the manifests contain no pod DNS name, or only a short one', () => {
    const { workload } = db({}, withoutNamespace());
    workload.fqdn(0);
    workload.containers[0].env.addVariable('FIRST', kplus.EnvValue.fromValue('db-0.db'));
    expect(mistakes(workload)).toEqual([]);
  });

  test('is silent if the chart sets the namespace "default", or if the finding is acknowledged', () => {
    expect(ruleIds(postgres(chart('default'), 3).workload)).not.toContain('namespace-explicit');
    const workload = { acknowledge: { 'namespace-explicit': 'only for a local cluster' } };
    expect(postgres(withoutNamespace(), 3, { workload }).workload.findings.map(({ ruleId }) => ruleId)).not.toContain(
      'namespace-explicit',
    );
  });

  test('ignores a hand-written StatefulSet that uses DNS names in the namespace "default"', () => {
    const found = afterChange(namespaceExplicit, ({ objects, container }) => {
      for (const { metadata } of objects) delete metadata.namespace;
      container.args = ['web-0.web.default.svc.cluster.local'];
    });
    expect(found).toEqual([]);
  });
});

describe('service-host-namespace', () => {
  const client = (value: string, name = 'HOST') => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'shop', namespace: 'prod' },
    spec: { template: { spec: { containers: [{ name: 'shop', env: [{ name, value }] }] } } },
  });
  const withClient = (value: string, more?: (s: ValidSet) => void) =>
    afterChange(serviceHostNamespace, (s) => {
      s.objects.push(client(value));
      more?.(s);
    });

  test('warns of a client that addresses the Service with the wrong namespace', () => {
    expect(withClient('http://web.default.svc.cluster.local:80')).toMatchObject([
      {
        severity: 'warning',
        kind: 'Deployment',
        path: 'spec.template.spec.containers[0].env[0].value',
        message:
          '"web.default.svc" has the namespace "default", but the Service "web" is in "prod"; the name does not resolve, or leads to another installation',
      },
    ]);
  });

  test.each([
    'web.prod.svc',
    'cache.default.svc',
    'web.default.example.com',
    '${PREFIX}web.default.svc',
    'my-web.default.svc',
  ])('accepts a client that connects to %s', (host) => {
    expect(withClient(host)).toEqual([]);
  });

  test.each(['default', undefined])(
    'accepts a client of web.default.svc if the manifests have a second Service web whose namespace is %s',
    (namespace) => {
      const twin = ({ objects, service }: ValidSet) =>
        objects.push({ ...service, metadata: { name: 'web', namespace } });
      expect(withClient('web.default.svc', twin)).toEqual([]);
    },
  );

  test('ignores host names in NO_PROXY, which are never resolved', () => {
    expect(
      afterChange(serviceHostNamespace, ({ objects }) => objects.push(client('web.default.svc', 'NO_PROXY'))),
    ).toEqual([]);
  });

  test('reports a Service host name with the wrong namespace at the ConfigMap key that contains it', () => {
    const found = afterChange(serviceHostNamespace, ({ objects, container }) => {
      container.envFrom = [{ configMapRef: { name: 'settings' } }];
      const data = { HOST: 'web.default.svc' };
      objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', namespace: 'prod' }, data });
    });
    expect(found).toMatchObject([{ kind: 'ConfigMap', path: 'data.HOST' }]);
  });

  test('leaves the DNS names of pods to peer-list-domain', () => {
    expect(afterChange(serviceHostNamespace, ({ container }) => (container.args = ['web-0.web.default.svc']))).toEqual(
      [],
    );
  });

  test('reports the outdated host names in Postgres and its Jobs, but not the short one of its client, when their manifests are moved to another namespace after the synth', () => {
    const scope = chart('default');
    const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(2) };
    connectClient(postgres(scope, 3, { backup }), scope);
    const moved = Testing.synth(scope).map((object) => ({
      ...object,
      metadata: { ...object.metadata, namespace: 'shop' },
    }));
    const found = new ManifestChecker().checkObjects(moved);
    const kinds = found.filter(({ ruleId }) => ruleId === 'service-host-namespace').map(({ kind }) => kind);
    expect([...new Set(kinds)].sort()).toEqual(['CronJob', 'Job', 'StatefulSet']);
    const errors = found.filter(({ severity }) => severity === 'error').map(({ kind }) => kind);
    expect([...new Set(errors)].sort()).toEqual(['CronJob', 'Job', 'StatefulSet']);
  });
});

describe('the synth of a chart with an invalid namespace', () => {
  test.each(['${NAMESPACE}', '{{ .Release.Namespace }}'])(
    'fails with a single error that suggests one chart for each namespace, if the namespace is the placeholder %s',
    (namespace) => {
      const scope = chart(namespace);
      postgres(scope, 3);
      const [, ...errors] = refusal(scope).split('\n');
      expect(errors).toEqual([expect.stringContaining('make one chart for each namespace')]);
    },
  );

  test('does not suggest one chart for each namespace if the namespace is a typo such as "Prod" rather than a placeholder', () => {
    expect(refusal(db({}, chart('Prod')).chart)).not.toContain('one chart for each');
  });
});
