import type { IConstruct } from 'constructs';
import type { Declaration } from './declaration';
import { DeclaredObjects } from './declared-objects';

/**
 * The stage in which constructs act on what the rest of the app declares, as a workload does that annotates its
 * Namespace. No other stage changes the app.
 *
 * The objects that it changes may be written before any of ours, so comparing our manifests would come too late.
 * Each validation therefore asks whether the stage is outdated, which renders nothing.
 */
export class Links {
  private readonly app: DeclaredObjects;
  private readonly sizes: readonly number[];

  public constructor(
    root: IConstruct,
    private readonly declarations: readonly Declaration[],
  ) {
    this.app = new DeclaredObjects(root);
    for (const declaration of declarations) declaration.link(this.app);
    this.app.rememberAnnotations();
    this.sizes = declarations.map(({ size }) => size);
  }

  /** Whether the steps could now have another result. */
  public areOutdated(): boolean {
    return this.declarations.some(({ size }, i) => size !== this.sizes[i]) || this.app.haveChanged();
  }
}
