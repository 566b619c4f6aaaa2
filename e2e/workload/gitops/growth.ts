// Tests what docs/guides/growing-a-volume.md says about `growTo`. The real API server validates each PVC, and a
// stand-in for the CSI driver reports the new capacity.
import { deepStrictEqual } from 'assert';
import { Controller } from './controller';
import { GrowingSet } from './growing-set';
import { KubectlPrune } from './kubectl-prune';
import { failed, Named, Result, result } from './result';
import { Family, Tool } from './tools';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { Volumes } from '../../linter/procedures/volumes';

export type Delivery = Family | 'kubectl';

export interface GrowthCase extends Named {
  readonly under: readonly Delivery[];
  /** With `refused`, the tool reports an error, and the PVCs are kept. */
  readonly outcome: 'grown' | 'kept' | 'refused' | 'deleted';
  readonly act: (fixture: GrowingSet) => Promise<void>;
}

const BOTH: readonly Delivery[] = ['Argo CD', 'Flux'];
const FIXED_CLASS = 'fixed-size';

function growth(id: string, what: string, rest: Omit<GrowthCase, keyof Named>): GrowthCase {
  return { name: `growth-${id}`, subject: 'growTo', what, ...rest };
}

async function growsTwice(fixture: GrowingSet): Promise<void> {
  const pods = await fixture.pods();
  await fixture.rollOut({ growTo: 2 });
  await fixture.rollOut({ growTo: 3 });
  await fixture.expectCapacities('3Gi', '3Gi');
  deepStrictEqual(await fixture.pods(), pods, 'a pod was replaced');
}

