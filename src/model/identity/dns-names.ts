import { MAX_LABEL, MAX_NAME } from './names';

const LABEL_OF_ANY_LENGTH = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;

/** Whether a string has the characters of a DNS label, however long it is. A shell needs no quotes around such a string. */
export function hasLabelCharacters(value: string): boolean {
  return LABEL_OF_ANY_LENGTH.test(value);
}

/** Whether a string is a label by RFC 1123, as the name of a namespace must be. */
export function isDnsLabel(value: string): boolean {
  return value.length <= MAX_LABEL && hasLabelCharacters(value);
}

/** Whether a string is a label by RFC 1035, which starts with a letter, as the name of a Service must be. */
export function isRfc1035Label(value: string): boolean {
  return isDnsLabel(value) && /^[a-z]/.test(value);
}

/** Whether Kubernetes accepts a string as a DNS subdomain name. It limits only the total length, not that of each part. */
export function isDnsSubdomain(value: string): boolean {
  return value.length <= MAX_NAME && value.split('.').every(hasLabelCharacters);
}

/** Whether a name can exist in DNS, where each part must be a label. */
export function isDomain(value: string): boolean {
  return value.length <= MAX_NAME && value.split('.').every(isDnsLabel);
}

/** Explains why a string is not a DNS-1123 label; undefined if it is one. */
export function labelFault(value: string): string | undefined {
  if (isDnsLabel(value)) return undefined;
  if (value.length > 63) return `has ${value.length} characters, but a DNS label can have at most 63`;
  if (value.includes('.')) return 'contains dots, which a DNS label cannot';
  return 'is not a DNS label (lower-case letters, digits and inner hyphens)';
}
