import { execFileSync } from 'child_process';
import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { Members, PeerSelection, type StatefulWorkload } from '../../src';
import { otherPeersInShell, otherPeersOf } from '../../src/model/identity/other-peers';
import { db, mistakes, pod, refusal, rendered, ruleIds } from '../support';

const printedIn = (podName: string, script: string): string =>
  execFileSync('/bin/sh', ['-c', script], { env: { POD_NAME: podName }, encoding: 'utf8' });

describe('otherPeers() in a file of addPodFile()', () => {
  test('lists all members except the pod of that file, also after further calls on the workload', () => {
    const { workload, chart } = db({ ordinalsStart: 1 });
    const [names, hosts] = [workload.otherPeers('"{peer}"'), workload.otherPeers('{host}', { separator: ' ' })];
    workload.addPeerServices();
    workload.addPodFile('/etc/db.conf', `{name}: [${names}] ${hosts}`, { literals: [] });
    expect(rendered(chart)['ConfigMap/db-pod-files'].data).toEqual({
      'db-1_etc_db.conf': 'db-1: ["db-2-peer","db-3-peer"] db-2.db db-3.db',
      'db-2_etc_db.conf': 'db-2: ["db-1-peer","db-3-peer"] db-1.db db-3.db',
      'db-3_etc_db.conf': 'db-3: ["db-1-peer","db-2-peer"] db-1.db db-2.db',
    });
  });

  test('gives a pod that is not in the selection the whole list, and the only selected pod an empty one', () => {
    const { workload, chart } = db();
    workload.addPodFile('/peers', `[${workload.otherPeers('{name}', { members: PeerSelection.first() })}]`);
    expect(Object.values(rendered(chart)['ConfigMap/db-pod-files'].data)).toEqual(['[]', '[db-0]', '[db-0]']);
  });
});

describe('otherPeers() in a script', () => {
  test('gives each other member as one argument', () => {
    const { workload, chart } = db();
    const script = `printf '<%s>' ${workload.otherPeers('-join={host}', { separator: ' ' })}`;
    workload.addContainer({ name: 'agent', image: 'agent:1', command: ['sh', '-c', script] });
    const { command, env } = pod(chart).containers[1];
    expect(env.map(({ name }: any) => name)).toContain('POD_NAME');
    expect(['db-0', 'db-1', 'db-2'].map((name) => printedIn(name, command[2]))).toEqual([
      '<-join=db-1.db><-join=db-2.db>',
      '<-join=db-0.db><-join=db-2.db>',
      '<-join=db-0.db><-join=db-1.db>',
    ]);
  });

  test.each([
    ['-retry-join={fqdn}', ' ', ''],
    ['{fqdn}', ',', '-retry-join='],
    ["-retry-join='{fqdn}'", ' ', ''],
  ])('leaves the rules able to see what the command lacks (entries %s)', (template, separator, before) => {
    const findingsWith = (list: 'peers' | 'otherPeers') => {
      const { workload } = db();
      const script = `exec consul agent -server -bootstrap-expect=3 -data-dir=/consul/data ${before}${workload[list](template, { separator })}`;
      const consul = workload.addContainer({
        name: 'agent',
        image: 'hashicorp/consul:1.7.3',
        command: ['sh', '-c', script],
      });
      workload.claim('consul', { storage: Size.gibibytes(1) }).mount(consul, '/consul/data');
      return ruleIds(workload, 'warning');
    };
    expect(findingsWith('otherPeers')).toContain('member-address-stable');
    expect(findingsWith('otherPeers')).toEqual(findingsWith('peers'));
  });

  test('prints the same text as a file gets, whatever characters the entries and the separator have', async () => {
    const texts = fc.array(fc.constantFrom(...'a \'"$`\\%;)(*#\n-')).map((letters) => letters.join(''));
    await fc.assert(
      fc.property(fc.array(texts, { maxLength: 4 }), texts, fc.nat(4), (entries, separator, own) => {
        const peers = { members: entries.map((entry, index) => ({ pod: `db-${index}`, entry })), separator };
        const printed = printedIn(`db-${own}`, `printf %s "${otherPeersInShell(peers, 'POD_NAME')}"`);
        // A shell removes the line breaks at the end of a command substitution.
        expect(printed).toBe(otherPeersOf(peers, `db-${own}`).replace(/\n+$/, ''));
      }),
      { numRuns: 40 },
    );
  });
});

describe('the findings about otherPeers()', () => {
  type Use = (workload: StatefulWorkload, peers: string) => unknown;
  const agent = (workload: StatefulWorkload, props: Partial<kplus.ContainerProps>) =>
    workload.addContainer({ name: 'agent', image: 'agent:1', ...props });

  function withUse(use: Use) {
    const { workload } = db({ members: Members.quorum({ bootstrapTogether: true }) });
    use(workload, workload.otherPeers('{fqdn}:5432'));
    return workload;
  }

  test.each<[string, Use]>([
    ['a script', (workload, peers) => agent(workload, { command: ['sh', '-c', `exec agent --peers="${peers}"`] })],
    ['a file of addPodFile()', (workload, peers) => workload.addPodFile('/etc/db.conf', `peers=${peers}\n`)],
  ])('are none in %s', (_place, use) => {
    expect(mistakes(withUse(use))).toEqual([]);
  });

  test.each<[string, Use]>([
    ['an argument', (workload, peers) => agent(workload, { args: [`--peers=${peers}`] })],
    ['a variable', (workload, peers) => agent(workload, { envVariables: { PEERS: kplus.EnvValue.fromValue(peers) } })],
    [
      'a ConfigMap',
      (workload, peers) => {
        const config = new kplus.ConfigMap(workload, 'Config', { data: { 'db.conf': `peers=${peers}` } });
        agent(workload, {}).mount('/config', kplus.Volume.fromConfigMap(workload, 'Volume', config));
      },
    ],
  ])('are refused in %s, which no shell reads', (_place, use) => {
    const workload = withUse(use);
    expect(ruleIds(workload)).toEqual(['self-shell-unexpanded']);
    expect(mistakes(workload)[0].message).toContain('the result of otherPeers()');
  });

  test('fail the synth for an unknown placeholder', () => {
    const { workload, chart } = db();
    workload.otherPeers('{fqnd}');
    expect(refusal(chart)).toMatch(/otherPeers.*\{fqnd\} is not a placeholder/s);
  });
});
