import { Lazy } from 'cdk8s';
import { ENCODED_TOKEN } from '../../model/values/placeholders';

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

const ENCODED = new RegExp(ENCODED_TOKEN, 'g');

export function isTextWithToken(value: unknown): value is string {
  return typeof value === 'string' && value.search(ENCODED) >= 0;
}

/** Whether a string is one encoded token and nothing else. */
export function isSingleToken(text: string): boolean {
  return text.match(ENCODED)?.[0] === text;
}

/** Whether a value, or an item of a list, is a token of cdk8s or a string with an encoded token. */
export function containsToken(value: unknown): boolean {
  return Array.isArray(value) ? value.some(containsToken) : isToken(value) || isTextWithToken(value);
}

/** Changes the text around the encoded tokens, and keeps the tokens as they are. */
export function aroundTokens(text: string, change: (part: string) => string): string {
  const tokens = text.match(ENCODED) ?? [];
  return text
    .split(ENCODED)
    .map((part, index) => change(part) + (tokens[index] ?? ''))
    .join('');
}

/** The AWS CDK numbers its tokens from a random start in every run. CDK for Terraform always starts at 0. */
const RANDOMLY_NUMBERED = /\$\{Token\[[\w.:-]+\]\}/g;

export function hasRandomTokenNumbers(text: string): boolean {
  return text.search(RANDOMLY_NUMBERED) >= 0;
}

/** Makes text fit for a hash. */
export function withoutTokenNumbers(text: string): string {
  return text.replace(RANDOMLY_NUMBERED, '<token>');
}
