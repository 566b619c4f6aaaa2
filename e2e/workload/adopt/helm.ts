import assert from 'assert/strict';
import { revisionsIn } from './adopted';
import { HelmRelease, HelmVersion, edited, removeRetention } from './helm-release';
import type { ControlPlane } from '../../harness/control-plane/control-plane';
import { waitFor } from '../../harness/process/wait';

/** Runs the commands of the guide on a release of real Helm, and then the uninstall that the guide warns of. */
export async function leaveHelm(plane: ControlPlane): Promise<void> {
  const release = new HelmRelease(plane, 'prod', 3);
  const uids = () =>
    Promise.all(
      ['pods/db-0', 'persistentvolumeclaims/data-db-0', 'secrets/db', 'services/db'].map(
        async (name) => (await plane.client.get(`/api/v1/namespaces/prod/${name}`)).metadata.uid,
      ),
    );

  await release.install();
  const before = [
    await waitFor('the first pod', 120, () => uids().catch(() => undefined), 500),
    await revisionsIn(plane, 'prod'),
  ];

  await release.adopt();
  await release.follow('leave');
  await release.follow('endOwnership');
  // A second run finds nothing to do, and must not fail.
  await release.follow('endOwnership');
  await assert.rejects(release.run('helm uninstall db -n prod'), /not found/);
  assert.deepEqual([await uids(), await revisionsIn(plane, 'prod')], before);

  await release.follow('goBack');
  await release.run('helm uninstall db -n prod');
  assert.deepEqual((await plane.client.get('/apis/apps/v1/namespaces/prod/statefulsets')).items, []);
  console.log(
    'Helm forgets the release while pod, claim, Secret and revision stay; with its records back, helm uninstall deletes the set',
  );
}

/** Removes a field before and after the guide's step that ends Helm's ownership, and then makes edits that it would block. */
export async function editAfterHelm(plane: ControlPlane, version: HelmVersion, kind: string): Promise<void> {
  const release = new HelmRelease(plane, `helm-${version}-${kind}`, version);
  await release.install();
  const manifests = await release.adopt();
  const apply = async (edit: (spec: any) => void = () => {}): Promise<any> => {
    release.synth(edited(manifests, edit));
    await release.run(`kubectl apply ${kind === 'server-side' ? '--server-side --force-conflicts' : ''} -f dist/`);
    return release.storedSpec();
  };
  const whenScaledAfter = async (edit: (spec: any) => void): Promise<string> =>
    (await apply(edit)).persistentVolumeClaimRetentionPolicy.whenScaled;

  await apply();
  assert.equal(await whenScaledAfter(removeRetention), kind === 'server-side' ? 'Delete' : 'Retain');
  await apply();
  await release.follow('endOwnership');
  assert.equal(await whenScaledAfter(removeRetention), 'Retain');

  const others = { readinessProbe: { exec: { command: ['true'] } }, ports: [{ name: 'sql', containerPort: 5433 }] };
  const { template } = await apply((spec) => Object.assign(spec.template.spec.containers[0], others));
  assert.deepEqual(template.spec.containers[0].ports, [{ name: 'sql', containerPort: 5433, protocol: 'TCP' }]);
  assert.equal(
    await whenScaledAfter((spec) => (spec.persistentVolumeClaimRetentionPolicy.whenScaled = 'Retain')),
    'Retain',
  );
  await apply((spec) => (spec.updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 3 } }));
  assert.deepEqual((await apply((spec) => (spec.updateStrategy = { type: 'OnDelete' }))).updateStrategy, {
    type: 'OnDelete',
  });
}
