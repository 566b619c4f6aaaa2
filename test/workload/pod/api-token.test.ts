import { ApiObject, Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { PodDefaults, StatefulWorkload, type StatefulWorkloadProps } from '../../../src';

const OF_ACCOUNT = { kind: 'ServiceAccount', name: 'garage', namespace: 'prod' };
const RBAC = 'rbac.authorization.k8s.io';

interface Declared {
  readonly props?: StatefulWorkloadProps;
  readonly container?: kplus.ContainerProps;
  readonly kind?: string;
  readonly subject?: object;
  readonly verb?: string;
}

function tokenWarnings({ props, container, kind = 'RoleBinding', subject = OF_ACCOUNT, verb = 'list' }: Declared = {}) {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'prod' });
  const metadata = { name: 'garage' };
  const serviceAccount = new kplus.ServiceAccount(chart, 'account', { metadata, automountToken: true });
  const rules = [{ apiGroups: [''], resources: ['pods'], verbs: [verb] }];
  new ApiObject(chart, 'role', { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata, rules });
  const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name: 'garage' };
  new ApiObject(chart, 'binding', { apiVersion: `${RBAC}/v1`, kind, metadata, roleRef, subjects: [subject] });
  const workload = new StatefulWorkload(chart, 'garage', { serviceAccount, runAs: 1000, ...props });
  workload.addContainer({ image: 'dxflrs/garage:v2.1.0', portNumber: 3901, ...container });
  return workload.findings.filter(({ ruleId }) => ['token-not-mounted', 'discovery-permitted'].includes(ruleId));
}

describe('pods whose ServiceAccount has a role', () => {
  test.each(['RoleBinding', 'ClusterRoleBinding'])(
    'get a warning that their token is not mounted if a %s grants the role',
    (kind) => {
      expect(tokenWarnings({ kind })).toMatchObject([
        {
          ruleId: 'token-not-mounted',
          severity: 'warning',
          message: expect.stringContaining(`${kind} "garage" gives ServiceAccount "garage" a role, but by default`),
          fix: 'write automountServiceAccountToken: true, or false if these pods do not use the API',
        },
      ]);
    },
  );

  test('get only the more specific warning discovery-permitted if their command calls kubectl', () => {
    const container = { image: 'example.org/db:1', command: ['kubectl', 'get', 'pods'] };
    expect(tokenWarnings({ container }).map(({ ruleId }) => ruleId)).toEqual(['discovery-permitted']);
  });

  test.each<[string, Declared]>([
    ['automountServiceAccountToken is true', { props: { automountServiceAccountToken: true } }],
    ['automountServiceAccountToken is explicitly false', { props: { automountServiceAccountToken: false } }],
    ['PodDefaults.none() is used', { props: { podDefaults: PodDefaults.none() } }],
    ['the warning is acknowledged', { props: { acknowledge: { 'token-not-mounted': 'the role is for a Job' } } }],
    ['the role is bound to another ServiceAccount', { subject: { ...OF_ACCOUNT, name: 'other' } }],
    ['the role is bound to a ServiceAccount in another namespace', { subject: { ...OF_ACCOUNT, namespace: 'stage' } }],
    [
      'the role is bound to the group of all ServiceAccounts',
      { subject: { kind: 'Group', name: 'system:serviceaccounts' } },
    ],
    ['the role only has the verb "use"', { verb: 'use' }],
  ])('get no warning if %s', (_, declared) => {
    expect(tokenWarnings(declared)).toEqual([]);
  });
});
