import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { afterChange, findings, parse, validSet } from './harness';
import { manifestsOf, startupCases } from '../../e2e/startup/cases';
import { ManifestChecker } from '../../src';
import { configEntries } from '../../src/model/values/config-entries';
import { RULES } from '../../src/rules';
import { STARTUP_RULES } from '../../src/rules/startup';
import { chart, db, ruleIds } from '../support';

const rule = (id: string) => RULES.find((each) => each.id === id)!;
const messages = (id: string, objects: any[]) => findings(rule(id), objects).map(({ message }) => message);
const sketch = (yaml: string, name?: string) => manifestsOf(parse(`{ ${yaml} }`)[0], name);

test.each(startupCases())('$rule warns of $title, and not of its fix', ({ rule: id, broken, fixed, says }) => {
  expect(findings(rule(id), manifestsOf(broken))).toMatchObject([
    { severity: 'warning', message: expect.stringContaining(says) },
  ]);
  expect(messages(id, manifestsOf(fixed))).toEqual([]);
});

test('no startup rule can fail a synth', () => {
  expect(STARTUP_RULES.filter(({ severity }) => severity !== 'warning')).toEqual([]);
});

describe('env-reference-defined in other workloads', () => {
  const env = [
    { name: 'URL', value: 'postgres://$(PGUSER)@db' },
    { name: 'PGUSER', value: 'shop' },
  ];
  const template = { spec: { containers: [{ name: 'app', image: 'app:1', env }] } };
  const pathsOf = (apiVersion: string, kind: string, body: object, metadata = {}) =>
    new ManifestChecker()
      .checkObjects([{ apiVersion, kind, metadata: { name: 'app', ...metadata }, ...body }])
      .filter(({ ruleId }) => ruleId === 'env-reference-defined')
      .map(({ path }) => path);

  test.each([
    ['Deployment', 'apps/v1', { spec: { template } }, 'spec.template.spec'],
    ['DaemonSet', 'apps/v1', { spec: { template } }, 'spec.template.spec'],
    ['Job', 'batch/v1', { spec: { template } }, 'spec.template.spec'],
    ['CronJob', 'batch/v1', { spec: { jobTemplate: { spec: { template } } } }, 'spec.jobTemplate.spec.template.spec'],
    ['Pod', 'v1', template, 'spec'],
  ])('a %s gets the warning without a StatefulSet beside it', (kind, apiVersion, body, pod) => {
    expect(pathsOf(apiVersion, kind, body)).toEqual([`${pod}.containers[0].env[0].value`]);
  });

  test('an acknowledgement silences it, and a pod does not repeat the warning of its owner', () => {
    const annotations = { 'cdk8s-stateful.dev/ignore': 'env-reference-defined: the program replaces it' };
    expect(pathsOf('v1', 'Pod', template, { annotations })).toEqual([]);
    expect(pathsOf('v1', 'Pod', template, { ownerReferences: [{ kind: 'ReplicaSet', name: 'app' }] })).toEqual([]);
  });
});

const SECRET_ENV = 'envFrom: [{ secretRef: { name: other } }]';
const RABBIT = 'files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.peer_discovery_backend = k8s }';

