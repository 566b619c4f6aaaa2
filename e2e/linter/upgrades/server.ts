/**
 * A short description of a StatefulSet with one volume claim template. Paths are below /srv, and `$(INDEX)` is the
 * pod's ordinal.
 */
export interface Spec {
  readonly version: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** @default 1 */
  readonly replicas?: number;
  /** @default '/srv/data' */
  readonly mountPath?: string;
  readonly subPath?: string;
  /** @default a directory that is not on the PVC */
  readonly workingDir?: string;
  /** @default 1, which every Linux has a name for */
  readonly user?: number;
  readonly fsGroup?: number;
  /** The script of an init container that runs as root. */
  readonly init?: string;
}

/** A change to a StatefulSet that holds data. */
export interface Case {
  readonly what: string;
  readonly old?: Partial<Spec>;
  readonly now: Partial<Spec>;
  /** Checks the data while the rolling update has replaced only the last pod. */
  readonly midway?: true;
  /**
   * The hazard that `diff` must report, and the error that the server or its client then gives instead of the data. It
   * is absent for a similar change that is harmless.
   */
  readonly hazard?: readonly [ruleId: string, symptom: RegExp];
  /**
   * The command that the hazard's message advises. It is repeated until it succeeds, and the data must then survive the
   * change.
   */
  readonly advice?: string;
}

/** A real program. Its scripts find the pod's address in `$HOST`. */
export interface Server {
  /** The name of its image, up to the version. */
  readonly image: string;
  /** The folder that has the program, directly or in `bin`. */
  readonly install: (version: string) => string;
  /** Runs as root in the pod's mount namespace, where that folder is /srv/program. */
  readonly setUp?: string;
  /** Stands in for the entry point of the image. */
  readonly entryPoint: string;
  /** Stores the word `precious`. */
  readonly write: string;
  readonly read: string;
  readonly spec: Spec;
  readonly cases: readonly Case[];
}

export function manifestOf(
  image: string,
  {
    version,
    args,
    env = {},
    replicas = 1,
    mountPath = '/srv/data',
    subPath,
    workingDir,
    user = 1,
    fsGroup,
    init,
  }: Spec,
): object {
  const volumeMounts = [{ name: 'data', mountPath, subPath }];
  const index = {
    name: 'INDEX',
    valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } },
  };
  const pod = {
    securityContext: { runAsUser: user, fsGroup },
    initContainers: init && [
      {
        name: 'prepare',
        image: 'busybox:1.36',
        command: ['sh', '-c', init],
        securityContext: { runAsUser: 0 },
        volumeMounts,
      },
    ],
    containers: [
      {
        name: 'server',
        image: image + version,
        args,
        workingDir,
        env: [index, ...Object.entries(env).map(([name, value]) => ({ name, value }))],
        volumeMounts,
      },
    ],
  };
  return JSON.parse(
    JSON.stringify({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db' },
      spec: {
        replicas,
        serviceName: 'db',
        selector: { matchLabels: { app: 'db' } },
        template: { metadata: { labels: { app: 'db' } }, spec: pod },
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        ],
      },
    }),
  );
}
