import { Exit, Terminal } from './output';
import { readText, writeAll } from '../io/files';
import { letters } from '../text/encoding';
import { printable } from '../text/printable';

async function readStdin(): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(chunk as Buffer);
  return letters(Buffer.concat(chunks));
}

/** What the system means, by the code of its error. */
const WORDS: Readonly<Record<string, string>> = {
  ENOSPC: 'no space is left on the device',
  EDQUOT: 'the disk quota is exceeded',
  EFBIG: 'the file would be too large',
};

/** The terminal of this process. A reader of its output that has seen enough is no error; a full disk is one. */
export function processTerminal(): Terminal {
  process.stdout.on('error', ({ code, message }: NodeJS.ErrnoException) => {
    if (code === 'EPIPE') return;
    process.stderr.write(
      `error: the output cannot be written: ${WORDS[code ?? ''] ?? message}; the output so far is incomplete\n`,
    );
    process.exit(Exit.UNUSABLE);
  });
  // There is nowhere left to report this.
  process.stderr.on('error', ({ code }: NodeJS.ErrnoException) => {
    if (code !== 'EPIPE') process.exitCode = Exit.UNUSABLE;
  });
  return {
    out: (text) => void process.stdout.write(text),
    err: (text) => void process.stderr.write(printable(text)),
    readFile: readText,
    readStdin,
    writeFiles: writeAll,
  };
}
