import { StatefulWorkload } from '../../../../src';
import type { Library } from '../../../package/release/released-sources';

/** Compares a class, because tsx gives each file that writes `import * as` its own copy of the module's object. */
export function isThisCheckout(library: Library): boolean {
  return library.StatefulWorkload === StatefulWorkload;
}
