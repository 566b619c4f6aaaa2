import { App, Chart } from 'cdk8s';
import { postgres } from './cases';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { ScriptedKubelet } from '../../harness/control-plane/scripted-kubelet';
import { waitFor } from '../../harness/process/wait';
import { Shell } from '../../linter/procedures/shell';
import { pageBlock } from '../../scenarios/servers/faults/page-commands';
import { namespace } from '../../workload/gitops/set-up';

/** The timeout in seconds. */
const LIMIT = 120;

/** The alerts end when `lastSuccessfulTime` of the CronJob moves, so a Job that is started by hand must move it too. Its pod succeeds at once here. */
export async function startBackupByHand(): Promise<void> {
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  postgres(chart);
  const cronJob = chart.toJson().find(({ kind, metadata }) => kind === 'CronJob' && metadata.name === 'db-backup');
  const plane = await ControlPlane.start({ version: '1.34' });
  try {
    const kubelet = await ScriptedKubelet.start(plane);
    // A scheduled backup must not succeed in its place.
    await plane.apply([namespace('prod'), { ...cronJob, spec: { ...cronJob.spec, suspend: true } }]);
    await new Shell(plane, plane.folder.file('shell')).succeed(pageBlock('../guides/alerts.md', 'backup-now'));
    const path = await plane.client.pathOf(cronJob);
    await waitFor('a success', LIMIT, async () => (await plane.client.get(path)).status.lastSuccessfulTime, 500);
    await kubelet.stop();
  } finally {
    await plane.stop();
  }
}