test.each([
  ['env-reference-defined', 'an escaped reference', 'image: a, env: { A: $$(B), B: b }'],
  ['env-reference-defined', 'a variable that a Secret may define', `image: a, env: { A: $(B), B: b }, ${SECRET_ENV}`],
  ['memory-unit-plausible', 'thousandths that the API server wrote', 'image: a, limit: 1288490188800m'],
  [
    'memory-fits-limit',
    'a heap that a later option lowers',
    'image: a, limit: 1Gi, env: { JAVA_OPTS: -Xmx2g -Xmx512m }',
  ],
  ['memory-fits-limit', 'a default that a Secret may replace', `image: apache/kafka, limit: 512Mi, ${SECRET_ENV}`],
  [
    'memory-fits-limit',
    'a file that the server does not read',
    'image: redis, limit: 1Gi, files: { /conf/redis.conf: maxmemory 2gb }',
  ],
  ['written-path-writable', 'a write that may fail', 'image: a, readOnlyRoot: true, init: touch /tmp/a || true'],
  ['written-path-writable', 'output that is thrown away', 'image: a, readOnlyRoot: true, init: ls > /dev/null 2>&1'],
  ['written-path-writable', 'a tool of the image', 'image: postgres, readOnlyRoot: true, command: [pg_dump]'],
  [
    'written-path-writable',
    'settings in a Secret',
    'image: mysql, readOnlyRoot: true, secret: { mountPath: /etc/mysql/conf.d }',
  ],
  [
    'key-file-mode',
    'a key that root reads',
    'image: mongo, command: [mongod, --keyFile, /k/key], secret: { mountPath: /k, defaultMode: 256 }',
  ],
  [
    'listen-address-reachable',
    'settings in a Secret',
    'image: mongo, port: 27017, command: [mongod, -f, /k/conf], secret: { mountPath: /k }',
  ],
  [
    'listen-address-reachable',
    'options in an unknown variable',
    'image: mongo, port: 27017, command: [sh, -c, mongod $MORE]',
  ],
  [
    'listen-address-reachable',
    'a version that listens everywhere',
    'image: "mongo:3.4", port: 27017, command: [mongod]',
  ],
  ['listen-address-reachable', 'a port behind a proxy', 'image: redis, port: 6380, args: [--bind, 127.0.0.1]'],
  ['listen-address-reachable', 'a second address', 'image: redis, port: 6379, args: [--bind, 127.0.0.1, $(POD_IP)]'],
  [
    'probe-scheme-matches',
    'a plain port beside one with TLS',
    'image: quay.io/coreos/etcd, port: 2381, http: {}, command: [etcd, "--listen-client-urls=https://:2379"]',
  ],
  ['probe-scheme-matches', 'an empty option', 'image: influxdb, port: 8086, http: {}, args: [--tls-cert=]'],
  ['discovery-permitted', 'a version that does not ask the API', `image: "rabbitmq:4.1", ${RABBIT}`],
  [
    'discovery-permitted',
    'an account that is created elsewhere',
    `image: "rabbitmq:3.13", ${RABBIT}, pod: { serviceAccountName: queue }`,
  ],
  [
    'peer-name-levels',
    'a Service for each pod',
    'image: a, env: { A: db-0.shop.svc }, objects: [{ kind: Service, metadata: { name: db-0, namespace: shop }, ' +
      'spec: { selector: { statefulset.kubernetes.io/pod-name: db-0 } } }]',
  ],
  [
    'peer-name-levels',
    'files and outside hosts',
    'image: a, env: { A: db-0.log db-0.db.example.com db-0.db.$(UNKNOWN).svc }',
  ],
  [
    'expected-members-exist',
    'members outside the manifests',
    'image: hashicorp/consul, args: [agent, -bootstrap-expect=3, -retry-join=vm.example.com]',
  ],
  ['required-setting-present', 'variables from a Secret elsewhere', `image: postgres, ${SECRET_ENV}`],
  ['required-setting-present', 'an image that may bring a password along', 'image: example.org/team/postgres'],
  ['required-setting-present', 'another build of an extension', 'image: kartoza/postgis'],
  ['required-setting-present', 'an image from before the password was required', 'image: "postgres:9.6.2"'],
  ['required-setting-present', 'a command that skips the entry point', 'image: postgres, command: [postgres]'],
  ['required-setting-present', 'a client of the image', 'image: postgres, args: [psql]'],
  [
    'required-setting-present',
    'variables from a file',
    'image: mysql, command: [sh, -c, . /vault/secrets/env; exec docker-entrypoint.sh mysqld]',
  ],
  [
    'required-setting-present',
    'data that an init container copies',
    'image: postgres, claim: /var/lib/postgresql, init: pg_basebackup -h main -D $PGDATA',
  ],
  [
    'required-setting-present',
    'data that the script copies',
    'image: postgres, claim: /var/lib/postgresql, command: [sh, -c, pg_basebackup -D $PGDATA; exec docker-entrypoint.sh postgres]',
  ],
  [
    'required-setting-present',
    'a claim from a snapshot',
    'image: postgres, claim: /var/lib/postgresql, objects: [{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data-db-0, namespace: shop }, spec: { dataSource: { name: a } } }]',
  ],
  [
    'required-setting-present',
    'a configuration in a Secret',
    'image: "elasticsearch:7.17.28", secret: { mountPath: /usr/share/elasticsearch/config/elasticsearch.yml, subPath: key }',
  ],
  [
    'required-setting-present',
    'first voters in another workload',
    'image: "elasticsearch:7.17.28", env: { discovery.seed_hosts: db }, objects: [{ apiVersion: apps/v1, kind: Deployment, spec: { template: { metadata: { labels: { app: db } } } } }]',
  ],
  [
    'required-setting-present',
    'a security configuration of its own',
    'image: opensearchproject/opensearch, files: { /usr/share/opensearch/config/opensearch.yml: "plugins.security.ssl.http.enabled: true" }',
  ],
  [
    'member-list-usable',
    'a list that a script completes',
    'image: apache/kafka, replicas: 3, env: { KAFKA_CONTROLLER_QUORUM_VOTERS: "0@localhost:9093" }, command: [sh, -c, export KAFKA_CONTROLLER_QUORUM_VOTERS=$(list); exec /etc/kafka/docker/run]',
  ],
  [
    'member-list-usable',
    'one pod of another set',
    'image: hashicorp/consul, replicas: 3, args: [agent, -retry-join=server-0.server]',
  ],
  ['member-address-stable', 'a cluster without a claim', 'image: redis, replicas: 3, args: [--cluster-enabled, "yes"]'],
  [
    'member-address-stable',
    'a script of the image',
    'image: redis, replicas: 3, claim: /data, command: [/start, --cluster-enabled, "yes"]',
  ],
  ['env-reference-defined', 'a command in a script', 'image: a, command: [sh, -c, echo $(HOSTNAME)]'],
  [
    'memory-fits-limit',
    'the heap of a process elsewhere',
    'image: a, limit: 1Gi, env: { SPARK_DRIVER_JAVA_OPTS: -Xmx4g }',
  ],
  [
    'memory-fits-limit',
    'a file that a Secret may override',
    'image: mysql, limit: 1Gi, files: { /etc/my.cnf: "[mysqld]\\ninnodb_buffer_pool_size=2G" }, secret: { mountPath: /etc/mysql/conf.d }',
  ],
  [
    'memory-fits-limit',
    'a copy that an init container edits',
    'image: redis, limit: 1Gi, args: [/b/r.conf], emptyDirs: [/b], files: { /a/r.conf: maxmemory 2gb }, init: cp /a/r.conf /b; echo maxmemory 1mb >> /b/r.conf',
  ],
  [
    'memory-fits-limit',
    'options that a Secret may add',
    `image: valkey/valkey, limit: 1Gi, args: [/a/v.conf], files: { /a/v.conf: maxmemory 2gb }, ${SECRET_ENV}`,
  ],
  ['written-path-writable', 'a quoted sign', 'image: a, readOnlyRoot: true, init: "echo \'>\' /etc/a"'],
  ['written-path-writable', 'a link in the working directory', 'image: a, readOnlyRoot: true, init: ln -s /etc/a'],
  [
    'written-path-writable',
    'an expression that looks like a path',
    'image: a, readOnlyRoot: true, emptyDirs: [/data], init: sed -i /data/a -e /b/d',
  ],
  [
    'written-path-writable',
    'a file that is only written where it is missing',
    'image: a, files: { /c/a: b }, init: "if [ ! -f /c/a ]; then touch /c/a; fi"',
  ],
  [
    'written-path-writable',
    'a variable with two values',
    'image: a, files: { /c/a: b }, init: F=/c/a; cat $F; F=/tmp/a; touch $F',
  ],
  [
    'written-path-writable',
    'a script of another language',
    'image: a, readOnlyRoot: true, command: [/s/a], files: { /s/a: "#!/usr/bin/perl\\ntouch /etc/a" }',
  ],
  [
    'key-file-mode',
    'a key that Redis can read',
    'image: redis, args: [--tls-key-file, /k/key], secret: { mountPath: /k }',
  ],
  [
    'listen-address-reachable',
    'a third address',
    'image: redis, port: 6379, args: [--bind, 127.0.0.1, "-::1", 0.0.0.0]',
  ],
  [
    'listen-address-reachable',
    'a run that prepares the data',
    'image: mongo, port: 27017, command: [sh, -c, mongod --repair; exec /start]',
  ],
  [
    'listen-address-reachable',
    'variables from a file',
    'image: quay.io/coreos/etcd, port: 2379, command: [sh, -c, . /etc/etcd/env; exec etcd]',
  ],
  [
    'listen-address-reachable',
    'a file that a script writes',
    'image: hashicorp/consul, port: 8500, command: [sh, -c, render > /consul/config/a.hcl; exec consul agent]',
  ],
  [
    'listen-address-reachable',
    'branches that differ',
    'image: redis, port: 6379, command: [sh, -c, if a; then exec redis-server; fi; exec redis-server --bind 127.0.0.1]',
  ],
  [
    'listen-address-reachable',
    'the configuration file of another program',
    'image: postgres, port: 5432, init: tool --config-file=/a',
  ],
  [
    'listen-address-reachable',
    "an address beside those of the image's file",
    'image: clickhouse, port: 8123, files: { /etc/clickhouse-server/config.d/a.xml: <a><listen_host>127.0.0.1</listen_host></a> }',
  ],
  [
    'listen-address-reachable',
    'a second listener of any name',
    'image: rabbitmq, port: 5672, files: { /etc/rabbitmq/rabbitmq.conf: "listeners.tcp.local = 127.0.0.1:5672\\nlisteners.tcp.pod = 10.0.0.1:5672" }',
  ],
  [
    'listen-address-reachable',
    'the port for members of a single server',
    'image: elasticsearch, port: 9300, readinessProbe: {}, env: { transport.host: 127.0.0.1 }',
  ],
  ['discovery-permitted', 'a request that may fail', 'image: a, init: kubectl get pods || true'],
  ['peer-name-levels', 'the tag of an image', 'image: a, replicas: 2, env: { A: "db-1:5" }'],
  [
    'expected-members-exist',
    'a factor that an override lowers',
    'image: apache/kafka, files: { /c/k.properties: default.replication.factor=3 }, ' +
      'command: [kafka-server-start.sh, /c/k.properties, --override, default.replication.factor=1]',
  ],
])('%s is silent on %s', (id, _, yaml) => {
  expect(messages(id, sketch(yaml))).toEqual([]);
});

