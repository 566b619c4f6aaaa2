/**
 * Functions that format a YAML scalar. They return undefined if it needs several lines, or its form depends on its
 * position.
 */
export interface Scalars {
  readonly value: (scalar: unknown) => string | undefined;
  readonly key: (key: string) => string | undefined;
}

/**
 * Writes plain JSON as block-style YAML in a single pass. This is enough for most manifests.
 *
 * @returns the YAML with a final newline, or undefined for unsupported input: a root that is empty or not a map, an
 * object that occurs twice (which needs an anchor), a class instance, or a multi-line string
 */
export function yamlText(object: unknown, scalars: Scalars): string | undefined {
  const document = new Document(scalars);
  return isMap(object) && isFilled(object) && document.block(object, '', '')
    ? `${document.lines.join('\n')}\n`
    : undefined;
}

/** Collects the lines of a YAML document. Its methods return false for a value that they cannot write. */
class Document {
  public readonly lines: string[] = [];
  private readonly seen = new Set<unknown>();

  constructor(private readonly scalars: Scalars) {}

  /**
   * Writes a non-empty map or list.
   *
   * @param lead the prefix of the first line
   * @param indent the prefix of the other lines
   */
  public block(value: object, lead: string, indent: string): boolean {
    if (this.seen.has(value)) return false;
    this.seen.add(value);
    if (Array.isArray(value)) return this.list(value, lead, indent);
    return isMap(value) && this.map(value, lead, indent);
  }

  private map(value: Record<string, unknown>, lead: string, indent: string): boolean {
    const inner = `${indent}  `;
    let start = lead;
    for (const key of Object.keys(value)) {
      const word = this.scalars.key(key);
      if (word === undefined) return false;
      const item = value[key];
      const filled = isFilled(item);
      if (filled) this.lines.push(`${start}${word}:`);
      if (!(filled ? this.block(item, inner, inner) : this.line(`${start}${word}: `, item))) return false;
      start = indent;
    }
    return true;
  }

  private list(value: readonly unknown[], lead: string, indent: string): boolean {
    const inner = `${indent}  `;
    let start = lead;
    for (const item of value) {
      if (!(isFilled(item) ? this.block(item, `${start}- `, inner) : this.line(`${start}- `, item))) return false;
      start = indent;
    }
    return true;
  }

  /** Writes a scalar, or an empty map or list. */
  private line(start: string, value: unknown): boolean {
    const word = typeof value === 'object' && value !== null ? this.empty(value) : this.scalars.value(value);
    if (word === undefined) return false;
    this.lines.push(start + word);
    return true;
  }

  private empty(value: object): string | undefined {
    if (this.seen.has(value)) return undefined;
    this.seen.add(value);
    if (Array.isArray(value)) return '[]';
    return isMap(value) ? '{}' : undefined;
  }
}

function isMap(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.getPrototypeOf(value) === Object.prototype &&
    !('toJSON' in value)
  );
}

function isFilled(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.length > 0;
  for (const _ in value) return true;
  return false;
}
