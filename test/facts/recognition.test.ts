import { Size, Testing } from 'cdk8s';
import { Disruption, StatefulWorkload } from '../../src';
import { Check } from '../../src/check/engine/check';
import { jsonReport } from '../../src/check/reports/json';
import { textReport } from '../../src/check/reports/text';
import { APPLICATIONS } from '../../src/facts/catalogs/applications';
import { startUserOf } from '../../src/facts/catalogs/image-users';
import { PRESUMED, applicationOf, usualNameOf } from '../../src/facts/recognition';
import { DELETE_POD, type ValidSet, validSet } from '../rules/harness';

function check(image: string, change?: (s: ValidSet) => unknown) {
  const s = validSet('db');
  s.container.image = image;
  change?.(s);
  const one = new Check();
  one.addObjects(s.objects);
  return one.run();
}

const found = (rule: string, ...given: Parameters<typeof check>) =>
  check(...given).findings.filter(({ ruleId }) => ruleId === rule);
const severities = (...given: Parameters<typeof found>) => found(...given).map(({ severity }) => severity);
const mountedAt = (mountPath: string) => (s: ValidSet) => (s.container.volumeMounts = [{ name: 'data', mountPath }]);

describe('recognizing images under older names and in mirrors', () => {
  test.each([
    ['vault:1.3.2', 'hashicorp/vault:1.3.2'],
    ['docker.io/library/consul:1.9', 'hashicorp/consul:1.9'],
    ['public.ecr.aws/docker/library/vault:1.13.3', 'hashicorp/vault:1.13.3'],
    ['yandex/clickhouse-server:21.3', 'clickhouse:21.3'],
    ['k8s.gcr.io/etcd:3.4.13-0', 'gcr.io/etcd-development/etcd:3.4.13-0'],
    ['example.com/quay.io/coreos/etcd:v3.5.9', 'gcr.io/etcd-development/etcd:v3.5.9'],
    ['rancher/mirrored-coreos-etcd:v3.5.9', 'gcr.io/etcd-development/etcd:v3.5.9'],
    ['rancher/mirrored-library-redis:7', 'redis:7'],
    ['example.com/elastic/elasticsearch/elasticsearch:8.1.0', 'elasticsearch:8.1.0'],
    ['example.com/dockerhub/postgres:17@sha256:00', 'postgres:17@sha256:00'],
    ['ghcr.io/someone/mirror/postgres:17', 'postgres:17'],
    ['example.com/docker-proxy/rabbitmq:4', 'rabbitmq:4'],
    ['example.com/team/redis:7.2.4-debian-12-r9', 'bitnami/redis:7.2.4-debian-12-r9'],
    ['example.com/docker-virtual/mysql:8.4', 'mysql:8.4'],
    ['arm64v8/mysql:8.4', 'mysql:8.4'],
    ['someone/bitnami-postgresql:16', 'bitnami/postgresql:16'],
  ])('the image %s is recognized as %s', (image, usual) => {
    expect(usualNameOf(image)).toBe(usual);
  });

  test.each([
    'supabase/postgres:15',
    'example.com/team/postgres:17',
    'quay.io/opstree/redis:v7',
    'ghcr.io/someone/postgres:17',
    'example.com/dockerhub/supabase/postgres:15',
    'mirror.example.com/supabase/postgres:15',
    'example.com/chainguard/postgres:17',
    'example.com/strimzi/kafka:0.40.0',
  ])('the image %s is treated as a third-party build whose directories are unknown', (image) => {
    expect(usualNameOf(image)).toBe(image);
    expect(PRESUMED.serverOf(image)!.software.data).toBeUndefined();
  });

  test("a server's settings are checked in another publisher's build of it, but not in an unrelated image", () => {
    const sameName = (s: ValidSet) => (s.container.env = [{ name: 'RABBITMQ_NODENAME', value: 'rabbit@bus' }]);
    expect(severities('member-setting-shared', 'quay.io/someone/rabbitmq:4', sameName)).toEqual(['warning']);
    expect(severities('member-setting-shared', 'quay.io/someone/rabbitmq-client:4', sameName)).toEqual([]);
  });
});

