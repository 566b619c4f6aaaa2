import { Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { hashesOf, releasedHashes } from './released/pod-hashes';
import { podsOf } from '../../e2e/package/release/pods';
import { v1Declarations } from '../../e2e/package/release/v1-declarations';
import { v2Declarations } from '../../e2e/package/release/v2-declarations';
import * as library from '../../src';
import { sampledTest } from '../sample';

/** The clients of each declaration, which cdk8s-plus renders. */
const CLIENTS = ['Deployment prod/shop', 'Job prod/migrate'];

/** Tells `podsOf()` that these steps had neither of their later inputs in 0.4.0 and 0.5.0. */
const EARLY_STEPS = {
  'CronJob prod/server-backup': { spec: { initContainers: [{ name: 'dump' }] } },
  'CronJob prod/server-verify': { spec: { initContainers: [{ name: 'fetch' }] } },
};

const ADVICE =
  'To see which fields differ, run `npm run test:all -- compat`. ' +
  'A changed pod template restarts pods, so make the change only with a later value of Corrections, or with a new prop.';

/**
 * The pods were hashed with cdk8s-plus-28. These tests also run with cdk8s-plus-33, which adds `shareProcessNamespace`
 * to every pod that it renders. The clients must have the value of a plain pod, and our own pods must not change.
 */
function removeClientDefault(pods: Record<string, any>): void {
  const chart = Testing.chart();
  new kplus.Pod(chart, 'plain', { containers: [{ image: 'example.com/shop:1.0' }] });
  const { shareProcessNamespace } = Testing.synth(chart)[0].spec;

  for (const client of CLIENTS.filter((name) => name in pods)) {
    expect(pods[client].spec.shareProcessNamespace).toBe(shareProcessNamespace);
    delete pods[client].spec.shareProcessNamespace;
  }
}

describe.each([
  { release: '0.4.0', declarations: v1Declarations(library) },
  { release: '0.5.0', declarations: v2Declarations(library) },
])('compared with release $release', ({ release, declarations }) => {
  const stored = Object.entries(releasedHashes(release));

  sampledTest.each(stored)('the declaration "%s" still renders the same pod templates', (name, released) => {
    const { render } = declarations.find((declaration) => declaration.name === name)!;
    const pods = podsOf(render(), EARLY_STEPS);
    removeClientDefault(pods);
    const current = hashesOf(pods);

    const changed = Object.keys({ ...released, ...current }).filter((object) => current[object] !== released[object]);
    if (changed.length > 0) throw new Error(`These objects differ from ${release}: ${changed.join(', ')}. ${ADVICE}`);
  });
});

test('the hash of a pod depends on its values and on the order of lists, but not on the order of keys', () => {
  const hashOf = (container: object) => hashesOf({ pod: { containers: [container] } }).pod;
  const hash = hashOf({ name: 'db', args: ['a', '1'] });
  expect(hashOf({ args: ['a', '1'], name: 'db' })).toBe(hash);
  expect(hashOf({ name: 'db', args: ['1', 'a'] })).not.toBe(hash);
  expect(hashOf({ name: 'db', args: ['a', 1] })).not.toBe(hash);
});
