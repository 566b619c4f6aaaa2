import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { createPlainApp, current, install, passOwnTest } from '../../e2e/package/user-start/apps';
import { pack } from '../../e2e/package/user-start/packages';
import { MINUTE, ROOT, succeed } from '../../e2e/package/user-start/processes';

/** Both apps use the same cdk8s-plus, although `cdk8s init` installs a later one. */
const PLUS = 'cdk8s-plus-28';
const PLAIN_MAIN = `import { App, Chart } from 'cdk8s';
import * as kplus from '${PLUS}';
import { Construct } from 'constructs';

export class MyChart extends Chart {
  constructor(scope: Construct, id: string) {
    super(scope, id, { namespace: 'prod' });
    new kplus.StatefulSet(this, 'alerts', {
      replicas: 3,
      containers: [{ image: 'quay.io/prometheus/alertmanager:v0.33.1', portNumber: 9093 }],
    });
  }
}

const app = new App();
new MyChart(app, 'plain');
app.synth();
`;

export async function installOurApp(app: string): Promise<void> {
  mkdirSync(app);
  await pack(app);
  await succeed(app, ['node', join(ROOT, 'bin/cdk8s-stateful'), 'init', 'workload'], MINUTE);
  await install(app);
}

export async function installPlainApp(app: string): Promise<void> {
  createPlainApp(app, current(PLUS));
  writeFileSync(join(app, 'main.ts'), PLAIN_MAIN);
  await install(app);
  await passOwnTest(app);
}