test('a sidecar with the variables of a JVM is not taken for one', () => {
  const objects = sketch('image: a, limit: 4Gi, env: { JAVA_OPTS: -Xmx2g }');
  const { containers } = objects[0].spec.template.spec;
  containers.push({ ...containers[0], name: 'logs', resources: { limits: { memory: '64Mi' } } });
  expect(messages('memory-fits-limit', objects)).toEqual([]);
});

test.each([
  ['shop', 0],
  ['default', 1],
])('a RoleBinding in the namespace %s gives RabbitMQ in shop %i warnings', (namespace, count) => {
  const binding = {
    kind: 'RoleBinding',
    metadata: { name: 'db', namespace },
    subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'shop' }],
  };
  expect(messages('discovery-permitted', [...sketch(`image: "rabbitmq:3.13", ${RABBIT}`), binding])).toHaveLength(
    count,
  );
});

test('discovery needs a token too', () => {
  expect(
    messages(
      'discovery-permitted',
      sketch(`image: "rabbitmq:3.13", ${RABBIT}, pod: { automountServiceAccountToken: false }`),
    ),
  ).toEqual([expect.stringContaining('no ServiceAccount token')]);
});

test.each([
  [false, true],
  [true, false],
])('a synth sees the roles of its chart: bound %s, warned %s', (bound, warned) => {
  const scope = chart();
  const serviceAccount = new kplus.ServiceAccount(scope, 'account');
  const { workload } = db({ serviceAccount, automountServiceAccountToken: true }, scope);
  workload.addContainer({
    name: 'consul',
    image: 'hashicorp/consul:1.20',
    args: ['agent', '-retry-join=provider=k8s'],
  });
  const role = new kplus.Role(scope, 'role');
  role.allowList(kplus.ApiResource.PODS);
  if (bound) role.bind(serviceAccount);
  expect(ruleIds(workload, 'warning').includes('discovery-permitted')).toBe(warned);
});

