import { copiesIn } from '../../../model/identity/copies';
import {
  ALLOW_DELETION_ANNOTATION,
  BOOTSTRAP_ANNOTATION,
  COPIES_ANNOTATION,
  CLASS_ANNOTATION,
  IGNORE_ANNOTATION,
  IMAGES_ANNOTATION,
  MEMBERS_ANNOTATION,
  QUORUM,
  REPLICAS_ANNOTATION,
  VERSION_ANNOTATION,
} from '../../../model/identity/labels';
import { HELM_GUARD_ANNOTATION, RENDERED_CLAIMS_ANNOTATION } from '../../../model/objects/helm-policy';
import type { FieldPath, Json } from '../../../model/values/json';
import type { Severity } from '../../../rules/rule';
import { causing, type Message, withPrefix } from '../../../text/message';
import { nearest } from '../../../text/nearest';
import { isUnknown } from '../rule-ids';

/** A problem with an acknowledgement or another cdk8s-stateful.dev annotation of an object. */
export interface AcknowledgementProblem {
  readonly severity: Severity;
  readonly path: FieldPath;
  readonly message: Message;
  readonly fix: string;
}

export const NO_REASON = 'an acknowledgement without a reason has no effect';
export const NO_RULE = 'there is no rule with this id';

const READ = [
  IGNORE_ANNOTATION,
  MEMBERS_ANNOTATION,
  BOOTSTRAP_ANNOTATION,
  COPIES_ANNOTATION,
  REPLICAS_ANNOTATION,
  IMAGES_ANNOTATION,
];
/** Annotations that no rule reads, but the API server (for deletion protection), Helm or `diff` does. */
const READ_ELSEWHERE = [
  ALLOW_DELETION_ANNOTATION,
  CLASS_ANNOTATION,
  HELM_GUARD_ANNOTATION,
  RENDERED_CLAIMS_ANNOTATION,
  VERSION_ANNOTATION,
];
const PREFIX = IGNORE_ANNOTATION.slice(0, IGNORE_ANNOTATION.indexOf('/') + 1);

/** Finds acknowledgements and other annotations of ours that have no effect. */
export function acknowledgementProblems(object: Json, known: ReadonlySet<string>): AcknowledgementProblem[] {
  const annotations = object.metadata?.annotations;
  if (annotations === null || typeof annotations !== 'object') return [];
  return Object.keys(annotations)
    .filter((key) => key.startsWith(PREFIX))
    .flatMap((key) =>
      problemsOf(key, annotations[key], known).map((problem) => ({
        ...problem,
        path: ['metadata', 'annotations', key],
      })),
    );
}

function problemsOf(
  key: string,
  value: unknown,
  known: ReadonlySet<string>,
): Array<Omit<AcknowledgementProblem, 'path'>> {
  if (key === IGNORE_ANNOTATION) {
    return typeof value === 'string'
      ? value
          .split('\n')
          .map((line) => line.trim())
          .filter((line) => line !== '')
          .flatMap((line) => lineProblems(line, known))
      : [];
  }
  // The value is case-sensitive, like the enum values of Kubernetes.
  if (key === MEMBERS_ANNOTATION && value !== QUORUM) {
    return [
      {
        severity: 'warning',
        message: causing(
          `${key} is ${JSON.stringify(value)}, which is not a valid value`,
          'the members are treated as independent',
        ),
        fix: `write ${QUORUM}, or remove the annotation; for pods that hold shards, write the annotation ${COPIES_ANNOTATION}`,
      },
    ];
  }
  if (key === COPIES_ANNOTATION && copiesIn(value) === undefined) {
    return [
      {
        severity: 'warning',
        message: causing(
          `${key} is ${JSON.stringify(value)}, which is not a valid value`,
          'the pods are not known to hold shards',
        ),
        fix: 'write how many pods have a copy of each item, such as "2"',
      },
    ];
  }
  return READ.includes(key) || READ_ELSEWHERE.includes(key)
    ? []
    : [{ severity: 'warning', message: `no rule reads the annotation ${key}`, fix: `write one of ${READ.join(', ')}` }];
}

/** Reports an acknowledgement that names an unknown rule, has no reason, or has another one inside its reason. */
function lineProblems(line: string, known: ReadonlySet<string>): Array<Omit<AcknowledgementProblem, 'path'>> {
  const [, id, reason] = /^([^:]*?)\s*(?::\s*(.*))?$/.exec(line)!;
  const problem = (message: Message, fix: string, severity: Severity = 'error') => [
    { severity, message: withPrefix(`${JSON.stringify(id)}: `, message), fix },
  ];
  if (isUnknown(id, known)) {
    return problem(
      causing(NO_RULE, 'the acknowledgement has no effect'),
      `write the id exactly as the finding shows it${nearest(id, known)}`,
    );
  }
  if (!reason) return problem(NO_REASON, `write "${id}: why it is acceptable here"`);
  const [swallowed] = [...reason.matchAll(/(?<=^|[\s;,])([a-z0-9-]+(?:\/[a-z0-9-]+)?)\s*:/g)]
    .map(([, word]) => word)
    .filter((word) => known.has(word));
  return swallowed === undefined
    ? []
    : problem(
        `the reason contains the acknowledgement of ${swallowed}, which has no effect there`,
        'write each rule on its own line, and use "|-" instead of ">-", which joins the lines',
        'warning',
      );
}
