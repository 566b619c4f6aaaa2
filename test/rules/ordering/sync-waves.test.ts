import { ApiObject, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Credentials, PlatformDefaults, Postgres } from '../../../src';
import { syncWaveOrder } from '../../../src/rules/ordering/sync-wave-order';
import { declaredPostgres } from '../../servers/every-class';
import { chart, db } from '../../support';
import { afterChange, findings, type ValidSet } from '../harness';

const WAVE = 'argocd.argoproj.io/sync-wave';
const HOOK = 'argocd.argoproj.io/hook';
const wave = (number: number | string) => ({ [WAVE]: `${number}` });

function object(kind: string, name: string, annotations: object, rest: object = {}): any {
  return { apiVersion: 'v1', kind, metadata: { name, namespace: 'prod', annotations }, ...rest };
}

function workload(kind: 'Job' | 'Deployment', annotations: object, pod: object): any {
  const apiVersion = kind === 'Job' ? 'batch/v1' : 'apps/v1';
  return object(kind, 'client', annotations, { apiVersion, spec: { template: { spec: pod } } });
}

const messages = (change: (s: ValidSet) => void) => afterChange(syncWaveOrder, change).map(({ message }) => message);

describe('Argo CD sync waves of a StatefulSet and a ConfigMap that it mounts', () => {
  const withConfigMap = (ofSet: object, ofConfigMap: object, more?: (s: ValidSet) => void) =>
    afterChange(syncWaveOrder, (s) => {
      s.set.metadata.annotations = ofSet;
      s.pod.volumes = [{ name: 'scripts', configMap: { name: 'scripts' } }];
      s.objects.push(object('ConfigMap', 'scripts', ofConfigMap));
      more?.(s);
    });

  test('cause a warning if the ConfigMap is in a later wave', () => {
    expect(withConfigMap(wave(-1), {})).toMatchObject([
      {
        severity: 'warning',
        name: 'web',
        path: 'metadata.annotations["argocd.argoproj.io/sync-wave"]',
        message:
          'this StatefulSet is in wave -1, but needs the ConfigMap "scripts" of wave 0; its pods cannot start, so the first sync never gets there',
      },
    ]);
  });

  test.each<[string, object, object, number]>([
    ['are accepted if both are in the same wave', wave(2), wave(2), 0],
    ['are accepted if the ConfigMap is in an earlier wave', wave(10), wave(9), 0],
    ['cause a warning if the ConfigMap is in wave 1 and the StatefulSet has no wave', {}, wave(1), 1],
    ['are accepted if the wave of the ConfigMap is not an integer, which counts as 0', {}, wave('1.5'), 0],
    ['are accepted if the ConfigMap is in a later wave of an earlier phase', {}, { [HOOK]: 'PreSync', ...wave(5) }, 0],
    [
      'cause a warning if the ConfigMap is in an earlier wave of a later phase',
      {},
      { [HOOK]: 'PostSync', ...wave(-5) },
      1,
    ],
    [
      'are accepted if the ConfigMap has several phases and one of them is earlier',
      {},
      { [HOOK]: 'PostSync, PreSync' },
      0,
    ],
    ['are accepted if the ConfigMap is a Skip hook', wave(-1), { [HOOK]: 'Skip' }, 0],
    ['are accepted if the ConfigMap is a Helm pre-install hook', wave(-1), { 'helm.sh/hook': 'pre-install' }, 0],
    [
      'cause a warning if the Helm hook weight of the ConfigMap puts it in a later wave',
      wave(1),
      { 'helm.sh/hook-weight': '2' },
      1,
    ],
    [
      'are not checked if there is only a Helm hook and no Argo CD annotation',
      {},
      { 'helm.sh/hook': 'post-install' },
      0,
    ],
  ])('%s', (_, ofSet, ofConfigMap, warnings) => {
    expect(withConfigMap(ofSet, ofConfigMap)).toHaveLength(warnings);
  });

  test('are accepted in any order if the ConfigMap is optional or there are no replicas', () => {
    expect(withConfigMap(wave(-1), {}, ({ pod }) => (pod.volumes[0].configMap.optional = true))).toEqual([]);
    expect(withConfigMap(wave(-1), {}, ({ set }) => (set.spec.replicas = 0))).toEqual([]);
  });
});

