import { IConstruct } from 'constructs';
import { type IdentityTable, identityTables, tableText } from './output/identity-table';
import type { CheckedConstruct } from './synth/checked-construct';
import { Registry } from './synth/registry';

/**
 * A summary of the names, selectors and PodDisruptionBudgets of your workloads, for use in a snapshot test.
 *
 * Changing these in a running cluster can cause data loss or an outage. With
 * `expect(IdentitySnapshot.of(chart).text).toMatchSnapshot()`, a Jest test fails when a name, PVC, selector,
 * PodDisruptionBudget or start order changes. The snapshot includes the effect of JSON patches.
 */
export class IdentitySnapshot {
  /**
   * Takes a snapshot of all workloads in a scope.
   *
   * @param scope an app, a chart or any other construct
   */
  public static of(scope: IConstruct): IdentitySnapshot {
    const byDomain = (construct: CheckedConstruct) =>
      identityTables(
        construct._objects.map((object) => object._render()),
        construct._target.clusterDomain,
      );
    return new IdentitySnapshot(Registry.of(scope).below(scope).flatMap(byDomain));
  }

  private constructor(private readonly tables: readonly IdentityTable[]) {}

  /**
   * The snapshot as plain text.
   *
   * Each StatefulSet has a block with its Service, selector, PodDisruptionBudget and start order. Each pod has a line
   * with its DNS name, PVCs and peer Service.
   */
  public get text(): string {
    return tableText(this.tables);
  }

  /** The snapshot as a JSON string. */
  public get json(): string {
    return JSON.stringify(this.tables, null, 2);
  }
}
