import { namedPort } from '../../model/objects/containers/container-ports';
import { isDeclared } from '../../model/objects/declared';
import { namespaceOf } from '../../model/objects/object-set';
import { isHook, isIndependent, isJob, isScaledToZero, title } from '../../model/objects/other-workloads';
import { hasNamedMembers, runsPods } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { type Workload, cleaned, podTemplateOf, workloadsOf } from '../../model/objects/workloads';
import { BEFORE_DELETING } from '../../model/values/argo-cd-tracking';
import { type Json, list, map, shown } from '../../model/values/json';
import { isEmptySelector, mapSelects, selects } from '../../model/values/selector';
import { abridged, firstFew } from '../../model/values/up-to-three';
import { manualPage } from '../../text/manual';
import { explained } from '../../text/message';
import { hasSameImage, isAlternative } from '../readers/alike-workloads';
import { proofOfUse, usedServicesOf } from '../readers/uses';
import type { Rule, Severity } from '../rule';

const BREAKS =
  'PodDisruptionBudgets, autoscalers and Services with this selector count the pods of both, and pods that a delete with --cascade=orphan leaves behind ' +
  'can be adopted and deleted by the other controller';
const FIX =
  'add a distinguishing label to the selector and the pod template of each workload; ' +
  `if the StatefulSet already exists, the API server rejects a new selector, so follow ${manualPage('guides/changes.md#change-a-selector')}; ${BEFORE_DELETING}`;
/** More overlapping workloads than this are not compared one by one, which keeps the rule linear. */
const MANY = 100;
const NOTHING_SHARED =
  'no Service or autoscaler in the manifests covers the pods of both, but one with this selector would';
const OF_ALTERNATIVE = {
  why: 'both run the same image with the same command, so they look like alternatives; if both are applied, Services route to the pods of either, and PodDisruptionBudgets count them together',
  fix: `apply only one of the two; if you need both, ${FIX}`,
};
const OF_JOB = {
  why: 'while the Job runs, Services with these labels send clients to its pod, which is not a server, and PodDisruptionBudgets count it',
  fix: 'use different labels in the pod template of the Job; if the Job already exists, the API server rejects this change, so delete it first, and make sure that it is safe to run again',
};

export const workloadSelectorOverlap: Rule = {
  id: 'workload-selector-overlap',
  severity: 'error',
  title: "no workload's selector matches the pod template of another one in the namespace",
  source:
    'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set.go L308; run of v1.28.15 and v1.36.3 with a ReplicaSet',
  all: (all, report) => {
    // Cache lookups by selector, so that many workloads with the same selector do not take quadratic time.
    const known = new Map<string, readonly Workload[]>();
    const selected = (namespace: string, selector: Json, labels: Json, wanted: (workload: Workload) => boolean) => {
      const key = `${namespace}/${JSON.stringify([selector, labels])}`;
      return known.getOrInsertComputed(key, () => workloadsOf(all).selectedBy(namespace, selector).filter(wanted));
    };
    for (const set of all.sets) {
      const { object, namespace, name, selector, templateLabels } = set;
      const clean = cleaned(selector);
      if (isEmptySelector(clean) || !selects(clean, templateLabels)) continue;
      const found = selected(
        namespace,
        selector,
        null,
        (workload) => workload.object.kind !== 'Pod' && isIndependent(workload),
      );
      const foreign = (other: Workload) => other.set?.name !== name;
      const runs = (other: Workload) => foreign(other) && !isScaledToZero(other) && !isHook(other);
      const bothRun = set.spec.replicas !== 0 && found.some(runs);
      const workloads = firstFew(found, bothRun ? runs : foreign).map(title);
      if (workloads.length === 0) continue;
      const { severity, why, fix } = bothRun
        ? ofRunning(set, found.length > MANY ? undefined : found.filter(runs))
        : verdictOnIdleWorkloads(firstFew(found, (other) => foreign(other) && isHook(other)));
      report({
        object,
        set,
        subjects: { workloads },
        path: ['spec', 'selector'],
        severity,
        proof: proofOfUse(sharesUsedService(set, found.slice(0, MANY).filter(runs))),
        message: explained(`${shown(selector)} also matches the pods of ${abridged(workloads)}`, why),
        fix,
      });
    }
    for (const object of ['Deployment', 'ReplicaSet', 'ReplicationController', 'DaemonSet', 'Job'].flatMap((kind) =>
      all.ofKind(kind),
    )) {
      const { selector: rawSelector, template } = map(object.spec);
      const selector = object.kind === 'ReplicationController' ? { matchLabels: map(rawSelector) } : rawSelector;
      const labels = map(map(map(template).metadata).labels);
      if (isEmptySelector(cleaned(selector))) continue;
      // If the StatefulSet's selector also matches this workload's pods, the loop above has reported the overlap.
      const overlapped = selected(
        namespaceOf(object),
        selector,
        labels,
        ({ set }) => set !== undefined && !selects(cleaned(set.selector), labels),
      );
      if (overlapped.length === 0) continue;
      const workloads = firstFew(overlapped, () => true).map(title);
      report({
        object,
        path: ['spec', 'selector'],
        set: overlapped[0].set,
        severity: overlapped.every(({ set }) => !runsPods(set!)) ? 'info' : 'error',
        proof: proofOfUse(sharesUsedService(overlapped[0].set!, [{ labels }])),
        subjects: { workloads },
        message: explained(`${shown(selector)} also matches the pods of ${abridged(workloads)}`, BREAKS),
        fix: FIX,
      });
    }
  },
};

