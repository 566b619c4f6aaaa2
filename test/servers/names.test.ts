import { App, Chart, Size } from 'cdk8s';
import { Construct } from 'constructs';
import { SERVER_NAMES, renderedServer } from './every-class';
import { rendered } from './support';
import { Credentials, Kafka, Postgres, PostgresProps, StatefulWorkload } from '../../src';

const PROPS: PostgresProps = {
  version: '17-trixie',
  storage: Size.gibibytes(1),
  credentials: Credentials.fromSecretName('password'),
};
const server = (scope: Construct, id: string) => new Postgres(scope, id, PROPS);
const workload = (scope: Construct, id: string) =>
  new StatefulWorkload(scope, id, { replicas: 2, containers: [{ image: 'shop:1' }] });

/** The lines of the error of a synth. */
function errorsOf(declare: (chart: Chart) => unknown): string[] {
  const app = new App();
  declare(new Chart(app, 'chart', { namespace: 'prod' }));
  try {
    app.synthYaml();
    return [];
  } catch (error) {
    return (error as Error).message.split('\n').slice(1);
  }
}

test.each([
  ['Database', 'database'],
  ['OrdersDb', 'orders-db'],
  ['OrdersDB', 'orders-db'],
  ['DBForOrders', 'db-for-orders'],
  ['s3Cache2', 's3-cache2'],
  ['Orders-Db', 'orders-db'],
  ['orders-db2', 'orders-db2'],
  ['default', 'default'],
])('the construct id %s gives the StatefulSet the name %s', (id, name) => {
  for (const declare of [server, workload]) {
    expect(rendered((chart) => declare(chart, id)).object('StatefulSet').metadata.name).toBe(name);
  }
});

test.each([
  ['Events', undefined],
  ['Default', 'events'],
])('the ServiceAccount of a Kafka with the id %s and the name %s is named after the StatefulSet', (id, name) => {
  const { storage, credentials } = PROPS;
  const props = { name, storage, credentials, version: '4.3.1', rackFromZone: true };
  const { object } = rendered((chart) => new Kafka(chart, id, props));
  expect(object('ServiceAccount').metadata.name).toBe('events');
  expect(object('StatefulSet').spec.template.spec.serviceAccountName).toBe('events');
});

test.each([
  ['Orders_Db', undefined, 'the construct ID "Orders_Db"', 'orders-db'],
  ['orders_db', undefined, 'the construct ID "orders_db"', 'orders-db'],
  ['Orders DB', undefined, 'the construct ID "Orders DB"', 'orders-db'],
  ['db', 'My_Db', 'the name "My_Db"', 'my-db'],
])('the construct id %s with the name prop %s gets one error that suggests a valid name', (id, name, given, valid) => {
  expect(errorsOf((chart) => new Postgres(chart, id, { ...PROPS, name }))).toEqual([
    expect.stringContaining(
      `name: ${given} cannot name a StatefulSet and its Services; set name to lower-case letters, digits and inner hyphens, such as '${valid}'`,
    ),
  ]);
});

test.each(['Workload', 'Default', 'Resource'])(
  'the construct id %s takes the name of its wrapper, and is refused as too generic directly in a chart',
  (id) => {
    for (const [declare, prop] of [
      [server, 'name'],
      [workload, 'metadata.name'],
    ] as const) {
      const error = `${prop}: the construct ID ${id} is too generic to name the StatefulSet and its PVCs; set ${prop},`;
      expect(errorsOf((chart) => ['Shop', 'Crm'].map((use) => declare(new Construct(chart, use), id)))).toEqual([]);
      expect(errorsOf((chart) => declare(chart, id))).toEqual([expect.stringContaining(error)]);
    }
  },
);

test.each(SERVER_NAMES)('the name prop of %s renders the same manifests as workload.metadata.name', (name) => {
  const { yaml, object } = renderedServer(name, { name: 'orders' });
  expect(object('StatefulSet').metadata.name).toBe('orders');
  expect(yaml).toBe(renderedServer(name, { workload: { metadata: { name: 'orders' } } }).yaml);
});

test('a wrapper construct can be used twice if it passes the name prop to its server', () => {
  const { objects } = rendered((chart) =>
    ['shop', 'crm'].map((name) => new Postgres(new Construct(chart, name), 'Default', { ...PROPS, name })),
  );
  const sets = objects.filter(({ kind }) => kind === 'StatefulSet');
  expect(sets.map(({ metadata }) => metadata.name)).toEqual(['shop', 'crm']);
});

test('a name prop that differs from workload.metadata.name is refused', () => {
  expect(() => renderedServer('Redis', { name: 'new', workload: { metadata: { name: 'old' } } })).toThrow(
    'the server has two names, new and old in workload.metadata.name',
  );
});
