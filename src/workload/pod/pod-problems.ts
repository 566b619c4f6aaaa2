import * as kplus from 'cdk8s-plus-28';
import { ClaimTemplate } from '../claims/claim-template';
import { DeclarationProblem } from '../stages/problem';

export interface PodParts {
  readonly containers: readonly kplus.Container[];
  readonly initContainers: readonly kplus.Container[];
  /** Volumes that were added to the pod itself. */
  readonly volumes: readonly kplus.Volume[];
  readonly claims: readonly ClaimTemplate[];
  /** Containers that were passed to `extendContainer()`. */
  readonly extended: readonly kplus.Container[];
}

/** Reports missing or conflicting containers and volumes. For most of them, cdk8s-plus would throw while rendering. */
export function podProblems(parts: PodParts): DeclarationProblem[] {
  const none =
    parts.containers.length > 0
      ? []
      : [
          {
            ruleId: 'container-present',
            field: 'addContainer',
            message:
              'no container is declared: no pod can be created from the template, although before Kubernetes 1.34 the API server accepts the StatefulSet',
            fix: 'call addContainer() with an image, or set containers',
          },
        ];
  return [...none, ...foreignParts(parts), ...clashes(parts)];
}

/** Reports volume claim templates and containers of other workloads. Such a volume would be an emptyDir, or missing. */
function foreignParts({ containers, initContainers, claims, extended }: PodParts): DeclarationProblem[] {
  const own = new Set([...containers, ...initContainers]);
  const mountedIn = (volume: kplus.Volume) => [...own].find((c) => c.mounts.some((mount) => mount.volume === volume))!;
  const known = new Set(claims.map((claim) => claim._volume));
  const mounted = [...own]
    .flatMap((c) => c.mounts)
    .map((mount) => mount.volume)
    .filter((v) => ClaimTemplate._isPlaceholder(v) && !known.has(v));
  const others = [...claims.flatMap((claim) => claim._attached), ...extended].filter((c) => !own.has(c));
  const problem = (message: string): DeclarationProblem => ({
    field: 'spec.template.spec',
    message,
    fix: 'use only volume claim templates and containers from this workload',
  });
  return [
    ...[...new Set(mounted)].map((volume) => ({
      field: `claim(${JSON.stringify(volume.name)}).mount`,
      message: `container ${JSON.stringify(mountedIn(volume).name)} mounts the volume claim template ${JSON.stringify(volume.name)} of another workload, ${ownerOf(volume)}: each pod would get an empty directory instead`,
      subjects: { foreignClaim: { name: volume.name, owner: ownerOf(volume) } },
      fix: `mount it in a container of ${ownerOf(volume)}, or call claim() on this workload too`,
    })),
    ...others.map((c) =>
      problem(`container ${JSON.stringify(c.name)} does not belong to this workload, so the call has no effect`),
    ),
  ];
}

function ownerOf(volume: kplus.Volume): string {
  return (volume.node.scope as ClaimTemplate)._owner;
}

/** Reports different volumes that have the same name. */
function clashes({ containers, initContainers, volumes, claims }: PodParts): DeclarationProblem[] {
  const own = new Set(claims.map((claim) => claim._volume));
  const named = new Map([...own].map((volume) => [volume.name, volume]));
  const clashing = new Map<string, DeclarationProblem>();
  const mounted = [...containers, ...initContainers].flatMap((c) => c.mounts).map((mount) => mount.volume);
  for (const volume of [...volumes, ...mounted]) {
    const known = named.get(volume.name) ?? volume;
    named.set(volume.name, known);
    // foreignParts() reports a volume claim template of another workload.
    if (known === volume || (ClaimTemplate._isPlaceholder(volume) && !own.has(volume))) continue;
    clashing.set(volume.name, clash(volume.name, own.has(known)));
  }
  return [...clashing.values()];
}

function clash(name: string, withClaim: boolean): DeclarationProblem {
  const quotedName = JSON.stringify(name);
  return withClaim
    ? {
        ruleId: 'vct-shadows-volume',
        field: `claim(${quotedName})`,
        message: `the pod also has a volume called ${quotedName}: the StatefulSet controller replaces it with the PVC, so no container sees the content of that volume`,
        fix: 'rename the volume, or rename the volume claim template before the first apply',
      }
    : {
        ruleId: 'volume-name-unique',
        field: `volume ${quotedName}`,
        message: `two volumes are called ${quotedName}: the pod cannot be created`,
        fix: 'rename one of them, or use the same object for both mounts',
      };
}
