// Runs the safeguards against the mishaps under one tool.
import type { TestContext } from 'node:test';
import { HELM_ADVICE } from './helm-advice';
import { HelmPipeline } from './helm-pipeline';
import { MISHAPS, Mishap } from './mishaps';
import { GitOpsPipeline } from './pipeline';
import { SAFEGUARDS, Safeguard } from './safeguards';
import { Setting, Trial } from './trial';
import type { AppliedBy } from '../../../../src/check/engine/settings/applied-by';
import { goBinary, goSources } from '../../../harness/build/go-binary';
import type { KubernetesVersion } from '../../../harness/build/programs';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import { ScriptedKubelet } from '../../../harness/control-plane/scripted-kubelet';
import { waitFor } from '../../../harness/process/wait';
import { reportCase } from '../../../harness/slow-test';
import { Volumes } from '../../../linter/procedures/volumes';
import type { Library } from '../../../package/release/released-sources';
import { HELM_VERSIONS } from '../../adopt/helm-release';
import { WAITING_CLASS } from '../apps';
import { Named, Result, failed, result } from '../result';
import { TOOLS } from '../tools';

/** A GitOps tool or a version of Helm. */
export interface Deployer {
  readonly id: string;
  readonly column: string;
  readonly appliedBy: AppliedBy;
  readonly start: (plane: ControlPlane) => Promise<Setting['pipelineOf']>;
}

export const DEPLOYERS: readonly Deployer[] = [
  ...TOOLS.map(({ id, column, family, program, sources, start }): Deployer => ({
    id,
    column,
    appliedBy: family === 'Flux' ? 'flux' : 'argo-cd',
    start: async (plane) => {
      const controller = await start(plane, goBinary(program), goSources(program, sources));
      return (name) => new GitOpsPipeline(controller, name, plane.folder.file('dist', name));
    },
  })),
  ...HELM_VERSIONS.map((version): Deployer => ({
    id: `helm-${version}`,
    column: `Helm ${version}`,
    appliedBy: 'helm',
    start: async (plane) => (name) => new HelmPipeline(plane, name, version),
  })),
];

export interface Cell extends Named {
  readonly safeguard: Safeguard;
  readonly mishap: Mishap;
}

function cellsOf(prefix: string, mishaps: readonly Mishap[]): Cell[] {
  return SAFEGUARDS.flatMap((safeguard) =>
    mishaps
      .filter(({ affects }) => affects.includes(safeguard.id))
      .map((mishap) => {
        const name = `${prefix}-${safeguard.id}-${mishap.id}`;
        return { name, subject: safeguard.title, what: mishap.what, safeguard, mishap };
      }),
  );
}

export const TABLE: readonly Cell[] = cellsOf('mishap', MISHAPS);
export const CELLS: readonly Cell[] = [...TABLE, ...cellsOf('manual', HELM_ADVICE)];

export async function runCells(
  context: TestContext,
  { appliedBy, start }: Deployer,
  cells: readonly Cell[],
  { version, library }: { readonly version: KubernetesVersion; readonly library: Library },
): Promise<void> {
  const plane = await ControlPlane.start({ version });
  try {
    const kubelet = await ScriptedKubelet.start(plane);
    const volumes = await Volumes.start(plane.client, WAITING_CLASS, true);
    const setting: Setting = { plane, library, appliedBy, pipelineOf: await start(plane) };
    let hasFailure = false;
    // The cells of a safeguard take turns, because a cluster has each DNS ConfigMap only once.
    const runInTurn = async (safeguard: Safeguard): Promise<void> => {
      for (const cell of cells.filter((each) => each.safeguard === safeguard)) {
        const found = await runCell(setting, cell);
        hasFailure ||= !found.passed;
        await reportCase(context, { ...found, name: `${cell.name}: ${cell.what}` });
      }
    };
    await Promise.all(SAFEGUARDS.map(runInTurn));
    volumes.stop();
    await kubelet.stop();
    if (hasFailure) context.diagnostic(`The logs are in ${plane.folder.keepLogs()}`);
  } finally {
    await plane.stop();
  }
}

async function runCell(setting: Setting, cell: Cell): Promise<Result> {
  const { safeguard, mishap, name } = cell;
  const trial = new Trial(setting, safeguard, name);
  try {
    await trial.prepare();
    await mishap.act(trial, safeguard);
    if (mishap.exception !== undefined) {
      await waitFor(
        `the deletion that ${mishap.exception} warns of`,
        60,
        async () => (await trial.fate()) !== 'kept',
        500,
      );
      return result(cell, 'deleted, as the manual says', []);
    }
    const fate = await trial.fate();
    return result(cell, fate, fate === 'kept' ? await lostKeys(trial) : [`the objects are ${fate}`]);
  } catch (error) {
    return failed(cell, error as Error);
  } finally {
    // A GitOps app would go on repairing the ConfigMap during the next cell.
    if (safeguard.ofCluster) await trial.pipeline.deleteApp();
  }
}

/** A ConfigMap that survives is of no use without the keys that the cluster had in it. */
async function lostKeys(trial: Trial): Promise<string[]> {
  const [{ data = {} }] = await trial.live();
  const keys = Object.keys(trial.safeguard.ofCluster?.data ?? {});
  return keys.filter((key) => !(key in data)).map((key) => `the key ${key} is gone`);
}
