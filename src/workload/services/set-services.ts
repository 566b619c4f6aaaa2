import { ApiObject } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { type ClientSelector, clientSelectorProblems } from './client-selector';
import { ExposedService } from './exposed-service';
import { externalAnnotations, externalProblems, externalSpec } from './external-services';
import { ignoredPolicyOptions, servicePortProblems } from './ignored-service-options';
import { asksForLinkerd, meshOf, meshProblems, meshUnstated } from './mesh-option';
import { type MeshName, probeIngress } from './mesh-spec';
import { ipv6ProbePolicySpec, jobPolicySpec, networkPolicySpec } from './network-policy-spec';
import { policyPeer } from './policy-peer';
import {
  CLIENTS_WITHOUT_PORT,
  Exposure,
  PEERS_WITHOUT_PORT,
  clientGroupProblems,
  clientServiceProblems,
  exposureProblems,
  governingName,
  pick,
} from './port-references';
import { publicServiceProblems } from './public-services';
import type {
  ClientServiceOptions,
  ExposeViaServiceOptions,
  ExternalServicesOptions,
  HeadlessServiceOptions,
  PeerNetworkPolicyOptions,
  PeerServicesOptions,
} from './service-options';
import { clientServiceSpec, peerServiceSpec } from './service-spec';
import { POD_NAME_LABEL } from '../../model/identity/labels';
import {
  clientServiceName,
  externalServiceName,
  ipv6ProbePolicyName,
  jobPolicyName,
  peerServiceName,
} from '../../model/identity/names';
import { findBeside } from '../../model/objects/permissions';
import type { SetView } from '../../model/objects/set-view';
import type { IdentityUse } from '../identity/identity-use';
import type { StatefulIdentity } from '../identity/stateful-identity';
import type { DeclaredPod } from '../pod/declared-pod';
import { ServicePort } from '../pod/ports';
import type { AppView } from '../stages/app-view';
import type { Declaration } from '../stages/declaration';
import { isBelow } from '../stages/in-tree';
import type { ObjectFactory } from '../stages/plain-object';
import { DeclarationProblem } from '../stages/problem';
import { nonEmpty } from '../values/compact';
import type * as kube from '../values/kubernetes';

interface ServicesOwner extends kplus.Workload {
  readonly statefulSet: ApiObject;
  readonly identity: StatefulIdentity;
}

/** What the Services take from the rest of their workload. */
interface ServicesSource {
  readonly declaration: Declaration;
  readonly use: IdentityUse;
  readonly pod: DeclaredPod;
  readonly make: ObjectFactory;
  readonly governing: HeadlessServiceOptions;
}

/** One call of `addNetworkPolicy()`. */
interface Policy {
  readonly options: PeerNetworkPolicyOptions;
  readonly mesh?: MeshName;
  readonly object: ApiObject;
  /** The policy that gives the Jobs the same egress. */
  ofJobs?: ApiObject;
}

const POLICY_API = 'networking.k8s.io/v1';

/** Reports necessary traffic that the workload's NetworkPolicies block. */
export type PolicyCheck = (policies: readonly PeerNetworkPolicyOptions[]) => DeclarationProblem[];

/** Creates the Services and NetworkPolicies of a workload, and checks that the ports they refer to exist. */
export class SetServices {
  /** Extra clients that every NetworkPolicy admits. An entry without `client` opens its ports to everyone. */
  private readonly admitted: Array<{ readonly client?: kplus.INetworkPolicyPeer; readonly ports: readonly string[] }> =
    [];
  /** Extra egress destinations that every NetworkPolicy allows. */
  private readonly upstreams: kplus.INetworkPolicyPeer[] = [];
  /** These checks run at synth, when all NetworkPolicies are known. */
  private readonly policyChecks: PolicyCheck[] = [];
  /** The host name template that was passed to `addExternal()`. */
  public externalHost?: string;
  /** The ports that a server class keeps from the `clients` of a NetworkPolicy, unless `clientPorts` names them. */
  public memberPorts: readonly string[] = [];
  /** The names of the Services for clients. */
  public readonly clientNames: string[] = [];
  /** All references to container ports, for `problems()` to check. */
  private readonly exposures: Exposure[];
  private readonly policies: Policy[] = [];
  private readonly selectors: ClientSelector[] = [];
  private peers?: ApiObject[];
  /** The labels of the pods of the Jobs, if there are any. */
  private jobs?: Record<string, string>;

