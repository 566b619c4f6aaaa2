// Divides the one page that jsii-docgen writes into API.md, which keeps the core and the index, and the pages in docs/api.
import { posix } from 'node:path';
import type { ApiType } from './api-index';

const CORE = 'API.md';

/** The pages besides the core, each with the source folders of its types. */
const PAGES = [
  { file: 'docs/api/servers.md', title: 'API of the server classes', sources: /^src\/servers\// },
  { file: 'docs/api/tools.md', title: 'API for checking manifests and changes', sources: /^src\/(?!workload|dns)/ },
] as const;

/** The description of one type. */
interface Entry {
  readonly name: string;
  readonly file: string;
  /** The heading of its kind, such as "Structs". */
  readonly kind: string;
  readonly text: string;
}

/** The text of each page by its path. */
export function splitPages(whole: string, types: readonly ApiType[]): Map<string, string> {
  const files = new Map(types.map((type) => [type.name, fileOf(type)]));
  const [head, ...kinds] = whole.split(/^(?=## \w+ <a name=)/m);
  const entries = kinds.flatMap((section) => entriesIn(section, files));
  const moved = entries.filter(({ file }) => file !== CORE);
  const core = `${head}${bodyOf(CORE, entries)}${anchorsOfMovedKinds(entries)}${pointersTo(moved)}`;
  const others = PAGES.map(({ file, title }) => {
    const intro = `# ${title}\n\nThe [index](${CORE}#index-by-topic) lists all types by topic.\n\n`;
    return [file, intro + bodyOf(file, entries)];
  });
  return new Map([[CORE, core], ...others].map(([file, text]) => [file, withLinksFrom(file, text, files)]));
}

function fileOf({ locationInModule: { filename } }: ApiType): string {
  return PAGES.find(({ sources }) => sources.test(filename))?.file ?? CORE;
}

function entriesIn(section: string, files: ReadonlyMap<string, string>): Entry[] {
  const [kind, ...texts] = section.split(/^(?=### \w+ <a name=)/m);
  return texts.map((text) => {
    const [, name] = text.split(' ', 2);
    return { name, file: files.get(name) ?? CORE, kind, text };
  });
}

function bodyOf(page: string, entries: readonly Entry[]): string {
  const own = entries.filter(({ file }) => file === page);
  return own.map(({ kind, text }, i) => (kind === own[i - 1]?.kind ? text : kind + text)).join('');
}

/** A heading such as "Protocols" keeps its address in API.md, even if all its types are on other pages. */
function anchorsOfMovedKinds(entries: readonly Entry[]): string {
  const kept = new Set(entries.filter(({ file }) => file === CORE).map(({ kind }) => kind));
  const moved = new Set(entries.map(({ kind }) => kind).filter((kind) => !kept.has(kind)));
  return [...moved].map((kind) => `${kind.slice(kind.indexOf('<a ')).trim()}\n\n`).join('');
}

/** Releases have linked to these types and their members in API.md, so each such anchor leads to a link to the type. */
function pointersTo(moved: readonly Entry[]): string {
  const lines = moved.map(({ name, text }) => {
    const anchors = [...text.matchAll(/ id="(cdk8s-stateful\.[^"]+)"/g)].map(([, id]) => `<a id="${id}"></a>`);
    return `- [\`${name}\`](#cdk8s-stateful.${name})${anchors.join('')}\n`;
  });
  return `## Types on other pages\n\n${lines.sort().join('')}`;
}

/** Rewrites the links, which were written for a single page at the root of the repository. */
function withLinksFrom(page: string, text: string, files: ReadonlyMap<string, string>): string {
  const pathTo = (file: string): string => (file === page ? '' : posix.relative(posix.dirname(page), file));
  return text
    .replace(/(?<=\]\()(?:docs\/[\w/-]+|API)\.md/g, pathTo)
    .replace(/(?<=\]\(|href=")#cdk8s-stateful\.(\w+)/g, (anchor, name) => pathTo(files.get(name) ?? page) + anchor);
}
