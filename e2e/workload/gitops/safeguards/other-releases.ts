// A StatefulSet that another Helm release owns. These cases use `--take-ownership`, as Flux does by default.
import { deepStrictEqual, match, strictEqual } from 'assert';
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Yaml } from 'cdk8s';
import type { Mishap } from './mishaps';
import { DELETES_CLAIMS } from './safeguards';
import type { Trial } from './trial';
import { releasedLibrary } from '../../../package/release/released-sources';

const LAST_WITHOUT_OWNER_CHECK = '0.13.0';
const COMMANDS = /Then run '(kubectl .*?)' and '(kubectl .*?)'/;

async function liveSet({ setting, name }: Trial): Promise<{ uid: string; owner: string }> {
  const { metadata } = await setting.plane.client.get(`/apis/apps/v1/namespaces/${name}/statefulsets/db`);
  const owner = ['namespace', 'name'].map((part) => metadata.annotations[`meta.helm.sh/release-${part}`]).join('/');
  return { uid: metadata.uid, owner };
}

/** Installs the chart of the running release a second time, and uninstalls that release again. */
async function previewAs(trial: Trial, namespace: string, release: string): Promise<void> {
  const { shell, flags } = trial.helm;
  const before = await liveSet(trial);
  const install = await shell.run(`helm -n ${namespace} install ${release} dist --create-namespace ${flags.join(' ')}`);
  await shell.run(`helm -n ${namespace} uninstall ${release}`);
  deepStrictEqual(await liveSet(trial), before);
  match(install.stderr, new RegExp(`StatefulSet ${trial.name}/db belongs to the Helm release ${trial.name}/shop,`));
}

/** Installs the same objects from a chart with another name and without a guard. */
async function installOtherChart(trial: Trial, namespace: string): Promise<void> {
  const chart = join(trial.helm.shell.folder, 'other');
  mkdirSync(join(chart, 'templates'), { recursive: true });
  writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: other\nversion: 1.0.0\n');
  writeFileSync(join(chart, 'templates', 'all.yaml'), Yaml.stringify(...trial.objectsOf(DELETES_CLAIMS)));
  await trial.helm.shell.succeed(`helm -n ${namespace} install old other --create-namespace`);
}

export const OTHER_RELEASES: ReadonlyArray<Omit<Mishap, 'under'>> = [
  {
    id: 'second-release',
    what: 'A second release of the chart, with another name or namespace, cannot take the StatefulSet and delete it',
    affects: ['restored'],
    act: async (trial) => {
      await trial.deploy(DELETES_CLAIMS);
      await trial.remember();
      await previewAs(trial, trial.name, 'preview');
      await previewAs(trial, `${trial.name}-preview`, 'shop');
      await trial.deploy(DELETES_CLAIMS);
    },
  },
  {
    id: 'moved',
    what: 'The commands of the guard move a StatefulSet from the release of another chart, which can no longer delete it',
    affects: ['restored'],
    act: async (trial) => {
      const { helm, name } = trial;
      await installOtherChart(trial, `${name}-old`);
      await trial.remember();
      const { uid } = await liveSet(trial);
      const refusal = (await helm.attempt(trial.program(DELETES_CLAIMS))) ?? 'the install has succeeded';
      match(refusal, COMMANDS);
      for (const command of COMMANDS.exec(refusal)!.slice(1)) await helm.shell.succeed(command);
      await trial.deploy(DELETES_CLAIMS);
      match((await helm.shell.run(`helm -n ${name}-old uninstall old`)).stderr, /not found/);
      helm.flags = [];
      await trial.deploy(DELETES_CLAIMS);
      deepStrictEqual(await liveSet(trial), { uid, owner: `${name}/shop` });
    },
  },
  {
    id: 'same-release',
    what: `A release of ${LAST_WITHOUT_OWNER_CHECK} keeps its StatefulSet in an upgrade without flags or manual steps`,
    affects: ['restored'],
    act: async (trial) => {
      await trial.deploy(DELETES_CLAIMS, releasedLibrary(LAST_WITHOUT_OWNER_CHECK));
      await trial.remember();
      const { uid } = await liveSet(trial);
      trial.helm.flags = [];
      await trial.deploy(DELETES_CLAIMS);
      deepStrictEqual(trial.helm.cures, []);
      strictEqual((await liveSet(trial)).uid, uid);
    },
  },
];
