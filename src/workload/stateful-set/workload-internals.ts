import { type ApiObject, ApiObjectMetadataDefinition } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { fixedReplicaProblems, missingAutoscalerProblems } from './autoscaler-problems';
import { protect } from './deletion-protection';
import { ignoredOptions, ignoredPodMetadata } from './ignored-options';
import { keepData } from './kept-data';
import { recreateProblems } from './recreate-problems';
import { statefulSetSpec } from './stateful-set-spec';
import { UpdatePolicy } from './update-policy';
import { CONFIG_HASH_ANNOTATION, REPLICAS_ANNOTATION } from '../../model/identity/labels';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import type { SetView } from '../../model/objects/set-view';
import { addBudget, budgetProblems } from '../budget/budget';
import { claimsElsewhere } from '../claims/claims-elsewhere';
import { MemberClaims } from '../claims/member-claims';
import { withDefaultMetadata } from '../defaults/metadata';
import { type Defaults, defaultsOf } from '../defaults/scopes';
import { memberSelectorCheck } from '../defaults/selected-by-defaults';
import { defaultNamespaceProblems } from '../identity/default-namespace';
import { missedZoneProblems } from '../identity/dns-zones';
import { IdentityUse } from '../identity/identity-use';
import { bootstrapProblems, declareMembers } from '../identity/member-intent';
import { Members } from '../identity/members';
import { type SetLabels, labelProblems, labelsOf } from '../identity/set-labels';
import { setName } from '../identity/set-name';
import { StatefulIdentity } from '../identity/stateful-identity';
import { WorkloadJobs } from '../jobs/workload-jobs';
import { unusableRoleProblems } from '../pod/api-token';
import { attachedProblems } from '../pod/attached-containers';
import { DeclaredPod, labelSelector } from '../pod/declared-pod';
import { missingFsGroupProblems } from '../pod/missing-fs-group';
import { ownNameProblems } from '../pod/own-name/own-name-places';
import { unexpandedInPod } from '../pod/own-name/unexpanded-in-commands';
import { PodDefaults } from '../pod/pod-defaults';
import { podProblems } from '../pod/pod-problems';
import { Configuration } from '../pod/restart-on-change';
import { rootWithoutCapabilitiesProblems } from '../pod/root-without-capabilities';
import { sharedNodeProblems } from '../pod/shared-nodes';
import { unknownUserProblems } from '../pod/unknown-user';
import { type AcceptedProps, NamespaceToken } from '../props/accepted-props';
import { emptyEntries } from '../props/entries-without-value';
import { fewestReplicas } from '../props/prop-table';
import { acceptMissingService, addHeadlessService } from '../services/headless-service';
import { SetServices } from '../services/set-services';
import type { AppView } from '../stages/app-view';
import { settings } from '../stages/cluster-settings';
import { Declaration } from '../stages/declaration';
import { guardInHelmChart } from '../stages/helm-chart';
import { isBelow } from '../stages/in-tree';
import { type ObjectFactory, PlainObject } from '../stages/plain-object';
import type { DeclarationProblem, SynthCheck } from '../stages/problem';
import { Registry } from '../stages/registry';
import { removedServiceProblems, removedSourceProblems } from '../stages/removed-objects';
import { declareImageFacts } from '../stages/stated-images';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { compact } from '../values/compact';
import type { DefaultsLevel } from '../values/defaults-level';
import type * as kube from '../values/kubernetes';
import { declaredEntries, plain } from '../values/plain';

/** The public side of `StatefulWorkload`. Its own properties are not yet set while the internal object is constructed. */
interface Owner extends kplus.Workload {
  readonly _internals: WorkloadInternals;
  readonly replicas: number;
  readonly hasAutoscaler: boolean;
  readonly statefulSet: ApiObject;
  readonly identity: StatefulIdentity;
}

