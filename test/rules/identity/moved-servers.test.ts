import { Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, ManifestChecker, ManifestDiff, RestoreSource } from '../../../src';
import { type ServerName, declaredPostgres, declaredServer, renderedServer } from '../../servers/every-class';
import { chart } from '../../support';

const BACKUP = { schedule: Cron.daily(), storage: Size.gibibytes(2) };
const FIX =
  'synthesize one chart for each namespace, as in new Chart(app, id, { namespace: "staging" }), instead of changing the namespace after the synth';

/** What the `namespace` of a kustomization does. */
const moved = (objects: any[], prefix = '') =>
  objects.map((object) => ({
    ...object,
    metadata: { ...object.metadata, name: prefix + object.metadata.name, namespace: 'staging' },
  }));

const aboutNamespaces = (objects: any[]) =>
  new ManifestChecker()
    .checkObjects(objects)
    .filter(({ ruleId }) => ['service-host-namespace', 'peer-list-domain'].includes(ruleId));
const errorsOf = (objects: any[]) => aboutNamespaces(objects).filter(({ severity }) => severity === 'error');
const kindsWithErrors = (objects: any[]) => [...new Set(errorsOf(objects).map(({ kind }) => kind))].sort();

describe('a server class that is deployed in another namespace than it was rendered for', () => {
  test('gets an error that says what its pods do instead of reaching it', () => {
    expect(errorsOf(moved(renderedServer('Postgres', { replicas: 2 }).objects))[1]).toMatchObject({
      ruleId: 'service-host-namespace',
      message:
        '"db-primary.prod.svc" was rendered for the namespace "prod", but the server is deployed in "staging"; these pods do not reach their own server, so they wait, fail, run alone, or connect to the server in "prod"',
      fix: FIX,
    });
  });

  test.each<[ServerName, object, string[]]>([
    ['Postgres', { replicas: 2 }, ['StatefulSet']],
    ['Redis', { replicas: 2 }, ['StatefulSet']],
    ['Redis', { replicas: 3, sentinel: true }, ['StatefulSet']],
    ['Valkey', { replicas: 2 }, ['StatefulSet']],
    ['MySql', { replicas: 2 }, ['StatefulSet']],
    ['Etcd', {}, ['StatefulSet']],
    ['Etcd', { backup: BACKUP }, ['CronJob', 'StatefulSet']],
    ['Kafka', { replicas: 1 }, ['StatefulSet']],
    ['ZooKeeper', {}, ['StatefulSet']],
    ['Nats', {}, ['StatefulSet']],
    ['Prometheus', {}, ['ConfigMap']],
    ['Memcached', {}, []],
    ['Postgres', { replicas: 1, backup: BACKUP }, ['CronJob']],
    ['Postgres', { replicas: 1, restoreFrom: RestoreSource.fromClaim('old') }, ['Deployment', 'StatefulSet']],
  ])('%s with %j has errors in %j, alone and beside the original', (name, props, kinds) => {
    const { objects } = renderedServer(name, props);
    expect(aboutNamespaces(objects)).toEqual([]);
    expect(kindsWithErrors(moved(objects))).toEqual(kinds);
    expect(kindsWithErrors([...objects, ...moved(objects)])).toEqual(kinds);
    expect(errorsOf(moved(objects)).filter(({ fix }) => fix !== FIX)).toEqual([]);
  });

  test.each<ServerName>(['Redis', 'MySql', 'MariaDb'])('the backups of a single %s get an error', (name) => {
    const { objects } = renderedServer(name, { replicas: 1, backup: BACKUP });
    expect(kindsWithErrors([...objects, ...moved(objects)])).toEqual(['CronJob']);
  });

  test('the Job and the CronJob of addDatabase() get an error', () => {
    const scope = chart();
    declaredPostgres(scope, { replicas: 1 }).addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
    expect(kindsWithErrors(moved(Testing.synth(scope)))).toEqual(['CronJob', 'Job']);
  });

  test('a prefix before the names of its objects hides nothing', () => {
    const { objects } = renderedServer('Postgres', { replicas: 2, backup: BACKUP });
    expect(kindsWithErrors(moved(objects, 'staging-'))).toEqual(['CronJob', 'StatefulSet']);
  });

  test.each(['app.kubernetes.io/part-of', 'app.kubernetes.io/component'])(
    'its backups get an error even if an overlay has replaced the label %s',
    (label) => {
      const { objects, object } = renderedServer('Postgres', { replicas: 1, backup: BACKUP });
      object('CronJob').spec.jobTemplate.spec.template.metadata.labels[label] = 'shop';
      expect(kindsWithErrors(moved(objects))).toEqual(['CronJob']);
    },
  );

  test('its backups get an error if only they were moved', () => {
    const { objects, object } = renderedServer('Postgres', { replicas: 1, backup: BACKUP });
    expect(kindsWithErrors([...objects, ...moved([object('CronJob')])])).toEqual(['CronJob']);
  });

  test('its trial restore connects to no server, and gets warnings with the same fix', () => {
    const { objects } = renderedServer('Postgres', { replicas: 1, backup: { ...BACKUP, verify: Cron.weekly() } });
    const found = aboutNamespaces(moved(objects)).filter(({ name }) => name === 'db-verify');
    expect(found.map(({ severity, fix }) => [severity, fix])).toEqual([
      ['warning', FIX],
      ['warning', FIX],
    ]);
  });

  test('a single Postgres without Jobs opens no connection, and only gets warnings', () => {
    const found = aboutNamespaces(moved(renderedServer('Postgres', { replicas: 1 }).objects));
    expect(found.map(({ severity, fix }) => [severity, fix])).toEqual([
      ['warning', FIX],
      ['warning', FIX],
    ]);
  });

  test.each<[string, (objects: any[]) => any[]]>([
    ['a new overlay', (objects) => objects],
    ['a move', () => []],
  ])('is a hazard for diff after %s', (_, kept) => {
    const { objects } = renderedServer('Postgres', { replicas: 2 });
    const { changes } = new ManifestDiff().compareObjects(objects, [...kept(objects), ...moved(objects)]);
    expect(changes.filter(({ ruleId }) => ruleId === 'diff-new-error')).toMatchObject([
      { effect: 'hazard', namespace: 'staging' },
      { effect: 'hazard', namespace: 'staging' },
    ]);
  });
});

