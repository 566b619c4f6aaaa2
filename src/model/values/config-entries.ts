/** A setting in a configuration file. */
export interface ConfigEntry {
  /** Its dotted path through sections and blocks; in XML, the name of its element. */
  readonly key: string;
  /** The end of that path which stands on its own line: `dbPath` below `storage:`, and all of `node.data: true`. */
  readonly ownKey: string;
  /** For an item of a YAML list, its line. */
  readonly item?: string;
  /** Without quotes. */
  readonly value: string;
  /** The same number for the entries between one pair of braces. */
  readonly block: number;
}

interface ConfigSection {
  readonly key: string;
  readonly block: number;
  /** Set for the mappings of YAML, which end where the indentation does. */
  readonly indent?: number;
}

/** Quoted texts, `${…}`, one-line lists and lists of quoted texts are single tokens, so that what they contain separates nothing. */
const TOKEN = /"[^"\n]*"|'[^'\n]*'|\$\{[^{}\n]*\}|\[[^[\]{\n]*\]|\[\s*(?:"[^"\n]*"[\s,]*)+\]|[\w ]+|[^]/g;
const STATEMENT = /^"?(!?\w[\w.-]*)"?\s*([:=](?!:))?\s*([^]*)$/;
/** No server nests deeper; the limit keeps keys short. */
const MAX_DEPTH = 20;
/** No password is longer; the limit keeps the cost of a line linear. */
const MAX_WORD = 1000;
/** Comments, as most configuration files write them. */
const COMMENT = /^[ \t]*(?:\/\/|;).*$|(?:^|[ \t])#.*$|(?<=")[ \t]+\/\/.*$/;
/** A quoted value, in which no comment begins. An apostrophe inside a word opens none. */
const QUOTED_VALUE = /(?<![^\s=:,[])(?:"[^"\n]*"|'[^'\n]*')/;
const QUOTED_OR_COMMENT = new RegExp(`(${QUOTED_VALUE.source})|${COMMENT.source}`, 'gm');
/** A key and the beginning of its value, such as `requirepass Xk` in `requirepass Xk{9f`. */
const INSIDE_VALUE = /^\s*[\w.-]+[ \t:=]+[^\s:="'[]\S*$/;

export function withoutComments(file: string): string {
  return file.replace(QUOTED_OR_COMMENT, '$1');
}

/** Whether an entry has this name in any section or block. `data` is not the name of `node.data: true`. */
export function isCalled({ key, ownKey }: ConfigEntry, name: string): boolean {
  return key === name || (key.endsWith(`.${name}`) && name.length >= ownKey.length);
}

/**
 * The settings of a file without comments, in any of the formats that servers use: YAML, JSON, HCL, INI, XML, and lines of keys and values.
 * Such files are often templates that no strict parser accepts, so what is not understood is skipped.
 */
export function configEntries(file: string): ConfigEntry[] {
  if (file.trimStart().startsWith('<')) return xmlEntries(file);
  const reader = new ConfigReader();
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

/** An element with attributes, such as `from_env`, gets a value that reads as a variable. */
function xmlEntries(file: string): ConfigEntry[] {
  const elements = file.replace(/<!--[^]*?(-->|$)/g, '').matchAll(/<(\w+)(\s[^<>]*)?>([^<]*)/g);
  return [...elements].map(([, key, attributes, value]) => ({
    key,
    ownKey: key,
    value: attributes ? `$${/from_env="(\w+)"/.exec(attributes)?.[1] ?? 'unknown'}` : value.trim(),
    block: 0,
  }));
}

class ConfigReader {
  readonly entries: ConfigEntry[] = [];
  private scopes: ConfigSection[] = [];
  private section = '';
  private blocks = 0;

  endsStatement(token: string, statement: string): boolean {
    // Generated passwords contain braces.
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
