import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { acknowledgementProblems, hasReason } from './acknowledgements';
import type { Declarer } from './advice';
import type { AppView } from './app-view';
import type { JudgedObject } from './current-manifest';
import type { DeclaredObjects } from './declared-objects';
import { isBelow } from './in-tree';
import { inventedName } from './invented-names';
import type { DeclarationProblem, SynthCheck } from './problem';
import { describeArgument } from '../../io/describe-argument';
import { IGNORE_ANNOTATION, ignoreLines } from '../../model/identity/labels';
import { acknowledged } from '../../rules/engine';
import type { Target } from '../../rules/rule';
import { declaredEntries } from '../values/plain';
import { resolvedValue } from '../values/tokens';

export interface DeclarationProps {
  /** The object that findings are about, and whose annotation holds the acknowledgements. */
  readonly subject: ApiObject;
  /** All objects that the construct creates, including those that it adds to this list later. */
  readonly objects: readonly JudgedObject[];
  readonly target: Target;
  /** Whose props a message suggests. A PodDisruptionBudget that stands alone has none. */
  readonly declarer?: Declarer;
}

/**
 * A step that needs the whole app to be declared, and comes before anything is rendered. Each read of `findings` also
 * runs it, so the result of its last run must not depend on the earlier ones.
 */
export type LinkStep = (app: DeclaredObjects) => void;

/** What the stages of a synth know of one construct: its objects, its problems and its acknowledgements. */
export class Declaration implements DeclarationProps {
  public readonly subject: ApiObject;
  public readonly objects: readonly JudgedObject[];
  public readonly target: Target;
  public readonly declarer?: Declarer;
  /** Counts the changes to the pods that a lazy value can make while it is being rendered. */
  public revision = 0;
  private readonly reasons = new Map<string, string>();
  private readonly reported = new Map<string, DeclarationProblem>();
  private readonly linkSteps: LinkStep[] = [];
  /** The lines of the ignore annotation that the last run of the steps has added. */
  private assumed: string[] = [];
  private readonly checks: SynthCheck[] = [];
  private nameless = 1;

  public constructor(
    private readonly construct: IConstruct,
    private readonly registry: { noteProblem(): void },
    props: DeclarationProps,
  ) {
    this.subject = props.subject;
    this.objects = props.objects;
    this.target = props.target;
    this.declarer = props.declarer;
  }

  public get stepCount(): number {
    return this.linkSteps.length;
  }

  /** The objects that the user has not removed from the construct. */
  public get remainingObjects(): JudgedObject[] {
    return this.objects.filter((object) => isBelow(object, this.construct));
  }

  /** Records problems that no later call can solve, without duplicates. */
  public report(...problems: readonly DeclarationProblem[]): void {
    for (const problem of problems) {
      const key = `${problem.field} ${problem.message}`;
      if (!this.reported.has(key)) this.registry.noteProblem();
      this.reported.set(key, problem);
    }
  }

  /** Adds checks for the problems that a later call, or another object of the app, may still solve. */
  public checkAtSynth(...checks: SynthCheck[]): void {
    this.checks.push(...checks);
  }

  public beforeRendering(step: LinkStep): void {
    this.linkSteps.push(step);
  }

  /** Returns a string argument; for any other value, a substitute so that checking can continue. */
  public textOf(call: string, value: unknown): string {
    const known = resolvedValue(value);
    if (typeof known === 'string') return known;
    this.report({
      field: call,
      message: `expected a string as the name, got ${describeArgument(known)}`,
      fix: 'write the name as a string',
    });
    return inventedName(this.construct, `${call}-${this.nameless++}`);
  }

  /** Accepts the findings of a rule, and records the reason in an annotation. */
  public acknowledge(ruleId: string, reason: string): void {
    this.report(...acknowledgementProblems([[ruleId, reason]]));
    if (!hasReason(reason)) return;
    this.reasons.set(ruleId, reason);
    this.writeReasons();
  }

  /** For a `LinkStep`: accepts the findings of a rule until the steps run again, unless the user has accepted them. */
  public assume(ruleId: string, reason: string): void {
    if (this.acknowledges(ruleId)) return;
    const line = ignoreLines([[ruleId, reason]]);
    this.assumed.push(line);
    this.writeLines([...this.standingLines(), line]);
  }

  /** Runs the steps, after taking back what their last run has assumed. */
  public link(app: DeclaredObjects): void {
    if (this.assumed.length > 0) this.writeLines(this.standingLines().filter((line) => !this.assumed.includes(line)));
    this.assumed = [];
    // The user may have replaced the annotation since.
    this.writeReasons();
    for (const step of this.linkSteps) step(app);
  }

  /** All current problems that are not acknowledged. */
  public problems(view: AppView): DeclarationProblem[] {
    const found = this.checks.flatMap((check) => check(view));
    return [...this.reported.values(), ...found].filter(
      ({ ruleId, acknowledgeable }) => !(acknowledgeable && this.acknowledges(ruleId!)),
    );
  }

  public acknowledges(ruleId: string): boolean {
    return acknowledged({ metadata: { annotations: this.annotations() } }, ruleId) !== undefined;
  }

  /** Writes the acknowledgements into the ignore annotation, after any lines that the user put there directly. */
  private writeReasons(): void {
    if (this.reasons.size === 0) return;
    const others = this.standingLines().filter((line) => !this.reasons.has(line.split(':')[0].trim()));
    this.writeLines([...others, ignoreLines(this.reasons)]);
  }

  private standingLines(): string[] {
    const lines = String(this.annotations()[IGNORE_ANNOTATION] ?? '').split('\n');
    return lines.filter((line) => line.trim() !== '');
  }

  private writeLines(lines: readonly string[]): void {
    const { metadata } = this.subject;
    if (lines.length > 0) metadata.addAnnotation(IGNORE_ANNOTATION, lines.join('\n'));
    // cdk8s has no method that removes an annotation.
    else Reflect.deleteProperty(declaredEntries(metadata).annotations!, IGNORE_ANNOTATION);
  }

  private annotations(): Record<string, unknown> {
    return this.subject.metadata.toJson()?.annotations ?? {};
  }
}
