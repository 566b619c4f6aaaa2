import { App, Chart, JsonPatch, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { StatefulWorkloadProps } from '../../src';
import { DEFAULT_SETTINGS } from '../../src/check/engine';
import type { AppliedBy } from '../../src/check/engine/settings/applied-by';
import { compare } from '../../src/diff/pipeline/compare';
import { chart, db, set } from '../support';

const OPTIONS = 'argocd.argoproj.io/sync-options';

function withTwins(props: StatefulWorkloadProps = {}, scope = chart()) {
  const made = db(props, scope);
  made.container.addPort({ name: 'sql-udp', number: 5432, protocol: kplus.Protocol.UDP });
  return made;
}

function appliedServerSide(scope: Chart): string[] {
  return Testing.synth(scope)
    .filter(({ metadata }) => metadata.annotations?.[OPTIONS] === 'ServerSideApply=true')
    .map(({ kind, metadata }) => `${kind}/${metadata.name}`);
}

describe('a port number that has both TCP and UDP', () => {
  test.each([
    ['without', {}],
    ['with', { resolvers: [{ resolve: () => undefined }] }],
  ])('makes Argo CD apply only the objects that have both server-side, %s a resolver', (_, props) => {
    const { chart: scope, workload } = withTwins({}, new Chart(new App(props), 'test', { namespace: 'prod' }));
    workload.exposeViaService({ name: 'both' });
    workload.exposeViaService({ name: 'tcp', ports: [{ port: 5432 }] });
    db({}, scope, 'other');
    expect(appliedServerSide(scope)).toEqual(['Service/db', 'StatefulSet/db', 'Service/both']);
  });

  test.each([
    ['Validate=false', 'Validate=false,ServerSideApply=true'],
    ['ServerSideApply=false', 'ServerSideApply=false'],
    ['Replace=true', 'Replace=true'],
    ['Force=true', 'Force=true'],
  ])('turns the sync options %s into %s', (own, expected) => {
    const { chart: scope } = withTwins({ metadata: { annotations: { [OPTIONS]: own } } });
    expect(set(scope).metadata.annotations[OPTIONS]).toBe(expected);
  });

  test('keeps the options of preventDeletion', () => {
    const { chart: scope } = withTwins({ preventDeletion: true });
    expect(set(scope).metadata.annotations[OPTIONS]).toBe('Prune=false,Delete=false,ServerSideApply=true');
  });

  test('lets a JSON patch remove the option', () => {
    const { chart: scope, workload } = withTwins();
    workload.service.addJsonPatch(JsonPatch.remove('/metadata/annotations'));
    expect(appliedServerSide(scope)).toEqual(['StatefulSet/db']);
  });
});

describe('diff, for a workload that gains the UDP twin of a port', () => {
  function compared(appliedBy?: AppliedBy) {
    const [before, after] = [db(), withTwins()].map((each) => Testing.synth(each.chart));
    const { changes, notJudged } = compare(before, after, { minor: 34, settings: { ...DEFAULT_SETTINGS, appliedBy } });
    return {
      hazards: changes.filter(({ ruleId }) => ruleId === 'diff-merge-key').length,
      reviews: notJudged.map(({ message }) => message).filter((message) => message.includes('client-side apply')),
    };
  }

  test.each<[AppliedBy, number]>([
    ['argo-cd', 0],
    ['flux', 0],
    ['kubectl', 2],
  ])('reports, under %s, %d hazards', (tool, hazards) => {
    expect(compared(tool)).toEqual({ hazards, reviews: [] });
  });

  test('does not conclude from the annotation that Argo CD applies the manifests', () => {
    const advice = /^if you use kubectl or Helm 3 with their defaults, .*in that case, apply this change with kubectl/;
    expect(compared().reviews).toEqual([expect.stringMatching(advice), expect.stringMatching(advice)]);
  });
});