describe('findings about an image that is only presumed to be a known server', () => {
  const sameId = (s: ValidSet) =>
    (s.container.env = [
      { name: 'ETCD_NAME', value: 'db-0' },
      {
        name: 'ETCD_INITIAL_CLUSTER',
        value: 'db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380',
      },
    ]);
  const twoMayGo = (s: ValidSet) => {
    s.container.args = ['agent', '-server', '-bootstrap-expect=3'];
    s.objects.find(({ kind }) => kind === 'PodDisruptionBudget').spec.maxUnavailable = 2;
  };

  test.each([
    ['data-off-claim', 'postgres:17', 'example.com/dockerhub/postgres:17', mountedAt('/var/lib/postgresql')],
    ['data-off-claim', 'clickhouse:25.8', 'yandex/clickhouse-server:21.3', mountedAt('/var/lib')],
    ['member-setting-shared', 'quay.io/coreos/etcd:v3.5.9', 'k8s.gcr.io/etcd:3.5.9', sameId],
  ])(
    'the rule %s gives an error for the official image %s, but only a warning for %s',
    (rule, official, presumed, change) => {
      expect([severities(rule, official, change), severities(rule, presumed, change)]).toEqual([
        ['error'],
        ['warning'],
      ]);
    },
  );

  test('Consul under its older image name gets a warning for a PodDisruptionBudget that endangers its quorum', () => {
    expect(severities('pdb-quorum', 'consul:1.9', twoMayGo)).toEqual(['warning']);
  });

  test('a Postgres data directory on an emptyDir is an error even for an image from a private registry', () => {
    const onEmptyDir = (s: ValidSet) => {
      delete s.set.spec.volumeClaimTemplates;
      s.pod.volumes = [{ name: 'data', emptyDir: {} }];
      mountedAt('/var/lib/postgresql/data')(s);
    };
    expect(severities('data-path-ephemeral', 'example.com/team/postgres:17', onEmptyDir)).toEqual(['error']);
  });

  function workloadWith(image: string, mountPath: string) {
    const chart = Testing.chart();
    const workload = new StatefulWorkload(chart, 'db', { runAs: 999, disruption: Disruption.allowOutage('one pod') });
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(workload.addContainer({ image }), mountPath);
    return { workload, synth: () => Testing.synth(chart) };
  }

  test.each([
    ['example.com/dockerhub/postgres:17', '/var/lib/postgresql'],
    ['yandex/clickhouse-server:21.3', '/var/lib'],
    ['couchdb:3.5', '/opt/couchdb'],
  ])('a synth with %s and a PVC at %s passes with a warning', (image, mountPath) => {
    const { workload, synth } = workloadWith(image, mountPath);
    expect(synth).not.toThrow();
    expect(workload.findings.find(({ ruleId }) => ruleId === 'data-off-claim')?.severity).toBe('warning');
  });

  test('a synth with a misplaced PVC fails if the image is the official one', () => {
    expect(workloadWith('postgres:17', '/var/lib/postgresql').synth).toThrow('data-off-claim');
  });
});

