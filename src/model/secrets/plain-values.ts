// Values that a reviewer needs to see, and that nobody chooses as a secret.

/** Words that turn something on or off, or choose a mode. */
const SETTING_WORDS: ReadonlySet<string> = new Set(
  `true false yes no on off none null enable enabled disable disabled active inactive allow allowed deny denied reject
  always never auto automatic manual require required requested optional mandatory need needed want wanted prefer preferred
  strict lax permissive enforce enforced enforcing ignore skip open closed public private internal external local anonymous
  read write readonly readwrite verify full ca request if available given and any all only client
  secure insecure authenticator authorizer
  basic bearer digest plain plaintext simple native static trust peer ident pam ldap kerberos gssapi sasl saml oauth oauth2
  oidc openid jwt jwks tls mtls ssl x509 cert certificate keyfile rbac webhook iam md5 sha1 sha256 sha512 bcrypt argon2
  scram file env memory vault kubernetes aws gcp azure`.split(/\s+/),
);

const SCRAM = /^scram-sha-\d{1,3}$/i;

/** The part of a backup's file name after the name of the server: the time, and in a bucket the ids of its origin. */
export const BACKUP_STAMP = /-\d{8}T\d{6}Z(?:-[\da-f]{8}){0,2}/g;
const BACKUP_FILE = new RegExp(`^[a-z\\d./-]+${BACKUP_STAMP.source}(?:\\.[a-z\\d]+){0,3}$`);

/** Quotes and punctuation around a value, and a comment after it. */
const AROUND = /^\s*\\?["']?([\w./-]{1,300})\\?["']?[,;]?(?:\s+#.*)?\s*$/;

const MEASURES = [
  /^\d{1,3}(?:\.\d{1,3}){0,2}$/,
  /^\d{1,6}(?:ms|[smhdwy%]|[kKmMgGtT](?:i?[bB]|i)?)$/,
  // Addresses with ports, and a list of Erlang atoms such as RabbitMQ's enabled_plugins.
  /^(?:[a-z][a-z\d]{0,62}[.-][a-z\d.-]{1,250}(?::\d{2,5}){1,2}(?:,|$))+$/,
  /^\[[a-z][a-z\d_, ]*\]\.$/,
];

/** Whether a value consists of words such as `enabled` or `required`, or is the name of one of our backups. */
export function isPlainValue(value: string): boolean {
  const bare = AROUND.exec(value)?.[1];
  if (bare === undefined) return false;
  if (SETTING_WORDS.has(bare.toLowerCase()) || SCRAM.test(bare) || BACKUP_FILE.test(bare)) return true;
  // Words may be joined, as in `verify-full` and `RequireAnyClientCert`.
  return bare.split(/[_-]|(?<=[a-z])(?=[A-Z])/).every((word) => SETTING_WORDS.has(word.toLowerCase()));
}

/** Whether a value is plain, or has the form of a small number, a duration, a size, or a list of members or plugins. */
export function looksLikeSetting(value: string): boolean {
  return isPlainValue(value) || MEASURES.some((form) => form.test(value.trim()));
}
