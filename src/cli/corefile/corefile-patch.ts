import { join, resolve } from 'path';
import { CorefileOptions, readInput, situation, STDIN } from './input';
import { Advice } from '../../dns/advice/advice';
import { advise } from '../../dns/advice/advise';
import { completed, isPatchedInValues } from '../../dns/advice/complete';
import { Current, undecodedCharacter } from '../../dns/advice/current';
import { deliver, Format, formatsOf } from '../../dns/advice/deliver';
import { Rendered } from '../../dns/advice/delivery/rendered';
import { foreignFile } from '../../dns/advice/foreign-files';
import { PLATFORMS } from '../../dns/advice/platforms';
import { shellWord } from '../../model/identity/shell-word';
import { attempt } from '../process/attempt';
import { Exit, needsFile, refusalLine, report, Terminal, UnusableInput } from '../process/output';

const SAVED_OUTPUT = 'FILE';

export interface PatchOptions extends CorefileOptions {
  readonly format?: Format;
  readonly out?: string;
}

function chosen({ platform }: Advice, wish: Format | undefined): Format | undefined {
  const formats = formatsOf(platform.delivery);
  if (wish === undefined || formats.includes(wish)) return wish ?? formats[0];
  throw new UnusableInput(
    '--format',
    `${platform.title} does not accept the format ${wish}`,
    formats.length > 0 ? `write one of ${formats.join(', ')}` : 'this platform accepts no change of the Corefile',
  );
}

/** Joins files for stdout. Several files can only be joined if they are all YAML documents. */
function asOne(files: readonly Rendered[]): string {
  if (files.length > 1 && !files.every(({ object }) => object)) {
    throw new UnusableInput(
      '--format',
      `the change consists of ${files.length} separate files: ${files.map(({ fileName }) => fileName).join(', ')}`,
      'pass a directory for them with --out',
    );
  }
  return files.map(({ text }) => text).join('---\n');
}

function write(terminal: Terminal, files: readonly Rendered[], out: string | undefined, read: readonly string[]): void {
  if (out === undefined) return terminal.out(asOne(files));
  const inputPaths = new Set(read.map((path) => resolve(path)));
  const lost = files.map(({ fileName }) => join(out, fileName)).find((path) => inputPaths.has(resolve(path)));
  if (lost !== undefined) {
    throw new UnusableInput(
      '--out',
      `${lost} is an input file and would be overwritten, but you need it to roll back`,
      'pass a different directory',
    );
  }
  const foreign = foreignFile(files, (fileName) => attempt(() => terminal.readFile(join(out, fileName))).value);
  if (foreign) throw new UnusableInput('--out', `${join(out, foreign.fileName)} ${foreign.message}`, foreign.fix);
  let paths: string[];
  try {
    paths = terminal.writeFiles(out, files);
  } catch (e) {
    throw new UnusableInput('--out', (e as Error).message, 'pass a writable directory');
  }
  return terminal.err(report('written', paths));
}

/**
 * The steps that apply the output. For stdout they use a placeholder instead of the usual file name, which is often the
 * name of the unchanged input.
 */
function stepsToApply(files: readonly Rendered[], out: string | undefined): string[] {
  if (out !== undefined) return files.flatMap(({ fileName, how }) => how(shellWord(join(out, fileName))));
  const steps = [...new Set(files.flatMap(({ how }) => how(SAVED_OUTPUT)))];
  const needsPath = files.some(({ how }) => how(SAVED_OUTPUT).join() !== how('').join());
  return needsPath ? [`replace ${SAVED_OUTPUT} with the file that you saved this output to`, ...steps] : steps;
}

/** Points to the component, unless the user has chosen a format. */
function otherWay({ platform }: Advice, { format }: PatchOptions): string[] {
  if (format !== undefined || !formatsOf(platform.delivery).includes('kustomize')) return [];
  return ['if someone keeps the object in Git, give them the Kustomize component of --format kustomize instead'];
}

/** Rejects input with a character that could not be decoded, because the output would contain it in corrupted form. */
function requireDecodedText(current: Current | undefined, path: string | undefined): void {
  const lost = current && undecodedCharacter(current);
  if (lost) throw new UnusableInput(path === STDIN ? 'standard input' : path!, lost.unusable, lost.fix);
}

/** Runs `corefile patch`, which writes the change in a format that the platform accepts. */
export async function corefilePatch(
  terminal: Terminal,
  path: string | undefined,
  options: PatchOptions,
): Promise<Exit> {
  const input = await readInput(terminal, path, options);
  requireDecodedText(input.current, path);
  requireDecodedText(input.nodeLocal, options.nodeLocalDns || undefined);
  const asked = situation(input, options);
  if (!asked) {
    throw new UnusableInput(
      '--platform',
      'this option is required, because a change for one platform is reverted or harmful on another',
      `write one of ${PLATFORMS.map(({ id }) => id).join(', ')}`,
    );
  }
  if (input.services.length === 0) {
    throw new UnusableInput(
      '--for',
      'no Service is given',
      'write --for <service>.<namespace>, once for each headless Service',
    );
  }
  const advice = advise(asked);
  if (advice.kind === 'refused') {
    needsFile(input, advice);
    terminal.err(report('refused', advice.refusals.map(refusalLine)));
    return Exit.REFUSED;
  }
  const format = chosen(advice, options.format);
  // Empty or outdated values would undo an earlier patch, or the edits that others have made since.
  const result = isPatchedInValues(asked) ? completed(asked, advice) : advice;
  const files = format === undefined ? [] : deliver(result, format);
  // In the `corefile` format, even an unchanged Corefile is printed, so that `> file` never gives an empty file.
  const read = [path, options.nodeLocalDns || undefined, ...options.forFile].filter(
    (each) => each !== undefined && each !== STDIN,
  );
  if (files.length > 0) write(terminal, files, options.out, read as string[]);
  else if (format === 'corefile' && options.out === undefined) terminal.out(input.current!.corefile);
  // A full disk is reported a moment later and ends the process. Wait for that, so as not to describe a change that was not written.
  await new Promise((done) => setImmediate(done));
  terminal.err(
    [
      report('today', advice.before?.sentences ?? []),
      report('approach', advice.reasons),
      report('afterwards', advice.kind === 'nothing' ? [] : (advice.after?.sentences ?? [])),
      report('cost', advice.costs),
      report('note', advice.notes),
      report('live', advice.live),
      report(
        'apply',
        advice.kind === 'nothing' ? [] : [...stepsToApply(files, options.out), ...otherWay(advice, options)],
      ),
    ].join(''),
  );
  return Exit.DONE;
}
