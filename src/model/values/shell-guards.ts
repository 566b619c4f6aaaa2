// Works out what must hold for a script to reach a command, whether the script says so with a condition around the
// command, with an earlier exit, or with a variable or a function in between.
import { append } from './collections';
import { ALWAYS, type Guards, NEVER, either, isTest, not, successOf } from './guards';
import { PREPARATION, commandsIn, endsScript, isAssertion, isChained } from './shell-conditions';
import { ancestors, isCommand } from './shell-failures';
import type { Block, Command, ScriptItem } from './shell-script';

/** Undefined values depend on something that the manifests do not show. */
export type Variables = ReadonlyMap<string, string | undefined>;

const ASSIGNMENT = /^([A-Za-z_]\w*)=([^]*)$/;
const DECLARES = /^(export|readonly|local|declare|typeset)$/;
const VARIABLE = /\$(?:(\w+)|\{(\w+)(?::?[-=]([^{}]*))?\})/g;
const REDIRECTION = /^[\d&]?>/;
const LOOPS: ReadonlyArray<Block['kind']> = ['for', 'while', 'until'];
/** The limits keep variables that double their length, and functions that call each other, from taking long. */
const LONGEST_VALUE = 1000;
const MOST_CALLS = 200;

export class ScriptGuards {
  /** The words of each command without their quotes. Those of a test or a `case` have the values of their variables. */
  private readonly words = new Map<ScriptItem, readonly string[]>();
  private readonly functions = new Map<string | undefined, Block>();
  private readonly calls = new Map<string, Command[]>();
  /** The functions without an exit, such as one for logging. Their calls do not count towards the limit. */
  private readonly alwaysReturning = new Set<Block>();
  private callsLeft = MOST_CALLS;

  /** @param variables the variables at the start of the script */
  constructor(
    private readonly commands: readonly Command[],
    variables: Variables,
  ) {
    const values = new Map(variables);
    for (const command of commands) {
      append(this.calls, command.words[0], command);
      for (const block of ancestors(command)) {
        if (block.kind === 'function') this.functions.set(block.name, block);
        if (block.kind === 'case' && !this.words.has(block)) this.words.set(block, expanded(block.header, values));
      }
      const words = command.words.filter((word) => !REDIRECTION.test(word));
      this.words.set(command, isTest(words) ? expanded(words, values) : words.map(unquoted));
      this.assign(command, values);
    }
  }

  /** What must hold for the command to run. In a function, that includes what holds for any of its calls. */
  toReach(command: Command): Guards {
    const body = functionAround(command);
    const own = this.toReachWithin(command, body);
    const calls = body?.name === undefined ? [] : (this.calls.get(body.name) ?? []);
    if (calls.length === 0 || this.callsLeft-- <= 0) return own;
    return [...own, ...calls.map((call) => this.toReach(call)).reduce(either)];
  }

  /** What must hold for a script that reads this one with `source` to go on afterwards. */
  toReturn(): Guards {
    const ofScript = this.commands.filter((command) => functionAround(command) === undefined);
    return ofScript.flatMap((command) => not(this.exitAt(command)));
  }

  private toReachWithin(command: Command, body: Block | undefined): Guards {
    const around = new Set(ancestors(command));
    const earlier = this.commands.slice(0, command.order).filter((each) => functionAround(each) === body);
    const ends = earlier.map((each) =>
      leavesOneOf(each, around) ? this.conditionsOf(each) : this.exitAt(each, around),
    );
    return [...this.conditionsOf(command), ...ends.flatMap(not)];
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
    return [...this.conditionsOf(command), ...not(goesOn)];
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
    if (block.kind === 'case') return [`case ${this.words.get(block)?.join(' ')} in ${unquoted(branch)}`];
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
    // `cd x && command` only stops at an error, so it is not meant as a condition.
    const isPreparation = words[0] === 'cd' || PREPARATION.test(`${words.join(' ')} &&`);
    if (isPreparation && item.after === '&&') return ALWAYS;
    const called = this.functions.get(words.find((word) => word !== '!'));
    return successOf(called === undefined ? words : [...words, ...this.wordsOf([called])]);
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
