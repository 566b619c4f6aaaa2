import { readFileSync } from 'fs';
import { join } from 'path';
import { diffPicture } from '../../e2e/harness/tables/diff-picture';
import { dnsGuide, measuredChart, measuredTable, readRun } from '../../e2e/harness/tables/dns-table';
import { claimsTable, gitOpsGuide, growthGuide } from '../../e2e/harness/tables/gitops-table';
import { Guide, withSection } from '../../e2e/harness/tables/guide-section';
import { rehearsalsPage } from '../../e2e/harness/tables/rehearsals-table';
import { coreList, systemsList, scenariosPage } from '../../e2e/harness/tables/scenario-lists';
import { TOOLS } from '../../e2e/workload/gitops/tools';

const read = (file: string) => readFileSync(join(__dirname, '../..', file), 'utf8');

const written = (value: object) => JSON.stringify(value);

function expectCommitted([path, text]: Guide): void {
  expect(readFileSync(path, 'utf8')).toBe(text);
}

describe('updating a generated section of a guide', () => {
  test('replaces the content between the markers, and keeps the rest of the guide', () => {
    expect(withSection('before\n<!-- generated -->\nold\n<!-- /generated -->\nafter\n', 'generated', 'new\n')).toBe(
      'before\n<!-- generated -->\nnew\n<!-- /generated -->\nafter\n',
    );
  });

  test('fails for a guide without the markers', () => {
    expect(() => withSection('# Guide\n', 'measured', '')).toThrow(
      'write <!-- measured --> and <!-- /measured --> there',
    );
  });
});

test('the picture in the README shows what diff prints for the program of the README', () => {
  expectCommitted(diffPicture());
});

describe('the generated lists of e2e scenarios', () => {
  const SCENARIOS = [
    { name: 'etcd-drain', description: 'etcd is drained', system: 'etcd' },
    { name: 'start', description: 'pods start in order' },
    { name: 'web-order', description: 'nginx starts in order', system: 'nginx' },
    { name: 'named-etcd', description: 'etcd keeps its keys', system: 'etcd' },
  ];

  test('the page of scenarios lists the current ones (to update it, run e2e/harness/tables/scenario-lists.ts)', () => {
    expectCommitted(scenariosPage());
  });

  test('the core list has the scenarios that are not about a particular server', () => {
    expect(coreList(SCENARIOS, { start: { passed: true, release: '0.17.0', date: '', seconds: 12 } })).toBe(
      '| Scenario | What it asserts | Last run | Time |\n|---|---|---|---|\n| `start` | pods start in order | passed with 0.17.0 | 12 s |\n',
    );
  });

  test('the list of server-specific scenarios is grouped by server', () => {
    expect(systemsList(SCENARIOS, {}).split('\n').slice(2)).toEqual([
      '| etcd | `etcd-drain` | etcd is drained | not recorded |  |',
      '| etcd | `named-etcd` | etcd keeps its keys | not recorded |  |',
      '| nginx | `web-order` | nginx starts in order | not recorded |  |',
      '',
    ]);
  });
});

