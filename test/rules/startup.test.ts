import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { afterChange, findings, parse, validSet } from './harness';
import { manifestsOf, startupCases } from '../../e2e/linter/startup/cases';
import { ManifestChecker } from '../../src';
import { configEntries } from '../../src/model/values/config-entries';
import { RULES } from '../../src/rules';
import { STARTUP_RULES } from '../../src/rules/startup';
import { sampledTest } from '../sample';
import { chart, db, ruleIds } from '../support';

const rule = (id: string) => RULES.find((each) => each.id === id)!;
const messages = (id: string, objects: any[]) => findings(rule(id), objects).map(({ message }) => message);
const sketch = (yaml: string, name?: string) => manifestsOf(parse(`{ ${yaml} }`)[0], name);

sampledTest.each(startupCases())(
  '$rule warns about $title, and accepts the corrected manifests',
  ({ rule: id, broken, fixed, says }) => {
    expect(findings(rule(id), manifestsOf(broken))).toMatchObject([
      { severity: 'warning', message: expect.stringContaining(says) },
    ]);
    expect(messages(id, manifestsOf(fixed))).toEqual([]);
  },
);

test("every rule about a server's startup configuration has the severity warning, so none can fail a synth", () => {
  expect(STARTUP_RULES.filter(({ severity }) => severity !== 'warning')).toEqual([]);
});

describe('env-reference-defined in workloads other than StatefulSets', () => {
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
  ])(
    'warns of a %s that refers to a variable before defining it, even if the manifests have no StatefulSet',
    (kind, apiVersion, body, pod) => {
      expect(pathsOf(apiVersion, kind, body)).toEqual([`${pod}.containers[0].env[0].value`]);
    },
  );

  test('can be acknowledged, and does not warn of a Pod that has an owner', () => {
    const annotations = { 'cdk8s-stateful.dev/ignore': 'env-reference-defined: the program replaces it' };
    expect(pathsOf('v1', 'Pod', template, { annotations })).toEqual([]);
    expect(pathsOf('v1', 'Pod', template, { ownerReferences: [{ kind: 'ReplicaSet', name: 'app' }] })).toEqual([]);
  });
});

const SECRET_ENV = 'envFrom: [{ secretRef: { name: other } }]';
const RABBIT = 'files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.peer_discovery_backend = k8s }';

