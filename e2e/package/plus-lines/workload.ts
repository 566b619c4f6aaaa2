// Passes objects of cdk8s-plus to a StatefulWorkload, which needs the alias. run.ts replaces the cdk8s-plus version in
// the import.
import { App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from 'cdk8s-stateful';

const app = new App();
const chart = new Chart(app, 'queue', { namespace: 'prod' });
const queue = new StatefulWorkload(chart, 'queue', { replicas: 3, runAs: 999 });
const container: kplus.Container = queue.addContainer({
  image: 'example.com/queue:1.0',
  ports: [{ name: 'queue', number: 7000 }],
  readiness: kplus.Probe.fromTcpSocket({ port: 7000 }),
  resources: { memory: { request: Size.gibibytes(1) } },
});
container.mount('/tmp', kplus.Volume.fromEmptyDir(chart, 'tmp', 'tmp'));
queue.claim('data', { storage: Size.gibibytes(10) }).mount(container, '/data');
queue.addNetworkPolicy({ clients: [kplus.Pods.select(chart, 'web', { labels: { app: 'web' } })] });

app.synth();
