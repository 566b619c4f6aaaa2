import { ObjectSet } from '../../src/model/objects/object-set';
import { deniedStartHint } from '../../src/rehearse/report/denied-start';

const DENIED = ['chown: /data: Operation not permitted'];
const DROPPED = { capabilities: { drop: ['ALL'] } };
const CRASHED = { state: { waiting: {} }, lastState: { terminated: { exitCode: 1 } } };

function hint(securityContext: object, log: string[], status: object = CRASHED): string | undefined {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'db-0', namespace: 'prod' },
    spec: { containers: [{ name: 'db', securityContext }] },
    status: { containerStatuses: [{ name: 'db', ...status }] },
  };
  const source = { namespace: 'prod', pod: 'db-0', container: 'db', previous: false };
  return deniedStartHint(source, log, new ObjectSet([pod]))?.split(';')[0];
}

test.each([
  [DROPPED, 'drops its capabilities'],
  [{ runAsUser: 101 }, 'makes it run as user 101'],
])('a permission error under %j has the security context as a possible cause', (context, cause) => {
  expect(hint(context, DENIED)).toBe(
    `the container db ended with a permission error, possibly because its security context ${cause}`,
  );
});

test('a permission error also counts if only the status of the container has it', () => {
  const state = { terminated: { exitCode: 128, message: 'exec /usr/bin/caddy: operation not permitted' } };
  expect(hint(DROPPED, [], { state })).toContain('drops its capabilities');
});

test('an unrestricted container, another error and a container that still runs get no hint', () => {
  expect([
    hint({ runAsUser: 0 }, DENIED),
    hint(DROPPED, ['unknown option']),
    hint(DROPPED, DENIED, { ...CRASHED, state: { running: {} } }),
  ]).toEqual([undefined, undefined, undefined]);
});