test.each([
  ['env-reference-defined', 'an escaped $$(VARIABLE) reference', 'image: a, env: { A: $$(B), B: b }'],
  ['env-reference-defined', 'a variable that a Secret may define', `image: a, env: { A: $(B), B: b }, ${SECRET_ENV}`],
  [
    'memory-unit-plausible',
    'a memory limit in millibytes, as the API server writes fractional values',
    'image: a, limit: 1288490188800m',
  ],
  [
    'memory-fits-limit',
    'a large JVM heap that a later option lowers',
    'image: a, limit: 1Gi, env: { JAVA_OPTS: -Xmx2g -Xmx512m }',
  ],
  [
    'memory-fits-limit',
    'a default heap size that a Secret may override',
    `image: apache/kafka, limit: 512Mi, ${SECRET_ENV}`,
  ],
  [
    'memory-fits-limit',
    'a memory setting in a file that the server does not read',
    'image: redis, limit: 1Gi, files: { /conf/redis.conf: maxmemory 2gb }',
  ],
  [
    'written-path-writable',
    'a write whose failure the script ignores',
    'image: a, readOnlyRoot: true, init: touch /tmp/a || true',
  ],
  ['written-path-writable', 'a redirection to /dev/null', 'image: a, readOnlyRoot: true, init: ls > /dev/null 2>&1'],
  [
    'written-path-writable',
    'a container that runs pg_dump instead of the server',
    'image: postgres, readOnlyRoot: true, command: [pg_dump]',
  ],
  [
    'written-path-writable',
    'a server whose configuration is in a Secret',
    'image: mysql, readOnlyRoot: true, secret: { mountPath: /etc/mysql/conf.d }',
  ],
  [
    'key-file-mode',
    'a key file with mode 0400 that is read by root',
    'image: mongo, command: [mongod, --keyFile, /k/key], secret: { mountPath: /k, defaultMode: 256 }',
  ],
  [
    'listen-address-reachable',
    'a server whose configuration is in a Secret',
    'image: mongo, port: 27017, command: [mongod, -f, /k/conf], secret: { mountPath: /k }',
  ],
  [
    'listen-address-reachable',
    'a server whose options come from an unknown variable',
    'image: mongo, port: 27017, command: [sh, -c, mongod $MORE]',
  ],
  [
    'listen-address-reachable',
    'MongoDB 3.4, which listens on all addresses by default',
    'image: "mongo:3.4", port: 27017, command: [mongod]',
  ],
  [
    'listen-address-reachable',
    'a server on loopback when the probed port is not its own',
    'image: redis, port: 6380, args: [--bind, 127.0.0.1]',
  ],
  [
    'listen-address-reachable',
    'a server that binds to loopback and to the pod IP',
    'image: redis, port: 6379, args: [--bind, 127.0.0.1, $(POD_IP)]',
  ],
  [
    'probe-scheme-matches',
    'an HTTP probe on a plain port when another port uses TLS',
    'image: quay.io/coreos/etcd, port: 2381, http: {}, command: [etcd, "--listen-client-urls=https://:2379"]',
  ],
  [
    'probe-scheme-matches',
    'an HTTP probe when the TLS certificate option is empty',
    'image: influxdb, port: 8086, http: {}, args: [--tls-cert=]',
  ],
  [
    'discovery-permitted',
    'RabbitMQ 4.1, whose peer discovery does not use the Kubernetes API',
    `image: "rabbitmq:4.1", ${RABBIT}`,
  ],
  [
    'discovery-permitted',
    'a ServiceAccount that is not in the manifests',
    `image: "rabbitmq:3.13", ${RABBIT}, pod: { serviceAccountName: queue }`,
  ],
  [
    'peer-name-levels',
    'a host name that belongs to a per-pod Service',
    'image: a, env: { A: db-0.shop.svc }, objects: [{ kind: Service, metadata: { name: db-0, namespace: shop }, ' +
      'spec: { selector: { statefulset.kubernetes.io/pod-name: db-0 } } }]',
  ],
  [
    'peer-name-levels',
    'file names and external host names that start with a pod name',
    'image: a, env: { A: db-0.log db-0.db.example.com db-0.db.$(UNKNOWN).svc }',
  ],
  [
    'expected-members-exist',
    'Consul servers that also join a host outside the manifests',
    'image: hashicorp/consul, args: [agent, -bootstrap-expect=3, -retry-join=vm.example.com]',
  ],
  [
    'required-setting-present',
    'Postgres with variables from a Secret that is not in the manifests',
    `image: postgres, ${SECRET_ENV}`,
  ],
  [
    'required-setting-present',
    'a custom Postgres image, which may have a password built in',
    'image: example.org/team/postgres',
  ],
  ['required-setting-present', 'a third-party PostGIS image', 'image: kartoza/postgis'],
  ['required-setting-present', 'a Postgres image from before a password was required', 'image: "postgres:9.6.2"'],
  [
    'required-setting-present',
    'a command that skips the entrypoint of the image',
    'image: postgres, command: [postgres]',
  ],
  ['required-setting-present', 'a container that runs psql instead of the server', 'image: postgres, args: [psql]'],
  [
    'required-setting-present',
    'a start script that loads variables from a file',
    'image: mysql, command: [sh, -c, . /vault/secrets/env; exec docker-entrypoint.sh mysqld]',
  ],
  [
    'required-setting-present',
    'Postgres whose data an init container copies from another server',
    'image: postgres, claim: /var/lib/postgresql, init: pg_basebackup -h main -D $PGDATA',
  ],
  [
    'required-setting-present',
    'Postgres whose data the start script copies from another server',
    'image: postgres, claim: /var/lib/postgresql, command: [sh, -c, pg_basebackup -D $PGDATA; exec docker-entrypoint.sh postgres]',
  ],
  [
    'required-setting-present',
    'Postgres whose PVC has a dataSource',
    'image: postgres, claim: /var/lib/postgresql, objects: [{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data-db-0, namespace: shop }, spec: { dataSource: { name: a } } }]',
  ],
  [
    'required-setting-present',
    'Elasticsearch whose configuration file is in a Secret',
    'image: "elasticsearch:7.17.28", secret: { mountPath: /usr/share/elasticsearch/config/elasticsearch.yml, subPath: key }',
  ],
  [
    'required-setting-present',
    'Elasticsearch whose initial master nodes may be in another workload',
    'image: "elasticsearch:7.17.28", env: { discovery.seed_hosts: db }, objects: [{ apiVersion: apps/v1, kind: Deployment, spec: { template: { metadata: { labels: { app: db } } } } }]',
  ],
  [
    'required-setting-present',
    'OpenSearch with its own security configuration',
    'image: opensearchproject/opensearch, files: { /usr/share/opensearch/config/opensearch.yml: "plugins.security.ssl.http.enabled: true" }',
  ],
  [
    'member-list-usable',
    'a Kafka voter list that the start script replaces',
    'image: apache/kafka, replicas: 3, env: { KAFKA_CONTROLLER_QUORUM_VOTERS: "0@localhost:9093" }, command: [sh, -c, export KAFKA_CONTROLLER_QUORUM_VOTERS=$(list); exec /etc/kafka/docker/run]',
  ],
  [
    'member-list-usable',
    'a join address that is one pod of another StatefulSet',
    'image: hashicorp/consul, replicas: 3, args: [agent, -retry-join=server-0.server]',
  ],
  [
    'member-address-stable',
    'a Redis Cluster without a PVC',
    'image: redis, replicas: 3, args: [--cluster-enabled, "yes"]',
  ],
  [
    'member-address-stable',
    'a Redis Cluster that is started by a script in the image',
    'image: redis, replicas: 3, claim: /data, command: [/start, --cluster-enabled, "yes"]',
  ],
  [
    'env-reference-defined',
    'a shell command substitution that looks like a variable reference',
    'image: a, command: [sh, -c, echo $(HOSTNAME)]',
  ],
  [
    'memory-fits-limit',
    'a heap size for a process in another pod, such as a Spark driver',
    'image: a, limit: 1Gi, env: { SPARK_DRIVER_JAVA_OPTS: -Xmx4g }',
  ],
  [
    'memory-fits-limit',
    'a memory setting in a file that a Secret may override',
    'image: mysql, limit: 1Gi, files: { /etc/my.cnf: "[mysqld]\\ninnodb_buffer_pool_size=2G" }, secret: { mountPath: /etc/mysql/conf.d }',
  ],
  [
    'memory-fits-limit',
    'a memory setting in a file that an init container copies and edits',
    'image: redis, limit: 1Gi, args: [/b/r.conf], emptyDirs: [/b], files: { /a/r.conf: maxmemory 2gb }, init: cp /a/r.conf /b; echo maxmemory 1mb >> /b/r.conf',
  ],
  [
    'memory-fits-limit',
    'a memory setting that options from a Secret may override',
    `image: valkey/valkey, limit: 1Gi, args: [/a/v.conf], files: { /a/v.conf: maxmemory 2gb }, ${SECRET_ENV}`,
  ],
  [
    'written-path-writable',
    'a quoted ">" in a shell script',
    'image: a, readOnlyRoot: true, init: "echo \'>\' /etc/a"',
  ],
  [
    'written-path-writable',
    'a symbolic link that is created in the working directory',
    'image: a, readOnlyRoot: true, init: ln -s /etc/a',
  ],
  [
    'written-path-writable',
    'a sed expression that looks like a path',
    'image: a, readOnlyRoot: true, emptyDirs: [/data], init: sed -i /data/a -e /b/d',
  ],
  [
    'written-path-writable',
    'a mounted file that is written only if it is missing',
    'image: a, files: { /c/a: b }, init: "if [ ! -f /c/a ]; then touch /c/a; fi"',
  ],
  [
    'written-path-writable',
    'a path in a shell variable that is assigned twice',
    'image: a, files: { /c/a: b }, init: F=/c/a; cat $F; F=/tmp/a; touch $F',
  ],
  [
    'written-path-writable',
    'a script that is not a shell script',
    'image: a, readOnlyRoot: true, command: [/s/a], files: { /s/a: "#!/usr/bin/perl\\ntouch /etc/a" }',
  ],
  [
    'key-file-mode',
    'a TLS key with the default file mode, which Redis accepts',
    'image: redis, args: [--tls-key-file, /k/key], secret: { mountPath: /k }',
  ],
  [
    'listen-address-reachable',
    'a server whose third bind address is 0.0.0.0',
    'image: redis, port: 6379, args: [--bind, 127.0.0.1, "-::1", 0.0.0.0]',
  ],
  [
    'listen-address-reachable',
    'a mongod --repair that runs before the actual start',
    'image: mongo, port: 27017, command: [sh, -c, mongod --repair; exec /start]',
  ],
  [
    'listen-address-reachable',
    'a start script that loads variables from a file',
    'image: quay.io/coreos/etcd, port: 2379, command: [sh, -c, . /etc/etcd/env; exec etcd]',
  ],
  [
    'listen-address-reachable',
    'a server whose configuration file is written by the start script',
    'image: hashicorp/consul, port: 8500, command: [sh, -c, render > /consul/config/a.hcl; exec consul agent]',
  ],
  [
    'listen-address-reachable',
    'a start script whose branches bind to different addresses',
    'image: redis, port: 6379, command: [sh, -c, if a; then exec redis-server; fi; exec redis-server --bind 127.0.0.1]',
  ],
  [
    'listen-address-reachable',
    'the configuration file of another program',
    'image: postgres, port: 5432, init: tool --config-file=/a',
  ],
  [
    'listen-address-reachable',
    'a loopback address that ClickHouse adds to those in its image',
    'image: clickhouse, port: 8123, files: { /etc/clickhouse-server/config.d/a.xml: <a><listen_host>127.0.0.1</listen_host></a> }',
  ],
  [
    'listen-address-reachable',
    'RabbitMQ with a loopback listener and a second, reachable one',
    'image: rabbitmq, port: 5672, files: { /etc/rabbitmq/rabbitmq.conf: "listeners.tcp.local = 127.0.0.1:5672\\nlisteners.tcp.pod = 10.0.0.1:5672" }',
  ],
  [
    'listen-address-reachable',
    'a single Elasticsearch node whose transport port is on loopback',
    'image: elasticsearch, port: 9300, readinessProbe: {}, env: { transport.host: 127.0.0.1 }',
  ],
  [
    'discovery-permitted',
    'a kubectl call whose failure the script ignores',
    'image: a, init: kubectl get pods || true',
  ],
  [
    'peer-name-levels',
    'an image tag that looks like a pod name with a port',
    'image: a, replicas: 2, env: { A: "db-1:5" }',
  ],
  [
    'expected-members-exist',
    'a Kafka replication factor that --override lowers',
    'image: apache/kafka, files: { /c/k.properties: default.replication.factor=3 }, ' +
      'command: [kafka-server-start.sh, /c/k.properties, --override, default.replication.factor=1]',
  ],
])('%s does not warn of %s', (id, _, yaml) => {
  expect(messages(id, sketch(yaml))).toEqual([]);
});

