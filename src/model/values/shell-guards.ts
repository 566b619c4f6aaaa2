// Works out what must hold for a script to reach a command, whether the script says so with a condition around the
// command, with an earlier exit, or with a variable or a function in between.
import { append } from './collections';
import {
  ALWAYS,
  type Guards,
  NEVER,
  commandsOfGuards,
  either,
  includesAll,
  isTest,
  matchOf,
  not,
  successOf,
  withCommands,
} from './guards';
import { PREPARATION, commandsIn, endsScript, isAssertion, isChained } from './shell-conditions';
import { ancestors, isCommand } from './shell-failures';
import type { Block, Command, ScriptItem } from './shell-script';

/** Undefined values depend on something that the manifests do not show. */
export type Variables = ReadonlyMap<string, string | undefined>;

/** Which guards are wanted. By default, they are all that protect the data. */
export interface GuardReading {
  /** Users store ids that are made from the guards, so these count the limit of a `for` loop, and miss `A=b step &&`. */
  readonly isForId?: boolean;
  /** Leaves out the exits with an error, unless their conditions name this directory. */
  readonly onlyErrorsAbout?: string;
}

const ASSIGNMENT = /^([A-Za-z_]\w*)=([^]*)$/;
const DECLARES = /^(export|readonly|local|declare|typeset)$/;
const VARIABLE = /\$(?:(\w+)|\{(\w+)(?::?[-=]([^{}]*))?\})/g;
const REDIRECTION = /^[\d&]?>/;
const LOOPS: ReadonlyArray<Block['kind']> = ['for', 'while', 'until'];
/** The programs with which a script looks for a marker. The variables of others, such as a host, often change harmlessly. */
const LOOKS_AT_FILES = /^(\/[\w/]+\/)?(cat|cmp|diff|[ef]?grep|find|head|ls|mkdir|stat|tail)$/;
/** The limits keep variables that double their length, and functions that call each other, from taking long. */
const LONGEST_VALUE = 1000;
const LONGEST_GUARD = 10_000;
const MOST_CALLS = 200;

export class ScriptGuards {
  /** The words of each command without their quotes. Those of a check or a `case` have the values of their variables. */
  private readonly words = new Map<ScriptItem, readonly string[]>();
  /** The arguments of each command, with the values of their variables. */
  private readonly args = new Map<Command, readonly string[]>();
  private readonly functions = new Map<string | undefined, Block>();
  private readonly calls = new Map<string, Command[]>();
  /** The functions without an exit, such as one for logging. Their calls do not count towards the limit. */
  private readonly alwaysReturning = new Set<Block>();
  private readonly lastValues: Variables;
  private callsLeft = MOST_CALLS;

  /** @param variables the variables at the start of the script */
  constructor(
    private readonly commands: readonly Command[],
    variables: Variables,
    private readonly reading: GuardReading = {},
  ) {
    const values = new Map(variables);
    this.lastValues = values;
    let isInBrackets = false;
    for (const command of commands) {
      append(this.calls, command.words[0], command);
      for (const block of ancestors(command)) {
        if (block.kind === 'function') this.functions.set(block.name, block);
        if (block.kind === 'case' && !this.words.has(block)) this.words.set(block, expanded(block.header, values));
      }
      // The parser splits `[[ a && b ]]` into two commands, of which the second is a test too.
      const words: string[] = [...(isInBrackets ? ['[['] : []), ...command.words].filter(
        (word) => !REDIRECTION.test(word),
      );
      isInBrackets = words.includes('[[') && !words.includes(']]');
      const withValues = expanded(words, values);
      this.words.set(command, isCheck(words, withValues) ? withValues : words.map(unquoted));
      this.args.set(command, withValues.slice(programAt(words) + 1));
      this.assign(command, values);
    }
  }

  /** What must hold for the command to run. In a function, that includes what holds for any of its calls. */
  toReach(command: Command): Guards {
    const body = functionAround(command);
    const own = this.toReachWithin(command, body);
    const calls = body?.name === undefined ? [] : (this.calls.get(body.name) ?? []);
    if (calls.length === 0 || this.callsLeft-- <= 0) return own;
    return calls.map((call): Guards => [...this.withArguments(own, call), ...this.toReach(call)]).reduce(eitherCall);
  }

  /** What must hold for a script that reads this one with `source` to go on afterwards. */
  toReturn(): Guards {
    const ofScript = this.commands.filter((command) => functionAround(command) === undefined);
    return ofScript.flatMap((command) => this.toGetPast(command));
  }

  private toReachWithin(command: Command, body: Block | undefined): Guards {
    const around = new Set(ancestors(command));
    const earlier = this.commands.slice(0, command.order).filter((each) => functionAround(each) === body);
    return [...this.conditionsOf(command), ...earlier.flatMap((each) => this.toGetPast(each, around))];
  }

