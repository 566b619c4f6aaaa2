import { type ApiObject, Lazy, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { dependsOn } from './apply-order';
import { ENDLESS_RETRIES, HashedJob } from './hashed-job';
import type { JobContainerOptions, JobOptions } from './job-options';
import { type JobPod, type SourceKind, jobPodSpec, sourcesOf } from './job-pod-spec';
import { jobProblems, laterSourceProblem } from './job-problems';
import { type MemberNode, holderOf, nodeOf } from './member-node-spec';
import { APP_NAME, CONFIG_HASH_ANNOTATION, JOB_OF_LABEL } from '../../model/identity/labels';
import { jobName } from '../../model/identity/names';
import { SYNC_WAVE } from '../../model/objects/ordering/sync-waves';
import { SetView } from '../../model/objects/set-view';
import { withPlatformDefaults } from '../defaults/pod';
import type { Defaults } from '../defaults/scopes';
import { helperSelectorCheck } from '../defaults/selected-by-defaults';
import { standaloneContainer } from '../pod/pod-template';
import { configurationHash } from '../pod/restart-on-change';
import { isRootWithoutCapabilities, rootWithoutCapabilitiesProblems } from '../pod/root-without-capabilities';
import { statesCapabilities } from '../pod/security-context';
import { buildAndCollectProblems, withoutLimits } from '../pod/tolerant-container';
import { unknownJobUserProblems } from '../pod/unknown-user';
import type { AppView } from '../stages/app-view';
import { currentManifest } from '../stages/current-manifest';
import type { Declaration } from '../stages/declaration';
import { DeclaredObjects, nearest } from '../stages/declared-objects';
import { isBelow } from '../stages/in-tree';
import type { DeclarationProblem } from '../stages/problem';
import { inApiSpelling } from '../values/api-spelling';
import { compact } from '../values/compact';
import type * as kube from '../values/kubernetes';

type Labels = Record<string, string>;

/** What a Job takes from its workload. */
interface JobSource {
  readonly owner: kplus.Workload;
  readonly defaults: Defaults;
  readonly declaration: Declaration;
  /** The labels that all objects of the workload share. */
  readonly objectLabels: Labels;
  /** The pod spec of the members, without `PlatformDefaults`. */
  readonly members: () => kube.PodSpec;
  readonly firstOrdinal: number;
  readonly claimTemplates: () => readonly kube.PersistentVolumeClaim[];
}

/** The objects of the app on which the pod template of a Job depends. */
interface Sources {
  readonly configMaps: readonly ApiObject[];
  readonly claims: readonly ApiObject[];
}

const DEADLINE_SECONDS = 30 * 60;

/** With the requests of a server, the Job could stay Pending on a full cluster. */
const SMALL: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(50) },
  memory: { request: Size.mebibytes(64) },
};

/** The Jobs of `addJob()`. */
export class WorkloadJobs {
  private readonly jobs: WorkloadJob[] = [];

  public constructor(private readonly source: JobSource) {}

  public add(given: string, options: JobOptions): ApiObject {
    const { owner, declaration } = this.source;
    const name = declaration.textOf('addJob', given);
    const id = `Job-${name}`;
    const earlier = owner.node.tryFindChild(id);
    if (earlier) {
      declaration.report({
        field: `addJob(${JSON.stringify(name)})`,
        message: 'the workload already has a Job with this name',
        fix: 'give each Job its own name',
      });
      return earlier as ApiObject;
    }
    const job = new WorkloadJob(this.source, id, name, options);
    declaration.beforeRendering((app) => job.findSources(app));
    declaration.checkAtSynth((view) => job.problems(view));
    this.jobs.push(job);
    return job.object;
  }

  /** @param unstated the containers of the members whose capabilities the user has not stated */
  public userProblems(members: SetView, unstated: readonly string[], view: AppView): DeclarationProblem[] {
    return this.jobs.flatMap((job) => job.userProblems(members, unstated, view));
  }
}

class WorkloadJob {
  public readonly object: ApiObject;
  private readonly ownLabels: Labels;
  private readonly containers: Array<ReturnType<typeof buildAndCollectProblems>>;
  /** Each synth finds them once for all Jobs, so that rendering a Job does not search the app. */
  private sources?: Sources;
  private problemsOfOrder: DeclarationProblem[] = [];