describe('Argo CD sync waves of a StatefulSet and a custom resource that creates its Secret', () => {
  const madeBy = (apiVersion: string, kind: string, name: string, spec: object) =>
    messages(({ objects, container }) => {
      container.envFrom = [{ secretRef: { name: 'keys' } }];
      objects.push(object(kind, name, wave(1), { apiVersion, spec }));
    });

  test('cause a warning if a Certificate, ExternalSecret or SealedSecret is in a later wave', () => {
    expect(madeBy('cert-manager.io/v1', 'Certificate', 'tls', { secretName: 'keys' })).toHaveLength(1);
    expect(madeBy('external-secrets.io/v1', 'ExternalSecret', 'keys', {})).toHaveLength(1);
    expect(madeBy('bitnami.com/v1alpha1', 'SealedSecret', 'keys', {})).toHaveLength(1);
  });

  test('cause a warning if the ExternalSecret of an image pull secret is in a later wave', () => {
    const warnings = messages(({ objects, pod }) => {
      pod.imagePullSecrets = [{ name: 'pull' }];
      objects.push(object('ExternalSecret', 'pull', wave(1), { apiVersion: 'external-secrets.io/v1', spec: {} }));
    });
    expect(warnings).toEqual([
      'this StatefulSet is in wave 0, but needs the ExternalSecret "pull" of wave 1; its pods cannot start, so the first sync never gets there',
    ]);
  });

  test('are not checked for an unrelated custom resource that has the name of the Secret', () => {
    expect(madeBy('monitoring.coreos.com/v1', 'PodMonitor', 'keys', {})).toEqual([]);
  });
});

describe('a client in an earlier Argo CD sync wave than its StatefulSet', () => {
  const client = (kind: 'Job' | 'Deployment', field: string, env: object, annotations = {}) =>
    messages(({ set, objects }) => {
      set.metadata.annotations = wave(3);
      objects.push(workload(kind, annotations, { [field]: [{ name: 'main', env: [env] }] }));
    });

  test.each([
    { name: 'TARGET', value: 'web-0.web.prod.svc.cluster.local' },
    { name: 'URL', value: 'http://user@web:80/path' },
    { name: 'PGHOST', value: 'web' },
  ])('causes a warning if it is a Job with $name=$value', (env) => {
    expect(client('Job', 'containers', env)).toEqual([
      'this Job is in wave 0, but connects to the StatefulSet "web" of wave 3; if it needs an answer to finish, the first sync never gets there',
    ]);
  });

  test('is accepted if it is a PostSync hook, or does not use the name of the server as a host', () => {
    expect(client('Job', 'containers', { name: 'PGHOST', value: 'web' }, { [HOOK]: 'PostSync' })).toEqual([]);
    expect(client('Job', 'containers', { name: 'PGUSER', value: 'web' })).toEqual([]);
    expect(client('Job', 'containers', { name: 'NO_PROXY', value: 'web.prod.svc' })).toEqual([]);
  });

  test('causes a warning if it is a Deployment, but only if one of its init containers connects to the StatefulSet', () => {
    expect(client('Deployment', 'initContainers', { name: 'PGHOST', value: 'web' })).toHaveLength(1);
    expect(client('Deployment', 'containers', { name: 'PGHOST', value: 'web' })).toEqual([]);
  });
});

describe('a headless Service in a later Argo CD sync wave than its StatefulSet', () => {
  const withArguments = (args: string[]) =>
    messages(({ service, container }) => {
      service.metadata.annotations = wave(1);
      container.args = args;
    });

  test('causes a warning only if the pods use DNS names under that Service', () => {
    expect(withArguments(['--join=web-0.web'])).toEqual([
      expect.stringContaining('finds its members through the Service "web"'),
    ]);
    expect(withArguments([])).toEqual([]);
  });
});

