import { ObjectSet } from '../../src/model/objects/object-set';
import type { Json } from '../../src/model/values/json';
import { type Plan, type PlanOptions, planRehearsal } from '../../src/rehearse/plan/plan';
import { refusalText } from '../../src/rehearse/plan/refusal';

const API_VERSIONS: Record<string, string> = {
  StatefulSet: 'apps/v1',
  Deployment: 'apps/v1',
  Job: 'batch/v1',
  CronJob: 'batch/v1',
  Ingress: 'networking.k8s.io/v1',
  StorageClass: 'storage.k8s.io/v1',
  PriorityClass: 'scheduling.k8s.io/v1',
  ClusterRoleBinding: 'rbac.authorization.k8s.io/v1',
};

export function object(kind: string, name: string, { metadata, ...rest }: Json = {}): Json {
  return { apiVersion: API_VERSIONS[kind] ?? 'v1', kind, metadata: { name, namespace: 'prod', ...metadata }, ...rest };
}

export interface SetParts {
  readonly name?: string;
  readonly metadata?: Json;
  readonly spec?: Json;
  readonly pod?: Json;
  readonly container?: Json;
  readonly claim?: Json;
}

/** The StatefulSet `db` with three pods. */
export function statefulSet({ name = 'db', metadata, spec, pod, container, claim }: SetParts = {}): Json {
  const containers = [{ name: 'server', image: 'db:1', readinessProbe: { tcpSocket: { port: 1 } }, ...container }];
  return object('StatefulSet', name, {
    metadata,
    spec: {
      replicas: 3,
      serviceName: name,
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: { containers, ...pod } },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { ...claim } }],
      ...spec,
    },
  });
}

export const HEADLESS = object('Service', 'db', { spec: { clusterIP: 'None', selector: { app: 'db' } } });

export function withPods(kind: string, name: string, pod: Json = {}): Json {
  return object(kind, name, { spec: { template: { spec: { containers: [{ name: 'main' }], ...pod } } } });
}

export function planOf(objects: Json[], options: Partial<PlanOptions> = {}, next?: Json[]): Plan {
  const defaults = { supplied: [], newNamespace: 'new', jobs: [], deployments: [] };
  return planRehearsal(next ? [objects, next] : [objects], { ...defaults, ...options });
}

export function refusalsOf(...args: Parameters<typeof planOf>): string[] {
  return planOf(...args).refusals.map(refusalText);
}

export interface PodParts {
  readonly uid?: string;
  readonly ready?: boolean;
  readonly revision?: string;
  readonly stopping?: boolean;
  readonly status?: Json;
  /** The status of its container. */
  readonly container?: Json;
}

/** A pod of a StatefulSet as the API server returns it. */
export function livePod(name: string, parts: PodParts = {}): Json {
  const { uid = name, ready = true, revision = 'current', stopping, status, container } = parts;
  const set = name.replace(/-\d+$/, '');
  return object('Pod', name, {
    metadata: {
      uid,
      labels: { 'app': set, 'controller-revision-hash': revision },
      ownerReferences: [{ kind: 'StatefulSet', name: set }],
      ...(stopping && { deletionTimestamp: '2026-01-01T00:00:00Z' }),
    },
    spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: `data-${name}` } }] },
    status: {
      phase: 'Running',
      podIP: `address of ${uid}`,
      conditions: [
        { type: 'PodScheduled', status: 'True' },
        { type: 'Ready', status: ready ? 'True' : 'False' },
      ],
      containerStatuses: [{ name: 'server', ready, restartCount: 0, state: { running: {} }, ...container }],
      ...status,
    },
  });
}

export function event(uid: string, reason: string): Json {
  return object('Event', `${uid}.${reason}`, { involvedObject: { uid }, reason });
}

/** A cluster with these pods, their PVCs and their endpoints. The other objects replace those of the same name. */
export function cluster(pods: Json[], others: Json[] = []): ObjectSet {
  const endpoints = pods.map(({ metadata }) => ({ targetRef: { uid: metadata.uid }, conditions: { ready: true } }));
  const usual = [
    object('StatefulSet', 'db', {
      metadata: { uid: 'db', generation: 2 },
      status: { observedGeneration: 2, updateRevision: 'current' },
    }),
    object('EndpointSlice', 'db', { metadata: { labels: { 'kubernetes.io/service-name': 'db' } }, endpoints }),
    ...pods.map(({ metadata: { name } }) =>
      object('PersistentVolumeClaim', `data-${name}`, { metadata: { uid: name } }),
    ),
  ];
  const isReplaced = (each: Json) =>
    others.some(({ kind, metadata }) => kind === each.kind && metadata.name === each.metadata.name);
  return new ObjectSet([...pods, ...others, ...usual.filter((each) => !isReplaced(each))]);
}
