import { ApiObject, ApiObjectMetadataDefinition } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct, IConstruct } from 'constructs';
import { ClaimOptions, ClaimTemplate, RestoreClaimsOptions } from './claims/claim-template';
import { growClaims } from './claims/grown-claims';
import { restoreClaims } from './claims/restored-claims';
import { PeersOptions } from './identity/peers';
import { StatefulIdentity } from './identity/stateful-identity';
import { JobOptions } from './jobs/job-options';
import { PodFiles } from './pod/files/pod-files';
import { byOrdinalCommand } from './pod/own-name/by-ordinal-spec';
import { ordinalCases } from './pod/own-name/ordinal-cases';
import { ByOrdinalOptions, ContainerExtrasOptions, PodFileOptions } from './pod/pod-options';
import { asPlusContext } from './pod/security-context';
import { acceptedProps } from './props/accepted-props';
import {
  ClientServiceOptions,
  ExposeViaIngressOptions,
  ExposeViaServiceOptions,
  ExternalServicesOptions,
  PeerNetworkPolicyOptions,
  PeerServicesOptions,
} from './services/service-options';
import { Registry } from './stages/registry';
import { WorkloadInternals } from './stateful-set/workload-internals';
import { StatefulWorkloadProps } from './stateful-workload-props';
import { copyInput } from '../io/copy-input';
import * as labels from '../model/identity/labels';
import { serviceNames } from '../model/identity/names';
import { Finding } from '../rules/finding';

/**
 * A StatefulSet with its headless Service, volume claim templates and PodDisruptionBudget, whose names, labels,
 * selectors and ports all match.
 *
 * The objects are named after the construct ID or `metadata.name`, so moving the construct in your code does not rename
 * them. Every synth checks the manifests against the rules and reports all problems at once.
 *
 * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
 */
export class StatefulWorkload extends kplus.Workload implements kplus.IScalable {
  /** The API resource type. */
  public readonly resourceType = 'statefulsets';
  /** Whether an autoscaler chooses the number of replicas. */
  public hasAutoscaler: boolean;
  /** The StatefulSet. It is also `node.defaultChild`. */
  public readonly statefulSet: ApiObject;
  /** The PodDisruptionBudget, or undefined with `Disruption.none()`. */
  public readonly budget?: ApiObject;
  /** Number of pods: `replicas`, or the minimum number if the workload is autoscaled, which is 1 if it can scale to zero. */
  public readonly replicas: number;
  /**
   * The security context of the pods, with `runAs` and `PodDefaults`.
   *
   * To see JSON patches too, read `statefulSet.toJson().spec.template.spec`.
   */
  declare public readonly securityContext: kplus.PodSecurityContext;
  /** The state of the workload. It is one object, so that no field of a subclass can replace a part of it. @internal */
  public readonly _internals: WorkloadInternals;
  protected readonly apiObject: ApiObject;

  /**
   * @param scope the chart, or a construct in it
   * @param id name of the construct in its scope, and in lowercase with dashes that of the objects, unless `metadata` has another one
   * @param props properties of the workload
   */
  public constructor(scope: Construct, id: string, props: StatefulWorkloadProps = {}) {
    const accepted = acceptedProps(props);
    props = accepted.props;
    // cdk8s-plus would add containers and volumes before this class is initialized, and its `isolate` would select the
    // pods by a hash of the construct path.
    const later = { containers: undefined, initContainers: undefined, volumes: undefined };
    super(scope, id, { ...props, ...later, isolate: false, select: false, spread: false });
    const internals = (this._internals = new WorkloadInternals(this, accepted));
    this.replicas = internals.replicas;
    this.hasAutoscaler = props.autoscale !== undefined;
    this.statefulSet = this.apiObject = this.node.defaultChild = internals.statefulSet;
    this.budget = internals.budget;
    this.select(kplus.LabelSelector.of({ labels: internals.labels.selector }));

    // cdk8s-plus assigns this property once, but fsGroup depends on the PVCs that are added later.
    Object.defineProperty(this, 'securityContext', { get: () => asPlusContext(internals.pod.securityContext) });
    props.volumes?.forEach((volume) => this.addVolume(volume));
    props.containers?.forEach((c) => this.addContainer(c));
    props.initContainers?.forEach((c) => this.addInitContainer(c));
    Registry.of(this).add(this);
    // The deny-all NetworkPolicy of cdk8s-plus would cut the members off from each other and from DNS.
    if (props.isolate) this.addNetworkPolicy({ restrictEgress: true });
  }

