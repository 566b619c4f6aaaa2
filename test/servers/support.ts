import { App, Chart } from 'cdk8s';
import { loadAll } from 'js-yaml';
import type { Etcd, StatefulServer } from '../../src';

/** Synthesizes a chart in the namespace prod. */
export function rendered<T>(declare: (chart: Chart) => T) {
  const app = new App();
  const server = declare(new Chart(app, 'chart', { namespace: 'prod' }));
  const yaml = app.synthYaml();
  const objects: any[] = loadAll(yaml);
  const object = (kind: string, name?: string) =>
    objects.find((each) => each.kind === kind && (name === undefined || each.metadata.name === name));
  return { server, yaml, objects, object, pod: object('StatefulSet').spec.template.spec };
}

export function withOpenPeerPort(etcd: Etcd): Etcd {
  etcd.workload.acknowledge('server-peer-port-open', 'a test');
  return etcd;
}

/** Lets a Prometheus or a Memcached pass the synth without a NetworkPolicy. */
export function withOpenPort<Server extends StatefulServer>(server: Server): Server {
  server.workload.acknowledge('server-port-open', 'a test');
  return server;
}

/** Lets a server with backups pass the synth without a trial restore. */
export function withUntestedBackups<Server extends StatefulServer>(server: Server): Server {
  server.workload.acknowledge('server-backup-untested', 'a test');
  return server;
}

/** The variables of a container by name; one from a Secret as `<secret>/<key>`. */
export function variablesOf({ env = [] }: any): Record<string, string> {
  const declared = env.filter(({ valueFrom }: any) => !valueFrom?.fieldRef);
  return Object.fromEntries(
    declared.map(({ name, value, valueFrom }: any) => [
      name,
      value ?? `${valueFrom.secretKeyRef.name}/${valueFrom.secretKeyRef.key}`,
    ]),
  );
}