  public constructor(
    private readonly source: JobSource,
    id: string,
    private readonly name: string,
    private readonly options: JobOptions,
  ) {
    const { owner, objectLabels } = source;
    const fullName = jobName(owner.name, name);
    // A default name could be that of an application, whose Service would then select this pod.
    this.ownLabels = { [APP_NAME]: fullName, [JOB_OF_LABEL]: owner.name };
    const steps = (options.initContainers ?? []).map((step, index) => this.container(`step-${index + 1}`, step));
    this.containers = [...steps, this.container('main', options)];
    this.object = new HashedJob(owner, id, {
      name: fullName,
      namespace: owner.metadata.namespace,
      labels: { ...objectLabels, ...this.ownLabels },
      // In a later wave, Argo CD would wait forever for members that become ready only after the Job.
      annotations: { [SYNC_WAVE]: Lazy.any({ produce: () => this.waveOfMembers() }) },
      defaults: this.source.defaults,
      spec: () => this.spec(),
    });
  }

  /** Finds the objects that the Job reads, because they decide its name and its place in the output. */
  public findSources(app: DeclaredObjects): void {
    if (!isBelow(this.object, this.source.owner)) return;
    const pod = this.pod();
    this.sources = this.sourcesIn(app, pod);
    this.problemsOfOrder = this.listAfter([...this.sources.configMaps, ...this.find(app, pod, 'Secret')]);
  }

  public problems(view: AppView): DeclarationProblem[] {
    const { owner } = this.source;
    if (!isBelow(this.object, owner)) return [];
    const { name, options } = this;
    const pod = this.pod();
    const declaredLabels = { ...options.podLabels, ...this.ownLabels };
    const ofDefaults = helperSelectorCheck(owner, `the pod of the Job ${name}`, declaredLabels, this.podLabels());
    return [
      ...this.containers.flatMap(({ problems }) => problems),
      ...jobProblems({ set: owner.name, selector: owner.matchLabels, ownLabels: this.ownLabels, name, options, pod }),
      ...this.problemsOfOrder,
      ...(this.source.defaults.podLabels ? ofDefaults(view) : []),
    ];
  }

  /** Warns if the Job relies on the user of an image that we do not know, or runs as root without capabilities. */
  public userProblems(members: SetView, unstated: readonly string[], view: AppView): DeclarationProblem[] {
    const job = isBelow(this.object, this.source.owner) ? view.podsOf(this.object) : undefined;
    if (job === undefined) return [];
    const { target } = this.source.declaration;
    const field = `addJob(${JSON.stringify(this.name)})`;
    const server = members.containers.find(({ init }) => !init);
    // The Job inherits the capabilities of the server, and thereby also the fix for a warning about them.
    const inheritsDefault =
      server && unstated.includes(server.container.name) && !isRootWithoutCapabilities(members, server, target);
    const open = inheritsDefault
      ? this.containers.filter(({ declaredProps }) => !statesCapabilities(declaredProps))
      : [];
    const names = open.map(({ container }) => container.name);
    return [
      ...unknownJobUserProblems(field, job, members, target),
      ...rootWithoutCapabilitiesProblems(job, names, target, field),
    ];
  }

  private waveOfMembers(): string | undefined {
    const { declaration, defaults } = this.source;
    return declaration.subject.metadata.toJson()?.annotations?.[SYNC_WAVE] ?? defaults.annotations?.[SYNC_WAVE];
  }

  private container(name: string, options: JobContainerOptions): ReturnType<typeof buildAndCollectProblems> {
    const { image = '', command, args, workingDir, envVariables, envFrom, volumeMounts, securityContext } = options;
    const resources = {
      ...SMALL,
      ...this.source.defaults.helperResources,
      ...compact({ ...options.resources }),
    };
    const props = {
      name,
      image,
      command,
      args,
      workingDir,
      envVariables,
      envFrom,
      volumeMounts,
      securityContext,
      resources,
    };
    return buildAndCollectProblems(
      `addJob(${JSON.stringify(this.name)}).container`,
      props,
      (usable) => new kplus.Container(withoutLimits(usable)),
    );
  }

