import { stringLiteral } from './strings';
import { oneLine } from '../../text/printable';

/** A piece of the program. Values of the input become code through `literal()` and `comment()` alone, so they never run. */
export class Code {
  /** @param uses the identifiers in it, which decide what is imported and which results need a variable */
  constructor(
    readonly text: string,
    readonly uses: ReadonlySet<string> = new Set(),
  ) {}
}

const IDENTIFIERS = /(?<![.\w])[A-Za-z_]\w*/g;
const PLAIN_KEY = /^[A-Za-z_]\w*$/;
/** A list or mapping longer than this gets a line for each entry. The formatter keeps that choice, and does the rest. */
const SHORT = 84;

/** Code that we wrote ourselves, never a text of the input. */
export function source(text: string): Code {
  return new Code(text, new Set(text.match(IDENTIFIERS)));
}

/** Tag for templates of code: each `${value}` is written as a literal, unless it is code already. */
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

/** JSON as code. It may contain code; keys without a value are left out. */
export function literal(value: unknown): Code {
  if (value instanceof Code) return value;
  if (typeof value === 'string') return new Code(stringLiteral(value));
  if (Array.isArray(value)) return bracketed('[', value.map(literal), ']');
  if (typeof value === 'object' && value !== null) return bracketed('{', properties(value), '}');
  return new Code(String(value));
}

/** `{ ...base, more }`. */
export function extended(base: Code, more: object): Code {
  return bracketed('{', [code`...${base}`, ...properties(more)], '}');
}

/** A call without the undefined arguments at its end. */
export function call(callee: Code, ...args: unknown[]): Code {
  while (args.length > 0 && args.at(-1) === undefined) args.pop();
  return code`${callee}(${joined(args.map(literal), ', ')})`;
}

/** Line comments, wrapped between words. */
export function comment(text: string): Code {
  const lines = oneLine(text).match(/\S.{0,108}(?= |$)|\S+/g) ?? [];
  // The compiler and the formatter obey comments that contain these words.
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
  // Written plainly, the first sets the prototype, and a template is no key.
  if (key === '__proto__' || key.includes('\n')) return code`[${key}]`;
  return PLAIN_KEY.test(key) ? new Code(key) : literal(key);
}

function bracketed(open: string, entries: readonly Code[], close: string): Code {
  const line = joined(entries, ', ');
  if (line.text.length <= SHORT && !line.text.includes('\n')) return new Code(`${open}${line.text}${close}`, line.uses);
  return new Code(`${open}\n${entries.map(({ text }) => text).join(',\n')}\n${close}`, line.uses);
}
