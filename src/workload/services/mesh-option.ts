import { type MeshName, isMeshName } from './mesh-spec';
import type { ServiceMesh } from './service-mesh';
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
