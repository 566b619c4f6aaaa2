// Follows each link of the index's table of common tasks, and synthesizes the example that it leads to.
import { Testing } from 'cdk8s';
import { chartWith, exampleOf, textOf } from './examples';
import { StatefulWorkload } from '../../src';

const WORKLOAD = "const workload = new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000, untracked: true });";
const CONTAINER = `const container = workload.addContainer({
  name: 'server',
  image: 'example.com/server:1.0',
  ports: [{ name: 'web', number: 8080 }],
  resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(128) } },
  readiness: kplus.Probe.fromHttpGet('/ready', { port: 8080 }),
});`;

const withPod = (spec: object) => ({ spec: { template: { spec } } });
const including = (entry: object) => expect.arrayContaining([expect.objectContaining(entry)]);

/** `expected` is a part of the last object of that kind. */
const TASKS: Array<[page: string, heading: string, kind: string, expected: object]> = [
  [
    'identities',
    "A pod's own name",
    'StatefulSet',
    withPod({ containers: [{ env: including({ name: 'NODE_ID', value: '$(POD_ORDINAL)' }) }] }),
  ],
  ['identities', 'Start at another ordinal', 'StatefulSet', { spec: { ordinals: { start: 1 } } }],
  [
    'identities',
    'Discover peers through the Kubernetes API',
    'Role',
    { rules: [{ resources: ['pods'], verbs: ['get', 'list', 'watch'] }] },
  ],
  [
    'containers',
    'A configuration file for each pod',
    'ConfigMap',
    {
      metadata: { name: 'db-pod-files' },
      data: {
        'db-0_etc_member.conf': 'id=1\nhost=db-0.db.prod.svc.cluster.local\nseed=true\n',
        'db-2_etc_member.conf': 'id=3\nhost=db-2.db.prod.svc.cluster.local\n',
      },
    },
  ],
  [
    'containers',
    'Restart when an external Secret changes',
    'StatefulSet',
    { metadata: { annotations: { 'secret.reloader.stakater.com/reload': 'proxy' } } },
  ],
  [
    'jobs',
    'Add a Job',
    'Job',
    withPod({
      securityContext: { runAsUser: 1000 },
      containers: [{ command: ['setup', '--host=db-0.db.prod.svc.cluster.local'] }],
    }),
  ],
  [
    'clients-and-configuration',
    'Reach each pod from outside',
    'Service',
    { metadata: { name: 'db-2-external', annotations: { 'metallb.io/loadBalancerIPs': '192.0.2.12' } } },
  ],
  [
    'clients-and-configuration',
    'Scrape each pod once with Prometheus',
    'PodMonitor',
    { spec: { selector: { matchLabels: { 'cdk8s-stateful.dev/set': 'db' } } } },
  ],
  [
    'volumes',
    'Choose the nodes',
    'StatefulSet',
    withPod({ nodeSelector: { pool: 'db' }, tolerations: [{ key: 'dedicated', value: 'db' }] }),
  ],
  [
    'clients-and-configuration',
    'Use the host network',
    'StatefulSet',
    withPod({ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }),
  ],
  [
    'volumes',
    'Volumes made by hand',
    'PersistentVolume',
    { spec: { claimRef: { namespace: 'prod', name: 'data-db-2' } } },
  ],
  [
    'volumes',
    'A pod and its disk in each zone',
    'StatefulSet',
    withPod({
      topologySpreadConstraints: [{ topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'DoNotSchedule' }],
    }),
  ],
  [
    'volumes',
    'Add a second volume',
    'StatefulSet',
    { spec: { volumeClaimTemplates: [{ metadata: { name: 'data' } }, { metadata: { name: 'logs' } }] } },
  ],
  [
    'volumes',
    'Share one volume between the pods',
    'StatefulSet',
    withPod({ containers: [{ volumeMounts: [{ name: 'shared', subPathExpr: '$(POD_NAME)' }] }] }),
  ],
  [
    'volumes',
    'Enlarge /dev/shm',
    'StatefulSet',
    withPod({ volumes: [{ name: 'shm', emptyDir: { medium: 'Memory', sizeLimit: '512Mi' } }] }),
  ],
  [
    'volumes',
    'Delete PVCs with their pods',
    'StatefulSet',
    { spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete', whenDeleted: 'Delete' } } },
  ],
  [
    'tls',
    'A certificate for each pod',
    'Certificate',
    { spec: { secretName: 'db-2-tls', dnsNames: ['db-2.db.prod.svc.cluster.local'] } },
  ],
  [
    'scaling',
    'Autoscale with a HorizontalPodAutoscaler',
    'HorizontalPodAutoscaler',
    { spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'workers' } } },
  ],
  [
    'scaling',
    'Autoscale with KEDA, also to zero',
    'ScaledObject',
    { spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'workers' }, minReplicaCount: 0 } },
  ],
];

describe.each(TASKS)('in %s.md, the section "%s"', (page, heading, kind, expected) => {
  test('is linked from the index', () => {
    const anchor = heading.toLowerCase().replace(/[',/]/g, '').replace(/ /g, '-');
    expect(textOf('README')).toContain(`(guides/${page}.md#${anchor})`);
  });

  test(`has an example that renders its ${kind} without a warning`, () => {
    const example = exampleOf(`guides/${page}`, `## ${heading}\n`);
    const steps = example.includes('new StatefulWorkload') ? [example, CONTAINER] : [WORKLOAD, CONTAINER, example];
    const chart = chartWith(steps.join('\n'));
    const ofKind = Testing.synth(chart).filter((object) => object.kind === kind);
    expect(ofKind.at(-1)).toMatchObject(expected);
    const workload = chart.node.children.find((child) => child instanceof StatefulWorkload) as StatefulWorkload;
    expect(workload.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
  });
});
