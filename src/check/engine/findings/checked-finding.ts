import type { ManifestField } from '../../../model/secrets';
import { publicFinding } from '../../../rules/details';
import type { Finding } from '../../../rules/finding';
import type { Position } from '../input/source';
import type { FindingWithOrigin } from '../kustomize/shared-findings';

/** A finding on its way through `check`. It carries what the steps need, so a step may simply copy it. */
export interface CheckedFinding extends FindingWithOrigin {
  /** The object and the field that a rule has reported. A finding about the text of a file has none. */
  readonly field?: ManifestField;
  /** The same for the findings about one StatefulSet or other object, of which one may be the cause of another. */
  readonly topic?: string;
  /** Set if a report prints the finding together with those of other objects. */
  readonly alike?: Alike;
}

export interface Alike {
  /** The same for the findings that are printed as one. */
  readonly group: string;
  /** What the printed finding calls this one, if it is not the first. */
  readonly label: string;
  /** The position of the finding among those of the run, which does not depend on the order of the files. */
  readonly rank: number;
  /** Set if the finding only has the position of its document so far, because it is unlikely to be printed. */
  readonly locate?: () => Partial<Position>;
}

/** Strips the internal fields from a finding of `check`, for the public API. */
export function publicFindingOfCheck({ field, topic, alike, origin, ...finding }: CheckedFinding): Finding {
  return publicFinding(finding);
}
