// The one place that decides a severity after a rule has reported, for the synth, `check`, `diff` and `adopt`.
import { isOnLocalCluster } from './local-cluster';
import { concernsOnlyAbsentPods } from './without-pods';
import { isDeclared, isFromCdk8s, mayBeDeclared } from '../../model/objects/declared';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { withReason } from '../../text/message';
import { type DetailedFinding, messageFields, messageOf } from '../details';
import type { Proof, Severity } from '../rule';

/** What the runner has found out about a finding, which the steps decide by. */
export interface SeverityFacts {
  /** What proves the harm. Custom rules and findings about the input itself need no proof. */
  readonly proof?: Proof;
  /** The finding is about an object that is not in the input, but may exist in the cluster. */
  readonly mayExistElsewhere?: boolean;
  /** Only some of the assumed Kubernetes versions have the problem. */
  readonly isOfSomeVersions?: boolean;
  /** The rule reports no error without the facts that are only presumed. */
  readonly restsOnPresumedFacts?: boolean;
  /** The problem is a wrong field, or something that an API server may reject, so it matters even if no pod runs. */
  readonly mayFailApply?: boolean;
  /** The object belongs to a kustomization that was not built, and a patch or a plugin may change it. */
  readonly mayBeCorrected?: boolean;
  /** The object is in a file that its kustomization does not list, or in a component that nothing includes. */
  readonly isUnused?: boolean;
  /** The object is a workload with neither a selector nor an image. */
  readonly isPartial?: boolean;
  /** The finding is about placeholders, none of which would be an error if it were applied as it stands. */
  readonly isHarmlessPlaceholder?: boolean;
  /** The finding is about the placeholders of an object whose name, such as `CHANGEME`, asks to be replaced. */
  readonly isStarter?: boolean;
  /** The finding is about a token of the AWS CDK or CDK for Terraform. */
  readonly isToken?: boolean;
}

/** A finding with what its severity depends on. A finding about a file or a setting has no object. */
export interface SeverityCase {
  readonly finding: DetailedFinding;
  readonly object?: Json;
  /** The StatefulSet that the finding is about, if any. */
  readonly set?: SetView;
  readonly severityFacts?: SeverityFacts;
  /** The file of the object, and that of the kustomization that has built it. */
  readonly files?: readonly string[];
}

/** Who asks for the findings, and what the user has stated. */
export interface SeverityContext {
  readonly closedWorld?: boolean;
  /** Whether a synth judges the objects of our constructs. */
  readonly isSynth?: boolean;
  /** The `severities` of the settings, by rule id. */
  readonly configured?: ReadonlyMap<string, Severity>;
  /** The path of a file within its project, which must not depend on how the user has spelt it. */
  readonly projectPathOf?: (file: string) => string;
}

export interface SeverityStep {
  readonly name: string;
  /** Why the step changes a severity, as `--verbose` prints it. */
  readonly reason: string;
  /** The new severity, or undefined if the step does not apply. */
  readonly decide: (subject: SeverityCase, context: SeverityContext) => Severity | undefined;
  /** What the step adds to the message. */
  readonly remark?: string;
  /** Whether the object may not be rejected after all, so that the user can accept the finding. */
  readonly makesAcknowledgeable?: boolean;
}

const isError = ({ finding }: SeverityCase): boolean => finding.severity === 'error';
const warningIf = (applies: boolean | undefined): Severity | undefined => (applies ? 'warning' : undefined);

const MISSING_OBJECT: SeverityStep = {
  name: 'missing-object',
  reason: 'a missing object is certainly missing only in a closed world',
  decide: ({ severityFacts }, { closedWorld }) => {
    if (!severityFacts?.mayExistElsewhere) return undefined;
    return closedWorld ? 'error' : 'warning';
  },
};

