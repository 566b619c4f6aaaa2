// A program as users of 0.12.0 could write it: pods with PodDefaults.baseline(), and deletionProtection.
// Do not change what it declares, and use nothing that a later release added, since `compat` also runs it with the released sources.
import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Declaration, Library, declaration } from './server-declarations';
import type { StatefulWorkloadProps } from '../../../src';

const storage = Size.gibibytes(1);

function addWebServer(lib: Library, chart: Chart, props: StatefulWorkloadProps, readOnly = false): void {
  const workload = new lib.StatefulWorkload(chart, 'web', {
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
    declaration('baseline() with deletionProtection and its Namespace', (chart) => {
      new kplus.Namespace(chart, 'Namespace', { metadata: { name: chart.namespace } });
      addWebServer(lib, chart, { replicas: 3, deletionProtection: true });
    }),
    declaration('Postgres with backups and deletionProtection', (chart) => {
      new lib.Postgres(chart, 'db', {
        version: '17.10',
        corrections: lib.Corrections.V2,
        storage,
        credentials: lib.Credentials.fromSecretName('password'),
        backup: { schedule: Cron.daily(), storage },
        workload: { deletionProtection: true },
      });
    }),
  ];
}