test.each([
  ['mysql', 'args: [--loose-innodb-buffer-pool-size=2G]', '--loose-innodb-buffer-pool-size 2G'],
  ['mariadb', 'args: [--loose_innodb_buffer_pool_size=2G]', '--loose_innodb_buffer_pool_size 2G'],
  ['mariadb', 'args: [--innodb_buffer_pool-size=2G]', '--innodb_buffer_pool-size 2G'],
  [
    'mysql',
    'files: { /etc/my.cnf: "[mysqld]\\nloose-innodb_buffer_pool_size=2G" }',
    'loose-innodb_buffer_pool_size 2G',
  ],
  ['postgres', 'args: [-c, SHARED_BUFFERS=2GB]', '--SHARED_BUFFERS 2GB'],
  ['redis', 'args: [--MAXMEMORY, 2gb]', '--MAXMEMORY 2gb'],
  ['valkey/valkey', 'args: [/a/v.conf], files: { /a/v.conf: MaxMemory 2gb }', 'MaxMemory 2gb'],
])('memory-fits-limit reads the cache size of %s from { %s }', (image, setting, written) => {
  expect(messages('memory-fits-limit', sketch(`image: ${image}, limit: 1Gi, ${setting}`))).toEqual([
    expect.stringContaining(`${written} is above the memory limit 1Gi`),
  ]);
});