const SOME_VERSIONS: SeverityStep = {
  name: 'some-versions',
  reason: 'only some of the assumed Kubernetes versions have the problem',
  decide: (subject) => warningIf(isError(subject) && subject.severityFacts?.isOfSomeVersions),
};

const PRESUMED_FACTS: SeverityStep = {
  name: 'presumed-facts',
  reason: 'the error rests on presumed or stated facts about an image, on a ScaledObject, or on the files of one pod',
  decide: (subject) => warningIf(isError(subject) && subject.severityFacts?.restsOnPresumedFacts),
};

const NO_PODS: SeverityStep = {
  name: 'no-pods',
  reason: 'the finding concerns only the pods of a StatefulSet that is scaled to 0',
  remark: 'this matters only once the StatefulSet is scaled up from 0',
  decide: (subject, { closedWorld }) => (!closedWorld && concernsOnlyAbsentPods(subject) ? 'info' : undefined),
};

const UNUSED_FILE: SeverityStep = {
  name: 'unused-file',
  reason: 'its kustomization does not list the file, or no kustomization includes its component',
  remark: 'this matters only if the file is applied, and no overlay in the input uses it',
  makesAcknowledgeable: true,
  decide: (subject) => warningIf(isError(subject) && subject.severityFacts?.isUnused),
};

const PARTIAL_OBJECT: SeverityStep = {
  name: 'partial-object',
  reason: 'the workload has neither a selector nor an image',
  remark: 'the workload has neither a selector nor an image, so it may be a patch for another object',
  makesAcknowledgeable: true,
  decide: (subject) => warningIf(isError(subject) && subject.severityFacts?.isPartial),
};

const UNBUILT_PATCH: SeverityStep = {
  name: 'unbuilt-patch',
  reason: 'the kustomization was not built, and it changes this object',
  remark: 'a patch or a plugin of the kustomization, which was not built, may correct this',
  makesAcknowledgeable: true,
  decide: (subject) => warningIf(isError(subject) && subject.severityFacts?.mayBeCorrected),
};

const NO_PROOF: SeverityStep = {
  name: 'no-proof',
  reason: 'the input does not prove the harm, and none of our constructs wrote the object',
  decide: (subject, { closedWorld }) =>
    warningIf(isError(subject) && subject.severityFacts?.proof === 'none' && !closedWorld && !isOfConstruct(subject)),
};

const HARMLESS_PLACEHOLDER: SeverityStep = {
  name: 'harmless-placeholder',
  reason: 'the placeholders would cause no error if they were not filled in',
  decide: ({ severityFacts }) => (severityFacts?.isHarmlessPlaceholder ? 'info' : undefined),
};

const STARTER: SeverityStep = {
  name: 'starter',
  reason: 'the name of the object asks to be replaced, so the file is probably a template to copy',
  decide: (subject) => warningIf(isError(subject) && subject.severityFacts?.isStarter),
};

const LOCAL_CLUSTER: SeverityStep = {
  name: 'local-cluster',
  reason: 'the fix needs several nodes, but the path of the file names a local cluster',
  decide: ({ finding, files = [] }, { projectPathOf = (file) => file }) =>
    isOnLocalCluster(finding.ruleId, files, projectPathOf) ? 'info' : undefined,
};

const SETTINGS: SeverityStep = {
  name: 'settings',
  reason: 'the settings give the rule this severity',
  decide: ({ finding }, { configured }) => (finding.acknowledgeable ? configured?.get(finding.ruleId) : undefined),
};

const LATER_TOKEN: SeverityStep = {
  name: 'later-token',
  reason: 'the synth of a stack has to pass before its tokens have values',
  decide: ({ severityFacts }, { isSynth }) => (isSynth && severityFacts?.isToken ? 'info' : undefined),
};

const DECLARED_PORT: SeverityStep = {
  name: 'declared-port',
  reason: 'the author of a construct knows which ports the server listens on',
  decide: ({ finding }, { isSynth }) =>
    warningIf(isSynth && finding.ruleId === 'probe-port-exists' && finding.severity === 'info'),
};

