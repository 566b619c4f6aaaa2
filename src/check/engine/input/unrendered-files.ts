// Recognizes the Helm charts and the encrypted files in a directory, which only another program can turn into manifests.
import { CHECK_STDIN } from './input-rules';
import type { LoadedSource } from './load';
import type { Source } from './source';
import { shellPath } from '../../../model/identity/shell-word';
import { text } from '../../../model/values/json';
import { baseName, folderOf, foldersAbove, normal } from '../kustomize/file-tree';

/** A chart or an encrypted file that was skipped. */
export interface UnrenderedFile {
  readonly kind: 'chart' | 'encrypted';
  /** The directory of the chart, or the file. */
  readonly path: string;
  /** The command that checks what it renders. */
  readonly command: string;
}

type Content = readonly [Source, LoadedSource];

/** How the files of encryption tools begin, and the commands that decrypt them. */
const ENCRYPTIONS: ReadonlyArray<readonly [start: RegExp, command: string]> = [
  [/^\0GITCRYPT/, 'git-crypt unlock && cat'],
  [/^\$ANSIBLE_VAULT;/, 'ansible-vault view'],
  [/^(?:-----BEGIN AGE ENCRYPTED FILE-----|age-encryption\.org\/)/, 'age --decrypt --identity KEY'],
  [/^-----BEGIN PGP MESSAGE-----/, 'gpg --decrypt'],
  [/^# STRONGBOX ENCRYPTED RESOURCE/, 'strongbox -decrypt -key KEY'],
  [/^U2FsdGVkX1/, 'openssl enc -d -a -CIPHER -in'],
];
/** SOPS may also encrypt only the data of a Secret. The rest of such a file can be checked. */
const SOPS_VALUE = /^ENC\[AES256_GCM,/;

/** The command that decrypts a file which begins with this text; undefined if it is not encrypted as a whole. */
export function decryptionOf(start: string): string | undefined {
  return ENCRYPTIONS.find(([pattern]) => pattern.test(start))?.[1];
}

/**
 * Finds the sources to skip, each with the chart that it belongs to or as an encrypted file.
 *
 * @param named the directories that the user has named. A chart among them is not skipped.
 */
export function unrenderedFiles(contents: readonly Content[], named: ReadonlySet<string>): Map<Source, UnrenderedFile> {
  const found = new Map<Source, UnrenderedFile>();
  const inDirectories = contents.filter(([source]) => source.origin === 'directory');
  for (const [chart, files] of filesByChart(inDirectories)) {
    if (named.has(chart) || !needsHelm(files)) continue;
    const command = `helm template RELEASE ${shellPath(chart)} | ${CHECK_STDIN}`;
    const skipped: UnrenderedFile = { kind: 'chart', path: chart, command };
    for (const [source] of files) found.set(source, skipped);
  }
  for (const [source, content] of inDirectories) {
    const decryption = found.has(source) ? undefined : decryptionFor(source, content);
    if (decryption === undefined) continue;
    const command = `${decryption} ${shellPath(source.file)} | ${CHECK_STDIN}`;
    found.set(source, { kind: 'encrypted', path: source.file, command });
  }
  return found;
}

/** A subchart belongs to the chart that contains it. */
function filesByChart(contents: readonly Content[]): Map<string, Content[]> {
  const folders = contents.flatMap(([{ file }]) => (baseName(file) === 'Chart.yaml' ? folderOf(file) : []));
  const charts = new Map(folders.map((folder): [string, Content[]] => [folder, []]));
  for (const content of charts.size > 0 ? contents : []) {
    const chart = foldersAbove(normal(content[0].file))
      .reverse()
      .find((folder) => charts.has(folder));
    if (chart !== undefined) charts.get(chart)!.push(content);
  }
  return new Map([...charts].filter(([, files]) => files.length > 0));
}

/** A chart that has objects and no templates, as `cdk8s synth --format helm` writes it, can be checked as it is. */
function needsHelm(files: readonly Content[]): boolean {
  const hasTemplates = files.some(([, { problems }]) => problems.some(({ problem }) => problem.id === 'yaml-template'));
  return hasTemplates || files.every(([, { objects }]) => objects.length === 0);
}

function decryptionFor(source: Source, { objects, problems }: LoadedSource): string | undefined {
  const hasHiddenKind = objects.some(({ object }) => SOPS_VALUE.test(object.kind));
  const hasHiddenName = objects.some(({ object }) => SOPS_VALUE.test(text(object.metadata?.name) ?? ''));
  if (hasHiddenKind || hasHiddenName) return 'sops --decrypt';
  return problems.find(({ problem }) => problem.decryption)?.problem.decryption ?? decryptionOf(source.text);
}
