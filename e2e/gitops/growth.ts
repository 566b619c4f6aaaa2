// What docs/guides/growing-a-volume.md says of `growTo`. The API server decides on each PVC; a stand-in for the driver reports the new capacity.
import { deepStrictEqual } from 'assert';
import { Controller } from './controller';
import { GrowingSite } from './growing-site';
import { KubectlPrune } from './kubectl-prune';
import { failed, Named, Result, result } from './result';
import { Family, Tool } from './tools';
import { ControlPlane } from '../control-plane/control-plane';
import { Volumes } from '../procedures/volumes';

export type Delivery = Family | 'kubectl';

export interface GrowthCase extends Named {
  readonly under: readonly Delivery[];
  /** With `refused`, the tool reports an error, and the PVCs are kept. */
  readonly outcome: 'grown' | 'kept' | 'refused' | 'deleted';
  readonly act: (site: GrowingSite) => Promise<void>;
}

const BOTH: readonly Delivery[] = ['Argo CD', 'Flux'];
const FIXED_CLASS = 'fixed-size';

function growth(id: string, what: string, rest: Omit<GrowthCase, keyof Named>): GrowthCase {
  return { name: `growth-${id}`, subject: 'growTo', what, ...rest };
}

async function growsTwice(site: GrowingSite): Promise<void> {
  const pods = await site.pods();
  await site.merge({ growTo: 2 });
  await site.merge({ growTo: 3 });
  await site.expectCapacities('3Gi', '3Gi');
  deepStrictEqual(await site.pods(), pods, 'a pod was replaced');
}

