import { describePath, mayRestoreMode, privatePaths } from '../../model/paths/private-paths';
import { map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, SECURITY_CONTEXT, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

export const fsGroupKeepsPrivate: Rule = {
  id: 'fs-group-keeps-private',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'fsGroup does not open a file on a PVC that the server wants to be private',
  source:
    'groundhog2k/helm-charts#718 and CloudPirates-io/helm-charts#1397 (RabbitMQ), CrunchyData/postgres-operator#3023 (Postgres), longhorn/longhorn#1991 (Stolon), ' +
    'traefik/traefik#6972 (Traefik); docker-library/postgres docker-entrypoint.sh restores the mode of PGDATA',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${CONTAINER}.volumeMounts`],
  set: (set, report) => {
    const { fsGroup, fsGroupChangePolicy } = map(set.pod.securityContext);
    if (!Number.isInteger(fsGroup) || fsGroupChangePolicy === 'OnRootMismatch') return;
    const [opened] = privatePaths(set);
    if (opened === undefined) return;
    const once = set.containers.find((each) => mayRestoreMode(set, each));
    report({
      object: set.object,
      path: set.podPath('securityContext', 'fsGroup'),
      message: explained(
        `fsGroup lets the group read and write ${describePath(opened)} each time that volume ${shown(opened.volume)} is mounted`,
        once === undefined
          ? `the first pod starts, but ${opened.server} refuses these permissions in the next one`
          : `a restart of the kubelet does this again but does not rerun container ${shown(once.container.name)}, so ${opened.server} refuses these permissions when its own container restarts`,
      ),
      fix: 'write fsGroupChangePolicy: OnRootMismatch beside it; if a pod already fails, also run chmod go-rwx on that path once',
    });
  },
};