describe('the generated table of DNS measurements', () => {
  const line = (more: object) => ({
    text: 'k3s',
    coreDns: '1.15.0',
    fix: 'none',
    newName: 5.04,
    changedAddress: 4.96,
    bounds: '',
    others: 'kept',
    passed: true,
    ...more,
  });
  const run = (...results: object[]) => ({
    date: '2026-01-02T03:04:05.000Z',
    kubernetes: 'v1.28.15',
    coreDns: ['1.15.0'],
    results,
  });

  test('is up to date in the guide (to update it, run e2e/harness/tables/dns-table.ts)', () => {
    expectCommitted(dnsGuide(readRun(read('docs/measured/dns.json'))));
  });

  test('shows the delays with and without each fix side by side, and omits the fix for a platform that was measured only without one', () => {
    const table = measuredTable(
      readRun(
        written(
          run(
            line({}),
            line({ fix: 'denial 9984 1', newName: 0.98, others: 'not kept: outside denials' }),
            line({ fix: 'none, asked again', newName: 6 }),
            line({ text: 'Talos', newName: 0.02, changedAddress: 0.099 }),
            line({ text: 'example, before' }),
            line({ coreDns: '1.8.0', fix: 'disable', newName: undefined, changedAddress: undefined, others: '' }),
          ),
        ),
      ),
    );
    expect(table).toBe(`Kubernetes 1.28.15, 2026-01-02. Seconds before → after the change:

| Corefile of | CoreDNS | Change | New name | Changed address | Other names |
|---|---|---|---|---|---|
| k3s | 1.15.0 | denial 9984 1 | 5.0 → 1.0 | 5.0 → 5.0 | not cached: missing outside names |
| k3s | 1.15.0 | nothing, asked again | 6.0 | 5.0 | cached |
| Talos | 1.15.0 | nothing | < 0.1 | < 0.1 | cached |
| k3s | 1.8.0 | disable | - | - | does not start |
`);
  });

  test.each<[string, object, string]>([
    ['a file that is not a recorded run', {}, 'holds no run'],
    ['a run without a date', { ...run(line({})), date: 'today' }, 'holds no run'],
    ['a case that failed', run(line({ passed: false })), 'holds a case that failed, k3s with none'],
    ['a delay that is not a number', run(line({ newName: '5' })), 'holds a line that is none'],
    ['an impossible delay', run(line({ newName: 500 })), 'holds a line that is none'],
    [
      'a run of only some of the cases',
      { ...run(line({})), coreDns: ['1.15.0', '1.8.0'] },
      'has no case of CoreDNS 1.8.0',
    ],
    ['a run without cases', { ...run(), coreDns: [] }, 'has no case of CoreDNS at all'],
  ])('cannot be generated from %s', (_, value, message) => expect(() => readRun(written(value))).toThrow(message));

  test('has a chart in the guide that matches the recorded run', () => {
    expect(read('docs/images/dns-wait.svg')).toBe(measuredChart(readRun(read('docs/measured/dns.json'))));
  });

  test('has a chart that draws the delay before and after the best patch to one scale, and omits platforms that need no patch', () => {
    const chart = measuredChart(
      readRun(
        written(
          run(
            line({ newName: 20 }),
            line({ fix: 'cache 10', newName: 10 }),
            line({ fix: 'denial 9984 1', newName: 1 }),
            line({ text: 'Talos', newName: 0.02 }),
          ),
        ),
      ),
    );
    const bars = [...chart.matchAll(/width="(\d+)"[^>]*\/><text[^>]*>([\d.]+)</g)].map(([, width, seconds]) => [
      seconds,
      width,
    ]);
    expect(bars).toEqual([
      ['20.0', '440'],
      ['1.0', '22'],
    ]);
    expect(chart).not.toContain('Talos');
  });
});

describe('the generated tables of GitOps results', () => {
  test('are up to date in the guides (to update them, run e2e/harness/tables/gitops-table.ts)', () => {
    expectCommitted(gitOpsGuide());
    expectCommitted(growthGuide());
  });

  test('show deleted PVCs in bold, and mention pods only if a test case checks them', () => {
    expect(claimsTable(false)).toContain('| The app is deleted | **PVCs deleted** | PVCs kept | PVCs kept |');
    expect(claimsTable(true)).toContain(
      '`--cascade=orphan` | PVCs kept, pods kept | PVCs kept, pods kept | PVCs kept, pods kept |',
    );
  });

  test('the GitOps guide shows the same commands to pause and resume each tool as the tests run', () => {
    for (const command of TOOLS.flatMap(({ pause, resume }) => [pause('my-app'), resume('my-app')])) {
      expect(read('docs/guides/gitops.md')).toContain(command);
    }
  });
});

test('the page on rehearsals shows the recorded runs', () => {
  expectCommitted(rehearsalsPage());
});
