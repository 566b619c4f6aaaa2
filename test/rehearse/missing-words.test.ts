import { MissingWords } from '../../src/rehearse/checks/missing-words';
import type { StoredWord } from '../../src/rehearse/checks/words';

/** @param lacking the words that each pod lacks, or nothing for a pod that could not be read */
function describeLoss(lacking: ReadonlyArray<string | undefined>, step = 'stop of all pods') {
  const stored = (word: string): StoredWord => ({
    word,
    step,
    acceptedBy: `db-${lacking.length - 1}`,
    hadFirstPodStopped: word === 'late',
  });
  const expected = {
    older: ['old1', 'old2'].map(stored),
    during: ['early', 'late'].map(stored),
    after: [stored('new')],
  };
  const pods = lacking.map((_, i) => ({ kind: 'Pod', namespace: 'prod', name: `db-${i}` }));
  const named = (names: string) =>
    new Set(
      Object.values(expected)
        .flat()
        .filter(({ word }) => names.includes(word)),
    );
  const answers = lacking.flatMap((names, i) => (names === undefined ? [] : [[pods[i], named(names)] as const]));
  const missing = new MissingWords(pods, new Map(answers), expected);
  const advice = missing.adviceFor(pods[lacking.findIndex(Boolean)]);
  const causes = advice.match(/--allow-lost-writes|stale first pod|PVC|different words|rollback|joined|one copy/g);
  return { isAllowed: missing.areAllowed, causes: causes ?? [], counts: missing.countsOfPods };
}

test.each<[Array<string | undefined>, boolean, string[]]>([
  [['early', 'early'], true, ['--allow-lost-writes']],
  [['early', undefined], false, []],
  [['early', ''], false, ['different words']],
  [['early', 'late'], false, ['different words']],
  [['early late', 'early late'], true, ['stale first pod']],
  [['late', 'new'], false, ['stale first pod']],
  [['early late', 'early', 'early'], false, ['stale first pod']],
  [['early late', 'early', undefined], false, ['stale first pod']],
  [['early late', 'early', 'late'], false, ['different words']],
  [['early late', 'early', ''], false, ['different words']],
  [['', 'late'], false, ['different words']],
  [['late'], true, []],
  [['old1', 'old1'], false, ['rollback']],
  [['old1 old2 early late', 'old1 old2 early late'], false, ['PVC']],
  [['', 'new'], false, ['joined']],
])('pods that lack %j are excused: %s, and the advice names %j', (lacking, isAllowed, causes) => {
  expect(describeLoss(lacking)).toMatchObject({ isAllowed, causes });
});

test('a pod whose PVC was deleted on purpose gets no advice about that PVC', () => {
  expect(describeLoss(['old1 old2 late', ''], 'lost disk').causes).toEqual(['one copy']);
});

test.each([
  [['early late', 'late new', 'late'], 'db-0 lacks 2, db-1 lacks 2 and db-2 lacks 1; 1 word is on no pod'],
  [['early', 'late'], 'db-0 lacks 1 and db-1 lacks 1; every word is on at least one pod'],
  [['early', undefined], 'db-0 lacks 1 and db-1 could not be read'],
])('the words %j are counted as "%s"', (lacking, counts) => {
  expect(describeLoss(lacking).counts).toBe(counts);
});
