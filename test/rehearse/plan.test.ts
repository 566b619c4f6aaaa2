import { readFileSync } from 'fs';
import { Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { HEADLESS, object, planOf, refusalsOf, statefulSet, withPods } from './fixtures';
import { declareProgram } from '../../scripts/declare-program';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  Postgres,
  type PostgresProps,
  RestoreSource,
  StatefulWorkload,
} from '../../src';
import { chartModule } from '../../src/cli/templates/example';
import { SERVERS } from '../../src/cli/templates/servers';
import { ObjectSet } from '../../src/model/objects/object-set';
import type { Json } from '../../src/model/values/json';
import { titleOf, titleOfObject } from '../../src/rehearse/names';
import { clusterRefusals, retainingClasses } from '../../src/rehearse/plan/cluster-refusals';
import type { Plan } from '../../src/rehearse/plan/plan';
import { refusalText } from '../../src/rehearse/plan/refusal';
import { changedJobs, changesNothing, prunedObjects } from '../../src/rehearse/plan/update';

const DB = statefulSet();
const COMMANDS = { write: 'put $WORD', read: 'list' };

const appliedIn = ({ versions }: Plan) => versions[0].applied.objects.map(titleOfObject);
const leftOutOf = ({ versions }: Plan) =>
  versions[0].leftOut.map((each) => `${titleOfObject(each.object)}: ${each.reason}`);

function rendered(declare: (chart: Chart) => unknown): Json[] {
  const chart = new Chart(Testing.app(), 'app', { namespace: 'prod' });
  declare(chart);
  return chart.toJson();
}

const credentials = Credentials.fromSecretName('login');
const LOGIN = { supplied: [object('Secret', 'login', { stringData: { password: 'x' } })] };
const bucket = Bucket.s3({
  name: 'backups',
  region: 'eu-west-1',
  credentials: BucketCredentials.fromSecretName('keys'),
});

function postgres(chart: Chart, props: Partial<PostgresProps> = {}, name = 'db'): Postgres {
  const common = {
    version: '17.11',
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials,
  };
  return new Postgres(chart, name, { ...common, ...props });
}

