// Declarations with pods with PodDefaults.baseline(), and preventDeletion.
import { ApiObject, Chart, Cron, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Declaration, declaration } from './servers';
import type { StatefulWorkloadProps } from '../../../../src';
import type { Library } from '../released-sources';

const storage = Size.gibibytes(1);

function addWebServer(lib: Library, chart: Chart, props: StatefulWorkloadProps, readOnly = false): kplus.Container {
  const workload = new lib.StatefulWorkload(chart, 'web', {
    untracked: false,
    replicas: 2,
    podDefaults: lib.PodDefaults.baseline(),
    ...props,
  });
  const server = workload.addContainer({ image: 'nginx:1.29', ports: [{ name: 'web', number: 80 }] });
  workload.claim('www', { storage }).mount(server, '/usr/share/nginx/html', { readOnly });
  workload.addJob('warm-up', { command: ['curl', 'http://web'] });
  return server;
}

/** The edit of the changelog. The last release has no `Keep`, and adds the annotations itself. */
function kept(lib: Library, own?: Record<string, string>): Record<string, string> | undefined {
  return lib.Keep?.annotations(own) ?? own;
}

export function protectedDeclarations(lib: Library): Declaration[] {
  return [
    declaration('baseline() with runAs', (chart) => addWebServer(lib, chart, { runAs: 101 })),
    declaration('baseline() with a read-only mount', (chart) => addWebServer(lib, chart, {}, true)),
    declaration('baseline() with preventDeletion and its Namespace', (chart) => {
      new kplus.Namespace(chart, 'Namespace', { metadata: { name: chart.namespace, annotations: kept(lib) } });
      addWebServer(lib, chart, { replicas: 3, preventDeletion: true });
    }),
    declaration('a Namespace with sync options of its own, and a mounted PVC', (chart) => {
      const annotations = kept(lib, { 'argocd.argoproj.io/sync-options': 'Prune=confirm', 'team': 'web' });
      new kplus.Namespace(chart, 'Namespace', { metadata: { name: chart.namespace, annotations } });
      const claim = new kplus.PersistentVolumeClaim(chart, 'Media', {
        metadata: { name: 'media', annotations: kept(lib) },
        accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY],
        storage,
      });
      const volume = kplus.Volume.fromPersistentVolumeClaim(chart, 'Volume', claim);
      addWebServer(lib, chart, {}).mount('/media', volume, { readOnly: true });
    }),
    declaration('preventDeletion, and a Namespace with other sync options', (chart) => {
      const annotations = kept(lib, { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' });
      new kplus.Namespace(chart, 'Namespace', { metadata: { name: chart.namespace, annotations } });
      addWebServer(lib, chart, { replicas: 3, preventDeletion: true });
    }),
    declaration('a Namespace whose annotations come from a JSON patch', (chart) => {
      const namespace = new kplus.Namespace(chart, 'Namespace', { metadata: { name: chart.namespace } });
      ApiObject.of(namespace).addJsonPatch(JsonPatch.add('/metadata/annotations', { team: 'web' }));
      lib.Keep?.annotate(chart, 'Namespace', chart.namespace!);
      addWebServer(lib, chart, {});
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
