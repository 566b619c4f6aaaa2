import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Context } from './context';
import { defaultStorageClass } from './foreign';
import type { PlatformDefaultsOptions } from '../../../src';

/**
 * Small limits, so that a run shows whether the library raises them where a container needs more. There is none for
 * ephemeral storage, because the nodes of our own cluster offer none, and do not enforce the size limit either.
 */
const SMALL_LIMITS: PlatformDefaultsOptions = {
  helperResources: {
    cpu: { request: kplus.Cpu.millis(10), limit: kplus.Cpu.millis(500) },
    memory: { request: Size.mebibytes(16), limit: Size.mebibytes(32) },
  },
  emptyDirSizeLimit: Size.mebibytes(1),
};

/**
 * Returns a value for every option of `PlatformDefaults` besides the registry and the digests, and creates the
 * PriorityClass that they name. The pull secret need not exist: the kubelet then pulls without it.
 */
export async function everyDefault(context: Context): Promise<PlatformDefaultsOptions> {
  const { client, namespace: name } = context;
  context.atEnd(() => client.delete(`/apis/scheduling.k8s.io/v1/priorityclasses/${name}`));
  // With the value 0, the pods preempt no others.
  await client.apply([{ apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name }, value: 0 }]);
  const { items } = await client.get('/apis/storage.k8s.io/v1/storageclasses');
  const owner = { 'example.com/team': 'shop' };
  return {
    ...SMALL_LIMITS,
    labels: owner,
    annotations: owner,
    podLabels: owner,
    podAnnotations: owner,
    claimLabels: owner,
    storageClassName: defaultStorageClass(items),
    imagePullSecrets: ['pull-secret'],
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    tolerations: [{ key: 'example.com/dedicated', operator: 'Exists', effect: 'NoSchedule' }],
    priorityClassName: name,
    helperPriorityClassName: name,
    readOnlyRootFilesystem: true,
  };
}