describe('the objects of a rehearsal', () => {
  test('are those of a fixed list of kinds in the namespaces of the StatefulSets, and the others are named', () => {
    const plan = planOf([
      DB,
      HEADLESS,
      object('ConfigMap', 'settings'),
      object('ConfigMap', 'coredns', { metadata: { namespace: 'kube-system' } }),
      object('CronJob', 'backup'),
      object('Ingress', 'web'),
      object('ClusterRoleBinding', 'admin', { metadata: { namespace: undefined } }),
      { ...object('Service', 'knative'), apiVersion: 'serving.knative.dev/v1' },
      object('Service', 'real-db', { spec: { type: 'ExternalName' } }),
      object('Secret', 'sealed', { sops: { version: '3' } }),
      withPods('Job', 'migrate'),
      withPods('Deployment', 'web'),
    ]);
    expect(appliedIn(plan)).toEqual(['ConfigMap prod/settings', 'Service prod/db', 'StatefulSet prod/db']);
    expect(leftOutOf(plan)).toEqual([
      'ConfigMap kube-system/coredns: namespace',
      'CronJob prod/backup: kind',
      'Ingress prod/web: kind',
      'ClusterRoleBinding admin: kind',
      'Service prod/knative: kind',
      'Service prod/real-db: external-name',
      'Secret prod/sealed: encrypted',
      'Job prod/migrate: job',
      'Deployment prod/web: deployment',
    ]);
  });

  test('include the Jobs and Deployments that the user names or supplies', () => {
    const objects = [DB, withPods('Job', 'migrate'), withPods('Job', 'mail'), withPods('Deployment', 'web')];
    const plan = planOf(objects, {
      jobs: ['migrate'],
      deployments: ['web'],
      supplied: [withPods('Deployment', 'mock')],
    });
    expect(appliedIn(plan)).toEqual([
      'StatefulSet prod/db',
      'Deployment prod/web',
      'Deployment prod/mock',
      'Job prod/migrate',
    ]);
  });

  test('include the Jobs of addJob() and of the server classes, but not their CronJobs', () => {
    const objects = rendered((chart) => {
      postgres(chart, {
        backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) },
      }).addDatabase('shop', {
        credentials,
      });
      const workload = new StatefulWorkload(chart, 'queue', { replicas: 2, runAs: 1000 });
      workload.addContainer({ image: 'queue:1' });
      workload.addJob('setup', { command: ['setup'] });
    });
    const plan = planOf(objects, LOGIN);
    const jobs = plan.versions[0].applied.ofKind('Job').map(({ metadata }) => metadata.name.slice(0, -6));
    expect(jobs.sort()).toEqual(['db-backup-bind', 'db-databases', 'queue-setup']);
    expect(leftOutOf(plan).sort()).toEqual([
      'CronJob prod/db-backup: kind',
      'CronJob prod/db-databases: kind',
      'CronJob prod/db-verify: kind',
    ]);
    expect(plan.refusals).toEqual([]);
  });

  test.each([
    [
      {
        type: 'LoadBalancer',
        loadBalancerIP: '192.0.2.1',
        externalTrafficPolicy: 'Local',
        ports: [{ port: 1, nodePort: 30001 }],
      },
    ],
    [{ type: 'NodePort', ports: [{ port: 1, nodePort: 30001 }] }],
    [{ externalIPs: ['192.0.2.1'], ports: [{ port: 1 }] }],
  ])('have a Service that only pods can reach in place of %j', (spec) => {
    const annotations = { 'external-dns.alpha.kubernetes.io/hostname': 'db.example.com', 'team': 'shop' };
    const plan = planOf([DB, object('Service', 'open', { metadata: { annotations }, spec })]);
    const [service] = plan.versions[0].applied.services;
    expect([service.metadata.annotations, service.spec]).toEqual([
      { team: 'shop' },
      { type: 'ClusterIP', ports: [{ port: 1 }] },
    ]);
    expect(leftOutOf(plan)).toEqual(['Service prod/open: external-access']);
  });

  test.each([
    'replicator.v1.mittwald.de/replicate-to',
    'reflector.v1.k8s.emberstack.com/reflects',
    'kubed.appscode.com/sync',
  ])('lose the annotation %s, which reaches other namespaces', (key) => {
    const plan = planOf([DB, object('Secret', 'login', { metadata: { annotations: { [key]: 'x', team: 'shop' } } })]);
    expect(plan.versions[0].applied.objects[0].metadata.annotations).toEqual({ team: 'shop' });
    expect(leftOutOf(plan)).toEqual(['Secret prod/login: replication']);
  });

  test('lose their finalizers, and items that kubectl would apply in their place', () => {
    const odd = object('ConfigMap', 'odd', {
      metadata: { finalizers: ['a/b'] },
      items: [object('ClusterRoleBinding', 'x')],
    });
    expect(planOf([DB, odd]).versions[0].applied.objects[0]).toEqual(object('ConfigMap', 'odd'));
  });

  test('get the namespace of the option if they have none, and a supplied one goes into every namespace', () => {
    const unplaced = { metadata: { namespace: undefined } };
    const plan = planOf([DB, statefulSet({ name: 'cache', ...unplaced })], {
      namespace: 'new',
      supplied: [object('Secret', 'login', unplaced)],
    });
    expect(appliedIn(plan)).toEqual([
      'Secret prod/login',
      'Secret new/login',
      'StatefulSet prod/db',
      'StatefulSet new/cache',
    ]);
  });

  test('are replaced by a supplied object of the same name', () => {
    const login = (password: string) => object('Secret', 'login', { stringData: { password } });
    const { applied } = planOf([DB, login('real')], { supplied: [login('test')] }).versions[0];
    expect(applied.ofKind('Secret')).toEqual([login('test')]);
  });

  test("are in namespaces that have the labels of the manifests' Namespace", () => {
    const metadata = { namespace: undefined, labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } };
    expect(planOf([DB, object('Namespace', 'prod', { metadata })]).namespaces).toEqual([
      object('Namespace', 'prod', { metadata }),
    ]);
  });

  test('have the minimum of an autoscaler as their replicas, because the autoscaler is not applied', () => {
    const spec = {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' },
      minReplicas: 2,
      maxReplicas: 5,
    };
    const scaler = { ...object('HorizontalPodAutoscaler', 'db', { spec }), apiVersion: 'autoscaling/v2' };
    const [set] = planOf([statefulSet({ spec: { replicas: undefined } }), scaler]).versions[0].sets;
    expect([set.view.spec.replicas, set.pods.map(({ name }) => name)]).toEqual([2, ['db-0', 'db-1']]);
  });

  test('use the StorageClass of the option, and the input stays as it is', () => {
    const input = statefulSet({ claim: { storageClassName: 'gp3' } });
    const [set] = planOf([input], { storageClass: 'standard' }).versions[0].applied.sets;
    expect(set.claims[0].spec.storageClassName).toBe('standard');
    expect(input.spec.volumeClaimTemplates[0].spec.storageClassName).toBe('gp3');
  });
});

