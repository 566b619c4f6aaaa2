import { FILE_OWNERS } from './gated-fields';
import type { Allow } from './shape';
import { isDnsLabel, isDnsSubdomain } from '../../model/identity/dns-names';
import { isCidr, isIp, withoutHostBits } from '../../model/values/addresses';
import { map } from '../../model/values/json';
import { badAnnotations, badLabels, isLabelValue, isQualifiedName } from '../../model/values/label-syntax';
import { parseQuantity } from '../../model/values/quantity';

/** Checks a string with a predicate; the empty string counts as unset. */
export const filled =
  (expected: string, holds: (value: string, minor: number) => boolean): Allow =>
  (value, minor) =>
    value === '' || holds(value, minor) ? undefined : expected;
/** Checks a string with a predicate, even if it is empty. */
export const exact =
  (expected: string, holds: (value: string, minor: number) => boolean): Allow =>
  (value, minor) =>
    holds(value, minor) ? undefined : expected;

/** Accepts one of these values, or the empty string, which selects the default. */
export const words = (...allowed: readonly string[]): Allow =>
  filled(allowed.join(' or '), (value) => allowed.includes(value));
/** One of these values; the empty string is invalid. */
export const exactWords = (...allowed: readonly string[]): Allow =>
  exact(allowed.join(' or '), (value) => allowed.includes(value));
/** Rejects the empty string, for fields where it does not select the default. */
export const notEmpty = (expected: string): Allow => exact(expected, (value) => value !== '');
export function range(min: number, max: number): Allow {
  const expected = max < 2 ** 31 ? `a number from ${min} to ${max}` : `a number of ${min} or more`;
  return (value) => (value >= min && value <= max ? undefined : expected);
}

/** Applies a check only from minor version `since` on, for a field that older versions parse and then drop. */
export const fromMinor =
  (since: number, allow: Allow): Allow =>
  (value, minor) =>
    minor < since ? undefined : allow(value, minor);

