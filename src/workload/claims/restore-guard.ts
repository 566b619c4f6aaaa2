// If a tool applies the StatefulSet before a restored PVC, as Flux can, the controller creates an empty PVC of that name.
import { POD_NAME_ENV, RESTORE_GUARD } from '../../model/identity/labels';
import { type Json, list, map } from '../../model/values/json';
import { withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

const MOUNTS = '/restored';
/** The user `nobody` of BusyBox. */
const NOBODY = 65534;

/**
 * Each argument is `POD/CLAIM`. No other container has run yet, so an empty volume stays empty for the next attempt.
 * A directory that the guard cannot list has been closed by a server, so it is no new one. The variables have no braces,
 * so that Flux does not substitute them.
 */
const SCRIPT = `for each in "$@"; do
  [ "$(dirname "$each")" = "$${POD_NAME_ENV}" ] || continue
  claim=$(basename "$each")
  files=$(ls -A "${MOUNTS}/$claim") || continue
  if echo "$files" | grep -qvxF -e '' -e lost+found -e .snapshot; then continue; fi
  echo "The PVC $claim-$${POD_NAME_ENV} is empty, although restoreClaims() should have filled it from a snapshot."
  echo "Delete the StatefulSet and then this PVC, and restore again with startPods: false."
  echo "If the volume is meant to be empty, remove the call, and then delete this pod."
  exit 1
done`;

/** A PVC of `restoreClaims()`. */
export interface RestoredClaim {
  readonly pod: string;
  /** The name of the volume claim template. */
  readonly claim: string;
}

export interface GuardModel {
  /** Only volumes with a file system. */
  readonly restored: readonly RestoredClaim[];
  readonly image: string;
  /** Whether the platform gives a user to a container that has none. */
  readonly isUserAssigned: boolean;
}

/** The init container that keeps a restored pod from starting on an empty volume. */
export function restoreGuard(pod: Json, { restored, image, isUserAssigned }: GuardModel): kube.Container {
  const claims = [...new Set(restored.map(({ claim }) => claim))];
  const containers = list(pod.containers);
  const mountsClaim = (container: Json): boolean =>
    list(container?.volumeMounts).some((mount) => claims.includes(mount?.name));
  const server = map(containers.find(mountsClaim) ?? containers[0]);
  return withoutUndefined<kube.Container>({
    name: RESTORE_GUARD,
    image,
    imagePullPolicy: 'IfNotPresent',
    command: ['/bin/sh', '-c', SCRIPT, RESTORE_GUARD, ...restored.map((each) => `${each.pod}/${each.claim}`)],
    env: [{ name: POD_NAME_ENV, valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
    volumeMounts: claims.map((name) => ({ name, mountPath: `${MOUNTS}/${name}`, readOnly: true })),
    // These cost nothing while the server does not run, and keep the pod's quality of service and its quota.
    resources: server.resources,
    securityContext: securityOf(map(server.securityContext), map(pod.securityContext), isUserAssigned),
    terminationMessagePolicy: 'FallbackToLogsOnError',
  });
}

/** The guard reads the volume as the server's user, without any of its privileges. */
function securityOf(server: Json, pod: Json, isUserAssigned: boolean): kube.Container['securityContext'] {
  const { runAsUser, runAsGroup, runAsNonRoot, seLinuxOptions, seccompProfile } = server;
  // The server may rely on the user of its image, whereas that of BusyBox is root.
  const needsUser = (runAsNonRoot ?? pod.runAsNonRoot) && pod.runAsUser === undefined && !isUserAssigned;
  return withoutUndefined({
    runAsUser: runAsUser ?? (needsUser ? NOBODY : undefined),
    runAsGroup,
    runAsNonRoot,
    seLinuxOptions,
    seccompProfile,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    readOnlyRootFilesystem: true,
  });
}
