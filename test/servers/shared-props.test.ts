import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, Postgres, PostgresProps, StatefulWorkload, Tls } from '../../src';

const RULE = 'container-props-shared';

function declare(props: Partial<PostgresProps> = {}) {
  const app = Testing.app();
  const chart = new Chart(app, 'prod', { namespace: 'prod' });
  const postgres = (scope: Chart, id = 'db') =>
    new Postgres(scope, id, {
      version: '17.11-trixie',
      replicas: 1,
      storage: Size.gibibytes(20),
      credentials: Credentials.fromSecretName(`${id}-password`),
      ...props,
    });
  const server = postgres(chart);
  const envVariables = { TZ: kplus.EnvValue.fromValue('UTC') };
  const deployment = (id: string, container: Partial<kplus.ContainerProps> = { envVariables }, scope = chart) =>
    new kplus.Deployment(scope, id, { containers: [{ image: 'app:1', ...container }] });
  const warnings = () => server.workload.findings.filter(({ ruleId }) => ruleId === RULE);
  return { app, chart, server, postgres, envVariables, deployment, warnings };
}

type Declared = ReturnType<typeof declare>;

describe('connect() with an envVariables object that another container has too', () => {
  test.each<[string, (declared: Declared) => unknown, string]>([
    [
      'is declared later',
      ({ server, deployment }) => [server.connect(deployment('api')), deployment('web')],
      'main of prod/web',
    ],
    [
      'is declared first',
      ({ server, deployment }) => [deployment('web'), server.connect(deployment('api'))],
      'main of prod/web',
    ],
    [
      'is in another chart',
      ({ app, server, deployment }) => [
        server.connect(deployment('api')),
        deployment('web', undefined, new Chart(app, 'other')),
      ],
      'main of other/web',
    ],
    [
      'is in the same pod, but was not chosen',
      ({ server, deployment, envVariables }) => {
        const api = deployment('api');
        api.addInitContainer({ name: 'fetch', image: 'fetch:1', envVariables });
        server.connect(api, { containers: api.containers });
      },
      'fetch of prod/api',
    ],
    [
      'belongs to a Job of addJob()',
      ({ chart, server, deployment, envVariables }) => {
        const workload = new StatefulWorkload(chart, 'store', { replicas: 3, containers: [{ image: 'store:1' }] });
        workload.addJob('seed', { image: 'seed:1', envVariables });
        server.connect(deployment('api'));
      },
      'main of prod/store/',
    ],
    [
      'is connected to another server',
      ({ chart, server, postgres, deployment }) => {
        server.connect(deployment('api'));
        postgres(chart, 'other').connect(deployment('web'), { prefix: 'DB_' });
      },
      'main of prod/web',
    ],
  ])('warns if that container %s', (_, program, other) => {
    const declared = declare();
    program(declared);
    expect(declared.warnings()).toMatchObject([
      {
        severity: 'warning',
        message: expect.stringMatching(new RegExp(`PGPASSWORD.*: container ${other}`)),
        fix: expect.stringContaining('envVariables: { ...common }'),
      },
    ]);
  });

  test.each<[string, (declared: Declared) => unknown]>([
    [
      'both are connected alike',
      ({ server, deployment }) => ['api', 'web'].map((id) => server.connect(deployment(id))),
    ],
    [
      'each has its own copy',
      ({ server, deployment, envVariables }) => {
        server.connect(deployment('api', { envVariables: { ...envVariables } }));
        deployment('web', { envVariables: { ...envVariables } });
      },
    ],
    [
      'the other one is removed',
      ({ chart, server, deployment }) => [
        server.connect(deployment('api')),
        chart.node.tryRemoveChild(deployment('web').node.id),
      ],
    ],
  ])('does not warn if %s', (_, program) => {
    const declared = declare();
    program(declared);
    expect(declared.warnings()).toEqual([]);
  });

  test('tells a second environment to copy the object, and not to pass another prefix', () => {
    const { app, server, postgres, deployment } = declare();
    const staging = new Chart(app, 'staging', { namespace: 'staging' });
    server.connect(deployment('api'));
    const second = postgres(staging);
    second.connect(deployment('api', undefined, staging));
    expect(second.workload.findings.filter(({ severity }) => severity === 'error')).toMatchObject([
      { fix: 'give every container its own copy, including the one in this call, as in envVariables: { ...common }' },
    ]);
  });
});

describe('a volumeMounts list that two containers have', () => {
  test('gets a warning if connect() adds the CA certificate to it', () => {
    const { server, deployment, warnings } = declare({ tls: Tls.fromSecretName('certificate') });
    const volumeMounts: kplus.VolumeMount[] = [];
    server.connect(deployment('api', { volumeMounts }));
    deployment('web', { volumeMounts });
    expect(warnings()).toMatchObject([{ message: expect.stringContaining('the mount of the CA certificate') }]);
  });

  test('gets a warning if a volume claim template is mounted in only one of them', () => {
    const workload = new StatefulWorkload(declare().chart, 'store', { replicas: 3 });
    const volumeMounts: kplus.VolumeMount[] = [];
    const [main] = ['main', 'proxy'].map((name) => workload.addContainer({ name, image: 'store:1', volumeMounts }));
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(main, '/data');
    expect(workload.findings.filter(({ ruleId }) => ruleId === RULE)).toMatchObject([
      { path: 'claim("data").mount', message: expect.stringContaining('container proxy of prod/store') },
    ]);
  });
});

describe('a copy of envVariables that is made after connect()', () => {
  const PORT = kplus.EnvValue.fromValue('80');

  test('gets one warning, because it has the password too', () => {
    const { server, deployment, envVariables, warnings } = declare();
    const api = deployment('api');
    api.addInitContainer({ name: 'migrate', image: 'app:1' });
    server.connect(api);
    deployment('web', { envVariables: { ...envVariables, PORT } });
    expect(warnings().map(({ message }) => message)).toEqual([
      expect.stringMatching(/copied the envVariables object after this call.*PGPASSWORD: container main of prod\/web$/),
    ]);
  });

  test('is not told to pass another prefix for a second server', () => {
    const { app, chart, server, postgres, deployment, envVariables } = declare();
    server.connect(deployment('api'));
    postgres(chart, 'other').connect(deployment('web', { envVariables: { ...envVariables } }));
    expect(() => app.synthYaml()).toThrow(/has copied the envVariables object.*; give every container its own copy/);
  });

  test('gets no warning if that container is connected too', () => {
    const { server, deployment, envVariables, warnings } = declare();
    server.connect(deployment('api'));
    server.connect(deployment('web', { envVariables: { ...envVariables, PORT } }));
    expect(warnings()).toEqual([]);
  });

  test('gets no warning if the connected container has a copy of its own', () => {
    const { server, deployment, envVariables, warnings } = declare();
    server.connect(deployment('api', { envVariables: { ...envVariables } }));
    deployment('web', { envVariables: { ...envVariables, PORT } });
    expect(warnings()).toEqual([]);
  });
});
