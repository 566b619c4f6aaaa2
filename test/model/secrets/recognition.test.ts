import {
  Secrets,
  hideInText,
  isSecretName,
  isSecretSetting,
  literalPasswordsIn,
  masked,
  secretsIn,
  spansInYaml,
} from '../../../src/model/secrets';
import { hideSpans } from '../../../src/model/secrets/spans';

const planted = (text: string) => text.replace(/§/g, 'Zq7-x9Kw');
const hidden = (text: string) => text.replace(/§/g, '[hidden]');

test.each([
  'POSTGRES_PASSWORD',
  'PGPASSWORD',
  'MYSQL_PWD',
  'RABBITMQ_DEFAULT_PASS',
  'RABBITMQ_ERLANG_COOKIE',
  'AWS_SECRET_ACCESS_KEY',
  'NEO4J_AUTH',
  'REDISCLI_AUTH',
  'apiKey',
  'VAULT_DEV_ROOT_TOKEN_ID',
  'MONGODB_REPLICA_SET_KEY',
  'KAFKA_CLIENT_PASSWORDS',
  'SECRET_KEY_BASE',
  '--requirepass',
  'ssl.keystore.password',
  'Authorization',
])('a setting called %s is treated as a secret', (name) => {
  expect(isSecretName(name)).toBe(true);
});

test.each([
  'POSTGRES_PASSWORD_FILE',
  'POSTGRES_HOST_AUTH_METHOD',
  'secretName',
  'topologyKey',
  'tagKeys',
  'key',
  'num_tokens',
  'ETCD_INITIAL_CLUSTER_TOKEN',
  'CACHE_BYPASS',
  'external-secrets.io/owner',
])('a setting called %s is not treated as a secret', (name) => {
  expect(isSecretName(name)).toBe(false);
});

test('an empty value, "yes", a variable reference and a file path are not treated as passwords', () => {
  expect(
    ['', 'yes', '$(OTHER)', '${OTHER}', '/run/secrets/db', '$ecret', '${A:-b}'].filter((value) =>
      isSecretSetting('PASSWORD', value),
    ),
  ).toEqual(['$ecret', '${A:-b}']);
});

