import { withProtection } from './protection';
import { MEMBERS_ANNOTATION, QUORUM } from '../../../src/model/identity/labels';
import { RECREATE } from '../../../src/model/objects/disruption/update-order';
import { PROTECTION_MINOR } from '../../../src/workload/stateful-set/protection-spec';

/** A change to a StatefulSet for which `diff` prints manual steps. */
export interface Case {
  /**
   * The name of the case. It is also the namespace, and the value of the label by which Argo CD assigns pods and PVCs
   * to the Application of this name.
   */
  readonly name: string;
  readonly what: string;
  readonly old: readonly any[];
  readonly now: readonly any[];
  /** Whether the pods survive the change. */
  readonly keepsPods: boolean;
  /**
   * The number of steps after which the test rolls back.
   *
   * @default - after all of them
   */
  readonly stopsAfter?: number;
  /** The first Kubernetes minor version that has the fields of this case. */
  readonly from?: number;
  /**
   * The minor version that `diff` assumes, for a case in which older versions have no hazard. A user who sets no
   * version gets these steps on older clusters too.
   *
   * @default - that of the server
   */
  readonly judgedFor?: number;
}

/** The StorageClass of all PVCs. */
export const CLASS = 'grows';

/** A placeholder for the name of the case. */
const CASE = '<case>';

const LABELS = { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': CASE };

const service = (name = 'db') => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { clusterIP: 'None', selector: LABELS, ports: [{ name: 'sql', port: 5432 }] },
});

const template = (image: string, more: object = {}) => ({
  metadata: { labels: LABELS },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'db', image, volumeMounts: [{ name: 'data', mountPath: '/data' }], ...more }],
  },
});

const claim = (storage: string, labels?: object) => ({
  metadata: { name: 'data', ...(labels && { labels }) },
  spec: { accessModes: ['ReadWriteOnce'], storageClassName: CLASS, resources: { requests: { storage } } },
});

const set = (spec: object = {}, name = 'db') => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name },
  spec: {
    replicas: 3,
    serviceName: name,
    selector: { matchLabels: LABELS },
    template: template('example.org/db:1'),
    volumeClaimTemplates: [claim('1Gi')],
    ...spec,
  },
});

const placed = (
  name: string,
  what: string,
  keepsPods: boolean,
  old: readonly any[],
  now: readonly any[],
  movedTo = name,
): Case => {
  const within = (namespace: string, objects: readonly any[]) =>
    objects.map((object) =>
      JSON.parse(
        JSON.stringify({ ...object, metadata: { ...object.metadata, namespace } })
          .split(CASE)
          .join(name),
      ),
    );
  return { name, what, keepsPods, old: within(name, old), now: within(movedTo, now) };
};

/** A case in which the StatefulSet changes and its Service does not. */
const changed = (name: string, what: string, keepsPods: boolean, old: object, now: object) =>
  placed(name, what, keepsPods, [service(), old], [service(), now]);

/** A StatefulSet whose members form a quorum, and of which an update can restart many at once. */
const quorum = (spec: object) => {
  const { metadata, ...rest } = set({ podManagementPolicy: 'Parallel', ...spec });
  return { ...rest, metadata: { ...metadata, annotations: { [MEMBERS_ANNOTATION]: QUORUM } } };
};

/** With minReadySeconds, a ready pod is not yet available, and the controller may replace all such pods at once. */
const slow = { minReadySeconds: 2 };
const two = { ...slow, updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } };
const parallel = { podManagementPolicy: 'Parallel' };
const newer = { template: template('example.org/db:2') };
const verbose = { template: template('example.org/db:1', { env: [{ name: 'VERBOSE', value: '1' }] }) };
const bare = { template: template('example.org/db:1', { volumeMounts: undefined }), volumeClaimTemplates: undefined };
const logs = { ...claim('1Gi'), metadata: { name: 'logs' } };
const withLogs = {
  template: template('example.org/db:1', {
    volumeMounts: [
      { name: 'data', mountPath: '/data' },
      { name: 'logs', mountPath: '/logs' },
    ],
  }),
  volumeClaimTemplates: [claim('1Gi'), logs],
};
const owning = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
const renamed = (name: string, what: string) =>
  placed(name, what, false, [service(), set()], [service('pg'), set({}, 'pg')]);