describe('a PVC in an earlier Argo CD sync wave than its pods', () => {
  const claimed = (spec: object, ...others: object[]) =>
    messages(({ set, objects }) => {
      set.metadata.annotations = wave(1);
      objects.push(object('PersistentVolumeClaim', 'data-web-0', {}, { spec }), ...others);
    });
  const storageClass = (volumeBindingMode: string, annotations = {}) =>
    object('StorageClass', 'ssd', annotations, { apiVersion: 'storage.k8s.io/v1', volumeBindingMode });

  test('causes a warning if its StorageClass may be WaitForFirstConsumer', () => {
    expect(claimed({})).toEqual([expect.stringContaining('is first used by the StatefulSet "web" of wave 1')]);
    expect(claimed({ storageClassName: 'ssd' }, storageClass('WaitForFirstConsumer'))).toHaveLength(1);
  });

  test('is accepted if it binds immediately, or if a Job in its own wave uses it', () => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data-web-0' } }];
    expect(claimed({ storageClassName: 'ssd' }, storageClass('Immediate'))).toEqual([]);
    expect(claimed({ volumeName: 'disk' })).toEqual([]);
    expect(claimed({}, workload('Job', {}, { volumes }))).toEqual([]);
  });

  test('causes a warning if its StorageClass is in a later wave', () => {
    expect(claimed({ storageClassName: 'ssd' }, storageClass('Immediate', wave(1)))).toEqual([
      expect.stringContaining('needs the StorageClass "ssd" of wave 1'),
    ]);
  });
});

describe('the check of Argo CD sync waves during a synth', () => {
  function postgres(scope: Construct, annotations?: Record<string, string>): Postgres {
    const credentials = Credentials.fromSecretName('password');
    const server = declaredPostgres(scope, {
      replicas: 2,
      backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(2) },
      workload: { metadata: { annotations } },
    });
    server.addDatabase('shop', { credentials });
    return server;
  }
  const warned = ({ workload: { findings: all } }: Pick<Postgres, 'workload'>) =>
    all.filter(({ ruleId }) => ruleId === 'sync-wave-order').map(({ kind }) => kind);

  test('warns when only the StatefulSet of a Postgres server is moved to an earlier or later wave', () => {
    expect(warned(postgres(chart(), wave(-1)))).toEqual(['StatefulSet']);
    expect(warned(postgres(chart(), wave(3)))).toEqual(['Job']);
  });

  test.each([-1, 3])('accepts a Postgres server whose objects are all in wave %d', (number) => {
    const scope = chart();
    const group = new Construct(scope, 'Data');
    PlatformDefaults.of(group).add({ annotations: wave(number) });
    expect(warned(postgres(group))).toEqual([]);
    expect(findings(syncWaveOrder, Testing.synth(scope))).toEqual([]);
  });

  test.each([
    ['ExternalSecret', 'external-secrets.io/v1', 'other', { target: { name: 'keys' } }],
    ['SealedSecret', 'bitnami.com/v1alpha1', 'keys', { encryptedData: { key: 'AgB' } }],
    ['Certificate', 'cert-manager.io/v1', 'other', { secretName: 'keys' }],
  ])('warns if the %s that creates a Secret of the pods is in a later wave', (kind, apiVersion, name, spec) => {
    const withMakerIn = (number: number) => {
      const declared = db();
      const secret = kplus.Secret.fromSecretName(declared.chart, 'Keys', 'keys');
      declared.workload.addInitContainer({ image: 'example/setup:1', envFrom: [kplus.Env.fromSecret(secret)] });
      new ApiObject(declared.chart, 'Maker', { apiVersion, kind, metadata: { name, annotations: wave(number) }, spec });
      return warned(declared);
    };
    expect([withMakerIn(0), withMakerIn(1)]).toEqual([[], ['StatefulSet']]);
  });

  test('takes into account the wave of a cdk8s-plus Deployment that an init container connects to', () => {
    const behind = (number: number) => {
      const declared = db({ metadata: { annotations: wave(-1) } });
      declared.workload.addInitContainer({ image: 'example/wait:1', args: ['vault:8200'] });
      const containers = [{ image: 'example/vault:1' }];
      const vault = new kplus.Deployment(declared.chart, 'vault', {
        metadata: { annotations: wave(number) },
        containers,
      });
      new ApiObject(
        declared.chart,
        'service',
        object('Service', 'vault', wave(-2), { spec: { selector: vault.matchLabels } }),
      );
      return warned(declared);
    };
    expect([behind(-2), behind(0)]).toEqual([[], ['StatefulSet']]);
  });
});
