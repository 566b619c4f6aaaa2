// Values for every option of a workload. The types demand an entry for each new option.
import { Duration, Size, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Construct } from 'constructs';
import * as lib from '../../../src';

/** The objects with options that a declaration passes to the library. */
export interface Arguments {
  props: Omit<lib.StatefulWorkloadProps, 'app' | 'budget' | 'headlessService' | '_ofServer'>;
  app: lib.AppLabels;
  budget: lib.BudgetOptions;
  headlessService: lib.HeadlessServiceOptions;
  claim: lib.ClaimOptions;
  restoreClaims: lib.RestoreClaimsOptions;
  extendContainer: lib.ContainerExtrasOptions;
  addPodFile: lib.PodFileOptions;
  addClientService: lib.ClientServiceOptions;
  exposeViaService: lib.ExposeViaServiceOptions;
  addPeerServices: lib.PeerServicesOptions;
  addExternalServices: lib.ExternalServicesOptions;
  addNetworkPolicy: lib.PeerNetworkPolicyOptions;
  addJob: lib.JobOptions;
  defaults: lib.PlatformDefaultsOptions;
}

export type Group = keyof Arguments;

type Values = { [G in Group]: { [Option in keyof Arguments[G]]-?: Array<Arguments[G][Option]> } };

export const IMAGE = 'example.com/db:1';

