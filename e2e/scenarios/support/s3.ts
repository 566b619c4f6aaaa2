import { join } from 'path';
import { RESTRICTED } from './client-pod';
import { EXAMPLE_BACKUP } from './jobs';
import { Bucket, BucketCredentials, S3BucketOptions } from '../../../src';
import { RCLONE } from '../../../src/servers/private/backups/bucket-steps';
import { BUSYBOX } from '../../../src/servers/private/definition/containers';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { RCLONE_PROGRAM } from '../../harness/build/programs';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Image } from '../../harness/images/image';
import { busybox } from '../../harness/images/library';
import { PrivateFolder } from '../../harness/process/private-folder';
import { EARLIER_RCLONE, installEarlierRclone } from '../../harness/stores/earlier-rclone';
import { Context } from '../runner/context';
import { Authority } from '../servers/faults/authority';

export const SEAWEEDFS_VERSION = '4.18';
const SEAWEEDFS = `chrislusf/seaweedfs:${SEAWEEDFS_VERSION}`;
/**
 * conda-forge's rclone and weed need the dynamic loader, although ldd calls them static. Adding any dynamically linked program to an
 * image also adds the loader.
 */
const LOADER = { '/usr/bin/true': '/usr/bin/true' };
const BUCKET = 'backups';
const PORTS = { http: 8333, https: 8443 };
const LABELS = { app: 's3' };
/** Without a request, the server gets almost no CPU time on a busy machine. */
const RESOURCES = { requests: { cpu: '100m' } };
/** Seconds for a start on a busy machine. */
const START = 240;
const ADMIN = { accessKey: 'admin', secretKey: 'admin-secret' };
/** The access keys that the servers use for backups. These keys may not create a bucket. */
export const S3_KEYS = { accessKey: 'backups', secretKey: 'se/cr+et$HOME$(POD_NAME)' };

/** Our build, with BusyBox as in the published image, which is Alpine. */
export function rcloneImage(): Image {
  const { programs, links } = busybox();
  return {
    name: RCLONE,
    programs: { ...programs, '/usr/local/bin/rclone': goBinary(RCLONE_PROGRAM) },
    links,
    entrypoint: ['rclone'],
  };
}

/** The image that the earlier releases render, with conda-forge's build. */
export function earlierRcloneImage(): Image {
  const image = rcloneImage();
  const programs = { ...image.programs, ...LOADER, '/usr/local/bin/rclone': installEarlierRclone() };
  return { ...image, name: `rclone/rclone:${EARLIER_RCLONE}`, programs };
}

/** The images of the S3 server, of the steps that use a bucket, and of the pod that hands a backup to the members. */
export function s3Images(): Image[] {
  const weed = join(condaPackages(`seaweedfs=${SEAWEEDFS_VERSION}`), 'bin', 'weed');
  return [
    { name: SEAWEEDFS, programs: { ...LOADER, '/usr/bin/weed': weed } },
    rcloneImage(),
    { ...busybox(), name: BUSYBOX },
  ];
}

/** SeaweedFS with the bucket `backups`. Clients reach it over TLS, with a private authority. */
export class S3Server {
  /** Starts SeaweedFS in the context's namespace, and waits until the bucket exists. */
  public static async start(context: Context): Promise<S3Server> {
    const folder = new PrivateFolder();
    const host = `s3.${context.namespace}.svc.cluster.local`;
    const certificate = context.onHost(() => new Authority(folder)).issue([host]);
    folder.remove();
    const server = new S3Server(context, host, certificate['ca.crt']);
    await context.client.apply(serverObjects(context.namespace, certificate));
    await server.whenReady();
    await context.eventually('the bucket', () => server.rclone('mkdir', `:s3:${BUCKET}`));
    return server;
  }

  private constructor(
    private readonly context: Context,
    private readonly host: string,
    private readonly ca: string,
  ) {}

  /** The bucket for `backup` and `restoreFrom`. It needs the Secret of `giveKeys()`. */
  public bucket(options: Partial<S3BucketOptions> = {}): Bucket {
    return Bucket.s3({
      name: BUCKET,
      endpoint: `https://${this.host}:${PORTS.https}`,
      credentials: BucketCredentials.fromSecretName('s3-keys'),
      caSecretName: 's3-keys',
      ...options,
    });
  }

