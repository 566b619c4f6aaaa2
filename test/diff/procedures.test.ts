import { spawnSync } from 'child_process';
import { claim, commandsOf, quorum, set, template, wayOf } from './procedures/sets';
import { compare } from '../../src/diff/engine/compare';
import { quoted } from '../../src/diff/procedures/shell';

describe('grown claims', () => {
  test('claims grow before their template does, and the class must allow it', () => {
    const way = wayOf(set(), set({ volumeClaimTemplates: [claim('2048Mi')] }));
    expect(way?.before[way.before.length - 1]).toEqual({
      what: 'the StorageClass of data-db-0 allows volume expansion',
      command:
        "kubectl get storageclass \"$(kubectl get pvc data-db-0 -n prod -o jsonpath='{.spec.storageClassName}')\" -o jsonpath='{.allowVolumeExpansion}'",
      prints: 'true',
    });
    expect(way?.steps[2]).toEqual({
      what: 'expand the PVCs; this cannot be undone',
      command:
        'kubectl patch pvc data-db-0 data-db-1 data-db-2 -n prod -p \'{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}\'',
      check:
        "kubectl wait pvc data-db-0 data-db-1 data-db-2 -n prod --for=jsonpath='{.status.capacity.storage}'=2Gi --timeout=10m",
      prints: 'persistentvolumeclaim/data-db-2 condition met',
    });
  });

  test('the steps for a new storage class say first that they move no data, and where the steps for that are', () => {
    const { metadata, spec } = claim('1Gi');
    const way = wayOf(
      set(),
      set({ volumeClaimTemplates: [{ metadata, spec: { ...spec, storageClassName: 'fast' } }] }),
    );
    expect(way?.before[0].what).toMatch(/these steps move no data.*docs\/guides\/copying.md$/);
  });

  test('a smaller template leaves the claims as they are', () => {
    const way = wayOf(set(), set({ volumeClaimTemplates: [claim('512Mi')] }));
    expect(way?.steps).toHaveLength(4);
    expect(way?.steps[3].what).toContain('existing PVCs stay as they are');
  });
});

describe('all procedures', () => {
  test('nothing is printed where nobody is needed, for names that are none, or where no pod runs', () => {
    const parallel = { podManagementPolicy: 'Parallel' };
    expect(wayOf(set(), set({ template: template('db:2') }))).toBeUndefined();
    expect(wayOf(set({}, { name: '$(reboot)' }), set(parallel, { name: '$(reboot)' }))).toBeUndefined();
    expect(wayOf(set({ replicas: 0 }), set({ ...parallel, replicas: 0 }))).toBeUndefined();
    expect(wayOf(set(), set(parallel))).toMatchObject({ namespace: 'prod', name: 'db' });
  });

  test('every procedure begins by pausing whatever else applies the set', () => {
    const many = { updateStrategy: { rollingUpdate: { maxUnavailable: 3 } } };
    const ways = [
      wayOf(set(), set({ podManagementPolicy: 'Parallel' })),
      wayOf(set(), set({ replicas: 1 })),
      wayOf(set(), set({}, { name: 'pg' })),
      wayOf(quorum(many), quorum({ ...many, template: template('db:2') })),
    ];
    for (const way of ways) expect(way?.before[0].what).toContain('pause Argo CD, Flux and operators before the merge');
  });
});

