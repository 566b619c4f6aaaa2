import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';

/** An example on a rule's page, with the statement below it about what Kubernetes does. */
export interface PageBlock {
  readonly id: string;
  readonly heading: 'Incorrect' | 'Correct';
  readonly file: string;
  /** The line of the statement in the page, starting at 1. */
  readonly line: number;
  readonly yaml: string;
  readonly statement: string;
}

const HEADINGS = ['Incorrect', 'Correct'] as const;
const BLOCKS = /```yaml\n([^]*?)\n```\n\s*```text\n([^]*?)\n```/g;
const USUAL_STATEMENT = '\n\n```text\nKubernetes accepts it and runs its pods\n```';

/** A correct example without a statement is tested as if it had the usual one. */
export function withUsualStatement(correctSection: string): string {
  const fences = correctSection.match(/^```/gm) ?? [];
  return fences.length === 2 ? correctSection.replace(/^```$/m, (fence) => fence + USUAL_STATEMENT) : correctSection;
}

/** The incorrect and the correct example of a page. Throws unless each section has exactly one. */
export function blocksOf(id: string, file: string, text: string): PageBlock[] {
  return HEADINGS.map((heading) => {
    const start = text.indexOf(`\n## ${heading}\n`);
    if (start < 0) throw new Error(`${file} has no section ${heading}`);
    const end = text.indexOf('\n## ', start + 1);
    const written = text.slice(start, end < 0 ? undefined : end);
    const section = heading === 'Correct' ? withUsualStatement(written) : written;
    const blocks = [...section.matchAll(BLOCKS)];
    if (blocks.length !== 1) {
      throw new Error(
        `${file}, ${heading}: one block of YAML and a statement under it are needed, ${blocks.length} were found`,
      );
    }
    const [[whole, yaml, statement]] = blocks;
    const before = text.slice(0, start + blocks[0].index + whole.lastIndexOf('```text\n'));
    return { id, heading, file, line: before.split('\n').length + 1, yaml, statement };
  });
}

/** Parses the documents of an example, and throws if it is not valid YAML. */
export function objectsOf({ yaml }: PageBlock): any[] {
  return parseAllDocuments(yaml).map((document) => {
    if (document.errors.length > 0) throw document.errors[0];
    return document.toJS();
  });
}

/** The pages in a folder whose rule ids are wanted. */
export function pagesIn(folder: string, wanted: (id: string) => boolean): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .map((name) => name.slice(0, -'.md'.length))
    .filter(wanted)
    .sort();
}

export function readBlocks(folder: string, id: string): PageBlock[] {
  const file = join(folder, `${id}.md`);
  return blocksOf(id, file, readFileSync(file, 'utf8'));
}
