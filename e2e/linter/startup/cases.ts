import { readFileSync } from 'fs';
import { basename, join } from 'path';
import { parse } from 'yaml';

/** A short description of a StatefulSet with one server. Any other keys are fields of its container. */
export interface Sketch {
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  /** The port of the Service and of the readiness probe. */
  readonly port?: number;
  /** Makes the probe an HTTP request. */
  readonly http?: { readonly path?: string; readonly scheme?: string };
  readonly replicas?: number;
  readonly env?: Readonly<Record<string, string | object>>;
  readonly limit?: string;
  readonly readOnlyRoot?: boolean;
  /** Files of a ConfigMap, by their paths. */
  readonly files?: Readonly<Record<string, string>>;
  /** The mount of a Secret with `tls.crt`, `tls.key` and `key`. */
  readonly secret?: { readonly mountPath: string; readonly subPath?: string; readonly defaultMode?: number };
  readonly emptyDirs?: readonly string[];
  /** Where the claim template `data` is mounted. */
  readonly claim?: string;
  readonly subPath?: string;
  /** Gives the StatefulSet that template even without `claim`. */
  readonly hasTemplate?: boolean;
  /** The script of an init container with the same mounts. */
  readonly init?: string;
  /** The user of the init container, if it is not that of the pod. */
  readonly initUser?: number;
  readonly pod?: Readonly<Record<string, any>>;
  readonly objects?: readonly object[];
}

/** A mistake and its fix. */
export interface StartupCase {
  readonly rule: string;
  readonly title: string;
  readonly broken: Sketch;
  readonly fixed: Sketch;
  /** A part of the finding. */
  readonly says: string;
  /** A pattern for the outcome of the real server. Without it, the case is not run. */
  readonly shows?: string;
  /** A shell command that must succeed once the server is ready. */
  readonly client?: string;
}

export function startupCases(): StartupCase[] {
  const byRule: Record<string, Record<string, any>> = parse(readFileSync(join(__dirname, 'cases.yaml'), 'utf8'));
  return Object.entries(byRule).flatMap(([rule, cases]) =>
    Object.entries(cases).map(([title, { broken, fix, ...rest }]) => ({
      rule,
      title,
      broken,
      fixed: { ...broken, ...fix },
      ...rest,
    })),
  );
}

/** The StatefulSet `db` of a sketch in the namespace `shop`, then its other objects. */
export function manifestsOf(sketch: Sketch, name = 'db'): any[] {
  const {
    port = 80,
    http,
    replicas = 1,
    env = {},
    limit,
    readOnlyRoot,
    files = {},
    secret,
    emptyDirs = [],
    claim,
    subPath,
    hasTemplate,
    init,
    initUser,
    pod,
    objects = [],
    ...fields
  } = sketch;
  const metadata = { name, namespace: 'shop' };
  const labels = { app: name };
  const volumes: object[] = emptyDirs.map((_, i) => ({ name: `empty-${i}`, emptyDir: {} }));
  const volumeMounts: object[] = emptyDirs.map((mountPath, i) => ({ name: `empty-${i}`, mountPath }));
  volumes.push({ name: 'config', configMap: { name } });
  volumeMounts.push(
    ...Object.keys(files).map((mountPath) => ({ name: 'config', mountPath, subPath: basename(mountPath) })),
  );
  if (claim) volumeMounts.push({ name: 'data', mountPath: claim, subPath });
  if (secret) {
    volumes.push({ name: 'keys', secret: { secretName: 'keys', defaultMode: secret.defaultMode } });
    volumeMounts.push({ name: 'keys', mountPath: secret.mountPath, subPath: secret.subPath });
  }
  const securityContext = { readOnlyRootFilesystem: readOnlyRoot };
  const container = {
    name: 'server',
    env: Object.entries(env).map(([key, value]) =>
      typeof value === 'string' ? { name: key, value } : { name: key, valueFrom: value },
    ),
    resources: { limits: { memory: limit } },
    readinessProbe: http ? { httpGet: { port, ...http } } : { tcpSocket: { port } },
    securityContext,
    volumeMounts,
    ...fields,
  };
  const initContainers = init
    ? [
        {
          name: 'init',
          image: 'busybox:1.37',
          command: ['sh', '-c', init],
          securityContext: { ...securityContext, runAsUser: initUser },
          volumeMounts,
        },
      ]
    : undefined;
  const template = { metadata: { labels }, spec: { initContainers, containers: [container], volumes, ...pod } };
  const volumeClaimTemplates = claim || hasTemplate ? [{ metadata: { name: 'data' } }] : undefined;
  return JSON.parse(
    JSON.stringify([
      {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata,
        spec: { replicas, serviceName: name, selector: { matchLabels: labels }, template, volumeClaimTemplates },
      },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: { clusterIP: 'None', selector: labels, ports: [{ name: 'main', port }] },
      },
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata,
        data: Object.fromEntries(Object.entries(files).map(([path, text]) => [basename(path), text])),
      },
      ...objects.map((object) => ({ metadata, ...object })),
    ]),
  );
}