test.each([
  'postgres://app:§@db:5432/app',
  'redis://:§@a,redis://:§@b',
  'jdbc:mysql://db/app?user=a&password=§&ssl=true',
  'host=db password=§ user=a',
  'root:§@tcp(db)/',
  '--password=§',
  '-Dssl.keyStorePassword=§ -Xmx1g',
  'redis-server --requirepass § --port 1',
  'redis-cli -h db -a § ping',
  'mysqladmin -P3306 -uroot -p§ ping',
  'mongosh -u a -p "§"',
  'curl -u elastic:§ localhost',
  'etcdctl --user=root:§ get',
  'PGPASSWORD=§ psql',
  "export API_TOKEN='§'; run",
  'rabbitmqctl add_user a §',
  'port 1\nmasterauth §\n',
  'default_pass = §\nport = 1',
  'auth:\n  password: §\n  user: a',
  '{"token":"§","a":1}',
  '<password>§</password> <a>',
  'user a on >§ ~*',
  "CREATE USER a WITH PASSWORD '§';",
  "ALTER USER a IDENTIFIED BY '§'",
  'required password="§" user_admin="§";',
  'Bearer §',
  '-----BEGIN PRIVATE KEY-----§-----END',
  'jdbc:oracle:thin:app/§@db',
  'createUser({user:"a",pwd:"§"})',
  'db:5432:*:app:§',
  'htpasswd -b file app §',
  'openssl -passin pass:§',
  'app:§@db:5432/app',
  'echo "§" > .erlang.cookie',
  'mysqladmin -u root password §',
  'aws configure set aws_secret_access_key §',
  'aws configure set default.aws_session_token "§" --profile a; aws configure set region eu-west-1',
  'rclone config create r s3 provider AWS secret_access_key § region a',
  'rclone config create r azureblob account a \\\n  key §',
  '"[r]\\ntype = azureblob\\nkey = §\\n"',
  'npm config set //registry.example.org/:_authToken §',
  'redis-server --user app on >§ --port 1',
  "redis-cli ACL SETUSER app '>§' '<§' allkeys >/dev/null",
  'user app >§ >§ on +@all',
  'export SFTP_USERS="app:§"',
  'BROKER=app:§ run',
  'proxy --basic-user app:§ --listen a:80',
  'tool -u app -p § run',
  'ldapsearch -D cn=admin -w § -b dc=a',
  'mosquitto_pub -p 1883 -P § -t a',
  'mosquitto_passwd -b file app §',
  'influx backup -t § out',
  'smbclient //a/b -U app%§',
  'http -a app:§ example.org',
  'mongosh -p§',
  'vault operator unseal §',
  'mc admin user add s3 app §',
  'redis-cli AUTH app §',
  'redis-cli AUTH "$(id -un)" §',
  'redis-cli AUTH § > out',
  'redis-cli AUTH "§" | grep OK',
  'echo "AUTH app §" | redis-cli',
  ': "${DB_PASSWORD:=§}"; run',
  '$CLI -a § ping',
  '[ -n "$REDIS_CLI" -a -f a ]',
  'curl -suelastic:§ localhost',
  'stats auth admin:§',
  'zkCli.sh addauth digest bob:§',
  'sqlplus -s system/§@db',
  'neo4j-admin dbms set-initial-password §',
  '<name>ssl.keystore.password</name>\n<value>§</value>\n<name>size</name>\n<value>big</value>',
  '<property name="password" value="§"/><entry key="token">§</entry><password replace="1">§</password>',
  'a:\n  users:\n    bob: §\n    max: 10\n    al:\n      role: admin\n  size: big',
  'users:\n- bob: §\n- name: al\nserviceAccounts:\n  server: db',
  '{"users": {"bob": "§", "al": "§"}, "size": "big"}',
  'curl -H "Authorization: Bearer §" -X DELETE "http://es/logs"',
  'curl -H "Authorization: Bearer $T" -X DELETE http://es/logs',
  "curl -H 'X-Api-Key: §' -X DELETE http://es/logs",
  'psql -U app -p 5432',
  'id --user app >out',
  'docker run --user 1000:1000 --user root:root a',
  'KAFKA_SUPER_USERS=User:admin LISTENERS=CLIENT:SASL_SSL DB=db:5432 BASE=redis:alpine',
  'kubectl config set-context a --user b',
  'postgres:17@sha256:0123456789abcdef',
  'secret:\n  secretName: login',
  'redis-cli -a "$REDIS_PASSWORD" -p 6379',
  'mkdir -p /var/lib/mysql',
  'http://auth:8080/a@b',
  'mongod --auth --port 1',
  'echo ${AUTH:-}',
  '1@kafka-0:9093:Id,2@kafka-1:9093',
  "define( 'DB_PASSWORD', '§' ); define('DB_NAME', 'shop');",
  'System.setProperty("ssl.keyStorePassword", "§");',
  'PW = os.environ.get("DB_PASSWORD", "§")',
  'PASSWORD = os.environ["DB_PASSWORD"]',
  'PASSWORD = decode("§")',
  "conn = env('API_TOKEN', default='§')",
  "const a = process.env.DB_PASSWORD || '§';",
  "$config['db']['password'] = '§';",
  '[{rabbit, [{default_user, <<"app">>}, {default_pass, <<"§">>}]}].',
  '{password, "§"}',
  'password = """§"""\nport = 1',
  'password =\n  "§"\nport = 1',
  'db.password=\\\n  §\nport=1',
  "CREATE USER a\n  PASSWORD\n  '§';",
  "CREATE USER a IDENTIFIED WITH mysql_native_password\n  BY '§';",
  "INSERT INTO users(name, `password`, role) VALUES ('a, b', '§', 'c'),\n  (lower('d'), md5('§'), 'e'); SELECT ('f', 'g');",
  '{"acl": {"tokens": {"agent": "§", "replication": "§"}, "down_policy": "extend-cache"}}',
  'acl {\n  tokens {\n    agent = "§"\n  }\n  down_policy = "extend-cache"\n}',
  '[admins]\nadmin = §\n[users]\ndefault_theme = dark',
  'pagerduty_configs:\n- routing_key: §\n  severity: page',
  'ldap_default_authtok = §',
  'proxy_set_header X-Api-Key "§";\nproxy_set_header Authorization $http_authorization;',
  'http-request set-header X-Auth-Token §',
  'fastcgi_param DB_PASSWORD §;',
  'if ($http_x_api_key != "§") { return 403; }',
  'tcp-check send AUTH\\ §',
  'Server=db;Password=§;Encrypt=true',
  'password=§ sslmode=require',
  'auth = { enabled = true, password = "§" }',
  'security:\n  authorization: enabled # since May',
  'ssl.client.auth=required',
  'cookie_samesite = strict',
  'client_auth: RequireAndVerifyClientCert',
  'token_bucket: 5',
  'acl.tokens.agent=§',
  'ENV["DB_PASSWORD"] ||= "§"',
  "SET PASSWORD FOR app = '§';",
  'tcp-check send "AUTH ${AUTH}"',
  'initial_token: -9223372036854775808',
  '--client-auth optional --auth=scram-sha-256',
  '<auth>Required</auth>',
  'restore db-20261227T000000Z-1a2b3c4d-5e6f7a8b.sql.gz',
])('redaction hides the secrets (marked §), if any, and nothing else in the text %j', (text) => {
  expect(hideInText(planted(text))).toBe(hidden(text));
});

