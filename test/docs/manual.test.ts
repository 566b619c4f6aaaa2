import { readdirSync, readFileSync } from 'fs';
import { join, posix } from 'path';

const DOCS = join(__dirname, '../../docs');
const read = (page: string): string => readFileSync(join(DOCS, page), 'utf8');

/** The pages directly in a folder, as paths below docs. */
function pagesIn(folder: string): string[] {
  return readdirSync(join(DOCS, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => posix.join(folder, name));
}

const wordsOf = (page: string): number => read(page).trim().split(/\s+/).length;
const totalWordsOf = (pages: string[]): number => pages.map(wordsOf).reduce((sum, words) => sum + words);

const GUIDES = pagesIn('guides');

describe('the guides', () => {
  test('are at most 31 pages', () => {
    expect(GUIDES).toContain('guides/backups.md');
    expect(GUIDES.length).toBeLessThanOrEqual(31);
  });

  test('have at most 33,050 words', () => {
    expect(totalWordsOf(GUIDES)).toBeLessThanOrEqual(33_050);
  });
});

test('the guides and the reference together have at most 62,000 words', () => {
  expect(totalWordsOf([...pagesIn('guides'), ...pagesIn('reference')])).toBeLessThanOrEqual(62_000);
});

test('ARCHITECTURE.md has at most 1,300 words', () => {
  expect(wordsOf('../ARCHITECTURE.md')).toBeLessThanOrEqual(1_300);
});

describe('the index of the manual', () => {
  const linked = [...read('README.md').matchAll(/\]\(([^)#]+)/g)].map(([, page]) => page);

  test.each([
    ['guide', GUIDES],
    ['reference page', pagesIn('reference')],
    ['other page at the top of docs', pagesIn('.').filter((page) => page !== 'README.md')],
  ])('links to every %s', (_, pages) => {
    expect(pages).not.toEqual([]);
    expect(pages.filter((page) => !linked.includes(page))).toEqual([]);
  });
});
