/** DNS-1123 label. */
export const DNS_LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** DNS-1035 label: starts with a letter. */
export const LETTER_LABEL = /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Explains why a string is not a DNS-1123 label; undefined if it is one. */
export function labelFault(value: string): string | undefined {
  if (DNS_LABEL.test(value)) return undefined;
  if (value.length > 63) return `has ${value.length} characters, but a DNS label can have at most 63`;
  if (value.includes('.')) return 'contains dots, which a DNS label cannot';
  return 'is not a DNS label (lower-case letters, digits and inner hyphens)';
}
