import { labelsAddedTo } from './added-labels';
import { type Autoscaler, isMadeByKeda } from './autoscalers';
import type { ObjectSet } from './object-set';
import type { StatedImages } from '../../facts/stated/stated-images';
import { copiesIn } from '../identity/copies';
import {
  IMAGES_ANNOTATION,
  BOOTSTRAP_ANNOTATION,
  COPIES_ANNOTATION,
  MEMBERS_ANNOTATION,
  QUORUM,
  REPLICAS_ANNOTATION,
} from '../identity/labels';
import { claimName, podName } from '../identity/names';
import { type FieldPath, type Json, list, map, text, unquoted } from '../values/json';

/** A container of a pod template with its path. */
export interface ContainerView {
  readonly container: Json;
  readonly path: FieldPath;
  /** True for init containers, sidecars included. */
  readonly init: boolean;
  /** True for an init container that keeps running beside the main ones. */
  readonly sidecar: boolean;
}

const TEMPLATE: FieldPath = ['spec', 'template'];

const imagesAnnotations = new WeakMap<Json, string>();

/** The facts about images that the StatefulSet of a container states. The container must come from a `SetView`. */
export function imagesAnnotationOf(container: Json): string | undefined {
  return imagesAnnotations.get(container);
}

/** A read-only view of a StatefulSet for rules. It never throws, even if the manifest is malformed. */
export class SetView {
  readonly spec: Json;
  readonly pod: Json;
  readonly name: string;
  readonly namespace: string;
  readonly serviceName: string | undefined;
  /** The selector as written; undefined when the field is missing or not an object. */
  readonly selector: Json | undefined;
  readonly templateLabels: Record<string, unknown>;
  /** Main containers first, then init containers. */
  readonly containers: readonly ContainerView[];
  readonly volumes: readonly Json[];
  /** `volumeClaimTemplates`. */
  readonly claims: readonly Json[];
  /** Whether `spec.replicas` is written. */
  readonly replicasWritten: boolean;
  readonly start: number;
  private ownService?: { readonly found: Json | undefined };
  private ownScaler?: { readonly found: Autoscaler | undefined };
  private selectingServices?: readonly Json[];
  private selectingBudgets?: readonly Json[];
  private labelsOfPods?: Record<string, unknown>;

  /** @param templatePath the location of the pod template, so that rules about pods can also read other kinds */
  constructor(
    readonly object: Json,
    readonly all: ObjectSet,
    readonly templatePath: FieldPath = TEMPLATE,
  ) {
    this.spec = map(object.spec);
    const template = map(templatePath.reduce<Json>((value, key) => value?.[key], object));
    this.pod = map(template.spec);
    this.name = text(object.metadata?.name) ?? '';
    this.namespace = text(object.metadata?.namespace) ?? '';
    this.serviceName = text(this.spec.serviceName) || undefined;
    this.selector = this.spec.selector && typeof this.spec.selector === 'object' ? this.spec.selector : undefined;
    this.templateLabels = map(template.metadata?.labels);
    const init = list(this.pod.initContainers).map((container, i) => ({
      container: map(container),
      path: this.podPath('initContainers', i),
      init: true,
      sidecar: container?.restartPolicy === 'Always',
    }));
    const main = list(this.pod.containers).map((container, i) => ({
      container: map(container),
      path: this.podPath('containers', i),
      init: false,
      sidecar: false,
    }));
    this.containers = [...main, ...init];
    const facts = text(object.metadata?.annotations?.[IMAGES_ANNOTATION]);
    if (facts !== undefined) for (const { container } of this.containers) imagesAnnotations.set(container, facts);
    this.volumes = list(this.pod.volumes).map(map);
    this.claims = list(this.spec.volumeClaimTemplates).map(map);
    this.replicasWritten = this.spec.replicas !== undefined && this.spec.replicas !== null;
    this.start = Number.isInteger(this.spec.ordinals?.start) ? this.spec.ordinals.start : 0;
  }

  /** The stated facts that apply to the images of these pods. */
  get images(): StatedImages {
    return this.all.imagesFor(this.containers[0]?.container);
  }

  /** The labels that a selector sees: those of the template, and those that Kubernetes adds to the pods. */
  get podLabels(): Record<string, unknown> {
    return (this.labelsOfPods ??= { ...labelsAddedTo(this.object), ...this.templateLabels });
  }

