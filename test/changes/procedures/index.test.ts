import { quorum, set, template, wayOf } from './sets';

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
