import type { Finding } from './finding';
import type { Correction } from '../model/values/correction';
import type { Subjects } from '../model/values/subjects';
import type { Message } from '../text/message';

/** A finding inside the library: its texts for people, and the same as data. */
export interface DetailedFinding extends Finding {
  /** `message` in its parts. */
  readonly explanation?: Message;
  readonly subjects?: Subjects;
  readonly correction?: Correction;
}

/** The fields of a finding that hold its message. */
export function messageFields(message: Message): Pick<DetailedFinding, 'message' | 'explanation'> {
  return { message: String(message), explanation: message };
}

export function messageOf(finding: DetailedFinding): Message {
  return finding.explanation ?? finding.message;
}

/** What the API returns. */
export function publicFinding({ explanation, subjects, correction, ...finding }: DetailedFinding): Finding {
  return finding;
}
