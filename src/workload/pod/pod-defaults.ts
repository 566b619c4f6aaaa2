import type { DefaultsLevel } from '../values/defaults-level';

/**
 * The defaults that the library adds to the pod template.
 *
 * The defaults meet a Pod Security Standard, let the process write to its volume, and give each pod its
 * name. They include no resource limits, probes, image pull policy or read-only root filesystem, because these can harm
 * a database. For example, a short startup probe kills a database during crash recovery.
 */
export class PodDefaults {
  /**
   * Adds settings that suit servers that store data, and that meet the Pod Security level `restricted`.
   *
   * You can override each with the prop of the same name.
   *
   * - `securityContext`: `runAsNonRoot`, `fsGroupChangePolicy: OnRootMismatch` and `seccompProfile: RuntimeDefault`.
   *   The user, group and `fsGroup` come from `runAs`. Without `runAs`, `fsGroup` is 1000 if there is a volume claim
   *   template.
   * - `allowPrivilegeEscalation: false` and `capabilities: drop: [ALL]` on every container, except containers that you
   *   create yourself and attach.
   * - `automountServiceAccountToken: false` and `enableServiceLinks: false`.
   * - The environment variables `POD_NAME` and, in Kubernetes 1.28 and later, `POD_ORDINAL`.
   * - The labels `app.kubernetes.io/name` and `app.kubernetes.io/instance`.
   * - `Spread.soft()`, which spreads the pods across nodes and zones where possible.
   */
  public static recommended(): PodDefaults {
    return new PodDefaults('restricted');
  }

  /**
   * Runs each image as its own user, with the usual capabilities of the container runtime, as `docker run` does.
   *
   * Use it for an image that must start as root, such as `nginx`. It needs no `runAs`. The pods meet the Pod Security
   * level `baseline`, so a namespace that enforces `restricted` rejects them.
   *
   * It leaves out `runAsNonRoot`, `allowPrivilegeEscalation` and `capabilities`, and keeps the other settings of
   * `recommended()`. If the pods have a PVC, `fsGroup` is 1000, so that the user of the image can write to it. An
   * entry point that switches users leaves that group, so some images, such as Redis 8, need their own as `fsGroup`.
   */
  public static baseline(): PodDefaults {
    return new PodDefaults('baseline');
  }

  /** Adds nothing. Use it to adopt an existing StatefulSet, whose pod template must stay exactly the same. */
  public static none(): PodDefaults {
    return new PodDefaults('none');
  }

  private constructor(/** @internal */ public readonly _level: DefaultsLevel) {}
}
