/** A generated file that contains the DNS change. */
export interface Rendered {
  readonly fileName: string;
  readonly text: string;
  /** The file's content as a Kubernetes object that can be added to a chart. Absent for patches and values. */
  readonly object?: KubernetesObject;
  /** Returns instructions for applying the file. `path` must already be quoted for a shell. */
  readonly how: (path: string) => readonly string[];
}

/** The step for a whole object. It has no command, because every kind of apply can remove what others have written. */
export function forOwnerOnly(kind: string, path: string): string {
  return (
    `${path} holds the whole ${kind}, so add it only to the manifests of its single owner: ` +
    'applying it can remove what others have written, which the default format does not'
  );
}

/** A change to one object, for the owner's kustomization. */
export interface ObjectPatch {
  readonly target: { readonly group?: string; readonly version: string; readonly kind: string; readonly name: string };
  /** A JSON patch or a strategic merge patch. */
  readonly patch: string;
  /** Whether the patch fails for another Corefile than the one that was read. */
  readonly testsCorefile?: boolean;
}

export interface KubernetesObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    /** Absent for a cluster-scoped object. */
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly [field: string]: unknown;
}