interface Verdict {
  readonly severity: Severity;
  readonly why: string;
  readonly fix: string;
}

/** The overlap only does harm while both run, so it is milder for Helm hooks and workloads that are scaled to 0. */
function verdictOnIdleWorkloads(hooks: readonly Workload[]): Verdict {
  if (hooks.length === 0) return { severity: 'info', why: BREAKS, fix: FIX };
  return { severity: 'warning', why: BREAKS, fix: hooks.every(isJob) ? OF_JOB.fix : FIX };
}

function ofRunning(set: SetView, others: readonly Workload[] | undefined): Verdict {
  if (others === undefined) return { severity: 'error', why: BREAKS, fix: FIX };
  const advice = others.every(isJob) ? OF_JOB : { why: BREAKS, fix: FIX };
  if (!isDeclared(set) && !others.some((other) => isCoveredTogether(set, other))) {
    // A Job adopts only pods with its own UID, and a StatefulSet only pods with its own name.
    const mayAdopt = others.some((other) => !isJob(other) && other.set === undefined);
    return mayAdopt ? { ...advice, severity: 'warning' } : { ...advice, severity: 'info', why: NOTHING_SHARED };
  }
  if (others.every((other) => !isJob(other) && isAlternative(set, other))) {
    return { ...OF_ALTERNATIVE, severity: 'warning' };
  }
  if (others.every((other) => hasSameImage(set, other))) {
    return { ...(others.some(isJob) ? OF_JOB : advice), severity: 'warning' };
  }
  return { ...advice, severity: others.every(isJob) && !hasNamedMembers(set) ? 'warning' : 'error' };
}

/** Whether something connects to a Service that leads to the pods of the StatefulSet and to those of another workload. */
function sharesUsedService(set: SetView, others: ReadonlyArray<Pick<Workload, 'labels'>>): boolean {
  return usedServicesOf(set).some(({ spec }) => others.some(({ labels }) => mapSelects(spec.selector, labels)));
}

/** Whether an object acts on the pods of both. `pdb-not-for-rollouts` judges a PodDisruptionBudget of two StatefulSets. */
function isCoveredTogether({ scaler, services, budgets, all }: SetView, other: Workload): boolean {
  if (scaler !== undefined || services.some((service) => leadsTo(service, podTemplateOf(other, all)))) return true;
  return other.set === undefined && budgets.some(({ spec }) => selects(spec.selector, other.labels));
}

/** A Service sends nothing to a pod that lacks the name of its target port, unless it is headless. */
function leadsTo({ spec }: Json, pods: SetView): boolean {
  const isMissing = (port: Json): boolean => typeof port?.targetPort === 'string' && !namedPort(pods, port);
  const lacksPorts = spec.clusterIP !== 'None' && list(spec.ports).length > 0 && list(spec.ports).every(isMissing);
  return mapSelects(spec.selector, pods.templateLabels) && !lacksPorts;
}