  private pod(): JobPod {
    const { serviceAccount, automountServiceAccountToken } = this.options;
    const rendered = this.containers.map(({ container, declaredProps }) =>
      standaloneContainer(inApiSpelling(container._toKube()), declaredProps),
    );
    const mounted = new Set(this.containers.flatMap(({ container }) => container.mounts.map(({ volume }) => volume)));
    return {
      initContainers: rendered.slice(0, -1),
      containers: rendered.slice(-1),
      volumes: [...mounted].map((volume) => inApiSpelling(volume._toKube())),
      serviceAccountName: serviceAccount?.name,
      automountServiceAccountToken: automountServiceAccountToken ?? (serviceAccount ? true : undefined),
      priorityClassName: this.source.defaults.helperPriorityClassName,
    };
  }

  private spec(): kube.JobSpec {
    const { owner, members } = this.source;
    const { deadline, podAnnotations } = this.options;
    const defaults = this.source.defaults;
    const pod = this.pod();
    const { configMaps, claims } = this.sources ?? this.sourcesIn(new DeclaredObjects(owner.node.root), pod);
    const ofMembers = members();
    const node = this.memberNode(pod, ofMembers, claims);
    const hash = configurationHash(configMaps);
    const annotations = compact({
      ...defaults.podAnnotations,
      ...podAnnotations,
      ...(hash && { [CONFIG_HASH_ANNOTATION]: hash }),
    });
    return {
      activeDeadlineSeconds: deadline ? Math.ceil(deadline.toSeconds({ integral: false })) : DEADLINE_SECONDS,
      backoffLimit: ENDLESS_RETRIES,
      template: {
        metadata: { labels: { ...this.podLabels(), ...node?.labels }, annotations },
        spec: withPlatformDefaults(jobPodSpec(pod, ofMembers, node?.podAffinity), {
          scope: owner,
          defaults,
          roomOf: () => 0,
        }),
      },
    };
  }

  /** On any other node than that of the member, the Job could not attach the member's PVC. */
  private memberNode(pod: JobPod, members: kube.PodSpec, declared: readonly ApiObject[]): MemberNode | undefined {
    const claims = sourcesOf(pod).PersistentVolumeClaim;
    if (claims.length === 0) return undefined;
    const { owner, firstOrdinal, claimTemplates } = this.source;
    const shared = declared.filter(({ name }) => sourcesOf(members).PersistentVolumeClaim.includes(name));
    const modesOfShared = (claim: string): string[] | undefined => {
      const object = shared.find(({ name }) => name === claim);
      return object && currentManifest(object).spec?.accessModes;
    };
    const storage = { set: owner.name, firstOrdinal, templates: claimTemplates(), modesOfShared };
    const [member] = claims.flatMap((claim) => holderOf(claim, storage) ?? []);
    return member === undefined ? undefined : nodeOf(member);
  }

  /** No label of the selector is among them, so the Services and the PodDisruptionBudget ignore the pod. */
  private podLabels(): Labels {
    const { matchLabels } = this.source.owner;
    const { defaults } = this.source;
    const labels = Object.entries({ ...defaults.podLabels, ...this.options.podLabels, ...this.ownLabels });
    return Object.fromEntries(labels.filter(([key, value]) => matchLabels[key] !== value));
  }

  /**
   * kubectl applies objects in their order, so a Job that came first could complete with the old data. A dependency on
   * another chart is left to the user, because it changes the names of the files.
   *
   * @returns a warning for each source that the user has put after the Job, where our dependency would be a cycle
   */
  private listAfter(sources: readonly ApiObject[]): DeclarationProblem[] {
    const ofChart = sources.filter(({ chart }) => chart === this.object.chart);
    const later = ofChart.filter((source) => dependsOn(source, this.object));
    this.object.addDependency(...ofChart.filter((source) => !later.includes(source)));
    return later.map((source) => laterSourceProblem(this.name, source));
  }

  private sourcesIn(app: DeclaredObjects, pod: JobPod): Sources {
    return { configMaps: this.find(app, pod, 'ConfigMap'), claims: this.find(app, pod, 'PersistentVolumeClaim') };
  }

  private find(app: DeclaredObjects, pod: JobPod, kind: SourceKind): ApiObject[] {
    const { owner } = this.source;
    return sourcesOf(pod)[kind].flatMap((name) => {
      const found = app.named(kind, name).filter(({ metadata }) => metadata.namespace === owner.metadata.namespace);
      return nearest(found, owner, ({ chart }) => chart) ?? [];
    });
  }
}
