import type * as kplus from 'cdk8s-plus-28';

/** `$$` is an escaped dollar. */
const REFERENCE = /\$\$|\$\(([^)]+)\)/g;

/**
 * Adds variables to a container of a client. The kubelet replaces `$(NAME)` only with a variable that comes earlier, so they go before the first
 * one that refers to any of them. Without such a variable they go last. The user's own variables keep their order.
 */
export function addVariables({ env }: kplus.Container, added: Readonly<Record<string, kplus.EnvValue>>): void {
  const existing = Object.entries(env.variables).filter(([name]) => !(name in added));
  const firstReferrer = existing.findIndex(([, { value }]) => referencesIn(value).some((name) => name in added));
  const moved = firstReferrer < 0 ? [] : existing.slice(firstReferrer);
  // No line of cdk8s-plus has a method that removes or inserts a variable.
  const { _variables: variables } = env as unknown as { _variables: Record<string, kplus.EnvValue> };
  for (const [name] of moved) delete variables[name];
  for (const [name, value] of [...Object.entries(added), ...moved]) env.addVariable(name, value);
}

function referencesIn(value: unknown): string[] {
  return typeof value === 'string' ? [...value.matchAll(REFERENCE)].flatMap(([, name]) => name ?? []) : [];
}
