import { type InputProblem, markedAsFreeOfInput } from './input-problem';
import { letters } from '../../text/encoding';

/** Decodes a manifest; returns a problem if the bytes are not text. */
export function decode(bytes: Uint8Array): string | InputProblem {
  const text = letters(bytes);
  if (!text.includes('\0')) return text;
  return markedAsFreeOfInput({
    id: 'input-not-text',
    message: 'the file has a zero character, so it is binary or has an encoding that kubectl rejects',
    fix: 'leave the file out, or save it as UTF-8; in PowerShell: … | Out-File -Encoding utf8',
  });
}
