import { Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { declaredPostgres } from './every-class';
import { Tls } from '../../src';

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