test('memory-fits-limit does not take a sidecar for a JVM just because it has the same JAVA_OPTS', () => {
  const objects = sketch('image: a, limit: 4Gi, env: { JAVA_OPTS: -Xmx2g }');
  const { containers } = objects[0].spec.template.spec;
  containers.push({ ...containers[0], name: 'logs', resources: { limits: { memory: '64Mi' } } });
  expect(messages('memory-fits-limit', objects)).toEqual([]);
});

test.each([
  ['shop', 0],
  ['default', 1],
])(
  'discovery-permitted warns of RabbitMQ in the namespace shop unless its RoleBinding is there too (RoleBinding in: %s, warnings: %i)',
  (namespace, count) => {
    const binding = {
      kind: 'RoleBinding',
      metadata: { name: 'db', namespace },
      subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'shop' }],
    };
    expect(messages('discovery-permitted', [...sketch(`image: "rabbitmq:3.13", ${RABBIT}`), binding])).toHaveLength(
      count,
    );
  },
);

test('discovery-permitted warns of peer discovery in a pod that mounts no ServiceAccount token', () => {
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
])(
  'during a synth, discovery-permitted warns of Consul unless a Role that can list pods is bound to its ServiceAccount (bound: %s, warns: %s)',
  (bound, warned) => {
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
  },
);

