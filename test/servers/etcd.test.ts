import { spawnSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { scriptOutsidePod } from './script-text';
import { storedWorkload } from './software-0.14.0';
import { rendered, variablesOf, withOpenPeerPort } from './support';
import {
  Credentials,
  Disruption,
  Etcd,
  EtcdProps,
  ManifestChecker,
  ManifestDiff,
  Metrics,
  RestoreSource,
  Tls,
} from '../../src';
import { compare } from '../../src/diff/pipeline/compare';
import { testOnLinux } from '../on-linux';

const USUAL = {
  version: '3.6.16',
  storage: Size.gibibytes(10),
  credentials: Credentials.fromSecretName('etcd-password'),
};
const etcd = (props: Partial<EtcdProps> = {}) =>
  rendered((chart) => withOpenPeerPort(new Etcd(chart, 'etcd', { ...USUAL, ...props })));
const EVERYTHING = {
  tls: Tls.fromIssuer('ca'),
  metrics: Metrics.podMonitor(),
  backup: { schedule: Cron.daily(), storage: Size.gibibytes(20) },
  restoreFrom: RestoreSource.fromClaim('etcd-backup'),
};
const hazards = (old: { yaml: string }, now: { yaml: string }) =>
  new ManifestDiff()
    .compareYaml(old.yaml, now.yaml)
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')
    .map(({ message }) => message);
const commands = (old: { objects: any[] }, now: { objects: any[] }) =>
  compare(old.objects, now.objects, { minor: 34, fileOf: () => 'new.yaml' })
    .procedures.flatMap(({ steps }) => steps.map(({ command }) => command))
    .join('\n');

test.each<[string, Partial<EtcdProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['five members', { ...EVERYTHING, replicas: 5 }],
  ['ordinals from 5', { workload: { ordinalsStart: 5 } }],
  [
    'one member without a password',
    { replicas: 1, disruption: Disruption.allowOutage('a test'), credentials: Credentials.none('a test') },
  ],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for etcd with %s', (_, props) => {
  const { server, yaml } = etcd({ ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([{}, EVERYTHING])(
  'the etcd pod template matches its snapshot with default props and with TLS, metrics, backups and a restore, since a change would restart every pod (case %#)',
  (props) => {
    expect(etcd(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

test('check recognises etcd behind its start script, and reports a PVC that is mounted outside the data directory', () => {
  const moved = etcd().yaml.replace('mountPath: /var/lib/etcd', 'mountPath: /elsewhere');
  expect(new ManifestChecker().checkYaml(moved).map(({ ruleId }) => ruleId)).toContain('data-off-claim');
});

test('a client of etcd gets the environment variables that etcdctl reads', () => {
  const clientOf = (props: Partial<EtcdProps>) =>
    variablesOf(
      rendered((chart) => {
        withOpenPeerPort(new Etcd(chart, 'etcd', { ...USUAL, ...props })).connect(
          new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
        );
      }).object('Deployment').spec.template.spec.containers[0],
    );
  expect(clientOf({ tls: EVERYTHING.tls })).toEqual({
    ETCDCTL_ENDPOINTS: 'https://etcd-client:2379',
    ETCDCTL_USER: 'root',
    ETCDCTL_PASSWORD: 'etcd-password/password',
    ETCDCTL_CACERT: '/etc/etcd-ca/ca.crt',
  });
  expect(clientOf({ credentials: Credentials.none('a test') })).toEqual({
    ETCDCTL_ENDPOINTS: 'http://etcd-client:2379',
  });
});

test("etcd's TLS certificate has a wildcard name that covers future members, and the Service name that peers verify", () => {
  expect(etcd(EVERYTHING).object('Certificate').spec.dnsNames).toEqual(
    expect.arrayContaining(['*.etcd.prod.svc.cluster.local', 'etcd.prod.svc.cluster.local']),
  );
});

test('the registry prop applies to both the etcd image and the BusyBox init container', () => {
  const { pod } = etcd({ registry: 'example.com/hub' });
  expect([pod.initContainers[0].image, pod.containers[0].image]).toEqual([
    'example.com/hub/library/busybox:1.37.0-musl',
    'example.com/hub/etcd-development/etcd:v3.6.16',
  ]);
});

test('settings replace the default flags, and $(...) in a value is escaped so that the kubelet does not expand it', () => {
  const settings = { 'auto-compaction-mode': 'revision', 'auto-compaction-retention': '1000', 'cors': '$(POD_NAME)' };
  expect(etcd({ settings }).pod.containers[0].args.slice(-3)).toEqual([
    '--auto-compaction-retention=1000',
    '--auto-compaction-mode=revision',
    '--cors=$$(POD_NAME)',
  ]);
});

test('auto-compaction-mode: revision is refused without a number of revisions to retain', () => {
  expect(() => etcd({ settings: { 'auto-compaction-mode': 'revision' } })).toThrow('never compact');
});

test.each([
  'data-dir',
  'wal-dir',
  'name',
  'initial-cluster',
  'initial-cluster-state',
  'initial-advertise-peer-urls',
  'discovery-srv',
  'force-new-cluster',
  'listen-client-urls',
  'advertise-client-urls',
  'cert-file',
  'client-cert-auth',
  'peer-trusted-ca-file',
  'peer-cert-allowed-cn',
  'peer-skip-client-san-verification',
  'unsafe-no-fsync',
  'config-file',
])('Etcd refuses the setting %s', (name) => {
  expect(() => etcd({ settings: { [name]: 'x' } })).toThrow(`${name} cannot be set here`);
});

test.each([
  ['3.5.21', 'cannot run etcd 3.5.21'],
  ['3.6', 'not a full etcd version'],
  ['v3.6.16', "write '3.6.16'"],
])('Etcd refuses the version %s', (version, message) => {
  expect(() => etcd({ version })).toThrow(message);
});

describe('diff', () => {
  const [three, five] = [etcd(EVERYTHING), etcd({ ...EVERYTHING, replicas: 5 })];

  test('scaling up restarts no pod, and is reported as a hazard with the commands that add each member', () => {
    expect(five.pod).toEqual(three.pod);
    expect(hazards(three, five)).toEqual([expect.stringContaining('etcdctl member add')]);
    expect(commands(three, five)).toMatch(
      /member add etcd-3 --learner --peer-urls=https:\/\/etcd-3\.etcd\.prod\.svc\.cluster\.local:2380[^]*member promote[^]*member add etcd-4/,
    );
  });

  test('the steps for scaling down remove each member from etcd before they remove its pod', () => {
    expect(commands(five, three)).toMatch(/member remove[^]*--replicas=4[^]*member remove[^]*--replicas=3/);
  });

  test('a patch release of etcd is no hazard, but skipping a minor version is', () => {
    expect(hazards(etcd(), etcd({ version: '3.6.17' }))).toEqual([]);
    expect(hazards(etcd(), etcd({ image: 'example.com/etcd-development/etcd:v3.8.0' }))).toEqual([
      expect.stringContaining('skips a minor version'),
    ]);
  });

  test('changing the volume size, or enabling TLS on a running cluster, is reported as a hazard or as rejected', () => {
    expect(hazards(etcd(), etcd({ storage: Size.gibibytes(20) }))).toHaveLength(1);
    expect(hazards(etcd(), etcd({ tls: EVERYTHING.tls }))).toEqual([
      expect.stringMatching(/stored the old addresses.*restore a backup/),
    ]);
  });

  test('adding a password is no hazard, but removing it is', () => {
    const open = etcd({ credentials: Credentials.none('a test') });
    expect(hazards(open, etcd())).toEqual([]);
    expect(hazards(etcd(), open)).toEqual([expect.stringContaining('still requires the password')]);
  });

  test('replacing the StatefulSet of the former software prop by the class Etcd is no hazard', () => {
    const old = storedWorkload('etcd');
    expect(hazards(old, etcd({ credentials: Credentials.none('a test') }))).toEqual([]);
  });
});

test("etcd's liveness probe excludes the serializable_read check, which a defragmentation would block", () => {
  const { livenessProbe, readinessProbe } = etcd().pod.containers[0];
  expect([livenessProbe.httpGet.path, readinessProbe.httpGet.path]).toEqual([
    '/livez?exclude=serializable_read',
    '/readyz',
  ]);
});

testOnLinux(
  "etcd's scripts flush a file with fsync if it is available, because sync may wait for all file systems of the node",
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'etcd-'));
    const program = `${scriptOutsidePod('etcd/lib.sh')}
    sync() { echo "sync $*"; }
    write ./old text
    fsync() { echo "fsync $*"; }
    write ./new text`;
    const { stdout } = spawnSync('sh', ['-c', program], { cwd: folder, encoding: 'utf8' });
    rmSync(folder, { recursive: true });
    expect(stdout).toBe('sync ./old.new\nsync .\nfsync ./new.new\nfsync .\n');
  },
);
