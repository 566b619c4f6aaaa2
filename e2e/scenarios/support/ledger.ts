import { deepStrictEqual } from 'assert';
import { showDrain, showKill, showUpdate } from './columns';
import { LiveSet } from './live-set';
import { Pod } from './pod';
import { restart } from './rollout';
import { Context } from '../runner/context';

/** Seconds for a server to be replaced on a busy machine. */
const REPLACEMENT = 240;

/** Stores words in the server under test. */
export interface Store {
  /** Throws unless the server acknowledges the word. Adding a word twice must store it only once. */
  add(word: string): Promise<unknown>;
  /** The words that one member has. */
  read(pod: string): Promise<readonly string[]>;
}

/** Records the acknowledged words, and asserts after each disruption that every member has exactly those words. */
export class Ledger {
  private readonly words: string[] = [];

  public constructor(
    private readonly context: Context,
    private readonly set: LiveSet,
    private readonly store: Store,
  ) {}

  public async write(word: string): Promise<void> {
    await this.context.eventually(`the write "${word}" to be acknowledged`, () => this.store.add(word));
    this.words.push(word);
  }

  public async verify(): Promise<void> {
    const expected = [...this.words].sort();
    await Promise.all(
      (await this.set.pods()).map(({ name }) =>
        this.context.eventually(`${name} to have every write`, async () =>
          deepStrictEqual([...(await this.store.read(name))].sort(), expected),
        ),
      ),
    );
  }

  /** Writes a word, and asserts that every member has this word and all earlier ones. */
  public async replicate(word: string): Promise<void> {
    await this.write(word);
    await this.verify();
  }

  public showKill(pod: Pod): Promise<void> {
    return showKill(this.set, pod, { back: () => this.replicate(`${pod.name}-deleted`) }, REPLACEMENT);
  }

  public showDrain({ node }: Pod): Promise<void> {
    return showDrain(this.context, this.set, node, { away: () => this.write('drained'), back: () => this.verify() });
  }

  public async showUpdate(): Promise<void> {
    const { context, set } = this;
    const { length } = await set.whenComplete();
    await showUpdate(
      context,
      set,
      () => restart(context, set),
      () => this.replicate('updated'),
      REPLACEMENT * length,
    );
  }
}

export function wordsIn(output: string): string[] {
  return output.match(/\S+/g) ?? [];
}
