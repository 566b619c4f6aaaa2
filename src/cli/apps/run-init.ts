import { existsSync } from 'fs';
import { basename, isAbsolute, join, relative, resolve } from 'path';
import { installedFrom, library } from './installed-from';
import { type NewFile, present, writeNew } from './new-files';
import { forWorkspaceOf, pnpmNote } from './pnpm-workspace';
import { forRepositoryOf } from './repository';
import { readText } from '../../io/files';
import { shellPath } from '../../model/identity/shell-word';
import { manualPage } from '../../text/manual';
import { nearest } from '../../text/nearest';
import { attempt } from '../process/attempt';
import { UsageError } from '../process/usage-error';
import {
  GIT_ATTRIBUTES,
  RENOVATE_FILE,
  TEMPLATES,
  WORKLOAD,
  appFiles,
  appName,
  nextSteps,
  templateNamed,
} from '../templates';

const ATTRIBUTES = '.gitattributes';
/** The places where Renovate looks for its configuration. It reads only the first that exists, which would be ours. */
const RENOVATE_FILES = ['renovate', '.github/renovate', '.gitlab/renovate', '.renovaterc']
  .flatMap((name) => [`${name}.json`, `${name}.jsonc`, `${name}.json5`])
  .concat('.renovaterc');

const width = Math.max(...TEMPLATES.map(({ id }) => id.length));

/** Lists the apps that `init` can create, one per line. */
export function listServers(): string {
  return `${TEMPLATES.map(({ id, about }) => `${id.padEnd(width)}  ${about}\n`).join('')}
To create an app for one of them in this directory, add its name: init ${WORKLOAD.id}
`;
}

/** Creates the app for a server in a folder, and returns a message with the commands to run next. */
export function runInit(software: string, out: string): string {
  const server = templateNamed(software);
  if (server === undefined) throw new UsageError(unknown(software));
  const folder = resolve(out);
  const isHere = relative(process.cwd(), folder) === '';
  const ours = library();
  const plan = { name: appName(basename(folder), server.id), server, library: ours, from: installedFrom(ours, folder) };
  const wanted = appFiles(plan);
  const placed = forRepositoryOf(folder, plan.name, forWorkspaceOf(folder, wanted));
  const files = placed.files.filter((file) => !isLeftToUser(folder, file));
  const there = present(
    folder,
    files.map(({ fileName }) => fileName),
  );
  if (there.length > 0) {
    throw new UsageError(
      `${isHere ? 'this directory' : out} already contains ${there.join(', ')}, and init never overwrites a file; ` +
        `use a different directory: init ${server.id} --out ${isHere ? `my-${server.id}` : 'DIRECTORY'}`,
    );
  }
  writeNew(folder, files);
  const enter = isHere ? '' : `  cd ${pathForShell(out)}\n`;
  return `Created a cdk8s app for ${server.title}: ${files.map(({ fileName }) => fileName).join(', ')}\n${sourceNote(ours.name, plan.from, folder)}\n${attributesNote(folder)}${renovateNote(wanted, files)}${pnpmNote(files)}${placed.note}\nNext steps:\n\n${enter}${nextSteps(plan)}`;
}

/** A path as the user's shell takes it. The shells of Windows share only double quotes. */
function pathForShell(path: string): string {
  return process.platform === 'win32' && !/^[\w./-]+$/.test(path) ? `"${path}"` : shellPath(path);
}

/** Whether to keep a .gitattributes, a configuration of Renovate or a suitable .npmrc that a repository has before the app. */
function isLeftToUser(folder: string, { fileName, text }: NewFile): boolean {
  if (fileName === ATTRIBUTES) return present(folder, [fileName]).length > 0;
  if (fileName === RENOVATE_FILE) return RENOVATE_FILES.some((name) => present(folder, [name]).includes(name));
  return fileName === '.npmrc' && hasLine(join(folder, fileName), text);
}

function attributesNote(folder: string): string {
  return GIT_ATTRIBUTES.filter(({ line }) => !hasLine(join(folder, ATTRIBUTES), line))
    .map(({ line, purpose }) => `To ${purpose}, add this line to your ${ATTRIBUTES}: ${line}\n`)
    .join('');
}

function renovateNote(wanted: readonly NewFile[], written: readonly NewFile[]): string {
  const isForRenovate = ({ fileName }: NewFile): boolean => fileName === RENOVATE_FILE;
  if (!wanted.some(isForRenovate) || written.some(isForRenovate)) return '';
  const page = manualPage('guides/major-version.md#add-the-renovate-rules-to-an-existing-app');
  return `Renovate has not been configured for this app. To let it update the server, see ${page}\n`;
}

function sourceNote(name: string, from: string, folder: string): string {
  const source = `It installs ${name} from ${from}`;
  if (!from.startsWith('file:')) return source;
  const file = from.slice('file:'.length);
  if (!existsSync(resolve(folder, file))) {
    return `${source}. Put that file there first: run npm pack in a clone of the library to create it`;
  }
  // A file outside the app's folder may not be in the app's repository.
  return file.startsWith('..') || isAbsolute(file)
    ? `npm ci installs the library from ${file}, so CI needs it at that path too.`
    : `Commit ${file}, because npm ci installs the library from it.`;
}

/** Whether a file has this line. */
function hasLine(file: string, line: string): boolean {
  const { value = '' } = attempt(() => readText(file));
  return value.split(/\r?\n/).includes(line.trim());
}

function unknown(software: string): string {
  const ids = TEMPLATES.map(({ id }) => id);
  const near = nearest(software.toLowerCase(), ids).replace(/^.* /, '');
  const hint = near === '' ? '' : ` (did you mean ${near}?)`;
  return `init does not know the server ${JSON.stringify(software)}${hint}; choose one of ${ids.join(', ')}`;
}