describe('the images of well-known applications', () => {
  test.each(APPLICATIONS)('$title is recognized by each of its image names, also in a mirror', (application) => {
    for (const image of application.images) {
      expect(applicationOf(`${image}:1`)).toEqual({ value: application, original: true });
      expect(applicationOf(`example.com/mirror/${image}:1`)).toEqual({ value: application, original: false });
    }
  });

  test.each([
    ['quay.io/keycloak/keycloak:26.0', 1000],
    ['quay.io/thanos/thanos:v0.31.0', 'root'],
    ['quay.io/thanos/thanos:v0.32.0', 1001],
    ['louislam/uptime-kuma:2', 'root'],
    ['louislam/uptime-kuma:2-rootless', 'node'],
    ['graylog/graylog:3.3', undefined],
    ['graylog/graylog:6.1', 'graylog'],
    ['bitnami/keycloak:24', 1001],
    ['example.com/ledger:1', undefined],
  ])('the image %s is known to start as the user %s', (image, user) => {
    expect(startUserOf(image)).toBe(user);
  });

  test('runAsNonRoot with an image whose user is a name gets a fix with the numeric user id', () => {
    const nonRoot = (s: ValidSet) => (s.pod.securityContext = { runAsNonRoot: true });
    expect(found('run-as-user-known', 'graylog/graylog:6.1', nonRoot)).toMatchObject([
      {
        severity: 'warning',
        fix:
          `write runAsUser: 1100, and for the port below 1024 write sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "0" }] in the pod's securityContext` +
          DELETE_POD,
      },
    ]);
  });

  test('Vaultwarden gets a warning unless its PVC is mounted at /data or at the path in DATA_FOLDER', () => {
    const moved = (s: ValidSet) => {
      mountedAt('/vault')(s);
      s.container.env = [{ name: 'DATA_FOLDER', value: '/vault' }];
    };
    const image = 'vaultwarden/server:1.34.3';
    expect(severities('data-off-claim', image, mountedAt('/vault'))).toEqual(['warning']);
    expect(severities('data-off-claim', image, mountedAt('/data'))).toEqual([]);
    expect(severities('data-off-claim', image, moved)).toEqual([]);
  });

  test.each([
    ['mcr.microsoft.com/mssql/server:2022-latest', '/var/opt/mssql'],
    ['redpandadata/redpanda:v24.1.1', '/var/lib/redpanda/data'],
    ['emqx:5.6.0', '/opt/emqx/data'],
    ['jenkins:2.60.3', '/var/jenkins_home'],
  ])('%s needs its PVC at %s', (image, mountPath) => {
    expect(severities('data-off-claim', image, mountedAt('/data'))).toEqual(['warning']);
    expect(severities('data-off-claim', image, mountedAt(mountPath))).toEqual([]);
  });

  test.each([
    ['couchdb:3.5', '/opt/couchdb/data', ['warning']],
    ['prom/alertmanager:v0.28.0', '/alertmanager', []],
  ])('%s with its data on an emptyDir at %s gets findings with the severities %j', (image, mountPath, expected) => {
    const onEmptyDir = (s: ValidSet) => {
      delete s.set.spec.volumeClaimTemplates;
      s.pod.volumes = [{ name: 'data', emptyDir: {} }];
      mountedAt(mountPath)(s);
    };
    expect(severities('data-path-ephemeral', image, onEmptyDir)).toEqual(expected);
  });
});

describe('the list of unknown images in the summary of check', () => {
  const beside = (images: string[]) => (s: ValidSet) =>
    s.pod.containers.push(...images.map((image, i) => ({ name: `other-${i}`, image })));
  const report = (...given: Parameters<typeof check>) => ({ ...check(...given), version: '0', colours: false });
  const lineAboutUnknown = (...given: Parameters<typeof check>) =>
    /^no facts about \d.*/m.exec(textReport(report(...given)))?.[0];

  test('names each image once, without its digest', () => {
    const others = beside(['example.com/ledger:4.2@sha256:00', 'quay.io/someone/redis:7']);
    expect(JSON.parse(jsonReport(report('example.com/ledger:4.2', others))).summary.unknownImages).toEqual([
      'example.com/ledger:4.2',
      'quay.io/someone/redis:7',
    ]);
    expect(lineAboutUnknown('example.com/ledger:4.2')).toBe(
      'no facts about 1 image, so its user, data directory and settings may be wrong without a finding: example.com/ledger:4.2',
    );
  });

  test('leaves out known servers, helper images such as exporters, and init containers', () => {
    const known = ['vault:1.3.2', 'bitnami/redis:7', 'percona/percona-server:8', 'jboss/keycloak:12.0.4'];
    const helpers = ['busybox:1', 'oliver006/redis_exporter:v1', 'jimmidyson/configmap-reload:v1', 'istio/proxyv2:1'];
    const change = (s: ValidSet) => {
      beside([...known, ...helpers])(s);
      s.pod.initContainers = [{ name: 'prepare', image: 'example.com/prepare:1' }];
    };
    expect(check('postgres:17', change).summary.unknownImages).toEqual([]);
    expect(lineAboutUnknown('postgres:17', change)).toBeUndefined();
  });

  test('is cut off after ten images in the text report', () => {
    const twelve = beside([...'abcdefghijkl'].map((letter) => `${letter}:1`));
    expect(lineAboutUnknown('postgres:17', twelve)).toMatch(
      /12 images.* j:1 and 2 more \(--format json lists all of them\)$/,
    );
  });
});