  public constructor(
    private readonly owner: ServicesOwner,
    private readonly source: ServicesSource,
  ) {
    this.exposures = [{ field: 'headlessService', appProtocols: source.governing.appProtocols }];
    source.declaration.checkAtSynth((view) => publicServiceProblems(owner, source.declaration, view));
  }

  public get ofEachPod(): boolean {
    return this.peers !== undefined;
  }

  /** Reports references to unknown ports, and necessary traffic that a NetworkPolicy blocks. */
  public problems(): DeclarationProblem[] {
    const ports = this.source.pod.ports();
    return [
      ...this.exposures.flatMap((exposure) => exposureProblems(exposure, ports)),
      ...this.selectors.flatMap((selector) => clientSelectorProblems(selector, this.owner)),
      ...this.policyChecks.flatMap((check) => check(this.remainingPolicies().map(({ options }) => options))),
    ];
  }

  /** Warns about the NetworkPolicies that would block the proxy of Linkerd. */
  public unstatedMeshProblems(set: SetView, view: AppView): DeclarationProblem[] {
    const withoutMesh = this.remainingPolicies().filter(({ options }) => options.mesh === undefined);
    if (withoutMesh.length === 0) return [];
    const namespace =
      view.find(this.owner, 'Namespace', { name: set.namespace }) ?? findBeside(set, 'Namespace', set.namespace);
    return asksForLinkerd(set, namespace) ? withoutMesh.map(({ object }) => meshUnstated(object.name)) : [];
  }

  /** The ports for which the headless Service has SRV records. */
  public recordPorts(): ServicePort[] {
    const { servicePorts } = this.source.governing;
    if (!servicePorts) return this.source.pod.ports();
    return servicePorts.flatMap(({ name, port, protocol }) =>
      name === undefined ? [] : { name, number: port, protocol, targetable: false },
    );
  }

  public addClient(options: ClientServiceOptions): ApiObject {
    const { owner } = this;
    const { declaration } = this.source;
    const name = options.name ?? clientServiceName(owner.name);
    const field = `addClientService(${JSON.stringify(name)})`;
    const { ordinal, ports, appProtocols, ...rest } = options;
    declaration.report(...clientServiceProblems(options), ...servicePortProblems(field, options));
    if (!options.servicePorts) {
      this.exposures.push({
        field,
        missing: 'the Service would have no target',
        portless: CLIENTS_WITHOUT_PORT,
        type: rest.type,
        ports,
        appProtocols,
      });
    }
    this.declareClient(name);
    if (rest.selector || rest.podLabels) this.selectors.push({ field, ...options });
    const onePod: { [key: string]: string } =
      ordinal === undefined ? {} : { [POD_NAME_LABEL]: owner.identity._pod(ordinal, `${field}.ordinal`).name };
    return this.source.make(
      this.freeId('ClientService'),
      'v1',
      'Service',
      { name, labels: rest.labels, annotations: rest.annotations },
      () =>
        clientServiceSpec({
          type: rest.type ?? kplus.ServiceType.CLUSTER_IP,
          selector: { ...(rest.selector ?? owner.matchLabels), ...rest.podLabels, ...onePod },
          clusterIP: rest.headless ? 'None' : undefined,
          publishNotReadyAddresses: rest.publishNotReadyAddresses || undefined,
          explicitPorts: rest.servicePorts,
          ports: pick(this.source.pod.ports(appProtocols), ports),
          sessionAffinity: rest.sticky ? 'ClientIP' : undefined,
          loadBalancerClass: rest.loadBalancerClass,
          loadBalancerSourceRanges: nonEmpty(rest.sourceRanges ?? []),
          externalTrafficPolicy: rest.externalTrafficPolicy,
          ipFamilies: rest.ipFamilies,
          ipFamilyPolicy: rest.ipFamilyPolicy,
        }),
    );
  }

