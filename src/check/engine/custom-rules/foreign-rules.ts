import { isMap, map, shown, stated, text } from '../../../model/values/json';
import { RULES } from '../../../rules/engine';
import type { ManifestRule } from '../../../rules/manifest-rule';
import { isForeign, Rule, SEVERITIES } from '../../../rules/rule';

/** A rule that the user wrote, with the file that exports it. */
export type ForeignRule = Omit<Rule, 'set' | 'all'> &
  Pick<ManifestRule, 'help' | 'set' | 'all'> & { readonly file: string };

/** The exports of a rule file, or the reason why it could not be loaded. */
export type RuleFileExports =
  { readonly exported: unknown; readonly problem?: undefined } | { readonly problem: string };

/** Loads a module by its path as written in the settings. */
export type LoadModule = (file: string) => RuleFileExports;

export interface ForeignRules {
  readonly rules: readonly ForeignRule[];
  /** The problems of the rule files, each with the index of its file in the list. */
  readonly problems: ReadonlyArray<{ readonly index: number; readonly message: string }>;
}

const ID = /^[a-z0-9]+(-[a-z0-9]+)*\/[a-z0-9]+(-[a-z0-9]+)*$/;
/** The keys that distinguish a rule from other exports. */
const WORDS = ['id', 'severity', 'title'];
const TEXTS = ['help', 'source', 'docsUrl'] as const;
const FUNCTIONS = ['set', 'all', 'rejected'] as const;
const SHAPE = "write module.exports = [{ id: 'acme/…', severity: 'error', title: '…', set: (set, report) => { … } }]";

/** The rules that these files export, and everything that is wrong with them. */
export function foreignRules(files: readonly string[], load: LoadModule): ForeignRules {
  const rules: ForeignRule[] = [];
  const problems: Array<ForeignRules['problems'][number]> = [];
  files.forEach((file, index) => {
    const addProblem = (message: string) => problems.push({ index, message: `${file}: ${message}` });
    if (files.indexOf(file) < index) {
      addProblem('the file is already in the list; remove one of the two');
      return;
    }
    const loaded = load(file);
    if (loaded.problem !== undefined) {
      addProblem(loaded.problem);
      return;
    }
    const found = [...new Set(rulesAmong(loaded.exported))];
    const others = Object.keys(map(loaded.exported)).join(', ');
    if (found.length === 0) addProblem(`it exports ${others && `${others}, and `}no rule; ${SHAPE}`);
    found.forEach((rule, i) => {
      const wrong = problemsOf(rule);
      const name = (isMap(rule) && text(rule.id)) || `rule ${i + 1} of ${found.length}`;
      for (const problem of wrong) addProblem(`${name}: ${problem}`);
      if (wrong.length > 0) return;
      const known = rules.find(({ id }) => id === name);
      if (known) {
        addProblem(
          `${name}: ${known.file === file ? 'the file' : known.file} already exports a rule with this id; give one of them a different id`,
        );
      } else {
        rules.push(ruleOf(rule as ManifestRule, file));
      }
    });
  });
  return { rules, problems };
}

/** Finds the rules in a module, which may export one rule, a list of rules, or named exports of either. */
function rulesAmong(exported: unknown): unknown[] {
  if (isLikeRule(exported)) return [exported];
  if (Array.isArray(exported)) return exported;
  return Object.values(map(exported)).flatMap((value) =>
    isLikeRule(value) ? [value] : Array.isArray(value) && value.some(isLikeRule) ? value : [],
  );
}

function isLikeRule(value: unknown): boolean {
  return isMap(value) && WORDS.some((word) => typeof value[word] === 'string');
}

function problemsOf(rule: unknown): string[] {
  if (!isMap(rule)) return [`this is ${shown(rule)}, not a rule; ${SHAPE}`];
  const { id, severity, title, set, all } = rule;
  const ofType = (names: readonly string[], type: string, what: string) =>
    names
      .filter((name) => rule[name] !== undefined && typeof rule[name] !== type)
      .map((name) => `${name} is ${shown(rule[name])}; write ${what}, or leave it out`);
  return [
    ...idProblems(id),
    ...(SEVERITIES.includes(severity)
      ? []
      : [`severity is ${stated(severity)}; write one of ${SEVERITIES.join(', ')}`]),
    ...(typeof title === 'string' && title.trim() !== ''
      ? []
      : [`title is ${stated(title)}; write one sentence that is true when the rule passes`]),
    ...ofType(TEXTS, 'string', 'a string'),
    ...ofType(FUNCTIONS, 'function', 'a function'),
    ...(set === undefined && all === undefined
      ? [
          'the rule checks nothing; write set: (set, report) => { … } to check each StatefulSet, or all: ({ objects }, ' +
            'report) => { … } to check all objects',
        ]
      : []),
  ];
}

function idProblems(id: unknown): string[] {
  if (typeof id !== 'string') {
    return [
      `id is ${stated(id)}; write the name of your organisation, a slash and the name of the rule, for example 'acme/storage-class'`,
    ];
  }
  if (ID.test(id)) return [];
  if (isForeign(id) || !ID.test(`acme/${id}`)) {
    return [
      `${shown(id)} is not a valid id; write lower-case letters, digits and - on both sides of one /, for example 'acme/storage-class'`,
    ];
  }
  const taken = RULES.some((rule) => rule.id === id)
    ? 'is already a rule of cdk8s-stateful'
    : 'could clash with a rule in a later release of cdk8s-stateful';
  return [`${shown(id)} ${taken}; prefix it with the name of your organisation, for example 'acme/${id}'`];
}

/** Copies only the public keys: a custom rule must not set the runner's internal options. */
function ruleOf(rule: ManifestRule, file: string): ForeignRule {
  const { id, severity, title, help, source = file, docsUrl, rejected } = rule;
  const description = { id, severity, title, help, source, docsUrl, rejected, file };
  return {
    ...description,
    // Call these as methods to preserve `this`, because the rule may be an instance of a class.
    ...(rule.set && { set: (...args) => rule.set!(...args) }),
    ...(rule.all && { all: (...args) => rule.all!(...args) }),
  };
}
