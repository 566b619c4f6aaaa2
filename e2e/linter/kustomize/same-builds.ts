// Compares the build of our copy with that of the original files.
import { isDeepStrictEqual } from 'util';
import { Texts } from '../../../src/check/engine';
import { load } from '../../../src/check/engine/input/load';
import type { Kustomization } from '../../../src/check/engine/kustomize/kustomization';
import { reasonNotToBuild } from '../../../src/check/engine/kustomize/not-built';
import { inputs } from '../../../src/cli/files/inputs';
import { read } from '../../../src/cli/files/read-input';
import { Builder } from '../../../src/cli/kustomize/builder';
import { runBuild } from '../../../src/cli/kustomize/program';
import type { Json } from '../../../src/model/values/json';
import { kustomizeBinary } from '../../harness/build/renderers';

export type Likeness = 'the same' | 'the same without load restrictions' | 'both fail' | 'not run' | 'different';

const LIMITS = { seconds: 600, bytes: Infinity, allowsExternal: false };
const RESTRICTIONS: ReadonlyArray<readonly [Likeness, option: string]> = [
  ['the same', 'LoadRestrictionsRootOnly'],
  ['the same without load restrictions', 'LoadRestrictionsNone'],
];
/** We take these off each build, because they name the files of the copy. */
const ABOUT_FILES = ['config.kubernetes.io/origin', 'alpha.config.kubernetes.io/transformations'];

/** The result for each kustomization that is built for these absolute paths, by its directory. */
export async function compareWithOriginals(paths: readonly string[]): Promise<Map<string, Likeness>> {
  const texts = new Texts();
  await read([{ inputs: inputs(paths), into: texts }]);
  const builder = new Builder({ buildTimeout: String(LIMITS.seconds) });
  const tree = builder.diskTree(paths);
  const builds = texts.builds(tree);
  const { tops } = builds.kustomizations;
  const outcomes = await builder.build(tops.map((top) => ({ top, tree })));
  const results = new Map<string, Likeness>();
  for (const [i, top] of tops.entries()) {
    const outcome = outcomes[i];
    const isBuilt = outcome !== 'skipped' && 'text' in outcome;
    const ours = isBuilt ? builds.groupOf(top, outcome).objects.map(({ object }) => object) : undefined;
    // Only what our own search for addresses has let through is given to Kustomize.
    const isSafe = top.value.kind !== 'Component' && reasonNotToBuild(top, false) === undefined;
    results.set(top.folder, isSafe ? await likenessOf(top, ours) : 'not run');
  }
  return results;
}

async function likenessOf({ path }: Kustomization, ours: readonly Json[] | undefined): Promise<Likeness> {
  for (const [likeness, option] of RESTRICTIONS) {
    const run = await runBuild({ file: kustomizeBinary(), args: ['build', '--load-restrictor', option] }, path, LIMITS);
    if (run.end !== 'done') continue;
    const original = load({ file: path, text: run.output }).objects.map(({ object }) => object);
    return isDeepStrictEqual(ours?.map(comparable), original.map(comparable)) ? likeness : 'different';
  }
  return ours === undefined ? 'both fail' : 'different';
}

function comparable(object: Json): Json {
  const annotations = Object.entries(object.metadata?.annotations ?? {}).filter(([key]) => !ABOUT_FILES.includes(key));
  return { ...object, metadata: { ...object.metadata, annotations } };
}
