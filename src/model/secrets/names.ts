import { looksLikeSetting } from './plain-values';

/** Words that indicate a secret anywhere in a name. Some may be joined to another word, as in PGPASSWORD. */
const SECRET_WORD = new RegExp(
  [
    'password|passwd|passphrase|passcode|credential',
    '(?:secrets?|token|authtok|cookie|pwd|(?<!by|com)pass|(?:root|bind|admin)pw)$',
    '(?:api|access|secret|private|master|account|license|encryption|auth)keys?$',
    '^(?:pw|psk|creds|salt|pepper|masterauth|primaryauth|authorization)$',
  ].join('|'),
);
/** Words that name a secret only at the end of a name: NEO4J_AUTH is one, AUTH_BACKEND is not. */
const SECRET_ENDING = /^(?:auth|pin|keys?|encrypt|jwt|license)$/;
/** Names of several tokens. Others, such as `num_tokens`, count something. */
const TOKENS = /^tokens$|\b(?:auth|api|access|bearer|admin|acl) tokens\b/;
/** A name that ends in one of these words describes a secret but does not hold it, as in PASSWORD_FILE. */
const ABOUT_A_SECRET = new Set([
  'file',
  'filename',
  'path',
  'dir',
  'directory',
  'location',
  'name',
  'namespace',
  'ref',
  'url',
  'uri',
  'endpoint',
  'host',
  'port',
  'user',
  'username',
  'enabled',
  'disabled',
  'required',
  'method',
  'mode',
  'type',
  'provider',
  'plugin',
  'policy',
  'class',
  'algorithm',
  'encryption',
  'format',
  'length',
  'size',
  'count',
  'ttl',
  'timeout',
  'interval',
  'lifetime',
  'expiry',
  'expiration',
  'seconds',
  'ms',
  'version',
  'backend',
  'engine',
  'source',
  'strategy',
  'scheme',
  'mechanism',
  'mechanisms',
  'samesite',
  'domain',
  'secure',
  'httponly',
  'age',
  'duration',
  'period',
  'days',
  'issuer',
  'audience',
  'region',
  'profile',
]);
/**
 * Names that look secret but are not: keys of maps and tables, public keys, nginx's proxy_pass, etcd's cluster token
 * (which only identifies the cluster) and etcd's token type.
 */
const LOOKS_SECRET =
  /^keys?$|(?:topology|label|tag|group|index|field|primary|foreign|public|partition|sort|cache|time|level|name|caller|message|stacktrace) keys?$|(?:proxy|fastcgi) pass$|initial cluster token$|etcd auth token$|pull secrets?$|allow empty|random root/;
/** A name that ends in such a word holds a password, even if that is an ordinary word. */
const PASSWORD_ENDING = /(?:passwords?|passwd|passphrase|passcode|pass|pwd|pw|masterauth|primaryauth)["']?$/i;
/** Cassandra's position in the ring. */
const RING_POSITION = /initial_token=-?\d[\d, -]*$/i;
/** A cheap pre-check that rules out most names. */
const MAY_BE_SECRET = /pass|pw|secret|token|cookie|cred|key|auth|psk|salt|pepper|pin|encrypt|jwt|license/i;

/** Values that are not secrets themselves: booleans, empty values, variable references, templates and file paths. */
const NO_SECRET = [
  /^(?:|true|false|yes|no|on|off|none|null|undefined|%s|<nil>|<no value>|\[object Object\])$/i,
  /^\$(?:[A-Z_][A-Z_\d]*|\d|\{\w+\}|\([\w.-]+\)|\((?:cat|echo|<)(?: ?["$/][^()]*\)?)?)$/,
  /^\{\{[^"']*\}\}$/,
  /^\/(?:etc|var|run|opt|usr|mnt|srv|data|certs?|tls|ssl|secrets?|config|vault|bitnami|tmp|home)\/[\w./-]*$/,
];

/** Whether a variable, flag or key of this name holds a secret, in any spelling: DB_PASSWORD, --requirepass, apiKey. */
export function isSecretName(name: string): boolean {
  if (!MAY_BE_SECRET.test(name)) return false;
  const words = wordsOf(name);
  const last = words.at(-1) ?? '';
  // PASSWORD_APP_USER is the password of that user.
  const isAbout = ABOUT_A_SECRET.has(last) && !(last === 'user' && words.includes('password'));
  if (isAbout || LOOKS_SECRET.test(words.join(' '))) return false;
  return SECRET_ENDING.test(last) || TOKENS.test(words.join(' ')) || words.some((word) => SECRET_WORD.test(word));
}

/** Whether a name ends in a word such as `file` or `timeout`, which describes something other than a secret. */
export function describesSecret(name: string): boolean {
  return ABOUT_A_SECRET.has(wordsOf(name).at(-1) ?? '');
}

function wordsOf(name: string): string[] {
  // The prefix of an annotation names its owner, such as external-secrets.io.
  const own = name.slice(name.lastIndexOf('/') + 1);
  return (
    own
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z]+/g) ?? []
  );
}

export function isPasswordName(name: string): boolean {
  return PASSWORD_ENDING.test(name) && isSecretName(name);
}

/** Whether a value is shown although its name suggests a secret, as in `authorization: enabled`. */
export function isOrdinaryValue(name: string, value: string): boolean {
  return (looksLikeSetting(value) && !isPasswordName(name)) || RING_POSITION.test(`${name}=${value}`);
}

/** Whether a key is `value` or a misspelling of it. Reports print the line of a misspelt key. */
export function isValueKey(key: string): boolean {
  return /^v[alue]{2,5}s?$/i.test(key);
}

/** Whether a value is a literal, and not a boolean, a reference such as `$(PASSWORD)` or a file path. */
export function isLiteral(value: string): boolean {
  return !NO_SECRET.some((pattern) => pattern.test(value.trim()));
}

/** Whether an annotation holds a digest, such as the `checksum/config` by which a chart restarts its pods. */
export function isChecksum(name: string, value: unknown): boolean {
  return /checksum|sha256|[-./]hash$/i.test(name) && /^(?:sha256:)?[\da-f]{32,128}$/.test(String(value));
}

/** Whether the whole value of a variable or key is a secret. */
export function isSecretSetting(name: string, value: string): boolean {
  return isSecretName(name) && isLiteral(value) && !isOrdinaryValue(name, value);
}
