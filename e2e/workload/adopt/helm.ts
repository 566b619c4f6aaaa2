import assert from 'assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { adopted, objectsIn, revisionsIn } from './adopted';
import { RELEASE } from './release';
import { helmBinary } from '../../harness/build/renderers';
import type { ControlPlane } from '../../harness/control-plane/control-plane';
import { waitFor } from '../../harness/process/wait';
import { Shell } from '../../linter/procedures/shell';

/** Runs the commands of the guide on a release of real Helm, and then the uninstall that the guide warns of. */
export async function leaveHelm(plane: ControlPlane): Promise<void> {
  const [, section] = readFileSync('docs/guides/adopting.md', 'utf8').split('\n## Adopt a Helm release\n');
  const [dump, leave, goBack] = [...section.matchAll(/^ *```sh\n([^]*?)^ *```$/gm)].map(([, commands]) => commands);
  const folder = plane.folder.file('helm');
  const shell = new Shell(plane, folder);
  const run = (commands: string) =>
    shell.succeed(`set -eo pipefail; PATH="${dirname(helmBinary())}:$PATH"\n${commands}`);
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  const uids = () =>
    Promise.all(
      ['pods/db-0', 'persistentvolumeclaims/data-db-0', 'secrets/db', 'services/db'].map(
        async (name) => (await plane.client.get(`/api/v1/namespaces/prod/${name}`)).metadata.uid,
      ),
    );

  write('chart/Chart.yaml', 'apiVersion: v2\nname: db\nversion: 1.0.0\n');
  write('chart/templates/all.yaml', RELEASE);
  await run('helm install db ./chart -n prod --create-namespace');
  const before = [
    await waitFor('the first pod', 120, () => uids().catch(() => undefined), 500),
    await revisionsIn(plane, 'prod'),
  ];

  await run(dump);
  const { manifests } = adopted(objectsIn(readFileSync(join(folder, 'running.yaml'), 'utf8')));
  write('dist/app.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: manifests }));
  await run(leave);
  await assert.rejects(run('helm uninstall db -n prod'), /not found/);
  assert.deepEqual([await uids(), await revisionsIn(plane, 'prod')], before);

  await run(`${goBack}helm uninstall db -n prod`);
  assert.deepEqual((await plane.client.get('/apis/apps/v1/namespaces/prod/statefulsets')).items, []);
  console.log(
    'Helm forgets the release while pod, claim, Secret and revision stay; with its records back, helm uninstall deletes the set',
  );
}