describe('objects without a namespace', () => {
  const metadata = { namespace: undefined };
  const service = object('Service', 'db', { metadata });
  const naming = (...args: string[]) => [statefulSet({ metadata, container: { args } }), service];
  const binding = {
    ...object('RoleBinding', 'db', { metadata, subjects: [{ kind: 'ServiceAccount', name: 'db', namespace: 'shop' }] }),
    apiVersion: 'rbac.authorization.k8s.io/v1',
  };

  test.each<[string, string, Json[]]>([
    ['shop', 'an address names it', naming('db-0.db.shop.svc.cluster.local')],
    ['shop', 'a short address of a pod names it', naming('db-0.db.shop:1')],
    [
      'shop',
      'an address in a Secret names it',
      [...naming(), object('Secret', 'url', { metadata, data: { url: btoa('db.shop.svc') } })],
    ],
    ['shop', 'a RoleBinding names it', [...naming(), object('ServiceAccount', 'db', { metadata }), binding]],
    ['prod', 'the StatefulSet is there', [DB, service]],
    ['prod', 'another Service is there', [...naming(), object('Service', 'client')]],
    ['new', 'only an unused ConfigMap has one', [...naming(), object('ConfigMap', 'dashboard')]],
    [
      'new',
      'the texts name files and other servers',
      naming(
        'db.conf',
        '/tls/db-0.db.crt',
        'db-0.db.shop-${ENV}',
        '# as in db.example.svc',
        'https://db.io:443',
        'mail.shop.svc',
      ),
    ],
  ])('get the namespace %s if %s', (namespace, _, objects) => {
    const plan = planOf(objects);
    expect(plan.refusals).toEqual([]);
    expect(appliedIn(plan)).toEqual(expect.arrayContaining([`Service ${namespace}/db`, `StatefulSet ${namespace}/db`]));
  });

  test('need --namespace if the manifests name several', () => {
    const objects = naming('db.east.svc', 'db.west.svc');
    expect(refusalsOf(objects)).toEqual([expect.stringContaining('name east and west; pass --namespace')]);
    expect(refusalsOf(objects, { namespace: 'west' })).toEqual([]);
  });

  test('get a warning if --namespace is not the one of their addresses', () => {
    const { refusals, warnings } = planOf(naming('db.shop.svc'), { namespace: 'test' });
    expect(refusals).toEqual([]);
    expect(warnings.map(refusalText)).toEqual([
      'Service db: it has no namespace and would get test, but the pods would connect to db.shop.svc; pass --namespace shop',
    ]);
  });
});

describe('the expected pods', () => {
  test.each([
    [{}, ['db-2', 'db-1', 'db-0']],
    [{ updateStrategy: { rollingUpdate: { partition: 2 } } }, ['db-2']],
    [{ ordinals: { start: 5 }, updateStrategy: { rollingUpdate: { partition: 1 } } }, ['db-7', 'db-6']],
    [{ updateStrategy: { type: 'OnDelete' } }, []],
  ])('of a StatefulSet with %j are updated in the order %j', (spec, names) => {
    expect(planOf([statefulSet({ spec })]).versions[0].sets[0].updatedPods.map(({ name }) => name)).toEqual(names);
  });
});