const DECLARED_CLAIM: SeverityStep = {
  name: 'declared-claim',
  reason: 'the author of a construct has declared the volume claim template in order to mount it',
  decide: ({ finding, set }, { isSynth, configured }) => {
    const isUnmounted = finding.ruleId === 'vct-unmounted' && finding.severity === 'warning';
    const isOurs = isSynth || (set !== undefined && isDeclared(set));
    return isUnmounted && isOurs && !configured?.has(finding.ruleId) ? 'error' : undefined;
  },
};

const USED_OBJECT: SeverityStep = {
  name: 'used-object',
  reason: 'a construct only uses the object, and the API server accepts it',
  decide: (subject) =>
    warningIf(isError(subject) && subject.finding.subjects?.isOfUsedObject && subject.finding.acknowledgeable),
};

/** Each step sees the severity that the steps before it have left. */
export const SEVERITY_STEPS: readonly SeverityStep[] = [
  MISSING_OBJECT,
  SOME_VERSIONS,
  PRESUMED_FACTS,
  NO_PODS,
  UNUSED_FILE,
  PARTIAL_OBJECT,
  UNBUILT_PATCH,
  NO_PROOF,
  HARMLESS_PLACEHOLDER,
  STARTER,
  LOCAL_CLUSTER,
  SETTINGS,
  LATER_TOKEN,
  DECLARED_PORT,
  DECLARED_CLAIM,
  USED_OBJECT,
];

/** Gives a finding its final severity, and records each step that has changed it. */
export function withDecidedSeverity<T extends SeverityCase>(subject: T, context: SeverityContext): T {
  return SEVERITY_STEPS.reduce((current, step) => afterStep(step, current, context), subject);
}

/** Whether a finding is an error when it reaches the step `presumed-facts`, whose facts are costly to work out. */
export function isErrorBeforePresumedFacts(subject: SeverityCase, context: SeverityContext): boolean {
  const earlier = SEVERITY_STEPS.slice(0, SEVERITY_STEPS.indexOf(PRESUMED_FACTS));
  return isError(earlier.reduce((current, step) => afterStep(step, current, context), subject));
}

/** Marks a finding about an object that a workload only uses, once the synth has found that workload. */
export function ofUsedObject<T extends SeverityCase>(subject: T): T {
  const finding = { ...subject.finding, subjects: { ...subject.finding.subjects, isOfUsedObject: true } };
  return afterStep(USED_OBJECT, { ...subject, finding }, {});
}

/** Whether a finding is a warning only because the input does not prove its harm. */
export function lacksOnlyProof({ severityChanges }: DetailedFinding): boolean {
  return severityChanges?.at(-1)?.step === NO_PROOF.name;
}

function afterStep<T extends SeverityCase>(step: SeverityStep, subject: T, context: SeverityContext): T {
  const { finding } = subject;
  const severity = step.decide(subject, context);
  if (severity === undefined) return subject;
  // A severity from the settings is recorded even if it changes nothing, because it ends the effect of earlier steps.
  if (severity === finding.severity && !(step === SETTINGS && finding.severityChanges)) return subject;
  const change = { step: step.name, reason: step.reason, from: finding.severity, to: severity };
  const changed: DetailedFinding = {
    ...finding,
    ...(step.remark !== undefined && messageFields(withReason(messageOf(finding), step.remark))),
    ...(step.makesAcknowledgeable && { acknowledgeable: true }),
    severity,
    severityChanges: [...(finding.severityChanges ?? []), change],
  };
  return { ...subject, finding: changed };
}

/** Our constructs write what their props mean, so nothing about their objects is an assumption. */
function isOfConstruct({ object, set }: SeverityCase): boolean {
  return set !== undefined && mayBeDeclared(set) ? isDeclared(set) : isFromCdk8s(object);
}
