import { dataPlaces } from '../../../src/rules/objects/data-place';
import { ObjectSet } from '../../../src/rules/objects/object-set';
import { sound } from '../harness';

function directory(container: object): string | undefined {
  const { pod, objects } = sound();
  pod.containers = [container];
  const [set] = new ObjectSet(objects).sets;
  return dataPlaces(set, set.containers[0])[0]?.directory;
}

test('a server keeps its data where its image says, unless a variable or an option moves it', () => {
  expect([
    directory({ image: 'mysql:8.4' }), directory({ image: 'postgres:17', env: [{ name: 'PGDATA', value: '/pg' }] }),
    directory({ image: 'mysql:8.4', args: ['--datadir=/sql'] }), directory({ image: 'mongo:8.0', command: ['mongod', '--dbpath', '/db'] }),
    directory({ image: 'mysql:8.4', command: ['sh', '-c', 'exec mysqld --datadir=/sql'] }), directory({ image: 'quay.io/coreos/etcd:v3.6.5' }),
  ]).toEqual(['/var/lib/mysql', '/pg', '/sql', '/db', '/sql', '/var/lib/etcd']);
});

test('a place that is given by a reference or in a branch of a script is not known, and neither is that of another image', () => {
  expect([
    directory({ image: 'postgres:17', env: [{ name: 'PGDATA', valueFrom: {} }] }), directory({ image: 'postgres:17', env: [{ name: 'PGDATA', value: '$(ROOT)/pg' }] }),
    directory({ image: 'mysql:8.4', command: ['sh', '-c', 'if true; then mysqld --datadir=/sql; fi'] }), directory({ image: 'quay.io/coreos/etcd:v3.4.0' }),
    directory({ image: 'example/api' }), directory({}),
  ]).toEqual(Array(6).fill(undefined));
});
