import { execFileSync } from 'child_process';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from '../../../src';
import { sampledTest } from '../../sample';
import { chart, pod } from '../../support';

const RULE = 'self-shell-unexpanded';

type Container = (id: string, workload: StatefulWorkload) => Partial<kplus.ContainerProps>;

function declared(container: Container, template = '--id={ordinal+1}') {
  const scope = chart();
  const workload = new StatefulWorkload(scope, 'db', { replicas: 3, runAs: 1000 });
  workload.addContainer({ image: 'db:1', portNumber: 80, ...container(workload.selfShell(template), workload) });
  return { workload, scope, warnings: () => workload.findings.filter(({ ruleId }) => ruleId === RULE) };
}

describe('the result of selfShell()', () => {
  test.each<[string, Container]>([
    ['byOrdinal', (id, set) => ({ command: set.byOrdinal({ first: ['echo', id], others: ['echo', id, '--join'] }) })],
    ['containers["main"].command', (id) => ({ command: ['echo', id] })],
    ['containers["main"].command', (id) => ({ args: [id] })],
    ['containers["main"].command', (id, set) => ({ command: set.byOrdinal({ others: ['echo'] }), args: [id] })],
    ['containers["main"].command', (id) => ({ command: ['sh', '-c', 'exec echo "$@"', 'sh', id] })],
    ['containers["main"].readiness', (id) => ({ readiness: kplus.Probe.fromCommand(['check', id]) })],
    ['containers["main"].preStop', (id) => ({ lifecycle: { preStop: kplus.Handler.fromCommand(['leave', id]) } })],
    ['containers["main"].env.ID', (id) => ({ envVariables: { ID: kplus.EnvValue.fromValue(id) } })],
  ])('gets one error in %s if no shell expands it (case %#)', (path, container) => {
    expect(declared(container).warnings()).toMatchObject([
      {
        severity: 'error',
        path,
        fix: expect.stringContaining("['sh', '-c', 'exec server --id=' + workload.selfShell('{ordinal+1}')]"),
      },
    ]);
  });

  test.each<[string, Container]>([
    ['the command', (id) => ({ command: ['sh', '-c', 'exec echo ' + id] })],
    ['the arguments', (id) => ({ command: ['sh', '-ec'], args: ['exec echo ' + id] })],
    [
      'byOrdinal()',
      (id, set) => ({ command: set.byOrdinal({ first: ['false'], others: ['sh', '-c', 'exec echo ' + id] }) }),
    ],
  ])('gives the pod db-1 the number 2 without a warning if it is in a script in %s', (_, container) => {
    const { scope, warnings } = declared(container);
    const [{ command, args = [] }] = pod(scope).containers;
    const env = { PATH: process.env.PATH, POD_NAME: 'db-1', POD_ORDINAL: '1' };
    expect(execFileSync(command[0], [...command.slice(1), ...args], { env, encoding: 'utf8' })).toBe('--id=2\n');
    expect(warnings()).toEqual([]);
  });
});

test.each<[string, Container]>([
  ['a script for the entry point of the image', (id) => ({ args: ['-c', `exec server ${id}`] })],
  ['an argument that the script evaluates', (id) => ({ command: ['sh', '-c', 'eval "$1"', 'sh', id] })],
  ['a variable that the server may expand', (id) => ({ envVariables: { NAME: kplus.EnvValue.fromValue(id) } })],
])("the pod's name from selfShell() gets no warning in %s", (_, container) => {
  expect(declared(container, '{name}').warnings()).toEqual([]);
});

test("the warning about the pod's name in an argument recommends self(), and can be acknowledged", () => {
  const { workload, warnings } = declared((name) => ({ args: [name] }), '--name={name}');
  expect(warnings()).toMatchObject([{ fix: 'use self() in place of selfShell()' }]);
  workload.acknowledge(RULE, 'the server expands it');
  expect(warnings()).toEqual([]);
  expect(workload.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});

describe.each<[string, (workload: StatefulWorkload) => string, string]>([
  ['otherPeers()', (workload) => workload.otherPeers('{name}'), 'db-0,db-2\n'],
  ['selfShell()', (workload) => workload.selfShell('{ordinal+1}'), '2\n'],
])('the quotes around the result of %s', (method, resultOf, expanded) => {
  const quoted = [{ message: expect.stringContaining(`the result of ${method} is in single quotes`) }];

  sampledTest.each<[string, boolean]>([
    ["echo 'X'", false],
    ["cat <<'EOF'\nX\nEOF", false],
    ['cat <<"EOF"\nX\nEOF', false],
    ['echo "X"', true],
    ["echo ''X''", true],
    ['cat <<EOF\nX\nEOF', true],
    ["# the pod's list\necho X # isn't quoted", true],
    [`: "it's"; echo X; : "it's"`, true],
    ["sh -c 'echo X'", true],
    ["echo 'echo X' | sh", true],
    ["sh <<'EOF'\necho X\nEOF", true],
    ["trap 'echo X' 0", true],
    ["trap 'exit' TERM\necho 'X'", false],
    ["sh -c 'true'; echo 'X'", false],
    ["true || source /dev/null\necho 'X'", false],
    ["echo --data-source=a 'X'", false],
    ["echo -c 'peers=X'", false],
    [`echo -c "$CONFIG" 'X'`, false],
    ["sh -e \\\n  -c 'echo X'", true],
    [`sh -c 'echo '"$UNSET"' X'`, true],
    [`run='echo X'; sh -c "$run"`, true],
    [`run='echo X'; eval "$run"`, true],
    ["file=$(mktemp); echo 'echo X' > $file; . $file; rm $file", true],
  ])('in %j get a warning unless a real shell expands it (%s)', (script, isExpanded) => {
    const { scope, warnings } = declared((_, set) => ({
      command: ['sh', '-c', script.split('X').join(resultOf(set))],
    }));
    const [{ command }] = pod(scope).containers;
    const env = { PATH: process.env.PATH, POD_NAME: 'db-1', POD_ORDINAL: '1' };
    expect(execFileSync('sh', command.slice(1), { env, encoding: 'utf8' }) === expanded).toBe(isExpanded);
    expect(warnings()).toMatchObject(isExpanded ? [] : quoted);
  });

  sampledTest.each<[string, Container]>([
    ['byOrdinal()', (script, set) => ({ command: set.byOrdinal({ others: ['sh', '-c', script] }) })],
    ['a probe', (script) => ({ readiness: kplus.Probe.fromCommand(['sh', '-c', script]) })],
    [
      'a mounted script',
      (script, set) => {
        const files = new kplus.ConfigMap(set.node.scope!, 'Files', { data: { 'start.sh': `#!/bin/sh\n${script}` } });
        const volume = kplus.Volume.fromConfigMap(files, 'Volume', files);
        return { command: ['sh', '/files/start.sh'], volumeMounts: [{ path: '/files', volume }] };
      },
    ],
  ])('get one warning in %s', (_, container) => {
    expect(declared((_id, set) => container(`echo '${resultOf(set)}'`, set)).warnings()).toMatchObject(quoted);
  });
});
