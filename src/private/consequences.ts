import { Finding } from '../rules/finding';
import { declarers, isTwin, withoutConsequences } from '../rules/runner/consequences';

/** A finding of a manifest as the author of its declaration should hear it. */
function worded(finding: Finding): Finding {
  // Nobody may know where the server of a finished manifest listens; who declares it does.
  if (finding.ruleId === 'probe-port-exists' && finding.severity === 'info') return { ...finding, severity: 'warning' };
  if (finding.ruleId === 'run-as-user-known' && finding.severity === 'warning') return ofUser(finding);
  const both = isTwin(finding) ? declarers(finding) : undefined;
  return both === undefined ? finding : {
    ...finding,
    message: `${both} both declare the workload ${JSON.stringify(finding.name)}: an apply silently overwrites the first with the last`,
    fix: 'give one of them another name or namespace',
  };
}

/** The user of an image, where a manifest has a number in three places and a declaration one. */
function ofUser(finding: Finding): Finding {
  const [, image] = /image "([^"]+)"/.exec(finding.message) ?? [];
  const [, user, more] = /^write runAsUser: (\d+)(.*)$/.exec(finding.fix) ?? [];
  return image === undefined || user === undefined ? finding : {
    ...finding,
    message: `${image} runs as user ${user}, and the declaration names none: the kubelet does not start a container that may be root`,
    fix: `write ${finding.path.includes('ontainers[') ? `securityContext: { user: ${user} } in addContainer()` : `runAs: ${user}`}${more}`,
  };
}

/** A claim that is mounted in a container of another workload has no mount of its own, and that is told there. */
const STRAY = /mounts the claim ("[^"]*") of another workload, (.+?): each pod/;
const UNMOUNTED = /claim template ("[^"]*")/;

/** All findings by their declaration, each cause told once. */
export function causesOnly<T>(findings: Map<T, readonly Finding[]>): void {
  const stray = new Set([...findings.values()].flatMap((list) => list.flatMap(({ message }) => STRAY.exec(message)?.slice(1).join(' ') ?? [])));
  const isStray = ({ ruleId, message, constructPath }: Finding) =>
    stray.size > 0 && ruleId === 'vct-unmounted' && stray.has(`${UNMOUNTED.exec(message)?.[1]} ${constructPath}`);
  for (const [member, list] of findings) {
    if (list.length > 0) findings.set(member, withoutConsequences(list.filter((finding) => !isStray(finding))).map(worded));
  }
}
