import type { ForeignRule } from './custom-rules/foreign-rules';
import { type CheckedFinding } from './findings/checked-finding';
import type { Name } from './findings/made-finding';
import type { Summary } from './findings/summary';
import type { Finding } from '../../rules/finding';

/** The findings of all sources, with access to the source texts. */
export interface CheckResult {
  readonly findings: readonly CheckedFinding[];
  readonly summary: Summary;
  /** Whether some input could not be read, so that its objects were not checked. */
  readonly unusable: boolean;
  /** The custom rules that ran in addition to ours. */
  readonly rules?: readonly ForeignRule[];
  /** The versions that were assumed because none was stated, such as `1.35 to 1.38`. */
  readonly assumed?: string;
  /** The source line of a finding, without secrets; empty if it has no source. */
  readonly lineOf: (finding: Finding) => string;
  /** The column of a finding in the result of `lineOf`. Redacting a secret may have shifted it. */
  readonly columnOf: (finding: Finding) => number;
  /** Whether there is a secret within the given number of characters from the start of a finding's line. */
  readonly isBeforeSecret: (finding: Finding, characters: number) => boolean;
  /** The content of the file that a finding names; empty if there is no such file. */
  readonly textOf: (file: string) => string;
  /** All input files, including those that could not be read, but not the bases outside the input. */
  readonly files: readonly string[];
  /** The kinds, namespaces and names of a file's objects, in the form that findings use. */
  readonly objectsOf: (file: string) => readonly Name[];
  /** The field path of a finding, in the form that a baseline stores. */
  readonly fieldOf: (finding: Finding) => string;
}
