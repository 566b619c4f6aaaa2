import { invisibleAt } from './invisible';

/** Characters that control a terminal, change the text direction, or are invalid in XML. */
// eslint-disable-next-line no-control-regex
const UNSAFE_CHARACTERS =
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069\ufffe\uffff]/g;
const CONTROLS: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };
/** A non-ASCII character next to an ASCII one. Elsewhere, as within emoji, invisible characters are intentional. */
const BESIDE_ASCII = /(?<=[ -~]|^)[^ -~]|[^ -~](?=[ -~]|$)/g;
/** CI log commands: GitHub's `::` at the start of a line, and Azure's and TeamCity's `##…[` anywhere in it. */
const COMMAND = /^(\s*):(?=:)|#(?=#\w*\[)/g;
const INNER_COMMAND = /#(?=#\w*\[)/g;

const escaped = (letter: string) => CONTROLS[letter] ?? `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Replaces characters that control a terminal or are invalid in XML. Line feeds and tabs are kept. */
export function printable(text: string): string {
  return text.replace(UNSAFE_CHARACTERS, '\ufffd');
}

/** Makes user input safe to print within one line, by escaping line breaks, control and invisible characters. */
export function oneLine(text: string): string {
  return text
    .replace(/[\n\t]/g, escaped)
    .replace(UNSAFE_CHARACTERS, escaped)
    .replace(BESIDE_ASCII, (letter) => (invisibleAt(letter) < 0 ? letter : escaped(letter)));
}

/** Neutralizes CI log commands in a line of output, so that user input cannot trigger them. */
export function logged(line: string): string {
  return line.replace(COMMAND, '$1\ufffd');
}

/** Serializes JSON, escaping terminal control characters and CI log commands without changing the value. */
export function json(value: unknown): string {
  return JSON.stringify(value, undefined, 2).replace(UNSAFE_CHARACTERS, escaped).replace(INNER_COMMAND, escaped);
}

/** Escapes a string for XML, including sequences that a CI log would run as commands. */
export function xml(text: string): string {
  return printable(text)
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/"/g, '&quot;')
    .replace(/\n/g, '&#10;')
    .replace(INNER_COMMAND, '&#35;');
}
