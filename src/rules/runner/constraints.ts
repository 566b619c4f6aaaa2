import { RefusedFields } from './refused-fields';
import { PROVED_MINORS } from './target';
import { type RuleResult, mergeVersions, withVerdict } from './versions';
import type { ObjectSet } from '../../model/objects/object-set';
import { append } from '../../model/values/collections';
import type { Json } from '../../model/values/json';
import { withReason } from '../../text/message';
import { type Constraint, ConstraintTree, type Fault, pathsOf } from '../fields/constraint';
import { KINDS, eachDescribed } from '../fields/kinds';
import type { Struct } from '../fields/shape';
import { type WalkListener, Walk } from '../fields/walk';
import { owningSet } from '../readers/owning-set';
import type { Problem, Rule, Target } from '../rule';

const [FIRST] = PROVED_MINORS;

type ObjectWithShape = readonly [object: Json, shape: Struct];

/** The last validator is reused, because building one costs more than checking a chart. */
let latest: Validator | undefined;

/** Returns the problems that each of these constraint rules finds. */
export function checkConstraints(
  rules: readonly Rule[],
  all: ObjectSet,
  target: Target,
): ReadonlyMap<Rule, readonly RuleResult[]> {
  if (rules.length === 0) return new Map();
  if (latest?.rules.length !== rules.length || latest.rules.some((rule, i) => rule !== rules[i])) {
    latest = new Validator(rules);
  }
  const validator = latest;
  const { minor, older } = target;
  const invalid = validator.invalidObjects(all, older ? [minor, older[0]] : [minor]);
  if (invalid.length === 0) return new Map();
  const at = (version: number) => validator.problems(invalid, all, { ...target, minor: version });
  if (!older) return at(minor);
  const versions = [...older, minor];
  const [first, ...found] = [FIRST, ...versions].map(at);
  return new Map(
    rules.map((rule) => [
      rule,
      mergeVersions(
        found.map((each) => each.get(rule) ?? []),
        versions,
        first.get(rule) ?? [],
      ),
    ]),
  );
}

/** The description of the API with the rows of some rules attached to its fields. */
class Validator {
  private readonly trees = new Map(KINDS.map(([, shape]) => [shape, new ConstraintTree()]));
  private readonly ruleOf = new Map<Constraint, Rule>();

  constructor(public readonly rules: readonly Rule[]) {
    for (const rule of rules) for (const row of rule.constraints ?? []) this.add(rule, row);
  }

  /** Finds the invalid objects in one walk for all versions, so that only these few need a walk for each version. */
  public invalidObjects(all: ObjectSet, minors: readonly number[]): ObjectWithShape[] {
    const invalid: ObjectWithShape[] = [];
    let faults = 0;
    const count = () => {
      faults++;
    };
    eachDescribed(all, (object, shape) => {
      faults = 0;
      this.walk(all, object, shape, minors, { fault: count, mismatch: count });
      if (faults > 0) invalid.push([object, shape]);
    });
    return invalid;
  }

  /** Returns the problems by rule. Only the first constraint that rejects a field reports that field. */
  public problems(objects: readonly ObjectWithShape[], all: ObjectSet, target: Target): Map<Rule, RuleResult[]> {
    const found = new Map<Rule, RuleResult[]>();
    const refused = new RefusedFields();
    const report = (rule: Rule, problemIn: (minor: number) => Problem) => {
      // The oldest version decides, so that the same rule reports the field in every version.
      const {
        rejected,
        problem: { object, path },
      } = withVerdict(rule, problemIn(FIRST), FIRST);
      if (refused.has(object, path, rejected)) return;
      const result = withVerdict(rule, problemIn(target.minor), target.minor);
      if (rule.constraints && result.severity === 'error') refused.add(object, path, rejected);
      append(found, rule, result);
    };
    for (const [object, shape] of objects) {
      this.walk(all, object, shape, [target.minor], {
        fault: (row, path, fault, unreadable) =>
          report(this.ruleOf.get(row)!, (minor) => ({
            object,
            path,
            set: owningSet(all, object),
            ...describe(row, fault, unreadable, minor),
          })),
        mismatch: (mismatch) => {
          if (refused.holdsRejected(object, mismatch.path)) return;
          for (const rule of this.rules) {
            const problem = rule.mismatch?.(mismatch, object, target.minor, all);
            if (problem) report(rule, () => problem);
          }
        },
      });
    }
    return found;
  }

  private add(rule: Rule, row: Constraint): void {
    this.ruleOf.set(row, rule);
    for (const [kind, ...path] of pathsOf(row.field)) {
      const kinds = KINDS.filter(([name]) => name === kind);
      if (kinds.length === 0) throw new Error(`${row.field}: fields/kinds.ts has no kind ${kind}`);
      for (const [, shape] of kinds) this.trees.get(shape)!.add(row, path, shape);
    }
  }

  private walk(all: ObjectSet, object: Json, shape: Struct, minors: readonly number[], listener: WalkListener): void {
    new Walk(object, minors, listener, () => owningSet(all, object)).visit(object, shape, this.trees.get(shape));
  }
}

/** Completes a fault with the defaults of its constraint. Every version rejects a value of the wrong type. */
function describe(row: Constraint, fault: Fault, unreadable: boolean, minor: number): Omit<Problem, 'object' | 'path'> {
  const { message, fix, correction, effect = row.effect, severity = row.severity, rejected = row.rejected } = fault;
  return {
    message: effect ? withReason(message, effect) : message,
    fix,
    correction,
    severity,
    proof: row.isUnproven?.(minor) ? 'none' : undefined,
    unreadable,
    // Newer API servers reject in the template what older ones reject only in its pods.
    rejectsPods: fault.rejectsPods ?? row.rejectsPods ?? (typeof rejected === 'function' && rejected(PROVED_MINORS[1])),
    rejected: unreadable || (typeof rejected === 'function' ? rejected(minor) : rejected),
  };
}
