import { type Json, text } from '../../model/values/json';

/** The kinds from which another program renders manifests, with their API groups. Old Templates have only `v1`. */
const GROUPS: ReadonlyMap<string, readonly string[]> = new Map([
  ['HelmRelease', ['helm.toolkit.fluxcd.io', 'helm.fluxcd.io']],
  ['HelmChart', ['helm.cattle.io']],
  ['Application', ['argoproj.io']],
  ['ApplicationSet', ['argoproj.io']],
  ['Template', ['template.openshift.io', 'v1']],
]);

/** Whether an object stands for manifests that no rule can see. */
export function isUnrendered({ apiVersion, kind }: Json): boolean {
  return GROUPS.get(kind)?.includes((text(apiVersion) ?? '').split('/')[0]) === true;
}