export const GROWTH_CASES: readonly GrowthCase[] = [
  growth('merge', '`growTo` is added, then raised', {
    under: BOTH,
    outcome: 'grown',
    act: async (fixture) => {
      await fixture.install({ postgres: true });
      await growsTwice(fixture);
      await fixture.app.whenSettled();
      deepStrictEqual(await fixture.app.drift(), []);
    },
  }),
  growth('scale', 'a scale-up, a scale-down, and a scale-up with a larger `growTo`', {
    under: BOTH,
    outcome: 'grown',
    act: async (fixture) => {
      await fixture.install({ postgres: true });
      await fixture.rollOut({ growTo: 2 });
      await fixture.rollOut({ replicas: 4 });
      await fixture.rollOut({ replicas: 2 });
      await fixture.expectCapacities('2Gi', '2Gi', '2Gi', '2Gi');
      await fixture.rollOut({ replicas: 3, growTo: 3 });
      await fixture.expectCapacities('3Gi', '3Gi', '3Gi', '2Gi');
    },
  }),
  growth('lost-disk', 'you delete the PVC and the pod of one member', {
    under: BOTH,
    outcome: 'grown',
    act: async (fixture) => {
      await fixture.install({ growTo: 2 });
      await fixture.loseDisk(1);
      await fixture.whenDone();
      await fixture.expectCapacities('2Gi', '2Gi');
    },
  }),
  growth('restored', '`restoreClaims()` is removed, and `growTo` raised', {
    under: [...BOTH, 'kubectl'],
    outcome: 'grown',
    act: async (fixture) => {
      await fixture.install({ growTo: 2, restored: true });
      await fixture.rollOut({ growTo: 3, restored: false });
    },
  }),
  growth('removed', '`growTo` is removed', {
    under: BOTH,
    outcome: 'kept',
    act: async (fixture) => {
      await fixture.install({ growTo: 2 });
      await fixture.rollOut({ growTo: undefined });
    },
  }),
  growth('app-deleted', 'the app is deleted', {
    under: BOTH,
    outcome: 'kept',
    act: async (fixture) => {
      await fixture.install({ growTo: 2 });
      await fixture.app.delete();
    },
  }),
  growth('lowered', '`growTo` is lowered', {
    under: BOTH,
    outcome: 'refused',
    act: async (fixture) => {
      await fixture.install({ growTo: 3 });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('force', 'with force: `growTo` is added and raised, then a scale-up', {
    under: BOTH,
    outcome: 'grown',
    act: async (fixture) => {
      await fixture.install();
      await fixture.app.applyWith({ force: true });
      await growsTwice(fixture);
      await fixture.rollOut({ replicas: 3 });
    },
  }),
  growth('force-fixed', 'with force: the StorageClass does not allow expansion', {
    under: BOTH,
    outcome: 'refused',
    act: async (fixture) => {
      const { client } = fixture.plane;
      const volumes = await Volumes.start(client, FIXED_CLASS);
      await client.patch(`/apis/storage.k8s.io/v1/storageclasses/${FIXED_CLASS}`, { allowVolumeExpansion: false });
      await fixture.install({ storageClassName: FIXED_CLASS }).finally(() => volumes.stop());
      await fixture.app.applyWith({ force: true });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('force-lowered', 'with force: `growTo` is lowered', {
    under: BOTH,
    outcome: 'deleted',
    act: async (fixture) => {
      await fixture.install({ growTo: 3 });
      await fixture.app.applyWith({ force: true });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('force-protected', 'the same with `preventDeletion`', {
    under: BOTH,
    outcome: 'refused',
    act: async (fixture) => {
      await fixture.install({ growTo: 3, preventDeletion: true });
      await fixture.app.applyWith({ force: true });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('replace', 'with `Replace=true`: `growTo` is added', {
    under: ['Argo CD'],
    outcome: 'refused',
    act: async (fixture) => {
      await fixture.install();
      await fixture.app.applyWith({ replace: true });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('replace-force', 'with `Replace=true` and force: `growTo` is added', {
    under: ['Argo CD'],
    outcome: 'deleted',
    act: async (fixture) => {
      await fixture.install();
      await fixture.app.applyWith({ replace: true, force: true });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('replace-protected', 'the same with `preventDeletion`', {
    under: ['Argo CD'],
    outcome: 'refused',
    act: async (fixture) => {
      await fixture.install({ preventDeletion: true });
      await fixture.app.applyWith({ replace: true, force: true });
      await fixture.commit({ growTo: 2 });
    },
  }),
  growth('prune', 'with `--prune`: `growTo` is added and raised, then a scale-up', {
    under: ['kubectl'],
    outcome: 'grown',
    act: async (fixture) => {
      await fixture.install();
      await growsTwice(fixture);
      await fixture.rollOut({ replicas: 3 });
    },
  }),
  growth('prune-scale-down', 'with `--prune`: a scale-down', {
    under: ['kubectl'],
    outcome: 'deleted',
    act: async (fixture) => {
      await fixture.install({ growTo: 2, replicas: 3 });
      await fixture.commit({ replicas: 2 });
    },
  }),
  growth('prune-removed', 'with `--prune`: `growTo` is removed', {
    under: ['kubectl'],
    outcome: 'deleted',
    act: async (fixture) => {
      await fixture.install({ growTo: 2 });
      await fixture.commit({ growTo: undefined });
    },
  }),
  growth('prune-kept', 'with `--prune`: both, after the command below', {
    under: ['kubectl'],
    outcome: 'kept',
    act: async (fixture) => {
      await fixture.install({ growTo: 2, replicas: 3 });
      await fixture.runPage('growing-a-volume.md', 'keep-claims');
      await fixture.rollOut({ growTo: undefined, replicas: 2 });
    },
  }),
];

/** One run of a case. */
export interface GrowthRun extends GrowthCase {
  readonly byKubectl: boolean;
}

/**
 * The kubectl cases need a control plane but no controller. They run only on Flux's control plane, so that they run
 * once.
 */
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
    const fixture = new GrowingSet(plane, each.byKubectl ? new KubectlPrune(plane) : controller, each.name);
    await each.act(fixture);
    if (each.outcome === 'refused') await fixture.app.whenRefused();
    if (each.outcome === 'deleted') await fixture.whenDeleted();
    const claims = await fixture.claims();
    const isWrong = each.outcome !== 'deleted' && claims !== 'kept';
    return result(each, `${isWrong ? '-' : each.outcome}; claims ${claims}`, isWrong ? [`claims are ${claims}`] : []);
  } catch (error) {
    return failed(each, error as Error);
  }
}
