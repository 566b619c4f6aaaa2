// One edit of a program with a StatefulWorkload, for each prop and method that may change while it runs.
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { History, Manifests, asCure, editsIn, inBothDirections, rendered } from './history';
import {
  ClaimRetention,
  ClientServiceOptions,
  Disruption,
  ExternalTrafficPolicy,
  IpFamily,
  IpFamilyPolicy,
  Members,
  PlatformDefaults,
  PlatformDefaultsOptions,
  PodDefaults,
  Spread,
  StatefulWorkload,
  StatefulWorkloadProps,
  UnhealthyPodEviction,
  UpdatePolicy,
  WhenUnsatisfiable,
} from '../../../../../src';

/** The values that each prop gets, or the reason why it has none. A new prop does not compile until it is listed. */
type ValuesOf<Props> = {
  [Prop in keyof Props]-?: ReadonlyArray<Props[Prop] | ((chart: Chart) => Props[Prop])> | string;
};

interface Program {
  readonly props?: object;
  readonly container?: object;
  readonly defaults?: PlatformDefaultsOptions;
  readonly extend?: (workload: StatefulWorkload) => unknown;
}

const IMMUTABLE = 'it changes an immutable field, which the part procedures tests';
const NOTES = { labels: { team: 'a' }, annotations: { 'example.org/team': 'a' } };
const WEB = { name: 'web', number: 8080 };
const TCP = { name: 'gossip', number: 9094 };
const UDP = { name: 'gossip-udp', number: 9094, protocol: kplus.Protocol.UDP };
const ZONE = 'topology.kubernetes.io/zone';
const SIDECAR = { name: 'other', image: 'example.org/other:1.0.0' };
const DUAL_STACK = { ipFamilyPolicy: IpFamilyPolicy.PREFER_DUAL_STACK };
const secret = (chart: Chart): kplus.ISecret => kplus.Secret.fromSecretName(chart, 'Secret', 'login');
const account = (name: string) => (chart: Chart) => kplus.ServiceAccount.fromServiceAccountName(chart, 'Account', name);
const scratch = (chart: Chart): kplus.Volume => kplus.Volume.fromEmptyDir(chart, 'Scratch', 'scratch');

const WORKLOAD: ValuesOf<Omit<StatefulWorkloadProps, '_ofServer'>> = {
  acknowledge: [{ 'spread-present': 'a test' }],
  app: [{ partOf: 'shop' }],
  automountServiceAccountToken: [true],
  autoscale: [{ min: 3, max: 6 }],
  budget: [NOTES],
  claimRetention: [{ whenScaled: ClaimRetention.DELETE }, { whenDeleted: ClaimRetention.DELETE }],
  clusterDomain: ['example.internal'],
  commonLabels: [NOTES.labels],
  containers: [[SIDECAR]],
  preventDeletion: 'the part protection tests it',
  disruption: [Disruption.keepAtLeast(2), Disruption.atMostPercent(34)],
  dns: [{ searches: ['example.org'], options: [{ name: 'ndots', value: '2' }] }],
  dockerRegistryAuth: [secret],
  enableServiceLinks: [true],
  headlessService: [
    NOTES,
    DUAL_STACK,
    { ipFamilies: [IpFamily.IPV4] },
    { publishNotReadyAddresses: true },
    { appProtocols: { web: 'http' } },
  ],
  hostAliases: [[{ ip: '192.0.2.1', hostnames: ['a'] }]],
  hostNetwork: [true],
  imageFacts: 'it only adds an annotation to the StatefulSet',
  initContainers: [[SIDECAR]],
  isolate: 'it only adds an object',
  kubernetesVersion: 'it only chooses the rules and the defaults of other props',
  members: [Members.primary()],
  metadata: [NOTES],
  minReady: [Duration.seconds(10)],
  nodeSelector: [{ disk: 'ssd' }],
  ordinalsStart: [1],
  podDefaults: [PodDefaults.none()],
  podManagementPolicy: IMMUTABLE,
  podMetadata: [NOTES],
  podTemplateName: ['template'],
  priorityClassName: ['high'],
  replicas: [2, 5],
  restartPolicy: 'it has only one valid value',
  revisionHistoryLimit: [3],
  runAs: [2000],
  runtimeClassName: ['sandbox'],
  schedulerName: ['other'],
  seccompProfile: [{ type: kplus.SeccompProfileType.LOCALHOST, localhostProfile: 'db.json' }],
  securityContext: [{ fsGroupChangePolicy: kplus.FsGroupChangePolicy.ALWAYS }],
  selector: IMMUTABLE,
  serviceAccount: [account('reader')],
  shareProcessNamespace: [true],
  spread: [
    Spread.none(),
    Spread.perHost(),
    Spread.of(
      { topologyKey: ZONE, whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY },
      { topologyKey: ZONE, maxSkew: 2, whenUnsatisfiable: WhenUnsatisfiable.DO_NOT_SCHEDULE },
    ),
  ],
  supplementalGroups: [[3000]],
  terminationGracePeriod: [Duration.seconds(90)],
  unhealthyPodEviction: [UnhealthyPodEviction.IF_HEALTHY_BUDGET, UnhealthyPodEviction.UNSET],
  untracked: IMMUTABLE,
  updatePolicy: [UpdatePolicy.onDelete(), UpdatePolicy.rolling({ fromOrdinal: 2 })],
  volumes: [(chart) => [scratch(chart)]],
};

