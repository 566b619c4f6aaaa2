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
  /** Passes of validations so far, of all synths. */
  public pass = 0;
  private readonly written = new Map<ApiObject, number>();
  private readonly nothing: IDependable = {};
  /** Whether dependencies were asked for since the last pass began. */
  private ordered = false;
  /** Whether they were since the last object, too. */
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
   * A pass of validations begins.
   *
   * @returns whether it is the first of another synth for certain: a synth of the app validates before all else
   */
  public validates(): boolean {
    const first = !this.resolved;
    if (first) this.end();
    this.ordered = this.resolved = false;
    this.pass++;
    return first;
  }

  /**
   * An object is asked for its JSON.
   *
   * @returns whether it was written before the last pass already, so that this is another synth
   */
  public writes(object: ApiObject): boolean {
    // A validation looks at it.
    if (!this.ordered) return false;
    const again = (this.written.get(object) ?? this.pass) < this.pass;
    if (again) this.end();
    this.written.set(object, this.pass);
    this.resolved = false;
    return again;
  }

  /** Whatever comes belongs to another synth. */
  public end(): void {
    this.reported.clear();
    this.written.clear();
  }
}
