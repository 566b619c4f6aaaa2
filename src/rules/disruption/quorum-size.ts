import { tolerated } from '../../model/identity/quorum';
import { voterCount, votingServer } from '../../model/objects/servers/server-conditions';
import { manualPage } from '../../text/manual';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** More voters than this make every write slower and no cluster safer. */
const MOST = 7;
const ONE_BY_ONE = `if the cluster is already running, see ${manualPage('reference/hazards.md#change-the-members')}`;

export const quorumSize: Rule = {
  id: 'quorum-size',
  severity: 'warning',
  title: `a cluster that decides by majority has an odd number of members, and at most ${MOST}`,
  source:
    'etcd documentation, FAQ: "an etcd cluster probably should have no more than seven nodes", "why an odd number"',
  set: (set, report) => {
    const { object, quorum, replicas } = set;
    if (replicas < 3 || !(quorum || votingServer(set)?.voters?.few)) return;
    const path = ['spec', 'replicas'];
    const voters = voterCount(set);
    if (voters > MOST) {
      report({
        object,
        path,
        message: causing(
          `${voters} members decide by majority`,
          `every write waits for ${voters - tolerated(voters)} of them`,
        ),
        fix: `run 3, 5 or ${MOST} voting members, and put any further members in a separate StatefulSet as non-voting members; ${ONE_BY_ONE}`,
      });
    } else if (voters % 2 === 0) {
      report({
        object,
        path,
        severity: 'info',
        message: causing(
          `${voters} members tolerate the loss of ${tolerated(voters)}, and so do ${voters - 1}`,
          'the extra member can fail too, but adds no fault tolerance',
        ),
        fix: `run ${voters - 1} or ${voters + 1} members; ${ONE_BY_ONE}`,
      });
    }
  },
};
