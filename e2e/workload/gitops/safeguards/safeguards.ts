// The objects that the library promises to keep, each with the declarations that do and do not render it.
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { ApiObject, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as checkout from '../../../../src';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import type { Library } from '../../../package/release/released-sources';
import { LEAP_DAY } from '../../../scenarios/support/leap-day';

export type SafeguardId = 'namespace' | 'protected' | 'grown' | 'restored' | 'backup' | 'corefile' | 'custom';
export type Declare = (chart: Chart, library: Library) => unknown;

export interface Safeguard {
  readonly id: SafeguardId;
  readonly title: string;
  readonly declared: Declare;
  readonly removed: Declare;
  /** The API paths of the objects that must survive. */
  readonly paths: (namespace: string) => string[];
  /** The ConfigMap that the cluster has before any app is installed. */
  readonly ofCluster?: KubernetesObject;
}

const COREFILE = readFileSync(
  resolve(__dirname, '../../../../examples/coredns-negative-cache/corefile.before'),
  'utf8',
);
const ACKNOWLEDGED = { 'server-backup-untested': 'no pod runs', 'pvc-when-deleted-delete': 'this is the worst case' };
const SERVICES = ['db.prod'];
const OWNER = { ownsConfiguration: true };

export const NOTHING: Declare = () => undefined;

export function postgres(
  chart: Chart,
  library: Library,
  props: Partial<checkout.PostgresProps> = {},
): checkout.Postgres {
  return new library.Postgres(chart, 'db', {
    version: '17.10-trixie',
    replicas: 2,
    storage: Size.gibibytes(4),
    credentials: library.Credentials.fromSecretName('password'),
    ...props,
    workload: { acknowledge: ACKNOWLEDGED, ...props.workload },
  });
}

/** Deleting this StatefulSet deletes its PVCs. */
export const DELETES_CLAIMS: Declare = (chart, library) =>
  postgres(chart, library, { workload: { claimRetention: { whenDeleted: library.ClaimRetention.DELETE } } });

/** The app declares this namespace itself. It is not that of the app, in which Helm keeps its records. */
export function protectedNamespace(namespace: string): string {
  return `${namespace}-data`;
}

/** Releases up to 0.16.0 have no `Keep`, and add the annotations themselves. */
function keptBy(library: Library): Record<string, string> | undefined {
  return library.Keep?.annotations();
}

/** Declares the Namespace for the data in a chart of its own, and returns a chart for that namespace. */
function withOwnNamespace(chart: Chart, annotations?: Record<string, string>): Chart {
  const namespace = protectedNamespace(chart.namespace!);
  const app = chart.node.root;
  new ApiObject(new Chart(app, 'namespaces'), 'data', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, annotations },
  });
  return new Chart(app, 'server', { namespace });
}

/** The Namespace for the data, and a PVC in it. Returns a chart for that namespace. */
export function withOwnStorage(ofApp: Chart, library: Library): Chart {
  const chart = withOwnNamespace(ofApp, keptBy(library));
  new kplus.PersistentVolumeClaim(chart, 'Shared', {
    metadata: { name: 'shared', annotations: keptBy(library) },
    accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY],
    storage: Size.gibibytes(1),
  });
  return chart;
}

/** A server with default settings and a backup PVC, whose pods also mount that PVC. */
export const SERVER_WITH_SHARED_CLAIM: Declare = (chart, library) => {
  const shared = kplus.PersistentVolumeClaim.fromClaimName(chart, 'SharedClaim', 'shared');
  const volume = kplus.Volume.fromPersistentVolumeClaim(chart, 'SharedVolume', shared, { name: 'shared' });
  postgres(chart, library, { backup: BACKUPS }).container.mount('/shared', volume, { readOnly: true });
};

/** As the guide declares it. */
export const PREVIEW: Declare = (chart, library) => DELETES_CLAIMS(withOwnNamespace(chart), library);

export function restoredServer(startPods: boolean): Declare {
  return (chart, library) =>
    postgres(chart, library).workload.restoreClaims('data', { snapshot: 'friday', ordinals: [0], startPods });
}