test.each([
  '- name: PASSWORD\n  value: §\n- name: A\n  value: b',
  '- value: §\n  name: PASSWORD',
  '[{name: A, value: b}, {name: TOKEN, value: "§"}]',
  '- name: PASSWORD\n\tvalue §',
  '- --requirepass\n- §\n- --port',
  '["redis-cli", "-a", "§", "ping"]',
  'data:\n  a: §\n    §\nb: §\nkind: Secret',
  '{"kind":"Secret","data":{"a":"§","b":§},"type":"Opaque"}',
  '- name: USERS\n  value: app:§',
  '["aws", "configure", "set", "aws_secret_access_key", "§"]',
  '- --user\n- app\n- "on"\n- ">§"',
  'kind: ConfigMap\ndata:\n  a: b',
  'secret: {secretName: login}',
])('redaction hides the secrets (marked §), if any, and nothing else in the possibly invalid YAML %j', (text) => {
  expect(hideSpans(planted(text), spansInYaml(planted(text)))).toBe(hidden(text));
});

test.each([
  ['password = """\n§\n"""\nport = 1', 'password = """[hidden]"""\nport = 1'],
  ['token = <<EOT\n§\nEOT\nport = 1', 'token = <<EOT[hidden]EOT\nport = 1'],
  ['api_keys = [\n  "§]",\n  "§",\n]\nport = 1', 'api_keys = [[hidden]]\nport = 1'],
  ['"tokens": ["§",\n"§"]', '"tokens": [[hidden]]'],
  ['api_keys:\n- §\n- §\nport: 1', 'api_keys:[hidden]\nport: 1'],
])('redaction hides every line of the multi-line secret (marked §) in %j', (text, expected) => {
  expect(hideInText(planted(text))).toBe(expected);
});

test('the value "enabled" is hidden in a Secret or where it is a password, but not in a setting such as CLIENT_AUTH', () => {
  const env = ['CLIENT_AUTH', 'SECRET_BACKEND', 'DB_PASSWORD'].map((name) => ({ name, value: 'enabled' }));
  expect(masked({ env }).env.map(({ value }: any) => value)).toEqual(['enabled', 'enabled', '[hidden]']);
  expect(hideInText('requirepass enabled\nredis://a:enabled@b')).toBe('requirepass [hidden]\nredis://a:[hidden]@b');
  const secret = { kind: 'Secret', stringData: { mode: 'enabled' } };
  expect(masked(secret).stringData).toEqual({ mode: '[hidden]' });
  expect(new Secrets([secret, { env }]).repeatedIn('tls: "enabled"')).toEqual([]);
});

test('a password that is an ordinary word is not hidden inside the names of settings', () => {
  const file = 'default.replication.factor=3\nwal_keep_size 1\n<compression>1</compression>\nrun --storage-engine a';
  const secrets = new Secrets([
    { kind: 'Secret', stringData: { a: 'replication', b: 'keep_size', c: 'compression', d: 'storage', e: 'DATABASE' } },
    { kind: 'ConfigMap', data: { file } },
    { kind: 'Pod', spec: { containers: [{ env: [{ name: 'DATABASE_HOST' }] }] } },
  ]);
  expect(secrets.repeatedIn(`${file} DATABASE_HOST`)).toEqual([]);
});

test.each([
  ['auth.conf', '[ldap]\nmode = strict\nbind = §\nmax_tries 3\nauth required\n§ admin'],
  ['realm.properties', 'admin: §'],
  ['users.xml', '<users>\n  <app>§</app>\n</users>'],
  ['retention', '30d'],
  ['nodes', 'ts-0.ts:8107:8108,ts-1.ts:8107:8108'],
  ['enabled_plugins', '[rabbitmq_management].'],
  ['word', '§'],
])('redaction hides only the values that may be credentials in a file called %s', (name, text) => {
  const expected = hidden(text.replace('§ admin', '§'));
  expect(new Secrets([]).hideInCredentials(planted(text), name).text).toBe(expected);
});

