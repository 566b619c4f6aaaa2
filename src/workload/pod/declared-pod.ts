import type { JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { withContainerPatches } from './container-patches';
import type { ContainerExtrasOptions } from './pod-options';
import { claimProblems, duplicateClaim, usableOptions } from '../claims/claim-options';
import { inApiSpelling } from '../values/api-spelling';
import type { PodFiles } from './files/pod-files';
import { podWithoutBraces } from './own-name/without-braces';
import { type PodParts, podProblems } from './pod-problems';
import { ContainerToRender, podSpec } from './pod-template';
import { ServicePort, publishedPorts } from './ports';
import { podSecurity, statesCapabilities } from './security-context';
import { Spread } from './spread';
import { preferringOwnNodes, spreadConstraints } from './spread-spec';
import { buildAndCollectProblems, withoutLimits } from './tolerant-container';
import { append } from '../../model/values/collections';
import { keptByArgoCd } from '../claims/claim-spec';
import { ClaimOptions, ClaimTemplate } from '../claims/claim-template';
import { withPlatformDefaults } from '../defaults/pod';
import type { Defaults } from '../defaults/scopes';
import type { IdentityUse } from '../identity/identity-use';
import type { Declaration } from '../stages/declaration';
import { AlreadyReported } from '../stages/problem';
import { Registry } from '../stages/registry';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { withoutUndefined } from '../values/compact';
import type { DefaultsLevel } from '../values/defaults-level';
import type * as kube from '../values/kubernetes';

interface PodOwner extends kplus.Workload {
  readonly replicas: number;
  readonly hasAutoscaler: boolean;
}

/** What the pod takes from the rest of its workload. */
interface PodSource {
  readonly props: StatefulWorkloadProps;
  readonly level: DefaultsLevel;
  readonly defaults: Defaults;
  readonly declaration: Declaration;
  readonly use: IdentityUse;
}

/** The pod as declared so far: containers, claims, and the fields that cdk8s-plus lacks. */
export class DeclaredPod {
  private readonly usualAppProtocols: Record<string, string> = {};
  /** Undefined until `addPodFile()` is called. */
  public files?: PodFiles;
  private readonly memberPorts: ServicePort[] = [];
  private readonly claims = new Map<string, ClaimTemplate>();
  /** Volume claim templates whose name duplicates an earlier one. */
  private readonly doubles: ClaimTemplate[] = [];
  private readonly declaredProps = new Map<kplus.Container, kplus.ContainerProps>();
  private readonly extras = new Map<kplus.Container, ContainerExtrasOptions>();
  private readonly patches = new Map<string, JsonPatch[]>();

  public constructor(
    private readonly owner: PodOwner,
    private readonly source: PodSource,
  ) {}

  public get claimNames(): string[] {
    return [...this.claims.keys()];
  }

  public get claimTemplates(): kube.PersistentVolumeClaim[] {
    const templates = [...this.claims.values()].map((claim) => claim._toTemplate());
    const { selector, untracked } = this.source.props;
    // The controller copies the default selector to the PVCs, and Argo CD may track objects by one of its labels.
    return !selector && typeof untracked !== 'boolean' ? templates.map(keptByArgoCd) : templates;
  }

  public get parts(): PodParts {
    const { containers, initContainers, volumes } = this.owner;
    return { containers, initContainers, volumes, claims: this.everyClaim(), extended: [...this.extras.keys()] };
  }

  /** Containers that were added with `attachContainer()`, rather than created by the workload. */
  public get attached(): kplus.Container[] {
    return [...this.owner.containers, ...this.owner.initContainers].filter(
      (container) => !this.declaredProps.has(container),
    );
  }

  /** The containers whose capabilities are left to the defaults. */
  public get withUnstatedCapabilities(): kplus.Container[] {
    return [...this.declaredProps].filter(([, props]) => !statesCapabilities(props)).map(([container]) => container);
  }

  public get securityContext(): kube.PodSecurityContext | undefined {
    // With the other defaults, the user must state it: a new fsGroup would open the private files of a running server.
    const hasClaim = this.claims.size > 0 || (this.source.level === 'baseline' && this.writesToOtherClaim());
    return podSecurity(this.source.props, this.source.level, hasClaim);
  }

  /** The ports of the containers and sidecars, which Services publish. */
  public ports(appProtocols: { [name: string]: string } = {}): ServicePort[] {
    const sidecars = this.owner.initContainers.filter((c) => c.restartPolicy !== undefined);
    return publishedPorts(
      [...this.owner.containers, ...sidecars].flatMap((c) => c.ports),
      { ...this.usualAppProtocols, ...appProtocols },
    );
  }

  /** The ports of the headless Service: the container ports and `memberPorts`. */
  public headlessPorts(appProtocols?: { [name: string]: string }): ServicePort[] {
    const declared = this.ports(appProtocols);
    const isNew = (port: ServicePort) =>
      !declared.some(({ name, number }) => name === port.name || number === port.number);
    return [...declared, ...this.memberPorts.filter(isNew)];
  }

  /** Adds a TCP port to the headless Service alone, so that the pod template stays as it is. */
  public addMemberPort(name: string, number: number): void {
    this.memberPorts.push({ name, number, appProtocol: 'tcp', targetable: false });
  }

  /** Gives a port this `appProtocol` in every Service that does not name another one. */
  public setAppProtocol(port: string, appProtocol: string): void {
    this.usualAppProtocols[port] = appProtocol;
  }

  public container(
    call: string,
    cont: kplus.ContainerProps,
    add: (props: kplus.ContainerProps) => kplus.Container,
  ): kplus.Container {
    const { container, declaredProps, problems } = buildAndCollectProblems(call, cont, (props) =>
      add(withoutLimits(this.withRenderedSecurityContext(props))),
    );
    this.declaredProps.set(container, declaredProps);
    this.source.declaration.report(...problems);
    return container;
  }

  public extend(container: kplus.Container, options: ContainerExtrasOptions): void {
    this.extras.set(container, { ...this.extras.get(container), ...options });
    for (const patch of options?.patches ?? []) append(this.patches, container.name, patch);
  }

  public claim(rawName: string, options: ClaimOptions): ClaimTemplate {
    const name = this.source.declaration.textOf('claim', rawName);
    const first = this.claims.get(name);
    const complete = withClaimDefaults(usableOptions(options), this.source.defaults);
    const registry = Registry.of(this.owner);
    const template = ClaimTemplate._of(registry.aside, registry.asideId(), name, complete, first);
    this.source.declaration.report(...claimProblems(name, options), ...(first ? [duplicateClaim(name)] : []));
    template._owner = this.owner.node.path;
    if (first) this.doubles.push(template);
    else this.claims.set(name, template);
    return template;
  }

  /** The pod spec as it is in the manifest. */
  public spec(): kube.PodSpec {
    const { owner } = this;
    const declared = this.declaredSpec();
    const withDefaults = withPlatformDefaults(this.files?.mountedIn(declared) ?? declared, {
      scope: owner,
      defaults: this.source.defaults,
      roomOf: this.source.props._ofServer?.roomOf,
    });
    const spec = withContainerPatches(withDefaults, this.patches);
    return this.source.use.inShell ? podWithoutBraces(spec) : spec;
  }

  /** The pod spec without pod files, `PlatformDefaults` and the patches of containers. */
  public declaredSpec(): kube.PodSpec {
    const { owner } = this;
    const { props, level } = this.source;
    const hasDefaults = level !== 'none';
    const json = inApiSpelling(this.rendered());
    const several = owner.replicas > 1 || owner.hasAutoscaler;
    const spread = props.spread ?? (hasDefaults && several ? Spread.soft() : Spread.none());
    const selector = labelSelector(owner);
    const own = { selector, namespace: owner.metadata.namespace };
    return podSpec({
      json,
      props,
      level,
      identityEnv: hasDefaults || this.source.use.ownIdentity,
      minor: this.source.declaration.target.minor,
      securityContext: this.securityContext,
      claims: new Set(this.claims.keys()),
      shadowed: [...this.claims.values()].flatMap((claim) => claim._shadowed ?? []),
      volumeNames: owner.volumes.map((volume) => volume.name),
      containers: this.inputs(owner.containers, json.containers),
      initContainers: this.inputs(owner.initContainers, json.initContainers),
      enableServiceLinks: props.enableServiceLinks ?? (hasDefaults ? false : undefined),
      topologySpreadConstraints: spreadConstraints(spread._constraints, selector),
      fields: withoutUndefined<Partial<kube.PodSpec>>({
        affinity: spread._prefersOwnNodes ? preferringOwnNodes(json.affinity, own) : undefined,
        priorityClassName: props.priorityClassName,
        nodeSelector: props.nodeSelector,
        runtimeClassName: props.runtimeClassName,
        schedulerName: props.schedulerName,
        shareProcessNamespace: props.shareProcessNamespace,
      }),
    });
  }

  private writesToOtherClaim(): boolean {
    const mounts = [...this.owner.containers, ...this.owner.initContainers].flatMap((container) => container.mounts);
    return mounts.some(({ volume, readOnly }) => !readOnly && volume._toKube().persistentVolumeClaim !== undefined);
  }

  /** Makes `container.securityContext` report what holds in the pod. */
  private withRenderedSecurityContext(props: kplus.ContainerProps): kplus.ContainerProps {
    const said = withoutUndefined({ ...props.securityContext });
    const isRestricted = this.source.level === 'restricted' && !said.privileged;
    const securityContext: kplus.ContainerSecurityContextProps = {
      ensureNonRoot: podSecurity(this.source.props, this.source.level, false)?.runAsNonRoot ?? false,
      readOnlyRootFilesystem: this.source.defaults.readOnlyRootFilesystem ?? false,
      allowPrivilegeEscalation: !isRestricted,
      ...said,
      ...(isRestricted && {
        capabilities: { ...said.capabilities, drop: said.capabilities?.drop ?? [kplus.Capability.ALL] },
      }),
    };
    return { ...props, securityContext };
  }

  private everyClaim(): ClaimTemplate[] {
    return [...this.claims.values(), ...this.doubles];
  }

  /** The pod spec of cdk8s-plus. */
  private rendered(): kplus.k8s.PodSpec {
    try {
      return this.owner._toPodSpec();
    } catch (e) {
      throw podProblems(this.parts).length > 0 ? new AlreadyReported() : e;
    }
  }

  private inputs(
    containers: readonly kplus.Container[],
    rendered: readonly kube.Container[] | undefined,
  ): ContainerToRender[] {
    return containers.map((container, i) => {
      const declaredProps = this.declaredProps.get(container);
      return {
        json: rendered![i],
        declared: declaredProps && { props: declaredProps },
        extras: this.extras.get(container) ?? {},
        devices: this.everyClaim().flatMap((claim) => claim._devicesOf(container)),
      };
    });
  }
}

function withClaimDefaults(options: ClaimOptions, { storageClassName, claimLabels }: Defaults): ClaimOptions {
  if (storageClassName === undefined && claimLabels === undefined) return options;
  return {
    ...options,
    storageClassName: options.storageClassName ?? storageClassName,
    labels: claimLabels ? { ...claimLabels, ...options.labels } : options.labels,
  };
}

/** The label selector of the workload's pods, for the StatefulSet, its PodDisruptionBudget and spread constraints. */
export function labelSelector({ matchLabels, matchExpressions }: kplus.Workload): kube.LabelSelector {
  return matchExpressions.length === 0 ? { matchLabels } : { matchLabels, matchExpressions };
}
