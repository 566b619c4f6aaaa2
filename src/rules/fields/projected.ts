import { FILE_OWNER, annotations, exact, exactWords, projectedPath } from './allow';
import { CHECKED_SELECTOR } from './metadata';
import { Allow, AllowWhole, sinceMinor } from './shape';
import { typed } from './typed';
import { isDnsLabel, isDnsSubdomain } from '../../model/identity/dns-names';
import { map } from '../../model/values/json';

/**
 * The first minor version that supports projected trust bundles and pod certificates (feature gates
 * ClusterTrustBundleProjection and PodCertificateRequest).
 */
export const CERTIFICATES = 37;

const DAY = 24 * 60 * 60;
/**
 * Limits of a certificate's lifetime in seconds: the minimum, the maximum and the maximum for kubernetes.io signers.
 */
const [SHORTEST, LONGEST, OF_KUBERNETES] = [3600, 91 * DAY, DAY];

/** Whether a value is a signer name such as `example.org/ca`: a domain of at least two labels, a slash and a path. */
function isSigner(value: string): boolean {
  const [domain, path = '', ...more] = value.split('/');
  return (
    more.length === 0 &&
    domain.includes('.') &&
    domain.length <= 253 &&
    domain.split('.').every(isDnsLabel) &&
    isDnsSubdomain(path)
  );
}
const signer = exact('a signer, such as example.org/ca', isSigner);

/** The name of a ClusterTrustBundle may have its signer as a prefix, as in `example.org:ca:name`. */
const bundleName = exact('the name of a ClusterTrustBundle', (value) => {
  const end = value.lastIndexOf(':');
  return isDnsSubdomain(value.slice(end + 1)) && !value.slice(0, Math.max(0, end)).includes('/');
});

const has = (value: unknown, field: string) => (map(value)[field] ?? undefined) !== undefined;

const oneBundle: AllowWhole = (value) => {
  if (has(value, 'name') === has(value, 'signerName')) {
    return has(value, 'name') ? { path: ['signerName'], expected: 'either name or signerName' } : 'name or signerName';
  }
  return has(value, 'name') && has(value, 'labelSelector')
    ? { path: ['labelSelector'], expected: 'either name or labelSelector' }
    : undefined;
};

const certificate: AllowWhole = (value) => {
  const { signerName, maxExpirationSeconds: seconds, credentialBundlePath, keyPath, certificateChainPath } = map(value);
  if (!credentialBundlePath && !keyPath && !certificateChainPath) {
    return 'credentialBundlePath, keyPath or certificateChainPath';
  }
  const longest = /^([^/]+\.)?kubernetes\.io\//.test(String(signerName)) ? OF_KUBERNETES : LONGEST;
  return Number.isInteger(seconds) && (seconds < SHORTEST || seconds > longest)
    ? { path: ['maxExpirationSeconds'], expected: `a number from ${SHORTEST} to ${longest}` }
    : undefined;
};

const file: Allow = (value, minor) => (value === '' ? undefined : projectedPath(value, minor));
const prefixed: Allow = (value, minor) =>
  annotations(value, minor) ??
  (Object.keys(map(value)).every((key) => key.includes('/'))
    ? undefined
    : 'keys with a domain prefix, such as example.org/name');

export const TRUST_BUNDLE = sinceMinor(
  CERTIFICATES,
  typed(
    'ClusterTrustBundleProjection',
    { name: bundleName, signerName: signer, labelSelector: CHECKED_SELECTOR, path: projectedPath, user: FILE_OWNER },
    ['path'],
    oneBundle,
  ),
);

export const POD_CERTIFICATE = sinceMinor(
  CERTIFICATES,
  typed(
    'PodCertificateProjection',
    {
      signerName: signer,
      keyType: exactWords('RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519'),
      credentialBundlePath: file,
      keyPath: file,
      certificateChainPath: file,
      userAnnotations: prefixed,
      user: FILE_OWNER,
    },
    ['signerName', 'keyType'],
    certificate,
  ),
);