test('the members of several sets count together', () => {
  const zones = ['a', 'b', 'c'].flatMap((name) =>
    sketch('image: hashicorp/consul, args: [agent, -bootstrap-expect=3]', name),
  );
  expect(messages('expected-members-exist', zones)).toEqual([]);
});

describe('network-policy-admits-peers', () => {
  const found = (app: string, rules: string) =>
    messages('network-policy-admits-peers', [
      ...['master', 'data'].flatMap((name) =>
        sketch('image: elasticsearch, env: { discovery.seed_hosts: master }', name),
      ),
      ...parse(
        `{ kind: NetworkPolicy, metadata: { name: p, namespace: shop }, spec: { podSelector: { matchLabels: { app: ${app} } }, ${rules} } }`,
      ),
    ]);

  test.each([
    [
      'master',
      'ingress: [{ from: [{ podSelector: { matchLabels: { app: master } } }] }]',
      'ingress from StatefulSet "data" to "master" on port 9300',
    ],
    ['master', 'ingress: [{ ports: [{ port: 9200 }] }]', 'ingress from StatefulSet "data" to "master" on port 9300'],
    ['data', 'ingress: []', 'ingress from StatefulSet "master" to "data"'],
    ['data', 'policyTypes: [Egress]', 'egress from StatefulSet "data" to "master"'],
  ])('warns of a policy for %s with %s', (app, rules, says) => {
    expect(found(app, rules)).toEqual([expect.stringContaining(says)]);
  });

  test.each([
    ['redis', 6379, 'args: [--replicaof, main-0.main, "6379"]'],
    ['redis', 6379, 'files: { /c/sentinel.conf: sentinel monitor a main 6379 2 }'],
    ['bitnami/postgresql', 5432, 'env: { POSTGRES_MASTER_HOST: main }'],
    ['clickhouse/clickhouse-keeper', 9181, 'files: { /c/a.xml: "<host>main-0.main</host>\\n<port>9181</port>" }'],
  ])('follows a set of %s to port %i by %s', (image, port, settings) => {
    const admitting = (app: string) =>
      messages('network-policy-admits-peers', [
        ...sketch(`image: ${image}, port: ${port}`, 'main'),
        ...sketch(`image: ${image}, ${settings}`, 'copy'),
        ...parse(`{ kind: NetworkPolicy, metadata: { name: p, namespace: shop }, spec: { podSelector: { matchLabels: { app: main } },
        ingress: [{ from: [{ podSelector: { matchLabels: { app: ${app} } } }], ports: [{ port: ${port} }] }] } }`),
      ]);
    expect([admitting('main'), admitting('copy')]).toEqual([
      [expect.stringContaining(`ingress from StatefulSet "copy" to "main" on port ${port}`)],
      [],
    ]);
  });

  test('is silent once the other set is admitted', () => {
    expect(
      found(
        'master',
        'ingress: [{ from: [{ podSelector: { matchLabels: { app: data } } }], ports: [{ port: 9300 }] }]',
      ),
    ).toEqual([]);
  });
});

