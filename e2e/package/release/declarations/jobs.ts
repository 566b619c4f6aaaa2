// Declarations with setup Jobs, groups of clients, and a Service for some of the pods.
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Declaration, declaration } from './servers';
import type { StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import type { Library } from '../released-sources';

const SETUP = { command: ['ledger', 'setup'] };

function workloadOf(lib: Library, chart: Chart, props: StatefulWorkloadProps): StatefulWorkload {
  const workload = new lib.StatefulWorkload(chart, 'ledger', { replicas: 3, runAs: 1000, ...props });
  const server = workload.addContainer({
    image: 'example.com/ledger:4.2',
    ports: [
      { name: 'api', number: 7000 },
      { name: 'admin', number: 7001 },
    ],
  });
  workload.claim('data', { storage: Size.gibibytes(5) }).mount(server, '/data');
  return workload;
}

/** The ways to call `addJob()`. */
const JOBS: Readonly<Record<string, (workload: StatefulWorkload, chart: Chart) => unknown>> = {
  'a command that names the members': (workload) =>
    workload.addJob('setup', { command: ['ledger', 'setup', workload.fqdn(0), workload.peers('{fqdn}:7000')] }),
  'a script and a password': (workload, chart) => {
    const script = new kplus.ConfigMap(chart, 'Users', { data: { 'users.sh': 'ledger add-user shop\n' } });
    const secret = kplus.Secret.fromSecretName(chart, 'Admin', 'admin');
    workload.addJob('users', {
      command: ['sh', '/setup/users.sh'],
      envVariables: { PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }) },
      volumeMounts: [{ path: '/setup', volume: kplus.Volume.fromConfigMap(chart, 'UsersVolume', script) }],
      deadline: Duration.hours(1),
    });
  },
  'earlier commands, another image and a ServiceAccount': (workload, chart) =>
    workload.addJob('setup', {
      image: 'example.com/ledger-tools:1.0',
      args: ['register'],
      initContainers: [SETUP],
      resources: { memory: { request: Size.mebibytes(200) } },
      serviceAccount: new kplus.ServiceAccount(chart, 'Account', { metadata: { name: 'ledger-setup' } }),
      podLabels: { 'example.com/role': 'setup' },
      podAnnotations: { 'example.com/note': 'runs once' },
    }),
  'groups of clients and a Service for the leader': (workload, chart) => {
    const clients = [kplus.Pods.select(chart, 'Operators', { labels: { app: 'operator' } })];
    workload.addJob('setup', SETUP);
    workload.addClientService({ podLabels: { role: 'leader' } });
    workload.addNetworkPolicy({ clientGroups: [{ clients, ports: ['admin'] }], restrictEgress: true });
  },
};

export function jobDeclarations(lib: Library): Declaration[] {
  const variants: Record<string, StatefulWorkloadProps> = {
    'the defaults': {},
    'a sync wave and no service mesh': {
      metadata: { annotations: { 'argocd.argoproj.io/sync-wave': '3' } },
      podMetadata: { annotations: { 'linkerd.io/inject': 'disabled' } },
    },
  };
  const withJobs = Object.entries(variants).flatMap(([variant, props]) =>
    Object.entries(JOBS).map(([job, add]) =>
      declaration(`addJob() with ${job}, ${variant}`, (chart) => add(workloadOf(lib, chart, props), chart)),
    ),
  );
  return [
    ...withJobs,
    declaration('addJob() with platform defaults', (chart) => {
      lib.PlatformDefaults.of(chart).add({ podLabels: { 'example.com/team': 'shop' }, readOnlyRootFilesystem: true });
      workloadOf(lib, chart, {}).addJob('setup', SETUP);
    }),
    declaration('a server class with a Job', (chart) => {
      const cache = new lib.Memcached(chart, 'cache', { version: '1.6.39' });
      cache.workload.addJob('warm', { command: ['sh', '-c', 'true'] });
    }),
  ];
}
