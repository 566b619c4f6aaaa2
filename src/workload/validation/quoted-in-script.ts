import { POD_NAME_ENV } from '../../model/identity/labels';
import { OTHER_PEERS_START, withBareOtherPeers } from '../../model/identity/other-peers';
import { isByOrdinalScript } from '../renderers/by-ordinal';
import { literalPartsOf } from '../renderers/without-braces';

/** Matches a script that hands quoted text to another shell, or writes it into a further script. */
const RUNS_QUOTED_TEXT =
  /\b(?:eval|trap|source)\b|\s-[a-z]*c\s+(?:'|"\$)|\|\s*\S*sh\b|sh["']?(?: -\w+)*\s*<<|>\s*\S+\.sh\b|[\n']#!\//;
/** Matches the ordinal of `selfShell()`, unless it is the pattern that sed searches for. */
const ORDINAL = new RegExp(`(?<!\\bs[/|,@#]\\\\?)\\$\\{${POD_NAME_ENV}##\\*-\\}`);

/**
 * The method whose result a script has in single quotes or in a quoted here-document, where the shell does not expand it.
 * The pod's name does not count, because some servers expand that variable themselves.
 */
export function quotedResultIn(script: string): 'otherPeers()' | 'selfShell()' | undefined {
  if (!script.includes(OTHER_PEERS_START) && !ORDINAL.test(script)) return undefined;
  // The commands of `byOrdinal()` are checked before it quotes them.
  if (isByOrdinalScript(script) || RUNS_QUOTED_TEXT.test(script.trimStart())) return undefined;
  const literals = literalPartsOf(withBareOtherPeers(script));
  if (literals.some((part) => part.includes(OTHER_PEERS_START))) return 'otherPeers()';
  return literals.some((part) => ORDINAL.test(part)) ? 'selfShell()' : undefined;
}