describe('a server class in its own namespace', () => {
  const original = renderedServer('Postgres', { replicas: 2 }).objects;

  test('may copy the server of the same name in another namespace', () => {
    const scope = chart('staging');
    const source = { host: 'db-primary.prod.svc.cluster.local', credentials: Credentials.fromSecretName('source') };
    declaredPostgres(scope, { replicas: 2, restoreFrom: RestoreSource.fromServer(source) });
    expect(errorsOf(Testing.synth(scope))).toEqual([]);
    expect(aboutNamespaces([...original, ...Testing.synth(scope)])).toEqual([]);
  });

  test('may have a sidecar that connects to another namespace', () => {
    const scope = chart('staging');
    const envVariables = { PRIMARY_HOST: kplus.EnvValue.fromValue('db-primary.prod.svc') };
    declaredPostgres(scope, { replicas: 2 }).workload.addContainer({ name: 'sync', image: 'sync:1', envVariables });
    expect(aboutNamespaces([...original, ...Testing.synth(scope)])).toEqual([]);
  });

  test('may have a variable of the same name as one of ours, with the host of another server', () => {
    const scope = chart('staging');
    const { container } = declaredPostgres(scope, { replicas: 2 });
    container.env.addVariable('DOMAIN', kplus.EnvValue.fromValue('api.auth.svc.cluster.local'));
    expect(aboutNamespaces(Testing.synth(scope))).toEqual([]);
  });

  test('may be a Prometheus that also scrapes its namesake in another namespace, until it is moved', () => {
    const scope = chart('staging');
    const job = { job_name: 'federate', dns_sd_configs: [{ names: ['_web._tcp.db.prod.svc.cluster.local'] }] };
    declaredServer(scope, 'Prometheus', { config: { scrape_configs: [job] } });
    expect(errorsOf(Testing.synth(scope))).toEqual([]);
    const inQa = Testing.synth(scope).map((each) => ({ ...each, metadata: { ...each.metadata, namespace: 'qa' } }));
    expect(errorsOf(inQa)).toMatchObject([{ message: expect.stringContaining('"db.staging.svc" was rendered') }]);
  });

  test('gets no error for a namespace that is only assumed from another workload', () => {
    const scope = new Chart(Testing.app(), 'test');
    declaredPostgres(scope, { replicas: 2 }).workload.acknowledge('namespace-explicit', 'it runs in default');
    new kplus.Deployment(scope, 'agent', { metadata: { namespace: 'monitoring' }, containers: [{ image: 'agent:1' }] });
    expect(aboutNamespaces(Testing.synth(scope)).map(({ severity }) => severity)).toEqual(['warning', 'warning']);
  });
});
