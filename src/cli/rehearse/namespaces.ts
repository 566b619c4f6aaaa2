import type { Kubectl } from './kubectl';
import { REHEARSAL_LABEL } from '../../model/identity/labels';
import type { Json } from '../../model/values/json';

/** How long the namespaces may take to go. */
const REMOVAL_SECONDS = 180;

/**
 * The namespaces of one rehearsal. Only those with its label are ever deleted, so a namespace that somebody else has
 * created in the meantime is safe.
 */
export class Namespaces {
  /** Whether the cluster has been told to delete them, and will go on with that by itself. */
  areBeingDeleted = false;

  constructor(
    private readonly kubectl: Kubectl,
    private readonly id: string,
  ) {}

  /** Ctrl-C does not interrupt this, because the namespace could then appear after the clean-up. */
  async create({ metadata, ...namespace }: Json): Promise<void> {
    const labels = { ...metadata.labels, [REHEARSAL_LABEL]: this.id };
    const input = JSON.stringify({ ...namespace, metadata: { ...metadata, labels } });
    // Unlike `apply`, this fails if the namespace exists.
    await this.kubectl.run(['create', '--filename=-'], { input });
  }

  async existing(): Promise<string[]> {
    const list = await this.kubectl.runWithRetries(['get', 'namespaces', this.selector, '--output=json']);
    return JSON.parse(list).items.map(({ metadata }: Json) => metadata.name);
  }

  /** @param stopWaiting ends the wait for the namespaces to be gone, but not their deletion */
  async remove(stopWaiting: AbortSignal): Promise<void> {
    const names = await this.existing();
    if (names.length === 0) return;
    const deleteAll = ['delete', 'namespaces', this.selector];
    await this.kubectl.runWithRetries([...deleteAll, '--wait=false']);
    this.areBeingDeleted = true;
    for (const name of names) {
      // The data is deleted too, so the servers need no time for a clean stop.
      await this.kubectl.attempt([
        'delete',
        'pods',
        '--all',
        `--namespace=${name}`,
        '--grace-period=1',
        '--wait=false',
      ]);
    }
    await this.kubectl.runWithRetries(deleteAll, { seconds: REMOVAL_SECONDS, signal: stopWaiting });
  }

  private get selector(): string {
    return `--selector=${REHEARSAL_LABEL}=${this.id}`;
  }
}