  /** The headless Service, which gives each pod its DNS name. Throws with `headlessService: { create: false }`. */
  public get service(): ApiObject {
    if (this._internals.ownService) return this._internals.ownService;
    throw new Error(
      `${this.node.path} has no Service of its own, because headlessService.create is false; use the object that declares "${this._internals.serviceName}"`,
    );
  }

  /** The names that belong to the StatefulSet: pod names, DNS names, PVC names and peer lists. */
  public get identity(): StatefulIdentity {
    return this._internals.identity;
  }

  /** The problems that the rules find in the current objects, except the problems that you have acknowledged. Each read runs the rules on the whole app. */
  public get findings(): Finding[] {
    return Registry.of(this).findings(this);
  }

  /**
   * Labels and annotations of the pods.
   *
   * Unlike cdk8s-plus, this library does not add the label `cdk8s.io/metadata.addr`, which contains a hash of the
   * construct path.
   */
  public get podMetadata(): ApiObjectMetadataDefinition {
    return this._internals.podMetadata;
  }

  /**
   * Adds a container, and adds its ports to the Services.
   *
   * Fields that you do not set are omitted from the manifest, except those that `PodDefaults` adds.
   *
   * Mistakes that cdk8s-plus rejects, such as two ports with the same name, are reported during the synth. The invalid
   * parts are left out of the returned container.
   *
   * @param cont the container, as in cdk8s-plus
   */
  public addContainer(cont: kplus.ContainerProps): kplus.Container {
    const { restartPolicy, ...rest } = copyInput(cont);
    if (restartPolicy !== undefined) {
      this._internals.report({
        field: `addContainer(${JSON.stringify(cont.name ?? 'main')}).restartPolicy`,
        message: `restartPolicy ${restartPolicy} is allowed only on an init container: the API server rejects the pod`,
        fix: 'make it a sidecar with addInitContainer(), or leave restartPolicy out',
      });
    }
    return this._internals.pod.container('addContainer', rest, (props) => super.addContainer(props));
  }

  /**
   * Adds an init container, or a sidecar with `restartPolicy: ALWAYS`.
   *
   * Mistakes that cdk8s-plus rejects, such as a probe on an init container that is not a sidecar, are reported during
   * the synth. The invalid parts are left out of the returned container.
   *
   * @param cont the container, as in cdk8s-plus
   */
  public addInitContainer(cont: kplus.ContainerProps): kplus.Container {
    return this._internals.pod.container('addInitContainer', copyInput(cont), (props) => super.addInitContainer(props));
  }

  /**
   * Adds a volume to the pods. Mounting a volume already adds it. Two different volumes with the same name are an error at synth.
   *
   * @param vol the volume, as in cdk8s-plus
   */
  public addVolume(vol: kplus.Volume): void {
    const known = this.volumes.find((volume) => volume.name === vol.name);
    if (known === undefined) super.addVolume(vol);
    if (known !== undefined && known !== vol) {
      this._internals.report({
        ruleId: 'volume-name-unique',
        field: `volume ${JSON.stringify(vol.name)}`,
        message: `two volumes are called ${JSON.stringify(vol.name)}: the pod cannot be created`,
        fix: 'rename one of them, or add the same object once',
      });
    }
  }

  /**
   * Sets fields of a container that cdk8s-plus does not support.
   *
   * @param container a container of this workload
   * @param options the fields
   */
  public extendContainer(container: kplus.Container, options: ContainerExtrasOptions): void {
    this._internals.pod.extend(container, copyInput(options));
  }

  /**
   * Adds a volume claim template, which gives each pod its own PVC named `<name>-<statefulset>-<ordinal>`.
   *
   * @param name name of the volume claim template: a DNS label that is unique in the StatefulSet
   * @param options the size, StorageClass and other options
   * @returns the template, which you mount on a container with `mount()`
   */
  public claim(name: string, options: ClaimOptions): ClaimTemplate {
    this._internals.forgetIdentity();
    const template = this._internals.pod.claim(name, copyInput(options));
    if (options?.growTo !== undefined) {
      const field =
        this._internals.props._ofServer && name === 'data' ? 'growTo' : `claim(${JSON.stringify(name)}).growTo`;
      growClaims(this._internals.memberClaims, template._toTemplate(), options.growTo, field);
      this._internals.use.derived('the list of PVCs that growTo renders');
    }
    return template;
  }

