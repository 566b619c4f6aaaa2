// Labels that a program sets on running pods, as Patroni does with `role`. No pod template has their current value.
import type { SetView } from '../../model/objects/set-view';
import { text } from '../../model/values/json';

type Label = readonly [key: string, value: unknown];

/** Values that say which part a pod plays at the moment. */
export const STATE =
  /^(true|false|master|primary|main|leader|follower|replica|secondary|standby(_leader)?|sync_standby|slave|active|passive|rw|ro|voter)$/;
const ROLE_KEY = /role|leader|primary|master|active|(^|[/_.-])(state|status)$/i;
/** Keys that say which application a pod belongs to, which never changes while it runs. */
const IDENTITY_KEY = /^(app\.kubernetes\.io\/.+|app|k8s-app|name|component|instance|release|chart|heritage|version)$/;

/** Whether the key or the value of a label names a role that can move from pod to pod. */
export function isRoleLabel([key, value]: Label): boolean {
  return ROLE_KEY.test(key) || STATE.test(String(value));
}

/** Whether a label is a switch such as `exposed: "true"`, whose key names no role. */
export function isFlag([key, value]: Label): boolean {
  return (value === 'true' || value === 'false') && !ROLE_KEY.test(key);
}

/** Whether the pods may get a label that their template lacks, or has with another value. */
export function mayBeSetAtRunTime(label: Label, { templateLabels, pod }: SetView): boolean {
  const [key, value] = label;
  if (IDENTITY_KEY.test(key)) return false;
  // A key that the template has, such as `role: mongo`, is fixed unless one of the two values names a state.
  if (key in templateLabels) return [value, templateLabels[key]].some((each) => STATE.test(String(each)));
  // To label itself, a pod needs a ServiceAccount.
  const hasAccount = (text(pod.serviceAccountName) ?? 'default') !== 'default';
  return isRoleLabel(label) || hasAccount;
}
