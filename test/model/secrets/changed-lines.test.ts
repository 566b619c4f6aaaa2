import { CHANGE_REPORTS, compareTexts } from '../../../src/diff/pipeline';
import { type Short, rendering } from '../../diff/short-set';
import { sampledTest } from '../../sample';

/** They are short and have no digit, so only their place says that they are passwords. */
const [OLD, NEW] = ['Qxzj-one', 'Qxzj-two'];

const COMMANDS = [
  'export DB_PASSWORD=§',
  'PGPASSWORD="§" psql -c "select 1"',
  'psql -c "ALTER ROLE app PASSWORD \'§\'"',
  'mysql -uroot -p§ -e status',
  'mongosh --username app --password § --quiet',
  'redis-cli -a § ping',
  'redis-cli AUTH app §',
  ': "${DB_PASSWORD:=§}"',
  'redis-cli -h db \\\n  -a § \\\n  ping',
  'server --password \\\n  §',
  'curl -u app:§ https://example.org',
  'curl -H "Authorization: Bearer §" https://example.org',
  'curl https://app:§@example.org/',
  'aws configure set aws_secret_access_key §',
  'rclone config create r s3 secret_access_key § region a',
  'redis-server --user app on >§',
  'export SFTP_USERS=app:§',
  'ldapsearch -D cn=admin -w §',
  'echo "requirepass §" >> /tmp/redis.conf',
  'cat > /tmp/my.cnf <<EOF\n[client]\npassword=§\nEOF',
  `run ${'--verbose '.repeat(30)}--password § ${'--quiet '.repeat(30)}`,
  'register x8k2§m9q4w7Z1c5v3',
];

const FILES: Array<[key: string, text: string]> = [
  ['redis.conf', 'requirepass §\nmasterauth §'],
  ['valkey.conf', 'user app on >§ +@all'],
  ['my.cnf', '[client]\npassword = §'],
  ['postgresql.conf', "primary_conninfo = 'host=db password=§'"],
  ['config.yaml', 'storage:\n  s3:\n    secret_access_key: §'],
  ['config.yaml', 'password: |\n  §'],
  ['config.yaml', 'passwords:\n  - §'],
  ['config.yaml', 'a: b\n# password: §'],
  ['config.json', '{\n  "db": {\n    "password": "§"\n  }\n}'],
  ['config.xml', '<db>\n  <password>§</password>\n</db>'],
  ['config.xml', '<db>\n  <password>\n    §\n  </password>\n</db>'],
  ['config.toml', '[db]\nurl = "postgres://app:§@db/app"'],
  ['server.properties', 'sasl.jaas.config=PlainLoginModule required username="a" password="§" user_app="§";'],
  ['jaas.conf', 'Server {\n  PlainLoginModule required\n  user_app="§";\n};'],
  ['init.sql', "CREATE USER app IDENTIFIED BY '§';"],
  ['init.js', 'db.createUser({ user: "app", pwd: "§" })'],
  ['tls.pem', '-----BEGIN PRIVATE KEY-----\n§\n-----END PRIVATE KEY-----'],
  ['users.xml', '<clickhouse><users><app><password>§</password></app></users></clickhouse>'],
  ['users.xml', '<users>\n  <app>§</app>\n</users>'],
  ['userlist.txt', '"app" "§"'],
  ['realm.properties', 'admin: §,admin'],
  ['tokens.csv', '§,admin,1'],
  ['auth.conf', 'mode = strict\nbind = §'],
  ['.pgpass', 'db:5432:app:app:§'],
  ['DB_PASSWORD', '§'],
  ['USERS', 'app:§'],
  ['word', '§'],
];

type Plant = (fill: (text: string) => string) => object[];

const set =
  (short: (fill: (text: string) => string) => Short): Plant =>
  (fill) =>
    rendering(short(fill));
const file =
  (key: string, text: string): Plant =>
  (fill) => {
    const [statefulSet, configMap] = rendering({});
    return [statefulSet, { ...configMap, data: { [key]: fill(text) } }];
  };
const shell = (script: string) => ['sh', '-c', script];

