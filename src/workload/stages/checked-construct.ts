import type { IConstruct } from 'constructs';
import type { Declaration } from './declaration';

/** A construct whose objects are checked: a StatefulWorkload, or a PodDisruptionBudget that stands alone. */
export interface CheckedConstruct extends IConstruct {
  /** @internal */
  readonly _internals: { readonly declaration: Declaration };
}

export function isChecked(construct: IConstruct): construct is CheckedConstruct {
  return (construct as Partial<CheckedConstruct>)._internals?.declaration?.problems !== undefined;
}