/** One or more values for each option, none of which is its default. Each call returns new objects. */
export function optionValues(scope: Construct): Values {
  const { Disruption, Members, PodDefaults, Spread, UpdatePolicy } = lib;
  const network = kplus.NetworkPolicyIpBlock.ipv4(scope, 'Network', '192.0.2.0/24');
  const secret = kplus.Secret.fromSecretName(scope, 'Secret', 'secret');
  const volume = kplus.Volume.fromEmptyDir(scope, 'Scratch', 'scratch');
  const account = (name: string) => kplus.ServiceAccount.fromServiceAccountName(scope, name, name);
  const snapshot = (name: string) => ({ apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot', name });
  const selector = () => ({ 'app.kubernetes.io/instance': 'db' });
  const ofService = () => ({
    annotations: [{ note: 'service' }],
    appProtocols: [{ sql: 'tcp' }],
    ipFamilies: [[lib.IpFamily.IPV6]],
    ipFamilyPolicy: [lib.IpFamilyPolicy.PREFER_DUAL_STACK],
  });
  const ofCustomService = () => ({
    ...ofService(),
    labels: [{ service: 'yes' }],
    selector: [selector()],
    servicePorts: [[{ name: 'only', port: 5432 }]],
    publishNotReadyAddresses: [true],
  });
  return {
    props: {
      acknowledge: [{ 'quorum-size': 'a test' }],
      automountServiceAccountToken: [true],
      autoscale: [{ min: 3, max: 9 }],
      claimRetention: [{ whenScaled: lib.ClaimRetention.DELETE }],
      clusterDomain: ['k8s.example.org'],
      commonLabels: [{ common: 'yes' }],
      containers: [
        [{ name: 'side', image: IMAGE, args: ['run'], resources: { memory: { limit: Size.gibibytes(1) } } }],
      ],
      disruption: [
        Disruption.keepMajority(),
        Disruption.keepAtLeastPercent(60),
        Disruption.blockDrains('a test'),
        Disruption.none('a test'),
      ],
      dns: [{ policy: kplus.DnsPolicy.CLUSTER_FIRST_WITH_HOST_NET }],
      dockerRegistryAuth: [secret],
      enableServiceLinks: [true],
      hostAliases: [[{ ip: '192.0.2.1', hostnames: ['old'] }]],
      hostNetwork: [true],
      imageFacts: [{ 'example.org/other': { user: '1000' } }],
      initContainers: [
        [{ name: 'prepare', image: IMAGE, imagePullPolicy: kplus.ImagePullPolicy.NEVER, securityContext: { user: 5 } }],
      ],
      isolate: [true],
      kubernetesVersion: ['1.34'],
      members: [
        Members.quorum(),
        Members.primary(),
        Members.independent({ bootstrapSize: 2 }),
        Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      ],
      metadata: [
        { namespace: 'other' },
        { name: 'renamed' },
        { labels: { own: 'yes' } },
        { annotations: { own: 'yes' } },
      ],
      minReady: [Duration.seconds(5)],
      nodeSelector: [{ disk: 'ssd' }],
      ordinalsStart: [1],
      podDefaults: [PodDefaults.baseline(), PodDefaults.none()],
      podManagementPolicy: [kplus.PodManagementPolicy.PARALLEL],
      podMetadata: [{ labels: { pod: 'yes' }, annotations: { pod: 'yes' } }],
      podTemplateName: ['template'],
      preventDeletion: [true],
      priorityClassName: ['high'],
      replicas: [5],
      restartPolicy: [kplus.RestartPolicy.NEVER],
      revisionHistoryLimit: [3],
      runAs: [999],
      runtimeClassName: ['gvisor'],
      schedulerName: ['storage'],
      seccompProfile: [{ type: kplus.SeccompProfileType.UNCONFINED }],
      securityContext: [{ fsGroup: 8 }],
      selector: [{ app: 'db' }],
      serviceAccount: [account('members')],
      shareProcessNamespace: [true],
      spread: [Spread.perHost()],
      supplementalGroups: [[9]],
      terminationGracePeriod: [Duration.seconds(77)],
      unhealthyPodEviction: [lib.UnhealthyPodEviction.UNSET],
      untracked: [true],
      updatePolicy: [UpdatePolicy.onDelete(), UpdatePolicy.rolling({ fromOrdinal: 2 })],
      volumes: [[volume]],
    },
    app: { name: ['sql'], instance: ['orders'], component: ['database'], partOf: ['shop'] },
    budget: { name: ['limit'], labels: [{ budget: 'yes' }], annotations: [{ budget: 'yes' }], selector: [selector()] },
    headlessService: { ...ofCustomService(), name: ['members'], create: [false] },
    claim: {
      accessModes: [[kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE_POD]],
      annotations: [{ claim: 'yes' }],
      dataSource: [snapshot('one')],
      dataSourceRef: [snapshot('two')],
      growTo: [Size.gibibytes(5)],
      labels: [{ claim: 'yes' }],
      shadowedVolume: [{ claimName: 'old' }],
      storage: [Size.gibibytes(2)],
      storageClassName: ['fast'],
      templateNamespace: ['prod'],
      volumeAttributesClassName: ['gold'],
      volumeLabelExpressions: [[kplus.LabelExpression.exists('disk')]],
      volumeLabels: [{ tier: 'local' }],
      volumeMode: [kplus.PersistentVolumeMode.BLOCK],
    },
    restoreClaims: { snapshot: ['weekly-{ordinal}'], ordinals: [[1, 2]], startPods: [false] },
    extendContainer: {
      patches: [[JsonPatch.add('/resources/limits/nvidia.com~1gpu', 1)]],
      probePortNames: [true],
      seLinuxOptions: [{ level: 's0:c1' }],
      terminationMessagePath: ['/tmp/message'],
      terminationMessagePolicy: [lib.TerminationMessagePolicy.FALLBACK_TO_LOGS_ON_ERROR],
    },
    addPodFile: { containers: [[]], literals: [['{fqdn}']], overrides: [[{ ordinal: 1, template: 'primary' }]] },
    addClientService: {
      ...ofCustomService(),
      externalTrafficPolicy: [lib.ExternalTrafficPolicy.LOCAL],
      headless: [true],
      loadBalancerClass: ['example.com/internal'],
      name: ['reader'],
      ordinal: [1],
      podLabels: [{ role: 'primary' }],
      ports: [['sql']],
      sourceRanges: [['203.0.113.0/24']],
      sticky: [true],
      type: [kplus.ServiceType.LOAD_BALANCER],
    },
    exposeViaService: {
      name: ['front'],
      ports: [[{ port: 80, targetPort: 5432 }]],
      serviceType: [kplus.ServiceType.NODE_PORT],
      sourceRanges: [['203.0.113.0/24']],
    },
    addPeerServices: ofService(),
    addExternalServices: {
      annotations: [{ pod: '{name}' }],
      externalTrafficPolicy: [lib.ExternalTrafficPolicy.LOCAL],
      host: ['{name}.example.org'],
      loadBalancerClass: ['example.com/public'],
      nodePortBase: [30090],
      port: ['admin'],
      sourceRanges: [['203.0.113.0/24']],
    },
    addNetworkPolicy: {
      clientGroups: [[{ clients: [network], ports: ['admin'] }]],
      clientPorts: [['sql']],
      clients: [[network]],
      mesh: [lib.ServiceMesh.ISTIO_AMBIENT],
      name: ['more'],
      restrictEgress: [true],
      upstreams: [[network]],
    },
    addJob: {
      args: [['--all']],
      automountServiceAccountToken: [true],
      command: [['migrate']],
      deadline: [Duration.minutes(5)],
      envFrom: [[kplus.Env.fromSecret(secret)]],
      envVariables: [{ MODE: kplus.EnvValue.fromValue('fast') }],
      image: ['example.com/tools:1'],
      initContainers: [[{ command: ['wait'] }]],
      podAnnotations: [{ job: 'yes' }],
      podLabels: [{ job: 'yes' }],
      resources: [{ memory: { request: Size.gibibytes(1) } }],
      securityContext: [{ user: 7 }],
      serviceAccount: [account('jobs')],
      volumeMounts: [[{ path: '/scratch', volume }]],
      workingDir: ['/work'],
    },
    defaults: {
      annotations: [{ platform: 'yes' }],
      claimLabels: [{ backup: 'daily' }],
      emptyDirSizeLimit: [Size.gibibytes(1)],
      helperPriorityClassName: ['low'],
      helperResources: [{ cpu: { request: kplus.Cpu.millis(10) } }],
      imageDigests: [{ [IMAGE]: `sha256:${'a'.repeat(64)}` }],
      imagePullSecrets: [['mirror']],
      labels: [{ team: 'data' }],
      nodeSelector: [{ pool: 'data' }],
      podAnnotations: [{ mesh: 'off' }],
      podLabels: [{ cost: 'data' }],
      priorityClassName: ['usual'],
      readOnlyRootFilesystem: [true],
      registry: ['mirror.example.com'],
      storageClassName: ['standard'],
      tolerations: [[{ key: 'data', operator: 'Exists' }]],
    },
  };
}
