import { ApiObject, Chart } from 'cdk8s';
import { Dependable, IConstruct, IDependable } from 'constructs';

/**
 * Detects the start of a new synth. cdk8s has no hook for that, and validates the app again for every chart. But it resolves
 * dependencies before it validates for a chart and before it writes one. An empty dependency observes both, without changing the
 * tree or the order of the objects.
 *
 * @see cdk8s v2.70.106 src/app.ts, App.synth and App._synthChart
 */
export class SynthProgress {
  /** Lines that were printed in this synth. */
  public readonly reported = new Set<string>();
  /** The number of validation passes so far, across all synths. */
  public pass = 0;
  private readonly written = new Map<ApiObject, number>();
  private readonly nothing: IDependable = {};
  /** Whether cdk8s has resolved dependencies since the last validation pass began. */
  private ordered = false;
  /** Whether cdk8s has resolved dependencies since both the last validation pass and the last written object. */
  private resolved = false;

  public constructor() {
    const noticed = () => {
      this.ordered = this.resolved = true;
      return [];
    };
    Dependable.implement(this.nothing, {
      get dependencyRoots(): IConstruct[] {
        return noticed();
      },
    });
  }

  /** Observes the chart of this construct. One observer per chart, since cdk8s calls each for every chart. */
  public follow(construct: IConstruct): void {
    Chart.of(construct).node.addDependency(this.nothing);
  }

  /**
   * Records the start of a validation pass.
   *
   * @returns whether a new synth has certainly begun, since `App.synth()` validates before it resolves dependencies
   */
  public validates(): boolean {
    const first = !this.resolved;
    if (first) this.end();
    this.ordered = this.resolved = false;
    this.pass++;
    return first;
  }

  /**
   * Records a call of an object's `toJson()`.
   *
   * @returns whether the object was already written in an earlier pass, which means that a new synth has begun
   */
  public writes(object: ApiObject): boolean {
    // Before dependencies are resolved, the call comes from a validation, and nothing is written.
    if (!this.ordered) return false;
    const again = (this.written.get(object) ?? this.pass) < this.pass;
    if (again) this.end();
    this.written.set(object, this.pass);
    this.resolved = false;
    return again;
  }

  /** Ends the current synth, so that later calls count as a new one. */
  public end(): void {
    this.reported.clear();
    this.written.clear();
  }
}
