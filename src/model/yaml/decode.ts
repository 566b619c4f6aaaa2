import { type InputProblem, markedAsFreeOfInput } from './input-problem';
import { encodingOf, letters } from '../../text/encoding';

const UTF32_MARKS = [
  [0xff, 0xfe, 0, 0],
  [0, 0, 0xfe, 0xff],
];
const SAVE_AS_UTF8 = 'save it as UTF-8; in PowerShell: … | Out-File -Encoding utf8';

/** Decodes a manifest; returns a problem if the bytes are not text. */
export function decode(bytes: Uint8Array): string | InputProblem {
  if (UTF32_MARKS.some((mark) => mark.every((byte, i) => bytes[i] === byte))) {
    return notText('the file is UTF-32, which kubectl rejects', SAVE_AS_UTF8);
  }
  const nul = encodingOf(bytes) === 'utf-8' ? bytes.indexOf(0) : -1;
  if (nul < 0) return letters(bytes);
  // In UTF-16, every second byte of Latin text is zero.
  const unmarked = bytes[nul ^ 1] !== 0 && bytes[nul ^ 2] === 0 && bytes[nul ^ 3] !== 0;
  return unmarked
    ? notText('the file is UTF-16 without a byte order mark, which kubectl rejects', SAVE_AS_UTF8)
    : notText(`byte ${nul} is 0, so this is not a text file`, 'leave the file out');
}

function notText(message: string, fix: string): InputProblem {
  return markedAsFreeOfInput({ id: 'input-not-text', message, fix });
}
