/** A set with one claim, in short. */
export interface Short {
  readonly image?: string;
  readonly name?: string;
  readonly replicas?: number;
  readonly at?: string;
  readonly mount?: object;
  readonly env?: Record<string, string | object>;
  readonly args?: string[];
  /** Mounted from a ConfigMap as /etc/server/server.conf. */
  readonly file?: string;
  /** The Secret `auth`, mounted at /secrets. */
  readonly secret?: Record<string, string>;
  readonly container?: object;
  readonly pod?: object;
  readonly spec?: object;
  readonly metadata?: object;
}

export function rendering({
  image = 'example.org/db:1.0.0',
  name = 'db',
  replicas = 3,
  at = '/data',
  env = {},
  args,
  file,
  secret,
  ...more
}: Short): any[] {
  const object = (kind: string, called: string, fields: object) => ({
    apiVersion: 'v1',
    kind,
    metadata: { name: called, namespace: 'prod' },
    ...fields,
  });
  const container = {
    name: 'server',
    image,
    args,
    env: Object.entries({ POD: { fieldRef: { fieldPath: 'metadata.name' } }, ...env }).map(([key, value]) =>
      typeof value === 'string' ? { name: key, value } : { name: key, valueFrom: value },
    ),
    volumeMounts: [
      { name: 'data', mountPath: at, ...more.mount },
      { name: 'config', mountPath: '/etc/server' },
      { name: 'auth', mountPath: '/secrets' },
    ],
    ...more.container,
  };
  const volumes = [
    { name: 'config', configMap: { name } },
    { name: 'auth', secret: { secretName: 'auth' } },
  ];
  const spec = {
    replicas,
    serviceName: name,
    podManagementPolicy: 'Parallel',
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [container], volumes, ...more.pod } },
    volumeClaimTemplates: [
      {
        metadata: { name: 'data' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
    ...more.spec,
  };
  const data = Object.fromEntries(
    Object.entries(secret ?? {}).map(([key, value]) => [key, Buffer.from(value).toString('base64')]),
  );
  return JSON.parse(
    JSON.stringify([
      { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name, namespace: 'prod', ...more.metadata }, spec },
      object('ConfigMap', name, { data: { 'server.conf': file ?? '' } }),
      ...(secret ? [object('Secret', 'auth', { data })] : []),
    ]),
  );
}

/**
 * Like `rendering`, for tests that name many images. Its PVC is at /data whatever the image is, so the StatefulSet
 * acknowledges that the server's directory may be elsewhere. Otherwise each restart would be a hazard of its own.
 */
export function renderingOfAnyImage(short: Short): any[] {
  const [set, ...others] = rendering(short);
  const annotations = { 'cdk8s-stateful.dev/ignore': 'data-off-claim: a test', ...set.metadata.annotations };
  return [{ ...set, metadata: { ...set.metadata, annotations } }, ...others];
}
