// Rules that go by what the manifests show of a server, and stay silent or mild without it.
import { findings, parse } from './harness';
import { manifestsOf } from '../../e2e/startup/cases';
import { RULES } from '../../src/rules';

const rule = (id: string) => RULES.find((each) => each.id === id)!;
const sketch = (yaml: string, name?: string) => manifestsOf(parse(`{ ${yaml} }`)[0], name);
const said = (id: string, objects: any[]) =>
  findings(rule(id), objects).map(({ severity, message }) => `${severity}: ${message}`);
const severities = (id: string, objects: any[]) => findings(rule(id), objects).map(({ severity }) => severity);

describe('a probe on a port that nothing declares', () => {
  function behindService(more = ''): any[] {
    const objects = sketch(`image: a, ports: [{ name: http, containerPort: 8080 }], ${more}`);
    objects[1].spec.ports[0].targetPort = 'http';
    return objects;
  }

  test('is a warning if it is the port of a Service', () => {
    expect(findings(rule('probe-port-exists'), behindService())).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('the port of Service "db"'), fix: 'write port: 8080' },
    ]);
  });

  test('is a hint if a configuration file has the number, or if the probe asks another host', () => {
    expect(severities('probe-port-exists', behindService('files: { /c/a: listen 80 }'))).toEqual(['info']);
    expect(severities('probe-port-exists', behindService('http: { host: example.org }'))).toEqual(['info']);
  });

  test('is a warning if a known server does not listen there', () => {
    expect(findings(rule('probe-port-exists'), sketch('image: postgres, port: 5433'))).toMatchObject([
      { severity: 'warning', fix: 'write port: 5432' },
    ]);
  });

  test.each([
    ['its usual port', 'image: postgres, port: 5432'],
    ['the MySQL port of ClickHouse', 'image: clickhouse, port: 9004'],
    ['the Postgres port of ClickHouse', 'image: clickhouse, port: 9005'],
    ['a port in its file', 'image: redis, port: 7000, args: [/c/r.conf], files: { /c/r.conf: port 7000 }'],
    ['settings in a Secret', 'image: redis, port: 7000, args: [/c/r.conf], secret: { mountPath: /c }'],
    ['a script of the image', 'image: redis, port: 7000, command: [/start]'],
    ['an unknown image', 'image: a, port: 7000'],
  ])('is not reported for %s', (_, yaml) => {
    expect(said('probe-port-exists', sketch(yaml))).toEqual([]);
  });
});

describe('data on an emptyDir', () => {
  test.each([
    ['beside another mount', 'image: zookeeper, emptyDirs: [/data, /scratch]', '/data'],
    [
      'behind a script that calls the entry point',
      'image: zookeeper, emptyDirs: [/data], command: [sh, -c, export A=1; exec /docker-entrypoint.sh zkServer.sh]',
      '/data',
    ],
    ['at a path that a variable names', 'image: "postgres:17", emptyDirs: [/pg], env: { PGDATA: /pg/data }', '/pg'],
    [
      'with a claim below it for something else',
      'image: "mongo:8", emptyDirs: [/mnt], claim: /mnt/backup, args: [--dbpath, /mnt/db]',
      '/mnt',
    ],
  ])('is a warning %s', (_, yaml, path) => {
    expect(said('data-path-ephemeral', sketch(yaml))).toEqual([expect.stringMatching(`^warning: ${path}, where`)]);
  });

  test.each([
    [
      'a file names another directory',
      'image: zookeeper, emptyDirs: [/data, /scratch], files: { /conf/zoo.cfg: dataDir=/zk }',
    ],
    ['a Secret holds the settings', 'image: zookeeper, emptyDirs: [/data], secret: { mountPath: /conf }'],
    [
      'the member is an arbiter',
      'image: bitnami/mongodb, emptyDirs: [/bitnami/mongodb], env: { MONGODB_REPLICA_SET_MODE: arbiter }',
    ],
    ['the program is the arbitrator of Galera', 'image: mariadb, emptyDirs: [/var/lib/mysql], command: [garbd]'],
  ])('is not reported if %s', (_, yaml) => {
    expect(said('data-path-ephemeral', sketch(yaml))).toEqual([]);
  });

  test('is not reported for a set of MongoDB that is named as the arbiter', () => {
    const mongo = 'image: mongo, emptyDirs: [/data/db]';
    expect(['db', 'db-arbiter'].map((name) => severities('data-path-ephemeral', sketch(mongo, name)))).toEqual([
      ['error'],
      [],
    ]);
  });

  test('a claim at the wrong path is a warning although another path is mounted', () => {
    expect(severities('data-off-claim', sketch('image: "mongo:8", claim: /data, emptyDirs: [/scratch]'))).toEqual([
      'warning',
    ]);
  });
});

test.each(['db-0.d-${ROLE}.shop.svc', 'db-0.d$(SUFFIX):80', '${HOSTNAME}.d-${ROLE}-peers.shop.svc:80'])(
  'the name %s, which a variable completes, is not judged by its start',
  (name) => {
    const objects = sketch(
      `image: a, replicas: 2, command: [sh, -c, 'ROLE=$(role); exec server --peer http://${name}']`,
    );
    expect(said('peer-list-members', objects)).toEqual([]);
  },
);

describe('budgets', () => {
  const budget = (name: string, spec: object) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, namespace: 'shop' },
    spec,
  });
  const own = { matchLabels: { app: 'db' } };
  const spare = budget('spare', { maxUnavailable: 1, selector: { matchLabels: { app: 'db', role: 'witness' } } });

  test('one that selects nothing is only a warning while the set has another, and is not told to select the set too', () => {
    const objects = [...sketch('image: a, replicas: 3'), spare];
    expect(severities('pdb-selector-matches', objects)).toEqual(['error']);
    expect(
      findings(rule('pdb-selector-matches'), [...objects, budget('db', { maxUnavailable: 1, selector: own })]),
    ).toMatchObject([
      {
        severity: 'warning',
        message: expect.stringContaining(
          'it asks for role: "witness", but the pods of StatefulSet "db" have no such label',
        ),
        fix: 'remove this PodDisruptionBudget, or select the workload that it is meant for; StatefulSet "db" already has the PodDisruptionBudget "db"',
      },
    ]);
  });

  test('a percentage above half is a majority at any size, and a lower one is not replaced by a fixed minimum', () => {
    const fixes = (minAvailable: string) =>
      findings(rule('pdb-percent-rounding'), [
        ...sketch('image: a, replicas: 3'),
        budget('db', { minAvailable, selector: own }),
      ]).map(({ fix }) => fix);
    expect(['51%', '50%'].map(fixes)).toEqual([[], ['write maxUnavailable: 1 instead']]);
  });
});
