import { type MeshName, isMeshName } from './mesh-spec';
import type { ServiceMesh } from './service-mesh';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { MESH_UNSTATED } from '../../rules/rule';
import type { DeclarationProblem } from '../stages/problem';

interface MeshOption {
  readonly mesh?: ServiceMesh;
}

/** The result is also undefined for a value that `meshProblems()` reports. */
export function meshOf({ mesh }: MeshOption): MeshName | undefined {
  return isMeshName(mesh) ? mesh : undefined;
}

/** JavaScript does not check the type of the option. */
export function meshProblems(call: string, { mesh }: MeshOption): DeclarationProblem[] {
  if (mesh === undefined || isMeshName(mesh)) return [];
  return [
    {
      field: `${call}.mesh`,
      message: `${JSON.stringify(mesh)} is not a known service mesh, so the NetworkPolicies would block its traffic`,
      fix: 'write ServiceMesh.LINKERD or ServiceMesh.ISTIO_AMBIENT, or leave it out',
    },
  ];
}

const LINKERD_INJECT = 'linkerd.io/inject';

/** Whether the pods get the proxy of Linkerd. Their own annotation takes precedence over that of their Namespace. */
export function asksForLinkerd(set: SetView, namespace: Json): boolean {
  const [own, inherited] = [set.spec.template, namespace].map((each) => each?.metadata?.annotations?.[LINKERD_INJECT]);
  return ['enabled', 'ingress'].includes(own ?? inherited);
}

/** Only a warning, because the cluster may lack Linkerd, or another policy may admit its traffic. */
export function meshUnstated(policy: string): DeclarationProblem {
  return {
    ruleId: MESH_UNSTATED,
    severity: 'warning',
    acknowledgeable: true,
    field: 'mesh',
    message: `the pods get the proxy of Linkerd through ${LINKERD_INJECT}, but the NetworkPolicy ${JSON.stringify(policy)} does not open the port of that proxy, so it blocks the clients in the mesh`,
    fix: 'write mesh: ServiceMesh.LINKERD in addNetworkPolicy(), which also replaces isolate, or in restrictNetwork() of a server class',
  };
}
