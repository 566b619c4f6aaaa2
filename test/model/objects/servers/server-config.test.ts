import * as fc from 'fast-check';
import { compare } from '../../../../src/diff/pipeline/compare';
import { agreedValueOf } from '../../../../src/model/objects/containers/agreed-value';
import { ObjectSet } from '../../../../src/model/objects/object-set';
import { serverConfigs } from '../../../../src/model/objects/servers/server-config';
import { memberSettingShared } from '../../../../src/rules/identity/member-setting-shared';
import type { Rule } from '../../../../src/rules/rule';
import { dataOffClaim } from '../../../../src/rules/storage/data-off-claim';
import { findings, validSet } from '../../../rules/harness';
import { sampleSize } from '../../../sample';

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

describe('a data directory that is set by a flag, a variable, a script or a file', () => {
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
      // Later images have no shell, so a change to a script would be another hazard.
      image: 'quay.io/coreos/etcd:v3.5.6',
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

  test('is found wherever it is set, and causes a warning if it is not on a PVC', async () => {
    await fc.assert(
      fc.property(server, form, folder, (each, name, below) => {
        const [config] = serverConfigs(new ObjectSet(given(each, name, `/data/${below}`)).sets[0]);
        const names = { settings: [each.option, each.variable ?? []].flat(), keys: [each.key] };
        expect(agreedValueOf(config, names)?.value).toBe(`/data/${below}`);
        expect(severities(dataOffClaim, given(each, name, `/data/${below}`))).toEqual([]);
        expect(severities(dataOffClaim, given(each, name, `/srv/${below}`))).toEqual(['warning']);
      }),
      { numRuns: sampleSize(150) },
    );
  });

  test('causes a hazard in diff only if its path changes, and the id of the hazard does not depend on where it is set', async () => {
    await fc.assert(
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
      { numRuns: sampleSize(60) },
    );
  });
});

describe('checking the server settings in a start script', () => {
  const shared = (given: Given) => severities(memberSettingShared, rendering('apache/kafka:4.1.0', given));
  const START = 'exec /etc/kafka/docker/run';

  test('a Kafka node id that all pods share is an error, but only a warning if it comes from a script or a chain of variables', () => {
    expect(shared({ env: { KAFKA_NODE_ID: '1' } })).toEqual(['error']);
    expect(shared({ env: { ID: '1', KAFKA_NODE_ID: '$(ID)' } })).toEqual(['error']);
    expect(shared({ env: { FIRST: '1', ID: '$(FIRST)', KAFKA_NODE_ID: '$(ID)' } })).toEqual(['warning']);
    expect(shared(shell(`export KAFKA_NODE_ID=1\n${START}`))).toEqual(['warning']);
  });

  test.each([
    ['set inside an if statement', `if is_first; then export KAFKA_NODE_ID=1; fi\n${START}`],
    ['set after &&', `is_first && export KAFKA_NODE_ID=1\n${START}`],
    ['only mentioned in a comment', `${START} # export KAFKA_NODE_ID=1`],
    ['only printed', `echo KAFKA_NODE_ID=1\n${START}`],
  ])('a Kafka node id that is %s is not reported as shared by all pods', (_, script) => {
    expect(shared(shell(script))).toEqual([]);
  });

  test('a Kafka node id is not checked if a script unsets or computes it', () => {
    const env = { KAFKA_NODE_ID: '1' };
    expect(shared({ env, ...shell(`unset KAFKA_NODE_ID\n${START}`) })).toEqual([]);
    expect(shared({ env, command: ['/start'], files: { 'id.sh': 'export KAFKA_NODE_ID=$(next_id)' } })).toEqual([]);
  });

  test("PGDATA on the image's anonymous volume is an error, but only a warning if a script sets it", () => {
    const lost = (given: Given) => severities(dataOffClaim, rendering('postgres:17', given, '/var/lib/postgresql'));
    expect(lost({ env: { PGDATA: '/var/lib/postgresql/data/pg' } })).toEqual(['error']);
    expect(lost(shell('export PGDATA=/var/lib/postgresql/data/pg\nexec postgres'))).toEqual(['warning']);
  });
});

describe('the backward-compatible severity of findings in start scripts', () => {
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

  test('data outside the PVC, or an etcd name that all pods share, is an error if the script is a single plain command', () => {
    expect(lost(shell(START))).toEqual(['error']);
    expect(shared(ETCD)).toEqual(['error']);
  });

  test.each<[string, Given]>([
    ['a shell option that takes a value', { command: ['bash', '-euo', 'pipefail', '-c', START] }],
    ['a long shell option', { command: ['bash', '--login', '-c', START] }],
    ['a wrapper program before the shell', { command: ['tini', '--', 'sh', '-c', START] }],
    ['a script in a variable', { ...shell('$(SCRIPT)'), env: { SCRIPT: START } }],
    ['a quoted program name', shell('exec "postgres"')],
    ['a trailing comment', shell(`${START} # PGDATA=/srv`)],
  ])('data outside the PVC is only a warning if the start command has %s', (_, given) => {
    expect(lost(given)).toEqual(['warning']);
  });

  test.each(['# if it fails, retry', 'echo "in case of errors"', '# --name old'])(
    'an etcd name that all pods share is only a warning if the etcd command comes after the line %s',
    (line) => {
      expect(shared(`${line}\n${ETCD}`)).toEqual(['warning']);
    },
  );

  test('an etcd name that all pods share is only a warning if the --name option is quoted', () => {
    expect(shared(ETCD.replace('--name', '"--name"'))).toEqual(['warning']);
  });

  test.each(['until nslookup web; do sleep 1; done', 'log() { echo "$1"; }'])(
    'an etcd name that all pods share is an error if the etcd command comes after the line %s',
    (line) => {
      expect(shared(`${line}\n${ETCD}`)).toEqual(['error']);
    },
  );
});

