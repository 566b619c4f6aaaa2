import { ServerName, renderedServer } from './every-class';

const SERVERS: readonly ServerName[] = ['Postgres', 'MySql', 'MariaDb', 'Redis', 'Valkey'];

function publishingClientServices(objects: readonly any[]): string[] {
  const services = objects.filter(({ kind, spec }) => kind === 'Service' && spec.clusterIP !== 'None');
  return services.filter(({ spec }) => spec.publishNotReadyAddresses).map(({ metadata }) => metadata.name);
}

test.each(SERVERS)('publishNotReadyAddresses changes the client Services of a single %s, and not its pods', (name) => {
  const usual = renderedServer(name, { replicas: 1 });
  const published = renderedServer(name, { replicas: 1, publishNotReadyAddresses: true });
  expect(publishingClientServices(usual.objects)).toEqual([]);
  expect(publishingClientServices(published.objects)).toEqual(['db-primary', 'db-read']);
  expect(published.object('StatefulSet').spec).toEqual(usual.object('StatefulSet').spec);
  expect(published.server.workload.findings).toEqual(usual.server.workload.findings);
});

test('MariaDb accepts publishNotReadyAddresses without replicas, because it always has one member', () => {
  const { objects } = renderedServer('MariaDb', { publishNotReadyAddresses: true });
  expect(publishingClientServices(objects)).toEqual(['db-primary', 'db-read']);
});

test.each<[ServerName, number | undefined, number]>([
  ['Postgres', undefined, 3],
  ['MySql', 2, 2],
  ['Redis', 5, 5],
])('publishNotReadyAddresses fails the synth of %s with replicas: %s', (name, replicas, members) => {
  expect(() => renderedServer(name, { replicas, publishNotReadyAddresses: true })).toThrow(
    `the server has ${members} members, so clients would also reach members whose data is out of date`,
  );
});

test.each([1, 3])('Etcd with %i members ignores publishNotReadyAddresses among shared props', (replicas) => {
  const { objects } = renderedServer('Etcd', { replicas, publishNotReadyAddresses: true });
  expect(objects).toEqual(renderedServer('Etcd', { replicas }).objects);
});
