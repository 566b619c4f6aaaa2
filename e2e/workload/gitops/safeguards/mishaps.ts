// What goes wrong in a deployment. Each mishap is run against each safeguard that it can affect.
import { deepStrictEqual, doesNotMatch, ok } from 'assert';
import { Chart } from 'cdk8s';
import {
  NOTHING,
  PREVIEW,
  SAFEGUARDS,
  SERVER_WITH_SHARED_CLAIM,
  Safeguard,
  SafeguardId,
  corefilePatch,
  protectedNamespace,
  withOwnStorage,
} from './safeguards';
import { Trial } from './trial';
import type { AppliedBy } from '../../../../src/check/engine/settings/applied-by';
import { waitFor } from '../../../harness/process/wait';
import { releasedLibrary } from '../../../package/release/released-sources';

export interface Mishap {
  readonly id: string;
  readonly what: string;
  readonly affects: readonly SafeguardId[];
  readonly under: readonly AppliedBy[];
  /** If the object is deleted, the section of the manual that says so, as a path below docs. */
  readonly exception?: string;
  readonly act: (trial: Trial, safeguard: Safeguard) => Promise<void>;
}

const ALL = SAFEGUARDS.map(({ id }) => id);
/** The objects that something other than the deployment tool may have created. */
const PREEXISTING: readonly SafeguardId[] = ['grown', 'restored', 'corefile', 'custom'];
const EVERY_TOOL: readonly AppliedBy[] = ['argo-cd', 'flux', 'helm'];
const HELM: readonly AppliedBy[] = ['helm'];
const LAST_WITHOUT_GUARD = '0.12.0';

async function remove(trial: Trial): Promise<void> {
  const program = trial.program(trial.safeguard.removed);
  let error: string | undefined;
  await trial.untilUnchanged(async () => (error = await trial.pipeline.attempt(program)));
  if ((await trial.fate()) === 'kept') deepStrictEqual(error, undefined, `the removal was never applied: ${error}`);
}

/** The hazards that `diff` reports for the removal. There must be one. */
function hazardsOfRemoval(trial: Trial): string[] {
  const { declared, removed } = trial.safeguard;
  const hazards = trial.diff(declared, removed).filter(({ effect }) => effect === 'hazard');
  ok(hazards.length > 0, 'diff lets the removal pass');
  return hazards.map(({ message }) => message);
}

function commandsOfDiff(trial: Trial): string[] {
  const commands = hazardsOfRemoval(trial).flatMap(
    (message) => /only if .* run: (kubectl .*=keep)/.exec(message)?.[1] ?? [],
  );
  ok(commands.length > 0, 'diff does not say how to make Helm keep the object');
  return commands;
}

