import type { IConstruct } from 'constructs';

/** The part of `CoreDnsPatch` that identity snapshots and the checks use. */
export interface DnsPatch extends IConstruct {
  /** @internal */
  _coveredZones(): readonly string[];
  /** @internal */
  _listedZones(): readonly string[];
}

export function isDnsPatch(construct: IConstruct): construct is DnsPatch {
  return '_coveredZones' in construct;
}
