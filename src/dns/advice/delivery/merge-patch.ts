// A merge patch has no apiVersion and no kind, so `kubectl apply` rejects it. An apply would remove the fields of others.

/** The options of `kubectl patch` before the file. Flux removes the fields of every manager whose name starts with kubectl. */
export const MERGE_OPTIONS = '--type merge --field-manager cdk8s-stateful --patch-file';

export function mergePatchText(fields: object): string {
  return `${JSON.stringify(fields, undefined, 2)}\n`;
}