describe('comparing the server settings in scripts and configuration files', () => {
  const ruleIds = (image: string, form: (value: string) => Given, before: string, after: string) =>
    hazards(rendering(image, form(before)), rendering(image, form(after))).map(({ ruleId }) => ruleId);

  test.each<[string, (directory: string) => Given]>([
    [
      'the arguments of printf',
      (dir) => shell(`printf '%s\\n' 'port 6379' 'dir ${dir}' > /tmp/r.conf; redis-server /tmp/r.conf`),
    ],
    ['a here-document in a variable', (dir) => shell(`C=$(cat <<EOF\ndir ${dir}\nEOF\n)\necho "$C" | redis-server -`)],
    ['a command substitution', (dir) => shell(`OUT=$(redis-server --dir ${dir})`)],
    [
      'one argument with several options',
      (dir) => ({ ...shell('exec redis-server $0'), args: [`--port 6379 --dir ${dir}`] }),
    ],
    [
      'a sed command with an unusual delimiter',
      (dir) => shell(`sed -i 's+^dir .*+dir ${dir}+' /tmp/r.conf; redis-server /tmp/r.conf`),
    ],
    ['a redirected group of commands', (dir) => shell(`{ echo dir ${dir}; } > /tmp/r.conf; redis-server /tmp/r.conf`)],
  ])('reports a hazard if the data directory changes in %s', (_, form) => {
    expect(ruleIds('redis:7.4.2', form, '/data', '/srv')).toEqual(['diff-data-moved']);
  });

  test('does not mistake a log message for a setting', () => {
    const form = (state: string) => shell(`echo -n "dir ${state}"; exec redis-server`);
    expect(ruleIds('redis:7.4.2', form, 'exists', 'is present')).toEqual([]);
  });

  test.each([
    ['Xk{9fQ2a', 'Xk{3zP7b'],
    ['Xk}9fQ2a', 'Xk}3zP7b'],
    ['"x #one"', '"x #two"'],
  ])(
    'notices a change of the Redis password %s even if only the part after the special character differs',
    (before, after) => {
      const form = (password: string) => ({
        args: ['/etc/server/r.conf'],
        files: { 'r.conf': `replicaof web-0 6379\nrequirepass ${password}\n` },
      });
      expect(ruleIds('redis:7.4.2', form, before, after)).toEqual(['diff-stored-setting']);
    },
  );

  test('ignores a changed comment after a quoted value', () => {
    const form = (comment: string) => ({
      files: { 'nats.conf': `jetstream {\n  store_dir: "/data" // ${comment}\n}\n` },
    });
    expect(ruleIds('nats:2.10.20', form, 'here', 'there')).toEqual([]);
  });
});

describe('the id by which users accept a hazard', () => {
  test.each<[string, string, (value: string) => Given, string]>([
    [
      'a data directory in a script',
      'redis:7.4.2',
      (value) => shell(`exec redis-server --dir /data/${value}/$HOSTNAME`),
      'diff-data-moved-54352022',
    ],
    [
      'a key in a configuration file',
      'cassandra:5.0',
      (value) => ({ files: { 'a.yaml': `cluster_name: 'Shop ${value}'` } }),
      'diff-stored-setting-f45478da',
    ],
    [
      'an environment variable',
      'rabbitmq:4.1',
      (value) => ({ env: { RABBITMQ_NODENAME: `${value}@$(hostname -f)` } }),
      'diff-stored-setting-b0871552',
    ],
    [
      'an assignment in a script',
      'apache/kafka:4.1.0',
      (value) => shell(`export CLUSTER_ID="${value}"; run`),
      'diff-stored-setting-324b0a32',
    ],
    [
      'a list in a configuration file',
      'elasticsearch:8.1.0',
      (value) => ({ files: { 'a.yml': `node.roles:\n  - master\n  - "${value}"\n` } }),
      'diff-stored-setting-5de4c3a6',
    ],
  ])('is the same as in earlier releases for a change of %s', (_, image, form, id) => {
    const at = image.startsWith('rabbitmq') ? '/var/lib/rabbitmq' : '/data';
    const found = hazards(rendering(image, form('data'), at), rendering(image, form('other'), at));
    expect(found.map(({ accept }) => accept?.setting)).toEqual([`${id}: "<reason>"`]);
  });
});
