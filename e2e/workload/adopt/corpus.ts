import assert from 'assert/strict';
import { readFileSync, readdirSync } from 'fs';
import { basename, join } from 'path';
import { adopted, objectsIn, revisionsIn } from './adopted';
import { PatchCount } from './patch-count';
import { keepProgram } from './programs';
import { Adoption, AdoptionError, isStatefulSet } from '../../../src/adopt';
import { ApiError } from '../../harness/control-plane/api-error';
import type { ControlPlane } from '../../harness/control-plane/control-plane';
import { PLACES } from '../../harness/corpus/places';

const AT_ONCE = 12;

interface Tally {
  accepted: number;
  adopted: number;
  unpatched: number;
  readonly patches: PatchCount;
}

/** The published manifests, and the rendered charts if the corpus has them. The charts cannot be fetched. */
export function corpusFiles(): string[] {
  const folders = [PLACES.corpusPath('real')];
  if (PLACES.hasCorpusFolder('charts')) folders.push(PLACES.corpusPath('charts'));
  else console.log('the corpus has no folder "charts", so only the published manifests are adopted');
  const files = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  return files.filter((file) => file.endsWith('.yaml'));
}

/**
 * Adopts each public manifest, both as a file and as `kubectl get` prints it, and checks that the generated manifests
 * can replace the live objects without a new revision.
 */
export async function adoptCorpus(plane: ControlPlane, files: readonly string[]): Promise<void> {
  const queue = files.entries();
  const tally: Tally = { accepted: 0, adopted: 0, unpatched: 0, patches: new PatchCount() };
  const failures: string[] = [];
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (const [i, file] of queue) {
        await adoptFile(plane, file, `corpus-${i}`, tally).catch((error) =>
          failures.push(`${basename(file)}: ${error.message}`),
        );
      }
    }),
  );
  console.log(
    `${plane.gitVersion} accepts ${tally.accepted} sets; ${tally.adopted} are adopted without a new revision, ${tally.unpatched} of them without a patch`,
  );
  assert.deepEqual(failures, []);
  assert.ok(tally.adopted > 0 && tally.adopted >= 0.95 * tally.accepted, 'fewer than 95 % are adopted');
  tally.patches.report();
}

async function adoptFile(plane: ControlPlane, file: string, namespace: string, tally: Tally): Promise<void> {
  const { client } = plane;
  const objects = objectsIn(readFileSync(file, 'utf8'));
  // Revisions do not depend on pods, so none is created.
  const placed = (object: any) => ({
    ...object,
    metadata: { ...object.metadata, namespace },
    spec: isStatefulSet(object) ? { ...object.spec, replicas: 0 } : object.spec,
  });
  await client.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
  const dump: any[] = [];
  for (const object of objects.filter(({ apiVersion, kind }) =>
    ['apps/v1 StatefulSet', 'v1 Service', 'policy/v1 PodDisruptionBudget'].includes(`${apiVersion} ${kind}`),
  )) {
    try {
      const stored = await client.create(placed(object));
      dump.push(
        isStatefulSet(object) ? { ...stored, spec: { ...stored.spec, replicas: object.spec.replicas ?? 1 } } : stored,
      );
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  }
  const sets = dump.filter(isStatefulSet).length;
  if (sets === 0) return;
  tally.accepted += sets;
  const before = await revisionsIn(plane, namespace);
  assert.ok(before.length >= sets, 'the controller wrote no revision');

  const takeOver = async (adoption: Adoption, ending: string) => {
    keepProgram(basename(file, '.yaml') + ending, adoption.program);
    tally.patches.add(file, adoption);
    // Replace the object instead of applying it, because an apply could keep a field that the generated program has
    // lost.
    for (const set of adoption.manifests.filter(isStatefulSet)) await client.replace(placed(set));
    assert.deepEqual(await revisionsIn(plane, namespace), before);
  };
  await takeOver(adopted(dump), '.dump.ts');
  try {
    const adoption = adopted(objects);
    await takeOver(adoption, '.ts');
    tally.adopted += sets;
    tally.unpatched += adoption.sets.filter(({ patches }) => patches.length === 0).length;
  } catch (error) {
    if (!(error instanceof AdoptionError)) throw error;
    console.log(`${basename(file)} is refused: ${error.reasons[0]}`);
  }
}
