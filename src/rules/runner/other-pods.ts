import type { ObjectSet } from '../../model/objects/object-set';
import { oncePerInput } from '../../model/objects/per-container';
import type { SetView } from '../../model/objects/set-view';
import { PodFilesView, hasPodFiles, ordinalsWithFiles } from '../../model/objects/storage/pod-files';
import { formatPath } from '../../model/values/json';
import { withSuffix } from '../../text/message';
import { type Problem, type Rule, type Target, isForeign } from '../rule';

/** Some rules read the whole ConfigMap for each pod, so their cost would be quadratic without a limit. */
const MOST_PODS = 100;

interface SetWithPods {
  readonly set: SetView;
  readonly pods: readonly SetView[];
}

const setsWithPodFiles = oncePerInput((all): readonly SetWithPods[] =>
  all.sets.filter(hasPodFiles).map((set) => {
    const ordinals = ordinalsWithFiles(set).slice(0, MOST_PODS);
    return { set, pods: ordinals.map((ordinal) => new PodFilesView(set, ordinal)) };
  }),
);

/**
 * A rule reads the files of the first pod. This runs it with the files of the other pods, and returns the problems that
 * no earlier pod has, so that a mistake in a shared template is reported once.
 */
export function problemsOfOtherPods(rule: Rule, all: ObjectSet, target: Target): Problem[] {
  if (rule.set === undefined || all.isForErrors || isForeign(rule.id)) return [];
  return setsWithPodFiles(all).flatMap(({ set, pods }) => {
    const reported = new Set<string>();
    return pods.flatMap((pod) => {
      const found: Problem[] = [];
      rule.set!(pod, (problem) => found.push(problem), target);
      const added = pod === pods[0] ? [] : found.filter((problem) => !reported.has(placeOf(problem)));
      for (const problem of found) reported.add(placeOf(problem));
      return added.map((problem) => ({ ...withPodName(problem, pod), set }));
    });
  });
}

function placeOf({ object, path, word }: Problem): string {
  return `${object.kind} ${object.metadata?.name} ${object.kind === 'ConfigMap' ? word : formatPath(path)}`;
}

function withPodName(problem: Problem, pod: SetView): Problem {
  return {
    ...problem,
    message: withSuffix(problem.message, ` (with the files of pod ${pod.podName(pod.fileOrdinal)})`),
    // The rule's own fix may change the pod template, which is right for the earlier pods.
    ...(problem.object === pod.object && {
      fix: 'correct the files of that pod, because a change of the pod template also affects the others; if the pod already has data, move it first',
      correction: undefined,
    }),
  };
}
