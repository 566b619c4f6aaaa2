/**
 * CoreDNS expands environment variables while it parses, but our parser keeps `{$NAME}` and `{%NAME%}`. To compare the
 * two, every variable gets a value that contains its name, and our tokens are expanded with those values.
 */
export class Variables {
  private readonly values = new Map<string, string>();

  /** Every variable that has been seen so far. */
  public get env(): Record<string, string> {
    return Object.fromEntries(this.values);
  }

  /** Replaces the variables in a text with their values. */
  public expand(text: string): string {
    return this.replace(this.replace(text, '{%', '%}'), '{$', '}');
  }

  /**
   * As in CoreDNS, a reference ends at the first closing mark, an empty name stops the expansion, and a substituted
   * value is scanned again.
   */
  private replace(text: string, open: string, close: string): string {
    let result = text;
    for (let start = result.indexOf(open); start >= 0; start = result.indexOf(open)) {
      const end = result.indexOf(close, start);
      if (end <= start + open.length) break;
      const reference = result.slice(start, end + close.length);
      result = result.replaceAll(reference, () => this.value(reference.slice(open.length, -close.length)));
    }
    return result;
  }

  private value(name: string): string {
    // The operating system does not allow these characters in the name of a variable.
    if (/[=\0]/.test(name)) return '';
    // The value has no braces, so that it starts no new reference. It keeps the line breaks of the name, because they
    // affect line numbers.
    const value = `«${name.replace(/[{}$%]/g, '')}»`;
    this.values.set(name, value);
    return value;
  }
}
