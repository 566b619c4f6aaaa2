import type { ApiObject, App, Chart } from 'cdk8s';
import { type IConstruct, RootConstruct } from 'constructs';
import type { Declarer } from './advice';
import type { CheckedConstruct } from './checked-construct';
import type { JudgedObject } from './current-manifest';
import { isBelow, isInApp } from './in-tree';
import { announceCopy } from './package-copies';
import type { RenderedApp } from './rendered-app';
import { advisedLine, printWarnings } from './report';
import { type Verdict, verdictOn } from './stages';
import type { Json } from '../../model/values/json';
import { publicFinding } from '../../rules/details';
import type { Finding } from '../../rules/finding';

const registries = new WeakMap<IConstruct, Registry>();

/**
 * Connects the constructs of one app to cdk8s. They are judged at the first validation, and again only if an object
 * that is about to be written differs from what the rules saw.
 */
export class Registry {
  public static of(scope: IConstruct): Registry {
    const root = scope.node.root;
    let registry = registries.get(root);
    if (!registry) {
      registries.set(root, (registry = new Registry(root)));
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
  private verdict?: Verdict;
  private isOutdated = false;
  private isJudging = false;
  /** The charts whose other objects have been compared with the verdict since the last validation. */
  private readonly compared = new Set<Chart>();
  /** For each object that has been written, how many validations had run by then. */
  private readonly writtenAt = new Map<JudgedObject, number>();
  private validations = 0;
  private readonly withValidation = new Set<CheckedConstruct>();
  /** How many validations had run when all manifests were last compared with a failed verdict. */
  private confirmedAt = 0;
  private arePrinted = false;
  private readonly printed = new Set<string>();

  private constructor(private readonly root: IConstruct) {}

  public add(construct: CheckedConstruct): void {
    this.constructs.push(construct);
    this.isOutdated = true;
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

  /** A declaration has a new problem, which no manifest shows. */
  public noteProblem(): void {
    this.isOutdated = true;
  }

  /** The findings for the current state of a construct's objects. */
  public findings(construct: CheckedConstruct): Finding[] {
    return this.currentVerdict().findings.get(construct)?.map(publicFinding) ?? [];
  }

  /** cdk8s calls this before it writes anything, and again for each chart. */
  public validate(): string[] {
    this.validations++;
    this.compared.clear();
    const { verdict } = this;
    if (verdict === undefined || verdict.failed || this.isOutdated || verdict.links.areOutdated()) this.judge();
    if (this.verdict!.failed) this.wrongConstructs().forEach((construct) => this.refuseAtItsTurn(construct));
    return [];
  }

  /** The manifest to write for an object, which is always the one that the rules have judged. */
  public written(object: JudgedObject): Json {
    const { verdict } = this;
    // Outside a synth, and after a failed one, `toJson()` only shows the object.
    if (verdict === undefined || verdict.failed || this.isJudging || !isInApp(object)) return object._render();
    if (this.hasChanged(object, verdict) || this.isOutdated) this.throwErrors();
    this.writtenAt.set(object, this.validations);
    return this.verdict!.rendered.handOut(object);
  }

  /** For a caller that is about to write a chart, and has rendered the objects that are not ours. That saves a rendering. */
  public compareNeighbours(chart: Chart, manifests: ReadonlyMap<ApiObject, Json>): void {
    if (this.verdict && this.haveNeighboursChanged(chart, this.verdict.rendered, manifests)) this.isOutdated = true;
  }

  /** Throws the errors that a synth would report now, if there are any. */
  public throwErrors(): void {
    this.judge();
    if (this.verdict!.failed) this.throwVerdict();
  }

  private throwVerdict(): never {
    this.printWarnings();
    const errors = this.constructs.flatMap((construct) =>
      this.errorsOf(construct).map((line) => `[${construct.node.path}] ${line}`),
    );
    throw new Error(`Validation failed with the following errors:\n  ${errors.join('\n  ')}`);
  }

  private judge(): void {
    this.verdict = this.currentVerdict();
    this.isOutdated = false;
    this.arePrinted = false;
    // A later validation may still complete a construct with errors, and its warnings would then be wrong.
    if (!this.verdict.failed) this.printWarnings();
  }

  private printWarnings(): void {
    if (this.arePrinted) return;
    this.arePrinted = true;
    const declarers = new Map<Finding, Declarer | undefined>();
    for (const [{ _internals }, findings] of this.verdict!.findings) {
      for (const finding of findings) declarers.set(finding, _internals.declaration.declarer);
    }
    printWarnings([...declarers.keys()], declarers, this.printed);
  }

  private wrongConstructs(): CheckedConstruct[] {
    return this.constructs.filter((construct) => this.errorsOf(construct).length > 0);
  }

  private errorsOf(construct: CheckedConstruct): string[] {
    const errors = this.verdict!.findings.get(construct)?.filter(({ severity }) => severity === 'error') ?? [];
    return errors.map((error) => advisedLine(error, construct._internals.declaration.declarer));
  }

  private currentVerdict(): Verdict {
    const { isJudging } = this;
    this.isJudging = true;
    try {
      return verdictOn(this.root, this.constructs.filter(isInApp));
    } finally {
      this.isJudging = isJudging;
    }
  }

  private hasChanged(object: JudgedObject, { rendered }: Verdict): boolean {
    // An object that is written again after a validation starts another synth, and any chart may have changed since.
    if ((this.writtenAt.get(object) ?? this.validations) < this.validations) {
      this.writtenAt.clear();
      if (rendered.hasAnythingChanged()) return true;
    }
    return rendered.hasChanged(object) || this.haveNeighboursChanged(object.chart, rendered);
  }

  private haveNeighboursChanged(chart: Chart, rendered: RenderedApp, current?: ReadonlyMap<ApiObject, Json>): boolean {
    if (this.compared.has(chart)) return false;
    this.compared.add(chart);
    return rendered.haveNeighboursChanged(chart, current);
  }

  /**
   * Gives a construct with errors a validation, so that the message of cdk8s names it. The others get none, because cdk8s
   * calls every validation once for each chart.
   */
  private refuseAtItsTurn(construct: CheckedConstruct): void {
    if (this.withValidation.has(construct)) return;
    this.withValidation.add(construct);
    construct.node.addValidation({ validate: () => this.confirmedErrorsOf(construct) });
  }

  /** The validations of the scopes around a construct run after that of the root, and may have completed it. */
  private confirmedErrorsOf(construct: CheckedConstruct): string[] {
    if (this.errorsOf(construct).length > 0 && this.mayBeCompleted(construct)) {
      const wrongBefore = new Set(this.wrongConstructs());
      this.judge();
      // The turn of a construct that has only now become wrong may be over.
      if (this.wrongConstructs().some((each) => !wrongBefore.has(each))) this.throwVerdict();
    }
    const errors = this.errorsOf(construct);
    if (errors.length > 0) this.printWarnings();
    return errors;
  }

  /** Only the first construct compares the whole app, so that the cost of many errors stays linear. */
  private mayBeCompleted(construct: CheckedConstruct): boolean {
    const { links, rendered } = this.verdict!;
    const isFirst = this.confirmedAt < this.validations;
    this.confirmedAt = this.validations;
    if (this.isOutdated) return true;
    if (isFirst) return links.areOutdated() || rendered.hasAnythingChanged();
    const { subject, remainingObjects } = construct._internals.declaration;
    return (
      remainingObjects.some((object) => rendered.hasChanged(object)) ||
      this.haveNeighboursChanged(subject.chart, rendered)
    );
  }
}
