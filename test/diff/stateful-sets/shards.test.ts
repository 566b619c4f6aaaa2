import { spawnSync } from 'child_process';
import { stringify } from 'yaml';
import { Members, Spread } from '../../../src';
import { Texts } from '../../../src/check/engine/input/texts';
import { CHANGE_REPORTS, compareTexts } from '../../../src/diff/pipeline';
import { testOnLinux } from '../../on-linux';
import { db, rendered } from '../../support';
import { type Short, rendering } from '../short-set';

function compared(old: object[], next: object[]) {
  const [before, after] = [old, next].map((objects, i) => {
    const texts = new Texts();
    texts.add({ file: ['old.yaml', 'new.yaml'][i], text: objects.map((object) => stringify(object)).join('---\n') });
    return texts;
  });
  const report = { ...compareTexts(before, after, 37), minor: 37, isChosen: true, colours: false, showsSteps: false };
  return { ...report, text: CHANGE_REPORTS.text(report).replace(/\s+/g, ' ') };
}
const scaled = (short: Short, from: number, to: number) =>
  compared(rendering({ ...short, replicas: from }), rendering({ ...short, replicas: to }));
const annotated = (annotations: Record<string, string>): Short => ({
  metadata: {
    annotations: Object.fromEntries(
      Object.entries(annotations).map(([key, value]) => [`cdk8s-stateful.dev/${key}`, value]),
    ),
  },
});
const SHARDS = annotated({ copies: '2' });

describe('a scale-down of pods with shards', () => {
  const { changes, procedures, text } = scaled(SHARDS, 5, 3);
  const [{ before, steps }] = procedures;

  test('is a hazard that says first what happens to the data', () => {
    expect(changes).toMatchObject([{ ruleId: 'diff-replicas-down', effect: 'hazard', severity: 'error' }]);
    expect(changes[0].message).toMatch(
      /^removes db-3, db-4; the pods hold shards with 2 copies of each item, so some items may become unavailable; diff cannot see whether their data has moved: first move it/,
    );
    expect(text).toContain('manual steps that keep the data of StatefulSet db');
  });

  test('has steps that empty and remove one pod at a time, and delete the PVCs last', () => {
    const hasThreePods = `test "$(kubectl get statefulset db -n prod -o jsonpath='{.spec.replicas}/{.status.replicas}')" = 3/3`;
    expect(before.flatMap(({ prints }) => prints ?? [])).toEqual([
      'move_data',
      'is_empty',
      'has_all_copies',
      '5',
      'Retain',
    ]);
    expect(steps.map(({ command }) => command)).toEqual([
      'has_all_copies && move_data db-4',
      'is_empty db-4 && has_all_copies && kubectl scale statefulset db -n prod --current-replicas=5 --replicas=4',
      'has_all_copies && move_data db-3',
      'is_empty db-3 && has_all_copies && kubectl scale statefulset db -n prod --current-replicas=4 --replicas=3',
      `${hasThreePods} && kubectl apply -f new.yaml`,
      `${hasThreePods} && has_all_copies && kubectl delete pvc data-db-4 data-db-3 -n prod --ignore-not-found`,
    ]);
  });

  testOnLinux('changes nothing if all its commands are pasted although no data could be moved', () => {
    const script = [
      'move_data() { false; }; is_empty() { false; }; has_all_copies() { true; }',
      'kubectl() { if [ "$1" = get ]; then printf 5/5; else echo "$1"; fi; }',
      ...steps.map(({ command }) => command),
      'echo end',
    ];
    expect(spawnSync('sh', ['-c', script.join('\n')], { encoding: 'utf8' }).stdout).toBe('end\n');
  });

  test('counts the pods from ordinals.start', () => {
    const [move, remove] = scaled({ ...SHARDS, spec: { ordinals: { start: 10 } } }, 3, 2).procedures[0].steps;
    expect([move.command, remove.command]).toEqual([
      'has_all_copies && move_data db-12',
      expect.stringMatching(/--current-replicas=3 --replicas=2$/),
    ]);
  });

  test.each<[string, Short, Short]>([
    ['a quorum', annotated({ copies: '2', members: 'quorum' }), annotated({ copies: '2', members: 'quorum' })],
    [
      'a known server',
      { ...SHARDS, image: 'cassandra:5.0.2', at: '/var/lib/cassandra' },
      { ...SHARDS, image: 'cassandra:5.0.2', at: '/var/lib/cassandra' },
    ],
    ['copies that are declared in the same change', {}, SHARDS],
    ['copies that are no longer declared', SHARDS, {}],
    ['a peer list that shrinks', { ...SHARDS, env: { SIZE: '5' } }, { ...SHARDS, env: { SIZE: '3' } }],
    [
      'OnDelete',
      { ...SHARDS, spec: { updateStrategy: { type: 'OnDelete' } } },
      { ...SHARDS, spec: { updateStrategy: { type: 'OnDelete' } } },
    ],
  ])('has these steps with %s too', (_, old, next) => {
    const [procedure] = compared(rendering({ ...old, replicas: 5 }), rendering(next)).procedures;
    expect(procedure.steps.map(({ command }) => command).slice(0, 4)).toEqual(
      steps.slice(0, 4).map(({ command }) => command),
    );
  });

  test('asks a quorum to remove the member after its data', () => {
    const [procedure] = scaled(annotated({ copies: '2', members: 'quorum' }), 5, 3).procedures;
    expect(procedure.before[1].what).toMatch(
      /moves its data to the pods that stay, and then removes the pod from the cluster's membership$/,
    );
  });

  test('is a hazard even without volumes, and then deletes no PVC', () => {
    const inMemory = { ...SHARDS, container: { volumeMounts: [] }, spec: { volumeClaimTemplates: [] } };
    expect(scaled(inMemory, 3, 2).procedures[0].steps.at(-1)!.what).toBe('apply the manifests');
  });

  test('lifts the protection from deletion only for the PVCs of the removed pods', () => {
    const [old, next] = [4, 3].map((replicas) =>
      Object.values(
        rendered(
          db({ replicas, members: Members.sharded({ copies: 2 }), spread: Spread.soft(), preventDeletion: true }).chart,
        ),
      ),
    );
    expect(compared(old, next).procedures[0].steps.at(-1)!.command).toContain(
      'has_all_copies && for object in $(kubectl get pvc data-db-3 -n prod --ignore-not-found -o name); do ' +
        'kubectl annotate "$object" -n prod --overwrite cdk8s-stateful.dev/allow-deletion=true; done && ' +
        'kubectl delete pvc data-db-3 -n prod',
    );
  });

  test('has no steps while whenScaled is Delete', () => {
    const deleting = { ...SHARDS, spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } } };
    expect(scaled(deleting, 5, 3).changes).toMatchObject([
      { procedure: [], noProcedure: expect.stringContaining('deletes PVCs') },
    ]);
  });

  test('to zero moves no data and deletes no PVC', () => {
    expect(
      scaled(SHARDS, 3, 0)
        .procedures[0].steps.map(({ what }) => what)
        .slice(1),
    ).toEqual(['remove the pods', 'apply the manifests']);
  });

  test('is reported for a lower maximum of an autoscaler', () => {
    const [old, next] = ['3-5', '3-4'].map((replicas, i) => [
      ...rendering({ ...annotated({ copies: '2', replicas }), spec: { replicas: undefined } }),
      {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'db', namespace: 'prod' },
        spec: {
          scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' },
          minReplicas: 3,
          maxReplicas: 5 - i,
          behavior: { scaleDown: { selectPolicy: 'Disabled' } },
        },
      },
    ]);
    expect(compared(old, next).text).toContain(
      'removes db-4; the pods hold shards with 2 copies of each item, so some items lose a copy',
    );
  });
});

