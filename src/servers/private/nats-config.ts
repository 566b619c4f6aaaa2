/**
 * Booleans, numbers, sizes, lists and blocks. Other values are quoted, or NATS would read the duration `2m` as two
 * million.
 */
const UNQUOTED = /^(true|false|-?\d+|\d+[KMGT]i?B?|\[.*\]|\{.*\})$/;

/**
 * Formats settings for nats.conf. A dotted name becomes a block: `jetstream.domain` gives `jetstream { domain: … }`.
 */
export function natsConfig(settings: Readonly<Record<string, string>>): string {
  const lines: string[] = [];
  const blocks = new Map<string, Record<string, string>>();
  for (const [path, value] of Object.entries(settings)) {
    const [name, ...rest] = path.split('.');
    if (rest.length > 0) blocks.set(name, { ...blocks.get(name), [rest.join('.')]: value });
    else lines.push(`${name}: ${UNQUOTED.test(value) ? value : `"${value.replace(/["\\]/g, '\\$&')}"`}`);
  }
  return [
    ...lines,
    ...[...blocks].map(([name, block]) => `${name} {\n${natsConfig(block).replace(/^/gm, '  ')}\n}`),
  ].join('\n');
}
