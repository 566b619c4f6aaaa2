import { craneWithin } from './crane';
import { DEFAULT_SETTINGS, counted, isUnusable } from '../../check/engine';
import { KUSTOMIZED } from '../../check/engine/kustomize/not-built';
import type { StatedImages } from '../../facts/stated/stated-images';
import { findConfig } from '../../io/config-file';
import type { Json } from '../../model/values/json';
import { inputLine, readObjects } from '../files/read-objects';
import { secondsOf } from '../options/seconds';
import { fromFile } from '../options/settings-file';
import { withChildCleanup } from '../process/child-programs';
import { Exit, Terminal, report } from '../process/output';
import { UsageError } from '../process/usage-error';
import { assumedUserOf, differences } from '../registry/comparison';
import { type Crane, type ImageConfig, readAccounts, readConfig } from '../registry/questions';
import { type Answer, sectionOf } from '../registry/section';
import { wantedImages } from '../registry/wanted-images';

export interface ImagesArguments {
  readonly paths: readonly string[];
  readonly config?: string;
  readonly timeout: string;
}

/** The number of images that are asked for at the same time. */
const AT_ONCE = 4;

/** The result for one image. */
interface Outcome {
  readonly image: string;
  /** Absent if the image's user is known already, or if the image could not be read. */
  readonly answer?: Answer;
  readonly error?: string;
  readonly differences?: readonly string[];
}

/** Runs `images`, which prints the settings for the images without facts, and returns the exit code. */
export async function runImages(args: ImagesArguments, { out, err }: Pick<Terminal, 'out' | 'err'>): Promise<number> {
  const seconds = secondsOf('--timeout', args.timeout);
  const { config = findConfig(process.cwd()) } = args;
  const { images: stated } = config === undefined ? DEFAULT_SETTINGS : fromFile(config, false);
  const { images, problems } = wantedImages(await objectsIn(args.paths, err));
  const note = (line: string) => err(report('note', [line]));
  if (images.length + problems.length === 0) note('the input contains no StatefulSet, so there is no image to ask for');
  if (images.length > 0) note(`asking the registry for ${counted(images.length, 'image')}`);

  const outcomes = await withChildCleanup(() =>
    mapWithLimitedConcurrency(images, (image) => ask(craneWithin(seconds), image, stated, note)),
  );
  const answers = outcomes.flatMap(({ answer }) => answer ?? []);
  const withoutAnswer = outcomes.filter(({ answer }) => answer === undefined).map(({ image }) => image);
  const section = sectionOf(answers, withoutAnswer, stated);
  out(section.text);

  const errors = [...problems, ...outcomes.flatMap((outcome) => outcome.error ?? []), ...section.problems];
  const warnings = outcomes.flatMap((outcome) => outcome.differences ?? []);
  const agreeing = outcomes.filter((outcome) => !outcome.answer && outcome.differences?.length === 0);
  if (agreeing.length > 0) note(`found no difference from the facts for ${counted(agreeing.length, 'known image')}`);
  err(report('warning', warnings) + report('error', errors));
  return errors.length + warnings.length > 0 ? Exit.REFUSED : Exit.DONE;
}

async function objectsIn(paths: readonly string[], err: Terminal['err']): Promise<Json[]> {
  const { objects, findings } = await readObjects(paths);
  const unusable = findings.filter(isUnusable);
  if (unusable.length > 0) throw new UsageError(unusable.map(inputLine).join('\n'));
  const warnings = findings.filter(({ severity }) => severity !== 'info').map(inputLine);
  if (findings.some(({ ruleId }) => ruleId === KUSTOMIZED)) {
    warnings.push(
      'Kustomize may replace the images in these files; pass its output instead: kubectl kustomize DIRECTORY | cdk8s-stateful images -',
    );
  }
  err(report('warning', warnings));
  return objects;
}

async function ask(crane: Crane, image: string, stated: StatedImages, note: (line: string) => void): Promise<Outcome> {
  let config: ImageConfig;
  try {
    config = await readConfig(crane, image);
  } catch (error) {
    return { image, error: `${image}: ${reasonOf(error)}` };
  }
  const compared = { image, differences: differences(image, config, stated).map((each) => `${image}: ${each}`) };
  if (assumedUserOf(image, stated) !== undefined) return compared;
  if (typeof config.user === 'number') return { ...compared, answer: { image, config } };
  note(`${image}: downloading layers to read /etc/passwd`);
  try {
    return { ...compared, answer: { image, config, accounts: (await readAccounts(crane, config)) ?? 'missing' } };
  } catch (error) {
    const answer: Answer = { image, config, accounts: 'unread' };
    return { ...compared, answer, error: `${image}: /etc/passwd could not be read: ${reasonOf(error)}` };
  }
}

/** The message of an error that concerns one image. A missing crane concerns all of them, and ends the command. */
function reasonOf(error: unknown): string {
  if (error instanceof UsageError) throw error;
  return (error as Error).message;
}

/** Maps the images, a few at a time, and keeps their order. */
async function mapWithLimitedConcurrency<T>(
  images: readonly string[],
  work: (image: string) => Promise<T>,
): Promise<T[]> {
  const results: T[] = [];
  const queue = images.entries();
  const worker = async () => {
    for (const [i, image] of queue) results[i] = await work(image);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  return results;
}