describe('related rules', () => {
  test('founders that are listed by their hosts found nothing', () => {
    expect(
      messages('founders-are-members', sketch('image: elasticsearch, env: { cluster.initial_master_nodes: db-0.db }')),
    ).toEqual([expect.stringContaining('the member is named db-0')]);
  });

  test.each([
    [60, 1],
    [300, 0],
  ])('a liveness probe of Postgres that waits %i s gets %i warnings', (initialDelaySeconds, count) => {
    const exec = { command: ['pg_isready'] };
    expect(
      afterChange(rule('liveness-differs-from-readiness'), ({ container }) => {
        Object.assign(container, {
          image: 'postgres:17',
          readinessProbe: { exec },
          livenessProbe: { exec, initialDelaySeconds },
        });
      }),
    ).toHaveLength(count);
  });

  test('a Job with the image and labels of the set is told to change its labels', () => {
    expect(
      afterChange(rule('workload-selector-overlap'), ({ objects, set }) => {
        objects.push({
          apiVersion: 'batch/v1',
          kind: 'Job',
          metadata: set.metadata,
          spec: { template: set.spec.template },
        });
      }),
    ).toMatchObject([{ severity: 'warning', fix: 'use different labels in the pod template of the Job' }]);
  });

  test.each([
    ['RollingUpdate', 1],
    ['OnDelete', 0],
  ])('one budget for two sets with %s gets %i warnings', (type, count) => {
    const sets = ['a', 'b'].map((name) => validSet(name).set);
    for (const set of sets) set.spec.updateStrategy = { type };
    const { budget } = validSet();
    budget.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['a', 'b'] }] };
    expect(messages('pdb-not-for-rollouts', [...sets, budget])).toHaveLength(count);
  });

  test('a misspelt mount is offered the near name', () => {
    expect(
      afterChange(rule('mount-volume-exists'), ({ container }) => {
        container.volumeMounts[0].name = 'dtaa';
      }),
    ).toMatchObject([{ fix: 'write name: data, or add a volume claim template or a volume named dtaa' }]);
  });
});

