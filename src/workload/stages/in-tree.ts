import type { IConstruct } from 'constructs';

/**
 * Whether a construct is still below a scope, or is that scope. After `tryRemoveChild()`, a construct keeps its
 * `node.scope`, so only its parent can tell.
 */
export function isBelow(construct: IConstruct, scope: IConstruct): boolean {
  for (let current = construct; current !== scope;) {
    const parent = current.node.scope;
    if (parent?.node.tryFindChild(current.node.id) !== current) return false;
    current = parent;
  }
  return true;
}

/** Whether neither a construct nor any scope around it has been removed. */
export function isInApp(construct: IConstruct): boolean {
  return isBelow(construct, construct.node.root);
}
