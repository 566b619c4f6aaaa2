import { type Chart, Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { StatefulWorkload } from '../../src';
import { chart, db, mistakes, yaml } from '../support';

type PlusProp = keyof kplus.StatefulSetProps | keyof kplus.DeploymentProps;
type Row = { readonly value: (scope: Chart) => unknown } & ({ readonly renders: string } | { readonly fix: string });

/** The type makes sure that no prop is missing. The last four are those of later lines of cdk8s-plus. */
const PROPS: Record<PlusProp, Row> & Record<string, Row> = {
  automountServiceAccountToken: { value: () => true, renders: 'automountServiceAccountToken: true' },
  containers: { value: () => [{ name: 'log', image: 'example/log:1' }], renders: 'example/log:1' },
  dns: { value: () => ({ searches: ['example.com'] }), renders: '- example.com' },
  dockerRegistryAuth: { value: (scope) => kplus.Secret.fromSecretName(scope, 's', 'pull'), renders: 'name: pull' },
  hostAliases: { value: () => [{ ip: '192.0.2.1', hostnames: ['old'] }], renders: 'ip: 192.0.2.1' },
  hostNetwork: { value: () => true, renders: 'hostNetwork: true' },
  initContainers: { value: () => [{ image: 'example/init:1' }], renders: 'example/init:1' },
  isolate: { value: () => true, renders: 'kind: NetworkPolicy' },
  metadata: { value: () => ({ finalizers: ['example.com/keep'] }), renders: '- example.com/keep' },
  minReady: { value: () => Duration.seconds(7), renders: 'minReadySeconds: 7' },
  podManagementPolicy: { value: () => kplus.PodManagementPolicy.PARALLEL, renders: 'podManagementPolicy: Parallel' },
  podMetadata: { value: () => ({ labels: { team: 'shop' } }), renders: 'team: shop' },
  replicas: { value: () => 5, renders: 'replicas: 5' },
  restartPolicy: { value: () => kplus.RestartPolicy.ALWAYS, renders: 'restartPolicy: Always' },
  securityContext: { value: () => ({ fsGroup: 77 }), renders: 'fsGroup: 77' },
  serviceAccount: {
    value: (scope) => kplus.ServiceAccount.fromServiceAccountName(scope, 'a', 'own'),
    renders: 'serviceAccountName: own',
  },
  terminationGracePeriod: { value: () => Duration.seconds(77), renders: 'terminationGracePeriodSeconds: 77' },
  volumes: { value: (scope) => [kplus.Volume.fromEmptyDir(scope, 'v', 'scratch')], renders: 'name: scratch' },
  progressDeadline: { value: () => Duration.minutes(5), fix: 'leave it out' },
  select: { value: () => false, fix: 'write selector' },
  service: { value: () => new kplus.Service(chart(), 'own'), fix: 'headlessService: { name, create: false }' },
  spread: { value: () => true, fix: 'call scheduling.spread() to require different nodes' },
  strategy: { value: () => kplus.StatefulSetUpdateStrategy.onDelete(), fix: 'UpdatePolicy.onDelete()' },
  enableServiceLinks: { value: () => true, renders: 'enableServiceLinks: true' },
  revisionHistoryLimit: { value: () => 7, renders: 'revisionHistoryLimit: 7' },
  shareProcessNamespace: { value: () => true, renders: 'shareProcessNamespace: true' },
  volumeClaimTemplates: { value: () => [{ name: 'logs' }], fix: 'call claim()' },
};

function declared(prop: string) {
  const scope = chart();
  return db({ [prop]: PROPS[prop].value(scope) }, scope);
}

const rows = Object.entries(PROPS);

test.each(rows.flatMap(([prop, row]) => ('renders' in row ? [[prop, row.renders]] : [])))(
  'the prop %s of cdk8s-plus renders "%s"',
  (prop, text) => {
    expect(yaml(db().chart)).not.toContain(text);
    expect(yaml(declared(prop).chart)).toContain(text);
  },
);

test.each(rows.flatMap(([prop, row]) => ('fix' in row ? [[prop, row.fix]] : [])))(
  'the prop %s of cdk8s-plus gets a message with "%s"',
  (prop, fix) => {
    const severity = ['spread', 'strategy', 'volumeClaimTemplates'].includes(prop) ? 'error' : 'warning';
    expect(mistakes(declared(prop).workload)).toMatchObject([
      { path: prop, severity, fix: expect.stringContaining(fix) },
    ]);
  },
);

test('an ignored prop changes no manifest', () => {
  expect(yaml(declared('progressDeadline').chart)).toBe(yaml(db().chart));
});

test.each<[string, (workload: StatefulWorkload) => void]>([
  ['finalizers', ({ podMetadata }) => podMetadata.addFinalizers('example.com/keep')],
  [
    'ownerReferences',
    ({ podMetadata }) => podMetadata.addOwnerReference({ apiVersion: 'v1', kind: 'Pod', name: 'a', uid: '1' }),
  ],
  ['generateName', ({ podMetadata }) => podMetadata.add('generateName', 'db-')],
])('a call that sets %s in podMetadata gets a warning, and changes no manifest', (field, call) => {
  const { workload, chart: scope } = db();
  call(workload);
  expect(mistakes(workload)).toMatchObject([{ ruleId: 'pod-metadata-ignored', path: `podMetadata.${field}` }]);
  expect(yaml(scope)).toBe(yaml(db().chart));
});
