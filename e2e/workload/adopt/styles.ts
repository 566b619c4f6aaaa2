import assert from 'assert/strict';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { adopted, objectsIn, revisionsIn } from './adopted';
import { keepProgram } from './programs';
import type { ControlPlane } from '../../harness/control-plane/control-plane';
import { Shell } from '../../linter/procedures/shell';

const NAMESPACE = 'styles';

/**
 * Applies our sample StatefulSets with kubectl, adopts the live objects, and applies the result. The API server must
 * store the same objects as before.
 */
export async function adoptStyles(plane: ControlPlane): Promise<void> {
  const folder = plane.folder.file(NAMESPACE);
  const shell = new Shell(plane, folder);
  const apply = (items: readonly any[]) => {
    writeFileSync(join(folder, 'objects.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    return shell.succeed('kubectl apply -f objects.json');
  };
  const dump = async () => {
    await shell.succeed('kubectl get -f objects.json -o yaml > running.yaml');
    return objectsIn(readFileSync(join(folder, 'running.yaml'), 'utf8'));
  };
  const specs = (objects: readonly any[]) =>
    Object.fromEntries(objects.map(({ kind, metadata, spec }) => [`${kind} ${metadata.name}`, spec]));

  const declared = objectsIn(readFileSync(join(__dirname, 'styles.yaml'), 'utf8')).map((object) => ({
    ...object,
    metadata: { ...object.metadata, namespace: NAMESPACE },
  }));
  await shell.succeed(`kubectl create namespace ${NAMESPACE}`);
  await apply(declared);
  await shell.succeed(`kubectl scale statefulset scaled -n ${NAMESPACE} --replicas 4`);
  const revisions = await revisionsIn(plane, NAMESPACE);
  const running = await dump();

  const { program, manifests } = adopted(running);
  keepProgram('styles.dump.ts', program);
  assert.deepEqual(specs(manifests), specs(adopted(declared).manifests), 'the dump gives other objects than the file');
  await apply(manifests);
  assert.deepEqual(specs(await dump()), specs(running));
  assert.deepEqual(await revisionsIn(plane, NAMESPACE), revisions);
  console.log(
    `${running.length} objects in other styles: dump and file render the same, and after the apply the server stores the same specs`,
  );
}
