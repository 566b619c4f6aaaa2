import type { ForeignRule } from './foreign-rules';
import type { Name } from './made-finding';
import type { Summary } from './summary';
import type { Finding } from '../../rules/finding';

/** The findings of all sources, with access to the source texts. */
export interface CheckResult {
  readonly findings: readonly Finding[];
  readonly summary: Summary;
  /** Whether a text could not be read, so that its objects are not checked. */
  readonly unusable: boolean;
  /** The custom rules that ran in addition to ours. */
  readonly rules?: readonly ForeignRule[];
  /** The versions that were assumed because none was stated, such as `1.35 to 1.37`. */
  readonly assumed?: string;
  /** The source line of a finding, without secrets; empty if it has no source. */
  readonly lineOf: (finding: Finding) => string;
  /** The column of a finding in that line, which a hidden secret may have moved. */
  readonly columnOf: (finding: Finding) => number;
  /** Whether a secret is written within so many characters from the start of a finding's line. */
  readonly isBeforeSecret: (finding: Finding, characters: number) => boolean;
  /** The whole text of a file by the name that findings have; empty where there is none. */
  readonly textOf: (file: string) => string;
  /** Files that were read, or could not be. */
  readonly files: readonly string[];
  /** The names of a file's objects, as findings spell them. */
  readonly objectsOf: (file: string) => readonly Name[];
  /** The field of a finding, as a baseline knows it. */
  readonly fieldOf: (finding: Finding) => string;
}
