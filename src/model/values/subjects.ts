import type { Remedy } from './remedy';

/** Structured details of a finding. Code that relates findings to each other reads these, never the message. */
export interface Subjects {
  /** The value of the reported field. The runner fills it in. */
  readonly value?: unknown;
  /** The first few other workloads that a selector matches, as kind and name. */
  readonly workloads?: readonly string[];
  /** The Service that a wrong `serviceName` probably means. */
  readonly intendedService?: string;
  /** The user ID that an image must run as. */
  readonly imageUser?: { readonly image: string; readonly runAs: number };
  /** The fix as data, if it changes a security context. */
  readonly remedy?: Remedy;
  /** Whether the finding only says that the platform fills in a field. */
  readonly isLeftToPlatform?: boolean;
  /** Whether the finding is about the mount of a ConfigMap or Secret. */
  readonly isFileMount?: boolean;
  /** Whether the finding is about the pod of a Job of `addJob()`. */
  readonly isOfAddedJob?: boolean;
  /** Whether the finding is about an object that a workload uses but has not declared. */
  readonly isOfUsedObject?: boolean;
  /** A PVC of another workload, with the path of that workload's construct. */
  readonly foreignClaim?: { readonly name: string; readonly owner: string };
  /** The paths of the constructs that made two conflicting objects. */
  readonly declaredBy?: readonly [string, string];
  /** The name of an invisible character, and the quoted text that has it. */
  readonly invisible?: { readonly character: string; readonly text: string };
}
