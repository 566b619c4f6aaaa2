import { ApiObject, Chart } from 'cdk8s';

export interface HandWrittenServer {
  /** The name of the StatefulSet and of its Service. */
  readonly name: string;
  readonly port: number;
  /** The mount path of the PVC. */
  readonly dataPath: string;
  /** The container, without its readiness probe and its volume mount. */
  readonly container: object;
}

/** Adds a StatefulSet with one pod and its Service, as tutorials declare a database without this library. */
export function addHandWrittenServer(chart: Chart, server: HandWrittenServer): void {
  const { name, port, dataPath } = server;
  const labels = { app: name };
  const metadata = { name };
  new ApiObject(chart, 'old-service', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { selector: labels, ports: [{ port }] },
  });
  const container = {
    ...server.container,
    readinessProbe: { tcpSocket: { port }, periodSeconds: 2 },
    volumeMounts: [{ name: 'data', mountPath: dataPath }],
  };
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  new ApiObject(chart, 'old-set', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata,
    spec: {
      serviceName: name,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { securityContext: { runAsUser: 999, fsGroup: 999 }, containers: [container] },
      },
      volumeClaimTemplates: [claim],
    },
  });
}
