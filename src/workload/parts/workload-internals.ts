import { ApiObject, ApiObjectMetadata, ApiObjectMetadataDefinition } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import type { DefaultsLevel } from '../defaults/level';
import { withDefaultMetadata } from '../defaults/metadata';
import { type Defaults, defaultsOf, missedDefaults } from '../defaults/scopes';
import { memberSelectorCheck } from '../defaults/selected-by-defaults';
import { JobOptions } from '../job-options';
import { Members } from '../members';
import { attachedProblems } from './attached';
import { budgetSpec } from './budget';
import { Configuration } from './configuration';
import { DeclaredPod, labelSelector } from './declared-pod';
import { protect } from './deletion-protection';
import { ignoredOptions, ignoredPodMetadata } from './ignored-options';
import { MemberClaims } from './member-claims';
import { mistypedProps } from './mistyped-props';
import { plusPropProblems } from './plus-props';
import { podProblems } from './pod-parts';
import { setName } from './set-name';
import { type PolicyCheck, SetServices } from './set-services';
import { WorkloadJob } from './workload-job';
import * as labels from '../../model/identity/labels';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import type { ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import { Finding } from '../../rules/finding';
import { Target } from '../../rules/rule';
import { PodDefaults } from '../pod-defaults';
import { compact } from '../renderers/json';
import type * as kube from '../renderers/kubernetes';
import { headlessServiceSpec } from '../renderers/service';
import { statefulSetSpec } from '../renderers/stateful-set';
import { StatefulIdentity } from '../stateful-identity';
import { StatefulWorkloadProps } from '../stateful-workload-props';
import type { ConstructChecks } from '../synth/checked-construct';
import { guardInHelmChart } from '../synth/helm-chart';
import { declaredEntries, plain } from '../synth/plain';
import { ObjectFactory, PlainObject } from '../synth/plain-object';
import { Registry } from '../synth/registry';
import { UpdatePolicy } from '../update-policy';
import { unusableRoleProblems } from '../validation/api-token';
import type { AppObjects } from '../validation/app-objects';
import { autoscaledBudgetProblems } from '../validation/autoscaled-budget';
import { claimsElsewhere } from '../validation/claims-elsewhere';
import { Declaration } from '../validation/declaration';
import type { DefaultNamespaceUse } from '../validation/default-namespace';
import { missedZoneProblems } from '../validation/dns-zones';
import { labelProblems } from '../validation/label-problems';
import { ownNameProblems } from '../validation/own-name-places';
import type { DeclarationProblem, SynthCheck } from '../validation/problem';
import { removedServiceProblems, removedSourceProblems } from '../validation/removed-objects';
import { rootWithoutCapabilitiesProblems } from '../validation/root-without-capabilities';
import { fewestReplicas, wholeSeconds } from '../validation/scale-problems';
import { scaleTarget } from '../validation/scale-targets';
import { ClusterSettings, settings } from '../validation/settings';
import { unknownUserProblems } from '../validation/unknown-user';

/** The public side of `StatefulWorkload`, whose methods a subclass may override. */
interface Owner extends kplus.Workload {
  readonly _internals: WorkloadInternals;
  readonly replicas: number;
  readonly hasAutoscaler: boolean;
  readonly statefulSet: ApiObject;
  readonly budget?: ApiObject;
  readonly identity: StatefulIdentity;
}

/**
 * The state of a `StatefulWorkload`, with the methods that the server classes and the checks of a synth call. The
 * constructor of the workload completes it by calling the methods from `addHeadlessService()` to `addProtection()`.
 */
export class WorkloadInternals implements ConstructChecks {
  public readonly objects: PlainObject[] = [];
  public readonly target: Target;
  /** What `PlatformDefaults` has set in the scopes around the workload. */
  public readonly defaults: Defaults;
  public readonly level: DefaultsLevel;
  public readonly replicas: number;
  public readonly serviceName: string;
  public readonly selectorLabels: { [key: string]: string };
  public readonly registry: Registry;
  public readonly configuration = new Configuration();
  /** Adds an object with the namespace and the labels of the workload. */
  public readonly make: ObjectFactory;

  public ownService?: ApiObject;
  public declaration!: Declaration;
  public pod!: DeclaredPod;
  public services!: SetServices;
  public memberClaims!: MemberClaims;
  /** Who has called `markHasAutoscaler()`. An autoscaler may have been removed from the app since. */
  public markedBy?: 'autoscaler' | 'user';

  /** Whether a server class owns this workload. Findings then name the props of that class. */
  public inServerClass = false;
  /** The KiB that an `emptyDir` may have to hold, if a server class knows that. */
  public roomOf?: (volume: string) => number;
  /** The name of the PVC with the backups of a server class, which `preventDeletion` protects too. */
  public backupClaim?: string;

  private readonly name: string;
  private readonly problemsOfName: readonly DeclarationProblem[];
  private readonly settings: ClusterSettings;
  private readonly members: Members;
  /** Recommended labels of the pods. */
  private readonly appLabels: { [key: string]: string };
  private readonly objectLabels: { [key: string]: string };
  private readonly jobs: WorkloadJob[] = [];
  private readonly synthChecks: SynthCheck[] = [];
  private podMeta?: ApiObjectMetadataDefinition;
  private known?: StatefulIdentity;

  public constructor(
    private readonly workload: Owner,
    public readonly props: StatefulWorkloadProps,
  ) {
    this.make = (...object) => this.addObject(...object);
    this.defaults = defaultsOf(workload.node.scope!);
    this.settings = settings(workload, props.kubernetesVersion, props.clusterDomain);
    this.target = this.settings.target;
    this.members = props.members ?? Members.independent();
    this.level = (props.podDefaults ?? PodDefaults.recommended())._level;
    this.replicas = fewestReplicas(props);
    this.registry = Registry.of(workload);

    const { name, problems } = setName(workload, props.metadata?.name, 'metadata.name');
    this.name = name;
    this.problemsOfName = problems;
    this.serviceName = props.headlessService?.name ?? name;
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
  }

  public addHeadlessService(): void {
    const options = this.props.headlessService ?? {};
    if (options.create === false) return;
    const metadata = { name: this.serviceName, labels: options.labels, annotations: options.annotations };
    this.ownService = this.addObject('Service', 'v1', 'Service', metadata, () =>
      headlessServiceSpec({
        selector: options.selector ?? this.workload.matchLabels,
        ports: this.pod.headlessPorts(options.appProtocols),
        explicitPorts: options.servicePorts,
        publishNotReadyAddresses:
          options.publishNotReadyAddresses ?? (this.members.bootstrapTogether || this.members.followPrimary),
        ipFamilies: options.ipFamilies,
        ipFamilyPolicy: options.ipFamilyPolicy,
      }),
    );
  }

  public addStatefulSet(): ApiObject {
    const metadata = { ...this.props.metadata, name: this.name };
    const statefulSet = this.addObject('StatefulSet', 'apps/v1', 'StatefulSet', metadata, () => this.spec());
    guardInHelmChart(statefulSet);
    return statefulSet;
  }

  /** Creates the parts that need the StatefulSet, and reports the mistakes in the props. */
  public createParts(): void {
    const { workload, props, registry } = this;
    this.declaration = new Declaration(workload, props, this.settings, this.members, () => registry.changed());
    this.report(...this.problemsOfName, ...plusPropProblems(props), ...mistypedProps(props));
    this.report(...missedDefaults(workload.node.scope!));
    this.report(...labelProblems(this.selectorLabels, props.podMetadata?.labels), ...ignoredOptions(props));
    this.pod = new DeclaredPod(workload, props, this.level, this.declaration, registry);
    this.services = new SetServices(workload, this.declaration, this.pod, this.make, props.headlessService ?? {});
    this.memberClaims = new MemberClaims(workload, this.make);
  }

  public addBudget(): ApiObject | undefined {
    const { disruption, unhealthyPodEviction, budget, autoscale } = this.props;
    if (disruption && !disruption._intent) return undefined;
    const { name, replicas, members } = this;
    const metadata = { name: budget?.name ?? name, labels: budget?.labels, annotations: budget?.annotations };
    const object = this.addObject('PodDisruptionBudget', 'policy/v1', 'PodDisruptionBudget', metadata, () =>
      budgetSpec({
        selector: budget?.selector ? { matchLabels: budget.selector } : labelSelector(this.workload),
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
      this.checkAtSynth(() => autoscaledBudgetProblems({ object, intent, range, members }));
    }
    return object;
  }

  /** Guards the pods against default labels that another selector matches, and the objects against deletion. */
  public addProtection(): void {
    const { podLabels } = this.defaults;
    if (podLabels) this.checkAtSynth(memberSelectorCheck(this.workload, podLabels, this.declaredPodLabels()));
    protect(this.workload, this.props, this.make, this.declaration.namespace, () => this.pod.claimNames);
  }

  public get identity(): StatefulIdentity {
    if (this.known) return this.known;
    const { props, target } = this;
    const identity = new StatefulIdentity({
      setName: this.workload.name,
      serviceName: this.serviceName,
      namespace: this.declaration.namespace,
      clusterDomain: target.clusterDomain,
      start: props.ordinalsStart,
      replicas: this.replicas,
      maxReplicas: props.autoscale?.max,
      bootstrapSize: this.members.bootstrapSize,
      bootstrapTogether: this.members.bootstrapTogether,
      claims: this.pod.claimNames,
      kubernetesMinor: target.minor,
      peerServices: this.services.ofEachPod,
      externalHost: this.services.externalHost,
    });
    identity._watch = this.declaration.use;
    return (this.known = identity);
  }

  /** The identity changes when a volume claim template or per-pod Services are added. */
  public forgetIdentity(): void {
    this.known = undefined;
  }

  public get podMetadata(): ApiObjectMetadataDefinition {
    if (!this.podMeta) {
      const { podMetadata } = this.props;
      this.podMeta = new ApiObjectMetadataDefinition({
        ...podMetadata,
        labels: { ...this.defaults.podLabels, ...this.declaredPodLabels() },
        annotations: { ...this.defaults.podAnnotations, ...podMetadata?.annotations },
        apiObject: this.workload.statefulSet,
      });
    }
    return this.podMeta;
  }

  public addJob(name: string, options: JobOptions): ApiObject {
    const known = this.declaration.textOf('addJob', name);
    const id = `Job-${known}`;
    const earlier = this.workload.node.tryFindChild(id);
    if (earlier) {
      this.declaration.report({
        field: `addJob(${JSON.stringify(known)})`,
        message: 'the workload already has a Job with this name',
        fix: 'give each Job its own name',
      });
      return earlier as ApiObject;
    }
    const source = { owner: this.workload, objectLabels: this.objectLabels, members: () => this.pod.declaredSpec() };
    const job = new WorkloadJob(source, id, known, options ?? {});
    this.services.admitJobs({ [labels.JOB_OF_LABEL]: this.workload.name });
    this.checkAtSynth((app) => job.check(app));
    this.jobs.push(job);
    return job.object;
  }

  public problems(app: AppObjects): readonly Finding[] {
    const { workload, pod } = this;
    const exposed = workload.containers.length === 0 ? [] : this.services.problems();
    const { parts } = pod;
    pod.inspectScripts();
    const put = [...podProblems(parts), ...claimsElsewhere(workload, parts.claims), ...(pod.files?.problems() ?? [])];
    return this.declaration.findings(this.services.recordPorts(), workload.hasAutoscaler, [
      ...put,
      ...exposed,
      ...ignoredPodMetadata(workload.podMetadata),
      ...removedServiceProblems(workload, this.ownService, app),
      ...removedSourceProblems(workload, this.objects, app),
      ...attachedProblems(pod.attached),
      ...this.synthChecks.flatMap((check) => check(app)),
    ]);
  }

  public autoscalerProblems(scaled: ReadonlySet<string>, app: AppObjects): readonly Finding[] {
    const { workload, markedBy } = this;
    if (markedBy === 'user' || scaled.has(scaleTarget(workload.metadata.namespace, workload.name))) return [];
    if (markedBy === 'autoscaler') return app.hasAutoscalerOf(workload) ? [] : this.declaration.autoscalerRemoved();
    return this.declaration.unscaled();
  }

  public tokenProblems(statefulSet: any, permissions: ObjectSet): readonly Finding[] {
    const { automountServiceAccountToken, serviceAccount } = this.props;
    const isOurDefault = this.level !== 'none' && automountServiceAccountToken === undefined;
    // A role that is bound to the default ServiceAccount is meant for other pods, not for those of a server class.
    const needsNoApi = this.inServerClass && serviceAccount === undefined;
    return isOurDefault && !needsNoApi ? this.declaration.open(unusableRoleProblems(statefulSet, permissions)) : [];
  }

  public ownNameProblems(statefulSet: any, chart: ObjectSet): readonly Finding[] {
    return this.declaration.open(ownNameProblems(statefulSet, chart, this.declaration.use));
  }

  public omissionProblems(set: SetView, inDefault: DefaultNamespaceUse, app: AppObjects): readonly Finding[] {
    const { namespace = DEFAULT_NAMESPACE } = this.declaration;
    const names = { service: this.serviceName, namespace, domain: this.target.clusterDomain };
    const ofUser = this.level === 'restricted' ? this.userProblems(set) : [];
    const ofNames = [
      ...inDefault.problems(this.workload, set.object),
      ...missedZoneProblems(this.workload, names, set.object, app),
    ];
    return this.declaration.open([...ofUser, ...ofNames]);
  }

  /** Reports mistakes in the props of a construct that is built on this one. */
  public report(...problems: DeclarationProblem[]): void {
    this.declaration.report(...problems);
  }

  /** Opens ports to a client in all NetworkPolicies of the workload, including those that are added later. */
  public admit(client: kplus.INetworkPolicyPeer, ports: readonly string[]): void {
    this.services.admitted.push({ client, ports });
    this.registry.changed();
  }

  /** Lets the pods connect to a peer even if a network policy restricts their egress. */
  public allowUpstream(upstream: kplus.INetworkPolicyPeer): void {
    this.services.upstreams.push(upstream);
    this.registry.changed();
  }

  /** Adds a TCP port to the headless Service alone, so that the pod template stays as it is. */
  public addMemberPort(name: string, number: number): void {
    this.pod.memberPorts.push({ name, number, appProtocol: 'tcp', targetable: false });
    this.registry.changed();
  }

  /** Gives a port this `appProtocol` in every Service that does not name another one. */
  public setAppProtocol(port: string, appProtocol: string): void {
    this.pod.usualAppProtocols[port] = appProtocol;
    this.registry.changed();
  }

  /** Registers a check that gets all NetworkPolicies of the workload at synth. */
  public checkPolicies(check: PolicyCheck): void {
    this.services.policyChecks.push(check);
  }

  /** Runs checks at each synth, when the whole app is declared. */
  public checkAtSynth(...checks: SynthCheck[]): void {
    this.synthChecks.push(...checks);
    this.registry.changed();
  }

  /** The pod spec without patches. */
  public podSpec(): kube.PodSpec {
    return this.pod.spec();
  }

  /** Warns about containers that may not start with the user and the capabilities that our defaults give them. */
  private userProblems(set: SetView): DeclarationProblem[] {
    const { target, inServerClass } = this;
    const unstated = this.pod.withUnstatedCapabilities;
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

  private addObject(
    id: string,
    apiVersion: string,
    kind: string,
    metadata: ApiObjectMetadata,
    body: () => object,
    scope: Construct = this.workload,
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
    this.objects.push(withDefaultMetadata(object, this.defaults));
    this.registry.changed();
    return object;
  }

  private spec(): kube.StatefulSetSpec {
    const { props } = this;
    const { labels: podLabels, annotations: said } =
      plain(declaredEntries(this.workload.podMetadata), true, true) ?? {};
    const annotations = compact({
      ...said,
      [labels.CONFIG_HASH_ANNOTATION]: this.configuration.hash(this.pod.files?.hashed()),
    });
    return statefulSetSpec({
      replicas: this.workload.hasAutoscaler ? undefined : (props.replicas ?? this.replicas),
      start: props.ordinalsStart ?? 0,
      serviceName: this.serviceName,
      podManagementPolicy:
        props.podManagementPolicy ??
        (this.members.bootstrapTogether ? kplus.PodManagementPolicy.PARALLEL : kplus.PodManagementPolicy.ORDERED_READY),
      update: (props.updatePolicy ?? UpdatePolicy.rolling())._model,
      minReadySeconds: wholeSeconds(props.minReady)?.toSeconds(),
      revisionHistoryLimit: props.revisionHistoryLimit,
      retention: props.claimRetention,
      selector: labelSelector(this.workload),
      template: {
        metadata: { name: props.podTemplateName, labels: podLabels, annotations },
        spec: this.pod.spec(),
      },
      claims: this.pod.claimTemplates,
    });
  }
}

function definedEntries<T>(entries: { [key: string]: T | undefined }): { [key: string]: T } {
  return (compact(entries) ?? {}) as { [key: string]: T };
}
