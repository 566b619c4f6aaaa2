import { type Concern, listed } from './concern';
import { harmless } from './harmless';
import type { ContainerSide, SetUpdate } from './set-update';
import { CREDENTIAL_RISK, delayOf, isLogSetting } from './variables';
import type { MountedFile } from '../../rules/objects/container-inputs';
import { isScript } from '../../rules/objects/container-scripts';
import { push } from '../../rules/objects/selector-index';
import { configEntries } from '../../rules/values/config-entries';
import { isSecretName } from '../../secrets';
import { dataMounts, mountOf } from '../data/volumes';
import { isSame } from '../differences';

/** Reviews the files that a container gets from ConfigMaps and Secrets, by their paths. It names keys, and never their values. */
export function reviewFiles(old: ContainerSide, next: ContainerSide, update: SetUpdate): Concern[] {
  const [before, after] = [old, next].map(
    ({ config }) => new Map(config.mountedFiles.map((file) => [file.name, file])),
  );
  // The files of a mount that is added or removed as a whole are not listed one by one.
  const isOnKeptMount = (path: string): boolean => mountOf(old.config, path)?.at === mountOf(next.config, path)?.at;
  return [...new Set([...after.keys(), ...before.keys()])]
    .filter((path) => (before.has(path) && after.has(path)) || isOnKeptMount(path))
    .flatMap((path) => reviewFile(before.get(path), after.get(path), next))
    .map((concern) => ({ ...concern, message: concern.message + delayOf(update) }));
}

function reviewFile(from: MountedFile | undefined, to: MountedFile | undefined, container: ContainerSide): Concern[] {
  const file = (to ?? from)!;
  const key = String(file.path.at(-1));
  const field = `${file.object.kind} ${file.object.metadata?.name}, key ${key}`;
  if (from?.content === to?.content) return harmless('sameResult');
  const what = from === undefined ? 'is added' : to === undefined ? 'is removed' : 'changes';

  // In a password, nothing is a comment, and no part of it may be printed as the name of a setting.
  if (from?.secret || to?.secret || isSecretName(key)) {
    const risk =
      from === undefined ? 'the program may begin to use it as a password, a key or a setting' : CREDENTIAL_RISK;
    return [{ topic: 'credentials', field, message: `${what}; ${risk}` }];
  }
  if (from && to && isSame(significantLines(from), significantLines(to))) return harmless('sameResult');
  if (isScript(file)) {
    const access = dataMounts(container.config).length > 0 ? ' with write access to the data' : '';
    return [{ topic: 'command', field, message: `${what}; other commands run${access}` }];
  }

  const settings = from && to ? changedSettings(from, to) : [];
  if (settings.length > 0 && hasOnlyLogChanges(from!, to!)) return harmless('diagnostics');
  const where = settings.length === 0 ? '' : ` in ${listed(settings)}`;
  const risk = 'the program may refuse the file, or treat its data or its clients differently';
  return [{ topic: 'settings', field, message: `${what}${where}; ${risk}` }];
}

function significantLines({ value }: MountedFile): string[] {
  return value
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '');
}

/** This reads lines, because the reader of settings skips what it does not understand. */
function hasOnlyLogChanges(from: MountedFile, to: MountedFile): boolean {
  const isLogLine = (line: string): boolean => isLogSetting(/^\s*"?([\w.-]+)"?[\s:=]+"?\w+"?,?$/.exec(line)?.[1] ?? '');
  const [old, next] = [from, to].map((file) => significantLines(file).filter((line) => !isLogLine(line)));
  return isSame(old, next);
}

/** Many StatefulSets may share one ConfigMap, so each of its files is parsed once. */
const parsedFiles = new WeakMap<object, Map<unknown, ReadonlyMap<string, string[]>>>();

function changedSettings(from: MountedFile, to: MountedFile): string[] {
  const [old, next] = [settingsOf(from), settingsOf(to)];
  return [...new Set([...next.keys(), ...old.keys()])].filter((key) => !isSame(old.get(key), next.get(key)));
}

function settingsOf({ object, path, value }: MountedFile): ReadonlyMap<string, string[]> {
  const files = parsedFiles.get(object) ?? new Map<unknown, ReadonlyMap<string, string[]>>();
  parsedFiles.set(object, files);
  if (!files.has(path.at(-1))) {
    const settings = new Map<string, string[]>();
    for (const entry of configEntries(value)) {
      // A word that stands alone on its line may be a value.
      if (entry.value !== '') push(settings, entry.key, entry.value);
    }
    files.set(path.at(-1), settings);
  }
  return files.get(path.at(-1))!;
}
