import { type Build } from '../../../facts';
import { parseImage } from '../../../facts/image';
import type { SoftwareFacts } from '../../../facts/software';
import type { FileSetting, Setting, Startup } from '../../../facts/startup';
import { oncePerList } from '../../values/collections';
import { type ConfigEntry, configEntries } from '../../values/config-entries';
import { isOption, optionsOf } from '../containers/command-options';
import { configFilesAt } from '../containers/config-files';
import { type ContainerCommand, type CommandWord, environmentOf, scriptOf } from '../containers/container-commands';
import { ContainerConfig } from '../containers/container-config';
import {
  type ContainerInput,
  type Value,
  commandLine,
  hasUnknownVariables,
  placeOf,
  variablesOf,
} from '../containers/container-inputs';
import type { Start } from '../containers/server-start';
import type { ContainerView, SetView } from '../set-view';
import { isWithin } from '../storage/mounts';

const CONFIG_FILE = /\.(conf|cnf|cfg|ya?ml|json|hcl|xml|properties|toml|ini)$/;
const CONFIG_OPTION =
  /^(-f|--?(config([-_.](file|dir))?|defaults(-extra)?-file)|\w+_(CONFIG_(FILE|PATH|DIR)|PATH_CONF|CONF(_DIR)?))$/;

const keysOf = oncePerList((entries: readonly ConfigEntry[]) => [...new Set(entries.map(({ key }) => key))]);

const known = new WeakMap<SetView, readonly ServerConfig[]>();

/** The configurations of the known servers in a StatefulSet's main containers and sidecars. The result is cached. */
export function serverConfigs(set: SetView): readonly ServerConfig[] {
  const configs =
    known.get(set) ??
    set.containers
      .filter(({ init, sidecar }) => !init || sidecar)
      .flatMap((holder) => {
        const server = set.all.startupIn(holder.container);
        return server ? new ServerConfig(set, holder, server.software, server.build) : [];
      });
  known.set(set, configs);
  return configs;
}

/** The settings of a container with a known server: which ones reach the server, and which are certainly not set. */
export class ServerConfig extends ContainerConfig {
  readonly startup: Startup;
  /** Whether the image has the same paths, defaults and entry point as the server's official image. */
  readonly official: boolean;
  readonly startedBy: Start['by'];
  /** The command line of the server. */
  readonly words: readonly CommandWord[];
  /** The configuration files that the server reads. */
  readonly files: readonly ContainerInput[];
  private readonly options: readonly Value[];
  private readonly serverVariables: readonly ContainerInput[];
  private readonly hasUnknownOptions: boolean;
  /** Whether a script reads variables from a file. */
  private readonly sourcesVariables: boolean;
  /** Whether a file that cannot be read may override the others. */
  readonly hasUnreadableFile: boolean;
  /** Whether a file may have more keys than are known. */
  private readonly mayHaveOtherKeys: boolean;
  /** The text of the scripts that run before the server and may change its settings. */
  private readonly scripts: string;

  constructor(
    set: SetView,
    holder: ContainerView,
    readonly software: SoftwareFacts,
    readonly build: Build,
  ) {
    super(set, holder);
    this.official = build === 'official';
    this.startup = { ...software.startup, ...(build === 'bitnami' && software.startup?.bitnami?.reads) };
    const { commands } = this;
    const { by, lines } = this.start;
    this.startedBy = by;
    this.serverVariables = this.readVariables();

    const optionVariables = by === 'entry point' ? (this.startup.optionVariables ?? []) : [];
    const added = this.serverVariables.filter(({ name }) => optionVariables.includes(name)).flatMap(wordsOf);
    this.words = [...(lines.at(-1) ?? []), ...added];
    this.options = sharedOptions(lines.map((line) => optionsOf([...line, ...added])));

    const { files, hasUnreadable, mayBeWritten, copiers } = configFilesAt(
      set,
      holder,
      this.namedPaths(),
      this.startup.configPaths ?? [],
    );
    this.files = [
      ...files,
      ...[...this.serverVariables, ...this.options].filter(({ name }) => this.startup.configVariables?.includes(name)),
    ];
    this.hasUnreadableFile =
      hasUnreadable || this.files.some(({ value }) => value === undefined) || this.includesUnreadableFile();
    this.mayHaveOtherKeys = mayBeWritten;

    this.scripts = [...this.ownScripts(commands, lines), ...copiers.map((copier) => scriptOf(set, copier)?.word)].join(
      '\n',
    );
    this.sourcesVariables = commands.some(sourcesVariables);
    this.hasUnknownOptions =
      lines.length !== 1 ||
      this.words.some(isUnknownOption) ||
      this.mayBeSetElsewhere(optionVariables) ||
      hasUnknownVariables(
        set,
        holder,
        optionVariables.filter((name) => !this.serverVariables.some((each) => each.name === name)),
      );
  }

