import { readFileSync } from 'fs';
import { join, posix } from 'path';

const ROOT = join(__dirname, '../..');
const anchorsByPage = new Map<string, Set<string>>();

function withoutCodeBlocks(page: string): string {
  return readFileSync(join(ROOT, page), 'utf8').replace(/^ *```[\s\S]*?^ *```$/gm, '');
}

/** The anchor that GitHub gives to a heading. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replace(/ /g, '-');
}

/** Whether a page has a heading or an HTML element with this anchor. */
export function hasAnchor(page: string, anchor: string): boolean {
  if (!anchorsByPage.has(page)) {
    const text = withoutCodeBlocks(page);
    const ofHeadings = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => anchorOf(heading));
    const ofElements = [...text.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id);
    anchorsByPage.set(page, new Set([...ofHeadings, ...ofElements]));
  }
  return anchorsByPage.get(page)!.has(anchor);
}

/** The relative links of a page whose file or anchor is missing. Paths start at the root of the repository. */
export function deadLinks(page: string, exists: (path: string) => boolean): string[] {
  const prose = withoutCodeBlocks(page).replace(/`[^`\n]*`/g, '');
  const links: string[] = prose.match(/(?<=\]\()[^)\n]+|(?<= href=")[^"]+/g) ?? [];
  return links
    .filter((link) => !/^[a-z]+:/.test(link))
    .filter((link) => {
      const [path, anchor] = link.split('#');
      const target = path === '' ? page : posix.join(posix.dirname(page), path);
      return !exists(target) || (anchor !== undefined && !hasAnchor(target, anchor));
    });
}
