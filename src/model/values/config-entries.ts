import { memoizedForFiles } from '../../text/memoized';

/** A setting in a configuration file. */
export interface ConfigEntry {
  /** The dotted path of the setting through sections and blocks. In XML, the name of the element. */
  readonly key: string;
  /** The key as written on the entry's own line: `dbPath` if nested under `storage:`, but all of `node.data`. */
  readonly ownKey: string;
  /** Set for an XML element that is not a child of the root element. */
  readonly isNested?: boolean;
  /** If the entry is an item of a YAML list, the item's source line. */
  readonly item?: string;
  /** The value with quotes removed. */
  readonly value: string;
  /** Identifies the enclosing `{ … }` block; 0 at the top level. */
  readonly block: number;
}

interface ConfigSection {
  readonly key: string;
  readonly block: number;
  /** Set for the mappings of YAML, which end where the indentation does. */
  readonly indent?: number;
}

/** Quoted strings, `${…}`, one-line lists and lists of strings are single tokens, so separators in them are ignored. */
const TOKEN = /"[^"\n]*"|'[^'\n]*'|\$\{[^{}\n]*\}|\[[^[\]{\n]*\]|\[\s*(?:"[^"\n]*"[\s,]*)+\]|[\w ]+|[^]/g;
const STATEMENT = /^"?(!?\w[\w.-]*)"?\s*([:=](?!:))?\s*([^]*)$/;
/** Deeper entries are ignored to keep keys short. No server's configuration nests this deeply. */
const MAX_DEPTH = 20;
/** An upper bound for the length of a password, which keeps the time to parse a line linear. */
const MAX_WORD = 1000;
/** Comments, as most configuration files write them. */
const COMMENT = /^[ \t]*(?:\/\/|;).*$|(?:^|[ \t])#.*$|(?<=")[ \t]+\/\/.*$/;
/** A quoted value, in which comment characters have no effect. An apostrophe inside a word is not a quote. */
const QUOTED_VALUE = /(?<![^\s=:,[])(?:"[^"\n]*"|'[^'\n]*')/;
const QUOTED_OR_COMMENT = new RegExp(`(${QUOTED_VALUE.source})|${COMMENT.source}`, 'gm');
/** A key and the beginning of its value, such as `requirepass Xk` in `requirepass Xk{9f`. */
const INSIDE_VALUE = /^\s*[\w.-]+[ \t:=]+[^\s:="'[]\S*$/;

export const withoutComments = memoizedForFiles((file: string): string => {
  return file.replace(QUOTED_OR_COMMENT, '$1');
});

/** Whether an entry has this name in any section or block. `data` is not the name of `node.data: true`. A name with a leading dot matches only at the top level. */
export function isCalled({ key, ownKey, isNested }: ConfigEntry, name: string): boolean {
  if (name.startsWith('.')) return `.${key}` === name && !isNested;
  return key === name || (key.endsWith(`.${name}`) && name.length >= ownKey.length);
}

/**
 * Parses YAML, JSON, HCL, INI, XML or `key value` lines, from which comments have been removed. Such files are often
 * templates that no strict parser accepts, so unrecognized text is skipped.
 */
export const configEntries = memoizedForFiles(entriesIn);

function entriesIn(file: string): readonly ConfigEntry[] {
  if (file.trimStart().startsWith('<')) return xmlEntries(file);
  const reader = new EntriesReader();
  let statement = '';
  for (const [token] of `${file}\n`.matchAll(TOKEN)) {
    if (!reader.endsStatement(token, statement)) {
      statement += token;
      continue;
    }
    reader.read(statement, token);
    statement = '';
  }
  return reader.entries;
}

/** An XML element with attributes gets a variable as its value: `$NAME` for `from_env="NAME"`, or else `$unknown`. */
function xmlEntries(file: string): ConfigEntry[] {
  const tags = file.replace(/<!--[^]*?(-->|$)/g, '').matchAll(/<(\/?)([\w.-]+)(\s[^<>]*)?>([^<]*)/g);
  const entries: ConfigEntry[] = [];
  let depth = 0;
  for (const [, closes, key, attributes, content] of tags) {
    if (closes) {
      depth--;
      continue;
    }
    const value = attributes ? `$${/from_env="(\w+)"/.exec(attributes)?.[1] ?? 'unknown'}` : content.trim();
    if (/^\w+$/.test(key)) entries.push({ key, ownKey: key, value, block: 0, ...(depth > 1 && { isNested: true }) });
    if (!attributes?.endsWith('/')) depth++;
  }
  return entries;
}

class EntriesReader {
  readonly entries: ConfigEntry[] = [];
  private scopes: ConfigSection[] = [];
  private section = '';
  private blocks = 0;

  endsStatement(token: string, statement: string): boolean {
    // A brace inside a value does not open or close a block, because generated passwords contain braces.
    const isBrace = token === '{' || token === '}';
    if (isBrace && this.block === 0 && statement.length < MAX_WORD && INSIDE_VALUE.test(statement)) return false;
    return ['\n', ';', '{', '}'].includes(token) || (token === ',' && this.block > 0);
  }

  read(statement: string, end: string): void {
    const line = statement.trim();
    const indent = statement.search(/\S/);
    const isItem = line.startsWith('- ');
    // The items of a list may be indented like its key.
    if (line !== '') this.leaveMappings(isItem ? indent + 1 : indent);
    const [, key = '', separator, value = ''] = STATEMENT.exec(line) ?? [];
    if (end === '{') this.scopes.push({ key, block: ++this.blocks });
    else if (/^\[[\w.-]+\]$/.test(line)) this.section = line.slice(1, -1);
    else if (isItem) this.add('', line.slice(2), statement);
    else if (separator === ':' && /^(&\w+)?$/.test(value)) this.scopes.push({ key, indent, block: this.block });
    else if (key !== '') this.add(key, value);
    if (end === '}') {
      this.leaveMappings(0);
      this.scopes.pop();
    }
  }

  private get block(): number {
    return this.scopes.at(-1)?.block ?? 0;
  }

  private leaveMappings(indent: number): void {
    while ((this.scopes.at(-1)?.indent ?? -1) >= indent) this.scopes.pop();
  }

  private add(name: string, value: string, item?: string): void {
    if (this.scopes.length > MAX_DEPTH) return;
    const key = [this.section, ...this.scopes.map((scope) => scope.key), name].filter(Boolean).join('.');
    const ownKey = name || (this.scopes.at(-1)?.key ?? '');
    this.entries.push({ key, ownKey, item, value: value.replace(/["']/g, '').trim(), block: this.block });
  }
}
