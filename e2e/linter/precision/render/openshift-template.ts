import { parse, stringify } from 'yaml';

interface Template {
  readonly objects: readonly unknown[];
  readonly parameters?: ReadonlyArray<{ readonly name: string; readonly value?: unknown }>;
}

/** The objects of an OpenShift Template, with the default values of its parameters. */
export function renderTemplate(text: string): string {
  const { objects, parameters = [] }: Template = parse(text);
  const defaults = new Map(parameters.map(({ name, value }) => [name, String(value ?? '')]));

  const substitute = (_key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return value;
    // Double braces insert a value that need not be a string.
    const [, typed] = /^\$\{\{(\w+)\}\}$/.exec(value) ?? [];
    if (defaults.has(typed)) return parse(defaults.get(typed)!);
    return value.replace(/\$\{(\w+)\}/g, (reference, name) => defaults.get(name) ?? reference);
  };
  const processed: unknown[] = JSON.parse(JSON.stringify(objects), substitute);
  return processed.map((object) => stringify(object, { version: '1.1' })).join('---\n');
}
