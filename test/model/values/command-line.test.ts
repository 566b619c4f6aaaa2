import * as fc from 'fast-check';
import { ManifestChecker, ManifestDiff } from '../../../src';
import { programIndex, referencedNames, scriptIndex, withReferences } from '../../../src/model/values/command-line';

const SHELLS = [
  'sh -c',
  'bash -ec',
  'bash -Eec',
  'bash -Eeuo pipefail -c',
  'bash -euo pipefail -c',
  'bash -c -e',
  'bash -ce -o pipefail',
  'bash -c --',
  'bash -O extglob -c',
  'bash +x -c',
  'bash --noprofile --rcfile /dev/null -c',
  'zsh -c',
  'tini -- sh -c',
  'env sh -c',
  'busybox sh -c',
];
const WRAPPERS = [
  'gosu redis',
  'tini --',
  'tini -g --',
  'dumb-init',
  'nice -n 5',
  'nohup',
  'env A=1',
  'env -u B',
  'numactl --interleave=all',
  'sudo -n -u redis',
  'setpriv --reuid 999 --clear-groups',
  'timeout 1h',
  'timeout -s KILL 30',
  'time',
  'command',
];

/** Writes a command in one spelling. `around` puts it into a longer script. */
type Spelling = (command: string, around?: (command: string) => string) => string[];

const SPELLINGS: Array<[string, Spelling]> = [
  ...SHELLS.map((shell): [string, Spelling] => [
    shell,
    (command, around = String) => [...shell.split(' '), around(command)],
  ]),
  ...WRAPPERS.map((wrapper): [string, Spelling] => [
    `sh -c '${wrapper} …'`,
    (command, around = (line) => `exec ${line}`) => ['sh', '-c', around(`${wrapper} ${command}`)],
  ]),
];

const MOUNTS = [{ name: 'data', mountPath: '/data' }];

function manifests(container: object, initCommand?: string[], replicas = 3): object[] {
  const metadata = { name: 'db', namespace: 'shop' };
  const labels = { app: 'db' };
  const initContainers = initCommand && [
    { name: 'init', image: 'busybox:1.37', volumeMounts: MOUNTS, command: initCommand },
  ];
  const pod = { containers: [{ name: 'db', volumeMounts: MOUNTS, ...container }], initContainers };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const spec = {
    serviceName: 'db',
    replicas,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { clusterIP: 'None', selector: labels, ports: [{ port: 1 }] },
    },
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec },
  ];
}

const findings = (objects: object[]) => new ManifestChecker().checkObjects(objects);
const ruleIds = (objects: object[]) => findings(objects).map(({ ruleId }) => ruleId);

describe.each(SPELLINGS)('a command that is spelled as %s', (_, run) => {
  const image = 'redis:7.4';

  test('is reported if it keeps its data outside the PVC', () => {
    expect(ruleIds(manifests({ image, command: run('redis-server --dir /other') }))).toContain('data-off-claim');
  });

  test('is reported if it may use more memory than its limit', () => {
    const container = {
      image,
      resources: { limits: { memory: '256Mi' } },
      command: run('redis-server --maxmemory 2gb'),
    };
    expect(ruleIds(manifests(container))).toContain('memory-fits-limit');
  });

  test('is reported if it deletes the data', () => {
    const postgres = { image: 'postgres:17', env: [{ name: 'PGDATA', value: '/data/pg' }] };
    expect(ruleIds(manifests(postgres, run('rm -rf /data/*'), 1))).toContain('data-deleted-at-start');
  });

  test('is reported if it waits for a later pod', () => {
    const waiting = run('nslookup db-2.db', (command) => `until ${command}; do sleep 1; done`);
    const ofInit = findings(manifests({ image }, waiting)).filter(({ path }) => path.includes('initContainers'));
    expect(ofInit.map(({ message }) => message)).toContainEqual(expect.stringContaining('db-2'));
  });

  test('stops an update to an image that lacks its program', () => {
    const [old, next] = ['5.0', '6.0'].map((tag) =>
      manifests({ image: `mongo:${tag}`, readinessProbe: { exec: { command: run('mongo --eval 1') } } }),
    );
    const { changes } = new ManifestDiff().compareObjects(old, next);
    expect(changes.filter(({ message }) => message.includes('mongosh')).map(({ effect }) => effect)).toEqual([
      'hazard',
    ]);
  });
});

describe('a command line', () => {
  test.each(['sh start.sh -c x', 'sh -c', 'bash -e', 'postgres -c fsync=on', 'java -Xmsc sh', ''])(
    'has no script if it is "%s"',
    (line) => expect(scriptIndex(line.split(' '))).toBe(-1),
  );

  test('has the same program and script behind any wrappers', async () => {
    const wrappers = fc.array(fc.constantFrom(...WRAPPERS), { maxLength: 4 });
    const shells = fc.constantFrom(...SHELLS.filter((shell) => /^\w*sh /.test(shell)));
    await fc.assert(
      fc.property(wrappers, shells, fc.stringMatching(/^\w.*$/), (before, shell, script) => {
        const words = [...[...before, shell].join(' ').split(' '), script, 'argument'];
        expect([words[programIndex(words)], words[scriptIndex(words)]]).toEqual([shell.split(' ')[0], script]);
      }),
    );
  });

  test('gets the values of its references, unless they are escaped or unknown', () => {
    const text = '$(A) $$(A) $(B) $$$(A)';
    expect(withReferences(text, (name) => (name === 'A' ? 'a' : undefined))).toBe('a $$(A) $(B) $$a');
    expect(referencedNames(text)).toEqual(['A', 'B', 'A']);
  });
});
