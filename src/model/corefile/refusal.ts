import { misplaced } from './braces';
import { refusedWord } from './cache-arguments';
import { cacheOptions, CacheOptions } from './cache-options';
import { Corefile, Directive, ProblemCode, ServerBlock } from './cst';
import { lastLine } from './cursor';
import { Token } from './lexer';
import { directives } from './server-block';
import { covers, hasVariable } from './zone';

export type RefusalCode =
  | ProblemCode
  | 'no-server-block'
  | 'zone-not-served'
  | 'no-cache'
  | 'cache-twice'
  | 'cache-malformed'
  | 'cache-in-snippet'
  | 'import-in-cache'
  | 'import-may-hold-cache'
  | 'environment-variable'
  | 'glued-comment'
  | 'refresh-leaks';

/** Why a Corefile is not edited, where, and what to do. */
export interface EditRefusal {
  readonly code: RefusalCode;
  readonly line: number;
  readonly column: number;
  readonly message: string;
  readonly fix: string;
}

/** Aborts an edit. `patchCache()` catches this error and returns the reason instead. */
export class EditRefusedError extends Error {
  public constructor(public readonly refusal: EditRefusal) {
    super(refusal.message);
  }
}

export function refuse(code: RefusalCode, at: { line: number; column: number }, message: string, fix: string): never {
  throw new EditRefusedError({ code, line: at.line, column: at.column, message, fix });
}

const FIXES: Readonly<Partial<Record<ProblemCode, string>>> = {
  'unbalanced-braces': 'give each "{" one "}", alone on its line',
  'unterminated-quote': 'close the quote',
};

/** The first syntax error or warning of a Corefile, or else a problem if the file has no server block. */
export function unreadable({ errors, warnings, blocks }: Corefile): EditRefusal | undefined {
  const [first] = [...errors, ...warnings];
  if (first) {
    return {
      code: first.code,
      line: first.line,
      column: first.column,
      message: first.message,
      fix: FIXES[first.code] ?? `correct line ${first.line}, then try again`,
    };
  }
  if (blocks.length > 0) return undefined;
  return {
    code: 'no-server-block',
    line: 1,
    column: 1,
    message: 'there is no server block: CoreDNS would serve its built-in default',
    fix: 'provide the whole Corefile',
  };
}

/** Throws if the Corefile has a syntax problem, no server block, or an environment variable in a zone. */
export function throwIfUneditable(file: Corefile): void {
  const problem = unreadable(file);
  if (problem) throw new EditRefusedError(problem);
  for (const { token } of file.blocks.flatMap(({ keys }) => keys)) {
    if (hasVariable(token.text)) {
      refuse(
        'environment-variable',
        token,
        `the zone ${token.text} depends on the environment of CoreDNS`,
        'replace the variable with the zone',
      );
    }
  }
}

/** The `cache` directive of a block, if any. Throws if there are two, or if the cache is or may be imported. */
export function ownCache(block: ServerBlock): Directive | undefined {
  const [cache, second] = directives(block, 'cache');
  if (second) {
    refuse(
      'cache-twice',
      second.name,
      'a second cache in one server block: CoreDNS does not start',
      'keep one of them',
    );
  }
  const unread = block.imports.find((line) => !line.snippet);
  if (!cache && unread) {
    refuse(
      'import-may-hold-cache',
      unread.token,
      `the imported ${unread.pattern.text} may contain a cache`,
      'edit the cache in the imported file, if it has one',
    );
  }
  if (cache?.via) {
    refuse(
      'cache-in-snippet',
      cache.name,
      `this cache is added to server blocks by import ${cache.via.pattern.text}`,
      'write the cache into the server block instead of the snippet',
    );
  }
  return cache;
}

/** Throws if a `cache` directive has an argument or option that stops CoreDNS from starting. */
export function throwIfCacheIsInvalid(cache: Directive): void {
  const word = refusedWord(cache);
  if (word) {
    refuse(
      'cache-malformed',
      word,
      `CoreDNS does not start with this ${word.text}`,
      `correct line ${word.line}, then try again`,
    );
  }
}

/** Throws if a `cache` directive is malformed, or depends on imports or environment variables. */
export function refuseUnreadable(cache: Directive): void {
  const [line] = cache.imports;
  if (line) {
    refuse(
      'import-in-cache',
      line.token,
      `this cache imports its options from ${line.pattern.text}`,
      'write the options into the cache',
    );
  }
  const variable = cache.tokens.find(({ text }) => hasVariable(text));
  if (variable) {
    refuse(
      'environment-variable',
      variable,
      `${variable.text} depends on the environment of CoreDNS`,
      'replace the variable with its value',
    );
  }
  const token = misplaced(cache);
  if (token) {
    refuse(
      'cache-malformed',
      token,
      `CoreDNS does not accept "${token.text}" here`,
      'write "{" on the line of the cache, each option on its own line, and "}" alone on the last',
    );
  }
  throwIfCacheIsInvalid(cache);
}

/** Throws if `prefetch` or `serve_stale` would store negative answers despite `disable denial`. */
export function throwIfRefreshCachesDenials(
  cache: Directive,
  zones: readonly string[],
  { refresh, disabled }: CacheOptions = cacheOptions(cache),
): void {
  if (!refresh || zones.every((zone) => disabled.success.some((parent) => covers(parent, zone)))) return;
  refuse(
    'refresh-leaks',
    refresh.name,
    `${refresh.name.text} stores negative answers in spite of disable denial`,
    `disable success for the same zones too, or remove ${refresh.name.text}`,
  );
}

/** Throws if an edited line has a `#` directly after a word, since CoreDNS may parse the words that follow. */
export function throwIfCommentLacksSpace(file: Corefile, lines: ReadonlySet<number>): void {
  // A closing quote ends the token, so `"30"#` starts a normal comment until an edit inserts a word before the `#`.
  const touchesComment = (word: Token) => word.touchesComment || (word.quoted && file.source[word.end] === '#');
  const token = file.tokens.find((word) => touchesComment(word) && (lines.has(word.line) || lines.has(lastLine(word))));
  if (token) {
    refuse(
      'glued-comment',
      token,
      'a comment with no space before "#" ends at the next space',
      'put a space before "#"',
    );
  }
}
