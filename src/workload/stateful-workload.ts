import { ApiObject, ApiObjectMetadata, ApiObjectMetadataDefinition } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct, IConstruct } from 'constructs';
import { ClaimOptions, ClaimTemplate, RestoreClaimsOptions } from './claim-template';
import type { DefaultsLevel } from './defaults/level';
import { withDefaultMetadata } from './defaults/metadata';
import { type Defaults, defaultsOf, missedDefaults } from './defaults/scopes';
import { memberSelectorCheck } from './defaults/selected-by-defaults';
import { JobOptions } from './job-options';
import { Members } from './members';
import { attachedProblems } from './parts/attached';
import { budgetSpec } from './parts/budget';
import { ChosenCorrections } from './parts/chosen-corrections';
import { Configuration } from './parts/configuration';
import { DeclaredPod, labelSelector } from './parts/declared-pod';
import { protect } from './parts/deletion-protection';
import { growClaims } from './parts/grown-claims';
import { ignoredOptions, ignoredPodMetadata } from './parts/ignored-options';
import { MemberClaims } from './parts/member-claims';
import { mistypedProps } from './parts/mistyped-props';
import { ordinalCases } from './parts/ordinal-cases';
import { plusPropProblems } from './parts/plus-props';
import { PodFiles } from './parts/pod-files';
import { podProblems } from './parts/pod-parts';
import { watchWorkload } from './parts/read-later';
import { resolvedProps } from './parts/resolved-props';
import { restoreClaims } from './parts/restored-claims';
import { asPlusContext } from './parts/security-context';
import { addServer, withSoftware } from './parts/server';
import { setName } from './parts/set-name';
import { type PolicyCheck, SetServices } from './parts/set-services';
import { WorkloadJob } from './parts/workload-job';
import { PeersOptions } from './peers';
import { PodDefaults } from './pod-defaults';
import { byOrdinalCommand } from './renderers/by-ordinal';
import { compact } from './renderers/json';
import type * as kube from './renderers/kubernetes';
import { headlessServiceSpec } from './renderers/service';
import { statefulSetSpec } from './renderers/stateful-set';
import {
  ClientServiceOptions,
  ExternalServicesOptions,
  HeadlessServiceOptions,
  PeerNetworkPolicyOptions,
  PeerServicesOptions,
} from './service-options';
import { StatefulIdentity } from './stateful-identity';
import {
  ByOrdinalOptions,
  ContainerExtrasOptions,
  PodFileOptions,
  StatefulWorkloadProps,
} from './stateful-workload-props';
import { guardInHelmChart } from './synth/helm-chart';
import { declaredEntries, plain } from './synth/plain';
import { ObjectFactory, PlainObject } from './synth/plain-object';
import { Registry } from './synth/registry';
import { UpdatePolicy } from './update-policy';
import { unusableRoleProblems } from './validation/api-token';
import type { AppObjects } from './validation/app-objects';
import { autoscaledBudgetProblems } from './validation/autoscaled-budget';
import { type ChangeCheck, changedProp, watch } from './validation/changed-props';
import { claimsElsewhere } from './validation/claims-elsewhere';
import { Declaration } from './validation/declaration';
import type { DefaultNamespaceUse } from './validation/default-namespace';
import { missedZoneProblems } from './validation/dns-zones';
import { labelProblems } from './validation/label-problems';
import { ownNameProblems } from './validation/own-name-places';
import type { DeclarationProblem, SynthCheck } from './validation/problem';
import { removedServiceProblems, removedSourceProblems } from './validation/removed-objects';
import { rootWithoutCapabilitiesProblems } from './validation/root-without-capabilities';
import { fewestReplicas, wholeSeconds } from './validation/scale-problems';
import { isTargetOfAutoscaler, scaleTarget } from './validation/scale-targets';
import { ClusterSettings, settings } from './validation/settings';
import { sharedClaimProblems } from './validation/shared-props';
import { unknownUserProblems } from './validation/unknown-user';
import * as labels from '../model/identity/labels';
import { DEFAULT_NAMESPACE, serviceNames } from '../model/identity/names';
import type { ObjectSet } from '../model/objects/object-set';
import type { SetView } from '../model/objects/set-view';
import { Finding } from '../rules/finding';
import { Target } from '../rules/rule';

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
   * The prop `securityContext`, completed with the defaults of cdk8s-plus, which this library does not render.
   *
   * This property and the `securityContext` of each container match the manifest only with `PodDefaults.baseline()`.
   * Otherwise they ignore `runAs`, `PodDefaults` and `PlatformDefaults`. To test what the pods get, including JSON
   * patches, read `statefulSet.toJson().spec.template.spec`.
   */
  declare public readonly securityContext: kplus.PodSecurityContext;
  /** @internal */
  public readonly _objects: PlainObject[] = [];
  /** @internal */
  public readonly _target: Target;
  /** Whether a server class owns this workload. Findings then name the props of that class. @internal */
  public _inServerClass = false;
  /** @internal */
  public readonly _corrections: ChosenCorrections;
  /** What `PlatformDefaults` has set in the scopes around the workload. @internal */
  public readonly _defaults: Defaults;
  /** The KiB that an `emptyDir` may have to hold, if a server class knows that. @internal */
  public _roomOf?: (volume: string) => number;
  /** The name of the PVC with the backups of a server class, which `preventDeletion` protects too. @internal */
  public _backupClaim?: string;
  protected readonly apiObject: ApiObject;

  private readonly jobs: WorkloadJob[] = [];
  private readonly props: StatefulWorkloadProps;
  private readonly serviceName: string;
  private readonly ownService?: ApiObject;
  private readonly settings: ClusterSettings;
  private readonly members: Members;
  private readonly level: DefaultsLevel;
  private readonly selectorLabels: { [key: string]: string };
  /** Recommended labels of the pods. */
  private readonly appLabels: { [key: string]: string };
  private readonly objectLabels: { [key: string]: string };
  private readonly declaration: Declaration;
  private readonly registry: Registry;
  private readonly configuration = new Configuration();
  private readonly declaredPod: DeclaredPod;
  private readonly setServices: SetServices;
  private readonly memberClaims: MemberClaims;
  private readonly synthChecks: SynthCheck[] = [];
  /** Who has called `markHasAutoscaler()`. An autoscaler may have been removed from the app since. */
  private markedBy?: 'autoscaler' | 'user';
  /** These check the props that are read when the pods' metadata or the identity is first needed. */
  private readonly changesOfPodMetadata: ChangeCheck[];
  private readonly changesOfIdentity: ChangeCheck;
  private podMeta?: ApiObjectMetadataDefinition;
  /** The cached identity. It is cleared when a volume claim template or per-pod Services are added. */
  private known?: StatefulIdentity;

  /**
   * @param scope the chart, or a construct in it
   * @param id name of the construct in its scope, and in lowercase with dashes that of the objects, unless `metadata` has another one
   * @param props properties of the workload
   */
  public constructor(scope: Construct, id: string, props: StatefulWorkloadProps = {}) {
    props = resolvedProps(withSoftware(props));
    // cdk8s-plus would add containers and volumes before this class is initialized, and its `isolate` would select the
    // pods by a hash of the construct path.
    const later = { containers: undefined, initContainers: undefined, volumes: undefined };
    super(scope, id, {
      ...props,
      ...later,
      terminationGracePeriod: wholeSeconds(props.terminationGracePeriod),
      isolate: false,
      select: false,
      spread: false,
    });
    this.props = props;
    this.changesOfPodMetadata = [watch('', props, ['podMetadata']), watch('', { selector: props.selector })];
    this.changesOfIdentity = watch('', props, ['autoscale']);
    this._defaults = defaultsOf(scope);
    this._corrections = new ChosenCorrections(props.corrections);
    this.settings = settings(this, props.kubernetesVersion, props.clusterDomain);
    this._target = this.settings.target;
    this.members = props.members ?? Members.independent();
    this.level = (props.podDefaults ?? PodDefaults.recommended())._level;
    this.replicas = fewestReplicas(props);
    this.hasAutoscaler = props.autoscale !== undefined;
    this.registry = Registry.of(this);

    const { name, problems: ofName } = setName(this, props.metadata?.name, 'metadata.name');
    const [app, instance] = [props.app?.name ?? name, props.app?.instance ?? name];
    const parts = definedEntries({
      [labels.APP_COMPONENT]: props.app?.component,
      [labels.APP_PART_OF]: props.app?.partOf,
    });
    const own = labels.selectorLabels(app, instance, props.untracked ? labels.SET_LABEL : undefined);
    this.appLabels = { ...own, ...parts };
    this.objectLabels = props.commonLabels ?? {
      ...labels.selectorLabels(app, instance),
      ...parts,
      [labels.APP_MANAGED_BY]: 'cdk8s',
      ...props.metadata?.labels,
    };
    this.selectorLabels = props.selector ?? own;
    this.select(kplus.LabelSelector.of({ labels: this.selectorLabels }));

    const governing = props.headlessService ?? {};
    this.serviceName = governing.name ?? name;
    if (governing.create !== false) this.ownService = this.addHeadlessService(governing);
    this.statefulSet = this.object('StatefulSet', 'apps/v1', 'StatefulSet', { ...props.metadata, name }, () =>
      this.spec(),
    );
    guardInHelmChart(this.statefulSet);
    this.apiObject = this.statefulSet;
    this.node.defaultChild = this.statefulSet;
    this.declaration = new Declaration(this, props, this.settings, this.members, () => this.registry.changed());
    this.declaration.report(...ofName, ...plusPropProblems(props), ...mistypedProps(props), ...missedDefaults(scope));
    this.declaration.report(...labelProblems(this.selectorLabels, props.podMetadata?.labels), ...ignoredOptions(props));
    this.declaration.expectUnchanged(...watchWorkload(props));
    this.declaredPod = new DeclaredPod(this, props, this.level, this.declaration, this.registry);
    if (this.level === 'baseline') {
      // cdk8s-plus assigns this property once, but fsGroup depends on the PVCs that are added later.
      Object.defineProperty(this, 'securityContext', { get: () => asPlusContext(this.declaredPod.securityContext) });
    }
    const make = (...object: Parameters<ObjectFactory>) => this.object(...object);
    this.setServices = new SetServices(this, this.declaration, this.declaredPod, make, governing);
    this.memberClaims = new MemberClaims(this, make);
    this.budget = this.addBudget(name);
    const { podLabels } = this._defaults;
    if (podLabels) this._checkAtSynth(memberSelectorCheck(this, podLabels, this.declaredPodLabels()));
    protect(this, props, make, this.declaration.namespace, () => this.declaredPod.claimNames);

    if (props.software !== undefined || props.server !== undefined) {
      this.declaration.report(...addServer(this, props));
      this.declaredPod.inspectScripts();
    }
    props.volumes?.forEach((volume) => this.addVolume(volume));
    props.containers?.forEach((c) => this.addContainer(c));
    props.initContainers?.forEach((c) => this.addInitContainer(c));
    this.registry.add(this);
    // The deny-all NetworkPolicy of cdk8s-plus would cut the members off from each other and from DNS.
    if (props.isolate) this.addNetworkPolicy({ restrictEgress: true });
  }

  /** The headless Service, which gives each pod its DNS name. Throws with `headlessService: { create: false }`. */
  public get service(): ApiObject {
    if (this.ownService) return this.ownService;
    throw new Error(
      `${this.node.path} has no Service of its own, because headlessService.create is false; use the object that declares "${this.serviceName}"`,
    );
  }

  /** The names that belong to the StatefulSet: pod names, DNS names, PVC names and peer lists. */
  public get identity(): StatefulIdentity {
    if (this.known) return this.known;
    this.declaration.report(...this.changesOfIdentity());
    const { props, _target: target } = this;
    const identity = new StatefulIdentity({
      setName: this.name,
      serviceName: this.serviceName,
      namespace: this.declaration.namespace,
      clusterDomain: target.clusterDomain,
      start: props.ordinalsStart,
      replicas: this.replicas,
      maxReplicas: props.autoscale?.max,
      bootstrapSize: this.members.bootstrapSize,
      bootstrapTogether: this.members.bootstrapTogether,
      claims: this.declaredPod.claimNames,
      kubernetesMinor: target.minor,
      peerServices: this.setServices.ofEachPod,
      externalHost: this.setServices.externalHost,
    });
    identity._watch = this.declaration.use;
    return (this.known = identity);
  }

  /** The problems that the rules find in the current objects, except the problems that you have acknowledged. */
  public get findings(): Finding[] {
    return [...this.registry.findings(this)];
  }

  /**
   * Labels and annotations of the pods.
   *
   * Unlike cdk8s-plus, this library does not add the label `cdk8s.io/metadata.addr`, which contains a hash of the
   * construct path.
   */
  public get podMetadata(): ApiObjectMetadataDefinition {
    if (!this.podMeta) {
      this.declaration.report(...this.changesOfPodMetadata.flatMap((check) => check()));
      const { podMetadata } = this.props;
      this.podMeta = new ApiObjectMetadataDefinition({
        ...podMetadata,
        labels: { ...this._defaults.podLabels, ...this.declaredPodLabels() },
        annotations: { ...this._defaults.podAnnotations, ...podMetadata?.annotations },
        apiObject: this.apiObject,
      });
    }
    return this.podMeta;
  }

  /**
   * Adds a container, and adds its ports to the Services.
   *
   * Fields that you do not set are omitted from the manifest, except those that `PodDefaults` adds. The container's
   * `securityContext` may still report the defaults of cdk8s-plus, so read what is rendered from `statefulSet.toJson()`.
   *
   * Mistakes that cdk8s-plus rejects, such as two ports with the same name, are reported during the synth. The invalid
   * parts are left out of the returned container.
   *
   * @param cont the container, as in cdk8s-plus
   */
  public addContainer(cont: kplus.ContainerProps): kplus.Container {
    const { restartPolicy, ...rest } = cont;
    if (restartPolicy !== undefined) {
      this.declaration.report({
        field: `addContainer(${JSON.stringify(cont.name ?? 'main')}).restartPolicy`,
        message: `restartPolicy ${restartPolicy} is allowed only on an init container: the API server rejects the pod`,
        fix: 'make it a sidecar with addInitContainer(), or leave restartPolicy out',
      });
    }
    return this.declaredPod.container('addContainer', rest, (props) => super.addContainer(props));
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
    return this.declaredPod.container('addInitContainer', cont, (props) => super.addInitContainer(props));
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
      this.declaration.report({
        ruleId: 'volume-name-unique',
        field: `volume ${JSON.stringify(vol.name)}`,
        message: `two volumes are called ${JSON.stringify(vol.name)}: the pod cannot be created`,
        fix: 'rename one of them, or add the same object once',
      });
    }
    this.registry.changed();
  }

  /**
   * Sets fields of a container that cdk8s-plus does not support.
   *
   * @param container a container of this workload
   * @param options the fields
   */
  public extendContainer(container: kplus.Container, options: ContainerExtrasOptions): void {
    this.declaredPod.extend(container, options);
  }

  /**
   * Adds a volume claim template, which gives each pod its own PVC named `<name>-<statefulset>-<ordinal>`.
   *
   * @param name name of the volume claim template: a DNS label that is unique in the StatefulSet
   * @param options the size, StorageClass and other options
   * @returns the template, which you mount on a container with `mount()`
   */
  public claim(name: string, options: ClaimOptions): ClaimTemplate {
    this.known = undefined;
    const template = this.declaredPod.claim(name, options);
    if (options?.growTo !== undefined) {
      const field = this._inServerClass && name === 'data' ? 'growTo' : `claim(${JSON.stringify(name)}).growTo`;
      growClaims(this.memberClaims, template._toTemplate(), options.growTo, field);
      this.declaration.use.fromReplicas.push('the list of PVCs that growTo renders');
    }
    return template;
  }

  /**
   * Restores the PVCs of individual pods, each from its own VolumeSnapshot.
   *
   * These PVCs are rendered before the StatefulSet, which then uses them. A PVC that already exists is never restored
   * again.
   *
   * Read docs/guides/recovery.md#restore-from-volume-snapshots first. Flux applies the StatefulSet before the PVCs, and
   * `kubectl apply --prune` deletes the PVCs when you remove this call.
   *
   * @param claim name of a volume claim template that you have already declared; `data` for a server class
   * @param options the snapshots, and the pods that they belong to
   * @returns the PVCs, with the construct IDs `Claim-<claim>-<ordinal>`
   */
  public restoreClaims(claim: string, options: RestoreClaimsOptions): ApiObject[] {
    return restoreClaims(this.memberClaims, this.declaredPod.claimTemplates, claim, options);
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
   * With `corrections`, shell scripts in the pod template use the same variables without braces, so that Flux does not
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
   * The placeholders of `StatefulIdentity.peers`, such as `{name}`, `{fqdn}` and `{ordinal+1}`, are replaced during the
   * synth. All other text stays as it is, including other braces, `${name}` and `{{name}}`. The files are stored in the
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
    const files = (this.declaredPod.files ??= new PodFiles(this, (...object) => this.object(...object)));
    this.declaration.expectUnchanged(watch(`addPodFile(${JSON.stringify(path)}).`, { ...options }));
    this.declaration.report(...files.add({ ...options, path, template }));
    this.declaration.use.own();
    this.declaration.use.derived('the list of files that addPodFile() renders', false);
    this.registry.changed();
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
    this.declaration.use.own();
    this.declaration.report(...problems);
    return byOrdinalCommand(labels.POD_NAME_ENV, cases, options.others, !this.declaredPod.braces.drops());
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
    return this.setServices.addClient(options);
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
  public exposeViaService(options: kplus.DeploymentExposeViaServiceOptions = {}): kplus.Service {
    return this.setServices.expose(options);
  }

  /**
   * Adds an Ingress for HTTP requests from outside the cluster, and a Service behind it. If the containers have several ports, say which one to use,
   * for example `{ ports: [{ port: 9200 }] }`.
   *
   * @param path path of the requests, for example `/`
   * @param options options of `exposeViaService()`, the type of the path, and an existing Ingress to extend
   */
  public exposeViaIngress(path: string, options: kplus.ExposeDeploymentViaIngressOptions = {}): kplus.Ingress {
    return this.setServices.expose(options).exposeViaIngress(path, options);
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
    this.known = undefined;
    return this.setServices.addPeers(options);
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
    const services = this.setServices.addExternal(options);
    this.known = undefined;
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
    return this.setServices.addPolicy(options);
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
    this.declaration.use.certificateWithClients();
    const ofClients = this.setServices.clientNames.flatMap((service) => serviceNames({ ...identity._names, service }));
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
    const known = this.declaration.textOf('addJob', name);
    const id = `Job-${known}`;
    const earlier = this.node.tryFindChild(id);
    if (earlier) {
      this.declaration.report({
        field: `addJob(${JSON.stringify(known)})`,
        message: 'the workload already has a Job with this name',
        fix: 'give each Job its own name',
      });
      return earlier as ApiObject;
    }
    const source = { owner: this, objectLabels: this.objectLabels, members: () => this.declaredPod.declaredSpec() };
    const job = new WorkloadJob(source, id, known, options ?? {});
    this.setServices.admitJobs({ [labels.JOB_OF_LABEL]: this.name });
    this._checkAtSynth((app) => job.check(app));
    this.jobs.push(job);
    return job.object;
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
    this.declaration.report(...this.configuration.add(sources));
    this.registry.changed();
  }

  /**
   * Accepts the findings of a rule for this workload, so that they are no longer reported.
   *
   * @param ruleId id of the rule, for example `pdb-single-replica`
   * @param reason why you accept it
   */
  public acknowledge(ruleId: string, reason: string): void {
    this.declaration.acknowledge(ruleId, reason);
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
    // The constructors call this method before there are any PVCs.
    this.memberClaims?.addSelectorLabels(this.matchLabels);
  }

  /** Called by a cdk8s-plus autoscaler that targets this workload. You do not need to call it. */
  public markHasAutoscaler(): void {
    this.hasAutoscaler = true;
    this.markedBy = isTargetOfAutoscaler(this) ? 'autoscaler' : 'user';
    this.registry.changed();
  }

  /** Returns the information that a cdk8s-plus autoscaler needs. You do not need to call it. */
  public toScalingTarget(): kplus.ScalingTarget {
    const { apiVersion, kind, name, containers } = this;
    return { apiVersion, kind, name, containers, replicas: this.props.autoscale ? undefined : this.props.replicas };
  }

  /** @internal */
  public _problems(app: AppObjects): readonly Finding[] {
    const pod = this.declaredPod;
    const exposed = this.containers.length === 0 ? [] : this.setServices.problems();
    const { parts } = pod;
    pod.inspectScripts();
    const put = [...podProblems(parts), ...claimsElsewhere(this, parts.claims), ...(pod.files?.problems() ?? [])];
    return this.declaration.findings(this.setServices.recordPorts(), this.hasAutoscaler, [
      ...put,
      ...exposed,
      ...sharedClaimProblems(this, parts.claims),
      ...ignoredPodMetadata(this.podMetadata),
      ...removedServiceProblems(this, this.ownService, app),
      ...removedSourceProblems(this, this._objects, app),
      ...attachedProblems(pod.attached),
      ...this.synthChecks.flatMap((check) => check(app)),
      ...this._corrections.problems(this._inServerClass ? 'server class' : 'workload'),
    ]);
  }

  /** @internal */
  public _autoscalerProblems(scaled: ReadonlySet<string>, app: AppObjects): readonly Finding[] {
    if (this.markedBy === 'user' || scaled.has(scaleTarget(this.metadata.namespace, this.name))) return [];
    if (this.markedBy === 'autoscaler') return app.hasAutoscalerOf(this) ? [] : this.declaration.autoscalerRemoved();
    return this.declaration.unscaled();
  }

  /** @internal */
  public _tokenProblems(statefulSet: any, permissions: ObjectSet): readonly Finding[] {
    const { automountServiceAccountToken, serviceAccount } = this.props;
    const isOurDefault = this.level !== 'none' && automountServiceAccountToken === undefined;
    // A role that is bound to the default ServiceAccount is meant for other pods, not for those of a server class.
    const needsNoApi = this._inServerClass && serviceAccount === undefined;
    return isOurDefault && !needsNoApi ? this.declaration.open(unusableRoleProblems(statefulSet, permissions)) : [];
  }

  /** @internal */
  public _ownNameProblems(statefulSet: any, chart: ObjectSet): readonly Finding[] {
    return this.declaration.open(ownNameProblems(statefulSet, chart, this.declaration.use));
  }

  /** @internal */
  public _omissionProblems(set: SetView, inDefault: DefaultNamespaceUse, app: AppObjects): readonly Finding[] {
    const { namespace = DEFAULT_NAMESPACE } = this.declaration;
    const names = { service: this.serviceName, namespace, domain: this._target.clusterDomain };
    const ofUser = this.level === 'restricted' ? this.userProblems(set) : [];
    const ofNames = [...inDefault.problems(this, set.object), ...missedZoneProblems(this, names, set.object, app)];
    return this.declaration.open([...ofUser, ...ofNames]);
  }

  /** Reports mistakes in the props of a construct that is built on this one. @internal */
  public _report(...problems: DeclarationProblem[]): void {
    this.declaration.report(...problems);
  }

  /** Opens ports to a client in all NetworkPolicies of the workload, including those that are added later. @internal */
  public _admit(client: kplus.INetworkPolicyPeer, ports: readonly string[]): void {
    this.setServices.admitted.push({ client, ports });
    this.registry.changed();
  }

  /** Lets the pods connect to a peer even if a network policy restricts their egress. @internal */
  public _allowUpstream(upstream: kplus.INetworkPolicyPeer): void {
    this.setServices.upstreams.push(upstream);
    this.registry.changed();
  }

  /** Adds a TCP port to the headless Service alone, so that the pod template stays as it is. @internal */
  public _addMemberPort(name: string, number: number): void {
    this.declaredPod.memberPorts.push({ name, number, appProtocol: 'tcp', targetable: false });
    this.registry.changed();
  }

  /** Gives a port this `appProtocol` in every Service that does not name another one. @internal */
  public _setAppProtocol(port: string, appProtocol: string): void {
    this.declaredPod.usualAppProtocols[port] = appProtocol;
    this.registry.changed();
  }

  /** Registers a check that gets all NetworkPolicies of the workload at synth. @internal */
  public _checkPolicies(check: PolicyCheck): void {
    this.setServices.policyChecks.push(check);
  }

  /** Runs checks at each synth, when the whole app is declared. @internal */
  public _checkAtSynth(...checks: SynthCheck[]): void {
    this.synthChecks.push(...checks);
    this.registry.changed();
  }

  /** The pod spec without patches. @internal */
  public _podSpec(): kube.PodSpec {
    return this.declaredPod.spec();
  }

  /** Warns about containers that may not start with the user and the capabilities that our defaults give them. */
  private userProblems(set: SetView): DeclarationProblem[] {
    const { _target: target, _inServerClass: inServerClass } = this;
    const unstated = this.declaredPod.withUnstatedCapabilities;
    const namesOf = (containers: readonly kplus.Container[]): string[] => containers.map(({ name }) => name);
    // The containers of a server class have no user of their own, and bypass the steps of root in their images.
    const ofUser = inServerClass ? unstated.filter(({ securityContext }) => securityContext.user === 0) : unstated;
    return [
      ...(inServerClass ? [] : unknownUserProblems(set, target)),
      ...rootWithoutCapabilitiesProblems(set, namesOf(ofUser), target),
      ...this.jobs.flatMap((job) => job.userProblems(set, namesOf(unstated), target)),
    ];
  }

  /** The labels of the pods without those of `PlatformDefaults`. */
  private declaredPodLabels(): Record<string, string> {
    const ours = this.level === 'none' ? {} : this.appLabels;
    return { ...ours, ...this.selectorLabels, ...this.props.podMetadata?.labels };
  }

  private object(
    id: string,
    apiVersion: string,
    kind: string,
    metadata: ApiObjectMetadata,
    body: () => object,
    scope: Construct = this,
  ): ApiObject {
    const object = new PlainObject(
      scope,
      id,
      apiVersion,
      kind,
      {
        ...metadata,
        namespace: this.props.metadata?.namespace,
        labels: { ...this.objectLabels, ...metadata.labels },
      },
      body,
    );
    const [first = object] = this._objects;
    if (object.metadata.namespace !== first.metadata.namespace) {
      this._checkAtSynth(() => [changedProp('metadata.namespace')]);
    }
    this._objects.push(withDefaultMetadata(object, this._defaults));
    this.registry.changed();
    return object;
  }

  private addHeadlessService(options: HeadlessServiceOptions): ApiObject {
    const metadata = { name: this.serviceName, labels: options.labels, annotations: options.annotations };
    return this.object('Service', 'v1', 'Service', metadata, () =>
      headlessServiceSpec({
        selector: options.selector ?? this.matchLabels,
        ports: this.declaredPod.headlessPorts(options.appProtocols),
        explicitPorts: options.servicePorts,
        publishNotReadyAddresses:
          options.publishNotReadyAddresses ?? (this.members.bootstrapTogether || this.members.followPrimary),
        ipFamilies: options.ipFamilies,
        ipFamilyPolicy: options.ipFamilyPolicy,
      }),
    );
  }

  private addBudget(name: string): ApiObject | undefined {
    const { disruption, unhealthyPodEviction, budget, autoscale } = this.props;
    if (disruption && !disruption._intent) return undefined;
    const { replicas, members } = this;
    const metadata = { name: budget?.name ?? name, labels: budget?.labels, annotations: budget?.annotations };
    const object = this.object('PodDisruptionBudget', 'policy/v1', 'PodDisruptionBudget', metadata, () =>
      budgetSpec({
        selector: budget?.selector ? { matchLabels: budget.selector } : labelSelector(this),
        replicas,
        isAutoscaled: Boolean(autoscale),
        members,
        disruption,
        unhealthyPodEviction,
      }),
    );
    const intent = disruption?._intent;
    if (autoscale && intent) {
      const range = { min: replicas, max: autoscale.max };
      this._checkAtSynth(() => autoscaledBudgetProblems({ object, intent, range, members }));
    }
    return object;
  }

  private spec(): kube.StatefulSetSpec {
    const { props } = this;
    const { labels: podLabels, annotations: said } = plain(declaredEntries(this.podMetadata), true, true) ?? {};
    const annotations = compact({
      ...said,
      [labels.CONFIG_HASH_ANNOTATION]: this.configuration.hash(this.declaredPod.files?.hashed()),
    });
    return statefulSetSpec({
      replicas: this.hasAutoscaler ? undefined : (props.replicas ?? this.replicas),
      start: props.ordinalsStart ?? 0,
      serviceName: this.serviceName,
      podManagementPolicy:
        props.podManagementPolicy ??
        (this.members.bootstrapTogether ? kplus.PodManagementPolicy.PARALLEL : kplus.PodManagementPolicy.ORDERED_READY),
      update: (props.updatePolicy ?? UpdatePolicy.rolling())._model,
      minReadySeconds: wholeSeconds(props.minReady)?.toSeconds(),
      revisionHistoryLimit: props.revisionHistoryLimit,
      retention: props.claimRetention,
      selector: labelSelector(this),
      template: {
        metadata: { name: props.podTemplateName, labels: podLabels, annotations },
        spec: this.declaredPod.spec(),
      },
      claims: this.declaredPod.claimTemplates,
    });
  }
}

function definedEntries<T>(entries: { [key: string]: T | undefined }): { [key: string]: T } {
  return (compact(entries) ?? {}) as { [key: string]: T };
}
