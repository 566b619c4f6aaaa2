import { CorefileProblem, ProblemCode } from './cst';
import { Token } from './lexer';

const START = { line: 1, column: 1, start: 0 };

/** Creates a problem at a token, or at the start of the file if no token is given. */
export function problem(code: ProblemCode, message: string, at: Token | undefined): CorefileProblem {
  const { line, column, start } = at ?? START;
  return { code, message, line, column, offset: start };
}

/** Finds an unpaired brace by counting the braces of all tokens, regardless of the grammar. */
export function unbalanced(tokens: readonly Token[]): CorefileProblem | undefined {
  const open: Token[] = [];
  for (const token of tokens) {
    if (token.text === '{') open.push(token);
    if (token.text === '}' && open.pop() === undefined) {
      return problem('unbalanced-braces', 'this "}" closes nothing', token);
    }
  }
  const last = open.pop();
  return last && problem('unbalanced-braces', 'nothing closes this "{"', last);
}
