// kubectl reads YAML 1.1 leniently, and our parser reads YAML 1.2 strictly. This file bridges the difference.

const BLANK = /[ \t\r\n]/;
const LINE_END = /[\r\n]|$/g;
const PLAIN_END = /:(?=[ \t\r\n]|$)|[ \t]#|[\r\n]|$/g;
const PLAIN_END_IN_FLOW = /:(?=[ \t\r\n]|$)|[ \t\r\n]#|[,[\]{}]|$/g;
const PROPERTY = /[&*][\w-]*|![^ \t\r\n]*/y;
const BLOCK_HEADER = /[|>][-+\d]*/y;
/** A tab that only spaces and the indicators of lists and keys precede on its line. */
const LEADING_TAB = /^[ ?:-]*\t/m;
const NEXT_CONTENT = /[^ \t\r\n]|$/g;
/** Stands for a character that is ordinary text to kubectl, but an indicator in YAML 1.2. */
const LETTER = '_';

/**
 * Rewrites what only kubectl accepts, so that a YAML 1.2 parser finds the same nodes at the same offsets.
 * The values of scalars must be taken from the original text.
 *
 * - A comment may touch a quote, a bracket, a comma or the header of a block scalar.
 * - The lines of a quoted scalar or a flow collection may have any indentation, also with tabs, and a tab may come before one.
 * - `\'` is an escape in double quotes.
 * - In a flow collection, `-` is a word, and so is one that ends with a colon, as in `[a:]`.
 */
export function strictText(text: string): string {
  return new Rewriter(text).rewritten();
}

/**
 * The offset of the first tab that YAML 1.2 allows, but that kubectl takes for indentation.
 *
 * @see go.yaml.in/yaml/v2 v2.4.3 scannerc.go (yaml_parser_scan_to_next_token, yaml_parser_scan_block_scalar_breaks)
 */
export function misplacedTabIn(text: string): number | undefined {
  if (!text.includes('\t') || !LEADING_TAB.test(text)) return undefined;
  const rewriter = new Rewriter(text);
  rewriter.rewritten();
  return rewriter.misplacedTab;
}

class Rewriter {
  misplacedTab: number | undefined;
  /** The white space up to this offset belongs to a scalar, which has its own rule for tabs. */
  private scalarEnd = 0;
  private readonly result: string[];
  private at = 0;
  private lineStart = 0;
  /** The column of the latest key or dash. The further lines of its value are indented more than that. */
  private parent = -1;
  /** The column of the first node on this line, which is the key if a colon follows. */
  private firstNode: number | undefined;

  constructor(private readonly text: string) {
    this.result = text.split('');
  }

  rewritten(): string {
    if (this.text.startsWith('\ufeff')) this.at = this.lineStart = 1;
    while (this.at < this.text.length) {
      const start = this.at;
      // The parser explains an unclosed quote or bracket best if it gets the text as it was written.
      if (!this.blockToken()) return this.result.slice(0, start).join('') + this.text.slice(start);
    }
    return this.result.join('');
  }

  /** Returns false if the token never ends. */
  private blockToken(): boolean {
    const char = this.text[this.at];
    if (char === '\n' || char === '\r') {
      this.lineStart = ++this.at;
      this.firstNode = undefined;
    } else if (char === ' ' || char === '\t') {
      if (this.firstNode !== undefined) this.result[this.at] = ' ';
      else if (char === '\t' && this.at >= this.scalarEnd) this.misplacedTab ??= this.at;
      this.at++;
    } else if (char === '#') {
      // A comment at the start of a line stays, because it may be what ends a block scalar.
      if (this.firstNode === undefined) this.at = this.next(LINE_END);
      else this.comment();
    } else if ('-?:'.includes(char) && BLANK.test(this.text[this.at + 1] ?? ' ')) {
      this.parent = this.firstNode ?? this.at - this.lineStart;
      this.at++;
    } else {
      this.firstNode ??= this.at - this.lineStart;
      return this.node(char);
    }
    return true;
  }