/** The worst case: deleting either the StatefulSet or its Namespace deletes the data. */
function protectedServer(chart: Chart, library: Library): void {
  // Releases up to 0.12.0 have only the deprecated prop.
  const protection = library.Postgres === checkout.Postgres ? { preventDeletion: true } : { deletionProtection: true };
  const workload = { ...protection, claimRetention: { whenDeleted: library.ClaimRetention.DELETE } };
  postgres(withOwnNamespace(chart, keptBy(library)), library, { workload });
}

/** @param fetched the ConfigMap that the user has saved */
export function corefilePatch(fetched: KubernetesObject, props: object = OWNER): Declare {
  return (chart, { CoreDnsPatch, CurrentCorefile, DnsPlatform }) =>
    new CoreDnsPatch(chart, 'coredns', {
      platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }),
      current: CurrentCorefile.fromConfigMap(JSON.stringify(fetched)),
      services: SERVICES,
      ...props,
    });
}

function claims(namespace: string, ...names: string[]): string[] {
  return names.map((name) => `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}`);
}

function configMap(name: string, data: object): KubernetesObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'kube-system' }, data };
}

export const PROTECTED: Safeguard = {
  id: 'protected',
  title: '`preventDeletion`',
  declared: protectedServer,
  removed: NOTHING,
  paths: (ofApp) => {
    const namespace = protectedNamespace(ofApp);
    const set = `/apis/apps/v1/namespaces/${namespace}/statefulsets/db`;
    return [set, ...claims(namespace, 'data-db-0', 'data-db-1'), `/api/v1/namespaces/${namespace}`];
  },
};

export const GROWN: Safeguard = {
  id: 'grown',
  title: 'PVCs of `growTo`',
  declared: (chart, library) => postgres(chart, library, { growTo: Size.gibibytes(8) }),
  removed: postgres,
  paths: (namespace) => claims(namespace, 'data-db-0', 'data-db-1'),
};

export const BACKUPS = { schedule: LEAP_DAY, storage: Size.gibibytes(40) };
const COREDNS = configMap('coredns', { Corefile: COREFILE });

export const SAFEGUARDS: readonly Safeguard[] = [
  {
    id: 'namespace',
    title: 'Namespace and mounted PVC',
    declared: (chart, library) => SERVER_WITH_SHARED_CLAIM(withOwnStorage(chart, library), library),
    removed: NOTHING,
    paths: (ofApp) => {
      const namespace = protectedNamespace(ofApp);
      return [...claims(namespace, 'data-db-0', 'data-db-1', 'db-backup', 'shared'), `/api/v1/namespaces/${namespace}`];
    },
  },
  PROTECTED,
  GROWN,
  {
    id: 'restored',
    title: 'PVC of `restoreClaims()`',
    declared: restoredServer(true),
    removed: postgres,
    paths: (namespace) => claims(namespace, 'data-db-0'),
  },
  {
    id: 'backup',
    title: 'Backup PVC',
    declared: (chart, library) => postgres(chart, library, { backup: BACKUPS }),
    removed: postgres,
    paths: (namespace) => claims(namespace, 'db-backup'),
  },
  {
    id: 'corefile',
    title: 'ConfigMap `coredns`',
    declared: corefilePatch(COREDNS),
    removed: NOTHING,
    paths: () => ['/api/v1/namespaces/kube-system/configmaps/coredns'],
    ofCluster: COREDNS,
  },
  {
    id: 'custom',
    title: 'ConfigMap `coredns-custom`',
    declared: (chart, { CoreDnsPatch, DnsPlatform }) =>
      new CoreDnsPatch(chart, 'coredns', { platform: DnsPlatform.k3s(), services: SERVICES, key: 'shop', ...OWNER }),
    removed: NOTHING,
    paths: () => ['/api/v1/namespaces/kube-system/configmaps/coredns-custom'],
    ofCluster: configMap('coredns-custom', { 'corp.server': 'corp.example:53 {\n  whoami\n}\n' }),
  },
];
