import { Token } from './lexer';
import { CoreDnsRelease } from './version';

/** A syntax problem in a Corefile, with its position. */
export interface CorefileProblem {
  readonly code: ProblemCode;
  readonly message: string;
  readonly line: number;
  readonly column: number;
  readonly offset: number;
}

/** The reasons why CoreDNS rejects a Corefile, or parses it differently than its layout suggests. */
export type ProblemCode =
  | 'expected-open-brace'
  | 'expected-close-brace'
  | 'extra-comma'
  | 'import-argument'
  | 'import-depth'
  | 'import-glob'
  | 'snippet-redeclared'
  | 'unexpected-end'
  | 'unexpected-close-brace'
  | 'unterminated-quote'
  | 'unbalanced-braces';

/** An `import` line. Imports of previously defined snippets are expanded; imported files are not read. */
export interface Import {
  readonly token: Token;
  readonly pattern: Token;
  readonly snippet?: Snippet;
}

/** `(name) { … }`: tokens kept for `import name`. */
export interface Snippet {
  readonly name: string;
  readonly key: Token;
  readonly tokens: readonly Token[];
}

/** An address in the header of a server block, such as `cluster.local:53`. */
export interface Key {
  /** The key without its trailing comma. */
  readonly text: string;
  readonly token: Token;
}

/** One line of an option block. */
export interface Option {
  readonly name: Token;
  readonly args: readonly Token[];
}

/** The `{ … }` after a plugin's arguments. */
export interface OptionBlock {
  readonly open: Token;
  readonly close: Token;
  readonly options: readonly Option[];
}

/** A plugin with its arguments and options. */
export interface Directive {
  readonly name: Token;
  /** Everything up to the next directive, the name first, imported tokens included. */
  readonly tokens: readonly Token[];
  /** The tokens between the name and the option block. */
  readonly args: readonly Token[];
  readonly block?: OptionBlock;
  /** The `import` line that this directive came from, if it is part of a snippet. */
  readonly via?: Import;
  /** The imports inside its option block. */
  readonly imports: readonly Import[];
}

export interface ServerBlock {
  readonly keys: readonly Key[];
  /** Absent in a file that is one server block without braces. */
  readonly open?: Token;
  readonly close?: Token;
  readonly directives: readonly Directive[];
  /** The imports between its directives. */
  readonly imports: readonly Import[];
  /** The `import` line that the block's first key came from, if it is part of a snippet. */
  readonly via?: Import;
}

/** Facts about the CoreDNS installation that affect how a Corefile is parsed. */
export interface CoreDnsContext {
  /** The CoreDNS version, or a lower bound for it. */
  readonly version?: CoreDnsRelease;
  /** The cluster domain, which replaces template placeholders such as `__PILLAR__DNS__DOMAIN__`. */
  readonly domain?: string;
}

/** The source text of a Corefile and its syntax tree. */
export interface Corefile {
  readonly source: string;
  readonly tokens: readonly Token[];
  readonly blocks: readonly ServerBlock[];
  readonly snippets: readonly Snippet[];
  /** The imports between the server blocks. */
  readonly imports: readonly Import[];
  /** Syntax errors that make CoreDNS reject the file. Parsing stops at the first one. */
  readonly errors: readonly CorefileProblem[];
  /** Unpaired braces and quotes, which CoreDNS may accept but parses differently than the layout suggests. */
  readonly warnings: readonly CorefileProblem[];
  /** The CoreDNS that the file was parsed for. Older versions have different plugins and TTLs. */
  readonly reading: CoreDnsContext;
}
