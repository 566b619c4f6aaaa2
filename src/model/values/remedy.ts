/** What a container has to be given in its own security context. */
export interface Rights {
  readonly kind: 'rights';
  readonly isRoot?: boolean;
  readonly isPrivileged?: boolean;
  /** All capabilities to add, including those that it adds already. */
  readonly add?: readonly string[];
  /** The capabilities that it has to stop dropping by name. */
  readonly stopDropping?: readonly string[];
  /** Whether the container only has to run as its image expects, and has the pod to itself. */
  readonly isOrdinaryPod?: boolean;
}

/** The user of a pod or of one container. Without an ID, the sentence around it says which user is meant. */
export interface UserChoice {
  readonly kind: 'user';
  readonly id?: number;
  readonly isOfPod: boolean;
  readonly isOfInit?: boolean;
}

/** A change of a security context, which a manifest and a program spell differently. */
export type SecurityEdit = Rights | UserChoice | { readonly kind: 'user of image' } | { readonly kind: 'low ports' };

/** A fix, as the parts of its sentence. */
export type Remedy = ReadonlyArray<string | SecurityEdit>;

export function spelled(remedy: Remedy, spell: (edit: SecurityEdit) => string): string {
  return remedy.map((part) => (typeof part === 'string' ? part : spell(part))).join('');
}