/** The state of a `StatefulWorkload`. It creates the objects, joins the features, and renders the StatefulSet. */
export class WorkloadInternals {
  public readonly props: StatefulWorkloadProps;
  /** What `PlatformDefaults` has set in the scopes around the workload. */
  public readonly defaults: Defaults;
  public readonly level: DefaultsLevel;
  public readonly replicas: number;
  public readonly serviceName: string;
  public readonly labels: SetLabels;
  /** Adds an object with the namespace and the labels of the workload. */
  public readonly make: ObjectFactory;

  public readonly ownService?: ApiObject;
  public readonly statefulSet: ApiObject;
  public readonly budget?: ApiObject;

  public readonly declaration: Declaration;
  /** Which pod names and peer lists the user's code has requested. */
  public readonly use: IdentityUse;
  public readonly pod: DeclaredPod;
  public readonly podMetadata: ApiObjectMetadataDefinition;
  public readonly configuration = new Configuration();
  public readonly services: SetServices;
  public readonly memberClaims: MemberClaims;
  public readonly jobs: WorkloadJobs;

  private readonly objects: PlainObject[] = [];
  private readonly members: Members;
  private readonly namespace: NamespaceToken;
  private knownIdentity?: StatefulIdentity;

  public constructor(
    private readonly workload: Owner,
    accepted: AcceptedProps,
  ) {
    const props = (this.props = accepted.props);
    const { name, problems: ofName } = setName(workload, props.metadata?.name, 'metadata.name');
    const { target, problems: ofCluster } = settings(workload, props.kubernetesVersion, props.clusterDomain);
    const defaults = (this.defaults = defaultsOf(workload.node.scope!));
    const members = (this.members = props.members ?? Members.independent());
    const level = (this.level = (props.podDefaults ?? PodDefaults.recommended())._level);
    const make = (this.make = this.addObject.bind(this));
    this.replicas = fewestReplicas(props);
    this.serviceName = props.headlessService?.name ?? name;
    this.labels = labelsOf(name, props);

    const headless = { ...props.headlessService, name: this.serviceName };
    this.ownService = addHeadlessService(make, headless, members, workload, () => this.pod);
    const metadata = { ...props.metadata, name };
    const statefulSet = (this.statefulSet = make('StatefulSet', 'apps/v1', 'StatefulSet', metadata, () => this.spec()));
    guardInHelmChart(statefulSet);
    this.namespace = new NamespaceToken(statefulSet.metadata);
    this.podMetadata = new ApiObjectMetadataDefinition({
      ...props.podMetadata,
      labels: { ...defaults.podLabels, ...this.labels.ofPods },
      annotations: { ...defaults.podAnnotations, ...props.podMetadata?.annotations },
      apiObject: statefulSet,
    });

    const declarer = props._ofServer ? 'server class' : 'workload';
    const { objects } = this;
    const declaration = (this.declaration = new Declaration(workload, Registry.of(workload), {
      subject: statefulSet,
      objects,
      target,
      declarer,
    }));
    const use = (this.use = new IdentityUse(declaration));
    this.pod = new DeclaredPod(workload, { props, level, defaults, declaration, use });
    this.services = new SetServices(workload, { declaration, use, make, pod: this.pod, governing: headless });
    this.memberClaims = new MemberClaims(workload, make);
    this.jobs = new WorkloadJobs({
      owner: workload,
      defaults,
      declaration,
      objectLabels: this.labels.ofObjects,
      members: () => this.pod.declaredSpec(),
      firstOrdinal: props.ordinalsStart ?? 0,
      claimTemplates: () => this.pod.claimTemplates,
    });

    if (!this.ownService) acceptMissingService(this.serviceName, declaration);
    declareMembers(members, this.replicas, declaration, use);
    if (props.imageFacts) declareImageFacts(props.imageFacts, declaration);
    if (props.autoscale) {
      statefulSet.metadata.addAnnotation(REPLICAS_ANNOTATION, `${props.autoscale.min}-${props.autoscale.max}`);
    }
    this.budget = addBudget(props, { name, make, declaration, use, selector: () => labelSelector(workload) });
    for (const [ruleId, reason] of Object.entries(props.acknowledge ?? {})) declaration.acknowledge(ruleId, reason);
    protect(props, { workload, declaration, make, namespace: this.namespace.ask(), claims: () => this.pod.claimNames });
    keepData(props, { workload, declaration });

    declaration.report(...ofCluster, ...accepted.problems, ...recreateProblems(props.updatePolicy, target), ...ofName);
    declaration.report(...labelProblems(this.labels), ...ignoredOptions(props));
    declaration.checkAtSynth((view) => this.problems(view), ...accepted.tokenChecks);
    if (defaults.podLabels) {
      declaration.checkAtSynth(memberSelectorCheck(workload, defaults.podLabels, this.labels.ofPods));
    }
  }

