import type { Conversation } from './kubectl';
import { SHELL_HAS_STARTED, acknowledgementOf } from '../../rehearse/checks/words';

/**
 * A shell in a pod that runs the command of `--write` for one word after the other. A new kubectl for each word would
 * take too long to reach a server in the moment in which it stops.
 */
export class WriteShell {
  /** Says whether the shell has started. */
  readonly started: Promise<boolean>;
  hasEnded = false;
  private readonly conversation: Conversation;
  private onLine?: (line?: string) => void;

  /** @param seconds how long the shell may take for an answer before it is given up */
  constructor(
    converse: (onLine: (line: string) => void) => Conversation,
    private readonly seconds: number,
  ) {
    this.conversation = converse((line) => this.onLine?.(line));
    void this.conversation.ended.then(() => this.stop());
    this.started = this.nextLine().then((line) => line === SHELL_HAS_STARTED);
  }

  /** Returns whether the command has returned 0. */
  async write(word: string): Promise<boolean> {
    if (this.hasEnded) return false;
    const answer = this.nextLine();
    this.conversation.say(word);
    return (await answer) === acknowledgementOf(word);
  }

  stop(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.conversation.stop();
    this.onLine?.();
  }

  private async nextLine(): Promise<string | undefined> {
    const timer = setTimeout(() => this.stop(), this.seconds * 1000);
    const line = await new Promise<string | undefined>((resolve) => (this.onLine = resolve));
    clearTimeout(timer);
    return line;
  }
}