describe('the reader of configuration files', () => {
  const word = fc.stringMatching(/^k[a-z_]{1,6}$/);
  const some = <T>(value: fc.Arbitrary<T>) => fc.dictionary(word, value, { minKeys: 1, maxKeys: 3 });

  test('finds the same settings in YAML, JSON and INI', () => {
    fc.assert(
      fc.property(some(some(word)), (sections) => {
        const lines = (section: string, prefix = '') =>
          Object.entries(sections[section]).map(([key, value]) => `${prefix}${key} = ${value}`);
        const ini = Object.keys(sections)
          .flatMap((section) => [`[${section}]`, ...lines(section)])
          .join('\n');
        for (const file of [
          stringify(sections),
          JSON.stringify(sections),
          JSON.stringify(sections, undefined, 2),
          ini,
        ]) {
          expect(configEntries(file).map(({ key, value }) => `${key} = ${value}`)).toEqual(
            Object.keys(sections).flatMap((section) => lines(section, `${section}.`)),
          );
        }
      }),
      { seed: 1 },
    );
  });

  test('throws on no text', () => {
    fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...'a {}[]<>"\n:=,;-') }), (file) =>
        Array.isArray(configEntries(file)),
      ),
      { seed: 1 },
    );
  });
});

test('one pod to join is only a hint for a server that remembers the other members', () => {
  const objects = sketch('image: cassandra, replicas: 3, env: { CASSANDRA_SEEDS: db-0.db.shop.svc }');
  expect(findings(rule('member-list-usable'), objects)).toMatchObject([
    { severity: 'info', fix: 'add more pods, such as db-1.db.shop.svc' },
  ]);
});

test('every setting that is missing gets its own finding', () => {
  expect(messages('required-setting-present', sketch('image: confluentinc/cp-kafka'))).toEqual([
    'Kafka in container "server" has no process.roles and no ZooKeeper; it exits at every start',
    'Kafka in container "server" has no advertised listeners; it exits at every start',
  ]);
});
