import { claimNames, mountsOf, normalPath } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const mountPathNested: Rule = {
  id: 'mount-path-nested',
  severity: 'warning',
  title: 'no PVC is mounted inside another PVC',
  source: 'accepted by 1.28.15 and 1.36.3; the effect follows from the order of mounts',
  set: (set, report) => {
    const claims = claimNames(set);
    for (const holder of set.containers) {
      const mounts = mountsOf(holder).filter(({ name, at }) => claims.has(name) && at?.startsWith('/'));
      const byPath = new Map(mounts.map((mount) => [normalPath(mount.at ?? ''), mount]));
      for (const { name, at, path } of mounts) {
        const outer = parentDirectories(normalPath(at ?? ''))
          .map((directory) => byPath.get(directory))
          .find((mount) => mount && mount.name !== name);
        if (!outer) continue;
        report({
          object: set.object,
          path: [...path, 'mountPath'],
          message: explained(
            `volume ${shown(name)} is mounted at ${shown(at)}, inside volume ${shown(outer.name)} at ${shown(outer.at)}`,
            'the outer volume is never empty, and its backups do not include the inner volume',
          ),
          fix: 'mount the two volumes side by side, and configure the server to use both directories in the same change, so that it still finds existing data',
        });
      }
    }
  },
};

/** The directories above a path, the nearest first, without the root. */
function parentDirectories(path: string): string[] {
  const parts = path.split('/').slice(1, -1);
  return parts.map((_, i) => `/${parts.slice(0, parts.length - i).join('/')}`);
}