export const GROWTH_CASES: readonly GrowthCase[] = [
  growth('merge', '`growTo` is added, then raised', {
    under: BOTH,
    outcome: 'grown',
    act: async (site) => {
      await site.install({ postgres: true });
      await growsTwice(site);
      await site.app.whenSettled();
      deepStrictEqual(await site.app.drift(), []);
    },
  }),
  growth('scale', 'a scale-up, a scale-down, and a scale-up with a larger `growTo`', {
    under: BOTH,
    outcome: 'grown',
    act: async (site) => {
      await site.install({ postgres: true });
      await site.merge({ growTo: 2 });
      await site.merge({ replicas: 4 });
      await site.merge({ replicas: 2 });
      await site.expectCapacities('2Gi', '2Gi', '2Gi', '2Gi');
      await site.merge({ replicas: 3, growTo: 3 });
      await site.expectCapacities('3Gi', '3Gi', '3Gi', '2Gi');
    },
  }),
  growth('lost-disk', 'you delete the PVC and the pod of one member', {
    under: BOTH,
    outcome: 'grown',
    act: async (site) => {
      await site.install({ growTo: 2 });
      await site.loseDisk(1);
      await site.whenDone();
      await site.expectCapacities('2Gi', '2Gi');
    },
  }),
  growth('restored', '`restoreClaims()` is removed, and `growTo` raised', {
    under: [...BOTH, 'kubectl'],
    outcome: 'grown',
    act: async (site) => {
      await site.install({ growTo: 2, restored: true });
      await site.merge({ growTo: 3, restored: false });
    },
  }),
  growth('removed', '`growTo` is removed', {
    under: BOTH,
    outcome: 'kept',
    act: async (site) => {
      await site.install({ growTo: 2 });
      await site.merge({ growTo: undefined });
    },
  }),
  growth('app-deleted', 'the app is deleted', {
    under: BOTH,
    outcome: 'kept',
    act: async (site) => {
      await site.install({ growTo: 2 });
      await site.app.delete();
    },
  }),
  growth('lowered', '`growTo` is lowered', {
    under: BOTH,
    outcome: 'refused',
    act: async (site) => {
      await site.install({ growTo: 3 });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('force', 'with force: `growTo` is added and raised, then a scale-up', {
    under: BOTH,
    outcome: 'grown',
    act: async (site) => {
      await site.install();
      await site.app.applyWith({ force: true });
      await growsTwice(site);
      await site.merge({ replicas: 3 });
    },
  }),
  growth('force-fixed', 'with force: the StorageClass does not allow expansion', {
    under: BOTH,
    outcome: 'refused',
    act: async (site) => {
      const { client } = site.plane;
      const volumes = await Volumes.start(client, FIXED_CLASS);
      await client.patch(`/apis/storage.k8s.io/v1/storageclasses/${FIXED_CLASS}`, { allowVolumeExpansion: false });
      await site.install({ storageClassName: FIXED_CLASS }).finally(() => volumes.stop());
      await site.app.applyWith({ force: true });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('force-lowered', 'with force: `growTo` is lowered', {
    under: BOTH,
    outcome: 'deleted',
    act: async (site) => {
      await site.install({ growTo: 3 });
      await site.app.applyWith({ force: true });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('force-protected', 'the same with `deletionProtection`', {
    under: BOTH,
    outcome: 'refused',
    act: async (site) => {
      await site.install({ growTo: 3, deletionProtection: true });
      await site.app.applyWith({ force: true });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('replace', 'with `Replace=true`: `growTo` is added', {
    under: ['Argo CD'],
    outcome: 'refused',
    act: async (site) => {
      await site.install();
      await site.app.applyWith({ replace: true });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('replace-force', 'with `Replace=true` and force: `growTo` is added', {
    under: ['Argo CD'],
    outcome: 'deleted',
    act: async (site) => {
      await site.install();
      await site.app.applyWith({ replace: true, force: true });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('replace-protected', 'the same with `deletionProtection`', {
    under: ['Argo CD'],
    outcome: 'refused',
    act: async (site) => {
      await site.install({ deletionProtection: true });
      await site.app.applyWith({ replace: true, force: true });
      await site.commit({ growTo: 2 });
    },
  }),
  growth('prune', 'with `--prune`: `growTo` is added and raised, then a scale-up', {
    under: ['kubectl'],
    outcome: 'grown',
    act: async (site) => {
      await site.install();
      await growsTwice(site);
      await site.merge({ replicas: 3 });
    },
  }),
  growth('prune-scale-down', 'with `--prune`: a scale-down', {
    under: ['kubectl'],
    outcome: 'deleted',
    act: async (site) => {
      await site.install({ growTo: 2, replicas: 3 });
      await site.commit({ replicas: 2 });
    },
  }),
  growth('prune-removed', 'with `--prune`: `growTo` is removed', {
    under: ['kubectl'],
    outcome: 'deleted',
    act: async (site) => {
      await site.install({ growTo: 2 });
      await site.commit({ growTo: undefined });
    },
  }),
  growth('prune-kept', 'with `--prune`: both, after the command below', {
    under: ['kubectl'],
    outcome: 'kept',
    act: async (site) => {
      await site.install({ growTo: 2, replicas: 3 });
      await site.runPage('growing-a-volume.md', 'keep-claims');
      await site.merge({ growTo: undefined, replicas: 2 });
    },
  }),
];

/** One run of a case. */
export interface GrowthRun extends GrowthCase {
  readonly byKubectl: boolean;
}

/** The cases of kubectl need a control plane and no controller. They share that of Flux, so that they run once. */
export function growthRuns({ family }: Tool): GrowthRun[] {
  const under = (delivery: Delivery) => GROWTH_CASES.filter((each) => each.under.includes(delivery));
  return [
    ...under(family).map((each) => ({ ...each, byKubectl: false })),
    ...(family === 'Flux' ? under('kubectl') : []).map((each) => ({
      ...each,
      name: `${each.name}-kubectl`,
      subject: 'growTo, by kubectl',
      byKubectl: true,
    })),
  ];
}

export async function runGrowth(plane: ControlPlane, controller: Controller, each: GrowthRun): Promise<Result> {
  try {
    const site = new GrowingSite(plane, each.byKubectl ? new KubectlPrune(plane) : controller, each.name);
    await each.act(site);
    if (each.outcome === 'refused') await site.app.whenRefused();
    if (each.outcome === 'deleted') await site.whenDeleted();
    const claims = await site.claims();
    const isWrong = each.outcome !== 'deleted' && claims !== 'kept';
    return result(each, `${isWrong ? '-' : each.outcome}; claims ${claims}`, isWrong ? [`claims are ${claims}`] : []);
  } catch (error) {
    return failed(each, error as Error);
  }
}
