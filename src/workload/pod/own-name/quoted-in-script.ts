import { isByOrdinalScript } from './by-ordinal-spec';
import { literalPartsOf } from './without-braces';
import { POD_NAME_ENV } from '../../../model/identity/labels';
import { OTHER_PEERS_START, withBareOtherPeers } from '../../../model/identity/other-peers';

/** The option `-c` of a program that starts a shell. For a server such as Postgres, that option means something else. */
const SHELL_OPTION = /(?:sh|\bsu|\brunuser|\bflock|SHELL)["'}]*(?: [^\n;&|]*)? -[a-z]*c\s+/.source;
/** The ways in which a script can hand any of its quoted text to another shell. */
const RUNS_ANY_TEXT = [
  /(?<![\w-])eval\s/,
  new RegExp(`(?:${SHELL_OPTION}|\\btrap\\s+)"\\$`), // runs a variable
  /\|\s*\S*sh\b|sh["']?(?: -\w+)*\s*<</, // writes to a shell's standard input
  />\s*\S+\.sh\b|[\n']#!\//, // writes a further script
  />\s*([^\s;]+)[\s;](?:[^]*[\s;])?(?:source|\.|\S*sh) +\1/, // writes a file, and then runs it
];
/** Matches a command that runs only its own argument, up to the end of that argument. */
const RUNS_ARGUMENT = new RegExp(`(${SHELL_OPTION}|\\btrap\\s+)(?:'[^']*'|"[^"]*"|\\\\.|[^\\s;&|'"\\\\])+`, 'g');
/** Matches the ordinal of `selfShell()`, unless it is the pattern that sed searches for. */
const ORDINAL = new RegExp(`(?<!\\bs[/|,@#]\\\\?)\\$\\{${POD_NAME_ENV}##\\*-\\}`);

/**
 * The method whose result a script has in single quotes or in a quoted here-document, where the shell does not expand it.
 * The pod's name does not count, because some servers expand that variable themselves.
 */
export function quotedResultIn(script: string): 'otherPeers()' | 'selfShell()' | undefined {
  if (!script.includes(OTHER_PEERS_START) && !ORDINAL.test(script)) return undefined;
  // The commands of `byOrdinal()` are checked before it quotes them.
  if (isByOrdinalScript(script)) return undefined;
  const joined = script.trimStart().replace(/\\\n/g, '');
  if (RUNS_ANY_TEXT.some((way) => way.test(joined))) return undefined;
  const literals = literalPartsOf(withBareOtherPeers(joined).replace(RUNS_ARGUMENT, '$1'));
  if (literals.some((part) => part.includes(OTHER_PEERS_START))) return 'otherPeers()';
  return literals.some((part) => ORDINAL.test(part)) ? 'selfShell()' : undefined;
}
