import { V1_CLASSES, releasedPods } from './released/v1';
import { podsOf } from '../../e2e/release/pods';
import { v1Declarations } from '../../e2e/release/v1-declarations';
import * as library from '../../src';

const declarations = v1Declarations(library);

// If this fails, make the change only with a later value of Corrections, or with a new prop.
describe.each(V1_CLASSES)('%s', (className) => {
  test.each(Object.entries(releasedPods(className)))('"%s" renders the pods of the release 0.4.0', (name, pods) => {
    const { render } = declarations.find((declaration) => declaration.name === name)!;
    expect(podsOf(render())).toEqual(pods);
  });
});
