import { DataMount } from './data-mount';
import { SOFTWARE } from '../../facts';
import { literalsOf, peerNames, peerServiceNames } from '../../model/objects/hosts/peer-names';
import type { SetView } from '../../model/objects/set-view';
import { hasStorage } from '../../model/objects/storage/volumes';
import { type MissingClaim, missingClaim } from '../../model/paths/data-loss';
import { runningContainers } from '../../model/paths/server-role';
import { volatileData } from '../../model/paths/volatile-data';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Problem, Rule } from '../rule';
import { BY_COPYING } from '../safe-fixes';

/** Matches a replication directive, such as `replicaof`, in a configuration file, a script or an option. */
const COPIES = new RegExp(
  `(?<![\\w-])(?:--)?(?:${SOFTWARE.flatMap(({ copies }) => copies?.source ?? []).join('|')})(?![\\w-])`,
);

/** The DNS name of the member that the others replicate from; undefined if there is none. */
function masterOf(set: SetView): string | undefined {
  if (!literalsOf(set).some(({ literal }) => COPIES.test(literal))) return undefined;
  return [...peerNames(set), ...peerServiceNames(set)][0]?.name;
}

export const statefulWithoutStorage: Rule = {
  id: 'stateful-without-storage',
  // Only info: pods that need stable names but no storage are a common and valid use of a StatefulSet.
  severity: 'info',
  proof: 'data-loss',
  title: 'a StatefulSet has storage that outlives its pods',
  source:
    'follows from volumeClaimTemplates: nothing else keeps data for each member; redis.io/docs/latest/operate/oss_and_stack/management/replication, ' +
    'Safety of replication when master has persistence turned off',
  set: (set, report, { platform }) => {
    if (set.claims.length > 0) return;
    const at = { object: set.object, path: ['spec', 'volumeClaimTemplates'] };
    const master = hasStorage(set) ? undefined : masterOf(set);
    if (master) {
      return report({
        ...at,
        severity: 'error',
        message: causing(
          `there are no volumeClaimTemplates, and the replicas copy all their data from ${master}`,
          'a master that is replaced starts empty, and every replica then drops its own data to match it',
        ),
        fix: `add a volume claim template for the data directory; ${BY_COPYING}; acknowledge this only if you can afford to lose all data at once`,
      });
    }
    if (volatileData(set).length > 0) return;
    for (const holder of runningContainers(set)) {
      const loss = missingClaim(set, holder);
      if (loss?.kind === 'no claim') {
        return report({ ...at, ...describeLoss(loss, new DataMount(set, holder, platform)) });
      }
    }
    if (hasStorage(set)) return;
    report({
      ...at,
      message: causing(
        'there are no volumeClaimTemplates',
        'the pods keep their names after a restart but lose what they wrote',
      ),
      fix: `acknowledge that the pods store no data, or add a volume claim template for the data directory; ${BY_COPYING}`,
    });
  },
};

function describeLoss(
  { software, data }: MissingClaim,
  mounts: DataMount,
): Pick<Problem, 'severity' | 'message' | 'fix'> {
  const where = data ? `in ${data.path}, which is ${placeOf(data)}` : 'on no persistent volume';
  return {
    severity: 'warning',
    message: causing(
      `there are no volumeClaimTemplates, and ${software.title} stores its data ${where}`,
      'the data is lost when the pod is replaced, which happens in every rolling update',
    ),
    fix:
      `add a volume claim template and mount it at ${data ? mounts.describe(data.place) : 'the data directory'}; or acknowledge that the data is disposable. ` +
      'volumeClaimTemplates is immutable, so if the StatefulSet is already running, copy the data out first, then delete the StatefulSet and create it again',
  };
}

function placeOf({ landing: { kind, mount } }: NonNullable<MissingClaim['data']>): string {
  if (mount === undefined) return 'on no volume of the pod';
  if (kind === 'image volume') return `on a VOLUME of the image that hides volume ${shown(mount.name)}`;
  return `on ${kind} volume ${shown(mount.name)}`;
}
