import type { LocalImage } from './member';
import type { Run } from '../../harness/process/run';

export interface Case {
  /** A sentence that states the behaviour, and begins with the name of the server. */
  readonly title: string;
  readonly image: LocalImage;
  /** Installs further programs, while there still is a network. */
  readonly install?: () => unknown;
  /** Throws if the server behaves differently. */
  readonly test: (run: Run) => Promise<void>;
}
