import { declarerOf } from './advice';
import { findingLine } from './report';
import type { SynthVerdict } from './verdict';
import { CheckedConstruct } from '../synth/checked-construct';

const NONE: string[] = [];

/** Lets cdk8s name each construct that has errors. It calls every validation once per chart, so only these constructs get one. */
export class Refusals {
  /** Members that have been refused once. */
  private readonly refused = new Set<CheckedConstruct>();

  /** @param verdict the verdict as it is when cdk8s asks */
  public constructor(
    private readonly constructs: readonly CheckedConstruct[],
    private readonly verdict: () => SynthVerdict | undefined,
  ) {}

  /** Gives the constructs with errors a validation. */
  public attach(): void {
    this.constructs
      .filter((construct) => this.linesOf(construct).length > 0)
      .forEach((construct) => this.refuse(construct));
  }

  /** The errors as cdk8s writes them; none where the verdict is good. */
  public lines(): string[] {
    return this.verdict()!.failed
      ? this.constructs.flatMap((construct) =>
          this.linesOf(construct).map((line) => `[${construct.node.path}] ${line}`),
        )
      : NONE;
  }

  private refuse(construct: CheckedConstruct): void {
    if (this.refused.has(construct)) return;
    this.refused.add(construct);
    construct.node.addValidation({ validate: () => (this.verdict()?.failed ? this.linesOf(construct) : NONE) });
  }

  private linesOf(construct: CheckedConstruct): string[] {
    return (this.verdict()!.findings.get(construct) ?? [])
      .filter((f) => f.severity === 'error')
      .map((f) => findingLine(f, declarerOf(construct)));
  }
}