  /**
   * Restores the PVCs of individual pods, each from its own VolumeSnapshot.
   *
   * These PVCs are rendered before the StatefulSet, which then uses them. A PVC that already exists is never restored
   * again. While the call is there, an init container keeps these pods from starting on an empty volume, so removing
   * the call restarts the pods.
   *
   * Read docs/guides/recovery.md#restore-from-volume-snapshots first. Flux needs `startPods: false`, and
   * `kubectl apply --prune` deletes the PVCs when you remove this call.
   *
   * @param claim name of a volume claim template that you have already declared; `data` for a server class
   * @param options the snapshots, and the pods that they belong to
   * @returns the PVCs, with the construct IDs `Claim-<claim>-<ordinal>`
   */
  public restoreClaims(claim: string, options: RestoreClaimsOptions): ApiObject[] {
    return restoreClaims(this._internals.memberClaims, this._internals.pod.claimTemplates, claim, options);
  }

  /**
   * Returns the list of members in the format that your software expects. For placeholders and examples, see
   * `StatefulIdentity.peers`.
   *
   * @param template entry for one member, for example `{name}=https://{fqdn}:2380`
   * @param options separator and selection
   */
  public peers(template: string, options: PeersOptions = {}): string {
    return this.identity.peers(template, options);
  }

  /**
   * Returns the list of members without the pod that reads it, for a server that stops trying once it has joined itself.
   *
   * Use it in a template of `addPodFile()`, or in a shell script outside single quotes. It does not work in plain `args`
   * or `env`, because those are the same in all pods. With a single member, the list is empty.
   *
   * @param template entry for one member, with the placeholders of `peers()`
   * @param options separator and selection
   */
  public otherPeers(template: string, options: PeersOptions = {}): string {
    return this.identity.otherPeers(template, options);
  }

  /**
   * Returns a string that contains the pod's own name, for example its address.
   *
   * Use it in `command`, `args` and `env`. No shell is needed, because the kubelet expands `$(POD_NAME)`. For a file,
   * use `addPodFile()`. For a probe or a hook, run a shell and use `selfShell()`.
   *
   * @param template for example `https://{fqdn}:2380`
   */
  public self(template: string): string {
    return this.identity.self(template);
  }

  /**
   * Returns a string that contains the pod's own name, for use in a shell script.
   *
   * The shell expands `${POD_NAME}`. Unlike `self()`, this method supports arithmetic with the ordinal.
   *
   * Shell scripts in the pod template use the same variables without braces, so that Flux does not
   * substitute them.
   *
   * @param template for example `server-id={ordinal+100}`
   */
  public selfShell(template: string): string {
    return this.identity.selfShell(template);
  }

  /**
   * Gives each pod its own read-only file, for example a configuration file with the pod's ID and address.
   *
   * The placeholders of `StatefulIdentity.peers`, such as `{fqdn}` and `{ordinal+1}`, are replaced during the synth.
   * Ordinary words such as `{name}` are replaced only if you set `literals`. All other text stays as it is, including other braces, `${name}` and `{{name}}`. The files are stored in the
   * ConfigMap `<statefulset>-pod-files`, so do not put passwords in them.
   *
   * A changed template or override restarts all pods. Scaling restarts none, unless it changes the template, as it does
   * with `peers()`. There are files only for `replicas` or `autoscale.max` pods, so do not scale beyond that by hand.
   *
   * @param path absolute path of the file in the containers; it cannot be inside a mounted ConfigMap or Secret
   * @param template text of the file, for example `node.id={ordinal}`
   * @param options different texts for single pods, and the containers that get the file
   */
  public addPodFile(path: string, template: string, options: PodFileOptions = {}): void {
    const files = (this._internals.pod.files ??= new PodFiles(this, this._internals.make));
    this._internals.report(...files.add({ ...copyInput(options), path, template }));
    this._internals.use.own();
    this._internals.use.derived('the list of files that addPodFile() renders');
  }

  /**
   * Returns the full DNS name of a pod. If the StatefulSet has no pod with this ordinal, the synth fails.
   *
   * @param ordinal ordinal of the pod
   */
  public fqdn(ordinal: number): string {
    return this.identity._pod(ordinal, `fqdn(${ordinal})`).fqdn;
  }

  /**
   * Returns the full DNS name of a pod's own Service.
   *
   * The address of that Service exists before the pod does, and stays the same when the pod is replaced. Requires
   * `addPeerServices()`. If the StatefulSet has no pod with this ordinal, the synth fails.
   *
   * @param ordinal ordinal of the pod
   * @see StatefulWorkload.addPeerServices
   */
  public peerFqdn(ordinal: number): string {
    return this.identity._pod(ordinal, `peerFqdn(${ordinal})`).peerFqdn;
  }