  public expose({ ports, serviceType, sourceRanges, name: customName }: ExposeViaServiceOptions): ExposedService {
    const { owner } = this;
    const { declaration, pod } = this.source;
    const standard = clientServiceName(owner.name);
    const field = `exposeViaService(${JSON.stringify(customName ?? standard)})`;
    const typed = clientServiceProblems({ type: serviceType }, field);
    const named =
      customName !== undefined && customName === owner.identity.serviceName ? [governingName(field, customName)] : [];
    declaration.report(...typed, ...named);
    this.exposures.push({
      field,
      missing: 'the Service would have no target',
      portless: CLIENTS_WITHOUT_PORT,
      type: serviceType,
      numbers: ports?.map(({ port, targetPort = port }) => targetPort),
    });
    // A rejected name is not rendered, so that it causes no further findings.
    const name = customName === undefined || named.length > 0 ? standard : customName;
    this.declareClient(name);
    return new ExposedService(owner, this.freeId('ExposedService'), this.source.make, {
      name,
      type: serviceType === undefined || typed.length > 0 ? kplus.ServiceType.CLUSTER_IP : serviceType,
      ports,
      sourceRanges: sourceRanges?.length ? sourceRanges : undefined,
      published: () => pod.ports(),
      report: (problem) => declaration.report(problem),
    });
  }

  public addPeers(options: PeerServicesOptions): ApiObject[] {
    const { owner } = this;
    const { declaration } = this.source;
    if (this.peers) {
      declaration.report({
        field: 'addPeerServices',
        message:
          'addPeerServices() is called twice: each pod has only one peer Service, so the options of the second call would be lost',
        fix: 'call addPeerServices() once, with all options',
      });
      return [...this.peers];
    }
    const { annotations, appProtocols, ipFamilies, ipFamilyPolicy } = options;
    this.exposures.push({ field: 'addPeerServices', portless: PEERS_WITHOUT_PORT, appProtocols });
    const services = (this.peers = [] as ApiObject[]);
    this.source.use.declarePeers();
    for (const pod of owner.identity.pods) {
      services.push(
        this.source.make(
          `PeerService-${pod.ordinal}`,
          'v1',
          'Service',
          { name: peerServiceName(pod.name), annotations },
          () =>
            peerServiceSpec({
              selector: { ...owner.matchLabels, [POD_NAME_LABEL]: pod.name },
              ports: this.source.pod.ports(appProtocols),
              ipFamilies,
              ipFamilyPolicy,
            }),
        ),
      );
    }
    // If a pod started before its Service exists, DNS would cache NXDOMAIN for the name.
    owner.statefulSet.addDependency(...services);
    return [...services];
  }

  public addExternal(options: ExternalServicesOptions): ApiObject[] {
    const { owner } = this;
    const { declaration } = this.source;
    const problems = externalProblems(options, owner.identity, this.externalHost);
    declaration.report(...problems);
    if (problems.length > 0) return [];
    const ports = [options.port];
    this.externalHost = options.host;
    this.source.use.declareExternal();
    this.exposures.push({
      field: 'addExternalServices',
      list: 'port',
      missing: 'the Services would have no target',
      ports,
    });
    // Load balancers and kube-proxy often replace the client's address, so a NetworkPolicy must admit everyone.
    this.admitted.push({ ports });
    return owner.identity.pods.map((pod) => {
      const metadata = { name: externalServiceName(pod.name), annotations: externalAnnotations(options, pod) };
      const spec = () => externalSpec(options, pod, owner.matchLabels, pick(this.source.pod.ports(), ports));
      return this.source.make(`ExternalService-${pod.ordinal}`, 'v1', 'Service', metadata, spec);
    });
  }

  public addPolicy(options: PeerNetworkPolicyOptions): ApiObject {
    const { name = this.owner.name, clientPorts, clientGroups = [] } = options;
    const exposure = {
      field: `addNetworkPolicy(${JSON.stringify(name)})`,
      missing: 'the NetworkPolicy would allow no traffic',
    };
    this.source.declaration.report(
      ...clientGroupProblems(exposure.field, clientGroups),
      ...ignoredPolicyOptions(exposure.field, options),
      ...meshProblems(exposure.field, options),
    );
    this.exposures.push(
      { ...exposure, list: 'clientPorts', ports: clientPorts },
      ...clientGroups.map(({ ports }, index) => ({ ...exposure, list: `clientGroups[${index}].ports`, ports })),
    );
    const mesh = meshOf(options);
    const object = this.source.make(this.freeId('NetworkPolicy'), POLICY_API, 'NetworkPolicy', { name }, () =>
      this.policySpec(options, mesh),
    );
    const policy: Policy = { options, mesh, object };
    this.policies.push(policy);
    this.addJobPolicy(policy);
    this.addIpv6ProbePolicy(policy);
    return object;
  }