test('a value under a "users" key is hidden, but is not reported as a literal password', () => {
  const object = { users: { bob: 'Zq7-x9Kw', role: 'admin' }, file: 'users:\n  bob: Zq7-x9Kw' };
  expect(masked(object)).toEqual({ users: { bob: '[hidden]', role: 'admin' }, file: 'users:\n  bob: [hidden]' });
  expect(literalPasswordsIn(object)).toEqual([]);
});

test('a password argument is hidden completely, even if it has spaces and quotes, and its path is recorded', () => {
  const container = { command: ['redis-cli'], args: ['-a', 'a "b", c', 'ping'], env: [{ name: 'PIN', value: 1234 }] };
  expect(masked(container)).toEqual({
    command: ['redis-cli'],
    args: ['-a', '[hidden]', 'ping'],
    env: [{ name: 'PIN', value: '[hidden]' }],
  });
  expect(secretsIn(container)).toEqual([
    { path: ['args', 1], value: 'a "b", c' },
    { path: ['env', 0, 'value'], value: '1234' },
  ]);
});

test.each([
  [['aws', 'configure', 'set', 'aws_secret_access_key', '§']],
  [['rclone', 'config', 'create', 'r', 's3', 'secret_access_key', '§', 'region', 'a']],
  [['redis-server', '--user', 'app', 'on', '>§', '~*']],
  [['sqlcmd', '-S', 'db', '-P', '§']],
])('redaction hides the password (marked §) and nothing else in the command %j', (command) => {
  expect(masked({ command: command.map(planted) })).toEqual({ command: command.map(hidden) });
});

test.each([
  ['USERS', 'app:§,other:§'],
  ['UPSTREAM', 'app:§'],
  ['IMAGE', 'app:RC-1b'],
  ['PEERS', 'db-0:2888:3888,db-1:2888:3888'],
  ['AUTH_SUBJECT', 'system:serviceaccount:prod:db'],
])(
  'redaction hides the passwords (marked §) of user:password pairs, if any, and nothing else in the variable %s=%s',
  (name, value) => {
    expect(masked({ name, value: planted(value) })).toEqual({ name, value: hidden(value) });
  },
);

describe('a word that looks like a random token', () => {
  const digest = '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08';

  test.each([
    'h7Kq2Vx9Lm',
    'wJ4lrXUtnF/K7MDzNG+bPxRfiCY3kq==',
    'x8k2m9q4w7z1c5v3b6n0',
    'x7$Kp!9zQ@2mW#4v',
    '3f2b8c1e-7a4d-4e9b-b6c5-0d1e2f3a4b5c',
    digest,
  ])('is hidden as an argument of any program: %s', (token) => {
    expect(hideInText(`./register ${token} now`)).toBe('./register [hidden] now');
    expect(masked({ args: [token] })).toEqual({ args: ['[hidden]'] });
  });

  test('is hidden as a part of a URL', () => {
    expect(hideInText('https://ping.example.org/checks/q8Zr3TkW1xNv7Bd2/start')).toBe(
      'https://ping.example.org/checks/[hidden]/start',
    );
  });

  test.each([
    `postgres:17@sha256:${digest}`,
    `checksum/config: ${digest}`,
    `echo "${digest}  tool.tgz" | sha256sum -c`,
    `example.org/app:${digest.slice(0, 40)}`,
    'cluster.id=MkU3OEVBNTcwNTJENDM2Qk',
    'pvc-3f2b8c1e-7a4d-4e9b-b6c5-0d1e2f3a4b5c vol-0a1b2c3d4e5f67890 settings-5t7h9k2m4b',
    '-XX:+UseG1GC -XX:MaxGCPauseMillis=20 -Dlog4j2.formatMsgNoLookups=true',
    'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 RELEASE.2024-01-16T16-07-38Z date +%Y%m%dT%H%M%SZ',
  ])('is not hidden if it is a digest, an id or a well-known option, as in %s', (text) => {
    expect(hideInText(text)).toBe(text);
  });

  test('is not hidden if its key says that it is a checksum or a name', () => {
    const metadata = { name: 'x8k2m9q4w7z1c5v3b6n0', annotations: { 'checksum/config': digest } };
    expect(masked({ metadata })).toEqual({ metadata });
  });

  test('is not reported as a literal password', () => {
    expect(literalPasswordsIn({ args: ['h7Kq2Vx9Lm'] })).toEqual([]);
  });
});

