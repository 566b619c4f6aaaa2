import { CLASS_ANNOTATION } from '../../model/identity/labels';
import { EPHEMERAL_STORAGE, podStorageLimitOf, storageLimitOf } from '../../model/objects/storage/ephemeral-storage';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import type { Rule } from '../rule';

export const serverStorageCapped: Rule = {
  id: 'server-storage-capped',
  severity: 'warning',
  title: "a helper's limit for ephemeral storage is not the only one in the pod of a server class",
  source: 'kubernetes pkg/kubelet/eviction/eviction_manager.go (podEphemeralStorageLimitEviction)',
  dependsOn: [`${CONTAINER}.resources`],
  set: (set, report) => {
    if (set.annotations[CLASS_ANNOTATION] === undefined) return;
    const [server, ...helpers] = set.containers;
    const limited = helpers.filter(({ container }) => storageLimitOf(container) > 0);
    if (limited.length === 0 || storageLimitOf(server.container) > 0) return;
    const names = limited.map(({ container }) => shown(container.name)).join(' and ');
    const mebibytes = Math.ceil(podStorageLimitOf(set.pod) / 1024);
    report({
      object: set.object,
      path: [...server.path, 'resources'],
      message: explained(
        `the server's container has no ${EPHEMERAL_STORAGE} limit, so that of ${names} applies to the whole pod`,
        `the kubelet evicts the server when its logs and emptyDir volumes exceed ${mebibytes}Mi`,
      ),
      fix: `give the server's container an ${EPHEMERAL_STORAGE} limit with room for its logs and emptyDir volumes`,
    });
  },
};
