import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { constructSeveritiesOf } from '../../scripts/docs/construct-severities';
import { OF_THE_DECLARATION } from '../../scripts/docs/rule-list';
import { pages, readPage } from '../../scripts/docs/rule-page';
import { Disruption, PodDisruptionBudget, StatefulWorkload } from '../../src';
import { RULES } from '../../src/rules';
import { OF_DECLARATIONS } from '../../src/rules/rule';
import { judge } from '../../src/rules/runner/run';
import { page } from '../rules/page';
import { PAGE_EXCEPTIONS } from '../rules/page-exceptions';

function statedSeverities(id: string): string[] {
  const [head] = readPage(id).split('\n## ');
  return head.match(/(?<=\*\*)(error|warning|info)(?=\*\*)/g) ?? [];
}

test.each(pages())('the page of %s states the severities that check, a synth and the constructs give', (id) => {
  const { minor = 28, clusterDomain = 'cluster.local' } = PAGE_EXCEPTIONS.get(id) ?? {};
  const { objects } = page(id).incorrect;
  const ofExample = [false, true]
    .flatMap((isSynth) => judge(objects, RULES, { minor, clusterDomain }, undefined, { isSynth }))
    .filter(({ finding }) => finding.ruleId === id)
    .map(({ finding }) => finding.severity);
  expect(ofExample).not.toEqual([]);
  expect(statedSeverities(id)).toEqual(expect.arrayContaining([...ofExample, ...constructSeveritiesOf(id)]));
});

const NEVER_EVICTABLE = { selector: { app: 'db' }, replicas: 1, disruption: Disruption.keepAtLeast(1) };

function shadowedVolume(chart: Chart): void {
  const workload = new StatefulWorkload(chart, 'db', { replicas: 3 });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(workload.addContainer({ image: 'db:1' }), '/data');
  workload.addVolume(kplus.Volume.fromEmptyDir(chart, 'Scratch', 'data'));
}

test.each([
  [
    'pdb-never-evictable',
    (chart: Chart) => new PodDisruptionBudget(chart, 'db', NEVER_EVICTABLE),
    'Its severity is **error**.',
  ],
  ['vct-shadows-volume', shadowedVolume, 'the severity is **error**. An error fails the synth.'],
])('%s fails a synth, and its page says so', (id, declare, sentence) => {
  const chart = Testing.chart();
  declare(chart);
  expect(() => Testing.synth(chart)).toThrow(id);
  expect(readPage(id)).toContain(sentence);
});

test.each([
  ['a literal without a severity', 'container-present', ['error']],
  ['a constant of the file', 'service-type-fields', ['error']],
  ['the id of an imported rule', 'governing-service-exists', ['warning']],
  ['a condition', 'probe-port-exists', ['error', 'warning']],
  ['a spread constant', 'pod-file-placeholder', ['warning']],
  ['a call of acceptableError()', 'server-peer-port-open', ['error']],
  ['a call of warning()', 'server-wal-size', ['warning']],
])('the severities of a construct are read from %s', (_, id, severities) => {
  expect(constructSeveritiesOf(id)).toEqual(severities);
});

test('the list of rules about code has every id that can be acknowledged, and no severity that the source contradicts', () => {
  const listed = OF_THE_DECLARATION.map(([id]) => id);
  expect([...OF_DECLARATIONS].filter((id) => !listed.includes(id))).toEqual([]);
  expect(
    OF_THE_DECLARATION.filter(([id, stated]) => constructSeveritiesOf(id).some((real) => !stated.includes(real))),
  ).toEqual([]);
});