describe('recreated', () => {
  const parallel = { podManagementPolicy: 'Parallel' };

  test('for an immutable field the set is made again without its pods, which are noted before and compared after', () => {
    const way = wayOf(set(), set(parallel));
    expect(way?.ruleIds).toEqual(['diff-pod-management-policy']);
    expect(commandsOf(way)).toEqual([
      '(set -C; kubectl get statefulset db -n prod -o yaml > before-prod-db.yaml)',
      'kubectl get pod/db-0 pod/db-1 pod/db-2 pvc/data-db-0 pvc/data-db-1 pvc/data-db-2 -n prod --no-headers -o custom-columns=:.metadata.name,:.metadata.uid > before-prod-db.txt',
      'kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found',
      'kubectl apply -f dist/db.yaml',
    ]);
    expect(way?.back.map(({ command }) => command)).toEqual([
      'kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found',
      'kubectl create -f before-prod-db.yaml',
    ]);
  });

  test('where a new template restarts the pods, claims alone stay the same ones', () => {
    const way = wayOf(set(), set({ ...parallel, template: template('db:2') }));
    expect(commandsOf(way)?.[1]).toMatch(/^kubectl get pvc\/data-db-0 pvc\/data-db-1 pvc\/data-db-2 -n prod /);
    expect(way?.steps[3].what).toBe(
      'create the new StatefulSet; this applies everything in the file; the new template restarts the pods',
    );
  });

  test('a pod keeps its name in the old Service, and a template that changes with the Service was not tried', () => {
    expect(wayOf(set(), set({ serviceName: 'peers' }))?.steps[3].what).toContain(
      'each pod keeps its DNS name in Service db until it is replaced, so keep both Services until then',
    );
    expect(wayOf(set(), set({ serviceName: 'peers', template: template('db:2') }))).toBeUndefined();
  });

  test('where Argo CD may take the pods for its own, its tracking is looked at first', () => {
    const labels = { 'app.kubernetes.io/instance': 'db' };
    const named = (spec: object) =>
      set({ selector: { matchLabels: labels }, template: template('db:1', labels), ...spec });
    const first = (way: ReturnType<typeof wayOf>) => way?.before.flatMap(({ command = [] }) => command)[0];
    expect(first(wayOf(named({}), named(parallel)))).toContain('resourceTrackingMethod');
    expect(first(wayOf(set(), set(parallel)))).not.toContain('resourceTrackingMethod');
  });

  test.each([
    [
      'another selector',
      { selector: { matchLabels: { app: 'db', tier: 'x' } }, template: template('db:1', { app: 'db', tier: 'x' }) },
    ],
    [
      'one more claim template',
      { volumeClaimTemplates: [claim('1Gi'), { ...claim('1Gi'), metadata: { name: 'log' } }] },
    ],
    ['a claim template with another name', { volumeClaimTemplates: [{ ...claim('1Gi'), metadata: { name: 'log' } }] }],
    ['another number of replicas', { ...parallel, replicas: 5 }],
    ['claims that go with the set', { ...parallel, persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }],
    ['pods that somebody deletes', { ...parallel, updateStrategy: { type: 'OnDelete' } }],
  ])('nothing is printed for %s, with which it was not tried', (_, spec) => {
    expect(wayOf(set(), set(spec))).toBeUndefined();
  });

  test('a set whose replicas an autoscaler writes would start with one, so nothing is printed for it', () => {
    expect(wayOf(set({ replicas: undefined }), set({ replicas: undefined, ...parallel }))).toBeUndefined();
    const live = set({ replicas: 4 }, { uid: '1', annotations: {} });
    expect(wayOf(live, set({ replicas: undefined, ...parallel }))).toBeUndefined();
  });

  test('a restart by hand that the new object does not know restarts the pods once more', () => {
    const restarted = {
      ...template('db:1'),
      metadata: { labels: { app: 'db' }, annotations: { 'kubectl.kubernetes.io/restartedAt': '2026-01-01T00:00:00Z' } },
    };
    expect(wayOf(set({ template: restarted }, { uid: '1' }), set(parallel))?.steps[3].what).toContain(
      'the new template restarts the pods',
    );
  });

  test('the search for other controllers succeeds where there are only the ReplicaSets of Deployments', () => {
    const search = wayOf(set(), set(parallel))?.before.find(({ what }) => what.startsWith('no ReplicaSet'))?.command;
    const listing = (line: string) =>
      spawnSync('sh', ['-c', `kubectl() { echo '${line}'; }; ${search}`], { encoding: 'utf8' });
    expect([listing('web-1 pod-template-hash'), listing('agent app')]).toMatchObject([
      { status: 0, stdout: '' },
      { status: 0, stdout: 'agent app\n' },
    ]);
  });
});

