import { type Short, rendering } from './short-set';
import { compare } from '../../src/diff/pipeline/compare';

const listsIn = (old: object[], next: object[]) =>
  compare(old, next, { minor: 37 }).notJudged.filter(({ message }) => message.startsWith('it named every pod'));

describe('a scale-up', () => {
  const ALL = 'db-0.db:7000,db-1.db:7000,db-2.db:7000';

  test.each<[Short, string[]]>([
    [{ env: { ANY: ALL } }, ['container server, variable ANY']],
    [{ env: { A: 'db-0', B: 'db-1', C: 'db-2' } }, ['container server, env']],
    [{ args: [`--join=${ALL}`] }, ['container server, args']],
    [{ args: ['--peer', 'db-0', '--peer', 'db-1', '--peer', 'db-2'] }, ['container server, args']],
    [{ args: ['http://db-{0...2}.db/data'] }, ['container server, args']],
    [{ file: 'nodes:\n- db-0\n- db-1\n- db-2\n' }, ['container server, file /etc/server/server.conf']],
    [{ env: { ANY: 'db-0.example.com,db-1.example.com,db-2.example.com' } }, ['container server, variable ANY']],
    [{ env: { SEEDS: 'db-0.db,db-1.db' } }, []],
    [{ env: { ANY: `${ALL},db-3.db,db-4.db` } }, []],
    [{ env: { ANY: 'other-db-0,other-db-1,other-db-2' } }, []],
    [{ file: '# db-0, db-1, db-2\n' }, []],
  ])('with %j lists %j for review', (short, fields) => {
    const lists = listsIn(rendering(short), rendering({ ...short, replicas: 5 }));
    expect(lists.map(({ field }) => field)).toEqual(fields);
  });

  test('names the pods that a list still lacks, and passes a list that has grown with it', () => {
    const withPods = (more: string) => rendering({ replicas: 5, env: { ANY: ALL + more } });
    const old = rendering({ env: { ANY: ALL } });
    expect(listsIn(old, withPods(',db-3'))).toMatchObject([
      { message: expect.stringContaining('does not name db-4;') },
    ]);
    expect(listsIn(old, withPods(',db-3,db-4'))).toEqual([]);
  });

  test.each([
    ['PEERS', 1],
    ['PRIMARY', 0],
  ])('from one pod takes the variable %s for %i lists', (name, count) => {
    const [old, next] = [1, 3].map((replicas) => rendering({ replicas, env: { [name]: 'db-0.db' } }));
    expect(listsIn(old, next)).toHaveLength(count);
  });

  test.each([
    ['db-0.db.prod:7000,db-1.db.prod:7000,db-2.db.prod:7000', 1],
    ['db-{0..2}.db.prod.svc.cluster.local', 1],
    ['db-0.db.other,db-1.db.other,db-2.db.other', 0],
    [ALL, 0],
  ])('takes %s in another namespace for %i lists', (ANY, count) => {
    const client = rendering({ name: 'app', env: { ANY } });
    for (const { metadata } of client) metadata.namespace = 'web';
    const [old, next] = [3, 4].map((replicas) => [...rendering({ replicas }), ...client]);
    expect(listsIn(old, next)).toHaveLength(count);
  });

  test('lists the list of another workload too', () => {
    const client = rendering({ name: 'app', env: { ANY: ALL } });
    const [old, next] = [3, 4].map((replicas) => [...rendering({ replicas }), ...client]);
    expect(listsIn(old, next)).toMatchObject([
      { name: 'db', field: 'StatefulSet app, container server, variable ANY' },
    ]);
  });
});