  /**
   * Returns a container command that differs between pods, for example for the first pod and the others. The image needs a shell (`/bin/sh`).
   * The container's `args` are appended.
   *
   * @param options the commands
   */
  public byOrdinal(options: ByOrdinalOptions): string[] {
    const { identity } = this;
    const { cases, problems } = ordinalCases(options, identity);
    this._internals.use.own();
    this._internals.report(...problems);
    return byOrdinalCommand(labels.POD_NAME_ENV, cases, options.others);
  }

  /**
   * Adds a Service for clients, with one address for all ready pods.
   *
   * You can also select a single pod or the pods with a label, keep clients on the same pod, and set IP families and traffic policies. If you need a `Service` of cdk8s-plus,
   * for example for an Ingress, use `exposeViaService()`.
   *
   * @param options name, type and ports
   */
  public addClientService(options: ClientServiceOptions = {}): ApiObject {
    return this._internals.services.addClient(copyInput(options));
  }

  /**
   * Adds a Service for clients and returns it as a cdk8s-plus `Service`, like the method of the same name on a
   * `Deployment`.
   *
   * Use it for an `Ingress`, `bind()` or `selectLabel()`. The labels, selector and ports are taken from the
   * StatefulSet. This Service is separate from the headless Service (`service`).
   *
   * @param options the ports, type and name (`<statefulset>-client` by default)
   * @see StatefulWorkload.addClientService
   */
  public exposeViaService(options: ExposeViaServiceOptions = {}): kplus.Service {
    return this._internals.services.expose(copyInput(options));
  }

  /**
   * Adds an Ingress for HTTP requests from outside the cluster, and a Service behind it. If the containers have several ports, say which one to use,
   * for example `{ ports: [{ port: 9200 }] }`.
   *
   * @param path path of the requests, for example `/`
   * @param options options of `exposeViaService()`, the type of the path, and an existing Ingress to extend
   */
  public exposeViaIngress(path: string, options: ExposeViaIngressOptions = {}): kplus.Ingress {
    return this._internals.services.expose(copyInput(options)).exposeViaIngress(path, options);
  }

  /**
   * Adds a Service for each pod, named `<statefulset>-<ordinal>-peer`, so that DNS caching does not keep members from
   * finding each other.
   *
   * The name and address of each Service exist before the pod does, and stay the same when the pod is replaced, so a
   * cached DNS answer is never stale. The Services include pods that are not ready. Use them if you cannot change the
   * cluster's DNS (see `CoreDnsPatch`).
   *
   * The Services have no effect until you use their names: write `{peer}` or `{peerFqdn}` in `peers()`, `self()` and
   * `selfShell()`, or call `peerFqdn(0)`. `certificateNames()` includes their names if you call it after this method.
   *
   * Read docs/guides/cluster-dns.md#give-each-pod-a-stable-address first. Each member adds a Service that every node
   * must handle, connections go through kube-proxy, and members are reached at an address other than their pod IP. This
   * affects software that announces or verifies addresses, and members that connect to themselves (hairpin traffic).
   *
   * @param options protocols, IP families and annotations
   * @returns the Services, ordered by ordinal, with the construct ids `PeerService-<ordinal>`
   * @see kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L455 (the label statefulset.kubernetes.io/pod-name)
   */
  public addPeerServices(options: PeerServicesOptions = {}): ApiObject[] {
    this._internals.forgetIdentity();
    return this._internals.services.addPeers(copyInput(options));
  }

  /**
   * Adds a Service for each pod, named `<statefulset>-<ordinal>-external`, through which clients outside the cluster
   * reach that pod.
   *
   * The Service forwards traffic even if the pod is not ready. The `host` template gives the DNS name of each Service,
   * and `certificateNames()` includes these names if you call it after this method. Pass the same template to `self()` to get
   * the address that a member should advertise.
   *
   * The workload's NetworkPolicy leaves this port open to everyone, so the server must require a password on it.
   *
   * @param options host, port, and load balancers or node ports
   * @returns the Services, ordered by ordinal, with the construct ids `ExternalService-<ordinal>`
   */
  public addExternalServices(options: ExternalServicesOptions): ApiObject[] {
    const services = this._internals.services.addExternal(copyInput(options));
    this._internals.forgetIdentity();
    return services;
  }

