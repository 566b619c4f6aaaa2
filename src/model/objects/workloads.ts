import type { ObjectSet } from './object-set';
import { LabelIndex } from './selector-index';
import { SetView } from './set-view';
import { type FieldPath, type Json, list, map } from '../values/json';
import { selects } from '../values/selector';

/** Something with pods that a selector can match. */
export interface Workload {
  readonly object: Json;
  readonly namespace: string;
  readonly labels: Record<string, unknown>;
  /** The StatefulSet, if it is one. */
  readonly set?: SetView;
  /** A pod that no controller owns. */
  readonly bare: boolean;
}

const TEMPLATE = ['spec', 'template'];
/** Where the other kinds with pods have their pod template. A Pod is its own. */
const TEMPLATES: Readonly<Record<string, FieldPath>> = {
  Deployment: TEMPLATE,
  DaemonSet: TEMPLATE,
  ReplicaSet: TEMPLATE,
  ReplicationController: TEMPLATE,
  Job: TEMPLATE,
  CronJob: ['spec', 'jobTemplate', ...TEMPLATE],
  Pod: [],
};
const ANYWHERE = '*';
const indices = new WeakMap<ObjectSet, Workloads>();

/** The workloads of a rendering, indexed by their labels. */
export function workloadsOf(all: ObjectSet): Workloads {
  const index = indices.get(all) ?? new Workloads(all);
  indices.set(all, index);
  return index;
}

/** Finds what a label selector matches without a walk over every workload. */
export class Workloads {
  private readonly index: LabelIndex<Workload>;

  constructor(all: ObjectSet) {
    this.index = new LabelIndex(
      everyWorkload(all),
      ({ labels }) => labels,
      ({ namespace }) => [namespace, ANYWHERE],
    );
  }

  /** The workloads of a namespace whose pods a selector matches. */
  selectedBy(namespace: string, selector: Json): readonly Workload[] {
    return this.index.selectedBy(namespace, cleaned(selector));
  }

  /** The first set of any namespace whose pods a selector matches. */
  firstSetAnywhere(selector: Json): SetView | undefined {
    const clean = cleaned(selector);
    return this.index.candidates(ANYWHERE, clean).find(({ set, labels }) => set !== undefined && selects(clean, labels))
      ?.set;
  }
}

function* everyWorkload(all: ObjectSet): Iterable<Workload> {
  for (const set of all.sets) {
    yield { object: set.object, namespace: set.namespace, labels: set.templateLabels, set, bare: false };
  }
  for (const { object, namespace, templateLabels } of otherPodTemplates(all)) {
    const bare = object.kind === 'Pod' && list(map(object.metadata).ownerReferences).length === 0;
    yield { object, namespace, labels: templateLabels, bare };
  }
}

/** The workloads that are no StatefulSets. Only what their views say of the pod template is meaningful. */
export function otherPodTemplates(all: ObjectSet): SetView[] {
  return Object.entries(TEMPLATES).flatMap(([kind, path]) =>
    all.ofKind(kind).map((object) => new SetView(object, all, path)),
  );
}

interface CleanSelector {
  readonly matchLabels: Record<string, unknown>;
  readonly matchExpressions: ReadonlyArray<{
    readonly key: string;
    readonly operator: string;
    readonly values: readonly unknown[];
  }>;
}

/** A selector with lists and objects where they belong. */
export function cleaned(selector: Json): CleanSelector {
  const { matchLabels, matchExpressions } = map(selector);
  return {
    matchLabels: map(matchLabels),
    matchExpressions: list(matchExpressions)
      .map(map)
      .map((e) => ({ key: String(e.key), operator: String(e.operator), values: list(e.values) })),
  };
}