  hasTag(pattern: RegExp | undefined): boolean {
    return pattern?.test(parseImage(this.set.all.knownImageIn(this.holder.container)).tag) ?? true;
  }

  /**
   * The values of a setting, from options, or else from variables, or else from keys in files.
   *
   * @returns an empty list if the setting is certainly not set, and undefined if an unreadable source may set it
   */
  valuesOf(setting: Setting = {}): readonly Value[] | undefined {
    const { settings = [], keys = [] } = setting;
    if (settings.length + keys.length === 0) return [];
    const options = named(this.options, setting, (option) => settings.some((name) => isOption(option, name)));
    if (options.length > 0) return options;
    if (this.mayBeSetElsewhere(settings) || keys.some((key) => this.isInScript(key))) return undefined;

    const variableNames = settings.filter((name) => !name.startsWith('-'));
    const variables = this.serverVariables.filter(({ name }) => variableNames.includes(name));
    if (variables.length > 0) return variables.every(hasValue) ? variables : undefined;
    if (hasUnknownVariables(this.set, this.holder, variableNames) || this.hasUnknownOptions) return undefined;

    if (keys.length === 0) return [];
    const isListed = (name: string) => keys.includes(name) || keys.includes(name.replace(/[^.]+$/, '*'));
    const entries = this.keysCalled(
      (name) => isListed(name) || (!!setting.usualName && isListed(setting.usualName(name))),
    );
    return this.hasUnreadableFile || (entries.length === 0 && this.mayHaveOtherKeys) ? undefined : entries;
  }

  /**
   * Whether one of the variables of a setting comes from a Secret that must exist. Its value is not known, but it is
   * set.
   */
  takesFromSecret({ settings = [] }: Setting): boolean {
    return this.serverVariables.some(
      ({ name, reference }) => settings.includes(name) && reference?.kind === 'Secret' && !reference.fields.optional,
    );
  }

  /** Whether the manifests show how the server is started and every configuration file that it reads. */
  get isFullyKnown(): boolean {
    return !this.hasUnknownOptions && !this.hasUnreadableFile && !this.mayHaveOtherKeys;
  }

  /** A setting's values among the arguments of a mounted start script that uses `"$@"`, as the server classes' do. */
  givenToScript(setting: Setting): readonly Value[] {
    const [program, ...words] = commandLine(this.holder);
    const script = this.mountedFiles.find(({ name }) => name === program?.word);
    if (!script?.value?.includes('"$@"')) return [];
    const options = optionsOf(words.map((word) => ({ ...word, object: this.set.object, origin: word.path })));
    return named(options, setting, ({ name }) => setting.settings?.includes(name) ?? false);
  }

  /** The absolute path that a setting or its default gives; undefined if it is not known. */
  pathOf(setting: FileSetting): string | undefined {
    const values = this.valuesOf(setting);
    const path = values && (values.at(-1)?.value ?? (this.official ? setting.path : undefined));
    if (path === undefined || !/^\/[\w./-]*$/.test(path)) return undefined;
    return setting.file ? `${path.replace(/\/$/, '')}/${setting.file}` : path;
  }

  /** The effective environment variables, without those that only the entry point reads if `command` bypasses it. */
  private readVariables(): ContainerInput[] {
    const environment = environmentOf(this.set, this.holder);
    const lastOfEachName = new Map(variablesOf(this.set, this.holder).map((variable) => [variable.name, variable]));
    const unread = this.startedBy === 'command' ? this.startup.entryPointVariables : undefined;
    return [...lastOfEachName.values()]
      .filter(({ name }) => !unread?.test(name))
      .map((variable) => ({ ...variable, value: environment.get(variable.name) }));
  }

  /** Configuration files and directories that the container names. */
  private namedPaths(): string[] {
    const words = this.words.map(({ word }) => word.slice(word.indexOf('=') + 1));
    const values = [...this.options, ...this.serverVariables]
      .filter(({ name, value }) => value !== '' && CONFIG_OPTION.test(name))
      .map(({ value = '$unknown' }) => value);
    return [...words.filter((word) => CONFIG_FILE.test(word)), ...values];
  }