  /**
   * Adds a NetworkPolicy that allows only the members and the clients that you list to connect to the pods.
   *
   * Peer Services keep working. The Jobs of `addJob()` are admitted. Without `clients` or `clientGroups`, no other pod can
   * connect, even through a client Service.
   *
   * @param options which clients can connect to the pods, and what the pods can connect to
   */
  public addNetworkPolicy(options: PeerNetworkPolicyOptions = {}): ApiObject {
    return this._internals.services.addPolicy(copyInput(options));
  }

  /**
   * Returns the DNS names (subject alternative names) for a TLS certificate that all pods share.
   *
   * The list has the names of the headless Service, each pod, the client Services, the peer Services and the external
   * addresses. Call this method after you have added all Services; otherwise the synth fails. Add the host names of
   * Ingresses and load balancers yourself.
   */
  public certificateNames(): string[] {
    const { identity } = this;
    this._internals.use.certificateWithClients();
    const ofClients = this._internals.services.clientNames.flatMap((service) =>
      serviceNames({ ...identity._names, service }),
    );
    return [...new Set([...identity.tlsNames(), ...ofClients])];
  }

  /**
   * Adds a Job that sets up the running servers, for example one that initializes the cluster or creates its users.
   *
   * The Job has the user, security settings, pull secrets, nodes and `PlatformDefaults` of the workload, and by default
   * the image of its first container. The workload's NetworkPolicies admit it. It starts together with the pods, and
   * retries its command until that succeeds or the deadline passes.
   *
   * The Job is named `<statefulset>-<name>-<hash>`. The hash changes with its pod template and with the ConfigMaps that it
   * reads, so each such change runs a new Job. The command must therefore be safe to repeat. See docs/guides/jobs.md.
   *
   * @param name name of the Job within this workload: a DNS label, such as `setup`
   * @param options the command, its variables and volumes, and the deadline
   * @returns the Job, with the construct ID `Job-<name>`; its `name` lacks the hash, which is computed during the synth
   */
  public addJob(name: string, options: JobOptions): ApiObject {
    const job = this._internals.jobs.add(name, copyInput(options ?? {}));
    this._internals.services.admitJobs({ [labels.JOB_OF_LABEL]: this.name });
    return job;
  }

  /**
   * Restarts the pods when the data in a ConfigMap or Secret changes, which Kubernetes does not do by itself.
   *
   * The pods are replaced according to `updatePolicy`. They get a hash of the final data in the annotation
   * `cdk8s-stateful.dev/config-hash`. Labels and the order of keys and calls do not affect the hash. The objects are
   * hashed in the order of their names, so renaming one of several objects can change it. Anyone who can read
   * the pods can test guesses against the hash, so do not use this method for Secrets that are easy to guess.
   *
   * @param sources ConfigMaps and Secrets that your app creates, as cdk8s-plus constructs or API objects; objects that
   * you import by name are not supported
   */
  public restartOnChange(...sources: IConstruct[]): void {
    this._internals.report(...this._internals.configuration.add(sources));
  }

  /**
   * Accepts the findings of a rule for this workload, so that they are no longer reported.
   *
   * @param ruleId id of the rule, for example `pdb-quorum`
   * @param reason why you accept it
   */
  public acknowledge(ruleId: string, reason: string): void {
    this._internals.declaration.acknowledge(ruleId, reason);
  }

  /**
   * Returns the labels that select the pods of this StatefulSet, for cdk8s-plus network policies and scheduling rules.
   */
  public toPodSelectorConfig(): kplus.PodSelectorConfig {
    const { namespace } = this.metadata;
    return {
      labelSelector: kplus.LabelSelector.of({ labels: this.matchLabels }),
      namespaces: namespace ? { names: [namespace] } : undefined,
    };
  }

  /** Adds to the selector, which cannot change once the StatefulSet exists. Grown and restored PVCs get its labels too. */
  public select(...selectors: kplus.LabelSelector[]): void {
    super.select(...selectors);
    this._internals.memberClaims.addSelectorLabels(this.matchLabels);
  }

  /** Called by a cdk8s-plus autoscaler that targets this workload. You do not need to call it. */
  public markHasAutoscaler(): void {
    this.hasAutoscaler = true;
  }

  /** Returns the information that a cdk8s-plus autoscaler needs. You do not need to call it. */
  public toScalingTarget(): kplus.ScalingTarget {
    const { apiVersion, kind, name, containers } = this;
    return {
      apiVersion,
      kind,
      name,
      containers,
      replicas: this._internals.props.autoscale ? undefined : this._internals.props.replicas,
    };
  }
}
