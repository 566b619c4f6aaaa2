/** A generated file that contains the DNS change. */
export interface Rendered {
  readonly fileName: string;
  readonly text: string;
  /** The file's content as a Kubernetes object that can be added to a chart. Absent for patches and values. */
  readonly object?: KubernetesObject;
  /** Returns instructions for applying the file. `path` must already be quoted for a shell. */
  readonly how: (path: string) => readonly string[];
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
