import { NAMESPACE } from './example';
import { manualPage } from '../../text/manual';

const AMTOOL = 'amtool --alertmanager.url=http://localhost:9093';

/** cmd.exe knows only double quotes. A quote after the dollar sign keeps a POSIX shell from expanding the variable there. */
const WORD = '$"WORD"';

/** The app's script `rehearse`, which stores each word in a silence of Alertmanager. */
export const REHEARSE_SCRIPT =
  `cdk8s-stateful rehearse dist/ --write "${AMTOOL} silence add alertname=${WORD} --author=test --comment=test"` +
  ` --read "${AMTOOL} silence query"`;

/** The chart of `init workload`, which is also the first program of the README. */
export function workloadModule(packageName: string, plusName: string): string {
  return `import { App, Chart, Size } from 'cdk8s';
import * as kplus from '${plusName}';
import { StatefulWorkload } from '${packageName}';
import { Construct } from 'constructs';

// To run your own server, see ${manualPage('guides/identities.md')}
export class MyChart extends Chart {
  constructor(scope: Construct, id: string) {
    super(scope, id, { namespace: '${NAMESPACE}' });

    const alerts = new StatefulWorkload(this, 'alerts', {
      replicas: 3,
      runAs: 65534,
    });
    const container = alerts.addContainer({
      image: 'quay.io/prometheus/alertmanager:v0.33.1',
      args: [
        '--config.file=/etc/alertmanager/alertmanager.yml',
        '--storage.path=/alertmanager',
        \`--cluster.peer=\${alerts.fqdn(0)}:9094\`,
        \`--cluster.peer=\${alerts.fqdn(1)}:9094\`,
        \`--cluster.peer=\${alerts.fqdn(2)}:9094\`,
      ],
      ports: [{ name: 'web', number: 9093 }, { name: 'peer', number: 9094 }],
      resources: { memory: { request: Size.mebibytes(128) } },
      readiness: kplus.Probe.fromHttpGet('/-/ready', { port: 9093 }),
    });
    alerts.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/alertmanager');
  }
}
`;
}
