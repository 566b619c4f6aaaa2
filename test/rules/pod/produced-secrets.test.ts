import { referencedObjectsExist } from '../../../src/rules/pod/referenced-objects-exist';
import { rendering } from '../../diff/short-set';
import { findings } from '../harness';

test.each([
  ['ExternalSecret', 'prod', 0, { target: { name: 'auth' } }],
  ['Certificate', 'prod', 0, { secretName: 'auth' }],
  ['ExternalSecret', 'other', 1, { target: { name: 'auth' } }],
])('a Secret with a namesake elsewhere that a %s creates in %s gets %d findings', (kind, namespace, count, spec) => {
  const namesake = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'auth', namespace: 'default' } };
  const producer = { apiVersion: 'example.org/v1', kind, metadata: { name: 'fetch', namespace }, spec };
  expect(findings(referencedObjectsExist, [...rendering({}), namesake, producer])).toHaveLength(count);
});
