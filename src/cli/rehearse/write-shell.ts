import type { RunningKubectl } from './kubectl';
import { SHELL_HAS_STARTED, acknowledgementOf } from '../../rehearse/checks/words';

/**
 * A shell in a pod that runs the command of `--write` for one word after the other. A new kubectl for each word would
 * take too long to reach a server in the moment in which it stops.
 */
export class WriteShell {
  /** Says whether the shell has started. */
  readonly started: Promise<boolean>;
  hasEnded = false;
  private readonly kubectl: RunningKubectl;
  private onLine?: (line?: string) => void;

  /** @param seconds how long the shell may take to start before it is given up */
  constructor(startKubectl: (onLine: (line: string) => void) => RunningKubectl, seconds: number) {
    this.kubectl = startKubectl((line) => this.onLine?.(line));
    void this.kubectl.ended.then(() => this.stop());
    const timer = setTimeout(() => this.stop(), seconds * 1000);
    this.started = this.nextLine().then((line) => {
      clearTimeout(timer);
      return line === SHELL_HAS_STARTED;
    });
  }

  /** Returns whether the command has returned 0. It waits for that until the shell ends or is stopped. */
  async write(word: string): Promise<boolean> {
    if (this.hasEnded) return false;
    const answer = this.nextLine();
    this.kubectl.say(word);
    return (await answer) === acknowledgementOf(word);
  }

  stop(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.kubectl.stop();
    this.onLine?.();
  }

  private nextLine(): Promise<string | undefined> {
    return new Promise((resolve) => (this.onLine = resolve));
  }
}
