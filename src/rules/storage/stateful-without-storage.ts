import { literalsOf, peerNames, peerServiceNames } from '../../model/objects/peer-names';
import type { SetView } from '../../model/objects/set-view';
import { volatileData } from '../../model/objects/volatile-data';
import { map } from '../../model/values/json';
import { SOFTWARE } from '../../software';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** The keys of a volume that do not indicate persistent storage. */
const PASSING: ReadonlySet<string> = new Set([
  'name',
  'emptyDir',
  'configMap',
  'secret',
  'projected',
  'downwardAPI',
  'ephemeral',
  'image',
  'csi',
  'gitRepo',
]);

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
  title: 'a StatefulSet has storage that outlives its pods',
  source:
    'follows from volumeClaimTemplates: nothing else keeps data for each member; redis.io/docs/latest/operate/oss_and_stack/management/replication, ' +
    'Safety of replication when master has persistence turned off',
  set: (set, report) => {
    if (set.claims.length > 0) return;
    const master = masterOf(set);
    if (!master && volatileData(set).length > 0) return;
    if (set.volumes.some((volume) => Object.keys(map(volume)).some((key) => !PASSING.has(key)))) return;
    const at = { object: set.object, path: ['spec', 'volumeClaimTemplates'] };
    if (master) {
      return report({
        ...at,
        severity: 'error',
        message: causing(
          `there are no volumeClaimTemplates, and the replicas copy all their data from ${master}`,
          'a master that is replaced starts empty, and every replica then drops its own data to match it',
        ),
        fix: 'add a volume claim template for the data directory; acknowledge this only if you can afford to lose all data at once',
      });
    }
    report({
      ...at,
      message: causing(
        'there are no volumeClaimTemplates',
        'the pods keep their names after a restart but lose what they wrote',
      ),
      fix: 'add a volume claim template for the data directory, or acknowledge that the pods store no data',
    });
  },
};
