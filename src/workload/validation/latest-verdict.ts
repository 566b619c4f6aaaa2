import { Chart } from 'cdk8s';
import { neighbours } from './neighbours';
import { type SynthVerdict, judgeCharts } from './verdict';
import { type CheckedConstruct, remainingObjects } from '../synth/checked-construct';
import { isInApp } from '../synth/in-tree';
import type { JudgedObject } from '../synth/judged-object';
import { attempt } from '../synth/plain';
import { same } from '../synth/plain-equality';

/**
 * Caches the result of the rules (the verdict) for all constructs, and detects when their manifests have changed since.
 */
export class LatestVerdict {
  private verdict?: SynthVerdict;
  /** The validation pass in which the rules ran. Undefined if they ran only because `findings` was read. */
  private judgedIn?: number;
  /** Counts the changes to declarations. */
  private changes = 0;
  /** Charts whose other objects are known to be unchanged. */
  private readonly compared = new Set<Chart>();

  public constructor(private readonly constructs: readonly CheckedConstruct[]) {}

  /** The cached result, or undefined if a declaration has changed since the rules ran. */
  public get known(): SynthVerdict | undefined {
    return this.verdict;
  }

  /** Discards the cached result after a declaration has changed. */
  public forget(): void {
    this.verdict = undefined;
    this.changes++;
  }

  /** Runs the rules on all constructs, and caches the result for the validation pass `pass`. */
  public judge(pass?: number): SynthVerdict {
    this.judgedIn = undefined;
    this.compared.clear();
    const { changes } = this;
    const verdict = judgeCharts(this.constructs.filter(isInApp));
    // Run the rules again if resolving a lazy value changed a declaration, for example by requesting a peer list.
    this.verdict = changes === this.changes ? verdict : judgeCharts(this.constructs.filter(isInApp));
    this.judgedIn = pass;
    return this.verdict;
  }

  /** Whether the cached result is from this validation pass, or from any pass if none is given. */
  public isFor(pass?: number): boolean {
    return pass === undefined ? this.judgedIn !== undefined : this.judgedIn === pass;
  }

  /** Makes the next validation pass run the rules again. */
  public expire(): void {
    this.judgedIn = undefined;
  }

  /** Whether a construct's objects, and the other objects of its chart, are unchanged since the rules ran. */
  public holdsFor(construct: CheckedConstruct): boolean {
    const { verdict } = this;
    const asJudged = (object: JudgedObject) =>
      same(
        verdict!.rendered.get(object),
        attempt(() => object._render()),
      );
    return (
      verdict !== undefined &&
      this.looking(
        () => remainingObjects(construct).every(asJudged) && this.sameNeighbours(verdict, Chart.of(construct)),
      )
    );
  }

  /** Like `holdsFor()`, but for a single object. */
  public holdsForObject(verdict: SynthVerdict, object: JudgedObject): boolean {
    return this.looking(() => {
      const known = verdict.rendered.get(object);
      if (!object._isUnchanged(known) && !same(known, object._render(), object._render())) return false;
      const chart = Chart.of(object);
      const compared = this.compared.has(chart) || this.sameNeighbours(verdict, chart);
      this.compared.add(chart);
      return compared;
    });
  }

  private sameNeighbours(verdict: SynthVerdict, chart: Chart): boolean {
    if (!verdict.objects.get(chart)?.every(isInApp)) return false;
    const known = verdict.neighbours.get(chart);
    const now = neighbours(chart);
    return same(known, now) || same(known, now, neighbours(chart));
  }

  /**
   * Keeps the cached result while `look` renders. Lazy values only repeat the changes that they made when the rules
   * ran.
   */
  private looking<T>(look: () => T): T {
    const { verdict } = this;
    try {
      return look();
    } finally {
      this.verdict = verdict;
    }
  }
}
