import { imageCapabilities } from '../../../src/rules/pod/rights/image-capabilities';
import { imageUserSupported } from '../../../src/rules/pod/rights/image-user-supported';
import { initCommandPermitted } from '../../../src/rules/pod/rights/init-command-permitted';
import { lowPortPermitted } from '../../../src/rules/pod/rights/low-port-permitted';
import type { Rule } from '../../../src/rules/rule';
import { DELETE_POD, afterChange } from '../harness';

const SEVEN = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'KILL', 'NET_BIND_SERVICE', 'SETGID', 'SETUID'];

interface Setup {
  /** Fields of the container. It drops all capabilities unless they say otherwise. */
  readonly container?: object;
  readonly user?: number;
  readonly add?: string[];
  readonly claimAt?: string;
  readonly emptyDirs?: string[];
  readonly variables?: string[];
  readonly pod?: object;
  readonly level?: string;
}

function found(rule: Rule, image: string, setup: Setup = {}) {
  const { user, add, claimAt = '/data', emptyDirs = [], variables = [], level } = setup;
  return afterChange(rule, ({ pod, objects }) => {
    const others = emptyDirs.map((mountPath, i) => ({ name: `empty-${i}`, mountPath }));
    const container = {
      name: 'main',
      image,
      env: variables.map((name) => ({ name, value: 'true' })),
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'], add } },
      volumeMounts: [{ name: 'data', mountPath: claimAt }, ...others],
      ...setup.container,
    };
    const volumes = others.map(({ name }) => ({ name, emptyDir: {} }));
    Object.assign(pod, { securityContext: { runAsUser: user }, containers: [container], volumes }, setup.pod);
    const labels = { 'pod-security.kubernetes.io/enforce': level };
    if (level) objects.push({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod', labels } });
  });
}

const severities = (...args: Parameters<typeof found>) => found(...args).map(({ severity }) => severity);

describe('image-capabilities', () => {
  test.each([
    'postgres:17',
    'mysql:8.4',
    'mariadb:11.8',
    'mongo:8.0',
    'redis:7.4',
    'valkey/valkey:9.0',
    'cassandra:5.0',
    'rabbitmq:4.2',
    'zookeeper:3.9',
    'influxdb:2.7',
    'neo4j:5.26',
    'clickhouse:25.8',
    'clickhouse/clickhouse-keeper:25.8',
    'couchdb:3.5',
    'hashicorp/consul:1.21',
    'hashicorp/vault:1.20',
    'nginx:1.29',
    'registry.k8s.io/nginx-slim:0.24',
    'caddy:2.11',
    'gitea/gitea:1.24',
    'eclipse-mosquitto:2.0',
    'pihole/pihole:2025.08.0',
    'linuxserver/sonarr:4.0.15',
    'dpage/pgadmin4:8.9',
    'itzg/minecraft-server:java21',
  ])('%s gets a warning without capabilities, and none with those of the fix or of the runtime', (image) => {
    const [{ severity, fix }] = found(imageCapabilities, image);
    expect(severity).toBe('warning');
    expect(found(imageCapabilities, image, { add: /\[(.*)\]/.exec(fix)![1].split(', ') })).toEqual([]);
    expect(found(imageCapabilities, image, { container: { securityContext: {} } })).toEqual([]);
  });

  test('the fix keeps the user and the capabilities that the container adds already', () => {
    expect(found(imageCapabilities, 'redis:7.4', { user: 0, add: ['IPC_LOCK'] })).toMatchObject([
      {
        message:
          'container "main" lacks CHOWN, which image "redis:7.4" needs because its entry point changes the owner of a new volume; the server does not start',
        fix:
          "write capabilities.add: [CHOWN, DAC_OVERRIDE, FOWNER, IPC_LOCK, KILL, NET_BIND_SERVICE, SETGID, SETUID] in the container's securityContext" +
          DELETE_POD,
      },
    ]);
  });

  test('the fix also undoes the drop of a single capability', () => {
    const container = { securityContext: { capabilities: { drop: ['NET_RAW', 'setuid'] } } };
    expect(found(imageCapabilities, 'mysql:8.4', { container })[0].fix).toBe(
      "write capabilities.add: [SETUID] in the container's securityContext, and remove SETUID from capabilities.drop" +
        DELETE_POD,
    );
  });

  test.each<[string, string, Setup]>([
    ['Postgres could start only once', 'postgres:17', { add: ['CHOWN', 'SETGID', 'SETUID'] }],
    ['the arguments are options of the server', 'postgres:17', { container: { args: ['-c', 'fsync=on'] } }],
    ['the command names the entry point', 'mysql:8.4', { container: { command: ['docker-entrypoint.sh', 'mysqld'] } }],
    ['nginx is started without its entry point', 'nginx', { container: { command: ['nginx', '-g', 'daemon off;'] } }],
    ['nginx has only its sites mounted', 'nginx', { emptyDirs: ['/etc/nginx/conf.d'] }],
    ['Caddy runs as another user', 'caddy:2', { user: 1000, container: { command: ['/usr/bin/caddy', 'run'] } }],
    ['WordPress fills a new volume', 'wordpress:6.8', { claimAt: '/var/www/html' }],
    ['the runtime does not give the file capability', 'hashicorp/vault:2.0.1', { container: { securityContext: {} } }],
  ])('there is a warning if %s', (_, image, setup) => {
    expect(severities(imageCapabilities, image, setup)).toEqual(['warning']);
  });

  const chown = { name: 'owner', image: 'busybox', volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  test.each<[string, string, Setup]>([
    ['the container does not run as root', 'postgres:17', { user: 999 }],
    ['the kubelet refuses root anyway', 'postgres:17', { pod: { securityContext: { runAsNonRoot: true } } }],
    ['the command bypasses the entry point', 'redis:7.4', { container: { command: ['redis-server'] } }],
    [
      'the entry point does not recognize the path',
      'redis:7.4',
      { container: { args: ['/usr/local/bin/redis-server'] } },
    ],
    ['the container runs a client', 'postgres:17', { container: { args: ['pg_isready'] } }],
    ['a script prepares the start', 'nginx', { container: { command: ['sh', '-c', '/prepare; exec nginx'] } }],
    ['a mount replaces the entry point', 'mysql:8.4', { emptyDirs: ['/usr/local/bin/docker-entrypoint.sh'] }],
    ['the configuration is mounted', 'nginx', { emptyDirs: ['/etc/nginx'] }],
    ['a variable skips the step', 'clickhouse:25.8', { variables: ['CLICKHOUSE_RUN_AS_ROOT'] }],
    [
      'an unknown Secret may skip the step',
      'clickhouse:25.8',
      { container: { envFrom: [{ secretRef: { name: 'a' } }] } },
    ],
    [
      'an init container may change the owner',
      'redis:7.4',
      { add: ['SETGID', 'SETUID'], pod: { initContainers: [chown] } },
    ],
    ['another capability does the same', 'postgres:17', { add: ['CHOWN', 'SETGID', 'SETUID', 'DAC_READ_SEARCH'] }],
    ['the capabilities have a prefix', 'postgres:17', { add: SEVEN.map((name) => `CAP_${name}`) }],
    ['the entry point copes without them', 'redis:8.2', {}],
    ['the version has no file capability', 'caddy:2.6.2', {}],
    ['a digest hides the version', `caddy@sha256:${'a'.repeat(64)}`, {}],
    ['the image is of another publisher', 'bitnami/postgresql:17', { user: 0 }],
  ])('there is no finding if %s', (_, image, setup) => {
    expect(found(imageCapabilities, image, setup)).toEqual([]);
  });

  test('an image of the same name in another registry gets an info', () => {
    expect(severities(imageCapabilities, 'example.com/nginx:1.29')).toEqual(['info']);
  });
});

describe('image-user-supported', () => {
  test.each<[string, Setup]>([
    ['nginx:1.29', { user: 101 }],
    ['nginx:1.29-alpine', { user: 101, emptyDirs: ['/var/cache/nginx'] }],
    ['httpd:2.4', { user: 33 }],
    ['gitea/gitea:1.24', { user: 1000 }],
    ['lscr.io/linuxserver/radarr:5.0', { user: 911 }],
    ['pihole/pihole:2025.08.0', { user: 1000 }],
    ['hashicorp/vault:1.20', { user: 100, variables: ['SKIP_SETCAP'], claimAt: '/vault/file' }],
    ['hashicorp/vault:1.20', { user: 100, variables: ['SKIP_CHOWN'] }],
    ['hashicorp/consul:1.21', { user: 100 }],
    ['elasticsearch:9.2.0', { user: 0 }],
    ['opensearchproject/opensearch:3.0.0', { user: 0 }],
    ['memcached:1.6', { user: 0 }],
    ['postgres:17', { container: { command: ['postgres'] } }],
    ['nginx:1.29', { user: 101, emptyDirs: ['/var/cache/nginx', '/run/secrets/tls'] }],
  ])('%s gets a warning with %j', (image, setup) => {
    expect(severities(imageUserSupported, image, setup)).toEqual(['warning']);
  });

  test.each<[string, Setup]>([
    ['nginx:1.29', { user: 0 }],
    ['postgres:17', { container: { args: ['postgres'] } }],
    ['postgres:17', { container: { command: ['gosu', 'postgres', 'postgres'] } }],
    ['nginx:1.29', { user: 101, emptyDirs: ['/var/cache/nginx', '/var/run'] }],
    ['nginx:1.29', { user: 101, emptyDirs: ['/etc/nginx/nginx.conf'] }],
    ['nginx:1.29', { user: 101, container: { args: ['nginx', '-c', '/data/nginx.conf'] } }],
    ['nginxinc/nginx-unprivileged:1.29', { user: 101 }],
    ['httpd:2.4', { user: 33, emptyDirs: ['/usr/local/apache2/logs'] }],
    ['gitea/gitea:1.24-rootless', { user: 1000 }],
    ['lscr.io/linuxserver/radarr:5.0', { user: 911, container: { securityContext: {} } }],
    ['hashicorp/vault:1.20', { user: 100, variables: ['SKIP_SETCAP'] }],
    ['hashicorp/vault:1.20', { user: 100, container: { command: ['vault', 'server'] } }],
    ['elasticsearch:7.17.0', { user: 0 }],
    ['elasticsearch:9.2.0', { user: 0, container: { command: ['sysctl', '-a'] } }],
    ['memcached:1.6', { user: 0, container: { args: ['-u', 'memcache'] } }],
  ])('%s gets no finding with %j', (image, setup) => {
    expect(found(imageUserSupported, image, setup)).toEqual([]);
  });

  test('the fix does not offer root in a namespace that forbids it', () => {
    expect(found(imageUserSupported, 'httpd:2.4', { user: 33, level: 'restricted' })[0].fix).toBe(
      'keep the user, and mount an emptyDir at /usr/local/apache2/logs' + DELETE_POD,
    );
  });

  test('the fix for Vault names its variables and its memory lock', () => {
    expect(found(imageUserSupported, 'hashicorp/vault:1.20', { user: 100 })[0].fix).toBe(
      'set the environment variables SKIP_CHOWN: "true" and SKIP_SETCAP: "true", and make sure that the configuration of the server has disable_mlock = true' +
        DELETE_POD,
    );
  });
});

describe('init-command-permitted', () => {
  const DROPPED = { capabilities: { drop: ['ALL'] } };
  const USER = { runAsUser: 1000 };
  const ofScript = (script: string, securityContext: object, level?: string) => {
    const volumeMounts = [{ name: 'data', mountPath: '/data' }];
    const init = { name: 'init', image: 'busybox:1.37', command: ['sh', '-c', script], securityContext, volumeMounts };
    return found(initCommandPermitted, 'example.com/app:1', { pod: { initContainers: [init] }, level });
  };

  test.each<[string, object, string]>([
    ['chown -R 1000:1000 /data', DROPPED, 'warning'],
    ['mkdir -p /data/db && /bin/chown app /data/db', DROPPED, 'warning'],
    ['set -e; chown 1000 /data; echo done', DROPPED, 'warning'],
    ['chown 1000 /data; echo done', DROPPED, 'info'],
    ['chown -R 1000 /data/', USER, 'warning'],
    ['chown 999 /data/db', { ...USER, capabilities: { add: ['CHOWN'] } }, 'warning'],
    ['chmod -R 770 /data', USER, 'warning'],
    ['sysctl -w vm.max_map_count=262144', {}, 'warning'],
    ['sysctl -w vm.max_map_count=262144', { ...USER, privileged: true }, 'warning'],
    ['echo 1 > /proc/sys/vm/overcommit_memory', {}, 'warning'],
  ])('"%s" with %j gets the severity %s', (script, context, severity) => {
    expect(ofScript(script, context)).toMatchObject([{ severity }]);
  });

  test.each<[string, object]>([
    ['chown -R 1000 /data', {}],
    ['chown -R 1000 /data', { capabilities: { drop: ['ALL'], add: ['CHOWN'] } }],
    ['chown -R 1000 /data || true', DROPPED],
    ['chown 0:0 /data', DROPPED],
    ['chown $OWNER /data', DROPPED],
    ['chown 1000 /data/own-file', USER],
    ['chmod 600 /data/own-file', USER],
    ['chmod 770 /data', DROPPED],
    ['sudo chown 1000 /data', USER],
    ['if [ -O /data ]; then chown 1000 /data; fi', DROPPED],
    ['[ -d /data/old ] && cd /data && chown 1000 old; true', DROPPED],
    ['[ -w /data ] && exit; chown 1000 /data', DROPPED],
    ['sysctl -n vm.max_map_count', USER],
    ['sysctl -w vm.max_map_count=262144', { privileged: true }],
  ])('"%s" with %j gets no finding', (script, context) => {
    expect(ofScript(script, context)).toEqual([]);
  });

  test("the fix offers the pod's sysctls only for a parameter that belongs to the pod", () => {
    expect(ofScript('sysctl -w vm.max_map_count=262144', {})[0].fix).toMatch(
      /set the parameter on the nodes; if a pod already fails/,
    );
    expect(ofScript('sysctl -w net.core.somaxconn=1024', {})[0].fix).toMatch(/pod's sysctls if your kubelets/);
  });

  test('the fix offers only what the Pod Security level allows', () => {
    expect([
      ofScript('chown 1 /data', USER, 'restricted')[0].fix,
      ofScript('sysctl a=1', {}, 'baseline')[0].fix,
    ]).toEqual([
      'remove the command, if the server only has to write to the volume, which fsGroup allows' + DELETE_POD,
      'remove the command, and set the parameter on the nodes' + DELETE_POD,
    ]);
  });
});

describe('low-port-permitted', () => {
  const withPort = (containerPort: number, setup: Setup, image = 'example.com/app:1') =>
    found(lowPortPermitted, image, { ...setup, container: { ports: [{ containerPort }] } });
  const openFrom = (value: string): Setup => ({
    pod: { securityContext: { runAsUser: 33, sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value }] } },
  });

  test.each<Setup>([{ user: 33 }, { user: 33, add: ['NET_BIND_SERVICE'] }, { user: 0 }, openFrom('443')])(
    'port 80 with %j gets an info that names the sysctl',
    (setup) => {
      const fix = `write sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "0" }] in the pod's securityContext`;
      expect(withPort(80, setup)).toMatchObject([{ severity: 'info', fix }]);
    },
  );

  test('a high port, the sysctl, root with the capability and a file capability each need no finding', () => {
    const add = ['NET_BIND_SERVICE'];
    expect([
      withPort(1024, { user: 33 }),
      withPort(80, openFrom('80')),
      withPort(80, { user: 0, add }),
      withPort(80, { user: 33, add }, 'caddy:2.11'),
    ]).toEqual([[], [], [], []]);
  });

  test('a pod with hostNetwork is not told to set the sysctl', () => {
    expect(withPort(80, { user: 33, pod: { hostNetwork: true } })[0].fix).toBe(
      'use a port from 1024, because hostNetwork allows no network sysctls',
    );
  });
});
