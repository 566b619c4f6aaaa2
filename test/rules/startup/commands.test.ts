import { argumentSize } from '../../../src/rules/startup/argument-size';
import { envReferenceDefined } from '../../../src/rules/startup/env-reference-defined';
import { afterChange } from '../harness';

const CONTAINER = 'spec.template.spec.containers[0]';

describe('env-reference-defined, for $NAME in a command,', () => {
  const env = [
    { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'auth', key: 'password' } } },
    { name: 'ZONE', value: '${ZONE}' },
  ];
  const found = (fields: object) =>
    afterChange(envReferenceDefined, ({ container }) => Object.assign(container, { env, ...fields }));

  test.each<[object, string, string]>([
    [{ args: ['--requirepass', '$PASSWORD'] }, 'args[1]', 'write $(PASSWORD)'],
    [{ args: ['--requirepass $PASSWORD'] }, 'args[0]', 'write $(PASSWORD)'],
    [{ args: ['-c', 'primary_conninfo=host=db password=${PASSWORD}'] }, 'args[1]', 'write $(PASSWORD)'],
    [{ command: ['etcd', '--name=$HOSTNAME'] }, 'command[1]', 'write $(POD_NAME)'],
    [{ livenessProbe: { exec: { command: ['mysql', '-p$PASSWORD'] } } }, 'livenessProbe.exec.command[1]', 'sh -c'],
    [
      { lifecycle: { preStop: { exec: { command: ['leave', '$HOSTNAME'] } } } },
      'lifecycle.preStop.exec.command[1]',
      'sh -c',
    ],
  ])('warns about %j', (fields, path, fix) => {
    expect(found(fields)).toMatchObject([
      { severity: 'warning', path: `${CONTAINER}.${path}`, fix: expect.stringContaining(fix) },
    ]);
  });

  test.each<[string, object]>([
    ['a shell runs it', { command: ['/bin/bash', '-ec'], args: ['redis-server --requirepass $PASSWORD'] }],
    ['a shell runs it behind another program', { command: ['tini', '--', 'sh', '-c', 'serve $PASSWORD'] }],
    ["the image's entry point may be a shell", { args: ['-c', 'serve --password $PASSWORD'] }],
    ["the image's entry point starts a shell on request", { args: ['shell', '-ecx', 'exec serve --join=$HOSTNAME'] }],
    ['Python may pass it to a shell', { command: ['python3', '-c', 'import os; os.system("serve $PASSWORD")'] }],
    ['Node may pass it to a shell', { command: ['node', '-e', 'child_process.execSync("serve $PASSWORD")'] }],
    ['Kubernetes expands it', { args: ['--requirepass', '$(PASSWORD)'] }],
    ['its dollar sign is escaped', { args: ['--requirepass', '$$PASSWORD'] }],
    ['the container has no such variable', { args: ['--log-format=$remote_addr'] }],
    ['a tool fills in that name', { args: ['--zone=${ZONE}'] }],
  ])('is silent if %s', (_, fields) => {
    expect(found(fields)).toEqual([]);
  });
});

describe('argument-size', () => {
  const paths = (fields: object): string[] =>
    afterChange(argumentSize, ({ container }) => Object.assign(container, fields)).map(({ path }) => path);

  test('accepts an argument of 131,071 bytes, and warns about one byte more', () => {
    expect(paths({ args: ['x'.repeat(131_071)] })).toEqual([]);
    expect(paths({ args: ['-c', 'é'.repeat(65_536)] })).toEqual([`${CONTAINER}.args[1]`]);
  });

  test('counts the name of a variable together with its value', () => {
    expect(paths({ env: [{ name: 'A', value: 'x'.repeat(131_069) }] })).toEqual([]);
    expect(paths({ env: [{ name: 'AB', value: 'x'.repeat(131_069) }] })).toEqual([`${CONTAINER}.env[0]`]);
  });
});
