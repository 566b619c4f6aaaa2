import { Lazy } from 'cdk8s';

/** Resolves a cdk8s token to its current value, or to undefined if that throws. Other values are returned unchanged. */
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
