// Each row has a change that diff stops, the advice in its message, and the changes of a user who follows that advice.
import { DEFAULT_SETTINGS } from '../../../src/check/engine';
import { compareBuilds, needsManualSteps } from '../../../src/diff/pipeline';
import { type Files, output } from '../../check/kustomize/sources';
import { builtSide } from '../built-side';
import { object, policy, service, withPort } from '../other-objects';
import { asDeployment, asSet } from '../short-deployment';
import { type Short, rendering } from '../short-set';

type State = Files | object[];
type Row = [title: string, advice: string, stopped: [State, State], followed: State[]];

const yaml = (objects: object[]): string => objects.map((each) => JSON.stringify(each)).join('\n---\n');

/** Builds each kustomization, which lists only the file beside it. */
function sideOf(state: State) {
  const files = Array.isArray(state) ? { 'app.yaml': yaml(state) } : state;
  const folders = Object.keys(files).flatMap((file) => /^(.*)\/kustomization/.exec(file)?.[1] ?? []);
  return builtSide(
    files,
    Object.fromEntries(folders.map((each) => [each, output(files[`${each}/all.yaml`], 'all.yaml')])),
  );
}

function stopsOf(old: State, next: State): string[] {
  const { changes } = compareBuilds(sideOf(old), sideOf(next), { minor: 37, settings: DEFAULT_SETTINGS });
  return changes.filter(needsManualSteps).map(({ message, fix }) => `${message}; ${fix}`);
}

const SIZE = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const claim = (name = 'data', more: object = {}) => object('v1', 'PersistentVolumeClaim', name, { ...SIZE, ...more });
const note = (name: string) => ({ ...object('v1', 'ConfigMap', name), spec: undefined });

const FINALIZER = { finalizers: ['resources-finalizer.argocd.argoproj.io'] };
const flux = (name: string, spec: object = { prune: true }, path = name) =>
  object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, { path: `apps/${path}`, ...spec });
const argoSpec = (path: string, prune: boolean) => ({ source: { path }, syncPolicy: { automated: { prune } } });
const argo = (name: string, prune = true, metadata: object = {}, path = name) =>
  object('argoproj.io/v1alpha1', 'Application', name, argoSpec(`apps/${path}`, prune), metadata);
const generating = (syncPolicy: object = {}, metadata: object = {}, prune = true) =>
  object('argoproj.io/v1alpha1', 'ApplicationSet', 'apps', {
    generators: [{ git: { directories: [{ path: 'apps/*' }] } }],
    template: { metadata: { name: '{{path.basename}}', ...metadata }, spec: argoSpec('{{path}}', prune) },
    syncPolicy,
  });

function ofGitOps(isKustomized: boolean): Row[] {
  const folder = (name: string, objects: object[]): Files => ({
    [`apps/${name}/all.yaml`]: yaml(objects),
    ...(isKustomized && { [`apps/${name}/kustomization.yaml`]: 'resources: [all.yaml]' }),
  });
  const DATA = [claim(), ...asSet({})];
  const repository = (appliers: object[], at = 'a', others = ['a', 'b']): Files => ({
    'cluster/apps.yaml': yaml(appliers),
    ...Object.assign({}, ...others.map((name) => folder(name, [note(name), ...(name === at ? DATA : [])]))),
  });
  const moved = (title: string, advice: string, old: object[], prepared: object[]): Row => [
    `a move between ${title}`,
    // Between builds, the hazard is the removal of the PVC itself.
    isKustomized ? 'pruning deletes it' : advice,
    [repository(old), repository(old, 'b')],
    [repository(old), repository(prepared), repository(prepared, 'b'), repository(old, 'b')],
  ];
  const replaced = (title: string, advice: string, old: object, prepared: object, next: object): Row => [
    `a renamed ${title}`,
    advice,
    [repository([old]), repository([next])],
    [repository([old]), repository([prepared]), repository([next])],
  ];
  const renamedFolder = (title: string, advice: string, old: object): Row => {
    const prepared = generating({ preserveResourcesOnDeletion: true });
    const [before, after] = ['a', 'c'].map((at) => (set: object) => repository([set], at, [at, 'b']));
    return [
      `a renamed folder of ${title}`,
      advice,
      [before(old), after(old)],
      [before(old), before(prepared), after(prepared)],
    ];
  };
  const [NO_PRUNE, DELETE] = ['set syncPolicy.automated.prune: false', { prune: false, deletionPolicy: 'Delete' }];
  const rows = [
    moved('Kustomizations', 'set prune: false', [flux('a'), flux('b')], [flux('a', { prune: false }), flux('b')]),
    moved('Applications', NO_PRUNE, [argo('a'), argo('b')], [argo('a', false), argo('b')]),
    moved('generated Applications', NO_PRUNE, [generating()], [generating({}, {}, false)]),
    replaced('Kustomization', 'set prune: false', flux('a'), flux('a', { prune: false }), flux('c', undefined, 'a')),
    replaced(
      'Kustomization with a policy',
      'without a deletionPolicy',
      flux('a', DELETE),
      flux('a', { prune: false }),
      flux('c', DELETE, 'a'),
    ),
    replaced(
      'Application',
      'remove its finalizer',
      argo('a', true, FINALIZER),
      argo('a'),
      argo('c', true, FINALIZER, 'a'),
    ),
    renamedFolder('an ApplicationSet', 'preserveResourcesOnDeletion: true', generating()),
    renamedFolder(
      'a template with a finalizer',
      'remove any resources finalizer from its template',
      generating({}, FINALIZER),
    ),
  ];
  return rows.map(([title, ...rest]) => [`${title}${isKustomized ? ', with kustomizations' : ''}`, ...rest]);
}

