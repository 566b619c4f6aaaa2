import { type Short, rendering } from './short-set';

export interface ShortDeployment extends Short {
  readonly claim?: string;
  readonly strategy?: object;
}

/** A StatefulSet with one pod, which mounts a PVC by its name. */
export function asSet({ claim = 'data', ...short }: ShortDeployment): any[] {
  const [set, ...others] = rendering({ replicas: 1, ...short });
  set.spec.template.spec.volumes.push({ name: 'data', persistentVolumeClaim: { claimName: claim } });
  delete set.spec.volumeClaimTemplates;
  return [set, ...others];
}

export function asDeployment({ strategy, ...short }: ShortDeployment): any[] {
  const [{ metadata, spec: ofSet }, ...others] = asSet(short);
  const { replicas, selector, template } = ofSet;
  const spec = { replicas, selector, template, ...(strategy && { strategy }) };
  return [{ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec }, ...others];
}
