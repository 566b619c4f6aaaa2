import { readdirSync, readFileSync } from 'fs';
import { join, resolve } from 'path';

const ROOT = resolve(__dirname, '../../..');
const SHELL_BLOCK = /```sh\n([\s\S]*?)\n *```/g;
const DELETES_DATA = /kubectl .*\bdelete (pvc|persistentvolumeclaim|statefulset)\b(?!.*--dry-run)/;
const DELETES_OR_ANNOTATES = /^\w+=|kubectl .*\b(delete|annotate) /;

/** A shell block of the manual or of an example that deletes a StatefulSet or a PVC. */
export interface ManualDeletion {
  /** The page and the line of the block. */
  readonly place: string;
  /** The name of the StatefulSet. */
  readonly set: string;
  /** Its variables, annotations and deletions. The other commands need a real server, so the scenarios run them. */
  readonly commands: string;
}

export function manualDeletions(): ManualDeletion[] {
  const pagesIn = (folder: string): string[] =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.md') && !file.includes('node_modules'))
      .map((file) => join(folder, file));
  return ['docs', 'examples'].flatMap(pagesIn).sort().flatMap(deletionsOn);
}

function deletionsOn(page: string): ManualDeletion[] {
  const text = readFileSync(join(ROOT, page), 'utf8');
  return [...text.matchAll(SHELL_BLOCK)].flatMap(({ 1: block, index }) => {
    // The steps of a drill declare its server without the protection.
    if (!DELETES_DATA.test(block) || block.includes('--context drill')) return [];
    const lines = block.split('\n').map((line) => line.trim().replace(/ &&$| --context \w+/, ''));
    const commands = lines.filter((line) => DELETES_OR_ANNOTATES.test(line)).join('\n');
    const [, set] = /statefulset (\w+)/.exec(commands) ?? /(\w+)-\d/.exec(commands)!;
    return { place: `${page}:${text.slice(0, index).split('\n').length}`, set, commands };
  });
}
