import { SCALAR_STYLE, type ScalarNode, dump, visit } from 'js-yaml';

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

/** Strings that may be misread without quotes: `=` in PyYAML, `0O17` in Go, and `.`, which is a float in YAML 1.1. */
const MISREAD = /^([=.]|[-+]?0[xob][\da-f_]+)$/i;

/**
 * Serializes a value as YAML. Multi-line strings become block literals, or are quoted if a literal would alter them.
 * The output means the same in YAML 1.1 and 1.2, since kubectl, Helm and Ansible read an unquoted `yes` as a boolean.
 */
export function yamlText(value: unknown): string {
  return dump(value, {
    lineWidth: -1,
    quoteStyle: 'double',
    noRefs: true,
    skipInvalid: true,
    transform: (documents) => visit(documents, (node) => void (node.kind === 'scalar' && chooseStyle(node))),
  });
}

function chooseStyle(node: ScalarNode): void {
  if (literal(node.value)) node.style = SCALAR_STYLE.LITERAL_BLOCK;
  else if (MISREAD.test(node.value) || /[^\x20-\x7e]/.test(node.value)) node.style = SCALAR_STYLE.DOUBLE_QUOTED;
}
