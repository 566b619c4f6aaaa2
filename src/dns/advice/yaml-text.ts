import { Document, Scalar, visit } from 'yaml';

/**
 * Whether a string survives as a block literal in every YAML parser. Trailing spaces make kubectl print a quoted
 * string, Go's parser rejects a tab at the start of the first line, where it detects the indentation, and other line endings become LF.
 */
function literal(text: string): boolean {
  return (
    text.includes('\n') &&
    /^\n* *\S/.test(text) &&
    !/[ \t]$/m.test(text) &&
    /^[\n\t\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe]*$/.test(text)
  );
}

/**
 * Characters to escape: YAML 1.1 line breaks, which Go's parser folds, and characters that editors drop. They occur
 * only inside double-quoted strings.
 */
const BREAKS = /[\u007f-\u009f\u2028\u2029\ufeff]/g;

/** Strings that the yaml package leaves unquoted but other parsers misread: `=` in PyYAML, and `0o17` in Go. */
const TAKEN = /^(=|[-+]?0[xob][\da-f_]+)$/i;

/**
 * Serializes a value as YAML. Multi-line strings become block literals, or are quoted if a literal would alter them.
 * The output means the same in YAML 1.1 and 1.2, since kubectl, Helm and Ansible read an unquoted `yes` as a boolean.
 */
export function yamlText(value: unknown): string {
  const document = new Document(value, { compat: 'yaml-1.1' });
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value !== 'string') return;
      if (literal(node.value)) node.type = Scalar.BLOCK_LITERAL;
      else if (TAKEN.test(node.value) || /[^\x20-\x7e]/.test(node.value)) node.type = Scalar.QUOTE_DOUBLE;
    },
  });
  const text = document.toString({ lineWidth: 0, doubleQuotedMinMultiLineLength: Number.MAX_SAFE_INTEGER });
  return text.replace(BREAKS, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
