import { basename } from 'node:path';
import { App } from 'cdk8s';
import { ENVIRONMENTS, Environment } from './platform/environments';
import { PaymentsChart } from './teams/payments';
import { SearchChart } from './teams/search';

/** What runs in one environment: a file for each team. */
export function deploy(app: App, environment: Environment): void {
  new PaymentsChart(app, environment);
  new SearchChart(app, environment);
}

if (require.main === module) {
  const app = new App();
  const environment = ENVIRONMENTS[basename(app.outdir) as keyof typeof ENVIRONMENTS];
  if (!environment) throw new Error(`${app.outdir} is not named after an environment; run npm run synth`);
  deploy(app, environment);
  app.synth();
}