  /** The text of everything that the container may run, apart from the server's own command line. */
  private ownScripts(commands: readonly ContainerCommand[], lines: Start['lines']): Array<string | undefined> {
    const script = scriptOf(this.set, this.holder);
    const files = this.mountedFiles
      .filter(({ name, path }) => name.endsWith('.sh') && `${path}` !== `${script?.path}`)
      .map(({ value }) => value);
    // Use the whole script, because the parsed commands do not include the bodies of here-documents.
    if (lines.length > 1 || script?.word.includes('<<')) {
      return [
        script?.word ??
          commandLine(this.holder)
            .map(({ word }) => word)
            .join(' '),
        ...files,
      ];
    }
    const words = commands.flatMap((command) =>
      command.words.includes(lines[0]?.[0])
        ? command.words.filter(({ word }) => /^[A-Z_]+=/.test(word))
        : command.words,
    );
    return [...words.map(({ word }) => word), ...files];
  }

  private includesUnreadableFile(): boolean {
    const isRead = (path: string) =>
      path.endsWith('mime.types') || this.startup.configPaths?.some((each) => isWithin(path, each));
    const isInclude = (name: string) => /(^!?|^--|\.)include/.test(name);
    const includes = [...this.keysCalled(isInclude), ...this.options.filter(({ name }) => isInclude(name))];
    return includes.some(({ value }) => !isRead(value));
  }

  /** Many StatefulSets may mount one long file, so they share its entries and copy only those that are asked for. */
  private keysCalled(isWanted: (name: string) => boolean): Value[] {
    return this.files.flatMap((file) => {
      const entries = configEntries(file.value ?? '');
      const wanted = new Set(keysOf(entries).filter(isWanted));
      const found = wanted.size === 0 ? [] : entries.filter(({ key }) => wanted.has(key));
      return found.map(({ key, value, block }) => ({ ...file, name: key, value, block }));
    });
  }

  /** Whether a script may set one of these variables or options. */
  private mayBeSetElsewhere(settings: readonly string[]): boolean {
    return settings.some((name) => this.isInScript(name) || (this.sourcesVariables && !name.startsWith('-')));
  }

  private isInScript(name: string): boolean {
    // A single letter is an option of many programs.
    if (name.length <= 2 || this.scripts === '') return false;
    const isKey = !name.startsWith('-') && /^[a-z]/.test(name);
    const word = isKey ? name.replace(/\.\*$/, '').split('.').at(-1) : name;
    return new RegExp(`(?<![\\w-])${word}(?![\\w-]|\\.conf)`).test(this.scripts);
  }
}

/** The values whose name is listed for the setting, either as it is written or in its usual spelling. */
function named(values: readonly Value[], { usualName }: Setting, isListed: (value: Value) => boolean): Value[] {
  return values.filter(
    (value) => isListed(value) || (usualName && isListed({ ...value, name: usualName(value.name) })),
  );
}

function hasValue(input: ContainerInput): input is Value {
  return input.value !== undefined;
}

function wordsOf(variable: ContainerInput): CommandWord[] {
  const { name, value = `$${name}` } = variable;
  return value
    .split(/\s+/)
    .filter(Boolean)
    .map((word) => ({ ...placeOf(variable), word }));
}

/** Whether a command may set variables with `source` or `eval`. Bitnami's libraries never override set variables. */
function sourcesVariables({ words: [program, file] }: ContainerCommand): boolean {
  return /^(\.|source|eval)$/.test(program?.word ?? '') && !file?.word.startsWith('/opt/bitnami/scripts/');
}

/** Whether a word is an unexpanded variable that may hold options, rather than the value of the preceding option. */
function isUnknownOption({ word }: CommandWord, i: number, words: readonly CommandWord[]): boolean {
  return (
    word.startsWith('$') && (/@|ARGS|FLAGS|OPTS|OPTIONS/i.test(word) || !/^-[^=]*$/.test(words[i - 1]?.word ?? ''))
  );
}

/** The options that have the same values in all branches of a script. */
function sharedOptions(branches: ReadonlyArray<readonly Value[]>): readonly Value[] {
  const last = branches.at(-1) ?? [];
  if (branches.length < 2) return last;
  const valuesIn = (options: readonly Value[], name: string) =>
    options
      .filter((each) => each.name === name)
      .map(({ value }) => value)
      .join('\n');
  return last.filter(({ name }) => branches.every((options) => valuesIn(options, name) === valuesIn(last, name)));
}
