import type { WriteStream } from 'tty';
import { oneLine } from '../../text/printable';

/** The number of milliseconds before progress is first shown, so that short runs print none. */
const INITIAL_DELAY = 700;
const INTERVAL = 100;

/** A progress line, which is shown only in a terminal and only during long runs. */
export class Progress {
  private readonly started = Date.now();
  private last = 0;

  constructor(private readonly stream: Pick<WriteStream, 'isTTY' | 'write' | 'columns'>) {}

  show(text: string): void {
    const now = Date.now();
    if (!this.stream.isTTY || now - this.started < INITIAL_DELAY || now - this.last < INTERVAL) return;
    this.last = now;
    this.stream.write(`\r\u001b[K${oneLine(text).slice(0, (this.stream.columns || 80) - 1)}`);
  }

  clear(): void {
    if (this.last > 0) this.stream.write('\r\u001b[K');
  }
}
