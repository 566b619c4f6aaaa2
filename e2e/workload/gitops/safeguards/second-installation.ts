import { Chart } from 'cdk8s';
import { synthesize } from './pipeline';
import { PROTECTED } from './safeguards';
import { POLICY_DELAY_MS, whenDeletionIsRefused } from './trial';
import type { KubernetesVersion } from '../../../harness/build/programs';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { pause, waitFor } from '../../../harness/process/wait';
import type { Library } from '../../../package/release/released-sources';

export const SECOND_INSTALLATION = 'second-installation';

/**
 * Deletes the only protected server of a cluster, and installs another. This needs its own control plane, because any
 * other binding would hide the fault.
 *
 * @see https://github.com/kubernetes/kubernetes/issues/130887
 */
export async function protectsSecondInstallation(version: KubernetesVersion, library: Library): Promise<void> {
  const plane = await ControlPlane.start({ version });
  const { client } = plane;
  try {
    const first = await installProtected(plane, library, 'first');
    for (const object of first.filter(({ kind }) => kind.startsWith('ValidatingAdmissionPolicy'))) {
      await client.delete(await client.pathOf(object));
    }
    const [set] = PROTECTED.paths('first');
    await waitFor('the first server to be deleted', 60, () => client.delete(set), 500);
    await pause(POLICY_DELAY_MS);
    await installProtected(plane, library, 'second');
  } finally {
    await plane.stop();
  }
}

async function installProtected(plane: ControlPlane, library: Library, namespace: string): Promise<KubernetesObject[]> {
  const objects = synthesize(
    (app) => PROTECTED.declared(new Chart(app, 'shop', { namespace }), library),
    plane.folder.file('plain', namespace),
  );
  await plane.apply(objects);
  await whenDeletionIsRefused(plane, PROTECTED.paths(namespace));
  return objects;
}
