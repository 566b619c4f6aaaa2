import { App, Chart, type ResolutionContext } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { parseAllDocuments } from 'yaml';
import { FastApp } from '../../../src';
import { db, ruleIds } from '../../support';

/** A chart whose resolver replaces `TOKEN-x` with `x`, and lists what it has replaced. */
function resolving(Kind: typeof App = App) {
  const replaced: string[] = [];
  const resolve = (context: ResolutionContext): void => {
    if (typeof context.value !== 'string' || !context.value.startsWith('TOKEN-')) return;
    replaced.push(`${context.obj.node.scope!.node.id} ${context.value}`);
    context.replaceValue(context.value.slice('TOKEN-'.length));
  };
  const app = new Kind({ resolvers: [{ resolve }] });
  return { app, replaced, chart: new Chart(app, 'shop', { namespace: 'prod' }) };
}

describe('a resolver of an app with a workload', () => {
  test.each([App, FastApp])('is asked once for each token in the container of a Deployment, in %p', (Kind) => {
    const { app, chart, replaced } = resolving(Kind);
    db({}, chart);
    const envVariables = { BUCKET: kplus.EnvValue.fromValue('TOKEN-bucket') };
    const container = { image: 'TOKEN-web:1', command: ['TOKEN-serve'], args: ['TOKEN-queue'], envVariables };
    new kplus.Deployment(chart, 'web', { spread: true, containers: [container] });
    const written = parseAllDocuments(app.synthYaml()).at(-1)!.toJS();
    expect(replaced.sort()).toEqual(['web TOKEN-bucket', 'web TOKEN-queue', 'web TOKEN-serve', 'web TOKEN-web:1']);
    expect(written.spec.template.spec.containers).toMatchObject([
      { image: 'web:1', command: ['serve'], args: ['queue'], env: [{ name: 'BUCKET', value: 'bucket' }] },
    ]);
  });

  test('still gives the rules the labels of a Deployment', () => {
    const { chart } = resolving();
    const { workload } = db({ selector: { app: 'db' } }, chart);
    const web = new kplus.Deployment(chart, 'web', { select: false, containers: [{ image: 'web:1' }] });
    web.select(kplus.LabelSelector.of({ labels: { app: 'TOKEN-db' } }));
    web.podMetadata.addLabel('app', 'TOKEN-db');
    expect([...ruleIds(workload), ...ruleIds(workload, 'warning')]).toContain('workload-selector-overlap');
  });
});
