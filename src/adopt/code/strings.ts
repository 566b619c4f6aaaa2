/** Characters that editors or compilers may alter: control and invisible ones, unusual spaces and lone surrogates. */
const UNPRINTABLE = /(?![ \t\n])[\p{C}\p{Z}]/gu;

/** Whether a string has a line break other than at its start or end. */
export function isMultiline(text: string): boolean {
  return text.trim().includes('\n');
}

/** Writes a string as a TypeScript string literal. */
export function stringLiteral(text: string): string {
  if (isMultiline(text)) return templateLiteral([text], []);
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const escaped = text
    .replaceAll('\\', '\\\\')
    .replaceAll(quote, `\\${quote}`)
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t');
  return `${quote}${escaped.replace(UNPRINTABLE, escapeCharacter)}${quote}`;
}

/** Writes a template literal that alternates between `texts` and `expressions`. */
export function templateLiteral(texts: readonly string[], expressions: readonly string[]): string {
  const body = texts
    .map((text, i) => escapeInTemplate(text) + (i < expressions.length ? `\${${expressions[i]}}` : ''))
    .join('');
  // A multi-line literal starts with an escaped newline, so that its first line is aligned with the others.
  return isMultiline(body) ? `\`\\\n${body}\`` : `\`${body.replaceAll('\n', '\\n')}\``;
}

function escapeInTemplate(text: string): string {
  const escaped = text.replace(/[\\`]|\$\{/g, '\\$&').replace(UNPRINTABLE, escapeCharacter);
  // Escape trailing whitespace. If an editor trimmed it, the pod template would change and the pods would restart.
  return escaped.replaceAll(' \n', '\\x20\n').replaceAll('\t\n', '\\t\n');
}

function escapeCharacter(character: string): string {
  if (character === '\r') return '\\r';
  return character
    .split('')
    .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .join('');
}
