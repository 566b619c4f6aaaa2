// Conditions in a form that does not depend on how a script spells them, so that two scripts can be compared.

/** A command that must succeed, or some guards that must not all hold. */
type Guard = string | { readonly not: Guards };

/** Guards that must all hold. */
export type Guards = readonly Guard[];

const INTEGER = /^-?\d+$/;

export const ALWAYS: Guards = [];
export const NEVER: Guards = [{ not: ALWAYS }];

export function neverHold(guards: Guards): boolean {
  return guards.some((guard) => typeof guard !== 'string' && guard.not.length === 0);
}

export function not(guards: Guards): Guards {
  if (neverHold(guards)) return ALWAYS;
  const [only] = guards;
  return guards.length === 1 && typeof only !== 'string' ? only.not : [{ not: guards }];
}

export function either(one: Guards, other: Guards): Guards {
  return not([...not(one), ...not(other)]);
}

/** Whether every guard of the second list is in the first, so that the first holds in no further case. */
export function includesAll(guards: Guards, others: Guards): boolean {
  const texts = new Set(guards.map((guard) => JSON.stringify(guard)));
  return others.every((guard) => texts.has(JSON.stringify(guard)));
}

/** The commands of the guards, whether they must succeed or fail. */
export function commandsOfGuards(guards: Guards): string[] {
  return guards.flatMap((guard) => (typeof guard === 'string' ? guard : commandsOfGuards(guard.not)));
}

/** The same guards, with another text for each command. */
export function withCommands(guards: Guards, change: (command: string) => string): Guards {
  return guards.map((guard) => (typeof guard === 'string' ? change(guard) : { not: withCommands(guard.not, change) }));
}

/** When a command succeeds. A test is the same with `[`, `[[` and `test`, and its result is known if it compares constants. */
export function successOf(words: readonly string[]): Guards {
  if (words[0] === '!') return not(successOf(words.slice(1)));
  if (words[0] === 'true' || words[0] === ':') return ALWAYS;
  if (words[0] === 'false') return NEVER;
  if (!isTest(words)) return [words.join(' ')];
  return resultOfTest(words.slice(1).filter((word) => word !== ']' && word !== ']]'));
}

export function isTest(words: readonly string[]): boolean {
  return /^(test|\[\[?)$/.test(words.find((word) => word !== '!') ?? '');
}

/** When a `case` enters the branch with these patterns. It never does if its word and the patterns are different constants. */
export function matchOf(word: string, patterns: string): Guards {
  const isConstant = /^[\w.-]*$/.test(word) && /^[\w. -]+$/.test(patterns);
  return isConstant && !patterns.split(' ').includes(word) ? NEVER : [`case ${word} in ${patterns}`];
}

function resultOfTest(operands: readonly string[]): Guards {
  const [first, second, third] = operands;
  const isConstant = !operands.some((operand) => /[$`*?[]/.test(operand));
  const constant = (holds: boolean): Guards => (holds ? ALWAYS : NEVER);
  if (first === '!' && operands.length <= 4) return not(resultOfTest(operands.slice(1)));
  if (operands.length === 1) return resultOfTest(['-n', first]);
  if (operands.length === 2 && first === '-z') return not(resultOfTest(['-n', second]));
  if (operands.length === 2 && first === '-n' && isConstant) return constant(second !== '');
  if (operands.length === 3 && second === '!=') return not(resultOfTest([first, '=', third]));
  if (operands.length === 3 && second === '-ne') return not(resultOfTest([first, '-eq', third]));
  if (operands.length === 3 && second === '-eq' && INTEGER.test(first) && INTEGER.test(third)) {
    return constant(Number(first) === Number(third));
  }
  if (operands.length === 3 && second === '==') return resultOfTest([first, '=', third]);
  if (operands.length === 3 && second === '=' && isConstant) return constant(first === third);
  return [`test ${operands.join(' ')}`];
}