  /** What must hold for the script to go on after a command. */
  private toGetPast(command: Command, around?: ReadonlySet<Block>): Guards {
    if (around !== undefined && leavesOneOf(command, around)) return not(this.conditionsOf(command));
    if (!isErrorExit(command)) return not(this.exitAt(command, around));
    const isTimeOut = ancestors(command).some((block) => this.isWaiting(block) && !around?.has(block));
    // A loop that gives up waiting does not decide whether the data is still needed.
    if (isTimeOut) return ALWAYS;
    const guards = not(this.exitAt(command, around));
    const { onlyErrorsAbout: directory } = this.reading;
    if (directory !== undefined && !this.nameDirectory(guards, directory)) return ALWAYS;
    // `wget URL || exit 1` protects the data just as well with another URL.
    return guards.map((guard) => (typeof guard === 'string' ? this.asStep(guard) : guard));
  }

  private isWaiting(block: Block): boolean {
    if (block.kind === 'while' || block.kind === 'until') return true;
    if (block.kind !== 'for' || this.reading.isForId) return false;
    // A loop over files or hosts may sleep too, but only a loop that waits is left early when it succeeds.
    const programs = commandsIn(block).map(({ words }) => words[0]);
    return programs.includes('sleep') && (programs.includes('break') || programs.includes('return'));
  }

  private nameDirectory(guards: Guards, directory: string): boolean {
    return expanded(commandsOfGuards(guards), this.lastValues).some((command) => command.includes(directory));
  }

  /** A step that only has to succeed is known by its program. */
  private asStep(command: string): string {
    if (hasCheck(command)) return command;
    const words = command.split(' ');
    return (this.reading.isForId ? undefined : withoutAssignments(words)[0]) ?? words[0];
  }

  /** The guards of a function for one of its calls. */
  private withArguments(guards: Guards, call: Command): Guards {
    const args = this.args.get(call) ?? [];
    const withValues = (command: string): string =>
      command.replace(/\$([1-9])/g, (whole, position) => args[position - 1] ?? whole).slice(0, LONGEST_GUARD);
    return withCommands(guards, (command) => (hasCheck(command) ? withValues(command) : command));
  }

  /**
   * When a command ends the shell, by itself or through the function that it calls.
   *
   * @param around the blocks around the command that is to be reached, because an exit ends only its own subshell
   */
  private exitAt(command: Command, around?: ReadonlySet<Block>): Guards {
    if (command.after === '&') return NEVER;
    const subshell = ancestors(command).find(({ kind, after }) => kind === 'parentheses' || after === '&');
    if (subshell !== undefined && !around?.has(subshell)) return NEVER;
    if (endsScript(command) && command.words[0] !== 'return') return this.conditionsOf(command);
    if (isAssertion(command) && !isResultOfFunction(command)) {
      return [...this.conditionsOf(command), ...not(this.successOf(command))];
    }
    const called = this.functions.get(command.words[0]);
    if (called === undefined || this.alwaysReturning.has(called) || this.callsLeft-- <= 0) return NEVER;
    const goesOn = commandsIn(called).flatMap((each) => not(this.exitAt(each)));
    if (goesOn.length === 0) this.alwaysReturning.add(called);
    return [...this.conditionsOf(command), ...not(this.withArguments(goesOn, command))];
  }

  /** The conditions around an item and in front of it, up to the function or the script that it is in. */
  private conditionsOf(item: ScriptItem): Guards {
    const { outer } = item;
    if (outer === undefined || (!isCommand(item) && (item as Block).kind === 'function')) return ALWAYS;
    const earlier = outer.items.slice(0, outer.items.indexOf(item));
    const chain = isChained(item) ? this.successOfList(earlier) : ALWAYS;
    return [
      ...this.conditionsOf(outer),
      ...(item.inCondition ? ALWAYS : this.toEnterBranch(item, outer, earlier)),
      ...(item.before === '||' ? not(chain) : chain),
    ];
  }

  private toEnterBranch({ branch }: ScriptItem, block: Block, earlier: readonly ScriptItem[]): Guards {
    if (block.kind === 'case') return matchOf(this.words.get(block)?.join(' ') ?? '', unquoted(branch));
    const conditions = conditionListsIn(earlier).map((items) => this.successOfList(items));
    const isAfterSuccess = branch !== 'else' && block.kind !== 'until';
    const succeeded = isAfterSuccess ? (conditions.pop() ?? ALWAYS) : ALWAYS;
    return [...conditions.flatMap(not), ...succeeded];
  }

  /** When the last of these items succeeds, together with those that `&&`, `||` and `|` join to it. */
  private successOfList(items: readonly ScriptItem[]): Guards {
    let start = items.length - 1;
    while (start > 0 && (isChained(items[start]) || items[start].before === '|')) start--;
    const pipelines: ScriptItem[][] = [];
    for (const item of items.slice(start)) {
      if (item.before === '|' && pipelines.length > 0) pipelines.at(-1)!.push(item);
      else pipelines.push([item]);
    }
    return pipelines.reduce((sofar: Guards, pipeline) => {
      const [first] = pipeline;
      const success = pipeline.length === 1 ? this.successOf(first) : successOf(this.wordsOf(pipeline));
      return first.before === '||' ? either(sofar, success) : [...sofar, ...success];
    }, ALWAYS);
  }