  /** Writes the Secret `s3-keys` into the namespace of a server. */
  public async giveKeys({ client, namespace }: Context, { accessKey, secretKey } = S3_KEYS): Promise<void> {
    const values = { 'AWS_ACCESS_KEY_ID': accessKey, 'AWS_SECRET_ACCESS_KEY': secretKey, 'ca.crt': this.ca };
    const data = Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString('base64')]),
    );
    await client.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 's3-keys', namespace }, data }]);
  }

  /** The names of the files in a folder of the bucket, such as `<namespace>/<server>`, in order. */
  public files(folder: string): Promise<string[]> {
    return this.context.forManifests(Array(4).fill(EXAMPLE_BACKUP), async () => {
      const listing = await this.rclone('lsf', '--files-only', `:s3:${BUCKET}/${folder}/`);
      return listing.split('\n').filter(Boolean).sort();
    });
  }

  /** Runs a shell command in the S3 server's pod, where the rclone remote `:s3:` has all permissions. */
  public shell(line: string): Promise<string> {
    return this.context.kubectl.run(
      ['exec', `--namespace=${this.context.namespace}`, 's3-0', '-c', 'client', '--', 'sh', '-ec', line],
      120,
    );
  }

  /** Stops the server for as long as the action takes. Its files stay. */
  public async whileDown<T>(action: () => Promise<T>): Promise<T> {
    const { context } = this;
    const scale = (replicas: number) =>
      context.client.patch(context.path('apps/v1/statefulsets/s3'), { spec: { replicas } });
    await scale(0);
    const isGone = async () =>
      (await context.client.get(`${context.path('pods')}?labelSelector=app%3Ds3`)).items.length === 0;
    await context.until('the S3 server to be gone', START, isGone, 1000);
    const result = await action();
    await scale(1);
    await this.whenReady();
    await context.eventually('the bucket', () => this.files(''));
    return result;
  }

  private rclone(...args: string[]): Promise<string> {
    return this.shell(`rclone ${args.map((word) => `'${word}'`).join(' ')}`);
  }

  private async whenReady(): Promise<void> {
    const { context } = this;
    await context.started('the S3 server', START, async () => {
      const { status } = await context.client.get(context.path('pods/s3-0'));
      return status.conditions?.some(({ type, status: is }: any) => type === 'Ready' && is === 'True');
    });
  }
}

function serverObjects(namespace: string, certificate: Readonly<Record<string, string>>): KubernetesObject[] {
  const metadata = { name: 's3', namespace };
  const identities = [
    { name: 'admin', credentials: [ADMIN], actions: ['Admin', 'Read', 'Write', 'List'] },
    { name: 'backups', credentials: [S3_KEYS], actions: ['Read', 'Write', 'List'].map((verb) => `${verb}:${BUCKET}`) },
  ];
  const pod = {
    securityContext: { ...RESTRICTED.pod, fsGroup: RESTRICTED.pod.runAsUser },
    terminationGracePeriodSeconds: 5,
    enableServiceLinks: false,
    containers: [storageContainer(), serverContainer(), clientContainer()],
    volumes: [{ name: 'config', secret: { secretName: 's3' } }],
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '4Gi' } } };
  return [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata,
      stringData: { ...certificate, 's3.json': JSON.stringify({ identities }) },
    },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: LABELS, ports: [{ port: PORTS.https }] } },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: {
        serviceName: 's3',
        selector: { matchLabels: LABELS },
        template: { metadata: { labels: LABELS }, spec: pod },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      },
    },
  ];
}

/** The master and the volume server, which store the contents of the files. */
function storageContainer(): object {
  return {
    name: 'storage',
    image: SEAWEEDFS,
    command: [
      ...['/usr/bin/weed', 'server', '-dir=/data', '-ip=127.0.0.1'],
      ...['-master.peers=none', '-master.telemetry=false', '-master.volumeSizeLimitMB=1024'],
      ...['-volume.max=32', '-volume.preStopSeconds=0', '-volume.minFreeSpace=100MiB'],
    ],
    resources: RESOURCES,
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
    securityContext: RESTRICTED.container,
  };
}

/**
 * The filer and its S3 API. As parts of `weed server`, they would know the master without its gRPC port, and be
 * redirected to it. If the second connection then arrives before the first has ended, the master uses a whole core
 * until it stops. That is more likely on a busy machine.
 */
function serverContainer(): object {
  return {
    name: 's3',
    image: SEAWEEDFS,
    command: [
      ...['/usr/bin/weed', 'filer', '-defaultStoreDir=/data', '-ip=127.0.0.1', '-master=127.0.0.1:9333.19333'],
      ...['-s3', '-s3.ip.bind=0.0.0.0', '-s3.config=/config/s3.json', '-s3.port.iceberg=0', `-s3.port=${PORTS.http}`],
      ...[`-s3.port.https=${PORTS.https}`, '-s3.cert.file=/config/tls.crt', '-s3.key.file=/config/tls.key'],
    ],
    resources: RESOURCES,
    readinessProbe: {
      httpGet: { path: '/healthz', port: PORTS.http },
      periodSeconds: 2,
      timeoutSeconds: 10,
      failureThreshold: 10,
    },
    volumeMounts: [
      { name: 'data', mountPath: '/data' },
      { name: 'config', mountPath: '/config' },
    ],
    securityContext: RESTRICTED.container,
  };
}

function clientContainer(): object {
  const variables = {
    RCLONE_CONFIG: '/dev/null',
    RCLONE_RETRIES: '1',
    RCLONE_S3_PROVIDER: 'SeaweedFS',
    RCLONE_S3_ENDPOINT: `http://127.0.0.1:${PORTS.http}`,
    RCLONE_S3_ACCESS_KEY_ID: ADMIN.accessKey,
    RCLONE_S3_SECRET_ACCESS_KEY: ADMIN.secretKey,
  };
  return {
    name: 'client',
    image: RCLONE,
    command: ['sh', '-c', 'trap exit TERM; sleep 86400 & wait'],
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
    securityContext: RESTRICTED.container,
  };
}
