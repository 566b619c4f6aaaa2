/** Reserved words of JavaScript, and identifiers that the generated program uses for other purposes. */
const RESERVED = new Set(
  `arguments async await break case catch class const continue debugger default delete do else enum eval export exports extends false
  finally for function if implements import in instanceof interface let module new null package private protected public require return static super switch
  this throw true try typeof undefined var void while with yield app chart id kplus scope volume`.split(/\s+/),
);

/** Allocates unique names for variables and construct ids. */
export class VariableNames {
  /** How often each name has been requested. */
  private readonly taken = new Map<string, number>();

  /** Reserves the first name that is free. If all are taken, appends a number to the last one. */
  take(...candidates: string[]): string {
    const preferred = candidates.find((name) => !this.taken.has(name)) ?? candidates.at(-1)!;
    const count = (this.taken.get(preferred) ?? 0) + 1;
    this.taken.set(preferred, count);
    return count === 1 ? preferred : this.take(`${preferred}${count}`);
  }

  /** Reserves a variable name such as `redis`. If that is taken or invalid, adds the kind: `redisContainer`. */
  variable(name: string, kind: string): string {
    const candidates = [name, withKind(name, kind)]
      .map(camelCase)
      .filter((preferred) => /^[a-z]/.test(preferred) && !RESERVED.has(preferred));
    return candidates.length > 0 ? this.take(...candidates) : this.take(camelCase(`${kind} ${name || 'unnamed'}`));
  }
}

/** Appends the kind unless the name ends with it: `config` becomes `config volume`, `config-volume` is unchanged. */
export function withKind(name: string, kind: string): string {
  return words(name).join('').endsWith(words(kind).join('')) ? name : `${name} ${kind}`;
}

export function camelCase(name: string): string {
  return words(name)
    .map((word, i) => (i === 0 ? word : word[0].toUpperCase() + word.slice(1)))
    .join('');
}

export function kebabCase(name: string): string {
  return words(name).join('-');
}

export function constantCase(name: string): string {
  return words(name).join('_').toUpperCase().replace(/^\d/, '_$&');
}

function words(name: string): string[] {
  return (
    name
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? []
  );
}
