import type { ComparedContainer } from './compared-container';
import { foldersAbove } from '../../check/engine/kustomize/file-tree';
import { BESIDE_DATA } from '../../facts/helpers';
import type { Value } from '../../model/objects/containers/container-inputs';
import { isScript } from '../../model/objects/containers/container-scripts';
import { normalPath } from '../../model/objects/storage/mounts';
import { baseName } from '../../model/values/command-line';
import { scalar } from '../manifests/configuration';

/** Names of settings that say where unknown software keeps its data. */
export const DATA_SETTING = /data|stor(e|age)|db|wal\b|journal/i;
/** A name, followed by a path or by several with commas between them. */
const NAMED_PATH = /(?<![\w.-])([\w.-]+)["']?[ \t:=]+["']?(\/[\w./@-]+(?:,\/[\w./@-]+)*)/g;
/** A reference to a variable, as Kubernetes or a shell writes it. */
const REFERENCE = /^\$(?:\w+|\(\w+\)|\{\w+(?:[#%][^\s}]*)?\})/;
/** An option that names the program's one directory, as SeaweedFS's `-dir` and `-mdir` do. */
export const PLAIN_DIRECTORY = /^--?m?dir(ectory)?$/;
/** The words of a name that show that its directory has no data. */
const OTHER_CONTENT =
  /\b(log(s|ging)?|te?mp|scratch|cache|conf(ig(uration)?)?|certs?|tls|ssl|plugins?|backups?|sock(ets?)?|pid|lock|pprof|profile|heap ?dump|route|context|check)(dir(ectory)?|path|file|folder)?\b/;
/** These logs are data. */
const LOG_OF_CHANGES = /\b(raft|wal|commit|redo|bin|txn?|transaction) ?logs?/;
/** Programs of a script whose options are no settings of the server. */
const FILE_TOOL =
  /^(\[\[?|test|cd|ls|du|df|stat|find|mkdir|rm|rmdir|chown|chgrp|chmod|cp|mv|ln|install|rsync|tar|mountpoint|echo|printf)$/;
const FILE_URL = /(?<![\w.-])([\w.-]+)["']?[ \t:=]+["']?(?:jdbc:\w+:)?(?:file|sqlite3?):\/*(\/[\w./@-]+)/g;
const OPTION_OR_SHELL = /^-[^=]*$|\b(ba|da|a)?sh$/;
const BARE_PATH = /^(?:\/[\w.@-]+)*\/[\w@-]+\/?$/;

export interface NamedPath extends Value {
  /** The reference that names a subdirectory of `value`, if the path goes on with one. */
  readonly subdirectory?: string;
}

/** Wraps a value that comes from no single setting, so that a hazard about it points to the container. */
export function ofContainer({ set, holder: { path } }: ComparedContainer, value: string): Value {
  return { name: '', value, object: set.object, path, origin: path };
}

/** The variables, options and keys whose value is a path. A name may have several. */
export function namedPaths(container: ComparedContainer): NamedPath[] {
  const { workingDir } = container.holder.container;
  const sources: Value[] = [
    ...container.mountedFiles,
    ...[...container.variables.values()].map((variable) => ({
      ...variable,
      value: `${variable.name}=${variable.value}`,
    })),
    ofContainer(container, `workingDir=${scalar(workingDir)}\n${container.commandLine}`),
  ];
  return sources
    .filter(({ value }) => value.includes('/'))
    .flatMap((source) => [...source.value.matchAll(NAMED_PATH)].flatMap((match) => pathsIn(source, match)))
    .filter(({ value }) => !value.startsWith('//'));
}

/** The paths in the URLs of files, and those that the last command gets without an option, as in `serve /data`. */
export function barePaths(container: ComparedContainer): Value[] {
  const urls = [...container.text.matchAll(FILE_URL)].filter(([, name]) => !namesOtherContent(name));
  const [program = '', ...args] = container.commands.at(-1)?.words.map(({ word }) => word) ?? [];
  const positional = args.filter((word, i) => BARE_PATH.test(word) && !OPTION_OR_SHELL.test(args[i - 1] ?? program));
  const paths = [...urls.map(([, , path]) => path), ...(FILE_TOOL.test(baseName(program)) ? [] : positional)];
  return paths.filter((path) => !namesOtherContent(path)).map((path) => ofContainer(container, path));
}

/** Whether a container may still use a path: through a variable, its working directory, or a directory above it. */
export function mayStillUse({ text, holder }: ComparedContainer, { name, value }: Value): boolean {
  const above = [value, ...foldersAbove(`${normalPath(value)}/`)].filter((folder) => folder.startsWith('/'));
  const isNamed = new RegExp(`(?<![\\w.-])(${above.map(RegExp.escape).join('|')})/?(?![\\w./-])`).test(text);
  const readsVariable = name !== '' && new RegExp(`${RegExp.escape(name)}["']?[ \\t:=]+\\S*\\$`).test(text);
  const { workingDir } = holder.container;
  return isNamed || readsVariable || (Boolean(workingDir) && ['/', ...above].includes(normalPath(scalar(workingDir))));
}

function pathsIn(source: Value, { 0: whole, 1: name, 2: paths, index }: RegExpExecArray): NamedPath[] {
  const reference = paths.endsWith('/') ? REFERENCE.exec(source.value.slice(index + whole.length))?.[0] : undefined;
  const values = paths.split(',');
  return values.map((value, i) => ({
    ...source,
    name,
    value,
    subdirectory: i === values.length - 1 ? reference : undefined,
  }));
}

/** Many programs take an option with one dash or with two. */
export function isSameSetting(one: Value, other: Value): boolean {
  return one.name.replace(/^--/, '-') === other.name.replace(/^--/, '-');
}

/**
 * Whether a path of unknown software is its data: by its name, or because it is exactly where the data is known to be.
 *
 * @param dataDirectories the mount path of a PVC, and the stated data directories
 */
export function namesData(container: ComparedContainer, path: Value, dataDirectories: readonly string[]): boolean {
  const { name, value } = path;
  if (DATA_SETTING.test(name) && !BESIDE_DATA.test(name)) return true;
  const isWhereDataIs =
    dataDirectories.includes(normalPath(value)) ||
    (dataDirectories.length > 0 && PLAIN_DIRECTORY.test(name) && !BESIDE_DATA.test(value));
  return isWhereDataIs && !namesOtherContent(name) && isSetting(container, path);
}

function namesOtherContent(name: string): boolean {
  const words = name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[^a-z]+/gi, ' ')
    .toLowerCase();
  return OTHER_CONTENT.test(words) && !LOG_OF_CHANGES.test(words);
}

/** Any word of a script may stand before a path, as in `cd /data` or `mkdir -p /data`. */
function isSetting(container: ComparedContainer, { name, value }: Value): boolean {
  const isOption = container.commands.some(
    ({ words }) =>
      !FILE_TOOL.test(baseName(words[0]?.word ?? '')) &&
      words.some(({ word }) => word.includes(`${name}=`) || (name.startsWith('-') && word.split(' ').includes(name))) &&
      words.some(({ word }) => word.includes(value)),
  );
  const isKey = container.mountedFiles.some((file) => !isScript(file) && file.value.includes(name));
  return isOption || isKey || container.variables.has(name);
}