const CONTAINER: ValuesOf<kplus.ContainerProps> = {
  args: [['--verbose']],
  command: [['/server']],
  envFrom: [(chart) => [kplus.Env.fromSecret(secret(chart))]],
  envVariables: [{}, (chart) => ({ MODE: kplus.EnvValue.fromSecretValue({ secret: secret(chart), key: 'mode' }) })],
  image: ['example.org/db:1.0.1', 'example.org/db:latest'],
  imagePullPolicy: [kplus.ImagePullPolicy.ALWAYS],
  lifecycle: [{ preStop: kplus.Handler.fromCommand(['/leave']) }],
  liveness: [kplus.Probe.fromTcpSocket({ port: 8080 })],
  name: ['renamed'],
  port: 'it is the deprecated name of portNumber',
  portNumber: 'it is a short form of ports',
  ports: [[WEB], [WEB, { ...TCP, number: 9095 }], [WEB, UDP], [WEB, TCP, UDP], [WEB, UDP, TCP], [TCP, WEB, UDP]],
  readiness: [kplus.Probe.fromCommand(['/ready'])],
  resources: [{ memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) } }],
  restartPolicy: 'only an init container may have it',
  securityContext: [{ readOnlyRootFilesystem: true, user: 2000 }],
  startup: [kplus.Probe.fromTcpSocket({ port: 8080 })],
  volumeMounts: [(chart) => [{ path: '/scratch', volume: scratch(chart) }]],
  workingDir: ['/data'],
};

const BALANCED = {
  type: kplus.ServiceType.LOAD_BALANCER,
  sourceRanges: ['203.0.113.0/24'],
  ports: [WEB.name, TCP.name],
};
const CLIENT_SERVICES: readonly ClientServiceOptions[] = [
  NOTES,
  DUAL_STACK,
  BALANCED,
  { ...BALANCED, externalTrafficPolicy: ExternalTrafficPolicy.LOCAL, loadBalancerClass: 'example.org/lb' },
  { type: kplus.ServiceType.NODE_PORT, ports: BALANCED.ports },
  { ports: ['web'] },
  { servicePorts: [{ name: 'web', port: 80, targetPortName: 'web' }] },
  { ordinal: 0 },
  { sticky: true },
  { publishNotReadyAddresses: true },
  { appProtocols: { web: 'http' } },
];

const DEFAULTS: PlatformDefaultsOptions = {
  ...NOTES,
  podLabels: NOTES.labels,
  podAnnotations: NOTES.annotations,
  registry: 'mirror.example.org',
  imagePullSecrets: ['mirror'],
  nodeSelector: { disk: 'ssd' },
  tolerations: [{ key: 'data', operator: 'Exists' }],
  priorityClassName: 'high',
};

function program({ props = {}, container = {}, defaults, extend }: Program): Manifests {
  return rendered((chart, name) => {
    if (defaults) PlatformDefaults.of(chart).add(defaults);
    const own: StatefulWorkloadProps = resolved(props, chart);
    const replicas = own.autoscale ? undefined : 3;
    const workload = new StatefulWorkload(chart, name, {
      replicas,
      runAs: 1000,
      ...own,
      metadata: { name, ...own.metadata },
    });
    const main = workload.addContainer({
      name: 'main',
      image: 'example.org/db:1.0.0',
      ports: [WEB, TCP],
      envVariables: { MODE: kplus.EnvValue.fromValue('fast'), SELF: kplus.EnvValue.fromValue(workload.self('{fqdn}')) },
      resources: { cpu: { request: kplus.Cpu.millis(100) } },
      readiness: kplus.Probe.fromHttpGet('/ready', { port: 8080 }),
      ...resolved(container, chart),
    });
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(main, '/data');
    if (own.autoscale) {
      const { min: minReplicas, max: maxReplicas } = own.autoscale;
      new kplus.HorizontalPodAutoscaler(chart, 'Scaler', { target: workload, minReplicas, maxReplicas });
    }
    extend?.(workload);
  });
}

