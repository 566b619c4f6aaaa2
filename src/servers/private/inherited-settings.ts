// The settings of the members that a helper pod gets only on request, because released pods do not have them.
import type { ServerSet } from './server-set';
import { warning } from './validation/warning';
import { APP_COMPONENT } from '../../model/identity/labels';
import { HELPER_SETTINGS } from '../../rules/rule';
import type * as kube from '../../workload/renderers/kubernetes';
import { podTemplatesBelow } from '../../workload/synth/pods-below';
import type { DeclarationProblem } from '../../workload/validation/problem';

/** `dnsPolicy` is not among them, because a helper pod finds its server through cluster DNS. */
const FIELDS = ['runtimeClassName', 'schedulerName', 'hostAliases', 'dnsConfig'] as const;

/** The settings that a pod has, among those that can be inherited. */
export function inheritableSettings(pod: kube.PodSpec): Partial<kube.PodSpec> {
  return Object.fromEntries(FIELDS.filter((field) => pod[field] !== undefined).map((field) => [field, pod[field]]));
}

/**
 * Warns about the settings of the members that a helper pod lacks even after the user's patches.
 *
 * @param field the prop with the options of the pod
 */
export function missingSettings(
  set: ServerSet,
  members: kube.PodSpec,
  role: string,
  field: string,
): DeclarationProblem[] {
  const settings = Object.keys(inheritableSettings(members));
  if (settings.length === 0) return [];
  const pods = podTemplatesBelow(set.scope).filter(({ metadata }) => metadata?.labels?.[APP_COMPONENT] === role);
  const missing = settings.filter((setting) => pods.some(({ spec }) => spec?.[setting] === undefined));
  if (missing.length === 0) return [];
  const caution = field === 'restorePod' ? '; true replaces this pod, so let a running restore finish first' : '';
  return [
    warning(HELPER_SETTINGS, {
      field,
      message: `the ${role} pod uses the defaults of the cluster in place of these settings of the server: ${missing.join(', ')}`,
      fix: `write inheritPodSettings: true in ${field}, which restarts no member, or false if the pod does not need them${caution}`,
    }),
  ];
}
