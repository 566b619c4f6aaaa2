import { DryContext, Observations } from './dry-context';
import { judgeOnlyKnownValues, refuseHostSteps } from './isolation';
import { UNKNOWN, hasUnknown, passUnknownThroughBuiltIns, reads } from './unknown';
import { CLUSTER_VERSIONS } from '../../harness/build/programs';
import { skipBuilds } from '../../harness/build/skipped-builds';
import { qualifiedName } from '../../harness/images/image';
import { baseImages } from '../../harness/images/library';
import type { Scenario } from '../runner/scenario';

/** Walks scenarios without a cluster, one at a time. It changes this process for good, so it needs one of its own. */
export class DryRun {
  private seen = new Observations();

  public constructor() {
    skipBuilds(UNKNOWN);
    passUnknownThroughBuiltIns();
    refuseHostSteps();
    judgeOnlyKnownValues(() => this.seen.isOnlyLibrary);
  }

  /** @throws if the library refuses a program, if an assertion about the library fails, or if an image is not built */
  public async walk(scenario: Scenario): Promise<void> {
    reads.count = 0;
    this.seen = new Observations();
    const context = new DryContext(scenario.namespace ?? scenario.name, this.seen);
    await scenario.run(context).finally(() => context.end());
    const lacking = this.unbuiltImages(scenario);
    if (lacking.length > 0) throw new Error(`it applies ${lacking.join(' and ')}, which its images() does not build`);
  }

  private unbuiltImages({ images, absentImages = [] }: Scenario): string[] {
    const built = [...baseImages(CLUSTER_VERSIONS[0]), ...(images?.() ?? [])].map(({ name }) => name);
    const expected = new Set([...built, ...absentImages].map(qualifiedName));
    return [...this.seen.images].filter((image) => !hasUnknown(image) && !expected.has(qualifiedName(image)));
  }
}
