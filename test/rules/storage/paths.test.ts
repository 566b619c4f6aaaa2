import { IGNORE_ANNOTATION } from '../../../src/model/identity/labels';
import { namedFileMounted } from '../../../src/rules/startup/named-file-mounted';
import { writtenPathWritable } from '../../../src/rules/startup/written-path-writable';
import { dataOffClaim } from '../../../src/rules/storage/data-off-claim';
import { statefulWithoutStorage } from '../../../src/rules/storage/stateful-without-storage';
import { DELETE_POD, type ValidSet, afterChange } from '../harness';

const withoutVolumes =
  (container: object) =>
  (s: ValidSet): void => {
    delete s.set.spec.volumeClaimTemplates;
    Object.assign(s.container, { volumeMounts: [], ports: [] }, container);
  };
const shell = (script: string) => ({ command: ['sh', '-c', script] });

describe('stateful-without-storage for a known image', () => {
  test('warns about Postgres without any volume, at the same field as its info', () => {
    expect(afterChange(statefulWithoutStorage, withoutVolumes({ image: 'postgres:17.6' }))).toMatchObject([
      {
        severity: 'warning',
        path: 'spec.volumeClaimTemplates',
        message:
          'there are no volumeClaimTemplates, and Postgres stores its data in /var/lib/postgresql/data, which is on no volume of the pod: ' +
          'the data is lost when the pod is replaced, which happens in every rolling update',
      },
    ]);
  });

  test.each<[string, string, object]>([
    [
      'warning',
      'Postgres whose PGDATA is not known',
      { image: 'postgres:17', env: [{ name: 'PGDATA', valueFrom: {} }] },
    ],
    [
      'warning',
      'Postgres after a script',
      { image: 'postgres:17', ...shell('id; exec docker-entrypoint.sh postgres') },
    ],
    ['warning', 'etcd without a data directory', { image: 'quay.io/coreos/etcd:v3.5.21' }],
    ['warning', 'Redis that saves snapshots on request', { image: 'redis:8.2', args: ['--save', '60', '1'] }],
    ['info', 'Redis with its defaults', { image: 'redis:8.2' }],
    ['info', 'Redis that evicts keys', { image: 'redis:8', args: ['--appendonly yes --maxmemory-policy allkeys-lru'] }],
    ['info', 'a Consul client', { image: 'hashicorp/consul:1.21', args: ['agent'] }],
    ['info', 'NATS without JetStream', { image: 'nats:2.11' }],
    ['info', 'Vault in development mode', { image: 'hashicorp/vault:1.18', args: ['server', '-dev'] }],
    ['info', 'InfluxDB 3 with an object store', { image: 'influxdb:3.1', args: ['--object-store=s3'] }],
    [
      'info',
      "Bitnami's InfluxDB with a bucket",
      { image: 'bitnami/influxdb:3.4', env: [{ name: 'INFLUXDB_OBJECT_STORE', value: 's3' }] },
    ],
    ['info', 'a MongoDB router', { image: 'mongo:8.0', command: ['mongos'] }],
    ['info', 'a proxy of etcd', { image: 'quay.io/coreos/etcd:v3.6.5', command: ['etcd', 'grpc-proxy', 'start'] }],
    ['info', 'a loop of pg_dump', { image: 'postgres:17', ...shell('while pg_dump -h db; do sleep 60; done') }],
    ['info', 'an unknown script in the image of Postgres', { image: 'postgres:17', command: ['/run.sh'] }],
  ])('has the severity %s for %s', (severity, _, container) => {
    expect(afterChange(statefulWithoutStorage, withoutVolumes(container))).toMatchObject([{ severity }]);
  });
});