describe('a rehearsal refuses what could reach real data', () => {
  const ephemeral = (spec: Json) => ({ volumes: [{ name: 'scratch', ephemeral: { volumeClaimTemplate: { spec } } }] });
  const CLAIMS: Array<[string, Json]> = [
    ['spec.volumeName', { volumeName: 'pv-1' }],
    ['spec.selector', { selector: { matchLabels: { disk: 'a' } } }],
    ['spec.dataSource,', { dataSource: { kind: 'VolumeSnapshot', name: 'monday' } }],
    ['spec.dataSourceRef', { dataSourceRef: { kind: 'PersistentVolumeClaim', name: 'old' } }],
    ['an empty storageClassName', { storageClassName: '' }],
  ];
  test.each(CLAIMS)('such as %s in a template, a PVC or an ephemeral volume', (words, claim) => {
    const inputs = [
      [statefulSet({ claim })],
      [DB, object('PersistentVolumeClaim', 'shared', { spec: claim })],
      [statefulSet({ pod: ephemeral(claim) })],
    ];
    for (const objects of inputs) expect(refusalsOf(objects)).toEqual([expect.stringContaining(words)]);
  });

  const PODS: Array<[string, Json]> = [
    ...['hostPath', 'nfs', 'csi', 'iscsi', 'awsElasticBlockStore'].map((source): [string, Json] => [
      `the source ${source}`,
      { volumes: [{ name: 'v', [source]: {} }] },
    ]),
    ['spec.hostNetwork', { hostNetwork: true }],
    ['spec.hostPID', { hostPID: true }],
    ['spec.hostIPC', { hostIPC: true }],
    ['initContainers[0].securityContext.privileged', { initContainers: [{ securityContext: { privileged: true } }] }],
    ...['SYS_ADMIN', 'DAC_READ_SEARCH', 'cap_sys_rawio', 'SYS_BOOT', 'SYS_TIME'].map((name): [string, Json] => [
      'capabilities.add',
      { initContainers: [{ securityContext: { capabilities: { add: [name] } } }] },
    ]),
    ['windowsOptions.hostProcess', { securityContext: { windowsOptions: { hostProcess: true } } }],
  ];
  test.each(PODS)('such as %s in any pod that would run, and in no other', (words, pod) => {
    const found = [expect.stringContaining(words)];
    expect(refusalsOf([statefulSet({ pod })])).toEqual(found);
    expect(refusalsOf([DB], {}, [statefulSet({ pod })])).toEqual(found);
    expect(refusalsOf([DB, withPods('Job', 'j', pod)], { jobs: ['j'] })).toEqual(found);
    expect(refusalsOf([DB], { supplied: [withPods('Deployment', 'd', pod)] })).toEqual(found);
    expect(refusalsOf([DB, withPods('Job', 'j', pod), withPods('Deployment', 'd', pod)])).toEqual([]);
  });

  test('and says where it is, what it does, and what to write', () => {
    expect(refusalsOf([statefulSet({ claim: { volumeName: 'pv-1' } })])).toEqual([
      'StatefulSet prod/db: the volume claim template data has spec.volumeName, which binds an existing volume; ' +
        'leave that field out in a test variant of the manifests, so that the cluster creates an empty volume',
    ]);
  });

  const download = {
    image: 'curl:1',
    command: ['curl'],
    securityContext: { user: 1000 },
  } satisfies kplus.ContainerProps;
  const fromHost = (host: string) => ({ restoreFrom: RestoreSource.fromServer({ host, credentials }) });
  test.each<[string, Partial<PostgresProps>]>([
    ['reads the bucket of its backups', { backup: { schedule: Cron.daily(), verify: Cron.weekly(), bucket } }],
    ['from a bucket', { restoreFrom: RestoreSource.fromBucket(bucket) }],
    ['from its download container', { restoreFrom: RestoreSource.fromContainer(download) }],
    ['from another server', fromHost('db.example.com')],
    ['from another server', fromHost('old-primary.staging.svc')],
    ['from another server', fromHost('old-primary.prod.svc.clusterset.local')],
  ])('such as a server class that %s', (words, props) => {
    const objects = rendered((chart) => [postgres(chart, props), postgres(chart, {}, 'old')]);
    expect(refusalsOf(objects, LOGIN)).toContainEqual(expect.stringMatching(`^StatefulSet prod/db: .*${words}`));
  });

  test('but not a copy of a server that the rehearsal has started, whose words the copy must then have', () => {
    const old = rendered((chart) => postgres(chart));
    const next = rendered((chart) => postgres(chart, fromHost(postgres(chart).endpoint.hostname), 'db-18'));
    const { refusals, data } = planOf(old, { ...LOGIN, ...COMMANDS }, next);
    expect(refusals).toEqual([]);
    expect(data!.holders.map((holders) => holders.map(({ set }) => set.name))).toEqual([['db'], ['db', 'db-18']]);
  });

  test('such as pods without a namespace that name their peers in the namespace default', () => {
    const metadata = { namespace: undefined };
    const set = statefulSet({ metadata, container: { args: ['--join=db-0.db.default.svc.cluster.local'] } });
    expect(refusalsOf([set, object('Service', 'db', { metadata })])).toEqual([
      expect.stringContaining('db.default.svc'),
    ]);
  });
});