test('expected-members-exist counts the pods of several StatefulSets together', () => {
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
  ])(
    'warns that Elasticsearch nodes cannot reach each other if the NetworkPolicy of the %s pods has %s',
    (app, rules, says) => {
      expect(found(app, rules)).toEqual([expect.stringContaining(says)]);
    },
  );

  test.each([
    ['redis', 6379, 'args: [--replicaof, main-0.main, "6379"]'],
    ['redis', 6379, 'files: { /c/sentinel.conf: sentinel monitor a main 6379 2 }'],
    ['bitnami/postgresql', 5432, 'env: { POSTGRES_MASTER_HOST: main }'],
    ['clickhouse/clickhouse-keeper', 9181, 'files: { /c/a.xml: "<host>main-0.main</host>\\n<port>9181</port>" }'],
  ])(
    'warns if a NetworkPolicy blocks %s from port %i of another StatefulSet, to which it connects with %s',
    (image, port, settings) => {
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
    },
  );

  test('accepts a NetworkPolicy that lets the Elasticsearch data pods reach the master pods on port 9300', () => {
    expect(
      found(
        'master',
        'ingress: [{ from: [{ podSelector: { matchLabels: { app: data } } }], ports: [{ port: 9300 }] }]',
      ),
    ).toEqual([]);
  });
});

describe('mistakes in the setup of a server', () => {
  test('founders-are-members reports an initial master node that is listed by its DNS name instead of its node name', () => {
    expect(
      messages('founders-are-members', sketch('image: elasticsearch, env: { cluster.initial_master_nodes: db-0.db }')),
    ).toEqual([expect.stringContaining('the member is named db-0')]);
  });

  test.each([
    [60, 1],
    [300, 0],
  ])(
    'liveness-differs-from-readiness warns of identical Postgres probes unless the liveness probe starts late enough for crash recovery (delay: %i s, warnings: %i)',
    (initialDelaySeconds, count) => {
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
    },
  );

  test('workload-selector-overlap suggests other labels for a Job that has the image and labels of the StatefulSet', () => {
    expect(
      afterChange(rule('workload-selector-overlap'), ({ objects, set }) => {
        objects.push({
          apiVersion: 'batch/v1',
          kind: 'Job',
          metadata: set.metadata,
          spec: { template: set.spec.template },
        });
      }),
    ).toMatchObject([
      {
        severity: 'warning',
        fix: 'use different labels in the pod template of the Job; if the Job already exists, the API server rejects this change, so delete it first, and make sure that it is safe to run again',
      },
    ]);
  });

  test.each([
    ['RollingUpdate', 1],
    ['OnDelete', 0],
  ])(
    'pdb-not-for-rollouts warns of two StatefulSets that share a PodDisruptionBudget, unless they use OnDelete (strategy: %s, warnings: %i)',
    (type, count) => {
      const sets = ['a', 'b'].map((name) => validSet(name).set);
      for (const set of sets) set.spec.updateStrategy = { type };
      const { budget } = validSet();
      budget.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['a', 'b'] }] };
      expect(messages('pdb-not-for-rollouts', [...sets, budget])).toHaveLength(count);
    },
  );

  test('mount-volume-exists suggests the similar volume name for a misspelled mount', () => {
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

  test('finds the same settings in YAML, JSON and INI', async () => {
    await fc.assert(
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

  test('does not throw on arbitrary text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...'a {}[]<>"\n:=,;-') }), (file) =>
        Array.isArray(configEntries(file)),
      ),
      { seed: 1 },
    );
  });
});

test('member-list-usable reports a single Cassandra seed only as info, because Cassandra remembers the other members', () => {
  const objects = sketch('image: cassandra, replicas: 3, env: { CASSANDRA_SEEDS: db-0.db.shop.svc }');
  expect(findings(rule('member-list-usable'), objects)).toMatchObject([
    { severity: 'info', fix: 'add more pods, such as db-1.db.shop.svc' },
  ]);
});

test('required-setting-present gives a separate finding for each missing setting', () => {
  expect(messages('required-setting-present', sketch('image: confluentinc/cp-kafka'))).toEqual([
    'Kafka in container "server" has no process.roles and no ZooKeeper; it exits at every start',
    'Kafka in container "server" has no advertised listeners; it exits at every start',
  ]);
});
