// Declarations with files for each pod, and workloads that KEDA scales to zero.
import { ApiObject, Chart, Size } from 'cdk8s';
import { Declaration, declaration } from './servers';
import type { StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import type { Library } from '../released-sources';

const MEMBER_FILE = 'id={ordinal+1}\nname={name}\nhost={fqdn}\n';

/** A workload with an init container, a server and a helper beside it. */
function workloadOf(lib: Library, chart: Chart, props: StatefulWorkloadProps): StatefulWorkload {
  const workload = new lib.StatefulWorkload(chart, 'ledger', { runAs: 1000, ...props });
  workload.addInitContainer({ name: 'prepare', image: 'example.com/ledger:4.2', command: ['ledger', 'prepare'] });
  const server = workload.addContainer({ image: 'example.com/ledger:4.2', ports: [{ name: 'api', number: 7000 }] });
  workload.addContainer({ name: 'helper', image: 'example.com/helper:1.0' });
  workload.claim('data', { storage: Size.gibibytes(5) }).mount(server, '/data');
  return workload;
}

/** The ways to call `addPodFile()`. */
const FILES: Readonly<Record<string, (workload: StatefulWorkload) => void>> = {
  'one file': (workload) => workload.addPodFile('/etc/member.conf', MEMBER_FILE, { literals: [] }),
  'an override': (workload) =>
    workload.addPodFile('/etc/member.conf', MEMBER_FILE, {
      overrides: [{ ordinal: 1, template: `${MEMBER_FILE}seed=true\n` }],
      literals: [],
    }),
  'two files with one name, for different containers': (workload) => {
    workload.addPodFile('/etc/ledger/member.conf', MEMBER_FILE, { containers: [workload.containers[0]], literals: [] });
    workload.addPodFile('/etc/helper/member.conf', 'pod={name}\n', {
      containers: [workload.containers[1]],
      literals: [],
    });
  },
  'literals and the braces of JSON': (workload) =>
    workload.addPodFile('/etc/member.json', '{"host": "{fqdn}", "path": "/{id}"}\n', { literals: ['{id}'] }),
  'an unknown word in braces': (workload) =>
    workload.addPodFile('/etc/macros.conf', '{layer}/{name}\n', { literals: [] }),
  'a list of peers': (workload) => workload.addPodFile('/etc/peers', `{fqdn}\n${workload.peers('{fqdn}:7000')}\n`),
};

function scaledToZero(lib: Library, chart: Chart): StatefulWorkload {
  const workload = workloadOf(lib, chart, {
    autoscale: { min: 0, max: 5 },
    disruption: lib.Disruption.allowOutage('the work can wait'),
  });
  new ApiObject(chart, 'Scaler', {
    apiVersion: 'keda.sh/v1alpha1',
    kind: 'ScaledObject',
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: workload.name },
      minReplicaCount: 0,
      maxReplicaCount: 5,
      triggers: [{ type: 'cron', metadata: { start: '0 7 * * *', end: '0 19 * * *', desiredReplicas: '5' } }],
    },
  });
  return workload;
}

export function podFileDeclarations(lib: Library): Declaration[] {
  const variants: Record<string, StatefulWorkloadProps> = {
    'the defaults': { replicas: 3 },
    'a start ordinal': { replicas: 3, ordinalsStart: 1 },
  };
  const withFiles = Object.entries(variants).flatMap(([variant, props]) =>
    Object.entries(FILES).map(([files, add]) =>
      declaration(`addPodFile() with ${files}, ${variant}`, (chart) => add(workloadOf(lib, chart, props))),
    ),
  );
  return [
    ...withFiles,
    declaration('a workload that scales to zero', (chart) => scaledToZero(lib, chart)),
    declaration('a workload that scales to zero, with a file for each pod', (chart) =>
      scaledToZero(lib, chart).addPodFile('/etc/member.conf', MEMBER_FILE, { literals: [] }),
    ),
    declaration('a server class with a file for each pod', (chart) => {
      const cache = new lib.Memcached(chart, 'cache', { version: '1.6.39' });
      cache.workload.addPodFile('/etc/member.conf', MEMBER_FILE, { literals: [] });
    }),
  ];
}
