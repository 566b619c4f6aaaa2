import { Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { V1_CLASSES, V2_CLASSES, releasedPods } from './released/corrected';
import { podsOf } from '../../e2e/package/release/pods';
import { v1Declarations } from '../../e2e/package/release/v1-declarations';
import { v2Declarations } from '../../e2e/package/release/v2-declarations';
import * as library from '../../src';

/** The clients of each declaration, which cdk8s-plus renders. */
const CLIENTS = ['Deployment prod/shop', 'Job prod/migrate'];

/**
 * The pods were stored with cdk8s-plus-28. These tests also run with cdk8s-plus-33, which adds `shareProcessNamespace`
 * to every pod that it renders. The clients must have the value of a plain pod, and our own pods must not change.
 */
function withClientDefault(stored: unknown): Record<string, unknown> {
  const chart = Testing.chart();
  new kplus.Pod(chart, 'plain', { containers: [{ image: 'example.com/shop:1.0' }] });
  const { shareProcessNamespace } = Testing.synth(chart)[0].spec;

  const pods = JSON.parse(JSON.stringify(stored));
  for (const client of CLIENTS.filter((name) => name in pods)) {
    pods[client].spec.shareProcessNamespace = shareProcessNamespace;
  }
  return pods;
}

// If this fails, make the change only with a later value of Corrections, or with a new prop.
describe.each([
  { release: '0.4.0', folder: 'v1', classes: V1_CLASSES, declarations: v1Declarations(library) },
  { release: '0.5.0', folder: 'v2', classes: V2_CLASSES, declarations: v2Declarations(library) },
])('compared with release $release', ({ folder, classes, declarations }) => {
  const stored = classes.flatMap((className) => Object.entries(releasedPods(folder, className)));

  test.each(stored)('the declaration "%s" still renders the same pod templates', (name, pods) => {
    const { render } = declarations.find((declaration) => declaration.name === name)!;
    const released = withClientDefault(pods);
    expect(podsOf(render(), released)).toEqual(released);
  });
});
