import { App } from 'cdk8s';
import { IConstruct, RootConstruct } from 'constructs';
import { CheckedConstruct } from './checked-construct';
import { isBelow } from './in-tree';
import type { JudgedObject } from './judged-object';
import { announceCopy } from './package-copies';
import { SynthProgress } from './synth-progress';
import { publicFinding } from '../../rules/details';
import { Finding } from '../../rules/finding';
import { declarerOf } from '../validation/advice';
import { LatestVerdict } from '../validation/latest-verdict';
import { Refusals } from '../validation/refusals';
import { printWarnings } from '../validation/report';
import type { SynthVerdict } from '../validation/verdict';

const NONE: string[] = [];
const registries = new WeakMap<IConstruct, Registry>();

/**
 * Runs the rules on this library's constructs in one app. cdk8s validates the whole app once per chart, but the rules
 * run once per synth, and later passes reuse their result (the verdict). If an object has changed by the time it is
 * written, the rules run again.
 */
export class Registry {
  public static of(scope: IConstruct): Registry {
    const root = scope.node.root;
    let registry = registries.get(root);
    if (!registry) {
      registries.set(root, (registry = new Registry()));
      root.node.addValidation(registry);
      announceCopy(root);
    }
    return registry;
  }

  /** The registry of an app; undefined if it has none. */
  public static find(app: App): Registry | undefined {
    return registries.get(app);
  }

  /** A scope outside the app's tree, for helper constructs that the synth need not visit. */
  public readonly aside = new RootConstruct();
  private asides = 0;
  private readonly constructs: CheckedConstruct[] = [];
  private readonly verdict = new LatestVerdict(this.constructs);
  private readonly refusals = new Refusals(this.constructs, () => this.verdict.known);
  private readonly synth = new SynthProgress();
  /**
   * The phase of a FastApp synth: `waiting` until all validations have run, and `settled` once the rules have run too.
   */
  private moment?: 'waiting' | 'settled';

  public add(construct: CheckedConstruct): void {
    this.constructs.push(construct);
    this.synth.follow(construct);
    this.changed();
  }

  /** Every construct that was ever registered, including removed ones, in construction order. */
  public get registered(): readonly CheckedConstruct[] {
    return this.constructs;
  }

  /** Every construct that is still below a scope, in construction order. */
  public below(scope: IConstruct): CheckedConstruct[] {
    return this.constructs.filter((construct) => isBelow(construct, scope));
  }

  /** Returns an unused construct ID in the scope `aside`. */
  public asideId(): string {
    return `${this.asides++}`;
  }

  /** Discards the cached findings after a declaration has changed. */
  public changed(): void {
    this.verdict.forget();
  }

  /** The findings for the current state of a construct's objects. */
  public findings(construct: CheckedConstruct): readonly Finding[] {
    if (!this.verdict.holdsFor(construct)) this.verdict.judge();
    return this.verdict.known!.findings.get(construct)?.map(publicFinding) ?? [];
  }

  /**
   * The validation of the root, which cdk8s calls first. Only one node has it, since cdk8s validates every node once per chart. A
   * construct with errors gets its own validation, so that the error names it.
   */
  public validate(): string[] {
    if (this.moment === 'waiting') return NONE;
    // A chart with a custom `toJson()` makes cdk8s validate the app again, even in a FastApp.
    this.moment = undefined;
    const another = this.synth.validates();
    const { known } = this.verdict;
    if (another || !known || known.failed || !this.verdict.isFor()) this.judge();
    if (this.verdict.known!.failed) this.refusals.attach();
    return NONE;
  }

  /** Starts a FastApp synth, in which the rules do not run until `settle()`. */
  public postpone(): void {
    this.changed();
    this.moment = 'waiting';
  }

  /**
   * Runs the rules once a FastApp has been validated, when nothing can change any more. Throws if they find an error.
   */
  public settle(): void {
    this.synth.end();
    const verdict = this.verdict.judge(this.synth.pass);
    if (verdict.failed) throw new Error('refused');
    this.print(verdict);
    this.moment = 'settled';
  }

  /** Ends a FastApp synth, and returns to normal validation. */
  public resume(): void {
    this.moment = undefined;
    this.verdict.expire();
    this.synth.end();
  }

  /** The JSON to write for an object. If the object has changed since the rules ran, they run again. */
  public emitted(object: JudgedObject): any {
    const { known } = this.verdict;
    if (this.moment === 'settled' && known?.rendered.has(object)) return known.rendered.get(object);
    const again = this.synth.writes(object);
    // There is no checked manifest if `toJson()` is called outside a synth, or right after a failed one.
    if (!known?.rendered.has(object) || known.failed) return object._render();
    const fresh = this.verdict.isFor(this.synth.pass);
    if (again && fresh) this.print(known);
    if ((again && !fresh) || !this.verdict.holdsForObject(known, object)) this.judge();
    this.throwKnownErrors();
    return this.verdict.known!.rendered.get(object);
  }

  /** Throws the errors that a synth would report now, if there are any. */
  public throwErrors(): void {
    this.verdict.judge();
    this.throwKnownErrors();
  }

  private throwKnownErrors(): void {
    const errors = this.refusals.lines();
    if (errors.length > 0) throw new Error(`Validation failed with the following errors:\n  ${errors.join('\n  ')}`);
  }

  /** Runs the rules and prints new warnings. An error ends the current synth. */
  private judge(): void {
    const verdict = this.verdict.judge(this.synth.pass);
    this.print(verdict);
    if (verdict.failed) this.synth.end();
  }

  private print({ findings }: SynthVerdict): void {
    const declarers = new Map(
      [...findings].flatMap(([construct, list]) => list.map((finding) => [finding, declarerOf(construct)] as const)),
    );
    printWarnings([...findings.values()].flat(), declarers, this.synth.reported);
  }
}
