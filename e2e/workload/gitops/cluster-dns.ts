import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';
import { Controller } from './controller';
import { failed, Named, Result, result } from './result';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

const NAME = 'cluster-dns';
const MANIFEST = resolve(__dirname, '../../../examples/coredns-negative-cache/manifests/cluster-dns.k8s.yaml');

export const CLUSTER_DNS: Named = {
  name: NAME,
  subject: 'ConfigMap coredns',
  what: 'changed, taken out of the repository, its app deleted',
};

/**
 * A CoreDnsPatch renders a ConfigMap that belongs to the cluster. The tool must keep the keys of others, and must never
 * delete the ConfigMap.
 */
export async function keepsClusterDns(plane: ControlPlane, controller: Controller): Promise<Result> {
  try {
    const wanted: KubernetesObject = parse(readFileSync(MANIFEST, 'utf8'));
    const { annotations, ...metadata } = wanted.metadata;
    const [before] = await plane.apply(
      [{ ...wanted, metadata, data: { Corefile: '.:53 {\n}\n', other: 'of somebody else' } }],
      { fieldManager: 'kubeadm' },
    );
    const now = async () => plane.client.get<KubernetesObject>(await plane.client.pathOf(wanted));
    const same = (there: KubernetesObject) =>
      there.metadata.uid === before.metadata.uid && !there.metadata.deletionTimestamp;

    const other: KubernetesObject = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'other', namespace: NAME },
    };
    const app = await controller.create(NAME, [other, wanted]);
    await app.whenSettled();
    const changed = await now();
    const drift = await app.drift();
    const still = await now();

    await app.commit([other]);
    // Argo CD stays Synced and starts no sync by itself, so this one gives it the chance to prune.
    const refusal = await app.sync();
    const out = await now();
    // Commit the ConfigMap again first. Flux stops tracking an object that has left the repository, so deleting the app
    // would prove nothing.
    await app.commit([other, wanted]);
    await app.whenSettled();
    await app.delete();
    const left = await now();

    const wrong = [
      ...drift,
      ...(refusal === undefined ? [] : [refusal]),
      ...(changed.data.Corefile === wanted.data.Corefile ? [] : ['its Corefile is not that of the repository']),
      ...(changed.data.other === 'of somebody else' ? [] : ['a key of somebody else is gone']),
      ...(still.metadata.resourceVersion === changed.metadata.resourceVersion ? [] : ['it is written again and again']),
      ...([changed, out, left].every(same) ? [] : ['it was deleted']),
      ...(left.data.Corefile === wanted.data.Corefile ? [] : ['its Corefile was lost']),
    ];
    return result(CLUSTER_DNS, wrong.length === 0 ? 'changed once, kept' : '-', wrong);
  } catch (error) {
    return failed(CLUSTER_DNS, error as Error);
  }
}
