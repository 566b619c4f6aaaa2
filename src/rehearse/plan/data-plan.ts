// Decides where the user's commands write and read their words.
import type { ExpectedSet } from './expected-set';
import { copiedSet } from './real-data';
import type { Refusal } from './refusal';
import type { Version } from './version';
import { helpersOf } from '../../model/objects/network/helper-connections';
import type { Json } from '../../model/values/json';
import { WORD_VARIABLE } from '../checks/words';
import { enumerated, titleOf } from '../names';

export interface DataOptions {
  readonly write?: string;
  readonly read?: string;
  readonly statefulSet?: string;
  readonly container?: string;
  /** The image of an ephemeral container for the commands. */
  readonly image?: string;
  /** Whether words are also written during the steps, and a pod loses its disk. */
  readonly hard?: boolean;
  readonly allowLostWrites?: boolean;
}

/** A StatefulSet whose pods must print the words. */
export interface DataHolder {
  readonly set: ExpectedSet;
  /** The manifest of the server's container. */
  readonly container: Json;
}

export interface DataPlan extends Pick<DataOptions, 'image' | 'hard' | 'allowLostWrites'> {
  readonly write: string;
  readonly read: string;
  /** For each version. After an update, a server and its copy may both hold the words. */
  readonly holders: ReadonlyArray<readonly DataHolder[]>;
}

/** The annotation that tells kubectl which container of a pod is the main one. */
const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

export function planData(versions: readonly Version[], options: DataOptions): { data?: DataPlan; refusals: Refusal[] } {
  const { write, read, image, hard, allowLostWrites } = options;
  const refusals = optionRefusals(options);
  const [first, next] = versions;
  if (!write || !read || running(first).length === 0) return { refusals };

  const chosen = running(first).filter((set) => isNamed(set, options.statefulSet));
  if (chosen.length !== 1) return { refusals: [...refusals, unclearSet(first, options.statefulSet, chosen)] };
  const sets = next ? [chosen, successorsOf(chosen[0], next)] : [chosen];
  if (sets[1]?.length === 0) refusals.push(noSuccessor(chosen[0]));

  const holders = sets.map((ofVersion) => ofVersion.map((set) => ({ set, container: containerOf(set, options) })));
  const withoutContainer = holders.flat().filter(({ container }) => container === undefined);
  refusals.push(...withoutContainer.map(({ set }) => unknownContainer(set, options.container)));
  return { data: { write, read, image, hard, allowLostWrites, holders }, refusals };
}

function optionRefusals({ write, read, statefulSet, container, image, hard, allowLostWrites }: DataOptions): Refusal[] {
  const refusals: Refusal[] = [];
  const hasDataOption = [write, read, statefulSet, container, image, hard].some((value) => value !== undefined);
  for (const [where, command] of Object.entries({ '--write': write, '--read': read })) {
    if (!hasDataOption || command) continue;
    const fix = 'pass a command that stores a word with --write, and one that prints the stored words with --read';
    refusals.push({
      where,
      message: hard ? '--hard needs this command' : 'data cannot be checked without this command',
      fix,
    });
  }
  if (allowLostWrites && !hard) {
    refusals.push({
      where: '--allow-lost-writes',
      message: 'no word is written during a step without --hard',
      fix: 'pass --hard too, or leave out this option',
    });
  }
  if (write && !write.split(/\W/).includes(WORD_VARIABLE)) {
    refusals.push({
      where: '--write',
      message: `the command does not use $${WORD_VARIABLE}, which holds the word to store`,
      fix: `write $${WORD_VARIABLE} in it, if only as the argument of a script, and put the command in single quotes so that your shell leaves it as it is`,
    });
  }
  return refusals;
}

function running({ sets }: Version): ExpectedSet[] {
  return sets.filter(({ pods }) => pods.length > 0);
}

function isNamed({ namespace, name }: ExpectedSet, wanted: string | undefined): boolean {
  return wanted === undefined || wanted === name || wanted === `${namespace}/${name}`;
}

/** The same StatefulSet, and the servers that copy it. Otherwise the only one, which is then taken to be renamed. */
function successorsOf(old: ExpectedSet, next: Version): ExpectedSet[] {
  const sets = running(next);
  const same = sets.find((set) => titleOf(set) === titleOf(old));
  if (same === undefined) return sets.length === 1 ? sets : [];
  const copies = helpersOf(next.applied).filter((helper) => copiedSet(helper) === same.view);
  return [same, ...sets.filter(({ view }) => copies.some(({ server }) => server === view))];
}

function containerOf({ view }: ExpectedSet, options: DataOptions): Json | undefined {
  const candidates = view.containers.filter(({ init, sidecar }) => !init || sidecar).map(({ container }) => container);
  const named = (wanted: unknown) => candidates.find(({ name }) => name === wanted);
  if (options.container !== undefined) return named(options.container);
  return named(view.spec.template?.metadata?.annotations?.[DEFAULT_CONTAINER]) ?? candidates[0];
}

function unclearSet(version: Version, wanted: string | undefined, matches: readonly ExpectedSet[]): Refusal {
  const sets = running(version);
  const hasUniqueNames = new Set(sets.map(({ name }) => name)).size === sets.length;
  const names = sets.map(({ namespace, name }) => (hasUniqueNames ? name : `${namespace}/${name}`));
  return {
    where: '--stateful-set',
    message:
      matches.length === 0
        ? `no StatefulSet with pods is called ${wanted}`
        : 'the commands of --write and --read could be meant for several StatefulSets',
    fix: `pass one of the names ${enumerated(names)}`,
  };
}

function noSuccessor(set: ExpectedSet): Refusal {
  return {
    where: titleOf(set),
    message: 'it has no pods in the second input, so its words cannot be read after the update',
    fix: 'keep it in the second input, or choose another with --stateful-set',
  };
}

function unknownContainer(set: ExpectedSet, wanted = ''): Refusal {
  const names = set.view.containers.filter(({ init }) => !init).map(({ container }) => container.name);
  return {
    where: titleOf(set),
    message: `it has no container ${wanted}`.trim(),
    fix: names.length > 0 ? `pass --container with one of the names ${enumerated(names)}` : 'add one',
  };
}
