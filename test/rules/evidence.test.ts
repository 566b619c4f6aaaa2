// Rules that go by what the manifests show of a server, and stay silent or mild without it.
import { DELETE_ONLY_POD, findings, parse, severityOf } from './harness';
import { manifestsOf } from '../../e2e/linter/startup/cases';
import { RULES } from '../../src/rules';

const rule = (id: string) => RULES.find((each) => each.id === id)!;
const sketch = (yaml: string, name?: string) => manifestsOf(parse(`{ ${yaml} }`)[0], name);
const said = (id: string, objects: any[]) =>
  findings(rule(id), objects).map(({ severity, message }) => `${severity}: ${message}`);
const severities = (id: string, objects: any[]) => findings(rule(id), objects).map(({ severity }) => severity);

describe('a probe on a port that the container does not declare', () => {
  function behindService(more = ''): any[] {
    const objects = sketch(`image: a, ports: [{ name: http, containerPort: 8080 }], ${more}`);
    objects[1].spec.ports[0].targetPort = 'http';
    return objects;
  }

  test('gets a warning if it uses the port of the Service instead of its targetPort', () => {
    expect(findings(rule('probe-port-exists'), behindService())).toMatchObject([
      {
        severity: 'warning',
        message: expect.stringContaining('the port of Service "db"'),
        fix: 'write port: 8080' + DELETE_ONLY_POD,
      },
    ]);
  });

  test('is reported only as info if a configuration file mentions the port, or if the probe targets another host', () => {
    expect(severities('probe-port-exists', behindService('files: { /c/a: listen 80 }'))).toEqual(['info']);
    expect(severities('probe-port-exists', behindService('http: { host: example.org }'))).toEqual(['info']);
  });

  test('gets a warning if the image is a known server that listens on a different port', () => {
    expect(findings(rule('probe-port-exists'), sketch('image: postgres, port: 5433'))).toMatchObject([
      { severity: 'warning', fix: 'write port: 5432' + DELETE_ONLY_POD },
    ]);
  });

  test.each([
    ['the default port of the server', 'image: postgres, port: 5432'],
    ['the MySQL port of ClickHouse', 'image: clickhouse, port: 9004'],
    ['the Postgres port of ClickHouse', 'image: clickhouse, port: 9005'],
    [
      'a port that the configuration file of the server sets',
      'image: redis, port: 7000, args: [/c/r.conf], files: { /c/r.conf: port 7000 }',
    ],
    [
      'a server whose configuration is in a Secret',
      'image: redis, port: 7000, args: [/c/r.conf], secret: { mountPath: /c }',
    ],
    ['a server that is started by a script in the image', 'image: redis, port: 7000, command: [/start]'],
    ['an unknown image', 'image: a, port: 7000'],
  ])('is not reported for %s', (_, yaml) => {
    expect(said('probe-port-exists', sketch(yaml))).toEqual([]);
  });
});

describe('a server that mounts an emptyDir', () => {
  test.each([
    ['if another volume is mounted too', 'image: zookeeper, emptyDirs: [/data, /scratch]', '/data'],
    [
      'if a shell script calls the entrypoint of the image',
      'image: zookeeper, emptyDirs: [/data], command: [sh, -c, export A=1; exec /docker-entrypoint.sh zkServer.sh]',
      '/data',
    ],
    [
      'if an environment variable sets the data path',
      'image: "postgres:17", emptyDirs: [/pg], env: { PGDATA: /pg/data }',
      '/pg',
    ],
    [
      'if a PVC is mounted at an unrelated path inside it',
      'image: "mongo:8", emptyDirs: [/mnt], claim: /mnt/backup, args: [--dbpath, /mnt/db]',
      '/mnt',
    ],
  ])('gets a warning instead of an error for keeping its data there %s', (_, yaml, path) => {
    expect(said('data-path-ephemeral', sketch(yaml))).toEqual([expect.stringMatching(`^warning: ${path}, where`)]);
  });

  test.each([
    [
      'a configuration file sets another data directory',
      'image: zookeeper, emptyDirs: [/data, /scratch], files: { /conf/zoo.cfg: dataDir=/zk }',
    ],
    ['the configuration is in a Secret', 'image: zookeeper, emptyDirs: [/data], secret: { mountPath: /conf }'],
    [
      'the pod is a MongoDB arbiter',
      'image: bitnami/mongodb, emptyDirs: [/bitnami/mongodb], env: { MONGODB_REPLICA_SET_MODE: arbiter }',
    ],
    ['the container runs the Galera arbitrator', 'image: mariadb, emptyDirs: [/var/lib/mysql], command: [garbd]'],
  ])('is not reported for keeping its data there if %s', (_, yaml) => {
    expect(said('data-path-ephemeral', sketch(yaml))).toEqual([]);
  });

  test('is not reported for keeping its data there if it is MongoDB and the name of the StatefulSet marks it as an arbiter', () => {
    const mongo = 'image: mongo, emptyDirs: [/data/db]';
    expect(['db', 'db-arbiter'].map((name) => severities('data-path-ephemeral', sketch(mongo, name)))).toEqual([
      ['error'],
      [],
    ]);
  });

  test('gets a warning from data-off-claim if neither the emptyDir nor its PVC is mounted at the data directory', () => {
    expect(severities('data-off-claim', sketch('image: "mongo:8", claim: /data, emptyDirs: [/scratch]'))).toEqual([
      'warning',
    ]);
  });
});

test.each(['db-0.d-${ROLE}.shop.svc', 'db-0.d$(SUFFIX):80', '${HOSTNAME}.d-${ROLE}-peers.shop.svc:80'])(
  'peer-list-members ignores the host name %s, because a variable supplies part of it',
  (name) => {
    const objects = sketch(
      `image: a, replicas: 2, command: [sh, -c, 'ROLE=$(role); exec server --peer http://${name}']`,
    );
    expect(said('peer-list-members', objects)).toEqual([]);
  },
);

describe('the rules for PodDisruptionBudgets', () => {
  const budget = (name: string, spec: object) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, namespace: 'shop' },
    spec,
  });
  const own = { matchLabels: { app: 'db' } };
  const spare = budget('spare', { maxUnavailable: 1, selector: { matchLabels: { app: 'db', role: 'witness' } } });

  test('pdb-selector-matches only warns of a budget that selects no pods if a second budget covers the StatefulSet, and suggests removing the first', () => {
    const objects = [...sketch('image: a, replicas: 3'), spare];
    expect(findings(rule('pdb-selector-matches'), objects).map(severityOf)).toEqual(['unproven']);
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

  test('pdb-percent-rounding accepts minAvailable: 51% for three replicas, and suggests maxUnavailable: 1 instead of minAvailable: 50%', () => {
    const fixes = (minAvailable: string) =>
      findings(rule('pdb-percent-rounding'), [
        ...sketch('image: a, replicas: 3'),
        budget('db', { minAvailable, selector: own }),
      ]).map(({ fix }) => fix);
    expect(['51%', '50%'].map(fixes)).toEqual([[], ['write maxUnavailable: 1 instead']]);
  });
});