  /**
   * `spec.replicas`, or else the minimum of the autoscaler or of the annotated range, or else the API's default of 1.
   */
  get replicas(): number {
    const written = unquoted(this.spec.replicas);
    if (Number.isInteger(written)) return written;
    return this.scaler?.activeMin ?? Math.max(this.range?.[0] ?? 1, 1);
  }

  /** The annotated minimum and maximum replicas. The autoscaler itself need not be in the manifests. */
  get range(): readonly [number, number] | undefined {
    const match = /^([0-9]{1,9})-([0-9]{1,9})$/.exec(String(this.annotations[REPLICAS_ANNOTATION]));
    return match ? [Number(match[1]), Number(match[2])] : undefined;
  }

  /** The highest ordinal, or below `start` when there are no pods. */
  get last(): number {
    return this.start + this.replicas - 1;
  }

  get podName(): (ordinal: number) => string {
    return (ordinal) => podName(this.name, ordinal);
  }

  get claimName(): (claim: string, ordinal: number) => string {
    return (claim, ordinal) => claimName(claim, this.name, ordinal);
  }

  /** The Service that `serviceName` names, in the same namespace; undefined if it is not in the manifests. */
  get service(): Json | undefined {
    const { all, namespace, serviceName } = this;
    this.ownService ??= { found: serviceName === undefined ? undefined : all.find('Service', namespace, serviceName) };
    return this.ownService.found;
  }

  /** Every Service of the namespace whose selector matches the template's labels. */
  get services(): readonly Json[] {
    return (this.selectingServices ??= this.all.servicesSelecting(this.namespace, this.templateLabels));
  }

  /** Every PodDisruptionBudget of the namespace that selects at least one of the pods. */
  get budgets(): readonly Json[] {
    return (this.selectingBudgets ??= this.all.budgetsSelecting(this));
  }

  /** The HorizontalPodAutoscaler or ScaledObject that targets this StatefulSet. */
  get scaler(): Autoscaler | undefined {
    return (this.ownScaler ??= { found: scalerOf(this) }).found;
  }

  /** The manifest of the HorizontalPodAutoscaler, which custom rules read. To find out how a StatefulSet scales, use `scaler`. */
  get autoscaler(): Json | undefined {
    return this.all.autoscalerOf('HorizontalPodAutoscaler', this.namespace, this.name)?.object;
  }

  /** The ordinal of the pod whose files are read where `subPathExpr` gives each pod its own. */
  get fileOrdinal(): number {
    return this.start;
  }

  /** Whether an annotation declares that a majority of the members must stay available. */
  get quorum(): boolean {
    return this.annotations[MEMBERS_ANNOTATION] === QUORUM;
  }

  /** How many pods have a copy of each item, if an annotation declares that the pods hold shards. */
  get copies(): number | undefined {
    return copiesIn(this.annotations[COPIES_ANNOTATION]);
  }

  /** Whether an annotation declares that the members look each other up before they are ready. */
  get bootstrapTogether(): boolean {
    return this.annotations[BOOTSTRAP_ANNOTATION] !== undefined;
  }

  /** The number of members at the first start, if an annotation records it. */
  get bootstrapSize(): number | undefined {
    const size = /\d+$/.exec(text(this.annotations[BOOTSTRAP_ANNOTATION]) ?? '');
    return size ? Number(size[0]) : undefined;
  }

  get parallel(): boolean {
    return this.spec.podManagementPolicy === 'Parallel';
  }

  get labels(): Record<string, unknown> {
    return map(this.object.metadata?.labels);
  }

  get annotations(): Record<string, unknown> {
    return map(this.object.metadata?.annotations);
  }

  /** Path of a field of the pod spec. */
  podPath(...rest: Array<string | number>): FieldPath {
    return [...this.templatePath, 'spec', ...rest];
  }

  /** Name of a claim template as written; empty when missing. */
  claimNameAt(index: number): string {
    return text(this.claims[index]?.metadata?.name) ?? '';
  }
}

function scalerOf({ all, namespace, name }: SetView): Autoscaler | undefined {
  const horizontal = all.autoscalerOf('HorizontalPodAutoscaler', namespace, name);
  if (all.isForErrors || (horizontal && !isMadeByKeda(horizontal))) return horizontal;
  return all.autoscalerOf('ScaledObject', namespace, name) ?? horizontal;
}
