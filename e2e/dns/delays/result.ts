import { Bound, boundText, within } from './bound';
import { Promised } from './dns-case';
import { OtherNames, otherNamesText } from './other-names';
import type { FinishedCase } from '../../harness/slow-test';

/** One line of the table in docs/measured/dns.md. */
export interface Result {
  readonly text: string;
  readonly coreDns: string;
  readonly fix: string;
  /** The delays in seconds, if the case measures them. */
  readonly newName?: number;
  readonly changedAddress?: number;
  readonly isStaleLater?: boolean;
  readonly bounds: string;
  readonly others: string;
  readonly passed: boolean;
  /** Why the case failed. */
  readonly why?: string;
}

/** The first columns of the table, which identify the case. */
export interface Named {
  readonly text: string;
  readonly version: string;
  readonly fix: string;
}

export interface Measured {
  readonly newName: number;
  readonly changedAddress: number;
  readonly others: OtherNames;
  readonly isStaleLater?: boolean;
}

/** Compares the measurements with the expected results. */
export function judged(promise: Promised & Named, measured: Measured): Result {
  const { newName, changedAddress, others, isStaleLater } = measured;
  const problems = [
    ...late('new name', newName, promise.newName),
    ...late('changed address', changedAddress, promise.changedAddress),
    ...(isStaleLater === promise.isStaleLater ? [] : [`a later answer is ${isStaleLater ? '' : 'not '}stale`]),
    ...(otherNamesText(others) === otherNamesText(promise.others)
      ? []
      : [`other names are ${otherNamesText(others)}, and not ${otherNamesText(promise.others)}`]),
  ];
  return {
    text: promise.text,
    coreDns: promise.version,
    fix: promise.fix,
    newName,
    changedAddress,
    isStaleLater,
    bounds: `${boundText(promise.newName)}; ${boundText(promise.changedAddress)}`,
    others: otherNamesText(others),
    passed: problems.length === 0,
    ...(problems.length > 0 && { why: problems.join('; ') }),
  };
}

function late(what: string, seconds: number, bound: Bound): string[] {
  return within(seconds, bound) ? [] : [`${what}: ${seconds.toFixed(2)} s, and not ${boundText(bound)}`];
}

/** A case that could not be measured. */
export function failed({ text, version, fix }: Named, error: Error): Result {
  return { text, coreDns: version, fix, bounds: '', others: '', passed: false, why: error.message };
}

export function asFinishedCase(result: Result): FinishedCase {
  const { text, coreDns, fix, newName, changedAddress, bounds, others, passed, why } = result;
  const seen: string[] = [];
  if (newName !== undefined) seen.push(`new name: ${newName.toFixed(2)} s`);
  if (changedAddress !== undefined) seen.push(`changed address: ${changedAddress.toFixed(2)} s`);
  if (bounds !== '') seen.push(`expected: ${bounds}`);
  if (others !== '') seen.push(`other names: ${others}`);
  return { name: `${text} ${coreDns} ${fix}`, seen: seen.join(', '), passed, why };
}
