import type { Finding } from '../rules/finding';

const RESTART = 'the fix restarts the pods';
const MAYBE_RESTART = 'the fix restarts the pods if it changes their template';
const IN_PLACE = 'the fix restarts no pod';
const NEW_SET = 'the fix changes an immutable field, and may restart the pods';
const NEW_SERVICE = 'the fix recreates the Service, and restarts no pod';
const NEXT_START = 'the fix takes effect when the pods restart';
const EDIT_FIRST =
  'the fix scales the StatefulSet to 1, unless you first remove replicas with kubectl apply edit-last-applied';

const IMMUTABLE = /^(metadata\.name|spec\.(selector|serviceName|podManagementPolicy|volumeClaimTemplates))/;

/** Rules whose fix changes a different field than the one that they report, with the impact of that fix. */
const FIXED_IN_OTHER_FIELD = new Map<string, string>([
  ['data-path-ephemeral', NEW_SET],
  ['stateful-without-storage', NEW_SET],
  ['governing-service-exists', IN_PLACE],
  ['governing-service-namespace', IN_PLACE],
  ['service-selector-exact', MAYBE_RESTART],
  ['pdb-selector-exact', MAYBE_RESTART],
  ['hpa-owns-replicas', EDIT_FIRST],
  ['unknown-field', MAYBE_RESTART],
]);

/** Describes how fixing a finding affects the running pods. */
export function impactOfFix({ ruleId, kind, path }: Finding): string {
  const known = FIXED_IN_OTHER_FIELD.get(ruleId);
  if (known) return known;
  if (path.startsWith('spec.template')) return RESTART;
  if (kind === 'StatefulSet' && IMMUTABLE.test(path)) return NEW_SET;
  if (kind === 'Service' && path === 'spec.clusterIP') return NEW_SERVICE;
  return kind === 'ConfigMap' ? NEXT_START : IN_PLACE;
}
