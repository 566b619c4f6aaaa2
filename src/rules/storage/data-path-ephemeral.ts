import { APPLICATIONS } from '../../facts/catalogs/applications';
import { parseImage } from '../../facts/image';
import { variablesOf } from '../../model/objects/containers/container-inputs';
import { isSinglePod } from '../../model/objects/purpose/purpose';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type VolatileData, volatileData } from '../../model/paths/volatile-data';
import { BEFORE_DELETING } from '../../model/values/argo-cd-tracking';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule, Severity } from '../rule';
import { DataMount } from './data-mount';

/** Variables that point an application to a database outside the pod. */
const EXTERNAL_DATABASE = /(^|_)(DB|DATABASE)_(URL|HOST|ADDR|URL_HOST)$/;

const OUTCOME = {
  emptyDir: 'the data is deleted together with the pod, which happens in every rolling update',
  ephemeral: 'its PVC is deleted together with the pod, which happens in every rolling update',
  hostPath: 'the data stays on the node when the pod moves, and pods on the same node write to the same directory',
};

export const dataPathEphemeral: Rule = {
  id: 'data-path-ephemeral',
  severity: 'error',
  proof: 'data-loss',
  title: 'a well-known data directory is on a PVC, not on an emptyDir, ephemeral or hostPath volume',
  source:
    'kubernetes.io/docs/concepts/storage/ephemeral-volumes: the pod owns the claim; emptyDir is deleted with the pod',
  set: (set, report, { platform }) => {
    for (const data of volatileData(set)) {
      const { mount, directory, source, certain } = data;
      const besides = new DataMount(set, mount.holder, platform).besidesClaimAt(mount);
      report({
        object: set.object,
        path: [...mount.path, 'mountPath'],
        severity: severityFor(set, data),
        message: causing(
          `${directory}, where ${certain ? 'the server keeps its data' : 'a server usually keeps its data'}, is on ${source} volume ${shown(mount.name)}`,
          OUTCOME[source],
        ),
        fix:
          `declare ${mount.name} in volumeClaimTemplates instead of volumes${besides}. volumeClaimTemplates is immutable, so ` +
          'if the StatefulSet is already running, copy the data out first, then delete the StatefulSet and create it again' +
          (set.claims.length > 0 ? `; ${BEFORE_DELETING}` : ''),
      });
    }
  },
};

function severityFor(set: SetView, { mount, source, certain }: VolatileData): Severity {
  if (!certain) return usesExternalDatabase(set, mount.holder) ? 'info' : 'warning';
  // Volume claim templates suggest a deliberate layout, and a single pod may never leave its node.
  return set.claims.length > 0 || (source === 'hostPath' && isSinglePod(set)) ? 'warning' : 'error';
}

/** Whether an application that is known to have no data directory, such as Keycloak, is given a database. */
function usesExternalDatabase(set: SetView, holder: ContainerView): boolean {
  const name = parseImage(set.all.knownImageIn(holder.container)).repository.split('/').at(-1);
  const hasNoDirectory = APPLICATIONS.some(
    ({ images, data }) => !data && images.some((image) => image.endsWith(`/${name}`)),
  );
  return hasNoDirectory && variablesOf(set, holder).some((variable) => EXTERNAL_DATABASE.test(variable.name));
}
