// Declarations with pods with PodDefaults.baseline(), and preventDeletion.
import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Declaration, declaration } from './servers';
import type { StatefulWorkloadProps } from '../../../../src';
import type { Library } from '../released-sources';

const storage = Size.gibibytes(1);

function addWebServer(lib: Library, chart: Chart, props: StatefulWorkloadProps, readOnly = false): void {
  const workload = new lib.StatefulWorkload(chart, 'web', {
    untracked: false,
    replicas: 2,
    podDefaults: lib.PodDefaults.baseline(),
    ...props,
  });
  const server = workload.addContainer({ image: 'nginx:1.29', ports: [{ name: 'web', number: 80 }] });
  workload.claim('www', { storage }).mount(server, '/usr/share/nginx/html', { readOnly });
  workload.addJob('warm-up', { command: ['curl', 'http://web'] });
}

export function protectedDeclarations(lib: Library): Declaration[] {
  return [
    declaration('baseline() with runAs', (chart) => addWebServer(lib, chart, { runAs: 101 })),
    declaration('baseline() with a read-only mount', (chart) => addWebServer(lib, chart, {}, true)),
    declaration('baseline() with preventDeletion and its Namespace', (chart) => {
      new kplus.Namespace(chart, 'Namespace', { metadata: { name: chart.namespace } });
      addWebServer(lib, chart, { replicas: 3, preventDeletion: true });
    }),
    declaration('Postgres with backups and preventDeletion', (chart) => {
      new lib.Postgres(chart, 'db', {
        version: '17.10',
        storage,
        credentials: lib.Credentials.fromSecretName('password'),
        backup: { schedule: Cron.daily(), storage },
        workload: { preventDeletion: true },
      });
    }),
  ];
}
