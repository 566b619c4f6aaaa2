import { type Json, map } from '../values/json';

/** The annotation with which each tool leaves a removed object in the cluster. */
const KEEPS = {
  'helm': ['helm.sh/resource-policy', /^keep$/],
  'argo-cd': ['argocd.argoproj.io/sync-options', /\bPrune=false\b/],
  'flux': ['kustomize.toolkit.fluxcd.io/prune', /^disabled$/],
  'kubectl': undefined,
} as const;

/** The key of the annotation that a tool reads, if it has one. */
export function keepAnnotationOf(appliedBy: keyof typeof KEEPS): string | undefined {
  return KEEPS[appliedBy]?.[0];
}

/** Whether an annotation protects the object from pruning. If `appliedBy` is unknown, any tool's annotation counts. */
export function isKept(object: Json, appliedBy: keyof typeof KEEPS | undefined): boolean {
  const annotations = map(object.metadata?.annotations);
  const markers = appliedBy === undefined ? Object.values(KEEPS) : [KEEPS[appliedBy]];
  return markers.some((marker) => marker?.[1].test(String(annotations[marker[0]])));
}
