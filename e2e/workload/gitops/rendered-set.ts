import { App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { parseAllDocuments } from 'yaml';
import { StatefulWorkload } from '../../../src';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

export const REPLICAS = 2;

/**
 * A StatefulSet with a PVC for each pod, in a namespace of the same name.
 *
 * @param untracked the prop of the same name
 * @param storage the size in the volume claim template in GiB, which is immutable
 */
export function renderedSet(name: string, untracked: boolean | undefined, storage = 1): readonly KubernetesObject[] {
  const app = new App();
  const workload = new StatefulWorkload(new Chart(app, name, { namespace: name }), name, {
    replicas: REPLICAS,
    runAs: 999,
    untracked,
  });
  const redis = workload.addContainer({
    name: 'redis',
    image: 'redis:8.10.2',
    ports: [{ name: 'redis', number: 6379 }],
    readiness: kplus.Probe.fromTcpSocket({ port: 6379 }),
  });
  redis.mount('/data', workload.claim('data', { storage: Size.gibibytes(storage) }));
  return parseAllDocuments(app.synthYaml()).map((document) => document.toJS());
}

/** PersistentVolumes for the PVCs to bind to. They have no real storage, since no pod runs. */
export function volumes(count: number): readonly KubernetesObject[] {
  return Array.from({ length: count }, (_, at) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `volume-${at}` },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      persistentVolumeReclaimPolicy: 'Retain',
      hostPath: { path: '/nonexistent' },
    },
  }));
}
