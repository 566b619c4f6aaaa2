import { type FieldPath, type Json, formatPath, isMap, text } from '../../model/values/json';
import type { ChangePlace } from '../engine/edit';

const CONTAINERS = new Map<unknown, string>([
  ['containers', 'container'],
  ['initContainers', 'init container'],
]);
const METADATA = new Map<unknown, string>([
  ['labels', 'label'],
  ['annotations', 'annotation'],
]);

/** A readable field name, with names in place of indices: `container db, variable PGDATA`, `spec.ports[sql].port`. */
export function fieldName({ object, path }: ChangePlace): string {
  const isInTemplate = path[0] === 'spec' && path[1] === 'template' && path.length > 3;
  const [holder, steps] = isInTemplate ? [object.spec?.template, path.slice(2)] : [object, path];
  const [top, group, item, ...rest] = steps;
  if (top === 'metadata' && METADATA.has(group) && item !== undefined) {
    return `${isInTemplate ? 'pod ' : ''}${METADATA.get(group)} ${item}`;
  }
  if (!isInTemplate || top !== 'spec') return withItemNames(object, path);
  if (!CONTAINERS.has(group) || item === undefined) return withItemNames(holder?.spec, steps.slice(1));
  const container = holder?.spec?.[group]?.[item];
  return [`${CONTAINERS.get(group)} ${nameOfItem(container) ?? item}`, ...withinContainer(container, rest)].join(', ');
}

export function nameOfItem(item: Json): string | undefined {
  return isMap(item) ? text(item.name ?? item.metadata?.name) || undefined : undefined;
}

function withinContainer(container: Json, steps: FieldPath): string[] {
  if (steps.length === 0) return [];
  const variable = steps[0] === 'env' ? nameOfItem(container?.env?.[steps[1]]) : undefined;
  if (variable === undefined) return [withItemNames(container, steps)];
  const isWhole = steps.length === 2 || steps[2] === 'value';
  return isWhole ? [`variable ${variable}`] : [`variable ${variable}`, formatPath(steps.slice(2))];
}

/** Formats a path with the names of list items in place of their indices. */
export function withItemNames(root: Json, steps: FieldPath): string {
  let value = root;
  return steps
    .map((step, i) => {
      value = value?.[step];
      const name = typeof step === 'number' ? nameOfItem(value) : undefined;
      const part = name === undefined ? formatPath([step]) : `[${name}]`;
      return i === 0 || part.startsWith('[') ? part : `.${part}`;
    })
    .join('');
}
