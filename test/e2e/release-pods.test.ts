import { podsOf } from '../../e2e/package/release/pods';

const AGE = { name: 'OVERDUE_AFTER_MINUTES', value: '1860' };
const NOTES = { name: 'notes', mountPath: '/notes' };

function cronJobWith(env: object[], volumeMounts: object[]): object[] {
  const initContainers = [
    { name: 'fetch', env },
    { name: 'dump', volumeMounts },
  ];
  const spec = { jobTemplate: { spec: { template: { spec: { initContainers } } } } };
  return [{ kind: 'CronJob', metadata: { name: 'db' }, spec }];
}

describe('the comparison with the pods of a release', () => {
  test('ignores the age and the notes if the release lacks them', () => {
    const released = podsOf(cronJobWith([], []));
    expect(podsOf(cronJobWith([AGE], [NOTES]), released)).toEqual(released);
  });

  test.each([
    ['a lost age', cronJobWith([], [NOTES])],
    ['another age', cronJobWith([{ ...AGE, value: '60' }], [NOTES])],
    ['lost notes', cronJobWith([AGE], [])],
  ])('notices %s if the release has both', (_, objects) => {
    const released = podsOf(cronJobWith([AGE], [NOTES]));
    expect(podsOf(cronJobWith([AGE], [NOTES]), released)).toEqual(released);
    expect(podsOf(objects, released)).not.toEqual(released);
  });
});
