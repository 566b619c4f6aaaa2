import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Members, PeerSelection, Spread, StatefulWorkload } from '../../../src';
import { compare } from '../../../src/diff/pipeline/compare';
import { chart, rendered } from '../../support';

interface State {
  readonly replicas?: number;
  readonly members?: Members;
  /** How many pods the list in the servers' ConfigMap names. */
  readonly writers?: number;
  /** Whether a Deployment lists all pods. */
  readonly readers?: boolean;
  /** The ordinals that a Job names. */
  readonly job?: number[];
  readonly growTo?: number;
}

function store({ replicas = 5, members = Members.sharded({ copies: 2 }), writers, readers, job, growTo }: State) {
  const scope = chart();
  const workload = new StatefulWorkload(scope, 'db', { replicas, runAs: 1000, members, spread: Spread.soft() });
  const container = workload.addContainer({ image: 'example/db:1', ports: [{ name: 'http', number: 8080 }] });
  const sizes = { storage: Size.gibibytes(1), growTo: growTo === undefined ? undefined : Size.gibibytes(growTo) };
  workload.claim('data', sizes).mount(container, '/data');
  const first = (count: number) => workload.peers('{fqdn}:8080', { members: PeerSelection.first(count) });
  if (writers) {
    const ring = new kplus.ConfigMap(scope, 'Ring', { metadata: { name: 'ring' }, data: { ring: first(writers) } });
    container.mount('/etc/ring', kplus.Volume.fromConfigMap(scope, 'RingVolume', ring));
  }
  if (readers) {
    const containers = [{ image: 'example/query:1', args: [`--stores=${first(replicas)}`] }];
    new kplus.Deployment(scope, 'Query', { metadata: { name: 'query' }, containers });
  }
  if (job) workload.addJob('drain', { command: ['drain', ...job.map((ordinal) => workload.fqdn(ordinal))] });
  return Object.values(rendered(scope));
}

const compared = (old: State, next: State) => compare(store(old), store(next), { minor: 37 });
const hazardsOf = (old: State, next: State) => compared(old, next).changes.filter(({ effect }) => effect === 'hazard');
const reviewsOf = (old: State, next: State) =>
  compared(old, next).notJudged.map(({ field, message }) => `${field}: ${message}`);

