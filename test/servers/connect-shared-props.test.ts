import { Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { type ServerName, constructedServer, declaredPostgres } from './every-class';
import { Credentials, Tls } from '../../src';

const OWN = ['TZ'];
const LOGIN = ['TZ', 'PGHOST', 'PGREADHOST', 'PGPORT', 'PGDATABASE', 'PGUSER', 'PGPASSWORD'];

function declare() {
  const app = Testing.app();
  const chart = new Chart(app, 'prod', { namespace: 'prod' });
  const envVariables = { TZ: kplus.EnvValue.fromValue('UTC') };
  const deployment = (id: string, container: Partial<kplus.ContainerProps> = { envVariables }, scope = chart) =>
    new kplus.Deployment(scope, id, { containers: [{ image: 'app:1', ...container }] });
  return { app, chart, envVariables, deployment };
}

const namesIn = ({ env }: kplus.Container) => Object.keys(env.variables);

describe('connect() with an envVariables object that other containers have too', () => {
  test('gives the login to no container that is declared before or after it, and leaves the object as it is', () => {
    const { chart, deployment, envVariables } = declare();
    const [before, api] = [deployment('before'), deployment('api')];
    declaredPostgres(chart).connect(api);
    const [after, copied] = [deployment('after'), deployment('copied', { envVariables: { ...envVariables } })];
    expect([api, before, after, copied].map(({ containers }) => namesIn(containers[0]))).toEqual([
      LOGIN,
      OWN,
      OWN,
      OWN,
    ]);
    expect(Object.keys(envVariables)).toEqual(OWN);
  });

  test('gives the login to no container of the same pod that was not chosen', () => {
    const { chart, deployment, envVariables } = declare();
    const api = deployment('api');
    const fetch = api.addInitContainer({ name: 'fetch', image: 'fetch:1', envVariables });
    declaredPostgres(chart).connect(api, { containers: api.containers });
    expect(namesIn(fetch)).toEqual(OWN);
  });

  test('gives the login to no container of another app', () => {
    const { chart, deployment } = declare();
    declaredPostgres(chart).connect(deployment('api'));
    const other = Testing.chart();
    deployment('web', undefined, other);
    expect(JSON.stringify(Testing.synth(other))).not.toContain('PGPASSWORD');
  });

  test('gives each environment the host of its own server', () => {
    const { app, chart, deployment } = declare();
    const hosts = [chart, new Chart(app, 'staging', { namespace: 'staging' })].map((scope) => {
      const api = deployment('api', undefined, scope);
      declaredPostgres(scope).connect(api, { shortHost: false });
      return api.containers[0].env;
    });
    expect(hosts.map(({ variables }) => variables.PGHOST.value)).toEqual([
      'db-primary.prod.svc.cluster.local',
      'db-primary.staging.svc.cluster.local',
    ]);
    expect(() => app.synthYaml()).not.toThrow();
  });

  test('works if the object is frozen, and lets the user add further variables', () => {
    const { chart, deployment, envVariables } = declare();
    const api = deployment('api', { envVariables: Object.freeze(envVariables) });
    declaredPostgres(chart).connect(api);
    api.containers[0].env.addVariable('LATE', kplus.EnvValue.fromValue('yes'));
    const { spec } = Testing.synth(chart).find(({ kind }) => kind === 'Deployment');
    expect(spec.template.spec.containers[0].env.map(({ name }: any) => name)).toEqual([...LOGIN, 'LATE']);
  });
});

test('connect() mounts the CA certificate only in the client, even if another container has the same volumeMounts list', () => {
  const { chart, deployment } = declare();
  const volumeMounts: kplus.VolumeMount[] = [];
  const [api] = ['api', 'web'].map((id) => deployment(id, { volumeMounts }));
  declaredPostgres(chart, { tls: Tls.fromSecretName('certificate') }).connect(api);
  const pods = Testing.synth(chart).filter(({ kind }) => kind === 'Deployment');
  expect(pods.map(({ spec }) => spec.template.spec.containers[0].volumeMounts)).toEqual([
    [{ name: 'db-ca', mountPath: '/etc/db-ca', readOnly: true }],
    undefined,
  ]);
});

describe('connect() with a container that another workload has too', () => {
  function shared() {
    const { app, chart } = declare();
    const container = new kplus.Container({ name: 'app', image: 'app:1' });
    const attached = <T extends kplus.AbstractPod>(workload: T): T => {
      workload.attachContainer(container);
      return workload;
    };
    return { app, chart, attached, api: attached(new kplus.Deployment(chart, 'api')) };
  }

  test.each<ServerName>(['Postgres', 'MySql', 'MariaDb', 'Redis', 'Valkey', 'Kafka', 'Nats', 'ZooKeeper'])(
    'fails the synth of %s, and names the workload that would get the password',
    (name) => {
      const { app, chart, attached, api } = shared();
      constructedServer(chart, name, {}).connect(api);
      attached(new kplus.Job(chart, 'report'));
      expect(() => app.synthYaml()).toThrow(
        'container app also belongs to prod/report, whose pods would get the password too',
      );
    },
  );

  test('fails the synth for the login of an added database, if the other workload is in another chart', () => {
    const { app, chart, attached, api } = shared();
    attached(new kplus.Deployment(new Chart(app, 'staging'), 'web'));
    const credentials = Credentials.fromSecretName('shop');
    declaredPostgres(chart).addDatabase('shop', { credentials }).connect(api);
    expect(() => app.synthYaml()).toThrow('container app also belongs to staging/web,');
  });

  test("fails the synth if the containers option has only another workload's container", () => {
    const { app, chart, deployment } = declare();
    declaredPostgres(chart).connect(deployment('api'), { containers: deployment('web').containers });
    expect(() => app.synthYaml()).toThrow('container main also belongs to prod/web,');
  });

  test('passes once the other workload is connected too', () => {
    const { app, chart, attached, api } = shared();
    const db = declaredPostgres(chart);
    for (const client of [api, attached(new kplus.Deployment(chart, 'worker'))]) db.connect(client);
    expect(app.synthYaml().match(/name: PGREADHOST/g)).toHaveLength(2);
  });

  test('mounts the CA certificate once in each container of both workloads, if both are connected', () => {
    const { chart, attached, api } = shared();
    const worker = attached(new kplus.Deployment(chart, 'worker', { containers: [{ name: 'own', image: 'own:1' }] }));
    const db = declaredPostgres(chart, { tls: Tls.fromSecretName('certificate') });
    for (const client of [api, worker]) db.connect(client);
    const pods = Testing.synth(chart)
      .filter(({ kind }) => kind === 'Deployment')
      .map(({ spec }) => spec.template.spec);
    const mounts = [{ name: 'db-ca', mountPath: '/etc/db-ca', readOnly: true }];
    expect(pods).toMatchObject([
      { volumes: [{ name: 'db-ca' }], containers: [{ volumeMounts: mounts }] },
      { volumes: [{ name: 'db-ca' }], containers: [{ volumeMounts: mounts }, { volumeMounts: mounts }] },
    ]);
  });

  test('passes once the containers option leaves that container out', () => {
    const { app, chart, attached, api } = shared();
    attached(new kplus.Deployment(chart, 'worker'));
    declaredPostgres(chart).connect(api, { containers: [api.addContainer({ name: 'own', image: 'own:1' })] });
    expect(app.synthYaml().match(/name: PGREADHOST/g)).toHaveLength(1);
  });

  test('passes once the error is acknowledged', () => {
    const { app, chart, attached, api } = shared();
    attached(new kplus.Deployment(chart, 'worker'));
    declaredPostgres(chart, { workload: { acknowledge: { 'server-client-shared': 'a test' } } }).connect(api);
    expect(app.synthYaml().match(/name: PGREADHOST/g)).toHaveLength(2);
  });

  test.each<[string, (api: kplus.Deployment) => object]>([
    ['a method addInitContainer()', () => ({})],
    ['the containers of the client', ({ containers, initContainers }) => ({ containers, initContainers })],
  ])('does not take a wrapper construct with %s for another workload', (_, membersOf) => {
    const { app, chart, api } = shared();
    Object.assign(new Construct(chart, 'wrapper'), { addInitContainer: api.addInitContainer }, membersOf(api));
    declaredPostgres(chart).connect(api);
    expect(app.synthYaml().match(/name: PGREADHOST/g)).toHaveLength(1);
  });

  test('passes if the container gets no password', () => {
    const { app, chart, attached, api } = shared();
    attached(new kplus.Deployment(chart, 'worker'));
    declaredPostgres(chart).connect(api, { variables: { host: 'DB_HOST' } });
    expect(app.synthYaml().match(/name: DB_HOST/g)).toHaveLength(2);
  });
});