function resolved(props: object, chart: Chart): object {
  return Object.fromEntries(
    Object.entries(props).map(([key, value]) => [key, typeof value === 'function' ? value(chart) : value]),
  );
}

/** The switch from every other update policy to `Recreate`, and back. Older versions reject it. */
export function recreateHistoriesOfWorkload(): History[] {
  const withPolicy = (updatePolicy: UpdatePolicy) => program({ props: { updatePolicy, kubernetesVersion: '1.38' } });
  return [UpdatePolicy.rolling(), UpdatePolicy.rolling({ fromOrdinal: 2 }), UpdatePolicy.onDelete()].flatMap(
    (policy, i) =>
      inBothDirections(`updatePolicy Recreate ${i + 1}`, withPolicy(policy), withPolicy(UpdatePolicy.recreate())),
  );
}

export function workloadHistories(): History[] {
  const base = program({});
  const withClient = (options: ClientServiceOptions) => program({ extend: (each) => each.addClientService(options) });
  const withPorts = (...ports: kplus.ContainerPort[]) =>
    program({ container: { ports }, extend: (each) => each.addPeerServices() });
  const external = (nodePortBase?: number) =>
    program({
      extend: (each) =>
        each.addExternalServices({
          port: 'web',
          host: 'db-{ordinal}.example.org',
          ...(nodePortBase ? { nodePortBase } : { sourceRanges: BALANCED.sourceRanges }),
        }),
    });
  const withPolicy = (restrictEgress: boolean) =>
    program({ extend: (each) => each.addNetworkPolicy({ restrictEgress }) });
  const withProps = (props: object) => program({ props });
  const [client, single, twins] = [withClient({}), withPorts(WEB, TCP), withPorts(WEB, TCP, UDP)];
  const renamedTwin = withPorts(WEB, TCP, { ...UDP, name: 'serf' });
  return [
    ...editsIn<unknown>(WORKLOAD).flatMap(([what, prop, value]) =>
      inBothDirections(what, base, withProps({ [prop]: value })),
    ),
    ...editsIn<unknown>(CONTAINER).flatMap(([what, prop, value]) =>
      inBothDirections(`container ${what}`, base, program({ container: { [prop]: value } })),
    ),
    ...CLIENT_SERVICES.flatMap((options) =>
      inBothDirections(`client Service ${JSON.stringify(options)}`, client, withClient(options)),
    ),
    ...inBothDirections('PlatformDefaults', base, program({ defaults: DEFAULTS })),
    ...inBothDirections('restrictEgress', withPolicy(false), withPolicy(true)),
    ...inBothDirections('a twin with peer Services', single, twins),
    ...inBothDirections('both twins', withPorts(WEB), twins),
    ...inBothDirections('a renamed first twin', twins, withPorts(WEB, { ...TCP, name: 'serf' }, UDP)),
    ...inBothDirections('a renamed second twin', twins, renamedTwin),
    ...inBothDirections(
      'a port beside twins',
      withPorts(TCP, WEB, UDP),
      withPorts(TCP, WEB, UDP, { name: 'admin', number: 9000 }),
    ),
    ...inBothDirections('nodePortBase', external(), external(30010)),
    ...inBothDirections('nodePortBase plus one', external(30010), external(30011)),
    ...[
      { what: 'an added twin', steps: [single, twins, twins], serverSideStep: 1 },
      { what: 'a removed twin', steps: [twins, single, single], serverSideStep: 1 },
      { what: 'a renamed twin', steps: [twins, renamedTwin, renamedTwin], serverSideStep: 1 },
      { what: 'moved node ports', steps: [30010, 30020, 30011].map(external) },
      {
        what: 'a removed account',
        steps: ['reader', 'default'].map((name) => withProps({ serviceAccount: account(name) })),
      },
      { what: 'a removed autoscaler', steps: [{ autoscale: { min: 3, max: 6 } }, { replicas: 6 }].map(withProps) },
      { what: 'dual stack', steps: [DUAL_STACK, { ipFamilyPolicy: IpFamilyPolicy.SINGLE_STACK }].map(withClient) },
    ].map(asCure),
  ];
}
