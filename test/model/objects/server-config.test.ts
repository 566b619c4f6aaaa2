import * as fc from 'fast-check';
import { compare } from '../../../src/diff/engine/compare';
import { agreedValueOf } from '../../../src/model/objects/agreed-value';
import { ObjectSet } from '../../../src/model/objects/object-set';
import { serverConfigs } from '../../../src/model/objects/server-config';
import { memberSettingShared } from '../../../src/rules/identity/member-setting-shared';
import type { Rule } from '../../../src/rules/rule';
import { dataOffClaim } from '../../../src/rules/storage/data-off-claim';
import { findings, validSet } from '../../rules/harness';

/** The fields of a container, and the files that it has in /etc/server. */
interface Given {
  readonly command?: string[];
  readonly args?: string[];
  readonly env?: Record<string, string>;
  readonly files?: Record<string, string>;
}

/** A set with a claim at `at`. */
function rendering(image: string, { env = {}, files = {}, ...fields }: Given, at = '/data'): any[] {
  const { objects, pod, container } = validSet();
  Object.assign(container, fields, {
    image,
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
    volumeMounts: [
      { name: 'data', mountPath: at },
      { name: 'config', mountPath: '/etc/server' },
    ],
  });
  pod.volumes = [{ name: 'config', configMap: { name: 'web' } }];
  return [
    ...objects,
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web', namespace: 'prod' }, data: files },
  ];
}

const shell = (script: string): Given => ({ command: ['sh', '-c', script] });
const severities = (rule: Rule, objects: any[]) => findings(rule, objects).map(({ severity }) => severity);
const hazards = (old: any[], now: any[]) =>
  compare(old, now, { minor: 37 }).changes.filter(
    ({ effect, ruleId }) => effect === 'hazard' && ruleId !== 'diff-new-error',
  );