export const MISHAPS: readonly Mishap[] = [
  {
    id: 'reverted-removal',
    what: 'It is removed, and that is reverted',
    affects: ALL,
    under: EVERY_TOOL,
    act: async (trial, { declared }) => {
      await trial.install();
      hazardsOfRemoval(trial);
      await remove(trial);
      if ((await trial.fate()) !== 'kept') return;
      await trial.deploy(declared);
      await trial.whenProtected();
    },
  },
  {
    id: 'deleted-app',
    what: 'The app is deleted or uninstalled',
    affects: ALL,
    under: EVERY_TOOL,
    act: async (trial) => {
      await trial.install();
      await trial.untilUnchanged(() => trial.pipeline.deleteApp());
      await trial.expectAppDeleted();
    },
  },
  {
    id: 'installed-again',
    what: 'The app is deleted, and installed again',
    affects: ['namespace'],
    under: EVERY_TOOL,
    act: async (trial, { declared }) => {
      await trial.install();
      const volumes = async () => (await trial.live()).map(({ spec }) => spec.volumeName);
      const before = await volumes();
      await trial.untilUnchanged(() => trial.pipeline.deleteApp());
      await trial.expectAppDeleted();
      if ((await trial.fate()) !== 'kept') return;
      await trial.deploy(declared);
      await trial.whenReady(protectedNamespace(trial.name));
      deepStrictEqual(await volumes(), before);
    },
  },
  {
    id: 'moved',
    what: 'The server moves to another app, and the first app is deleted',
    affects: ['namespace'],
    under: EVERY_TOOL,
    act: async (trial, safeguard) => {
      const namespace = protectedNamespace(trial.name);
      await trial.install();
      await trial.deploy(withOwnStorage);
      const second = new Trial(trial.setting, safeguard, `${trial.name}-2`);
      await second.prepare();
      await second.deploy((chart, library) =>
        SERVER_WITH_SHARED_CLAIM(new Chart(chart.node.root, 'server', { namespace }), library),
      );
      await trial.whenReady(namespace);
      const pods = await trial.runningPods(namespace);
      await trial.untilUnchanged(() => trial.pipeline.deleteApp());
      await trial.expectAppDeleted();
      if ((await trial.fate()) === 'kept') deepStrictEqual(await trial.runningPods(namespace), pods);
    },
  },
  {
    id: 'preview',
    what: 'It is turned into a preview, and the app is deleted',
    affects: ['namespace'],
    under: EVERY_TOOL,
    exception: 'guides/volumes.md#remove-an-app',
    act: async (trial) => {
      await trial.install();
      await trial.deploy(PREVIEW);
      await trial.pipeline.deleteApp();
      await waitFor('the end of the preview', 120, async () => (await trial.live()).length === 0, 500);
    },
  },
  {
    id: 'failed-removal',
    what: 'A deployment that removes it fails, and is rolled back',
    affects: ALL,
    under: EVERY_TOOL,
    act: async (trial, { removed }) => {
      await trial.install();
      await trial.untilUnchanged(() => trial.fail(removed, 'at the end'));
      await trial.untilUnchanged(() => trial.pipeline.rollBack());
      await trial.whenProtected();
    },
  },
  {
    id: 'failed-takeover',
    what: 'A deployment that takes over the existing object fails, and is rolled back',
    affects: PREEXISTING,
    under: EVERY_TOOL,
    act: async (trial, { declared, removed }) => {
      await trial.deploy(removed);
      await trial.remember();
      await trial.untilUnchanged(async () => {
        await trial.fail(declared, 'at the start');
        await trial.pipeline.rollBack();
      });
    },
  },
  {
    id: 'automatic-rollback',
    what: 'The same with `--atomic` or `--rollback-on-failure`',
    affects: PREEXISTING,
    under: HELM,
    act: async (trial, { declared, removed }) => {
      await trial.deploy(removed);
      await trial.remember();
      trial.helm.flags = ['--take-ownership', trial.helm.automaticRollback];
      await trial.untilUnchanged(() => trial.fail(declared, 'at the start'));
    },
  },
  {
    id: 'failed-install',
    what: 'The first install fails, and the next upgrade omits it',
    affects: ['corefile', 'custom'],
    under: HELM,
    act: async (trial, { declared }) => {
      await trial.remember();
      await trial.fail(declared, 'at the start');
      await remove(trial);
    },
  },
  {
    id: 'failed-creation',
    what: 'A deployment creates it, fails, and is rolled back',
    affects: ['protected', 'grown', 'restored', 'backup'],
    // Flux tries all objects in a dry run first, so it would create nothing.
    under: ['argo-cd', 'helm'],
    act: async (trial, { declared }) => {
      await trial.deploy(NOTHING);
      await trial.fail(declared, 'at the end');
      await trial.remember();
      await trial.untilUnchanged(() => trial.pipeline.rollBack());
    },
  },
  {
    id: 'cleanup',
    what: 'The same with `--cleanup-on-fail`',
    affects: ['grown', 'restored', 'backup'],
    under: HELM,
    exception: 'reference/helm.md#do-not-use---cleanup-on-fail',
    act: async (trial, { declared }) => {
      for (const { message } of trial.diff(NOTHING, declared)) doesNotMatch(message, /Helm keeps/);
      await trial.deploy(NOTHING);
      trial.helm.flags.push('--cleanup-on-fail');
      await trial.rememberCreatedBy(() => trial.fail(declared, 'at the end'));
    },
  },
  {
    id: 'replaced',
    what: 'It is replaced without its annotations, and then removed',
    affects: ['corefile', 'custom'],
    under: HELM,
    exception: 'reference/helm.md#before-an-object-leaves-a-release',
    act: async (trial) => {
      await trial.install();
      await trial.replaceObject();
      commandsOfDiff(trial);
      await remove(trial);
    },
  },
  {
    id: 'recreated',
    what: 'It is replaced without its annotations, and then removed',
    affects: ['grown', 'restored'],
    under: HELM,
    act: async (trial) => {
      await trial.install();
      await trial.replaceObject();
      await remove(trial);
    },
  },
  {
    id: 'annotated',
    what: 'The same after the command that `diff` prints',
    affects: PREEXISTING,
    under: HELM,
    act: async (trial) => {
      await trial.install();
      await trial.replaceObject();
      for (const command of commandsOfDiff(trial)) await trial.helm.shell.succeed(command);
      await remove(trial);
    },
  },
  {
    id: 'rolled-away',
    what: 'It is replaced, and then leaves by `helm rollback`',
    affects: ['grown'],
    under: HELM,
    exception: 'reference/helm.md#before-an-object-leaves-a-release',
    act: async (trial) => {
      await trial.install();
      await trial.replaceObject();
      deepStrictEqual(await trial.helm.helm('rollback shop 1'), undefined);
    },
  },
  {
    id: 'fetched-again',
    what: 'It is replaced without its annotations, and fetched again',
    affects: ['corefile'],
    under: HELM,
    act: async (trial) => {
      await trial.install();
      await trial.replaceObject();
      const [fetched] = await trial.live();
      await trial.untilUnchanged(() => trial.deploy(corefilePatch(fetched)));
    },
  },
  {
    id: 'from-release',
    what: `A release of ${LAST_WITHOUT_GUARD} is upgraded without flags or manual steps`,
    affects: ALL,
    under: HELM,
    act: async (trial, { declared }) => {
      await trial.install(releasedLibrary(LAST_WITHOUT_GUARD));
      trial.helm.flags = [];
      await trial.deploy(declared);
      deepStrictEqual(trial.helm.cures, []);
    },
  },
];
