/** Words that name a secret wherever they stand in a name. Some are glued to another word, as in PGPASSWORD and requirepass. */
const SECRET_WORD = new RegExp(
  [
    'password|passwd|passphrase|passcode|credential',
    '(?:secrets?|token|cookie|pwd|(?<!by|com)pass|(?:root|bind|admin)pw)$',
    '(?:api|access|secret|private|master|account|license|encryption|auth)keys?$',
    '^(?:pw|psk|creds|salt|pepper|masterauth|primaryauth|authorization)$',
  ].join('|'),
);
/** Words that name a secret only at the end of a name: NEO4J_AUTH is one, AUTH_BACKEND is not. */
const SECRET_ENDING = /^(?:auth|pin|keys?|encrypt|jwt|license)$/;
/** Last words of names that say something about a secret, such as where it is. */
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
]);
/** Keys of maps and tables, public keys, nginx's proxy_pass, etcd's cluster token, which only tells clusters apart, and its choice of a token type. */
const LOOKS_SECRET =
  /^keys?$|(?:topology|label|tag|group|index|field|primary|foreign|public|partition|routing|sort|cache|time|level|name|caller|message|stacktrace) keys?$|(?:proxy|fastcgi) pass$|initial cluster token$|etcd auth token$|pull secrets?$|allow empty|random root/;
/** A quick test that most names fail. */
const MAY_BE_SECRET = /pass|pw|secret|token|cookie|cred|key|auth|psk|salt|pepper|pin|encrypt|jwt|license/i;

/** Values that stand for a secret, or for the lack of one. */
const NO_SECRET = [
  /^(?:|true|false|yes|no|on|off|none|null|undefined|%s|<nil>|<no value>|\[object Object\])$/i,
  /^\$(?:[A-Z_][A-Z_\d]*|\d|\{\w+\}|\([\w.-]+\)|\((?:cat|echo|<)(?: ?["$/][^()]*\)?)?)$/,
  /^\{\{[^"']*\}\}$/,
  /^\/(?:etc|var|run|opt|usr|mnt|srv|data|certs?|tls|ssl|secrets?|config|vault|bitnami|tmp|home)\/[\w./-]*$/,
];

/** Whether a variable, flag or key of this name holds a secret, in any spelling: DB_PASSWORD, --requirepass, apiKey. */
export function isSecretName(name: string): boolean {
  if (!MAY_BE_SECRET.test(name)) return false;
  // The prefix of an annotation names its owner, such as external-secrets.io.
  const own = name.slice(name.lastIndexOf('/') + 1);
  const words: string[] =
    own
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z]+/g) ?? [];
  const last = words.at(-1) ?? '';
  // PASSWORD_APP_USER is the password of that user.
  const isAbout = ABOUT_A_SECRET.has(last) && !(last === 'user' && words.includes('password'));
  if (isAbout || LOOKS_SECRET.test(words.join(' '))) return false;
  return SECRET_ENDING.test(last) || words.some((word) => SECRET_WORD.test(word));
}

/** `value`, also misspelt: that is when a report shows its line. */
export function isValueKey(key: string): boolean {
  return /^v[alue]{2,5}s?$/i.test(key);
}

/** Whether a value is written out: it is no switch, no reference such as `$(PASSWORD)`, and no path of a file. */
export function isLiteral(value: string): boolean {
  return !NO_SECRET.some((pattern) => pattern.test(value.trim()));
}

/** Whether an annotation holds a digest, such as the `checksum/config` by which a chart restarts its pods. */
export function isChecksum(name: string, value: unknown): boolean {
  return /checksum|sha256|[-./]hash$/i.test(name) && /^(?:sha256:)?[\da-f]{32,128}$/.test(String(value));
}

/** Whether the whole value of a variable or key is a secret. */
export function isSecretSetting(name: string, value: string): boolean {
  return isSecretName(name) && isLiteral(value);
}
