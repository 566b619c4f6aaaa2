import type { IConstruct } from 'constructs';
import type { Declaration } from './declaration';
import { DeclaredObjects } from './declared-objects';

/**
 * The stage in which constructs adapt their own objects to what the rest of the app declares, as a Job does that comes
 * after its ConfigMaps. No other stage changes the app.
 *
 * cdk8s orders the objects of a chart before it renders them, so comparing our manifests would come too late.
 * Each validation therefore asks whether the stage is outdated, which renders nothing.
 */
export class Links {
  private readonly app: DeclaredObjects;
  private readonly stepCounts: readonly number[];

  public constructor(
    root: IConstruct,
    private readonly declarations: readonly Declaration[],
  ) {
    this.app = new DeclaredObjects(root);
    for (const declaration of declarations) declaration.link(this.app);
    this.stepCounts = declarations.map(({ stepCount }) => stepCount);
  }

  /** Whether the steps could now have another result. */
  public areOutdated(): boolean {
    return this.declarations.some(({ stepCount }, i) => stepCount !== this.stepCounts[i]) || this.app.haveChanged();
  }
}
