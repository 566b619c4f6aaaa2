/** What is wrong, and why it hurts where the message says more. */
export interface Parts {
  readonly what: string;
  readonly why?: string;
}

/** The position within a multi-line string, which rules put before the message. */
const PLACE = /^line \d+, column \d+: /;
const OPENING = '([{';
const CLOSING = ')]}';
/** Fewer words before a colon are a label, not a clause. */
const CLAUSE = 2;

/** A message in two: at its first semicolon, else at the colon behind its first clause. Nothing is cut within quotes or brackets. */
export function partsOf(message: string): Parts {
  const start = PLACE.exec(message)?.[0].length ?? 0;
  let depth = 0;
  let isQuoted = false;
  let colon = -1;
  for (let at = start; at < message.length; at++) {
    const letter = message[at];
    if (letter === '…') {
      // A value that was too long ends here, without what would have closed it.
      depth = 0;
      isQuoted = false;
    } else if (letter === '"') {
      isQuoted = !isQuoted;
    } else if (!isQuoted && OPENING.includes(letter)) {
      depth++;
    } else if (!isQuoted && CLOSING.includes(letter)) {
      depth--;
    } else if (!isQuoted && depth <= 0 && message[at + 1] === ' ') {
      if (letter === ';') return cut(message, at);
      if (letter === ':' && colon < 0 && words(message.slice(start, at)) >= CLAUSE) colon = at;
    }
  }
  return colon < 0 ? { what: message } : cut(message, colon);
}

function cut(message: string, at: number): Parts {
  return { what: message.slice(0, at), why: message.slice(at + 2) };
}

/** Words that are no quoted value. */
function words(text: string): number {
  return text.replace(/"[^"]*"/g, '').split(' ').filter((word) => word !== '').length;
}
