import { RealBlock, RealReading, RealToken } from './real-parser';
import { Variables } from './variables';
import { Corefile, ServerBlock } from '../../../src/model/corefile/cst';
import { parse } from '../../../src/model/corefile/parse';

/** The result of our Corefile parser, converted to the form of CoreDNS's parser. */
export interface OwnReading extends RealReading {
  readonly file: Corefile;
  /** The values that the variables of the text have. */
  readonly env: Readonly<Record<string, string>>;
  /** The error message, without the prefix that CoreDNS adds to it. */
  readonly error: string;
  readonly errorLine: number;
  /** Replaces the variables in a text with their values. */
  expand(text: string): string;
}

function blockOf(block: ServerBlock, variables: Variables): RealBlock {
  const directives = new Map<string, RealToken[]>();
  for (const { name, tokens } of block.directives) {
    const key = variables.expand(name.text);
    // CoreDNS expands variables in a directive's name to look it up, but keeps the token unexpanded.
    const words = tokens.map(({ line, text }, at) => ({ line, text: at === 0 ? text : variables.expand(text) }));
    directives.set(key, [...(directives.get(key) ?? []), ...words]);
  }
  return { keys: block.keys.map(({ text }) => variables.expand(text)), directives: Object.fromEntries(directives) };
}

/** Parses a text with our Corefile parser. */
export function ownReading(text: string): OwnReading {
  const file = parse(text);
  const variables = new Variables();
  const [problem] = file.errors;
  // Collect the variables of all tokens, including those after an error and those in unused snippets.
  for (const { text: word } of file.tokens) variables.expand(word);
  const blocks = file.blocks.map((block) => blockOf(block, variables));
  const error = problem ? variables.expand(problem.message) : '';
  return {
    file,
    tokens: file.tokens.map(({ line, text: word }) => ({ line, text: word })),
    blocks,
    error,
    errorLine: problem?.line ?? 0,
    env: variables.env,
    expand: (word) => variables.expand(word),
  };
}
