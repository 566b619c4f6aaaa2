import { deepStrictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { Yaml } from 'cdk8s';
import { moveCommands } from './move-commands';
import { filledIn, pageBlock } from './page-commands';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context, Rendered } from '../../runner/context';
import { LiveSet } from '../../support/live-set';
import { whenUpdated } from '../../support/rollout';

/** Seconds for a block that restarts every member, on a busy machine. */
const LIMIT = 900;

/**
 * Runs the marked shell blocks of a page in docs/software, all in one folder. For scenarios outside the fault suite.
 */
export class PageSteps {
  private readonly folder = new PrivateFolder();

  public constructor(
    private readonly context: Context,
    private readonly page: string,
  ) {
    context.atEnd(async () => this.folder.remove());
  }

  public run(name: string, values: Readonly<Record<string, string>> = {}, page = this.page): Promise<string> {
    const { context } = this;
    context.step(`the steps "${name}" of ${page}`);
    return context.kubectl.shell(filledIn(pageBlock(page, name), context.namespace, values), this.folder.path, LIMIT);
  }

  /** Moves the server from the `software` prop to its class, and asserts that every pod is replaced and keeps its volume. */
  public async migrate(set: LiveSet, next: Rendered<unknown>): Promise<void> {
    const [pods, volumes] = [await set.pods(), await set.volumes()];
    writeFileSync(this.folder.file('dist'), Yaml.stringify(...next.objects));
    await this.context.kubectl.shell(moveCommands(this.page, this.context.namespace), this.folder.path, LIMIT);
    await whenUpdated(this.context, set, LIMIT);
    deepStrictEqual(
      (await set.pods()).filter(({ uid }) => pods.some((before) => before.uid === uid)),
      [],
    );
    deepStrictEqual(await set.volumes(), volumes);
  }
}
