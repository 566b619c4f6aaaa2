// Parts of fixes that keep them safe for an app that is already running.
import { isSimilarName } from './readers/misspelt-names';
import { mayBeSetAtRunTime } from './readers/role-labels';
import { shellWord } from '../model/identity/shell-word';
import { isOperatorLabel } from '../model/objects/completion/operator-workloads';
import { namesOfUsers, usersOfHost } from '../model/objects/hosts/host-users';
import { type ObjectSet, namespaceOf } from '../model/objects/object-set';
import type { SetView } from '../model/objects/set-view';
import { requiredLabels, workloadsOf } from '../model/objects/workloads';
import { type PrivatePath, describePath, privatePaths } from '../model/paths/private-paths';
import { type Json, inFull, map, text } from '../model/values/json';

/** Follows a fix that changes an immutable field of a StatefulSet, for which `diff` has manual steps. */
export const BY_RECREATING =
  'if the StatefulSet already exists, the API server rejects this change, so follow the steps that cdk8s-stateful diff --steps prints for it';

/** Follows a fix that changes the volume claim templates in a way that leaves the data behind. */
export const BY_COPYING =
  'if the StatefulSet already exists, the API server rejects this change, so copy the data out first, then delete the StatefulSet and create it again';

/** Follows a fix that changes `clusterIP`. */
export const BY_RECREATING_SERVICE =
  'if the Service already exists, delete and recreate it, because the field is immutable';

/** Follows a fix that sets `fsGroup`, after which the kubelet opens the existing files to that group. */
export function keepingPrivateFiles(set: SetView): string {
  const [file] = privatePaths(set);
  if (file === undefined) return '';
  return `; if the StatefulSet already exists, ${describePath(file)} must stay private, so also add an init container that runs ${describeRepair(file)}`;
}

/** The command that makes a path private again, for a message. It does not fail on a new volume. */
export function describeRepair({ path }: PrivatePath): string {
  if (path === undefined) return 'chmod go-rwx on that directory if it exists';
  return `[ ! -e ${shellWord(path)} ] || chmod go-rwx ${shellWord(path)}`;
}

/** The labels that select the pods of a StatefulSet, ready to paste. */
export function labelsToPaste({ selector, templateLabels }: SetView): string {
  return inFull(map(selector).matchLabels ?? templateLabels);
}

/**
 * The fix for a selector that matches no pod. It points the object at the StatefulSet only if no other pods can be
 * meant, because a wrong guess would send clients to another server, or take a policy off its pods.
 */
export function selectorFix(object: Json, selector: Json, set: SetView, ifCertain: string): string {
  if (!mayMeanOthers(object, selector, set)) return keepingRoleLabels(selector, set) ?? ifCertain;
  return `select the labels of the pods that this ${object.kind} is meant for, or remove it if they no longer exist`;
}

/**
 * The fix for a selector with a label that the pods may get while they run. Undefined if it has none.
 * Without that label, a Service for the primary would also send writes to the replicas.
 */
export function keepingRoleLabels(selector: Json, set: SetView): string | undefined {
  const missing = requiredLabels(selector).filter(([key, value]) => set.templateLabels[key] !== value);
  const roles = missing.filter((label) => mayBeSetAtRunTime(label, set));
  if (roles.length === 0) return undefined;
  const keep = `keep ${inFull(Object.fromEntries(roles))} if a program sets it on the running pods, which kubectl get pods --show-labels shows`;
  if (roles.length < missing.length) return `${keep}, and take the other labels from ${labelsToPaste(set)}`;
  return `${keep}; if nothing sets it, find out which pods are meant before you change the selector`;
}

function mayMeanOthers(object: Json, selector: Json, set: SetView): boolean {
  const required = requiredLabels(selector);
  if (required.some(([key]) => isOperatorLabel(key))) return true;
  if (object.metadata?.name === set.name) return false;
  // A selector that resembles none of the labels is probably for a workload outside the manifests.
  const values = Object.values(set.templateLabels).map(String);
  const resembles = ([, value]: readonly [string, string]): boolean => values.some((own) => isSimilarName(value, own));
  if (required.length > 0 && !required.some(resembles)) return true;
  const matchLabels = Object.fromEntries(required.filter(([key, value]) => set.templateLabels[key] === value));
  return (
    workloadsOf(set.all).firstSelectedBy(set.namespace, { matchLabels }, (other) => other.set !== set) !== undefined
  );
}

/** Names the objects that use a Service, at the end of a fix that renames, recreates or redirects it. */
export function noteOnUsersOfService(all: ObjectSet, service: Json): string {
  const users = usersOfHost(all, namespaceOf(service), text(service.metadata?.name) ?? '');
  return users.length === 0 ? '' : `; this affects ${namesOfUsers(users)}, where the Service is used`;
}
