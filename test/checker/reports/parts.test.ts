import { partsOf } from '../../../src/checker/reports/parts';

test.each([
  ['clusterIP is not set, so "db" is not headless; its name resolves to one IP', 'clusterIP is not set, so "db" is not headless', 'its name resolves to one IP'],
  ['no budget selects the 3 pods: drains may evict all', 'no budget selects the 3 pods', 'drains may evict all'],
  ['replicas is 0: no pod runs; claims stay', 'replicas is 0: no pod runs', 'claims stay'],
  ['"a; b" is no name', '"a; b" is no name', undefined],
  ['"zk-0.zk": the pods have other names; it never resolves', '"zk-0.zk": the pods have other names', 'it never resolves'],
  ['container "redis": it sleeps too long (60 s; 30 are left): it is killed', 'container "redis": it sleeps too long (60 s; 30 are left)', 'it is killed'],
  ['the selector {"app":"a very long… matches more; it counts wrong', 'the selector {"app":"a very long… matches more', 'it counts wrong'],
  ['line 7, column 11: "30{" is one word, so no block opens here: CoreDNS exits', 'line 7, column 11: "30{" is one word, so no block opens here', 'CoreDNS exits'],
])('%s', (message, what, why) => {
  expect(partsOf(message)).toEqual({ what, ...why !== undefined && { why } });
});