describe('renamed', () => {
  const pg = (spec: object = {}) => set(spec, { name: 'pg' });

  test('the volumes of a renamed set are reserved for the claims of the new one before it is applied', () => {
    const way = wayOf(set(), pg({ template: template('db:2') }));
    expect(way).toMatchObject({ namespace: 'prod', name: 'pg', ruleIds: ['diff-sts-rename'] });
    expect(way?.steps[4].prints).toBe('data-pg-0 data-pg-1 data-pg-2');
    expect(commandsOf(way)?.[5]).toBe('kubectl apply -f dist/db.yaml');
    expect(way?.back[2].prints).toBe('data-db-0 data-db-1 data-db-2');
  });

  test('where Argo CD may take the new claims for its own, its tracking is looked at first', () => {
    const labels = { 'app.kubernetes.io/instance': 'pg' };
    expect(
      wayOf(set(), pg({ selector: { matchLabels: labels }, template: template('db:1', labels) }))?.before[1].command,
    ).toContain('resourceTrackingMethod');
  });

  test('a moved set needs its namespace first, and its volumes are reserved there', () => {
    const way = wayOf(set(), set({}, { namespace: 'data' }));
    expect(way?.ruleIds).toEqual(['diff-namespace']);
    expect(way?.before[3].command).toBe('kubectl get namespace data -o name');
    expect(commandsOf(way)?.[4]).toContain("{claimRef: {namespace: 'data', ");
  });

  test.each([
    ['all volumes are retained', 'echo a b', 'echo Retain; echo Retain', 'statefulset\npvc\n'],
    ['one volume would be deleted', 'echo a b', 'echo Retain; echo Delete', ''],
    ['the volumes cannot be read', 'echo a b', 'return 1', ''],
    ['the claims cannot be read', 'return 1', 'echo Retain', ''],
  ])('claims are deleted only if no data goes with them: %s', (_, claims, policies, deleted) => {
    const kubectl = `kubectl() { case "$1 $2" in 'get pvc') ${claims};; 'get pv') ${policies};; delete*) echo $2;; esac; }`;
    expect(
      spawnSync('sh', ['-c', `${kubectl}; ${commandsOf(wayOf(set(), pg()))![3]}`], { encoding: 'utf8' }).stdout,
    ).toBe(deleted);
  });

  test.each([
    ['more replicas', set(), pg({ replicas: 4 })],
    ['larger claims', set(), pg({ volumeClaimTemplates: [claim('2Gi')] })],
    ['no claims', set({ volumeClaimTemplates: [] }), pg({ volumeClaimTemplates: [] })],
    ['claims that go with the old set', set({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }), pg()],
    ['an old name that a shell would read', set({}, { name: '$(id)' }), pg()],
  ])('a rename with %s has no procedure', (_, old, now) => {
    expect(compare([old], [now], { minor: 37 })).toMatchObject({
      changes: [{ ruleId: 'diff-sts-rename', procedure: [] }],
      procedures: [],
    });
  });
});

describe('scaled down', () => {
  test('a quorum without steps of its server has no procedure; other pods go at once, and the claims of all are noted', () => {
    expect(wayOf(quorum(), quorum({ replicas: 3 }))).toBeUndefined();
    const way = wayOf(set(), set({ replicas: 1 }));
    expect(commandsOf(way)).toEqual([
      'kubectl get pod/db-0 pvc/data-db-0 pvc/data-db-1 pvc/data-db-2 -n prod --no-headers -o custom-columns=:.metadata.name,:.metadata.uid > before-prod-db.txt',
      'kubectl scale statefulset db -n prod --replicas=1',
      'kubectl apply -f dist/db.yaml',
    ]);
    expect(way?.back.map(({ command }) => command)).toEqual(['kubectl scale statefulset db -n prod --replicas=3']);
  });

  test('nothing is printed where claims go with their pods, or something else changes', () => {
    const gone = { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } };
    expect(wayOf(set(gone), set({ ...gone, replicas: 1 }))).toBeUndefined();
    expect(wayOf(set(), set({ replicas: 1, template: template('db:2') }))).toBeUndefined();
  });

  test('of a set without claims that goes to zero no pod is looked for, and nothing is printed where somebody deletes the pods', () => {
    const bare = { volumeClaimTemplates: [] };
    expect(commandsOf(wayOf(set(bare), set({ ...bare, replicas: 0 })))?.[0]).toBe(
      'kubectl get statefulset db -n prod -o name > before-prod-db.txt',
    );
    const byHand = { updateStrategy: { type: 'OnDelete' } };
    expect(wayOf(set(byHand), set({ ...byHand, replicas: 1 }))).toBeUndefined();
  });
});

