// Kubernetes keeps the PVCs of a deleted StatefulSet, but not if a tool also prunes them or their Namespace.
import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { isInClusterOf } from './never-pruned';
import { keptByDefault } from '../../model/objects/storage/keep-annotations';
import { ClaimRetention } from '../claims/claim-template';
import type { DeclaredPod } from '../pod/declared-pod';
import type { Declaration } from '../stages/declaration';
import type { DeclaredObjects } from '../stages/declared-objects';
import { isInApp } from '../stages/in-tree';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { plain } from '../values/plain';
import { resolvedValue } from '../values/tokens';

interface DataOwner {
  readonly workload: IConstruct;
  readonly declaration: Declaration;
  readonly pod: Pick<DeclaredPod, 'claimNames' | 'mountedClaimNames'>;
}

/** The workloads for whose sake an object is kept. */
const keepersOf = new WeakMap<ApiObject, Set<IConstruct>>();

/** Keeps the Namespace of a workload with PVCs, and the PVCs that it mounts, if the app declares them. */
export function keepData(props: StatefulWorkloadProps, owner: DataOwner): void {
  const isDisposable = props.claimRetention?.whenDeleted === ClaimRetention.DELETE && !props._ofServer?.backupClaim;
  if (isDisposable) return;
  owner.declaration.beforeRendering((app) => {
    const objects = objectsWithData(owner, app).filter((object) => isInClusterOf(owner.workload, object));
    for (const object of objects) keepByDefault(object, owner.workload);
  });
}

/** The annotations are added last, because a JSON patch that adds the user's own replaces all that are there. */
function keepByDefault(object: ApiObject, workload: IConstruct): void {
  if (keepersOf.get(object)?.add(workload)) return;
  const keepers = new Set([workload]);
  keepersOf.set(object, keepers);
  const declared = object.toJson.bind(object);
  object.toJson = () => {
    if (!keepers.values().some(isInApp)) return declared();
    const manifest = keptByDefault(declared());
    return { ...manifest, metadata: plain(manifest.metadata, !process.env.CDK8S_DISABLE_SORT) };
  };
}

function objectsWithData({ declaration, pod }: DataOwner, app: DeclaredObjects): ApiObject[] {
  const mounted = pod.mountedClaimNames;
  if (mounted.length === 0 && pod.claimNames.length === 0) return [];
  const namespace = namespaceOf(declaration.subject);
  // An object without a namespace is applied to the one that the deployment tool chooses, which may be the other's.
  const mayBeBeside = (claim: ApiObject): boolean =>
    namespace === undefined || (namespaceOf(claim) ?? namespace) === namespace;
  const claims = mounted.flatMap((name) => app.named('PersistentVolumeClaim', name)).filter(mayBeBeside);
  return namespace === undefined ? claims : [...claims, ...app.named('Namespace', namespace)];
}

function namespaceOf({ metadata }: ApiObject): string | undefined {
  return resolvedValue(metadata.namespace);
}