  private successOf(item: ScriptItem): Guards {
    if (!isCommand(item)) return this.successOfList((item as Block).items);
    const words = this.words.get(item) ?? [];
    if (isPreparation(words) && item.after === '&&') {
      // In `PGPASSWORD=x pg_basebackup && command`, the assignment only prepares a step that must succeed.
      const step = withoutAssignments(words);
      const isStep = step.length > 0 && !isPreparation(step) && !this.reading.isForId;
      return isStep ? [this.asStep(step.join(' '))] : ALWAYS;
    }
    const called = this.functions.get(words.find((word) => word !== '!'));
    return called === undefined
      ? successOf(words)
      : this.withArguments(successOf([...words, ...this.wordsOf([called])]), item);
  }

  private wordsOf(items: readonly ScriptItem[]): string[] {
    return items.flatMap(commandsIn).flatMap((command) => this.words.get(command) ?? []);
  }

  /** A value that depends on a condition contains that condition, so that a test of the variable changes with it. */
  private assign(command: Command, values: Map<string, string | undefined>): void {
    const [program, ...args] = command.words;
    if (program === 'read' || program === 'unset') for (const name of args) values.delete(name);
    const assignments = (DECLARES.test(program) ? args : command.words).map((word) => ASSIGNMENT.exec(word));
    if (!DECLARES.test(program) && assignments.includes(null)) return;
    for (const [, name, written] of assignments.filter((match) => match !== null)) {
      const [value] = expanded([written], values);
      const conditions = this.conditionsOf(command);
      const isCertain = conditions.length === 0 && functionAround(command) === undefined;
      const uncertain = `$(${value} if ${JSON.stringify(conditions)}, or ${values.get(name)})`;
      values.set(name, (isCertain ? value : uncertain).slice(0, LONGEST_VALUE));
    }
  }
}

function programAt(words: readonly string[]): number {
  return words.findIndex((word) => word !== '!');
}

/** Whether a command is a test, looks at files, or is a variable with the value true or false. */
function isCheck(words: readonly string[], withValues: readonly string[]): boolean {
  const program = withValues[programAt(words)] ?? '';
  return isTest(words) || LOOKS_AT_FILES.test(program) || program === 'true' || program === 'false';
}

/** Whether the text of a guard has a check in it, which may be part of a pipeline or of a function. */
function hasCheck(command: string): boolean {
  return command.split(' ').some((word) => word === 'case' || isTest([word]) || LOOKS_AT_FILES.test(word));
}

/** `cd x && command` only stops at an error, so it is not meant as a condition. */
function isPreparation(words: readonly string[]): boolean {
  return words[0] === 'cd' || PREPARATION.test(`${words.join(' ')} &&`);
}

function withoutAssignments(words: readonly string[]): readonly string[] {
  const program = words.findIndex((word) => !ASSIGNMENT.test(word));
  return program < 0 ? [] : words.slice(program);
}

function isErrorExit({ words: [program, code = ''] }: Command): boolean {
  return program === 'exit' && /^[1-9]/.test(code);
}

/** What holds for one call of a function or another. The guards that they share stay comparable one by one. */
function eitherCall(one: Guards, other: Guards): Guards {
  const isShared = (guard: Guards[number]): boolean => includesAll(one, [guard]) && includesAll(other, [guard]);
  const ownOf = (guards: Guards): Guards => guards.filter((guard) => !isShared(guard));
  return [...one.filter(isShared), ...either(ownOf(one), ownOf(other))];
}

/** The conditions of an `if` and of each `elif`, or that of a loop. */
function conditionListsIn(items: readonly ScriptItem[]): ScriptItem[][] {
  const lists: ScriptItem[][] = [];
  items.forEach((item, i) => {
    if (!item.inCondition) return;
    if (items[i - 1]?.inCondition) lists.at(-1)!.push(item);
    else lists.push([item]);
  });
  return lists;
}

/** Whether a command is a `return`, `break` or `continue` that leaves one of the blocks. */
function leavesOneOf(command: Command, blocks: ReadonlySet<Block>): boolean {
  const [program] = command.words;
  if (program === 'return') return true;
  if (program !== 'break' && program !== 'continue') return false;
  const loop = ancestors(command).find(({ kind }) => LOOPS.includes(kind));
  return loop !== undefined && blocks.has(loop);
}

function functionAround(item: ScriptItem): Block | undefined {
  return ancestors(item).find(({ kind }) => kind === 'function');
}

function isResultOfFunction({ outer, final }: Command): boolean {
  return final && outer.kind === 'function';
}

function expanded(words: readonly string[], values: Variables): string[] {
  const valueOf = (whole: string, bare?: string, braced?: string, fallback?: string): string => {
    const name = (bare ?? braced)!;
    return values.get(name) ?? (fallback === undefined ? `$${name}` : whole);
  };
  return words.map((word) => unquoted(word).replace(VARIABLE, valueOf));
}

function unquoted(word: string): string {
  return word.replace(/["']/g, '');
}
