import { App } from 'cdk8s';
import { IConstruct, RootConstruct } from 'constructs';
import { JudgedObject, CheckedConstruct } from './checked-construct';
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
 * All constructs of one construct tree. cdk8s validates the whole app once per chart, but the rules run once per synth, and later
 * passes reuse their verdict. Each object is compared with the checked one before it is written; if it differs, the rules run again.
 */
export class Registry {
  public static of(scope: IConstruct): Registry {
    const root = scope.node.root;
    let registry = registries.get(root);
    if (!registry) {
      registries.set(root, (registry = new Registry()));
      root.node.addValidation(registry);
    }
    return registry;
  }

  /** The registry of an app; undefined if it has none. */
  public static find(app: App): Registry | undefined {
    return registries.get(app);
  }

  /** Scope of constructs that must exist but have no place in the app's tree. */
  public readonly aside = new RootConstruct();
  private asides = 0;
  private readonly constructs: CheckedConstruct[] = [];
  private readonly verdict = new LatestVerdict(this.constructs);
  private readonly refusals = new Refusals(this.constructs, () => this.verdict.known);
  private readonly synth = new SynthProgress();
  /** In a synth of a FastApp: the verdict waits for the end of all validations, and then nothing changes any more. */
  private moment?: 'waiting' | 'settled';

  public add(construct: CheckedConstruct): void {
    this.constructs.push(construct);
    this.synth.follow(construct);
    this.changed();
  }

  /** How many constructs there are; it only grows. */
  public get size(): number {
    return this.constructs.length;
  }

  /** Every construct below a scope, in construction order. */
  public below(scope: IConstruct): CheckedConstruct[] {
    return this.constructs.filter(
      (construct) => scope.node.scope === undefined || construct.node.scopes.includes(scope),
    );
  }

  /** An id that is free in `aside`. */
  public asideId(): string {
    return `${this.asides++}`;
  }

  /** Forgets what was checked. */
  public changed(): void {
    this.verdict.forget();
  }

  /** What the rules say of a construct's objects as they are now. */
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
    // A chart that renders itself in its own way has the app validated again.
    this.moment = undefined;
    const another = this.synth.validates();
    const { known } = this.verdict;
    if (another || !known || known.failed || !this.verdict.isFor()) this.judge();
    if (this.verdict.known!.failed) this.refusals.attach();
    return NONE;
  }

  /** A synth begins that validates once: the verdict waits for `settle()`. */
  public postpone(): void {
    this.changed();
    this.moment = 'waiting';
  }

  /** All is declared and validated: what is checked now is what is written. @throws if it is refused */
  public settle(): void {
    this.synth.end();
    const verdict = this.verdict.judge(this.synth.pass);
    if (verdict.failed) throw new Error('refused');
    this.print(verdict);
    this.moment = 'settled';
  }

  /** Such a synth is over. */
  public resume(): void {
    this.moment = undefined;
    this.verdict.expire();
    this.synth.end();
  }

  /** The JSON to write for an object. If it has changed since the verdict, the rules run again. */
  public emitted(object: JudgedObject): any {
    const { known } = this.verdict;
    if (this.moment === 'settled' && known?.rendered.has(object)) return known.rendered.get(object);
    const again = this.synth.writes(object);
    // Nothing was checked: a look at one object outside a synth, or right after a refusal.
    if (!known?.rendered.has(object) || known.failed) return object._render();
    const fresh = this.verdict.isFor(this.synth.pass);
    if (again && fresh) this.print(known);
    if ((again && !fresh) || !this.verdict.holdsForObject(known, object)) this.judge();
    const errors = this.refusals.lines();
    if (errors.length > 0) throw new Error(`Validation failed with the following errors:\n  ${errors.join('\n  ')}`);
    return this.verdict.known!.rendered.get(object);
  }

  /** The verdict of a synth, printed once; a refusal ends the synth. */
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
