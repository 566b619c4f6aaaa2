import { ApiObject, App, Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { warningsOf } from './every-class';
import { Credentials, Postgres, PostgresProps, RestoreSource } from '../../src';

const credentials = Credentials.fromSecretName('password');
const PROPS = { version: '17-trixie', storage: Size.gibibytes(1), credentials };
const copyOf = (host: string) => ({ restoreFrom: RestoreSource.fromServer({ host, credentials }) });
const object = (chart: Chart, kind: string, name: string, spec?: object, namespace?: string) =>
  new ApiObject(chart, `${kind}-${name}-${namespace}`, {
    apiVersion: kind === 'Deployment' ? 'apps/v1' : 'v1',
    kind,
    metadata: { name, namespace },
    spec,
  });

describe('a server that copies from another server in the same app', () => {
  function handWritten(chart: Chart, image: string, selector = { app: 'old' }): void {
    const labels = { app: 'old' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'server', image }] } };
    object(chart, 'Deployment', 'old', { selector: { matchLabels: labels }, template });
    object(chart, 'Service', 'old', { selector, ports: [{ port: 3306 }] });
  }
  const intoMariaDb = (host: string, image: string, selector?: { app: string }) =>
    warningsOf('MariaDb', copyOf(host), (_, chart) => handWritten(chart, image, selector));

  test.each(['old', 'old.prod', 'old.prod.svc', 'old-0.old.prod.svc.cluster.local'])(
    'gets a warning if the source at %s runs a newer version',
    (host) => {
      expect(intoMariaDb(host, 'mariadb:12.3.2')).toEqual([
        `server-copy-version: restoreFrom.host: ${host} runs MariaDB 12.3, which is newer than this server's 11.8, ` +
          'so the copy can fail while your application is stopped; set version to 12.3 or later',
      ]);
    },
  );

  test('gets a warning if the source runs a newer version and is declared as a server class or a cdk8s-plus workload', () => {
    const expected = [expect.stringContaining("runs Postgres 18, which is newer than this server's 17,")];
    const ofClass = (chart: Chart) =>
      copyOf(new Postgres(chart, 'old', { ...PROPS, version: '18-trixie' }).endpoint.hostname);
    expect(warningsOf('Postgres', ofClass)).toEqual(expected);
    const ofPlus = (_: unknown, chart: Chart) =>
      new kplus.Deployment(chart, 'old', { containers: [{ image: 'postgres:18', portNumber: 5432 }] }).exposeViaService(
        { name: 'old' },
      );
    expect(warningsOf('Postgres', copyOf('old'), ofPlus)).toEqual(expected);
  });

  test.each([
    'mariadb:11.8.9',
    'mariadb:10.11',
    'mariadb:11',
    'mariadb:latest',
    'example.com/mariadb:2026.1',
    'postgres:18',
  ])('gets no version warning if the source runs %s', (image) => expect(intoMariaDb('old', image)).toEqual([]));

  test('gets no version warning about a newer server that the source host name does not resolve to', () => {
    expect(intoMariaDb('old.staging', 'mariadb:12.3')).toEqual([]);
    expect(intoMariaDb('db.old.prod', 'mariadb:12.3')).toEqual([]);
    expect(intoMariaDb('old', 'mariadb:12.3', { app: 'other' })).toEqual([]);
  });
});

describe('a server without a namespace', () => {
  function messagesOf(
    props: Partial<PostgresProps>,
    kind: string,
    name: string,
    ...namespaces: Array<string | undefined>
  ) {
    const app = new App();
    const chart = new Chart(app, 'chart');
    const db = new Postgres(chart, 'db', { ...PROPS, ...props });
    db.workload.acknowledge('namespace-explicit', 'it runs in default');
    const others = new Chart(app, 'others');
    for (const namespace of namespaces) object(others, kind, name, undefined, namespace);
    app.synthYaml();
    return db.workload.findings
      .filter(({ ruleId }) => ruleId === 'server-namespace-missing')
      .map(({ message }) => message);
  }

  test('gets a warning if the app declares its Secret, or the Service that it copies from, only in another namespace', () => {
    expect(messagesOf({}, 'Secret', 'password', 'shop')).toEqual([
      'the server has no namespace, so it is set up for default, but this app declares the Secret password that it needs only in shop',
    ]);
    expect(messagesOf(copyOf('old'), 'Service', 'old', 'shop')).toEqual([expect.stringContaining('the Service old')]);
  });

  test('gets no warning if it can reach its Secret and the Service that it copies from, or once it has a namespace', () => {
    expect([
      ...messagesOf({}, 'Secret', 'password', 'shop', undefined),
      ...messagesOf({}, 'Secret', 'password', 'default'),
      ...messagesOf(copyOf('old.shop'), 'Service', 'old', 'shop'),
      ...messagesOf({ workload: { metadata: { namespace: 'shop' } } }, 'Secret', 'password', 'shop'),
    ]).toEqual([]);
  });
});

describe('a server whose data PVC has a hand-written PersistentVolume', () => {
  const MANUAL = { storageClassName: 'manual' };
  const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };
  const withVolumes = (props: object, ...claims: Array<string | undefined>) =>
    warningsOf('Postgres', { ...MANUAL, ...props }, (_, chart) => {
      for (const name of claims) {
        const claimRef = name && { namespace: 'prod', name };
        object(chart, 'PersistentVolume', name ?? 'spare', { ...MANUAL, claimRef });
      }
    });

  test('gets a warning for each of its other PVCs that has no PersistentVolume', () => {
    expect(withVolumes(copyOf('old'), 'data-db-0')).toEqual([
      'server-volume-missing: restoreFrom: this app declares a PersistentVolume for the PVC data-db-0, but none for the PVC db-restore-receipt, ' +
        'which stays Pending unless the cluster provisions its volume; add a PersistentVolume with its own directory, whose claimRef names db-restore-receipt',
    ]);
    expect(withVolumes({ backup }, 'data-db-0')).toEqual([expect.stringContaining('none for the PVC db-backup,')]);
  });

  test('gets no warning if its backup or restore PVC has its own PersistentVolume, can bind a spare one, or uses a different StorageClass', () => {
    expect([
      ...withVolumes(copyOf('old'), 'data-db-0', 'db-restore-receipt'),
      ...withVolumes(copyOf('old'), 'data-db-0', undefined),
      ...withVolumes({ backup: { ...backup, storageClassName: 'nfs' } }, 'data-db-0'),
      ...withVolumes(copyOf('old')),
    ]).toEqual([]);
  });
});
