// Finds secrets in command arguments. The patterns use bounded repetition, so that matching takes linear time.
import { isLiteral, isSecretName } from './names';
import { type Span, endOf } from './spans';
import { namesUsers, pairAt } from './user-pairs';
import { unlessOrdinary, valuesAfter, wordAt } from './value-extent';

const pattern = (...parts: readonly RegExp[]) => new RegExp(parts.map(({ source }) => source).join(''), 'gim');

/** The separator between two words of a command, in a shell or in a YAML or JSON list. */
const GAP = /(?:["']?,\s{0,80}|["']?\r?\n[ \t]*- +| +\\\r?\n\s*|[ \t]+)/;
/** Further words of the same command. */
const WORDS = /(?:[^\n;|&]|(?<=[\\,])\n|\n(?= *- )){0,400}?[\s"']/;
const REST_OF_COMMAND = /(?:[^\n;|&]|(?<=\S)[;|&](?=\S)|(?<=[\\,])\n|\n(?= *- )){0,1000}/y;
const ONE_WORD = /[^\s,]{1,200}/;
const NO_FLAG = /(?!["']?--|["']?-[a-z]\b|[|&<>]+\s)/;

/** A client of Redis, also where a variable such as `$CLI` holds its command. */
const REDIS_CLIENT =
  /(?:\b(?:redis|valkey|keydb)-(?:cli|benchmark)|\$\{?\w{0,40}(?:cli|redis|valkey)(?:_?(?:cmd|bin|command))?)\b/;
/** The command AUTH, as an argument of a client or piped into one. */
const REDIS_AUTH = new RegExp(
  `(?:${REDIS_CLIENT.source}${WORDS.source}|\\b(?:echo|printf)(?: -\\w+)? ["']?(?=.{1,200}\\| ?(?:redis|valkey|nc\\b)))auth2?`,
);
/** AUTH takes a user before the password if two words follow it. */
const USER_OF_AUTH = /(?:"[^\n"]{1,80}"|'[^\n']{1,80}'|[^\s"',;|&)\\]{1,80}) +(?![\s|&;<>#)\\]|\d>|keys\b|$)/;

/** For each short flag, the programs that take a password after it. Flags are case-sensitive. */
const PROGRAMS_BY_FLAG: Readonly<Record<string, RegExp>> = {
  p: /mongo(?:stat|top|files)|couchbase-cli|cbq|cbbackupmgr|beeline|useradd|usermod|mysqlsh|iredis/,
  P: /sqlcmd|bcp|[iot]sql|mosquitto_(?:pub|sub|rr)|(?:un)?zip|ipmitool|asadm|asinfo|aql/,
  w: /ldap[a-z]{3,7}|vsql/,
  s: /ldappasswd|slappasswd/,
  t: /influx/,
  k: /openssl/,
  a: /iredis|memtier_benchmark|redis-shake/,
  c: /snmp[a-z]{3,8}/,
  A: /snmp[a-z]{3,8}/,
  X: /snmp[a-z]{3,8}/,
};

/** Patterns for the text directly before a secret argument, such as `redis-cli -a `. */
const BEFORE_A_WORD = [
  pattern(REDIS_CLIENT, WORDS, /-a/, GAP, /(?!-[a-z] )/),
  pattern(REDIS_AUTH, GAP, new RegExp(`(?:${USER_OF_AUTH.source})?`)),
  // In a list, the word after AUTH may be the user or the password, so both words are hidden.
  pattern(REDIS_AUTH, GAP, ONE_WORD, /(?:["']?,\s{0,80}|["']?\r?\n[ \t]*- +| +\\\r?\n\s*)/, NO_FLAG),
  pattern(/\b(?:mysql|mariadb-)admin\b/, WORDS, /(?:password|-p)/, GAP, /(?!["']?-)/),
  new RegExp(`\\b(?:mysql|mariadb|mariabackup|xtrabackup|7z|unrar)${WORDS.source}-p(?![\\s,]|["'][,\\]])`, 'g'),
  pattern(
    /\b(?:mongo(?:sh|dump|restore|import|export)?|cqlsh|sshpass|cypher-shell|rabbitmqadmin|sqlcmd|influx|login)(?=[\s"',])/,
    WORDS,
    /-p/,
    GAP,
  ),
  new RegExp(`\\b(?:sshpass|mongo(?:sh|dump|restore)?)(?=[\\s"',])${WORDS.source}-p(?=\\w)(?!ort|assword)`, 'g'),
  ...Object.entries(PROGRAMS_BY_FLAG).map(
    ([flag, { source }]) =>
      new RegExp(`\\b(?:${source})(?=[\\s"',])${WORDS.source}-${flag}${GAP.source}${NO_FLAG.source}`, 'g'),
  ),
  // After a user, -p is the password for any program, unless it is a port.
  pattern(/(?<![\w-])(?:-u|--user(?:name)?)/, GAP, ONE_WORD, GAP, /["']?-p/, GAP, NO_FLAG, /(?!["']?\d+\b)/),
  pattern(/\b(?:curl|etcdctl)\b/, WORDS, /(?:-[a-z]{0,8}?u|--user|--proxy-user|add)[=\s"',-]{0,40}[\w.@${}()-]{1,80}:/),
  pattern(/\b(?:https?|ab|hey|xh)(?=[\s"',])/, WORDS, /-a/, GAP, /["']?[\w.@-]{1,80}:/),
  pattern(/\b(?:smbclient|rpcclient|lftp)\b/, WORDS, /-u/, GAP, /["']?[\w.@\\/-]{1,80}[%,](?=\S)/),
  pattern(/\b(?:stats[ \t]+auth|addauth["', \t]{1,9}digest)/, GAP, /["']?[\w.@${}-]{1,80}:/),
  pattern(/(?<![\w./-])(?:(?:re)?set(?:-[a-z]+){0,2}|insecure)-password/, /(?: --[\w=-]{1,80}){0,5}/, GAP, NO_FLAG),
  pattern(/\bETCDCTL_USER=["']?[\w-]{1,80}:/),
  pattern(/\b(?:auth-pass|add_user|change_password|authenticate_user)/, GAP, ONE_WORD, GAP),
  pattern(/\bmc (?:alias set|config host add)/, GAP, ONE_WORD, GAP, ONE_WORD, GAP, ONE_WORD, GAP),
  pattern(/\bmc admin user add/, GAP, ONE_WORD, GAP, ONE_WORD, GAP),
  pattern(/\b(?:htpasswd -c?B?b[cB]{0,2}|mosquitto_passwd(?: -c)? -b(?: -c)?)/, GAP, ONE_WORD, GAP, ONE_WORD, GAP),
  pattern(/\b(?:(?:vault|bao) (?:login|operator unseal)|rclone obscure)/, GAP, /(?!["']?-)/),
  pattern(/\b(?:echo|printf)(?: -n)? (?=\S{1,200} ?[|>][^\n;&]{0,80}?(?:passw|pgpass|cookie|keystore|keyfile))/),
  pattern(/(?<![^\s"'])(?:pass|password|pwd):(?=\w)/),
  pattern(/\b(?:requirepass|masterauth|primaryauth)/, GAP),
  pattern(
    /\b(?:password(?:\(|\s{1,80})|identified\s{1,80}(?:with\s\S{1,80}\s{1,80})?(?:by|as)\s{1,80})[EN]?(?=\\?["'][^\s,])/,
  ),
  pattern(/\bset password for \S{1,200} ?= ?(?=["'])/),
  // HAProxy's check of a Redis server.
  pattern(/\bsend[ \t]+["']?AUTH\\? (?!\$)/),
  // Options of the CoreDNS plugins etcd, route53 and tsig, which have a user or a key's name before the secret.
  pattern(
    /^[ \t]{0,80}(?:credentials|aws_access_key|secret)[ \t]{1,80}[^\s=:{]{1,200}[ \t]{1,80}(?=[^\s{#]{1,400}[ \t]{0,80}$)/,
  ),
  pattern(/\.auth\([^,\n]{1,80}, ?/),
  pattern(/\buser_\w{1,80}=(?=\\?")/),
];
/** A flag with its value in the next word. */
const FLAG = pattern(/(?<![\w*-])[-\u2013\u2014]{1,2}([a-z][\w.-]{0,80})/, GAP, NO_FLAG);

/** Commands that take `name value` pairs: `aws configure set`, `rclone config create`, `git config`, `CONFIG SET`. */
const SETS_VALUES = new RegExp(
  `\\b(?:(?:config|configure|sentinel|settings?)${GAP.source}["']?(?:set|create|update|password|add)` +
    `|git config|set-config|config:set|setenv|set_parameter)(?=[\\s"',])`,
  'gim',
);
const NAME_BEFORE_VALUE = pattern(/(?<=[\s"'])([a-z_/][\w./:-]{1,120})/, GAP, NO_FLAG);

/** The start of a Redis ACL user definition: in a file, as an option or in `ACL SETUSER`. */
const REDIS_USER = pattern(/\b(?:set)?user/, GAP);
const REDIS_RULE = /[\s"'](?:on|off|allkeys|allcommands|resetpass|[~&]\S*\*|\+@\w+)(?![^\s"',])/;
/**
 * In a Redis ACL rule, `>` adds a password and `<` removes one. Shell redirections such as `>/dev/null` are skipped.
 */
const REDIS_PASSWORD = /(?<=[\s"'])\\?[><](?![\s>&<]|\/dev\/)/g;

/** Finds the secrets that are passed to a command as separate arguments. */
export function spansInCommand(text: string): Span[] {
  if (!/[\s,:=]/.test(text.trim())) return [];
  return [
    ...valuesAfter(FLAG, text, (match) => valueOfFlag(text, match)),
    ...BEFORE_A_WORD.flatMap((before) => valuesAfter(before, text, (match) => wordAt(text, endOf(match)))),
    ...inArgumentsOf(SETS_VALUES, text, valuesOfSecretNames),
    ...inArgumentsOf(REDIS_USER, text, passwordsOfRedisUser),
  ];
}

function valueOfFlag(text: string, match: RegExpExecArray): Span | undefined {
  if (isSecretName(match[1])) return unlessOrdinary(match[1], text, wordAt(text, endOf(match)));
  return namesUsers(match[1]) ? pairAt(match[1], text, endOf(match)) : undefined;
}

/** Searches what follows each match of a global pattern, up to the end of that command. */
function inArgumentsOf(command: RegExp, text: string, search: (rest: string, command: string) => Span[]): Span[] {
  const spans: Span[] = [];
  command.lastIndex = 0;
  for (let match = command.exec(text); match !== null; match = command.exec(text)) {
    const offset = endOf(match);
    REST_OF_COMMAND.lastIndex = offset;
    const [rest] = REST_OF_COMMAND.exec(text)!;
    for (const { start, end } of search(rest, match[0])) spans.push({ start: offset + start, end: offset + end });
    command.lastIndex = offset + rest.length;
  }
  return spans;
}

function valuesOfSecretNames(words: string): Span[] {
  return valuesAfter(NAME_BEFORE_VALUE, words, (match) => {
    // Azure's account key is just called `key`.
    const isSecret = match[1] === 'key' || isSecretName(match[1]);
    return isSecret ? unlessOrdinary(match[1], words, wordAt(words, endOf(match))) : undefined;
  });
}

function passwordsOfRedisUser(rules: string, command: string): Span[] {
  if (!/^set/i.test(command) && !REDIS_RULE.test(rules)) return [];
  return [...rules.matchAll(REDIS_PASSWORD)]
    .map((match) => wordAt(rules, endOf(match)))
    .filter(({ start, end }) => isLiteral(rules.slice(start, end)));
}