const PLACES: Array<[string, Plant]> = [
  ...COMMANDS.flatMap((command): Array<[string, Plant]> => [
    [`the script file ${command}`, file('run.sh', `#!/bin/sh\n${command}\n`)],
    [
      `the command ${command}`,
      set((fill) => ({ container: { command: ['sh', '-c'], args: [fill(`set -e\n${command}`)] } })),
    ],
    [
      `the probe ${command}`,
      set((fill) => ({ container: { livenessProbe: { exec: { command: shell(fill(command)) } } } })),
    ],
    [
      `the hook ${command}`,
      set((fill) => ({ container: { lifecycle: { preStop: { exec: { command: shell(fill(command)) } } } } })),
    ],
    [
      `the init container ${command}`,
      set((fill) => ({ pod: { initContainers: [{ name: 'a', image: 'a:1', command: shell(fill(command)) }] } })),
    ],
  ]),
  ...FILES.map(([key, text]): [string, Plant] => [`the file ${key} with ${text}`, file(key, text)]),
  ['a file of a Secret', set((fill) => ({ secret: { 'start.sh': fill('#!/bin/sh\necho §') } }))],
  [
    'a variable from a Secret',
    set((fill) => ({ secret: { a: fill('§') }, env: { A: { secretKeyRef: { name: 'auth', key: 'a' } } } })),
  ],
  ['a variable that another one uses', set((fill) => ({ env: { PASSWORD: fill('§'), DSN: 'app/$(PASSWORD)' } }))],
  [
    'a variable with options',
    set((fill) => ({ env: { JAVA_OPTS: fill('-Xmx1g -Djavax.net.ssl.keyStorePassword=§') } })),
  ],
  ['a variable with pairs', set((fill) => ({ env: { USERS: fill('app:§,other:§') } }))],
  [
    'a variable from a ConfigMap',
    (fill) => {
      const [statefulSet, configMap] = rendering({ container: { envFrom: [{ configMapRef: { name: 'db' } }] } });
      return [statefulSet, { ...configMap, data: { API_TOKEN: fill('§'), URL: fill('amqp://app:§@mq') } }];
    },
  ],
  [
    'arguments after their command',
    set((fill) => ({ container: { command: ['redis-cli'], args: ['-a', fill('§')] } })),
  ],
  ['an annotation', set((fill) => ({ metadata: { annotations: { 'example.org/check': fill('{"password":"§"}') } } }))],
  [
    'an annotation with a secret name',
    set((fill) => ({ metadata: { annotations: { 'example.org/token': fill('§') } } })),
  ],
  [
    'a header of a probe',
    set((fill) => ({
      container: {
        readinessProbe: { httpGet: { port: 1, httpHeaders: [{ name: 'Authorization', value: fill('Basic §') }] } },
      },
    })),
  ],
  [
    'a Job that mounts a PVC',
    (fill) => {
      const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }];
      const containers = [
        {
          name: 'a',
          image: 'a:1',
          command: ['redis-cli', '-a', fill('§')],
          env: [{ name: 'TOKEN', value: fill('§') }],
        },
      ];
      const spec = { template: { spec: { containers, volumes } } };
      return [
        ...rendering({}),
        { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'a', namespace: 'prod' }, spec },
      ];
    },
  ],
];

function reportsOf(...renderings: [object[], object[]]): string {
  const [old, next] = renderings.map((bare) => ({ loaded: [], bare }));
  const report = { ...compareTexts(old, next, 37), minor: 37, isChosen: true, colours: false };
  return Object.values(CHANGE_REPORTS)
    .flatMap((format) => [format(report), format({ ...report, showsAll: true })])
    .join('\n');
}

sampledTest.each(PLACES)('no report of diff prints a password that is added, changed or removed in %j', (_, plant) => {
  const [old, next] = [OLD, NEW].map((password) => plant((text) => text.replaceAll('§', password)));
  const besideAnother = plant((text) => `${text.replaceAll('§', NEW)} `);
  const without = rendering({});
  const reports = [
    reportsOf(old, next),
    reportsOf(old, besideAnother),
    reportsOf(without, next),
    reportsOf(old, without),
  ];
  expect(/.*qxzj.*/i.exec(reports.join('\n'))?.[0]).toBeUndefined();
  expect(reports[2]).toMatch(/to review|\d hazard/);
});

test('a report of diff prints a changed word in a script if the script does not use it as a password', () => {
  const [old, next] = [OLD, NEW].map((word) => file('run.sh', `#!/bin/sh\nmkdir ${word}`)(String));
  expect(reportsOf(old, next)).toContain(`- mkdir ${OLD}\n          + mkdir ${NEW}\n`);
});

test.each([
  ['redis.conf', 'port 1\nrequirepass §\nmasterauth Unchanged-one\n', 'requirepass [hidden]'],
  ['app.yaml', 'db:\n  password: §\ncache:\n  password: Unchanged-one\n', '[db] password: [hidden]'],
  ['auth.conf', 'mode = strict\nbind = §\nother = Unchanged-one\n', 'bind = [hidden]'],
  ['run.sh', '#!/bin/sh\nredis-cli -a § ping\nredis-cli -a Unchanged-one info\n', 'redis-cli -a [hidden] ping'],
])(
  'if only a password changes in the file %s, a report of diff shows just that line, with the password hidden',
  (key, text, line) => {
    const [old, next] = [OLD, NEW].map((password) => file(key, text.replace('§', password))(String));
    const changedLines = reportsOf(old, next).match(/(?<=^ {10})[-+] .*/gm);
    expect(new Set(changedLines)).toEqual(new Set([`- ${line}`, `+ ${line}`]));
  },
);
