import type { Condition, Step } from './procedure';
import { quoted } from './shell';
import type { Transition, SetCommands } from './transition';
import { claimName } from '../../identity/names';
import type { Json } from '../../rules/rule';
import { list } from '../../rules/values/json';
import { amountOf, written } from '../quantity';

/** What the larger claims of a new set need: the API server lets a claim grow by itself, and no claim template. */
export interface Growth {
  readonly before: readonly Condition[];
  readonly steps: readonly Step[];
}

const storageOf = (claim: Json) => claim?.spec?.resources?.requests?.storage;

export function grownClaims({ name, old, declared }: Transition, target: SetCommands): Growth {
  const larger = list(declared.spec.volumeClaimTemplates).flatMap((claim) => {
    const previous = list(old.spec.volumeClaimTemplates).find(({ metadata }) => metadata.name === claim.metadata.name);
    const claims = target.ordinals.map((ordinal) => claimName(claim.metadata.name, name, ordinal));
    return Number(amountOf(storageOf(claim))) > Number(amountOf(storageOf(previous)))
      ? [{ claims, storage: String(written(storageOf(claim))) }]
      : [];
  });
  return {
    before: larger.map(({ claims: [first] }) => ({
      what: `the class of ${first} lets volumes grow`,
      command: `kubectl get storageclass "$(kubectl get pvc ${first}${target.at} -o jsonpath='{.spec.storageClassName}')" -o jsonpath='{.allowVolumeExpansion}'`,
      prints: 'true',
    })),
    steps: larger.map(({ claims, storage }) => ({
      what: 'let the claims grow; they never shrink again',
      command: `kubectl patch pvc ${claims.join(' ')}${target.at} -p ${quoted(JSON.stringify({ spec: { resources: { requests: { storage } } } }))}`,
      check: `kubectl wait pvc ${claims.join(' ')}${target.at} --for=jsonpath='{.status.capacity.storage}'=${storage} --timeout=10m`,
      prints: `persistentvolumeclaim/${claims[claims.length - 1]} condition met`,
    })),
  };
}
