// The emulators of Azure Blob Storage and Google Cloud Storage, as pods. Clients reach them over TLS, with a private authority.
import { RESTRICTED } from './client-pod';
import { rcloneImage } from './s3';
import { Bucket, BucketCredentials } from '../../../src';
import { goBinary } from '../../harness/build/go-binary';
import { npmPackages } from '../../harness/build/npm-packages';
import { FAKE_GCS_SERVER } from '../../harness/build/programs';
import { isReady } from '../../harness/control-plane/pod-status';
import type { KubernetesObject } from '../../harness/control-plane/resource-paths';
import type { Image } from '../../harness/images/image';
import { PrivateFolder } from '../../harness/process/private-folder';
import {
  AZURE_ACCOUNT,
  AZURE_KEY,
  AZURITE_VARIABLES,
  accountKey,
  azuriteArguments,
} from '../../harness/stores/azurite';
import { GoogleKey } from '../../harness/stores/google-key';
import type { Context } from '../runner/context';
import { Authority } from '../servers/faults/authority';

const NAME = 'store';
const PORT = 8443;
const BUCKET = 'backups';
const SECRET = 'bucket-keys';
/** Seconds for a start on a busy machine. */
const START = 240;

type Texts = Readonly<Record<string, string>>;

/** What differs between the emulators. */
export interface EmulatorKind {
  readonly title: string;
  readonly method: 'azureBlob' | 'gcs';
  readonly image: () => Image;
  /** The command of the emulator, which finds `files` and its certificate in `/config`. */
  readonly command: (url: string) => readonly string[];
  readonly variables?: Texts;
  readonly files: () => Texts;
  /** What follows the host in the `endpoint` of a bucket. */
  readonly path: string;
  /** The content of the Secret of a server. */
  readonly keys: (url: string, areRight: boolean) => Texts;
  readonly wrongKeyError: RegExp;
  /** rclone's name for the store, and its variables with a key and an endpoint. */
  readonly client: (url: string) => { readonly backend: string; readonly variables: Texts };
}

export const AZURITE: EmulatorKind = {
  title: 'Azurite',
  method: 'azureBlob',
  image: () => ({
    name: 'example.com/azurite:1',
    programs: { '/usr/bin/node': process.execPath },
    folders: { '/opt/azurite': npmPackages('azurite') },
  }),
  command: () => [
    '/usr/bin/node',
    ...azuriteArguments('/opt/azurite', '0.0.0.0', PORT),
    ...['--cert', '/config/tls.crt', '--key', '/config/tls.key'],
  ],
  variables: AZURITE_VARIABLES,
  files: () => ({}),
  path: `/${AZURE_ACCOUNT}`,
  keys: (_, areRight) => ({ AZURE_STORAGE_KEY: areRight ? AZURE_KEY : accountKey('wrong') }),
  wrongKeyError: /ERROR CODE: AuthorizationFailure/,
  client: (url) => ({
    backend: 'azureblob',
    variables: {
      RCLONE_AZUREBLOB_ACCOUNT: AZURE_ACCOUNT,
      RCLONE_AZUREBLOB_KEY: AZURE_KEY,
      RCLONE_AZUREBLOB_ENDPOINT: `${url}/${AZURE_ACCOUNT}`,
    },
  }),
};

const GOOGLE_KEY = new GoogleKey();

export const FAKE_GCS: EmulatorKind = {
  title: 'fake-gcs-server',
  method: 'gcs',
  image: () => ({ name: 'example.com/fake-gcs-server:1', programs: { '/usr/bin/store': goBinary(FAKE_GCS_SERVER) } }),
  command: (url) => [
    ...['/usr/bin/store', `-address=:${PORT}`, `-bucket=${BUCKET}`, '-public-key=/config/public.pem'],
    ...[`-url=${url}`, '-cert=/config/tls.crt', '-key=/config/tls.key'],
  ],
  files: () => ({ 'public.pem': GOOGLE_KEY.publicKey }),
  path: '',
  keys: (url, areRight) => ({ 'credentials.json': (areRight ? GOOGLE_KEY : new GoogleKey()).file(url) }),
  wrongKeyError: /invalid_grant/,
  client: (url) => ({
    backend: 'gcs',
    variables: {
      RCLONE_GCS_SERVICE_ACCOUNT_CREDENTIALS: GOOGLE_KEY.file(url),
      RCLONE_GCS_ENDPOINT: `${url}/storage/v1/`,
    },
  }),
};

