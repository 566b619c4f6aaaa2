// The API server stores a pull secret without a name, which a chart renders for an empty value. But the name is the merge
// key of that list, so client-side apply cannot merge it.
import type { ApplyFault } from './fault';
import { WITH_KUBECTL } from './key-fixes';
import { fieldOf, podSpecsOf } from './parts';
import { isSame, list } from '../../model/values/json';
import type { Pair } from '../engine/pairs';

export function faultsOfMissingKeys(pair: Pair): ApplyFault[] {
  const lists = podSpecsOf(pair).map((pod) => fieldOf(pod, 'imagePullSecrets'));
  return lists.flatMap((secrets): ApplyFault[] => {
    const [old, next] = [list(secrets.from), list(secrets.to)];
    const isStored = old.some((secret) => !secret?.name);
    const isWritten = next.some((secret) => secret?.name === undefined);
    if (!(isStored || isWritten) || old.length === 0 || next.length === 0 || isSame(old, next)) return [];
    const reason = 'client-side apply fails on a pull secret without a name';
    return [
      {
        ...secrets,
        ruleId: 'diff-merge-key',
        topic: 'privileges',
        identity: { what: 'imagePullSecrets', values: [old, next] },
        failures: { 'client-side': { effect: 'hazard', reason } },
        remedy: isStored ? WITH_KUBECTL : 'remove that entry',
        isFixedByHand: isStored,
      },
    ];
  });
}