describe('written-path-writable for a cache on a read-only root file system', () => {
  const securityContext = { readOnlyRootFilesystem: true };

  test.each<[number, string, string, string[]]>([
    [1, 'saves snapshots by default', 'redis:8.10.2', []],
    [1, 'saves the members of its cluster', 'redis:8.10.2', ['--save', '', '--cluster-enabled', 'yes']],
    [1, 'receives a snapshot from its primary', 'redis:8.10.2', ['--save', '', '--replicaof', 'main', '6379']],
    [1, 'saves outside the VOLUME of its image', 'redis:7.4', ['--dir', '/srv']],
    [0, 'saves nothing', 'redis:8.10.2', ['--save', '']],
    [0, 'saves to the VOLUME of an older image', 'redis:7.4', []],
    [0, 'may have that VOLUME, because only its digest is known', `redis@sha256:${'0'.repeat(64)}`, []],
  ])('has %i findings for a Redis that %s', (count, _, image, args) => {
    expect(afterChange(writtenPathWritable, withoutVolumes({ image, args, securityContext }))).toHaveLength(count);
  });

  test('is the only warning for a server that has no PVC and cannot write at all', () => {
    const change = withoutVolumes({ image: 'redis:8.10.2', args: ['--appendonly', 'yes'], securityContext });
    expect(afterChange(writtenPathWritable, change).map(({ fix }) => fix)).toEqual([
      'mount a PVC at /data; the volume can be an emptyDir instead if the data need not outlive the pod' + DELETE_POD,
    ]);
    expect(afterChange(statefulWithoutStorage, change)).toMatchObject([{ severity: 'info' }]);
  });

  test('reports the data directory once a misplaced PVC has been acknowledged', () => {
    const count = (annotations: object) =>
      afterChange(writtenPathWritable, ({ set, container }) => {
        Object.assign(container, { image: 'redis:8.10.2', securityContext });
        set.metadata.annotations = annotations;
      }).length;
    expect([count({}), count({ [IGNORE_ANNOTATION]: 'data-off-claim: a test' })]).toEqual([0, 1]);
  });
});

test.each([
  [
    'postgres:17.6',
    '/var/lib/postgresql/data, and set the environment variable PGDATA to /var/lib/postgresql/data/pgdata',
  ],
  ['postgres:18.1', '/var/lib/postgresql'],
  ['mysql:8.4', '/var/lib/mysql'],
])('stateful-without-storage tells %s to mount its PVC at %s, where the server starts', (image, mount) => {
  const [{ fix }] = afterChange(statefulWithoutStorage, withoutVolumes({ image }));
  expect(fix.split(';')[0]).toBe(`add a volume claim template and mount it at ${mount}`);
});

test.each([
  ['bitnamilegacy/postgresql:16.4.0', '/bitnami/postgresql/data'],
  ['quay.io/coreos/etcd:v3.6.5', '/var/lib/etcd/default.etcd'],
  ['graylog/graylog:6.1', '/usr/share/graylog/data/journal'],
  ['wordpress:6.8', '/var/www/html/wp-content'],
])('data-off-claim accepts %s with its PVC at %s, the subdirectory that holds the data', (image, mountPath) => {
  const volumeMounts = [{ name: 'data', mountPath }];
  expect(afterChange(dataOffClaim, (s) => Object.assign(s.container, { image, volumeMounts }))).toEqual([]);
});

