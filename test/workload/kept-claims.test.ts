import { Size } from 'cdk8s';
import type { StatefulWorkloadProps } from '../../src';
import { Texts } from '../../src/check/engine/input/texts';
import { CHANGE_REPORTS, compareTexts } from '../../src/diff/pipeline';
import { db, ruleIds, set, yaml } from '../support';

const annotationsOf = (props: StatefulWorkloadProps) =>
  set(db(props).chart).spec.volumeClaimTemplates[0].metadata.annotations;

describe('the volume claim templates', () => {
  test('tell Argo CD to keep the PVCs by default', () => {
    expect(annotationsOf({})).toEqual({
      'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
      'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
    });
    expect(ruleIds(db().workload, 'info')).not.toContain('claims-tracked-by-label');
    expect(ruleIds(db({ untracked: false }).workload, 'info')).toContain('claims-tracked-by-label');
  });

  test.each([{ untracked: true }, { untracked: false }, { selector: { app: 'db' } }])(
    'have no annotations with %j',
    (props) => expect(annotationsOf(props)).toBeUndefined(),
  );

  test('keep their own annotations and sync options', () => {
    const { chart, workload, container } = db();
    const annotations = { 'team': 'shop', 'argocd.argoproj.io/sync-options': 'Validate=false' };
    workload.claim('logs', { storage: Size.gibibytes(1), annotations }).mount(container, '/logs');
    expect(set(chart).spec.volumeClaimTemplates[1].metadata.annotations).toMatchObject({
      'team': 'shop',
      'argocd.argoproj.io/sync-options': 'Validate=false,Prune=false,Delete=false',
    });
  });
});

describe('diff', () => {
  function compared(old: boolean | undefined, next: boolean | undefined) {
    const [before, after] = [old, next].map((untracked, i) => {
      const texts = new Texts();
      texts.add({ file: ['old.yaml', 'new.yaml'][i], text: yaml(db({ untracked }).chart) });
      return texts;
    });
    const report = { ...compareTexts(before, after, 37), minor: 37, isChosen: true, colours: false, showsSteps: true };
    if (process.env.SHOW) process.stderr.write(CHANGE_REPORTS.text(report));
    return { text: CHANGE_REPORTS.text(report).replace(/\s+/g, ' '), procedures: report.procedures };
  }

  test.each([
    [false, undefined, 'write untracked: false in its props'],
    [true, undefined, 'put untracked: true back, and never remove it'],
    [true, false, 'put untracked: true back, and never remove it'],
    [undefined, true, 'do not add untracked: true to a deployed workload'],
    [false, true, 'do not add untracked: true to a deployed workload'],
    [undefined, false, '0.14.0 or earlier, keep it and accept this change'],
    [undefined, false, 'if it was first deployed later, remove the prop again'],
  ])('names the prop if untracked changes from %s to %s', (old, next, advice) => {
    const { text } = compared(old, next);
    expect(text).toContain(advice);
    expect(text).not.toContain('keep the old');
  });

  test('begins the steps for the new annotations with the edit that makes them needless', () => {
    const [{ what }] = compared(false, undefined).procedures[0].before;
    expect(what).toContain('write untracked: false');
    expect(what).toContain('where a workload has untracked: true, never remove it');
  });
});