/** One case for each kind of manual steps, and for the changes that they can combine. */
const UNPROTECTED: readonly Case[] = [
  changed(
    'policy',
    '`podManagementPolicy` and labels of a claim template',
    true,
    set(),
    set({ ...parallel, volumeClaimTemplates: [claim('1Gi', { team: 'storage' })] }),
  ),
  changed(
    'policy-and-image',
    '`podManagementPolicy`, `revisionHistoryLimit` and the image',
    false,
    set(),
    set({ ...parallel, ...newer, revisionHistoryLimit: 3 }),
  ),
  changed('larger-claims', 'larger claims', true, set(), set({ volumeClaimTemplates: [claim('2Gi')] })),
  placed(
    'service-name',
    '`serviceName`',
    true,
    [service(), set()],
    [service(), service('db-peers'), set({ serviceName: 'db-peers' })],
  ),
  {
    ...changed('stopped', 'an immutable field, given up after the set is deleted', true, set(), set(parallel)),
    stopsAfter: 3,
  },
  changed('new-claim', 'another volume claim template', false, set(), set(withLogs)),
  changed(
    'new-claim-owned',
    'another volume claim template and a larger one, with `Parallel` and `whenDeleted: Delete`',
    false,
    set({ ...parallel, ...owning }),
    set({ ...parallel, ...owning, ...withLogs, volumeClaimTemplates: [claim('2Gi'), logs] }),
  ),
  {
    ...changed(
      'new-claim-stopped',
      'another volume claim template, given up after one pod',
      false,
      set(),
      set(withLogs),
    ),
    stopsAfter: 5,
  },
  {
    ...changed(
      'owned-stopped',
      'an immutable field with `whenDeleted: Delete`, given up after the set is deleted',
      true,
      set(owning),
      set({ ...owning, ...parallel }),
    ),
    stopsAfter: 4,
  },
  changed('fewer', 'fewer replicas', true, set(), set({ replicas: 1 })),
  changed('zero', 'no replicas', true, set(), set({ replicas: 0 })),
  changed(
    'zero-without-claims',
    'no replicas, of a set without claims',
    true,
    set(bare),
    set({ ...bare, replicas: 0 }),
  ),
  renamed('renamed', 'another name'),
  {
    ...renamed('renamed-stopped-early', 'another name, given up before the old set stops'),
    stopsAfter: 3,
    keepsPods: true,
  },
  { ...renamed('renamed-stopped', 'another name, given up before the new set starts'), stopsAfter: 5 },
  placed('moved', 'another namespace', false, [service(), set()], [service(), set()], 'moved-here'),
  {
    ...changed(
      'staged-less',
      'a staged update that removes a variable',
      false,
      quorum({ ...slow, ...verbose }),
      quorum({ ...slow, ...newer }),
    ),
    judgedFor: 37,
  },
  {
    ...changed(
      'staged-stopped',
      'a staged update, given up before the apply',
      true,
      quorum(slow),
      quorum({ ...slow, ...newer }),
    ),
    judgedFor: 37,
    stopsAfter: 2,
  },
  {
    ...changed(
      'staged',
      'a staged update with `maxUnavailable: 2`, which 1.28 drops',
      false,
      quorum(two),
      quorum({ ...two, ...newer }),
    ),
    from: 37,
  },
];

/** The same case in namespaces of its own, with the update strategy `Recreate` on the new StatefulSet, or on both. */
function recreatingCase(original: string, isOnlyOfNew = false): Case {
  const each = UNPROTECTED.find(({ name }) => name === original)!;
  const name = `${isOnlyOfNew ? 'to-' : ''}recreate-${original}`;
  const withType = (objects: readonly any[], type: string) =>
    JSON.parse(JSON.stringify(objects).replaceAll(`"${original}`, `"${name}`)).map((object: any) =>
      object.kind === 'StatefulSet' ? { ...object, spec: { ...object.spec, updateStrategy: { type } } } : object,
    );
  const [old, now] = [withType(each.old, isOnlyOfNew ? 'RollingUpdate' : 'Recreate'), withType(each.now, 'Recreate')];
  const what = `${each.what}, with ${isOnlyOfNew ? 'the switch to ' : ''}\`Recreate\``;
  return { ...each, name, what, old, now, from: RECREATE };
}

/** Each kind of manual steps that waits for a rollout, which kubectl cannot do with `Recreate`. */
const RECREATING: readonly Case[] = [
  ...['larger-claims', 'policy-and-image', 'new-claim', 'fewer', 'zero', 'renamed'].map((name) => recreatingCase(name)),
  recreatingCase('policy', true),
];

/** The same case in namespaces of its own, with `preventDeletion` on the old and the new StatefulSet. */
function protectedCase(original: string): Case {
  const each = UNPROTECTED.find(({ name }) => name === original)!;
  const name = `protected-${original}`;
  const [old, now] = [each.old, each.now].map((objects) =>
    withProtection(JSON.parse(JSON.stringify(objects).replaceAll(`"${original}`, `"${name}`))),
  );
  return { ...each, name, what: `${each.what}, with \`preventDeletion\``, old, now, from: PROTECTION_MINOR };
}

/** Each kind of manual steps that deletes a StatefulSet or a PVC, also if it is given up halfway. */
const DELETING = ['larger-claims', 'stopped', 'new-claim-owned', 'renamed', 'renamed-stopped', 'moved'];

export const CASES: readonly Case[] = [...UNPROTECTED, ...RECREATING, ...DELETING.map(protectedCase)];

/** The same case with the label that `untracked: true` selects by. */
export function untracked(each: Case): Case {
  return JSON.parse(JSON.stringify(each).split('app.kubernetes.io/instance').join('cdk8s-stateful.dev/set'));
}

/** The cases that a version of Kubernetes can run. */
export function casesOn(version: string): Case[] {
  return CASES.filter(({ from = 0 }) => Number(version.split('.')[1]) >= from);
}
