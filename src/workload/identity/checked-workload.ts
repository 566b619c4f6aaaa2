import type { IConstruct } from 'constructs';
import type { StatefulIdentity } from './stateful-identity';
import { type CheckedConstruct, isChecked } from '../stages/checked-construct';

/** The part of `StatefulWorkload` that other constructs use. */
export interface CheckedWorkload extends CheckedConstruct {
  readonly identity: StatefulIdentity;
}

export function isWorkload(construct: IConstruct): construct is CheckedWorkload {
  return isChecked(construct) && construct._internals.declaration.declarer !== undefined;
}
