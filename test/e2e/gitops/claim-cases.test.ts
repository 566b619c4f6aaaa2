import { claimCases, HAPPENINGS, judged } from '../../../e2e/gitops/claim-cases';

const CLAIM_CASES = claimCases(true);

test('a tool that does not track by label must keep the claims of every set', () => {
  expect(claimCases(false).map(({ promised }) => promised.claims)).toEqual(Array(8).fill('kept'));
});

test('under label tracking, whatever happens to an untracked set happens to one beside it that loses its claims', () => {
  for (const happening of HAPPENINGS) {
    expect(CLAIM_CASES.filter((each) => each.happening === happening).map(({ untracked, promised: { claims } }) => ({ untracked, claims })))
      .toEqual([{ untracked: false, claims: 'deleted' }, { untracked: true, claims: 'kept' }]);
  }
});

test('every case has a namespace of its own', () => {
  expect(new Set(CLAIM_CASES.map(({ name }) => name)).size).toBe(CLAIM_CASES.length);
});

test('a set that loses its claims passes where that is what shows the difference, and fails where they are promised', () => {
  const [control, untracked] = CLAIM_CASES;
  expect(judged(control, { claims: 'deleted', pods: 'deleted' }).passed).toBe(true);
  expect(judged(control, { claims: 'kept', pods: 'kept' })).toMatchObject({ passed: false, why: 'claims are kept, and not deleted' });
  expect(judged(untracked, { claims: 'kept', pods: 'kept' })).toMatchObject({ passed: true, seen: 'claims kept, pods kept' });
  expect(judged(untracked, { claims: 'some deleted', pods: 'deleted' }).why).toBe('claims are some deleted, and not kept; pods are deleted, and not kept');
});
