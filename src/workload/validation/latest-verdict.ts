import { Chart } from 'cdk8s';
import { neighbours } from './neighbours';
import { SynthVerdict, judgeCharts } from './verdict';
import type { JudgedObject, CheckedConstruct } from '../synth/checked-construct';
import { attempt } from '../synth/plain';
import { same } from '../synth/plain-equality';

/** Caches the verdict on all constructs, and detects when their rendering has changed since. */
export class LatestVerdict {
  private verdict?: SynthVerdict;
  /** The validation pass that it was made for; reading `findings` is not a pass. */
  private judgedIn?: number;
  /** How often anything was declared. */
  private changes = 0;
  /** Charts whose other objects are known to be unchanged. */
  private readonly compared = new Set<Chart>();

  public constructor(private readonly constructs: readonly CheckedConstruct[]) {}

  /** Undefined when something was declared since. */
  public get known(): SynthVerdict | undefined {
    return this.verdict;
  }

  /** Something was declared. */
  public forget(): void {
    this.verdict = undefined;
    this.changes++;
  }

  /** Judges all constructs anew. @param pass the pass of validations that it is for */
  public judge(pass?: number): SynthVerdict {
    this.judgedIn = undefined;
    this.compared.clear();
    const { changes } = this;
    const verdict = judgeCharts(this.constructs);
    // A token has declared something while it was rendered: names that it asked for, say.
    this.verdict = changes === this.changes ? verdict : judgeCharts(this.constructs);
    this.judgedIn = pass;
    return this.verdict;
  }

  /** Whether it was made for this pass of validations; for any when none is named. */
  public isFor(pass?: number): boolean {
    return pass === undefined ? this.judgedIn !== undefined : this.judgedIn === pass;
  }

  /** The pass is over: a verdict for another one is due. */
  public expire(): void {
    this.judgedIn = undefined;
  }

  /** Whether a construct's objects and their neighbours are unchanged since the verdict. */
  public holdsFor(construct: CheckedConstruct): boolean {
    const { verdict } = this;
    const asJudged = (object: JudgedObject) =>
      same(
        verdict!.rendered.get(object),
        attempt(() => object._render()),
      );
    return (
      verdict !== undefined &&
      this.looking(() => construct._objects.every(asJudged) && this.sameNeighbours(verdict, Chart.of(construct)))
    );
  }

  /** The same for one object of a verdict. */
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
    const known = verdict.neighbours.get(chart);
    const now = neighbours(chart);
    return same(known, now) || same(known, now, neighbours(chart));
  }

  /** Ignores what tokens declare during this call: they did the same when the verdict was made. */
  private looking<T>(look: () => T): T {
    const { verdict } = this;
    try {
      return look();
    } finally {
      this.verdict = verdict;
    }
  }
}
