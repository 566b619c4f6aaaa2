import { Size, SizeRoundingBehavior } from 'cdk8s';
import type { ClaimOptions } from './claim-template';
import { hasPlaceholder } from '../../model/identity/template';
import { SOURCE_PLACEHOLDER } from '../../rules/rule';
import { entriesWithoutValue } from '../props/entries-without-value';
import { DeclarationProblem } from '../stages/problem';
import { spellingOf } from '../values/spelled-size';
import { isToken, resolvedValue } from '../values/tokens';

const KIBI_OF_MEBI = 1024;

/** The problem of a size that is NaN. */
export const MISSING_SIZE = {
  message: 'the size is NaN: a number that it is computed from is missing',
  fix: 'check the values that it is computed from, or write for example Size.gibibytes(10)',
};

export function isMissingSize(size: Size): boolean {
  return Number.isNaN(size.toKibibytes({ rounding: SizeRoundingBehavior.NONE }));
}

/** Checks the options of `claim()` before anything is rendered. */
export function claimProblems(name: string, options: ClaimOptions): DeclarationProblem[] {
  const call = `claim(${JSON.stringify(name)})`;
  const size = sizeFault(options?.storage);
  return [
    ...(size ? [{ field: `${call}.storage`, ...size }] : []),
    ...(['labels', 'annotations', 'volumeLabels'] as const).flatMap((field) =>
      entriesWithoutValue(`${call}.${field}`, options?.[field]),
    ),
    ...(options?.dataSource && options.dataSourceRef
      ? [
          {
            field: `${call}.dataSourceRef`,
            message:
              'dataSource and dataSourceRef are both set: the API server copies one to the other, and rejects the PVC if they differ',
            fix: 'keep only dataSourceRef, which supports every kind of object',
          },
        ]
      : []),
    ...(['dataSource', 'dataSourceRef'] as const).flatMap((field) =>
      placeholderProblem(`${call}.${field}.name`, options?.[field]?.name),
    ),
  ];
}

/** Reports a placeholder such as `{ordinal}` in the name of a data source. */
function placeholderProblem(field: string, source: unknown): DeclarationProblem[] {
  if (typeof source !== 'string' || !hasPlaceholder(source)) return [];
  return [
    {
      ruleId: SOURCE_PLACEHOLDER,
      acknowledgeable: true,
      field,
      message: `${JSON.stringify(source)} is the same for all pods, because placeholders are not replaced in a volume claim template: no object has that name, so new PVCs stay Pending`,
      fix: `to restore each pod from its own snapshot, leave it out and call restoreClaims() with snapshot: ${JSON.stringify(source)}`,
    },
  ];
}

/** The problem of two volume claim templates with the same name. */
export function duplicateClaim(name: string): DeclarationProblem {
  const quotedName = JSON.stringify(name);
  return {
    ruleId: 'vct-duplicate-name',
    field: `claim(${quotedName})`,
    message: `two volume claim templates are called ${quotedName}: the API server silently keeps only the last one`,
    fix: 'give each volume claim template a unique name',
  };
}

/** Resolves the size, and replaces an invalid one with 1 GiB so that the other checks can continue. */
export function usableOptions(options: ClaimOptions): ClaimOptions {
  if (sizeFault(options?.storage)) return { ...options, storage: Size.gibibytes(1) };
  return isToken(options.storage) ? { ...options, storage: resolvedValue(options.storage)! } : options;
}

/** @param prop the name of the prop that has the size */
export function sizeFault(
  storage: unknown,
  prop = 'storage',
): { readonly message: string; readonly fix: string } | undefined {
  const size = resolvedValue(storage) as Size | undefined;
  if (typeof size?.toKibibytes !== 'function') {
    return {
      message: `expected a Size, got ${JSON.stringify(size) ?? 'nothing'}: the API server rejects a PVC without a size`,
      fix: `write a Size, for example ${prop}: Size.gibibytes(10)`,
    };
  }
  if (spellingOf(size) !== undefined) return undefined;
  const kibibytes = size.toKibibytes({ rounding: SizeRoundingBehavior.NONE });
  if (isMissingSize(size)) return MISSING_SIZE;
  return Number.isInteger(kibibytes)
    ? undefined
    : {
        message: `${kibibytes} KiB is not a whole number: the size would be rounded, and would differ from the size that you declared`,
        fix: `write a whole number of a smaller unit, for example Size.mebibytes(${Math.ceil(kibibytes / KIBI_OF_MEBI)})`,
      };
}