  /** Opens ports to a client in all NetworkPolicies of the workload, including those that are added later. */
  public admit(client: kplus.INetworkPolicyPeer, ports: readonly string[]): void {
    this.admitted.push({ client, ports });
  }

  /** Lets the pods connect to a peer even if a NetworkPolicy restricts their egress. */
  public allowUpstream(upstream: kplus.INetworkPolicyPeer): void {
    this.upstreams.push(upstream);
  }

  /** Registers a check that gets all NetworkPolicies of the workload at synth. */
  public checkPolicies(check: PolicyCheck): void {
    this.policyChecks.push(check);
  }

  /** Lets the pods with these labels through all NetworkPolicies, including those that are added later. */
  public admitJobs(labels: Record<string, string>): void {
    if (this.jobs) return;
    this.jobs = labels;
    // A removed policy counts too, because the Jobs of a deployed app may depend on the egress that it gives them.
    for (const policy of this.policies) this.addJobPolicy(policy);
  }

  private remainingPolicies(): Policy[] {
    return this.policies.filter(({ object }) => isBelow(object, this.owner));
  }

  /**
   * Removes the Jobs' policy of a removed policy if a later one has its name, which an apply would overwrite it with.
   * This waits for the synth, because the user's code may still look up or remove either of them.
   */
  private replaceAtSynth({ object, ofJobs }: Policy, later: ApiObject): void {
    if (ofJobs === later || ofJobs?.name !== later.name) return;
    const { owner } = this;
    this.source.declaration.beforeRendering(() => {
      const isReplaced = !isBelow(object, owner) && isBelow(ofJobs, owner) && isBelow(later, owner);
      if (isReplaced) owner.node.tryRemoveChild(ofJobs.node.id);
    });
  }

  private declareClient(name: string): void {
    this.clientNames.push(name);
    this.source.use.declareClient(name);
  }

  private policySpec(options: PeerNetworkPolicyOptions, mesh?: MeshName): kube.NetworkPolicySpec {
    const { clients = [], clientPorts, clientGroups = [] } = options;
    const published = this.source.pod.ports();
    const groups = clientGroups
      .map((group) => ({ from: group.clients.flatMap(policyPeer), ports: pick(published, group.ports) }))
      // Kubernetes reads an empty list as every port.
      .filter(({ ports }) => ports.length > 0);
    const admitted = this.admitted.map(({ client, ports }) => ({
      from: client && policyPeer(client),
      ports: pick(published, ports),
    }));
    return networkPolicySpec({
      selector: this.owner.matchLabels,
      ports: published,
      clients: clients.flatMap(policyPeer),
      clientPorts: clientPorts
        ? pick(published, clientPorts)
        : published.filter(({ name }) => !this.memberPorts.includes(name!)),
      admitted: [...groups, ...admitted],
      jobs: this.jobs,
      upstreams: this.upstreamsOf(options),
      restrictEgress: options.restrictEgress ?? false,
      mesh,
    });
  }

  /** It is a child of the policy, so that it is removed with that one. Alone, it would block all other traffic. */
  private addIpv6ProbePolicy({ mesh, object }: Policy): void {
    if (probeIngress(mesh, 'IPv6').length === 0) return;
    const spec = () => ipv6ProbePolicySpec(this.owner.matchLabels, mesh);
    this.source.make(
      'Ipv6Probes',
      POLICY_API,
      'NetworkPolicy',
      { name: ipv6ProbePolicyName(object.name) },
      spec,
      object,
    );
  }

  private addJobPolicy(policy: Policy): void {
    const { options, mesh } = policy;
    const { jobs, owner } = this;
    if (!jobs || !options.restrictEgress) return;
    const name = jobPolicyName(options.name ?? owner.name);
    policy.ofJobs = this.source.make(this.freeId('JobNetworkPolicy'), POLICY_API, 'NetworkPolicy', { name }, () =>
      jobPolicySpec(jobs, { selector: owner.matchLabels, upstreams: this.upstreamsOf(options), mesh }),
    );
    for (const earlier of this.policies) this.replaceAtSynth(earlier, policy.ofJobs);
  }

  private upstreamsOf({ upstreams = [] }: PeerNetworkPolicyOptions): kube.NetworkPolicyPeer[] {
    return [...upstreams, ...this.upstreams].flatMap(policyPeer);
  }

  private freeId(id: string): string {
    let free = id;
    for (let i = 2; this.owner.node.tryFindChild(free); i++) free = `${id}${i}`;
    return free;
  }
}