  public get identity(): StatefulIdentity {
    if (this.knownIdentity) return this.knownIdentity;
    const { props, members } = this;
    const { clusterDomain, minor } = this.declaration.target;
    const identity = new StatefulIdentity({
      setName: this.workload.name,
      serviceName: this.serviceName,
      namespace: this.namespace.ask(),
      clusterDomain,
      start: props.ordinalsStart,
      replicas: this.replicas,
      maxReplicas: props.autoscale?.max,
      bootstrapSize: members.bootstrapSize,
      bootstrapTogether: members.bootstrapTogether,
      claims: this.pod.claimNames,
      kubernetesMinor: minor,
      peerServices: this.services.ofEachPod,
      externalHost: this.services.externalHost,
    });
    identity._watch = this.use;
    return (this.knownIdentity = identity);
  }

  /** The identity changes when a volume claim template or per-pod Services are added. */
  public forgetIdentity(): void {
    this.knownIdentity = undefined;
  }

  /** Reports mistakes in the props of a construct that is built on this one. */
  public report(...problems: DeclarationProblem[]): void {
    this.declaration.report(...problems);
  }

  /** Runs checks at each synth, when the whole app is declared and rendered. */
  public checkAtSynth(...checks: SynthCheck[]): void {
    this.declaration.checkAtSynth(...checks);
  }

  private addObject(...[id, apiVersion, kind, metadata, body, scope]: Parameters<ObjectFactory>): ApiObject {
    const labels = { ...this.labels.ofObjects, ...metadata.labels };
    const complete = { ...metadata, namespace: this.props.metadata?.namespace, labels };
    const object = new PlainObject(scope ?? this.workload, id, apiVersion, kind, complete, body);
    this.objects.push(withDefaultMetadata(object, this.defaults));
    return object;
  }

  private spec(): kube.StatefulSetSpec {
    const { props, workload, pod } = this;
    const { labels, annotations: stated } = plain(declaredEntries(workload.podMetadata), true, true) ?? {};
    const annotations = compact({ ...stated, [CONFIG_HASH_ANNOTATION]: this.configuration.hash(pod.files?.hashed()) });
    const { PARALLEL, ORDERED_READY } = kplus.PodManagementPolicy;
    return statefulSetSpec({
      replicas: workload.hasAutoscaler ? undefined : (props.replicas ?? this.replicas),
      start: props.ordinalsStart ?? 0,
      serviceName: this.serviceName,
      podManagementPolicy: props.podManagementPolicy ?? (this.members.bootstrapTogether ? PARALLEL : ORDERED_READY),
      update: (props.updatePolicy ?? UpdatePolicy.rolling())._model,
      minReadySeconds: props.minReady?.toSeconds(),
      revisionHistoryLimit: props.revisionHistoryLimit,
      retention: props.claimRetention,
      selector: labelSelector(workload),
      template: { metadata: { name: props.podTemplateName, labels, annotations }, spec: pod.spec() },
      claims: pod.claimTemplates,
    });
  }

