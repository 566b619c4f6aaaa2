import { IConstruct } from 'constructs';
import { blocksText } from './blocks/snapshot-block';
import { blocksBelow } from './snapshot-scope';
import { hasInventedName } from '../stages/invented-names';
import { Registry } from '../stages/registry';

/**
 * A summary of the names, volumes and start order of your StatefulSets, for use in a snapshot test.
 *
 * Changing these in a running cluster can cause data loss or an outage. With
 * `expect(IdentitySnapshot.complete(chart).text).toMatchSnapshot()`, a Jest test fails when a name, Service, selector,
 * volume, PodDisruptionBudget or start order changes. The snapshot includes the effect of JSON patches.
 */
export class IdentitySnapshot {
  /**
   * Takes a snapshot of the Kubernetes objects in a scope that hold data or identity.
   *
   * It covers all StatefulSets, including those of `Helm`, `Include` and cdk8s-plus, with their Services, volumes and
   * PodDisruptionBudgets. It also covers PVCs, PersistentVolumes, Namespaces and the names of each `CoreDnsPatch`. It
   * does not change with images, container resources, or labels that select nothing.
   *
   * @param scope an app, a chart or any other construct
   * @throws if the scope has no StatefulSet and no `CoreDnsPatch`, because such a test could never fail; and with
   * the errors of the synth if a workload in the snapshot has no valid name
   */
  public static complete(scope: IConstruct): IdentitySnapshot {
    const blocks = blocksBelow(scope);
    if (!blocks.some(({ kind }) => kind === 'StatefulSet' || kind === 'CoreDnsPatch')) {
      const where = scope.node.path === '' ? 'the app' : JSON.stringify(scope.node.path);
      throw new Error(
        `${where} contains no StatefulSet and no CoreDnsPatch, so its snapshot would protect no pod; ` +
          'pass the app or the chart that contains them, after they have been added',
      );
    }
    return new IdentitySnapshot(scope, blocksText(blocks), blocks);
  }

  private constructor(
    scope: IConstruct,
    private readonly formatted: string,
    private readonly entries: readonly object[],
  ) {
    if (hasInventedName(scope, formatted)) Registry.of(scope).throwErrors();
  }

  /** The snapshot as plain text, with a block for each StatefulSet and a line for each of its pods. */
  public get text(): string {
    return this.formatted;
  }

  /** The snapshot as a JSON string. */
  public get json(): string {
    return JSON.stringify(this.entries, null, 2);
  }
}