describe('a rehearsal reports before it begins', () => {
  const needsPassword = statefulSet({
    container: { env: [{ name: 'P', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } }] },
  });

  test('a missing Secret, even if an operator would create it, with the command that writes one', () => {
    const external = { ...object('ExternalSecret', 'login'), apiVersion: 'external-secrets.io/v1' };
    expect(refusalsOf([needsPassword, external])).toEqual([
      'Secret prod/login: StatefulSet prod/db needs it, but the manifests do not have it in a form that a rehearsal can apply; ' +
        'pass --with test-login.yaml, after writing test values into that file with: ' +
        'kubectl create secret generic login --from-literal=password=VALUE --dry-run=client -o yaml > test-login.yaml',
    ]);
  });

  test('a missing Secret that the only named Job needs itself', () => {
    const job = withPods('Job', 'setup', needsPassword.spec.template.spec);
    expect(refusalsOf([needsPassword, job], { jobs: ['setup'] })).toEqual([
      expect.stringMatching(/^Secret prod.login/),
    ]);
  });

  test("nothing about the app of init postgres with the guide's Secret", () => {
    const guide = readFileSync(`${__dirname}/../../docs/guides/rehearsing.md`, 'utf8');
    const keys = [...guide.matchAll(/--from-literal=(\S+)=(\S+)/g)].map(([, key, value]) => [key, value]);
    const secret = object('Secret', /create secret generic (\S+)/.exec(guide)![1], {
      metadata: { namespace: undefined },
      stringData: Object.fromEntries(keys),
    });
    const chart = declareProgram(Testing.app(), chartModule(SERVERS.find(({ id }) => id === 'postgres')!), 'prod');
    expect(refusalsOf(chart.toJson(), { supplied: [secret] })).toEqual([]);
  });

  test('a missing key of a Secret', () => {
    const supplied = [object('Secret', 'login', { stringData: { pass: 'x' } })];
    expect(refusalsOf([needsPassword], { supplied })).toEqual([expect.stringContaining('it lacks the key password')]);
    expect(refusalsOf([needsPassword], LOGIN)).toEqual([]);
  });

  test.each<[string, Json[], object]>([
    ['the input: it has no StatefulSet', [HEADLESS], {}],
    ['the input: its StatefulSets have 0 replicas', [statefulSet({ spec: { replicas: 0 } })], {}],
    ['several different manifests', [DB, statefulSet({ spec: { replicas: 1 } })], {}],
    ['--job migrat: ', [DB, withPods('Job', 'migrate')], { jobs: ['migrat'] }],
    ['--read: --hard needs this command', [DB], { hard: true, write: 'put $WORD' }],
    ['pass --hard too', [DB], { ...COMMANDS, allowLostWrites: true }],
    ['--skip start: it is not a step that can be left out', [DB], { skip: ['start'] }],
    ['--read: data cannot be checked', [DB], { write: 'put $WORD' }],
    ['--write: the command does not use $WORD', [DB], { write: 'PGPASSWORD=x put ', read: 'list' }],
    ['pass one of the names db and cache', [DB, statefulSet({ name: 'cache' })], COMMANDS],
    ['no StatefulSet with pods is called bd', [DB], { ...COMMANDS, statefulSet: 'bd' }],
    [
      'it has no container main; pass --container with one of the names server',
      [DB],
      { ...COMMANDS, container: 'main' },
    ],
  ])('the mistake "%s"', (words, objects, options) => {
    expect(refusalsOf(objects, options)).toEqual([expect.stringContaining(words)]);
  });

  const clusterWide = (kind: string, name: string, { metadata, ...rest }: Json = {}) =>
    object(kind, name, { ...rest, metadata: { ...metadata, namespace: undefined } });
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const STANDARD = clusterWide('StorageClass', 'standard', { metadata: { annotations } });
  const volume = (spec: Json) => clusterWide('PersistentVolume', 'pv', { spec });
  const inCluster = (set: Json, objects: Json[]) =>
    clusterRefusals(planOf([set]), new ObjectSet(objects), 'my test').map(refusalText);

  test.each<[string, Json, Json[]]>([
    ['a rehearsal uses only namespaces that it has created', DB, [STANDARD, clusterWide('Namespace', 'prod')]],
    [
      "run: kubectl --context 'my test' delete namespace prod",
      DB,
      [STANDARD, clusterWide('Namespace', 'prod', { metadata: { labels: { 'cdk8s-stateful.dev/rehearsal': 'a' } } })],
    ],
    ['it needs a default StorageClass', DB, [clusterWide('StorageClass', 'slow')]],
    ['it needs the StorageClass gp3', statefulSet({ claim: { storageClassName: 'gp3' } }), [STANDARD]],
    ['could bind the existing PersistentVolume pv', DB, [STANDARD, volume({ storageClassName: 'standard' })]],
    ['could bind the existing PersistentVolume pv', DB, [STANDARD, volume({ claimRef: { namespace: 'prod' } })]],
    ['has the parameter pathPattern', DB, [{ ...STANDARD, parameters: { pathPattern: '${.PVC.name}' } }]],
    ['has the parameter subDir', DB, [{ ...STANDARD, parameters: { subDir: '/objects' } }]],
    ['PriorityClass high: ', statefulSet({ pod: { priorityClassName: 'high' } }), [STANDARD]],
  ])('about the cluster "%s"', (words, set, objects) => {
    expect(inCluster(set, objects)).toEqual([expect.stringContaining(words)]);
  });

  test('what is wrong with the newest of several default StorageClasses, which is the one that PVCs get', () => {
    const ofYear = (year: string) =>
      clusterWide('StorageClass', year, {
        metadata: { annotations, creationTimestamp: year },
        parameters: { subDir: 'a' },
      });
    expect(inCluster(DB, ['2025', '2026', '2024'].map(ofYear))).toEqual([expect.stringContaining('StorageClass 2026')]);
  });

  test.each(['db-0.db.live.svc.cluster.local', 'db-0.db.live', 'db.live:5432', 'http://db.live/'])(
    'the address %s only if its namespace exists',
    (address) => {
      const plan = planOf([statefulSet({ container: { args: [address] } }), HEADLESS]);
      const besides = (name: string) =>
        clusterRefusals(plan, new ObjectSet([STANDARD, clusterWide('Namespace', name)]), 'test');
      expect(besides('live').map(refusalText)).toEqual([expect.stringContaining('would connect to db.live.svc')]);
      expect([...plan.refusals, ...besides('other')]).toEqual([]);
    },
  );

  test('nothing about volumes that are bound already or have another class', () => {
    const bound = volume({ storageClassName: 'standard', claimRef: { namespace: 'prod', uid: '1' } });
    expect(inCluster(DB, [STANDARD, bound, volume({ storageClassName: 'other' })])).toEqual([]);
  });

  test('which StorageClasses would leave their volumes behind', () => {
    expect(retainingClasses(planOf([DB]), new ObjectSet([{ ...STANDARD, reclaimPolicy: 'Retain' }]))).toEqual([
      'standard',
    ]);
    expect(retainingClasses(planOf([DB]), new ObjectSet([STANDARD]))).toEqual([]);
  });
});