  /** The problems that a later call, or another object of the app, could still have solved. */
  private problems(view: AppView): DeclarationProblem[] {
    const { workload, props, pod, use, replicas } = this;
    const { parts } = pod;
    const hasUnknownSize = workload.hasAutoscaler && !props.autoscale;
    const set = isBelow(this.statefulSet, workload) ? view.podsOf(this.statefulSet) : undefined;
    return [
      ...use.problems(this.services.recordPorts()),
      ...bootstrapProblems(this.members, replicas, use, () => (set ? view.inputsOf(workload, set) : '')),
      ...(hasUnknownSize
        ? fixedReplicaProblems(replicas, [...use.fromReplicas])
        : budgetProblems(props, this.budget, view)),
      ...this.namespace.problems(),
      ...emptyEntries(workload, this.objects, { selector: props.selector, nodeSelector: props.nodeSelector }),
      ...podProblems(parts),
      ...claimsElsewhere(workload, parts.claims),
      ...(pod.files?.problems() ?? []),
      ...(workload.containers.length === 0 ? [] : this.services.problems()),
      ...ignoredPodMetadata(workload.podMetadata),
      ...removedServiceProblems(workload, this.ownService, view),
      ...removedSourceProblems(workload, this.objects, view),
      ...attachedProblems(pod.attached),
      ...(set ? this.manifestProblems(set, view) : []),
    ];
  }

  /** The problems that need both the declaration and the rendered StatefulSet. */
  private manifestProblems(set: SetView, view: AppView): DeclarationProblem[] {
    const { workload, props, use, level } = this;
    const rendered = { json: set.object, origin: this.statefulSet };
    const namespace = this.namespace.ask() ?? DEFAULT_NAMESPACE;
    const names = { service: this.serviceName, namespace, domain: this.declaration.target.clusterDomain };
    const hasDefaultToken = level !== 'none' && props.automountServiceAccountToken === undefined;
    // A role that is bound to the default ServiceAccount is meant for other pods, not for those of a server class.
    const needsNoApi = props._ofServer && props.serviceAccount === undefined;
    const isShared = (name: string): boolean => {
      const claim = view.find(workload, 'PersistentVolumeClaim', { namespace: set.object.metadata.namespace, name });
      return claim?.spec?.accessModes?.includes('ReadWriteMany') === true;
    };
    const ofOmissions = [
      ...(level === 'restricted' ? this.userProblems(set, view) : []),
      ...defaultNamespaceProblems(set.object, this.objects, view),
      ...missedZoneProblems(names, set.object, view),
    ];
    return [
      ...(workload.hasAutoscaler ? missingAutoscalerProblems(rendered, props.autoscale, view) : []),
      ...(hasDefaultToken && !needsNoApi ? unusableRoleProblems(set) : []),
      ...(use.needsShell ? unexpandedInPod(set) : []),
      ...ownNameProblems(set, use),
      ...sharedNodeProblems(set, props, this.pod.claimNames.length > 0),
      ...this.services.unstatedMeshProblems(set, view),
      ...(level === 'restricted' && !props._ofServer
        ? missingFsGroupProblems(set, this.declaration.target, isShared)
        : []),
      ...ofOmissions.map((problem) => ({ ...problem, yieldsToRule: true })),
    ];
  }

  /** Warns about containers that may not start with the user and the capabilities that our defaults give them. */
  private userProblems(set: SetView, view: AppView): DeclarationProblem[] {
    const { target } = this.declaration;
    const inServerClass = this.props._ofServer !== undefined;
    const unstated = this.pod.withUnstatedCapabilities;
    const namesOf = (containers: readonly kplus.Container[]): string[] => containers.map(({ name }) => name);
    // The containers of a server class have no user of their own, and bypass the steps of root in their images.
    const ofUser = inServerClass ? unstated.filter(({ securityContext }) => securityContext.user === 0) : unstated;
    return [
      ...(inServerClass ? [] : unknownUserProblems(set, target)),
      ...rootWithoutCapabilitiesProblems(set, namesOf(ofUser), target),
      ...this.jobs.userProblems(set, namesOf(unstated), view),
    ];
  }
}
