import type { ApiObject } from 'cdk8s';

/** An API object whose final manifest the rules check. */
export interface JudgedObject extends ApiObject {
  /** Renders the current manifest without running the rules. @internal */
  _render(): any;
  /** Whether the manifest still equals `known`. This is cheaper than rendering it. @internal */
  _isUnchanged(known: any): boolean;
}
