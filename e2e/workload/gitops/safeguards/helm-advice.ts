// Follows what the manual says about Helm, beyond the table of mishaps.
import { deepStrictEqual, match } from 'assert';
import { Chart, Size } from 'cdk8s';
import type { Mishap } from './mishaps';
import { OTHER_RELEASES } from './other-releases';
import { BACKUPS, DELETES_CLAIMS, Declare, NOTHING, corefilePatch, postgres } from './safeguards';
import type { Trial } from './trial';
import type { Postgres } from '../../../../src';
import { WAITING_CLASS } from '../apps';
import { giveUpCommands } from '../dns-owners/give-up';

const PAGE = '../reference/helm.md';

async function growAsInGuide(trial: Trial): Promise<void> {
  trial.helm.synth(trial.program(trial.safeguard.declared));
  match((await trial.helm.helm('upgrade shop dist --dry-run=server')) ?? '', /a rollback could delete it/);
  await trial.helm.runPage('growing-a-volume.md', 'helm-growth');
  const sizes = (await trial.live()).map(({ spec }) => spec.resources.requests.storage);
  deepStrictEqual(sizes, ['8Gi', '8Gi']);
}

async function applyWithKubectl(trial: Trial): Promise<void> {
  trial.helm.synth(trial.program(DELETES_CLAIMS));
  await trial.helm.shell.succeed('kubectl apply -f dist/templates');
  await trial.remember();
}

const CASES: ReadonlyArray<Omit<Mishap, 'under'>> = [
  {
    id: 'guide',
    what: 'The commands of the guide grow the PVCs, also after a lost disk, and a rollback keeps them',
    affects: ['grown'],
    act: async (trial, { removed }) => {
      await trial.deploy(removed);
      await trial.remember();
      await growAsInGuide(trial);
      await trial.replaceObject();
      await growAsInGuide(trial);
      await trial.pipeline.rollBack();
    },
  },
  {
    id: 'leaving',
    what: 'It is replaced, annotated as in the manual, and removed',
    affects: ['restored', 'corefile'],
    act: async (trial, { id, removed }) => {
      await trial.install();
      await trial.replaceObject();
      if (id === 'corefile') await trial.helm.shell.succeed(giveUpCommands('Helm', 'configmap/coredns'));
      else await trial.helm.runPage(PAGE, 'keep-claim');
      await trial.deploy(removed);
    },
  },
  {
    id: 'no-namespace',
    what: 'Without a namespace in the chart, the guard looks in that of the release',
    affects: ['grown'],
    act: async (trial, { declared, removed }) => {
      const unplaced =
        (declare: Declare): Declare =>
        (chart, library) => {
          const server = declare(new Chart(chart.node.root, 'unplaced'), library) as Postgres;
          server.workload.acknowledge('namespace-explicit', 'the test is about a chart without a namespace');
        };
      await trial.deploy(unplaced(removed));
      await trial.remember();
      await trial.deploy(unplaced(declared));
      deepStrictEqual(trial.helm.cures, [
        `kubectl -n ${trial.name} annotate --overwrite pvc data-db-0 data-db-1 helm.sh/resource-policy=keep`,
      ]);
    },
  },
  {
    id: 'smaller',
    what: 'A rollback to a lower growTo fails, and another upgrade works',
    affects: ['grown'],
    act: async (trial) => {
      const larger: Declare = (chart, library) => postgres(chart, library, { growTo: Size.gibibytes(9) });
      await trial.install();
      await trial.deploy(larger);
      await trial.whenExpanded();
      match((await trial.helm.helm('rollback shop')) ?? '', /can not be less than/);
      await trial.deploy(larger);
    },
  },
  {
    id: 'wrong-class',
    what: 'With a wrong StorageClass, it blocks the corrected release until it is deleted',
    affects: ['backup'],
    act: async (trial, { removed }) => {
      await trial.deploy(removed);
      const backup = { ...BACKUPS, storageClassName: 'mistyped' };
      await trial.fail((chart, library) => postgres(chart, library, { backup }), 'at the end');
      await trial.pipeline.rollBack();
      const corrected: Declare = (chart, library) =>
        postgres(chart, library, { backup: { ...BACKUPS, storageClassName: WAITING_CLASS } });
      match((await trial.pipeline.attempt(trial.program(corrected))) ?? '', /spec is immutable/);
      await trial.pipeline.rollBack();
      await trial.helm.shell.succeed(`kubectl -n ${trial.name} delete pvc db-backup`);
      await trial.deploy(corrected);
      await trial.remember();
    },
  },
  {
    id: 'outside-helm',
    what: 'If kubectl has applied the patch, it does not enter the release',
    affects: ['corefile'],
    act: async (trial, { declared }) => {
      const patch = trial.objectsOf(declared).filter(({ metadata }) => metadata.name === 'coredns');
      await trial.setting.plane.apply(patch, { fieldManager: 'cluster-dns', force: true });
      await trial.remember();
      trial.helm.flags = [];
      await trial.deploy(corefilePatch((await trial.live())[0], {}));
    },
  },
  {
    id: 'adoption',
    what: 'A StatefulSet that is adopted as in the manual survives a rollback',
    affects: ['restored'],
    act: async (trial) => {
      await trial.deploy(NOTHING);
      await applyWithKubectl(trial);
      await trial.helm.runPage(PAGE, 'keep-adopted');
      await trial.fail(DELETES_CLAIMS, 'at the start');
      deepStrictEqual(await trial.pipeline.attempt(trial.program(DELETES_CLAIMS)), undefined);
      await trial.untilUnchanged(() => trial.pipeline.rollBack());
    },
  },
  {
    id: 'undone-adoption',
    what: 'An adopted StatefulSet is deleted despite its live annotation when a failed install is undone',
    affects: ['restored'],
    exception: 'reference/helm.md#adopt-objects-into-a-release',
    act: async (trial) => {
      await applyWithKubectl(trial);
      await trial.helm.runPage(PAGE, 'keep-adopted');
      trial.helm.flags.push(trial.helm.automaticRollback);
      await trial.fail(DELETES_CLAIMS, 'at the start');
    },
  },
];

export const HELM_ADVICE: readonly Mishap[] = [...CASES, ...OTHER_RELEASES].map((each) => ({
  ...each,
  under: ['helm'],
}));