describe('shell', () => {
  test('a shell reads any text as one word, and plain ones stay as they are', () => {
    expect([
      quoted('dist/db.k8s.yaml'),
      quoted('my charts/db.yaml'),
      quoted("it's"),
      quoted('$(reboot)'),
      quoted(''),
    ]).toEqual(['dist/db.k8s.yaml', "'my charts/db.yaml'", "'it'\\''s'", "'$(reboot)'", "''"]);
  });
});

describe('situation', () => {
  const parallel = { podManagementPolicy: 'Parallel' };

  test('the new set is applied from its file, however it is called; where none is known the command says NEW', () => {
    const applied = (file?: string) => commandsOf(wayOf(set(), set(parallel), () => file))?.[3];
    expect([applied('my charts/db.yaml'), applied('-db.yaml'), applied()]).toEqual([
      "kubectl apply -f 'my charts/db.yaml'",
      'kubectl apply -f ./-db.yaml',
      'kubectl apply -f NEW',
    ]);
  });

  test('a namespace that one of the renderings names is in every command, and one that nobody names in none', () => {
    const open = set(parallel, { namespace: undefined });
    expect(commandsOf(wayOf(set(), open))?.slice(2)).toEqual([
      'kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found',
      'kubectl apply -n prod -f dist/db.yaml',
    ]);
    expect(commandsOf(wayOf(set({}, { namespace: undefined }), open))?.slice(2)).toEqual([
      'kubectl delete statefulset db --cascade=orphan --ignore-not-found',
      'kubectl apply -f dist/db.yaml',
    ]);
  });

  test('pods are called by their ordinals, from the first one on', () => {
    const later = { ordinals: { start: 4 }, replicas: 1, volumeClaimTemplates: [] };
    expect(commandsOf(wayOf(set(later), set({ ...later, ...parallel })))?.[1]).toMatch(
      /^kubectl get pod\/db-4 -n prod /,
    );
  });
});

describe('staged', () => {
  const many = { updateStrategy: { rollingUpdate: { maxUnavailable: 3 } } };

  test('a template that would take a majority reaches one member after the other, from the top', () => {
    const way = wayOf(quorum(many), quorum({ ...many, template: template('db:2') }));
    expect(way?.ruleIds).toEqual(['diff-template']);
    const partition = (to: number) =>
      `kubectl patch statefulset db -n prod -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":${to}}}}}'`;
    expect(commandsOf(way)).toEqual([
      "(set -C; kubectl get statefulset db -n prod -o jsonpath='{.status.updateRevision}' > before-prod-db.txt)",
      partition(5),
      'kubectl apply -f dist/db.yaml',
      'kubectl patch statefulset db -n prod --type json -p "[{op: replace, path: /spec/template, value: $(kubectl create --dry-run=client -f dist/db.yaml ' +
        "-o jsonpath='{.kind}/{.metadata.namespace}/{.metadata.name} {.spec.template}{\"\\n\"}' | sed -n 's|^StatefulSet/prod/db ||p' | tail -n 1)}]\"",
      partition(4),
      partition(3),
      partition(2),
      partition(1),
      partition(0),
    ]);
    expect(way?.steps[1].check).toBe(
      "kubectl apply -f dist/db.yaml --dry-run=server -o yaml | grep -c 'partition: 5$'",
    );
    expect(way?.back[1].command).toBe(
      'kubectl rollout undo statefulset/db -n prod --to-revision="$(kubectl get controllerrevision "$(cat before-prod-db.txt)" -n prod -o jsonpath=\'{.revision}\')"',
    );
  });

  test('nothing is printed where the manifest names a partition, which the apply would set', () => {
    const held = { updateStrategy: { rollingUpdate: { maxUnavailable: 3, partition: 0 } } };
    expect(wayOf(quorum(many), quorum({ ...held, template: template('db:2') }))).toBeUndefined();
  });
});
