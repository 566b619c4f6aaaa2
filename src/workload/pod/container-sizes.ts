import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { describeArgument } from '../../io/describe-argument';
import { MISSING_SIZE, isMissingSize } from '../claims/claim-options';
import { DeclarationProblem } from '../stages/problem';
import { attempt } from '../values/plain';
import { spellingOf } from '../values/spelled-size';

type SizeFault = Pick<DeclarationProblem, 'message' | 'fix'>;

/** cdk8s-plus writes each amount in whole numbers of one unit. */
const UNITS = { memory: 'mebibytes', ephemeralStorage: 'gibibytes' } as const;
const PARTS = ['memory', 'ephemeralStorage'] as const;
const BOUNDS = ['request', 'limit'] as const;

/** Reports sizes that cannot be rendered, by prop, and substitutes valid ones so that checking can continue. */
export function usableSizes(
  call: string,
  props: kplus.ContainerProps,
): { readonly usable: kplus.ContainerProps; readonly problems: DeclarationProblem[] } {
  const problems: DeclarationProblem[] = [];
  let { resources } = props;
  for (const part of PARTS) {
    const said = resources?.[part];
    const amounts = BOUNDS.map((bound) => ({ bound, size: said?.[bound], fault: faultOf(said?.[bound], part) }));
    const faulty = amounts.filter(({ fault }) => fault !== undefined);
    if (faulty.length === 0) continue;
    for (const { bound, fault } of faulty) problems.push({ field: `${call}.resources.${part}.${bound}`, ...fault! });
    const other = amounts.find(({ size, fault }) => size && !fault)?.size ?? Size.gibibytes(1);
    resources = { ...resources, [part]: { ...said, ...Object.fromEntries(faulty.map(({ bound }) => [bound, other])) } };
  }
  return { usable: problems.length === 0 ? props : { ...props, resources }, problems };
}

function faultOf(size: Size | undefined, part: (typeof PARTS)[number]): SizeFault | undefined {
  if (!size || spellingOf(size) !== undefined) return undefined;
  if (typeof size.toKibibytes !== 'function') {
    return {
      message: `expected a Size, got ${describeArgument(size)}`,
      fix: 'write a Size, for example Size.gibibytes(1)',
    };
  }
  if (isMissingSize(size)) return MISSING_SIZE;
  const whole = attempt(() => (part === 'memory' ? size.toMebibytes() : size.toGibibytes()));
  return whole !== undefined
    ? undefined
    : {
        message: `${size.asString()} is not a whole number of ${UNITS[part]}, the unit that cdk8s-plus renders`,
        fix: `write a whole number of ${UNITS[part]}`,
      };
}