describe('one setting, however it is given', () => {
  const SERVERS = [
    { image: 'redis:7.4.2', program: 'redis-server', option: '--dir', key: 'dir', separator: ' ', reads: '' },
    {
      image: 'mysql:8.4.2',
      program: 'mysqld',
      option: '--datadir',
      key: 'datadir',
      separator: ' = ',
      reads: '--defaults-file=',
    },
    {
      image: 'quay.io/coreos/etcd:v3.6.5',
      program: 'etcd',
      option: '--data-dir',
      variable: 'ETCD_DATA_DIR',
      key: 'data-dir',
      separator: ': ',
      reads: '--config-file=',
    },
  ];
  type Server = (typeof SERVERS)[number];
  type Form = (server: Server, value: string) => Given;

  const FORMS: Record<string, Form> = {
    'a flag and its value': ({ program, option }, value) => ({ command: [program], args: [option, value] }),
    'a flag with an equals sign': ({ program, option }, value) => ({ command: [program, `${option}=${value}`] }),
    'a variable in a flag': ({ program, option }, value) => ({
      command: [program, option, '$(DIR)'],
      env: { DIR: value },
    }),
    'a variable of the server': ({ program, option, variable }, value) =>
      variable ? { command: [program], env: { [variable]: value } } : { command: [program, option, value] },
    'a variable that a script exports': ({ program, option, variable }, value) =>
      shell(variable ? `export ${variable}=${value}\nexec ${program}` : `DIR=${value}\nexec ${program} ${option} $DIR`),
    'a variable in a script': ({ program, option }, value) => ({
      ...shell(`${program} ${option} "\${DIR}"`),
      env: { DIR: value },
    }),
    'a line of a script': ({ program, option }, value) => shell(`set -e\nexec ${program} ${option} ${value}`),
    'continued lines': ({ program, option }, value) => shell(`exec ${program} \\\n  ${option} \\\n  ${value}`),
    'a line between comments': ({ program, option }, value) =>
      shell(`# ${option} /before\nexec ${program} ${option} ${value} # ${option} /after`),
    'quoted words': ({ program, option }, value) => shell(`exec ${program} "${option}" '${value}'`),
    'a mounted script': ({ program, option }, value) => ({
      command: ['/etc/server/start.sh'],
      files: { 'start.sh': `#!/bin/sh\nexec ${program} ${option} ${value}\n` },
    }),
    'a mounted file': ({ program, key, separator, reads }, value) => ({
      command: [program, `${reads}/etc/server/server.conf`],
      files: { 'server.conf': `# ${key}${separator}/before\n${key}${separator}"${value}"\n` },
    }),
  };
  const server = fc.constantFrom(...SERVERS);
  const form = fc.constantFrom(...Object.keys(FORMS));
  const folder = fc.stringMatching(/^[a-z][a-z0-9_-]{0,8}$/);
  const given = (each: Server, name: string, value: string) => rendering(each.image, FORMS[name](each, value));

  test('check reads the same directory, and warns if no claim holds it', () => {
    fc.assert(
      fc.property(server, form, folder, (each, name, below) => {
        const [config] = serverConfigs(new ObjectSet(given(each, name, `/data/${below}`)).sets[0]);
        const names = { settings: [each.option, each.variable ?? []].flat(), keys: [each.key] };
        expect(agreedValueOf(config, names)?.value).toBe(`/data/${below}`);
        expect(severities(dataOffClaim, given(each, name, `/data/${below}`))).toEqual([]);
        expect(severities(dataOffClaim, given(each, name, `/srv/${below}`))).toEqual(['warning']);
      }),
      { numRuns: 150 },
    );
  });

  test('diff finds no hazard in another form, and one hazard with one id in another value', () => {
    fc.assert(
      fc.property(server, form, form, folder, (each, one, other, below) => {
        const accepted = (before: string, after: string, value: string) =>
          hazards(given(each, before, `/data/${below}`), given(each, after, value)).map(
            ({ accept }) => accept?.setting,
          );
        const asFlags = accepted('a flag and its value', 'a flag and its value', '/srv');
        expect(asFlags).toEqual([expect.stringMatching(/^diff-data-moved-/)]);
        expect(accepted(one, other, '/srv')).toEqual(asFlags);
        expect(accepted(one, other, `/data/${below}`)).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });
});

describe('what check makes of a script', () => {
  const shared = (given: Given) => severities(memberSettingShared, rendering('apache/kafka:4.1.0', given));
  const START = 'exec /etc/kafka/docker/run';

  test('a shared value is an error where it is spelled out, and a warning where a script has to be followed', () => {
    expect(shared({ env: { KAFKA_NODE_ID: '1' } })).toEqual(['error']);
    expect(shared({ env: { ID: '1', KAFKA_NODE_ID: '$(ID)' } })).toEqual(['error']);
    expect(shared({ env: { FIRST: '1', ID: '$(FIRST)', KAFKA_NODE_ID: '$(ID)' } })).toEqual(['warning']);
    expect(shared(shell(`export KAFKA_NODE_ID=1\n${START}`))).toEqual(['warning']);
  });

  test.each([
    ['in a branch', `if is_first; then export KAFKA_NODE_ID=1; fi\n${START}`],
    ['after a condition', `is_first && export KAFKA_NODE_ID=1\n${START}`],
    ['in a comment', `${START} # export KAFKA_NODE_ID=1`],
    ['only printed', `echo KAFKA_NODE_ID=1\n${START}`],
  ])('a value that is %s is not taken for that of all members', (_, script) => {
    expect(shared(shell(script))).toEqual([]);
  });

  test('a variable that a script unsets or computes is not judged', () => {
    const env = { KAFKA_NODE_ID: '1' };
    expect(shared({ env, ...shell(`unset KAFKA_NODE_ID\n${START}`) })).toEqual([]);
    expect(shared({ env, command: ['/start'], files: { 'id.sh': 'export KAFKA_NODE_ID=$(next_id)' } })).toEqual([]);
  });

  test("data on the image's own volume is an error, and a warning where it takes the script to tell", () => {
    const lost = (given: Given) => severities(dataOffClaim, rendering('postgres:17', given, '/var/lib/postgresql'));
    expect(lost({ env: { PGDATA: '/var/lib/postgresql/data/pg' } })).toEqual(['error']);
    expect(lost(shell('export PGDATA=/var/lib/postgresql/data/pg\nexec postgres'))).toEqual(['warning']);
  });
});

describe('what passed a synth while scripts were searched as text', () => {
  const START = 'exec docker-entrypoint.sh postgres';
  const ETCD = 'exec etcd --name web-0 --initial-cluster web-0=http://web-0.web:2380,web-1=http://web-1.web:2380';
  const lost = (given: Given) => {
    const objects = rendering('postgres:17', given, '/var/lib/postgresql');
    // A mounted configuration might name another directory.
    objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0].volumeMounts.pop();
    return severities(dataOffClaim, objects);
  };
  const shared = (script: string) =>
    severities(memberSettingShared, rendering('quay.io/coreos/etcd:v3.6.5', shell(script)));

  test('one plain command in a shell stays an error', () => {
    expect(lost(shell(START))).toEqual(['error']);
    expect(shared(ETCD)).toEqual(['error']);
  });

  test.each<[string, Given]>([
    ['an option with a value', { command: ['bash', '-euo', 'pipefail', '-c', START] }],
    ['a long option', { command: ['bash', '--login', '-c', START] }],
    ['a program before the shell', { command: ['tini', '--', 'sh', '-c', START] }],
    ['a script in a variable', { ...shell('$(SCRIPT)'), env: { SCRIPT: START } }],
    ['a quoted program', shell('exec "postgres"')],
    ['a comment', shell(`${START} # PGDATA=/srv`)],
  ])('a data directory behind %s gets only a warning', (_, given) => {
    expect(lost(given)).toEqual(['warning']);
  });

  test.each(['# if it fails, retry', 'echo "in case of errors"', '# --name old'])(
    'a shared name after the line %s gets only a warning',
    (line) => {
      expect(shared(`${line}\n${ETCD}`)).toEqual(['warning']);
    },
  );

  test('a shared name after a quoted option gets only a warning', () => {
    expect(shared(ETCD.replace('--name', '"--name"'))).toEqual(['warning']);
  });

  test.each(['until nslookup web; do sleep 1; done', 'log() { echo "$1"; }'])(
    'a shared name after the line %s stays an error',
    (line) => {
      expect(shared(`${line}\n${ETCD}`)).toEqual(['error']);
    },
  );
});

describe('what diff reads in scripts and files', () => {
  const ruleIds = (image: string, form: (value: string) => Given, before: string, after: string) =>
    hazards(rendering(image, form(before)), rendering(image, form(after))).map(({ ruleId }) => ruleId);

  test.each<[string, (directory: string) => Given]>([
    [
      'lines of printf',
      (dir) => shell(`printf '%s\\n' 'port 6379' 'dir ${dir}' > /tmp/r.conf; redis-server /tmp/r.conf`),
    ],
    ['a here-document in a variable', (dir) => shell(`C=$(cat <<EOF\ndir ${dir}\nEOF\n)\necho "$C" | redis-server -`)],
    ['a command substitution', (dir) => shell(`OUT=$(redis-server --dir ${dir})`)],
    [
      'one argument with several options',
      (dir) => ({ ...shell('exec redis-server $0'), args: [`--port 6379 --dir ${dir}`] }),
    ],
    [
      'sed with an unusual delimiter',
      (dir) => shell(`sed -i 's+^dir .*+dir ${dir}+' /tmp/r.conf; redis-server /tmp/r.conf`),
    ],
    ['a redirected group', (dir) => shell(`{ echo dir ${dir}; } > /tmp/r.conf; redis-server /tmp/r.conf`)],
  ])('a directory that moves in %s is a hazard', (_, form) => {
    expect(ruleIds('redis:7.4.2', form, '/data', '/srv')).toEqual(['diff-data-moved']);
  });

  test('a message for the log is no setting', () => {
    const form = (state: string) => shell(`echo -n "dir ${state}"; exec redis-server`);
    expect(ruleIds('redis:7.4.2', form, 'exists', 'is present')).toEqual([]);
  });

  test.each([
    ['Xk{9fQ2a', 'Xk{3zP7b'],
    ['Xk}9fQ2a', 'Xk}3zP7b'],
    ['"x #one"', '"x #two"'],
  ])('the password %s in a file is read to its end', (before, after) => {
    const form = (password: string) => ({
      args: ['/etc/server/r.conf'],
      files: { 'r.conf': `replicaof web-0 6379\nrequirepass ${password}\n` },
    });
    expect(ruleIds('redis:7.4.2', form, before, after)).toEqual(['diff-stored-setting']);
  });

  test('a comment after a quoted value is not part of it', () => {
    const form = (comment: string) => ({
      files: { 'nats.conf': `jetstream {\n  store_dir: "/data" // ${comment}\n}\n` },
    });
    expect(ruleIds('nats:2.10.20', form, 'here', 'there')).toEqual([]);
  });
});

describe('the ids of hazards, which users have written down', () => {
  test.each<[string, string, (value: string) => Given, string]>([
    [
      'a directory',
      'redis:7.4.2',
      (value) => shell(`exec redis-server --dir /data/${value}/$HOSTNAME`),
      'diff-data-moved-54352022',
    ],
    [
      'a key',
      'cassandra:5.0',
      (value) => ({ files: { 'a.yaml': `cluster_name: 'Shop ${value}'` } }),
      'diff-stored-setting-f45478da',
    ],
    [
      'a variable',
      'rabbitmq:4.1',
      (value) => ({ env: { RABBITMQ_NODENAME: `${value}@$(hostname -f)` } }),
      'diff-stored-setting-b0871552',
    ],
    [
      'an assignment',
      'apache/kafka:4.1.0',
      (value) => shell(`export CLUSTER_ID="${value}"; run`),
      'diff-stored-setting-324b0a32',
    ],
    [
      'a list',
      'elasticsearch:8.1.0',
      (value) => ({ files: { 'a.yml': `node.roles:\n  - master\n  - "${value}"\n` } }),
      'diff-stored-setting-5de4c3a6',
    ],
  ])('stay the same for %s', (_, image, form, id) => {
    const at = image.startsWith('rabbitmq') ? '/var/lib/rabbitmq' : '/data';
    const found = hazards(rendering(image, form('data'), at), rendering(image, form('other'), at));
    expect(found.map(({ accept }) => accept?.setting)).toEqual([`${id}: "<reason>"`]);
  });
});