describe('named-file-mounted', () => {
  const FILE = '/etc/app/app.yaml';
  const ARGS = { args: ['--config', FILE] };
  const at = (mountPath: string, more: object = {}) => ({ volumeMounts: [{ name: 'config', mountPath, ...more }] });
  const withItems = (key: string, path: string) => (s: ValidSet) =>
    (s.pod.volumes[0].configMap.items = [{ key, path }]);

  /** The findings for a pod with a ConfigMap volume, which the container mounts only if `container` says so. */
  const found = (container: object, change: (s: ValidSet) => void = () => undefined) =>
    afterChange(namedFileMounted, (s) => {
      const data = { 'app.yaml': 'a: 1', 'log.yaml': 'b: 2', 'password': 'x' };
      s.objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'app', namespace: 'prod' }, data });
      s.pod.volumes = [{ name: 'config', configMap: { name: 'app' } }];
      Object.assign(s.container, { image: 'example.org/app:1', volumeMounts: [] }, container);
      change(s);
    });

  test.each<[string, object]>([
    ['an option', { args: [`--config=${FILE}`] }],
    ['a Java property in a variable', { env: [{ name: 'JAVA_OPTS', value: `-Xmx1g -Dconfig=${FILE}` }] }],
    ['a file URL', { env: [{ name: 'SPRING_CONFIG_LOCATION', value: `file:${FILE}` }] }],
    ['a file URL in a variable for URLs', { env: [{ name: 'CONFIG_URL', value: `file://${FILE}` }] }],
    ['the option of a Java agent', { args: [`-javaagent:exporter.jar=9404:${FILE}`] }],
    ['a short option', { args: [`-c${FILE}`] }],
    ['a path relative to workingDir', { workingDir: '/etc', args: ['--config=app/app.yaml'] }],
    ['a reference to a variable', { env: [{ name: 'DIR', value: '/etc/app' }], args: ['$(DIR)/app.yaml'] }],
    ['a script', shell(`set -e; exec app ${FILE}`)],
    ['a branch of a script', shell(`if [ "$A" ]; then exec app ${FILE}; fi`)],
    ['the source of a copy', shell(`cp ${FILE} /tmp/ && app`)],
    ['a probe', { readinessProbe: { exec: { command: ['check', FILE] } } }],
    ['a variable for a file without an extension', { env: [{ name: 'PASSWORD_FILE', value: '/etc/app/password' }] }],
    ['two options, which are one mistake', { args: [FILE, '/etc/app/log.yaml'] }],
  ])('reports once that a file is not mounted if it is named in %s', (_, container) => {
    expect([found(container).length, found({ ...container, ...at('/etc/app') }).length]).toEqual([1, 0]);
  });

  test.each<[string, string, object, ((s: ValidSet) => void)?]>([
    [
      'the container does not mount that file of ConfigMap "app" from volume "config"',
      'mount volume "config" at /etc/app, or mount only this file with mountPath: /etc/app/app.yaml and subPath: app.yaml',
      {},
    ],
    [
      'volume "config" puts that file at /config/app.yaml',
      'name /config/app.yaml instead, or mount volume "config" at /etc/app, or mount only this file with mountPath: /etc/app/app.yaml and subPath: app.yaml',
      at('/config'),
    ],
    [
      'the items of volume "config" give that key of ConfigMap "app" the name main.yaml',
      'write path: app.yaml in that item, or name the file main.yaml instead',
      at('/etc/app'),
      withItems('app.yaml', 'main.yaml'),
    ],
    [
      'the items of volume "config" leave out that key of ConfigMap "app"',
      'add { key: app.yaml, path: app.yaml } to those items',
      at('/etc/app'),
      withItems('log.yaml', 'log.yaml'),
    ],
    [
      'volume "config", which is mounted there, has only app.yml',
      'name one of those files instead, or add the missing key',
      at('/etc/app'),
      (s) => (s.objects.at(-1).data = { 'app.yml': 'a: 1' }),
    ],
    [
      'that is a directory, because the whole volume "config" is mounted there',
      'write subPath: app.yaml in this mount',
      at(FILE),
    ],
    [
      'that is an empty directory, because volume "config" has no file "app.yml" for the subPath',
      'write subPath: app.yaml in this mount',
      at(FILE, { subPath: 'app.yml' }),
    ],
  ])('says that %s', (cause, fix, mounts, change = () => undefined) => {
    expect(found({ ...ARGS, ...mounts }, change)).toMatchObject([
      {
        message: `in container "web", the command names ${FILE}, but ${cause}; the program fails to start, or runs without that file`,
        fix: fix + DELETE_POD,
      },
    ]);
  });

  test.each([
    ['/data/app.yaml', [{ name: 'data', mountPath: '/data' }]],
    ['/run/secrets/app.yaml', []],
  ])('advises mounting only the file %s, because its directory is in use', (file, volumeMounts) => {
    expect(found({ args: [file], volumeMounts }).map(({ fix }) => fix)).toEqual([
      `mount volume "config" with mountPath: ${file} and subPath: app.yaml` + DELETE_POD,
    ]);
  });

  test('knows all files of a projected volume that also has a service account token', () => {
    const [{ message }] = found({ ...ARGS, ...at('/etc/app') }, ({ pod }) => {
      const configMap = { name: 'app', items: [{ key: 'app.yaml', path: 'main.yaml' }] };
      pod.volumes = [
        { name: 'config', projected: { sources: [{ configMap }, { serviceAccountToken: { path: 'token' } }] } },
      ];
    });
    expect(message).toContain('the name main.yaml');
  });

  test('reads the names of the keys of a Secret in a projected volume', () => {
    const [{ message }] = found({ args: ['--key=/tls/tls.key'] }, (s) => {
      const metadata = { name: 'tls', namespace: 'prod' };
      s.objects.push({ apiVersion: 'v1', kind: 'Secret', metadata, stringData: { 'tls.key': 'hunter2' } });
      s.pod.volumes.push({ name: 'tls', projected: { sources: [{ secret: { name: 'tls' } }] } });
    });
    expect(message).toContain('does not mount that file of Secret "tls" from volume "tls"');
  });

  test.each<[string, object, ((s: ValidSet) => void)?]>([
    ['the script copies the file there', { ...shell(`cp /config/app.yaml /etc/app/; app ${FILE}`), ...at('/config') }],
    ['the script writes the file', shell(`echo a > ${FILE}; app ${FILE}`)],
    ['the script tests for the file', shell(`[ -f ${FILE} ] && exec app ${FILE}; exec app`)],
    ['the script handles the failure', shell(`cat ${FILE} || true; app`)],
    ['the entry point of a Bitnami image copies the file', { ...ARGS, ...at('/opt/bitnami/app/mounted-etc') }],
    ['a directory has the name of a key', { args: ['--dir=/password'], ...at('/password') }],
    ['the path is that of a URL', { env: [{ name: 'SPEC_URL', value: '/api/app.yaml' }], ...at('/config') }],
    ['the file is optional for Spring', { args: [`--spring.config.import=optional:file:${FILE}`] }],
    [
      'the object is a placeholder with empty keys',
      { ...ARGS, ...at('/etc/app') },
      (s) => (s.objects.at(-1).data = { a: '' }),
    ],
    [
      'a sidecar reads a file of its own image that has the same name',
      at('/etc/app'),
      ({ pod }) => pod.containers.push({ name: 'side', image: 'example.org/side:1', args: ['/opt/side/app.yaml'] }),
    ],
    ['the path is part of an address', { args: ['https://example.org/app.yaml'] }],
    ['the ConfigMap is not in the manifests', { ...ARGS, ...at('/etc/app') }, (s) => s.objects.pop()],
    [
      'the kubelet provides a file of the same name',
      { args: ['/var/run/secrets/kubernetes.io/serviceaccount/ca.crt'] },
      (s) => (s.objects.at(-1).data = { 'ca.crt': '' }),
    ],
    [
      'an init container can put the file on a shared emptyDir',
      { ...ARGS, volumeMounts: [{ name: 'work', mountPath: '/etc/app' }] },
      ({ pod }) => {
        pod.volumes.push({ name: 'work', emptyDir: {} });
        const volumeMounts = [...at('/in').volumeMounts, { name: 'work', mountPath: '/out' }];
        pod.initContainers = [{ name: 'render', image: 'example.org/render:1', volumeMounts }];
      },
    ],
    [
      'a sidecar only shares the variables of the first container',
      { env: [{ name: 'CONFIG', value: FILE }], ...at('/etc/app') },
      ({ pod, container }) => pod.containers.push({ name: 'side', image: 'busybox', env: container.env }),
    ],
  ])('reports nothing if %s', (_, container, change = () => undefined) => {
    expect(found(container, change)).toEqual([]);
  });
});
