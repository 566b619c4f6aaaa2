import { inCode } from './remedy-in-code';
import { isFilledInLater } from '../../model/values/placeholders';
import type { Remedy } from '../../model/values/remedy';
import { type DetailedFinding, messageFields } from '../../rules/details';
import { declaringWorkloads, isTwin, withoutConsequences } from '../../rules/runner/consequences';
import { manualPage } from '../../text/manual';
import { causing } from '../../text/message';

/** Removes the findings that are only consequences of other findings of the same construct. */
export function causesOnly<T>(findings: Map<T, readonly DetailedFinding[]>): void {
  // A volume claim template that another workload mounts by mistake is reported there, and not also as unmounted.
  const foreignClaims = [...findings.values()].flat().flatMap(({ subjects }) => subjects?.foreignClaim ?? []);
  const mountedElsewhere = new Set(foreignClaims.map(({ owner, name }) => `${owner}/${name}`));
  const isMountedElsewhere = ({ ruleId, constructPath, subjects }: DetailedFinding) =>
    ruleId === 'vct-unmounted' && mountedElsewhere.has(`${constructPath}/${subjects?.value}`);

  for (const [construct, list] of findings) {
    // A warning about an object that the construct only uses must not hide an error of its own.
    const ofUsedObjects = list.filter(isWarningOfUsedObject);
    const own = list.filter((finding) => !isWarningOfUsedObject(finding) && !isMountedElsewhere(finding));
    findings.set(construct, [...withoutConsequences(own).map(forDeclaration), ...withoutConsequences(ofUsedObjects)]);
  }
}

function isWarningOfUsedObject({ subjects, severity }: DetailedFinding): boolean {
  return subjects?.isOfUsedObject === true && severity !== 'error';
}

/** Adapts a manifest finding for the author of a declaration. */
function forDeclaration(finding: DetailedFinding): DetailedFinding {
  if (finding.subjects?.remedy) return withRemedyInCode(finding, finding.subjects.remedy);
  if (hasPlaceholderNamespace(finding)) return placeholderNamespace(finding);
  if (isTwin(finding)) return duplicateWorkload(finding);
  if (isSecondPolicy(finding)) return { ...finding, fix: ONE_POLICY };
  return finding;
}

/** Suggests props instead of the fields of a security context. */
function withRemedyInCode(finding: DetailedFinding, remedy: Remedy): DetailedFinding {
  const { imageUser, isOfAddedJob } = finding.subjects ?? {};
  const fix = inCode(remedy, isOfAddedJob);
  if (imageUser === undefined || finding.severity === 'info') return { ...finding, fix };
  const message = causing(
    `${imageUser.image} runs as user ${imageUser.runAs}, but your code sets no user`,
    'the kubelet does not start a container that might run as root',
  );
  const wayOut = finding.severity === 'error' ? '; or, on OpenShift, set ClusterContext.PLATFORM' : '';
  return { ...finding, ...messageFields(message), fix: fix + wayOut };
}

function hasPlaceholderNamespace({ ruleId, path, namespace }: DetailedFinding): boolean {
  return ruleId === 'object-name-valid' && path === 'metadata.namespace' && isFilledInLater(namespace);
}

function placeholderNamespace(finding: DetailedFinding): DetailedFinding {
  const message = causing(
    `the namespace ${JSON.stringify(finding.namespace)} is a placeholder`,
    'host names are computed from the namespace during the synth, so it cannot be filled in later',
  );
  const fix = `make one chart for each namespace, as ${manualPage('guides/gitops.md#set-the-namespace-in-the-chart')} shows`;
  return { ...finding, ...messageFields(message), fix };
}

const ONE_POLICY =
  'call addNetworkPolicy() once with all options; if you have set isolate, which is such a call too, replace it with restrictEgress: true in that call';

/** Whether one workload has created two NetworkPolicies with the same name. */
function isSecondPolicy({ ruleId, subjects, constructPath }: DetailedFinding): boolean {
  const isOwnPolicy = (path: string) => path.startsWith(`${constructPath}/NetworkPolicy`);
  return ruleId === 'duplicate-object' && subjects?.declaredBy?.every(isOwnPolicy) === true;
}

function duplicateWorkload(finding: DetailedFinding): DetailedFinding {
  const paths = declaringWorkloads(finding);
  if (!paths) return finding;
  const message = causing(
    `${paths.join(' and ')} both declare the workload ${JSON.stringify(finding.name)}`,
    'when they are applied, the last one silently overwrites the first',
  );
  return { ...finding, ...messageFields(message), fix: 'give one of them another name or namespace' };
}
