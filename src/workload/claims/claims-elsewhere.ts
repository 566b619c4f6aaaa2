import * as kplus from 'cdk8s-plus-28';
import type { ClaimTemplate } from './claim-template';
import { claimPrefix } from '../../model/identity/names';
import { isWorkload } from '../identity/checked-workload';
import { type CheckedConstruct } from '../stages/checked-construct';
import { plusWorkloadsIn } from '../stages/plus-workloads';
import { DeclarationProblem } from '../stages/problem';

type Pod = Pick<kplus.AbstractPod, 'node' | 'name' | 'containers' | 'initContainers'>;

/**
 * Reports volume claim templates that are mounted by a cdk8s-plus workload, such as a Deployment, which would get an
 * empty directory. Another StatefulWorkload reports this mistake itself.
 */
export function claimsElsewhere(owner: CheckedConstruct & Pod, claims: readonly ClaimTemplate[]): DeclarationProblem[] {
  const volumes = [...new Set(claims.map((claim) => claim._volume))];
  const own = volumes.reduce((sum, volume) => sum + containersMounting(owner, volume).length, 0);
  // Search the whole app only if the templates were mounted more often than this workload accounts for.
  if (claims.reduce((sum, claim) => sum + claim._mountCount, 0) <= own) return [];
  const { path, root } = owner.node;
  const pods = plusWorkloadsIn(root).filter((one) => !isWorkload(one));
  return pods.flatMap((pod) =>
    volumes.flatMap((volume) =>
      containersMounting(pod, volume)
        .slice(0, 1)
        .map((container) => ({
          field: `claim(${JSON.stringify(volume.name)}).mount`,
          message:
            `container ${JSON.stringify(container.name)} of ${pod.node.path} mounts the volume claim template ${JSON.stringify(volume.name)} of another workload, ${path}: ` +
            'each pod would get an empty directory instead',
          subjects: { foreignClaim: { name: volume.name, owner: path } },
          fix: `mount it in a container of ${path}; to use the volume of one member, refer to its PVC by name: ${claimPrefix(volume.name, owner.name)}-<ordinal>`,
        })),
    ),
  );
}

/** The containers that mount a volume, once for each mount. */
function containersMounting({ containers, initContainers }: Pod, volume: kplus.Volume): kplus.Container[] {
  return [...containers, ...initContainers].flatMap((container) =>
    container.mounts.filter((mount) => mount.volume === volume).map(() => container),
  );
}