test('a message hides the values of Secrets, even if decoded or truncated, but keeps object names and its own wording', () => {
  const secrets = new Secrets([
    {
      kind: 'Secret',
      metadata: { name: 'orders' },
      data: { a: 'WnE3LXg5S3c=' },
      stringData: { b: 'orders', c: 'primary' },
    },
  ]);
  expect(secrets.hideInMessage('the primary of "orders" has Zq7-x9Kw, "primary" and "Zq7-x9…')).toBe(
    'the primary of "orders" has [hidden], "[hidden]" and "[hidden]…',
  );
});

test('a password that is an ordinary word is not hidden if the manifests also use it as a key or selector, or inside a longer word', () => {
  const secrets = new Secrets([
    { kind: 'ConfigMap', data: { 'board.json': '{"tagKeys":"instance","apiKey":"metrics"}' } },
    { kind: 'Secret', stringData: { a: 'replica', b: 'frontend', c: 'dragon' } },
    { kind: 'Service', spec: { selector: { tier: 'frontend' }, ports: [{ name: 'metrics' }] } },
  ]);
  const message = 'app.kubernetes.io/instance, "replicas", "frontend" and "metrics"';
  expect(secrets.hideInMessage(message)).toBe(message);
  expect(secrets.hideInMessage('"replica", "x-dragon1" and "-pdragon"')).toBe(
    '"[hidden]", "x-[hidden]1" and "-p[hidden]"',
  );
});

const passwordsIn = (script: string) => literalPasswordsIn({ data: { 'start.sh': script } }).length;

test.each([
  '[[ -f $F ]] && export DB_PASSWORD="$(< "${DB_PASSWORD_FILE}")"',
  'export REDISCLI_AUTH=`cat $FILE`',
  'password_aux="${ROOT_PASSWORD:-}"\nexport REDISCLI_AUTH=$password_aux',
  'REDISCLI_AUTH="${SENTINEL_PASSWORD:-$REDIS_PASSWORD}" redis-cli ping',
  'echo "REDISCLI_AUTH="\\$REDIS_PASSWORD" redis-cli"',
  'requirepass replace-default-auth',
  'required password="controller-password-placeholder";',
  'wsrep_sst_auth="root:"',
  '# masterauth <master-password>\n#\n# More.',
  '# requirepass foobared',
  'db_password="$(cat /run/keys/db)"\nif [ "$db_password" = "FILL_IN" ]; then exit 1; fi',
  '[[ "${DB_PASSWORD}" == "changeme" ]] && exit 1',
  'test "$DB_PASSWORD" != REPLACE_ME || exit 1',
  '[ -z "$PASSWORD" ] || [ "$PASSWORD" = \'CHANGE-ME\' ] || exit 1',
  'if password == "TODO":',
  '# Without masterauth, SLAVEOF fails.',
])('no literal password is detected in the script %j', (script) => {
  expect(passwordsIn(script)).toBe(0);
});

test.each([
  'export DB_PASSWORD=§',
  'export DB_PASSWORD="${DB_PASSWORD:-§}"',
  'export DB_PASSWORD="$(echo § | base64 -d)"',
  'export DB_PASSWORD="$PREFIX-§"',
  'export A_PASSWORD="$(< "$FILE")" B_PASSWORD=§',
  'export DB_PASSWORD=$ecret',
  '# requirepass §',
  'if [ "$db_password" = "§" ]; then exit 1; fi',
  'if [ "$db_password" = "FILL_IN" ]; then db_password=§; fi',
  'password = changeme',
  '# requirepass dragon',
  '# The old password: § until May',
  '# AUTH <password> is sent first.\nrequirepass §',
  '# <password>§</password>',
  'requirepass foobared',
])('a literal password is detected in the script %j', (script) => {
  expect(passwordsIn(planted(script))).toBeGreaterThan(0);
});

test('the name of a Secret counts as a literal password in PASSWORD but not in WEBHOOK_SECRET, and a digest counts in CLIENT_SECRET but not in a checksum annotation', () => {
  const digest = 'ab12'.repeat(16);
  const env = Object.entries({ WEBHOOK_SECRET: 'cert', CLIENT_SECRET: digest, PASSWORD: 'cert' }).map(
    ([name, value]) => ({ name, value }),
  );
  const found = literalPasswordsIn({ env, annotations: { 'checksum/secret': digest } }, new Set(['cert']));
  expect(found.map(({ path }) => path.join('.'))).toEqual(['env.1.value', 'env.2.value']);
});
