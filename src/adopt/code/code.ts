import { stringLiteral } from './strings';
import { oneLine } from '../../text/printable';

/**
 * A fragment of generated code. Input values only enter through `literal()` and `comment()`, which escape them, so they
 * are never executed.
 */
export class Code {
  /** @param uses the identifiers in `text`; they decide what is imported and which results need a variable */
  constructor(
    readonly text: string,
    readonly uses: ReadonlySet<string> = new Set(),
  ) {}
}

const IDENTIFIERS = /(?<![.\w])[A-Za-z_]\w*/g;
const PLAIN_KEY = /^[A-Za-z_]\w*$/;
/** A list or object with more characters than this gets one line per entry. The formatter keeps those line breaks. */
const SHORT = 84;

/** Wraps trusted source code without escaping it. Never pass a string from the input. */
export function source(text: string): Code {
  return new Code(text, new Set(text.match(IDENTIFIERS)));
}

/** Template tag that builds code: each `${value}` is written as a literal, unless it is already a `Code`. */
export function code(parts: TemplateStringsArray, ...values: unknown[]): Code {
  return joined(
    parts.flatMap((part, i) => (i < values.length ? [source(part), literal(values[i])] : source(part))),
    '',
  );
}

export function joined(pieces: readonly Code[], separator: string): Code {
  return new Code(pieces.map(({ text }) => text).join(separator), new Set(pieces.flatMap(({ uses }) => [...uses])));
}

/** Groups of statements, with an empty line between two groups. */
export function paragraphs(groups: ReadonlyArray<readonly Code[]>): Code {
  return joined(
    groups.filter((group) => group.length > 0).map((group) => joined(group, '\n')),
    '\n\n',
  );
}

/** Writes a JSON value as a literal. Nested `Code` is kept as it is, and undefined properties are left out. */
export function literal(value: unknown): Code {
  if (value instanceof Code) return value;
  if (typeof value === 'string') return new Code(stringLiteral(value));
  if (Array.isArray(value)) return bracketed('[', value.map(literal), ']');
  if (typeof value === 'object' && value !== null) return bracketed('{', properties(value), '}');
  return new Code(String(value));
}

/** Generates the object literal `{ ...base, key: value }`, with the properties of `more`. */
export function extended(base: Code, more: object): Code {
  return bracketed('{', [code`...${base}`, ...properties(more)], '}');
}

/** Generates a function call, leaving out trailing undefined arguments. */
export function call(callee: Code, ...args: unknown[]): Code {
  while (args.length > 0 && args.at(-1) === undefined) args.pop();
  return code`${callee}(${joined(args.map(literal), ', ')})`;
}

/** Line comments, wrapped between words. */
export function comment(text: string): Code {
  const lines = oneLine(text).match(/\S.{0,108}(?= |$)|\S+/g) ?? [];
  // Break up `@ts-` and `dprint-`, which the compiler and the formatter would read as directives.
  return new Code(lines.map((line) => `// ${line.replace(/(@ts|dprint)-/g, '$1 ')}`).join('\n'));
}

/** The value of a property, with a comment above its key. */
export class Commented {
  constructor(
    readonly remark: string,
    readonly value: unknown,
  ) {}
}

function properties(object: object): Code[] {
  return Object.entries(object)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => {
      if (value instanceof Commented) return code`${comment(value.remark)}\n${propertyName(key)}: ${value.value}`;
      const isShorthand = value instanceof Code && value.text === key && value.uses.has(key);
      return isShorthand ? value : code`${propertyName(key)}: ${value}`;
    });
}

function propertyName(key: string): Code {
  // Use a computed key: a plain `__proto__` key would set the prototype, and a template literal is not a valid key.
  if (key === '__proto__' || key.includes('\n')) return code`[${key}]`;
  return PLAIN_KEY.test(key) ? new Code(key) : literal(key);
}

function bracketed(open: string, entries: readonly Code[], close: string): Code {
  const line = joined(entries, ', ');
  if (line.text.length <= SHORT && !line.text.includes('\n')) return new Code(`${open}${line.text}${close}`, line.uses);
  return new Code(`${open}\n${entries.map(({ text }) => text).join(',\n')}\n${close}`, line.uses);
}
