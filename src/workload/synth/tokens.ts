import { Lazy } from 'cdk8s';

/** What is behind a token of cdk8s, as far as it is known now; any other value is itself. */
export function resolvedValue<T>(value: T): T | undefined {
  const token = value as any;
  if (!isToken(token)) return value;
  try {
    return resolvedValue(token instanceof Lazy ? token.produce() : token.resolve());
  } catch {
    return undefined;
  }
}

export function isToken(value: unknown): boolean {
  return value instanceof Lazy || typeof (value as any)?.resolve === 'function';
}
