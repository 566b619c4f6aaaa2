/** The name that every object of the template derives its own name from. */
export const PLACEHOLDER = 'placeholder';

/** The source of the raw variant, in which the objects of each profile are `ApiObject` literals. */
export function rawSource(profiles: ReadonlyArray<readonly object[]>): string {
  return [
    "const { ApiObject } = require('cdk8s');",
    "const { Construct } = require('constructs');",
    "const { measure } = require('./measure');",
    'const profiles = [',
    ...profiles.map((objects) => `  (name) => ${literal(objects)},`),
    '];',
    'measure((chart, name, index) => {',
    '  const group = new Construct(chart, name);',
    '  profiles[index % profiles.length](name).forEach((props, i) => new ApiObject(group, `object-${i}`, props));',
    '});',
    '',
  ].join('\n');
}

function literal(value: any): string {
  if (typeof value === 'string') {
    return value.includes(PLACEHOLDER) ? `\`${value.replaceAll(PLACEHOLDER, '${name}')}\`` : JSON.stringify(value);
  }
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  return `{ ${Object.entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}: ${literal(item)}`)
    .join(', ')} }`;
}