describe('removing pods with PVCs whose members are not known', () => {
  const WARNING = 'data that only the removed pods hold becomes unavailable, so first move it to the pods that stay';

  test.each<[string, Short]>([
    ['an unknown image', {}],
    ['independent servers', { image: 'prom/prometheus:v3.5.0', at: '/prometheus' }],
    ['a database that is not known to replicate', { image: 'postgres:17.2', at: '/var/lib/postgresql/data' }],
  ])('says first that their data becomes unavailable, and promises nothing else: %s', (_, short) => {
    const { changes, procedures, text } = scaled(short, 5, 3);
    expect(changes[0].message.split('; ').slice(0, 2)).toEqual(['removes db-3, db-4', WARNING]);
    expect(procedures[0].before[1].what).toContain('these steps move no data');
    expect(text).toContain('add --steps to print manual steps for StatefulSet db.');
  });

  test.each<[string, object]>([
    ['replicas is left out', { replicas: undefined }],
    ['ordinals.start changes', { ordinals: { start: 1 } }],
  ])('says so too if %s', (_, spec) => {
    expect(compared(rendering({}), rendering({ spec })).text).toContain(WARNING);
  });

  test.each<[string, Short]>([
    ['a quorum', annotated({ members: 'quorum' })],
    [
      'the replicas of a server class',
      { ...annotated({ class: 'Postgres' }), image: 'postgres:17.2', at: '/var/lib/postgresql/data' },
    ],
  ])('does not say so about %s', (_, short) => {
    expect(scaled(short, 5, 3).changes[0].message).toMatch(/^removes db-3, db-4; their PVCs are kept/);
  });
});

describe('other changes of the number of pods', () => {
  test('tell pods with shards to move shards to the new ones', () => {
    expect(scaled(SHARDS, 3, 5).text).toContain('the new pods start without shards');
  });

  test('tell pods with shards that stop to start all of them again', () => {
    expect(scaled(SHARDS, 5, 0).changes[0].message).toContain('the pods hold shards, so start all 5 of them again');
  });

  test.each(['minio/minio:RELEASE.2025-04-22T22-12-26Z', 'cockroachdb/cockroach:v24.3.0'])(
    'warn about the data of removed pods of %s, although they form a quorum',
    (image) => {
      expect(scaled({ image }, 5, 4).changes[0].message).toMatch(/^removes db-4; data that only the removed pods hold/);
    },
  );
});
