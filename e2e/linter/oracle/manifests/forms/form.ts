import { Bench } from '../bench';

/** A form of sentence that a rule's page can use to describe the cluster, and the test for it. */
export interface Form {
  readonly pattern: RegExp;
  /**
   * @param words the groups that the pattern has captured
   * @returns what was observed instead, or undefined if the page is right
   */
  readonly prove: (bench: Bench, ...words: string[]) => Promise<string | undefined>;
}
