import { written } from './written';
import { notBuilt } from '../../../src/check/engine/kustomize/not-built';
import { notBuiltNotes } from '../../../src/check/reports/unchecked';
import { manifest } from '../manifests';

const app = (name: string, changes: Record<string, string> = {}): string => manifest(changes).replaceAll('db', name);
const QUIET = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`app${i}.yaml`, app(`app${i}`)]));
const WITH_ERROR = { ...QUIET, 'z.yaml': app('z', { 'clusterIP: None': 'clusterIP: none' }) };

const lines = (texts: Record<string, string>, width?: number): string[] =>
  written('text', texts, false, {}, undefined, width).split('\n');

describe('the order of the text report', () => {
  test.each([undefined, 100])('puts errors before warnings, and warnings before infos, with the width %s', (width) => {
    const texts = { ...WITH_ERROR, 'y.yaml': 'kind: Gadget\nspec: {a: 1, a: 2}\n' };
    const severities = lines(texts, width).flatMap((line) => /^\S+ (error|warning|info) /.exec(line)?.[1] ?? []);
    expect(severities.filter((severity, i) => severity !== severities[i - 1])).toEqual(['error', 'warning', 'info']);
  });

  test('names the errors again above the summary in a terminal, which shows the end of a long report', () => {
    const all = lines(WITH_ERROR, 100);
    const start = all.indexOf('the errors are explained at the top; --min-severity error prints only them:');
    expect(all.slice(start + 1, start + 3)).toEqual(['  cluster-ip-none-case at z.yaml:8:14', '']);
    expect(all.slice(start).filter((line) => / info /.test(line) && /^\S+:\d/.test(line))).toEqual([]);
  });

  test('does not name the errors again in a pipe', () => {
    expect(lines(WITH_ERROR).filter((line) => line.includes('cluster-ip-none-case'))).toHaveLength(1);
  });
});

describe('a repeated notice', () => {
  const RULE = 'stateful-without-storage';

  test('an info is printed once with its places in a terminal, and on one line for each place in a pipe', () => {
    const texts = { 'a.yaml': app('one'), 'b.yaml': app('two'), 'c.yaml': app('three') };
    const inTerminal = lines(texts, 100);
    const first = inTerminal.findIndex((line) => line.includes(RULE));
    expect(inTerminal[first + 1]).toBe('  also at 2 more places: b.yaml:20:1, c.yaml:20:1');
    expect([inTerminal, lines(texts)].map((all) => all.filter((line) => line.includes(RULE)).length)).toEqual([1, 3]);
  });

  test('kustomizations that were not built for one cause share one note', () => {
    const all = [
      notBuilt('a', { cause: 'helm', reason: 'a/kustomization.yaml needs Helm' }),
      notBuilt('b', { cause: 'failed', reason: 'a patch has no target' }),
      notBuilt('c', { cause: 'helm', reason: 'c/kustomization.yaml needs Helm' }),
      notBuilt('d', { cause: 'failed', reason: 'a file is missing' }),
    ];
    const notes = notBuiltNotes(all, 'checked').map((note) => note.replace(/; (if you trust|correct the files).*/, ''));
    expect(notes).toEqual([
      'the kustomizations in a, c were not built, so their files were only checked as they are written: ' +
        'they need Helm, and charts are never rendered',
      'the kustomizations in b, d were not built, so their files were only checked as they are written: ' +
        'in b, a patch has no target; in d, a file is missing',
    ]);
  });
});