describe('a change that lowers replicas and shortens a list of the pods', () => {
  const [FIVE, THREE] = [{ writers: 5 }, { replicas: 3, writers: 3 }];

  test.each<[string, State, State]>([
    ['in a file of the pods', FIVE, THREE],
    ['in the arguments of another workload', { readers: true }, { replicas: 3, readers: true }],
    ['beside a Job that names all pods', { ...FIVE, job: [0, 1, 2, 3, 4] }, THREE],
    ['after only one of the two pods has left it', { writers: 4 }, THREE],
  ])('gets the advice to make two merges, and no steps, if the list is %s', (_, old, next) => {
    expect(hazardsOf(old, next)).toMatchObject([
      {
        ruleId: 'diff-replicas-with-list',
        severity: 'error',
        message: expect.stringMatching(/^removes db-3, db-4; a list of the pods loses them .* make two merges/),
        page: expect.stringMatching(/scaling\.md#remove-pods-that-hold-shards$/),
        procedure: [],
      },
    ]);
  });

  test.each<[string, State, State]>([
    ["the writers' list has lost them earlier", { writers: 3 }, THREE],
    ["only the readers' list loses them now", { writers: 3, readers: true }, { ...THREE, readers: true }],
    ['a Job has drained them', { readers: true, job: [3, 4] }, { replicas: 3, readers: true }],
    ['there is no list', {}, { replicas: 3 }],
  ])('is the usual hazard, which cannot vouch for the data, if %s', (_, old, next) => {
    expect(hazardsOf(old, next)).toMatchObject([
      {
        ruleId: 'diff-replicas-down',
        message: expect.stringContaining('diff cannot see whether their data has moved'),
      },
    ]);
  });

  test('is not accepted by the annotation that accepts the second merge', () => {
    const [[squashed], [second]] = [hazardsOf(FIVE, THREE), hazardsOf({ writers: 3 }, THREE)];
    expect(second.accept!.annotation).toContain('diff-replicas-down');
    expect(squashed.accept!.annotation).not.toContain('diff-replicas-down');
  });

  test('keeps its id and its steps for a quorum', () => {
    const members = Members.quorum({ copies: 2 });
    const [{ ruleId, procedure }] = hazardsOf({ ...FIVE, members }, { ...THREE, members });
    expect([ruleId, procedure[0]]).toEqual(['diff-replicas-down', 'has_all_copies && move_data db-4']);
  });

  test('has a first merge without a hazard', () => {
    expect(hazardsOf(FIVE, { writers: 3, job: [3, 4] })).toEqual([]);
  });
});

describe('a new Job', () => {
  test.each([
    ['shards', Members.sharded({ copies: 2 })],
    ['a quorum', Members.quorum()],
  ])('of a running workload with %s is listed for review', (_, members) => {
    expect(reviewsOf({ members }, { members, job: [4] })).toEqual([
      expect.stringMatching(/^Job db-drain-\w+: is new, and runs once; .*remove members/),
    ]);
  });

  test('is not listed for independent pods, or for a new workload', () => {
    const members = Members.independent();
    expect(reviewsOf({ members }, { members, job: [4] })).toEqual([]);
    expect(compare([], store({ job: [4] }), { minor: 37 }).notJudged).toEqual([]);
  });

  test('is not listed if the Jobs of the cluster were not fetched', () => {
    const live = store({}).map((object) => ({ ...object, metadata: { ...object.metadata, uid: '1' } }));
    expect(compare(live, store({ job: [4] }), { minor: 37 }).notJudged).toEqual([]);
  });
});

describe('the declared copies', () => {
  const copies = (count?: number) => ({ members: count ? Members.sharded({ copies: count }) : Members.independent() });

  test.each([
    [2, 1, 'fewer lost disks'],
    [2, 3, 'existing items keep their old number of copies'],
    [2, undefined, 'drains and updates are no longer checked'],
  ])('are listed for review if they change from %s to %s', (from, to, risk) => {
    expect(reviewsOf(copies(from), copies(to)).filter((entry) => entry.includes('/copies'))).toEqual([
      expect.stringContaining(risk),
    ]);
  });

  test('are not listed when they are first stated', () => {
    expect(reviewsOf(copies(), copies(2)).filter((entry) => entry.includes('/copies'))).toEqual([]);
  });
});

describe('the steps of a scale-down after growTo', () => {
  const KEEP =
    'kubectl annotate pvc data-db-3 data-db-4 -n prod --overwrite helm.sh/resource-policy=keep kubectl.kubernetes.io/last-applied-configuration- && ' +
    'kubectl label pvc data-db-3 data-db-4 -n prod applyset.kubernetes.io/part-of-';

  test.each([
    ['shards', Members.sharded({ copies: 2 })],
    ['independent pods', Members.independent()],
  ])('first keep the PVCs of the removed pods with %s, and ask for no separate change', (_, members) => {
    const { procedures, changes } = compared({ members, growTo: 2 }, { members, growTo: 2, replicas: 3 });
    expect(procedures[0].steps[0].command).toBe(KEEP);
    expect(procedures[0].before.filter(({ what }) => what.includes('separate change'))).toEqual([]);
    const ofClaims = changes.filter(({ ruleId }) => ruleId === 'diff-claim-removed');
    expect(ofClaims.map(({ effect, noProcedure }) => [effect, noProcedure])).toEqual([
      ['hazard', undefined],
      ['hazard', undefined],
    ]);
  });

  test('still ask for a separate change if the PVCs of the pods that stay leave the manifests too', () => {
    const [{ before }] = compared({ growTo: 2 }, { replicas: 3 }).procedures;
    expect(before[0].what).toMatch(/data-db-0 .*data-db-2 \(diff-claim-removed\)\. .*separate change/);
  });
});
