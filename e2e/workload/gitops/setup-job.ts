import { type Chart, Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { objectsOf } from './apps';
import { Controller, LIMIT } from './controller';
import { VARIABLES } from './healthy-app';
import { failed, Named, Result, result } from './result';
import { StatefulWorkload } from '../../../src';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { ScriptedKubelet } from '../../harness/control-plane/scripted-kubelet';
import { waitFor } from '../../harness/process/wait';

export const SETUP_JOB: Named = {
  name: 'app-setup-job',
  subject: 'the Job of `addJob()`',
  what: 'a changed ConfigMap, an overlay, a failure and its retry',
};

function declare(chart: Chart, script: string, deadline?: Duration): void {
  const workload = new StatefulWorkload(chart, 'db', { replicas: 2, runAs: 1000, isolate: true });
  workload.addContainer({ image: 'example.com/db:1.0', ports: [{ name: 'sql', number: 5000 }] });
  const config = new kplus.ConfigMap(chart, 'Script', { data: { 'setup.sh': script } });
  const volumeMounts = [{ path: '/setup', volume: kplus.Volume.fromConfigMap(chart, 'Volume', config) }];
  workload.addJob('setup', { command: ['sh', '/setup/setup.sh'], volumeMounts, deadline });
}

const jobIn = (objects: readonly KubernetesObject[]) => objects.find(({ kind }) => kind === 'Job')!;
const imageOf = (job: KubernetesObject) => job.spec.template.spec.containers[0].image;

/** Each change must leave exactly one Job, and a deleted Job must come back. */
export async function runsSetupJob(
  { client }: ControlPlane,
  kubelet: ScriptedKubelet,
  controller: Controller,
): Promise<Result> {
  const { name } = SETUP_JOB;
  const jobs = `/apis/batch/v1/namespaces/${name}/jobs`;
  const render = (script: string, deadline?: Duration) => objectsOf(name, (chart) => declare(chart, script, deadline));
  const onlyJob = (objects: readonly KubernetesObject[], outcome: string): Promise<KubernetesObject> => {
    const wanted = jobIn(objects);
    const probe = async () => {
      const { items } = await client.get(jobs);
      const [job] = items;
      const isWanted = items.length === 1 && job.metadata.name === wanted.metadata.name;
      const hasOutcome = job?.status.conditions?.some(({ type }: { type: string }) => type === outcome);
      return isWanted && hasOutcome && imageOf(job) === imageOf(wanted) && job;
    };
    return waitFor(`only the Job ${wanted.metadata.name}, with the condition ${outcome}`, LIMIT, probe, 1000);
  };
  try {
    const [first, second] = [render('one'), render('two')];
    const app = await controller.create(name, first, { variables: VARIABLES });
    await app.whenHealthy();
    const installed = await onlyJob(first, 'Complete');
    const wrong = await app.drift();
    const compared = await onlyJob(first, 'Complete');
    if (compared.metadata.uid !== installed.metadata.uid) wrong.push('the Job was created again');

    const overlaid = structuredClone(second);
    jobIn(overlaid).spec.template.spec.containers[0].image = 'mirror.example.com/db:1.0';
    for (const objects of [second, overlaid]) {
      await app.commit(objects);
      await app.whenHealthy();
      await onlyJob(objects, 'Complete');
    }

    const third = render('three', Duration.seconds(20));
    kubelet.startOnlyIf(name, async () => false);
    await app.commit(third);
    const { metadata } = await onlyJob(third, 'Failed');
    kubelet.startOnlyIf(name, async () => true);
    await client.delete(`${jobs}/${metadata.name}`, { propagationPolicy: 'Background' });
    await app.refresh();
    await onlyJob(third, 'Complete');
    await app.whenHealthy();
    return result(SETUP_JOB, 'one Job each time, and a deleted one runs again', wrong);
  } catch (error) {
    return failed(SETUP_JOB, error as Error);
  }
}