/** An emulator with the bucket `backups`. It keeps its files in memory. */
export class Emulator {
  /** Starts the emulator in the context's namespace, and waits until the bucket exists. */
  public static async start(context: Context, kind: EmulatorKind): Promise<Emulator> {
    const folder = new PrivateFolder();
    const host = `${NAME}.${context.namespace}.svc.cluster.local`;
    const certificate = context.onHost(() => new Authority(folder)).issue([host, 'localhost']);
    folder.remove();
    const url = `https://${host}:${PORT}`;
    await context.client.apply(objectsOf(kind, context.namespace, url, certificate));
    await context.started(kind.title, START, async () =>
      isReady(await context.client.get(context.path(`pods/${NAME}`))),
    );
    const emulator = new Emulator(context, kind, url, certificate['ca.crt']);
    await context.eventually('the bucket', () => emulator.rclone('mkdir', BUCKET));
    return emulator;
  }

  private constructor(
    private readonly context: Context,
    public readonly kind: EmulatorKind,
    private readonly url: string,
    private readonly ca: string,
  ) {}

  /** The bucket with these options, but in the emulator, and with the keys of `giveKeys()` in place of any identity. */
  public bucket(options: object): Bucket {
    const place = { endpoint: this.url + this.kind.path, caSecretName: SECRET };
    return Bucket[this.kind.method]({
      ...options,
      ...place,
      credentials: BucketCredentials.fromSecretName(SECRET),
    } as any);
  }

  /** Writes the Secret with the keys into the namespace of a server. */
  public async giveKeys({ client, namespace }: Context, areRight = true): Promise<void> {
    const values = Object.entries({ ...this.kind.keys(this.url, areRight), 'ca.crt': this.ca });
    const data = Object.fromEntries(values.map(([key, value]) => [key, Buffer.from(value).toString('base64')]));
    await client.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: SECRET, namespace }, data }]);
  }

  /** The names of the files in a folder of the bucket, in order. */
  public async files(folder: string): Promise<string[]> {
    return (await this.rclone('lsf', `${BUCKET}/${folder}/`)).split('\n').filter(Boolean).sort();
  }

  /** The client is the first container of the pod. */
  private rclone(command: string, path: string): Promise<string> {
    return this.context.exec(NAME, ['rclone', command, `:${this.kind.client(this.url).backend}:${path}`], 120);
  }
}

function objectsOf(kind: EmulatorKind, namespace: string, url: string, certificate: Texts): KubernetesObject[] {
  const metadata = { name: NAME, namespace, labels: { app: NAME } };
  const envOf = (variables: Texts = {}) => Object.entries(variables).map(([name, value]) => ({ name, value }));
  const common = { volumeMounts: [{ name: 'config', mountPath: '/config' }], securityContext: RESTRICTED.container };
  const { variables } = kind.client(`https://localhost:${PORT}`);
  const client = {
    ...common,
    name: 'client',
    image: rcloneImage().name,
    command: ['sh', '-c', 'trap exit TERM; sleep 86400 & wait'],
    env: envOf({ ...variables, RCLONE_CONFIG: '/dev/null', RCLONE_RETRIES: '1', RCLONE_CA_CERT: '/config/ca.crt' }),
  };
  const server = {
    ...common,
    name: 'server',
    image: kind.image().name,
    command: kind.command(url),
    env: envOf(kind.variables),
    // Without a request, the server gets almost no CPU time on a busy machine.
    resources: { requests: { cpu: '100m' } },
    readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 2 },
  };
  const pod = {
    securityContext: RESTRICTED.pod,
    terminationGracePeriodSeconds: 2,
    enableServiceLinks: false,
    containers: [client, server],
    volumes: [{ name: 'config', secret: { secretName: NAME } }],
  };
  return [
    { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { ...certificate, ...kind.files() } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: metadata.labels, ports: [{ port: PORT }] } },
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: pod },
  ];
}