describe('an update', () => {
  const options = { jobs: ['same', 'changed'] };
  const kept = object('ConfigMap', 'kept', { metadata: { annotations: { 'helm.sh/resource-policy': 'keep' } } });
  const old = [DB, kept, object('ConfigMap', 'gone'), withPods('Job', 'same'), withPods('Job', 'changed')];

  test('deletes the objects that a GitOps tool would prune, and the Jobs that have changed', () => {
    const next = [DB, withPods('Job', 'same'), withPods('Job', 'changed', { restartPolicy: 'Never' })];
    const [before, after] = planOf(old, options, next).versions;
    expect(prunedObjects(before, after).map(titleOfObject)).toEqual(['ConfigMap prod/gone']);
    expect(changedJobs(before, after).map(titleOfObject)).toEqual(['Job prod/changed']);
    expect(changesNothing(before, after)).toBe(false);
  });

  test.each([
    ['argocd.argoproj.io/sync-options', 'Prune=false', []],
    ['argocd.argoproj.io/sync-options', 'Delete=false,Prune=false', []],
    ['argocd.argoproj.io/sync-options', 'Delete=false', ['ConfigMap prod/gone']],
    ['kustomize.toolkit.fluxcd.io/prune', 'disabled', []],
    ['kustomize.toolkit.fluxcd.io/prune', 'enabled', ['ConfigMap prod/gone']],
  ])('that drops an object with %s: %s deletes %j', (key, value, deleted) => {
    const gone = object('ConfigMap', 'gone', { metadata: { annotations: { [key]: value } } });
    const [before, after] = planOf([DB, gone], {}, [DB]).versions;
    expect(prunedObjects(before, after).map(titleOfObject)).toEqual(deleted);
  });

  const ofClass = (storageClassName?: string) => [statefulSet({ claim: { storageClassName } })];
  const claimOfClass = (storageClassName?: string) => [
    DB,
    object('PersistentVolumeClaim', 'files', { spec: { storageClassName } }),
  ];
  test.each([
    ['data from gp2 to gp3', ofClass('gp2'), ofClass('gp3')],
    ['data from the default to gp3', ofClass(), ofClass('gp3')],
    ['files from gp2 to gp3', claimOfClass('gp2'), claimOfClass('gp3')],
  ])('is refused if --storage-class would hide that it changes %s', (words, before, after) => {
    expect(refusalsOf(before, { storageClass: 'standard' }, after)).toEqual([expect.stringContaining(words)]);
    expect(refusalsOf(before, { storageClass: 'standard' }, before)).toEqual([]);
    expect(refusalsOf(before, {}, after)).toEqual([]);
  });

  test('names a hidden change of a StorageClass that Kubernetes may accept', () => {
    const { refusals, untriedChanges } = planOf(claimOfClass(), { storageClass: 'standard' }, claimOfClass('gp3'));
    expect([refusals, untriedChanges]).toEqual([[], [expect.stringContaining('files from the default to gp3')]]);
  });

  test('changes nothing if the objects are only in another order', () => {
    const [before, after] = planOf(old, options, [...old].reverse()).versions;
    expect(changesNothing(before, after)).toBe(true);
  });

  test('looks for the words in a renamed StatefulSet, which has lost them', () => {
    const { data } = planOf([DB], COMMANDS, [statefulSet({ name: 'main-db' })]);
    expect(data!.holders[1].map(({ set }) => titleOf(set))).toEqual(['StatefulSet prod/main-db']);
  });
});