export const qualified = exact('a qualified name such as example.org/name', isQualifiedName);
export const qualifiedOrEmpty = filled('a qualified name such as example.org/name', isQualifiedName);
export const labelValue = exact('a label value: at most 63 letters, digits, "-", "_" and "."', isLabelValue);
export const dnsLabel = exact('a DNS label: at most 63 lower-case letters, digits and inner hyphens', isDnsLabel);
export const dnsSubdomain = exact('a DNS name in lower case', isDnsSubdomain);
/** A DNS search domain. Kubernetes 1.33 and later also accept "." and underscores (gate RelaxedDNSSearchValidation). */
export const searchDomain = exact('a DNS name in lower case', (value, minor) =>
  minor < 33
    ? isDnsSubdomain(value.replace(/\.$/, ''))
    : value.length <= 253 &&
      (value === '.' || /^_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*\.?$/.test(value)),
);
export const labels: Allow = (value) => entries('valid label keys and values', badLabels(value));
export const annotations: Allow = (value) => {
  const bad = badAnnotations(value);
  return (
    entries(
      'keys that are qualified names',
      bad.filter(({ at }) => at.length > 0),
    ) ?? (bad.length > 0 ? 'at most 262144 bytes of annotations, counting keys and values' : undefined)
  );
};
export const ip = exact('an IP address', isIp);
/** For a range that older versions accept, an example would be mistaken for the range that it means. */
export const cidr: Allow = (value, minor) => {
  if (isCidr(value, minor)) return undefined;
  const same = withoutHostBits(value);
  return same === undefined
    ? 'a CIDR range such as 10.0.0.0/8'
    : `a CIDR range without host bits (${same} is the same range)`;
};
export const clusterIp = filled('None or an IP address', (value, minor) => value === 'None' || isIp(value, minor));
/** Accepts an IP address that is reachable from outside a node. */
export const externalIp = exact(
  'an IP address that is neither unspecified, loopback nor link-local',
  (value, minor) =>
    isIp(value, minor) && !/^(0\.0\.0\.0$|127\.|169\.254\.|224\.0\.0\.|::$|::1$|fe[89ab]|ff02)/i.test(value),
);
/** Accepts a port number or a port name. */
export const port: Allow = (value) => {
  if (typeof value === 'number') return range(1, 65535)(value, 0);
  const isPortName = /^(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*$/.test(value);
  return isPortName ? undefined : 'a number from 1 to 65535 or the name of a port';
};
/** Like `port`, but also accepts 0 and '', with which a targetPort defaults to the Service's port. */
export const optionalPort: Allow = (value, minor) => (value === 0 || value === '' ? undefined : port(value, minor));
export const configKey = exact(
  'a key: letters, digits, "-", "_" and "."',
  (value) => /^[-._a-zA-Z0-9]{1,253}$/.test(value) && value !== '.' && !value.startsWith('..'),
);
/** An `envFrom` prefix: letters, digits, "_", "-" and "." before 1.32, and any printable ASCII except "=" since. */
export const envPrefix: Allow = (value, minor) => {
  const isValid =
    minor >= 32
      ? /^[ -<>-~]*$/.test(value)
      : value === '' || (/^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(value) && value !== '.' && !value.startsWith('..'));
  return isValid ? undefined : 'a valid prefix for environment variable names';
};
export const headerName = exact('the name of a header: letters, digits and hyphens', (value) =>
  /^[-A-Za-z0-9]+$/.test(value),
);
export const sysctl = exact('the name of a kernel parameter', (value) =>
  /^(?=.{1,253}$)([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/.test(value),
);
export const absolutePath = exact('an absolute path', (value) => value.startsWith('/'));
/** A path within a volume. */
export const innerPath = exact(
  'a relative path without ".."',
  (value) => !value.startsWith('/') && !value.split('/').includes('..'),
);
/** Like `innerPath`, but must not start with `..`, a prefix that the kubelet reserves for its own directories. */
export const projectedPath = exact(
  'a relative path without ".."',
  (value) => !value.startsWith('/') && !value.startsWith('..') && !value.split('/').includes('..'),
);
export const pathSegment = exact('a name without "/" and "%"', (value) => /^(?!\.{1,2}$)[^/%]*$/.test(value));
export const fileMode = range(0, 511);
/** The owner of a projected file. */
export const FILE_OWNER = fromMinor(FILE_OWNERS, range(0, 2 ** 31 - 1));
export const nonNegativeQuantity: Allow = (value) =>
  /^\s*-/.test(String(value)) ? 'a quantity that is not negative' : undefined;
export const positive: Allow = (value) => ((parseQuantity(value) ?? 0) > 0 ? undefined : 'a quantity greater than 0');
export const some: Allow = (value) => (value.length > 0 ? undefined : 'at least one entry');

/** Requires the entries of a list to have distinct values in `field`. */
export const unique =
  (field: string): Allow =>
  (value: any[]) => {
    const names = value.map((each) => map(each)[field]);
    return new Set(names).size === names.length ? undefined : `each ${field} only once`;
  };

/** Requires exactly one of the fields to be set. */
export const oneOf =
  (...fields: readonly string[]): Allow =>
  (value) =>
    countSet(value, fields) === 1 ? undefined : `one of ${fields.join(', ')}`;
/** Requires at least one of the fields to be set. */
export const anyOf =
  (...fields: readonly string[]): Allow =>
  (value) =>
    countSet(value, fields) > 0 ? undefined : `one of ${fields.join(', ')}`;

function countSet(value: unknown, fields: readonly string[]): number {
  return fields.filter((field) => (map(value)[field] ?? undefined) !== undefined).length;
}

function entries(expected: string, bad: ReadonlyArray<{ readonly problem: string }>): string | undefined {
  return bad.length === 0 ? undefined : `${expected}; here ${bad.map(({ problem }) => problem).join(', ')}`;
}