  private node(char: string): boolean {
    if (char === '"' || char === "'") return this.quoted();
    if (char === '[' || char === '{') return this.flow();
    if (this.skip(PROPERTY)) return true;
    const start = this.at;
    if (this.skip(BLOCK_HEADER)) {
      this.blockScalar(this.text.slice(start, this.at));
      return true;
    }
    this.at = this.next(PLAIN_END, this.at + 1);
    if (/[\r\n]/.test(this.text[this.at] ?? '')) {
      this.skipIndentedLines();
      this.checkTabs(start, this.parent + 1);
    }
    return true;
  }

  private blockScalar(header: string): void {
    if (this.text[this.at] === '#') this.comment();
    const start = (this.at = this.next(LINE_END));
    const stated = /\d/.exec(header)?.[0];
    // kubectl finds the indentation at the first character that is not a space, and a tab must not be that one.
    const first = this.next(/[^ \r\n]|$/g);
    const found = this.text[first] === '\t' ? Infinity : Math.max(this.columnOf(first), this.parent + 1);
    this.skipIndentedLines();
    this.checkTabs(start, stated === undefined ? found : Math.max(this.parent, 0) + Number(stated));
  }

  /** Looks at the further lines of the scalar that has just been read, and at the white space after it. */
  private checkTabs(start: number, indentation: number): void {
    this.scalarEnd = this.next(NEXT_CONTENT);
    for (const match of this.text.slice(start, this.scalarEnd).matchAll(/[\r\n]( *)\t/g)) {
      if (match[1].length < indentation) this.misplacedTab ??= start + match.index + match[0].length - 1;
    }
  }

  private columnOf(offset: number): number {
    return offset - this.text.lastIndexOf('\n', offset) - 1;
  }

  /** Skips the further lines of a plain or block scalar, in which quotes and brackets are text. */
  private skipIndentedLines(): void {
    for (let content = this.next(NEXT_CONTENT); content < this.text.length; content = this.next(NEXT_CONTENT)) {
      if (this.columnOf(content) <= this.parent) return;
      this.at = this.next(LINE_END, content);
    }
  }

  private quoted(): boolean {
    const { text } = this;
    const quote = text[this.at];
    const start = this.at++;
    for (; this.at < text.length; this.at++) {
      const isEscape = quote === '"' ? text[this.at] === '\\' : text.startsWith("''", this.at);
      if (isEscape) {
        if (text[++this.at] === "'" && quote === '"') this.result[this.at] = '"';
      } else if (text[this.at] === quote) {
        this.joinLines(start, this.at++);
        return true;
      }
    }
    return false;
  }

  private flow(): boolean {
    const start = this.at;
    let depth = 0;
    do {
      const char = this.text[this.at];
      if (char === undefined) return false;
      if (char === '#') {
        this.comment();
      } else if (char === '"' || char === "'") {
        if (!this.quoted()) return false;
      } else if (/[[\]{},:? \t\r\n]/.test(char)) {
        if ('[{'.includes(char)) depth++;
        if (']}'.includes(char)) depth--;
        this.at++;
      } else if (!this.skip(PROPERTY)) {
        this.plainInFlow();
      }
    } while (depth > 0);
    this.joinLines(start, this.at);
    return true;
  }

  private plainInFlow(): void {
    const start = this.at;
    this.at = this.next(PLAIN_END_IN_FLOW, start + 1);
    this.checkTabs(start, this.parent + 1);
    const last = this.at - 1;
    const isLoneDash = last === start && this.text[last] === '-';
    if (isLoneDash || this.text[last] === ':') this.result[last] = LETTER;
  }

  private comment(): void {
    const end = this.next(LINE_END);
    // Control characters stay, because kubectl rejects them in a comment too.
    for (; this.at < end; this.at++) if (/[\t -~\u00a0-\ufffd]/.test(this.text[this.at])) this.result[this.at] = ' ';
  }

  private joinLines(start: number, end: number): void {
    for (let at = start; at < end; at++) if (/[\t\r\n]/.test(this.text[at])) this.result[at] = ' ';
  }

  private skip(token: RegExp): boolean {
    token.lastIndex = this.at;
    const isThere = token.test(this.text);
    if (isThere) this.at = token.lastIndex;
    return isThere;
  }

  private next(pattern: RegExp, from = this.at): number {
    pattern.lastIndex = from;
    return pattern.exec(this.text)?.index ?? this.text.length;
  }
}
