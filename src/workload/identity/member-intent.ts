import type { IdentityUse } from './identity-use';
import type { Members } from './members';
import { BOOTSTRAP_ANNOTATION, COPIES_ANNOTATION, MEMBERS_ANNOTATION, QUORUM } from '../../model/identity/labels';
import { RANGE_UNSTATED } from '../../rules/rule';
import { manualPage } from '../../text/manual';
import type { Declaration } from '../stages/declaration';
import type { DeclarationProblem } from '../stages/problem';

/** With this many replicas, the user does not have to set `bootstrapSize`. */
const USUAL_SIZE = 3;

/** Records in annotations how the members depend on each other, because the rules read only manifests. */
export function declareMembers(members: Members, replicas: number, declaration: Declaration, use: IdentityUse): void {
  const { metadata } = declaration.subject;
  if (members.decidesByMajority) {
    metadata.addAnnotation(MEMBERS_ANNOTATION, QUORUM);
    use.derived('the quorum');
  }
  if (members.copies !== undefined) metadata.addAnnotation(COPIES_ANNOTATION, String(members.copies));
  if (!members.bootstrapTogether) return;
  metadata.addAnnotation(BOOTSTRAP_ANNOTATION, `together, ${members.bootstrapSize ?? replicas}`);
  if (members.decidesByMajority) {
    declaration.acknowledge('parallel-update-drops-quorum', 'the members bootstrap together, which needs Parallel');
  }
}

/** Reports a list of the initial members that would follow `replicas`, if the members get it. */
export function bootstrapProblems(
  members: Members,
  replicas: number,
  use: IdentityUse,
  inputsOfPods: () => string,
): DeclarationProblem[] {
  const needsSize = use.bootstrapTexts.size > 0 && replicas !== USUAL_SIZE && replicas > 1;
  if (!needsSize || members.bootstrapSize !== undefined) return [];
  const inputs = inputsOfPods();
  if (use.otherPeerLists.size === 0 && ![...use.bootstrapTexts].some((text) => inputs.includes(text))) return [];
  return [
    {
      ruleId: RANGE_UNSTATED,
      acknowledgeable: true,
      field: 'members.bootstrapSize',
      message:
        `the list of initial members has ${replicas} entries, but bootstrapSize is not set: ` +
        'the list would change when you scale up, which restarts every member, and members with different lists can form two clusters',
      fix:
        `if the server reads the list only to found its cluster, as etcd does, write bootstrapSize: ${replicas} for a new StatefulSet, ` +
        'or the number of members that it was first started with; if the list is its membership, as for the masters of SeaweedFS, ' +
        'a new member must find itself in it, so pass { members: PeerSelection.all() } to the call that returns the list; ' +
        `see ${manualPage('guides/scaling.md')}`,
    },
  ];
}
