import { ApiObject, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import {
  Credentials,
  Etcd,
  IdentitySnapshot,
  Members,
  Postgres,
  Redis,
  StatefulWorkloadProps,
  UpdatePolicy,
} from '../../src';
import { chart, db, refusal, mistakes, ruleIds, set } from '../support';

const RECREATE = { updatePolicy: UpdatePolicy.recreate(), kubernetesVersion: '1.38' };

describe('UpdatePolicy.recreate()', () => {
  test.each(['1.38', '1.39'])('renders the strategy without parameters for Kubernetes %s', (kubernetesVersion) => {
    expect(set(db({ ...RECREATE, kubernetesVersion }).chart).spec.updateStrategy).toEqual({ type: 'Recreate' });
  });

  test.each([
    [undefined, 'UpdatePolicy.recreate() needs Kubernetes 1.38 or later, but no version is set'],
    ['1.37', 'type is Recreate, which a StatefulSet can have only from Kubernetes 1.38 on'],
  ])('fails the synth for the version %s', (kubernetesVersion, message) => {
    const { chart: scope, workload } = db({ ...RECREATE, kubernetesVersion });
    expect(refusal(scope)).toContain(message);
    expect(ruleIds(workload)).toEqual(['update-strategy-valid']);
  });

  test('gets a warning for a quorum', () => {
    const { workload } = db({ ...RECREATE, members: Members.quorum({ bootstrapTogether: true }) });
    expect([ruleIds(workload), ruleIds(workload, 'warning')]).toEqual([[], ['recreate-drops-quorum']]);
  });
});

describe('the snapshots of a StatefulSet with Recreate', () => {
  const linesOf = ({ text }: IdentitySnapshot) =>
    text
      .split('\n')
      .filter((line) => /^ +(policy|update) /.test(line))
      .map((line) => line.trim().replace(/ +/, ': '));

  test.each<[StatefulWorkloadProps, string, string]>([
    [
      { podManagementPolicy: kplus.PodManagementPolicy.ORDERED_READY },
      'OrderedReady, Recreate',
      'all stop at once; when the last is gone, start 0, then 1, then 2, each when the one before is ready',
    ],
    [
      { podManagementPolicy: kplus.PodManagementPolicy.PARALLEL, ordinalsStart: 5 },
      'Parallel, Recreate',
      'all stop at once; when the last is gone, start 5 6 7, all at once',
    ],
    [{ replicas: 1 }, 'OrderedReady, Recreate', '0'],
  ])('give the true order for %j', (props, policy, update) => {
    const scope = db({ ...RECREATE, ...props }).chart;
    expect(linesOf(IdentitySnapshot.complete(scope))).toEqual([`policy: ${policy}`, `update: ${update}`]);
  });
});

describe('a server class with UpdatePolicy.recreate()', () => {
  const common = { storage: Size.gibibytes(1), credentials: Credentials.fromSecretName('login'), workload: RECREATE };
  const SERVERS: Record<string, (scope: ReturnType<typeof chart>, replicas: number) => unknown> = {
    etcd: (scope, replicas) =>
      new Etcd(scope, 'db', { ...common, version: '3.6.5', replicas }).workload.addNetworkPolicy(),
    Postgres: (scope, replicas) => new Postgres(scope, 'db', { ...common, version: '17.10', replicas }),
    Redis: (scope, replicas) => new Redis(scope, 'db', { ...common, version: '8.2.1', replicas }),
    Sentinel: (scope, replicas) => new Redis(scope, 'db', { ...common, version: '8.2.1', replicas, sentinel: {} }),
  };
  const declared = (server: string, replicas: number) => {
    const scope = chart();
    SERVERS[server](scope, replicas);
    return scope;
  };

  test.each(['etcd', 'Sentinel'])('refuses it for three members of %s', (server) => {
    expect(refusal(declared(server, 3))).toContain('UpdatePolicy.recreate() stops all 3 members at once');
  });

  test.each([
    ['etcd', 1],
    ['Postgres', 1],
    ['Postgres', 3],
    ['Redis', 3],
  ])('renders it for %s with %i members', (server, replicas) => {
    expect(set(declared(server, replicas)).spec.updateStrategy).toEqual({ type: 'Recreate' });
  });
});

describe('a synth with a JSON patch', () => {
  function patched(props: StatefulWorkloadProps, path: string, value: unknown) {
    const declared = db(props);
    ApiObject.of(declared.workload.statefulSet).addJsonPatch(JsonPatch.add(path, value));
    return declared;
  }
  const POD = '/spec/template/spec';
  const acknowledge = { 'update-strategy-valid': 'our cluster runs 1.38' };

  test.each<[string, StatefulWorkloadProps, string, unknown, string[]]>([
    [
      'a value that only 1.38 rejects',
      { kubernetesVersion: '1.38' },
      `${POD}/containers/0/lifecycle`,
      { stopSignal: 'SIGINT' },
      ['error pod-os-valid'],
    ],
    [
      'an acknowledged Recreate',
      { kubernetesVersion: '1.38', acknowledge },
      '/spec/updateStrategy',
      { type: 'Recreate' },
      [],
    ],
    [
      'an acknowledged rejection',
      { kubernetesVersion: '1.38', acknowledge },
      '/spec/updateStrategy',
      { type: 'Rolling' },
      ['error update-strategy-valid', 'error acknowledgement'],
    ],
    [
      'no version, and a value that is rejected from 1.36 on',
      {},
      `${POD}/hostAliases`,
      [{ ip: '010.0.0.1', hostnames: ['old'] }],
      ['warning field-values'],
    ],
  ])('gives the severities of check for %s', (_, props, path, value, expected) => {
    const { workload } = patched(props, path, value);
    expect(mistakes(workload).map(({ severity, ruleId }) => `${severity} ${ruleId}`)).toEqual(expected);
  });
});