/** A row whose advice corrects the new manifests. */
function corrected(title: string, advice: string, old: object[], stopped: object[], next: object[]): Row {
  return [title, advice, [old, stopped], [old, next]];
}

const POSTGRES: Short = {
  image: 'postgres:17.6',
  at: '/var/lib/postgresql/data',
  env: { POSTGRES_PASSWORD: 'a', PGDATA: '/var/lib/postgresql/data/pg' },
  replicas: 1,
};
const RECREATE = { type: 'Recreate' };
const ofDb = (ingress: object[]) => policy('db', { podSelector: { matchLabels: { app: 'db' } }, ingress });
const from = (podSelector: object) => ({ from: [{ podSelector }] });
const [orders] = asDeployment({ name: 'orders', claim: 'files', env: { DB_HOST: 'client' } });
const WITH_CLIENT = [...withPort('sql', { replicas: 1 }), service('sql'), orders];
const naming = (...pods: string[]) =>
  policy('store', {
    podSelector: { matchLabels: { app: 'store' } },
    ingress: [
      from({ matchExpressions: [{ key: 'statefulset.kubernetes.io/pod-name', operator: 'In', values: pods }] }),
    ],
  });
const versioned = (version: string, matchLabels: object = { version }) => {
  const objects = withPort('sql');
  objects[0].spec.template.metadata.labels.version = version;
  return [...objects, ofDb([from({ matchLabels })])];
};
const probing = (image: string, program: string) =>
  rendering({
    image,
    replicas: 1,
    at: '/var/lib/mysql',
    container: { readinessProbe: { exec: { command: [program, 'ping'] } } },
  });
const rabbit = (fsGroup: number, pod: object = {}) =>
  rendering({
    image: 'rabbitmq:4.1',
    replicas: 1,
    at: '/var/lib/rabbitmq',
    pod: { securityContext: { fsGroup, fsGroupChangePolicy: 'OnRootMismatch' }, ...pod },
  });
const preparing = (mountPath: string, script: string) => ({
  initContainers: [
    {
      name: 'prepare',
      image: 'busybox:1.38',
      command: ['sh', '-c', script],
      volumeMounts: [{ name: 'data', mountPath }],
    },
  ],
});
const CHMOD = '[ ! -e /var/lib/rabbitmq/.erlang.cookie ] || chmod go-rwx /var/lib/rabbitmq/.erlang.cookie';
const storing = (path: string, more: Short = {}) => rendering({ args: [`--data-dir=${path}`], ...more });
const etcd = (more: object, image = 'quay.io/coreos/etcd:v3.6.4') =>
  rendering({
    image,
    metadata: { annotations: { 'cdk8s-stateful.dev/members': 'quorum' } },
    args: ['--data-dir=/data'],
    spec: more,
  });
