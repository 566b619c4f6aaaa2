import type { Duration } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';

/** A container of a Job that `StatefulWorkload.addJob` creates. */
export interface JobContainerOptions {
  /**
   * The container image.
   *
   * @default - the image of the workload's first container, with its pull policy
   */
  readonly image?: string;

  /**
   * The program and its first arguments. It must be safe to repeat, and must fail if its work is not done.
   *
   * @default - the entry point of the image
   */
  readonly command?: string[];

  /**
   * Further arguments.
   *
   * @default - none with `command`, otherwise those of the image
   */
  readonly args?: string[];

  /**
   * The working directory.
   *
   * @default - that of the image
   */
  readonly workingDir?: string;

  /**
   * Environment variables. The Job does not get those of the workload's containers.
   *
   * @default - none
   */
  readonly envVariables?: { [name: string]: kplus.EnvValue };

  /**
   * ConfigMaps and Secrets whose keys all become environment variables.
   *
   * @default - none
   */
  readonly envFrom?: kplus.EnvFrom[];

  /**
   * The volumes to mount, such as ConfigMaps and Secrets. A Job cannot mount a volume claim template.
   *
   * @default - none
   */
  readonly volumeMounts?: kplus.VolumeMount[];

  /**
   * Requests and limits. Each resource that you set replaces the default for that resource.
   *
   * @default - `helperResources` of `PlatformDefaults`, or else requests of 50m CPU and 64Mi memory, without limits
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The security settings that differ from those of the workload's first container.
   *
   * @default - the same settings as that container
   */
  readonly securityContext?: kplus.ContainerSecurityContextProps;
}

/** Options for `StatefulWorkload.addJob`. */
export interface JobOptions extends JobContainerOptions {
  /**
   * Commands that run one after another before the main one. Use them if the image has no shell.
   *
   * Each is retried until it succeeds. They have the same defaults as the main container, and get none of its options.
   *
   * @default - none
   */
  readonly initContainers?: JobContainerOptions[];

  /**
   * How long the Job retries before it fails (`activeDeadlineSeconds`). The time includes the start of the workload.
   *
   * @default Duration.minutes(30)
   */
  readonly deadline?: Duration;

  /**
   * The ServiceAccount of the Job's pod.
   *
   * @default - that of the workload
   */
  readonly serviceAccount?: kplus.IServiceAccount;

  /**
   * Whether the Job's pod gets a token for the Kubernetes API.
   *
   * @default - true with `serviceAccount`, otherwise the setting of the workload
   */
  readonly automountServiceAccountToken?: boolean;

  /**
   * Further labels of the Job's pod. They cannot include a label of the workload's selector.
   *
   * @default - only the Job's own labels and the `podLabels` of `PlatformDefaults`
   */
  readonly podLabels?: { [key: string]: string };

  /**
   * Annotations of the Job's pod, for example for a service mesh.
   *
   * @default - the `podAnnotations` of `PlatformDefaults`
   */
  readonly podAnnotations?: { [key: string]: string };
}
