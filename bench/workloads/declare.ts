import { Chart, Size } from 'cdk8s';
import { addApplication, profileOf, serverContainer } from './profile';
import { StatefulWorkload } from 'cdk8s-stateful';

/** Declares one StatefulSet with this library, and the Deployment that uses it. */
export function declare(chart: Chart, name: string, index: number): void {
  const profile = profileOf(index);
  const workload = new StatefulWorkload(chart, name, {
    replicas: profile.replicas,
    runAs: 1000,
    containers: [serverContainer(name, profile)],
  });
  workload.claim('data', { storage: Size.gibibytes(profile.gibibytes) }).mount(workload.containers[0], '/var/lib/db');
  workload.addClientService();
  addApplication(chart, name, profile);
}
