import type { JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';

/** Container commands that differ between pods, for `StatefulWorkload.byOrdinal`. */
export interface ByOrdinalOptions {
  /**
   * Command of the first pod, which has the lowest ordinal.
   *
   * @default - the command in `others`
   */
  readonly first?: string[];

  /**
   * Commands for individual pods, by ordinal, for example `{ '2': ['server', '--backup'] }`.
   *
   * @default - none
   */
  readonly ordinals?: { [ordinal: string]: string[] };

  /**
   * Command of all other pods.
   *
   * @default - none: every pod needs a command in `first` or `ordinals`
   */
  readonly others?: string[];
}

/** Where Kubernetes reads the termination message of a stopped container. */
export enum TerminationMessagePolicy {
  /** From the file `terminationMessagePath`. */
  FILE = 'File',
  /** From the same file, or from the last lines of the log if the file is empty and the container failed. */
  FALLBACK_TO_LOGS_ON_ERROR = 'FallbackToLogsOnError',
}

/** The SELinux context of a container. */
export interface SeLinuxOptions {
  /**
   * SELinux user, for example `system_u`.
   *
   * @default - chosen by the container runtime
   */
  readonly user?: string;

  /**
   * SELinux role, for example `system_r`.
   *
   * @default - chosen by the container runtime
   */
  readonly role?: string;

  /**
   * SELinux type, for example `container_t`.
   *
   * @default - chosen by the container runtime
   */
  readonly type?: string;

  /**
   * SELinux level, for example `s0:c123,c456`.
   *
   * @default - chosen by the container runtime
   */
  readonly level?: string;
}

/** Container fields that cdk8s-plus does not support. */
export interface ContainerExtrasOptions {
  /**
   * File into which the container can write its termination message (`terminationMessagePath`).
   *
   * @default - `/dev/termination-log`, the default of Kubernetes
   */
  readonly terminationMessagePath?: string;

  /**
   * Where Kubernetes reads the termination message, which you see in the pod's status (`terminationMessagePolicy`).
   *
   * @default - `File`, the default of Kubernetes
   */
  readonly terminationMessagePolicy?: TerminationMessagePolicy;

  /**
   * Write port names instead of numbers into probes and lifecycle hooks, if the container names its ports.
   *
   * @default false
   */
  readonly probePortNames?: boolean;

  /**
   * SELinux context of the container (`securityContext.seLinuxOptions`).
   *
   * @default - chosen by the container runtime
   */
  readonly seLinuxOptions?: SeLinuxOptions;

  /**
   * JSON patches whose paths begin at the container, such as `JsonPatch.add('/resources/limits/nvidia.com~1gpu', 1)`.
   *
   * `add` creates the objects that its path lacks. The patches of several calls apply in order, after all defaults.
   * Services do not publish a port that a patch adds, and Jobs do not inherit the patches.
   *
   * @default - none
   */
  readonly patches?: JsonPatch[];
}

/** A different text for the file of one pod. */
export interface PodFileOverride {
  /** Ordinal of the pod. */
  readonly ordinal: number;
  /** The text for this pod. It can have the same placeholders as the text for the other pods. */
  readonly template: string;
}

/** Options for `StatefulWorkload.addPodFile`. */
export interface PodFileOptions {
  /**
   * Different texts for single pods, for example for the primary.
   *
   * @default - all pods get the same template
   */
  readonly overrides?: PodFileOverride[];

  /**
   * The containers that get the file. Files for different containers can have the same path.
   *
   * @default - all containers and init containers
   */
  readonly containers?: kplus.Container[];

  /**
   * Placeholders that stay as they are, because they mean something to your server. For example, `['{id}']` keeps the
   * route `/users/{id}`.
   *
   * A template with an ordinary word such as `{name}`, `{host}` or `{id}` needs this option. An empty list says that all
   * placeholders are to be replaced. `{fqdn}`, `{ordinal}`, `{serviceFqdn}` and `{peerFqdn}` do not need it.
   *
   * @default - the synth fails if a template has a placeholder that is an ordinary word
   */
  readonly literals?: string[];
}