const PATCHED = 'quay.io/coreos/etcd:v3.6.5';
const atOnce = (maxUnavailable: number) => ({
  updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable } },
});
const database = (name: string, replicas = 1) => asDeployment({ ...POSTGRES, name, replicas, strategy: RECREATE });
const account = (pod: object) => rendering({ pod, env: { A: JSON.stringify(pod) } });

const OTHERS: Row[] = [
  corrected(
    'a locked-out client',
    'allow that connection in an ingress rule',
    WITH_CLIENT,
    [...WITH_CLIENT, ofDb([])],
    [...WITH_CLIENT, ofDb([from({ matchLabels: { app: 'orders' } })])],
  ),
  corrected(
    'a policy without the new pod',
    'add them to the policy',
    [...rendering({ replicas: 2 }), naming('db-0', 'db-1')],
    [...rendering({}), naming('db-0', 'db-1')],
    [...rendering({}), naming('db-0', 'db-1', 'db-2')],
  ),
  corrected(
    'a policy for only the new pods',
    'that the old and the new pods both have',
    versioned('1'),
    versioned('2'),
    versioned('2', { app: 'db' }),
  ),
  corrected(
    'a renamed port',
    'write the target port as a number',
    [...withPort('sql'), service('sql')],
    [...withPort('pg'), service('pg')],
    [...withPort('pg'), service(5432)],
  ),
  corrected(
    'a renamed PVC',
    'set metadata.name to "data"',
    [claim(), ...asSet({})],
    [claim('new'), ...asSet({ claim: 'new', env: { A: 'b' } })],
    [claim(), ...asSet({ env: { A: 'b' } })],
  ),
  corrected(
    'a PVC that names a class',
    'leave out storageClassName',
    [claim()],
    [claim('data', { storageClassName: 'fast', volumeAttributesClassName: 'a' })],
    [claim('data', { volumeAttributesClassName: 'a' })],
  ),
  corrected(
    'a removed number of replicas',
    'scales the StatefulSet to 1',
    rendering({}),
    rendering({ spec: { replicas: undefined }, env: { A: 'b' } }),
    rendering({ env: { A: 'b' } }),
  ),
  corrected(
    'a relative data path',
    'keep the absolute path',
    storing('/data'),
    storing('data', { env: { A: 'b' } }),
    storing('/data', { env: { A: 'b' } }),
  ),
  corrected(
    'another data path',
    'move the data first',
    storing('/data/a'),
    storing('/data/b'),
    storing('/data/b', { pod: preparing('/data', 'mv /data/a /data/b || true') }),
  ),
  corrected(
    'a missing program',
    'call mariadb-admin instead',
    probing('mariadb:10.11', 'mysqladmin'),
    probing('mariadb:11.4', 'mysqladmin'),
    probing('mariadb:11.4', 'mariadb-admin'),
  ),
  corrected(
    'a new fsGroup',
    `add an init container that runs ${CHMOD}`,
    rabbit(999),
    rabbit(1000),
    rabbit(1000, preparing('/var/lib/rabbitmq', CHMOD)),
  ),
  corrected(
    'a restart of a majority',
    'set maxUnavailable: 1',
    etcd(atOnce(1)),
    etcd(atOnce(2), PATCHED),
    etcd(atOnce(1), PATCHED),
  ),
  corrected(
    'a removed ServiceAccount',
    'set serviceAccountName: default',
    [...account({ serviceAccountName: 'db' }), { ...note('db'), kind: 'ServiceAccount' }],
    account({}),
    account({ serviceAccountName: 'default' }),
  ),
  corrected(
    'a rolling update of a database',
    'Recreate',
    asDeployment(POSTGRES),
    asDeployment({ ...POSTGRES, image: 'postgres:17.7' }),
    asDeployment({ ...POSTGRES, image: 'postgres:17.7', strategy: { ...RECREATE, rollingUpdate: null } }),
  ),
  [
    'a renamed database',
    'to zero in an earlier change',
    [database('db'), database('pg')],
    [database('db'), database('db', 0), database('pg')],
  ],
];

test.each([...ofGitOps(false), ...ofGitOps(true), ...OTHERS])(
  'diff stops %s, says "%s", and passes once the user has done that',
  (_, advice, stopped, followed) => {
    expect(stopsOf(...stopped)).toContainEqual(expect.stringContaining(advice));
    expect(followed.slice(1).flatMap((next, i) => stopsOf(followed[i], next))).toEqual([]);
  },
);
