import { App, Chart, Cron, Size } from 'cdk8s';
import type { NamedBackup, RestoreSource } from '../../../src';
import type { Library } from '../../package/release/released-sources';

/** The folder of the server in the bucket, and a dump of another server that `restoreFrom` can load. */
export const FOLDER = 'prod/db/';
export const OTHER_DUMP = 'prod/old/dump.rdb';

/** The props of the server that the user changes. They are plain data, so that a failure can print them. */
export interface Props {
  readonly whenEmpty: 'restoreNewest' | 'waitForChoice' | 'startEmpty' | NamedBackup;
  readonly rollBackTo?: NamedBackup;
  readonly restoreFrom?: { readonly server?: string; readonly file?: string; readonly attempt: number };
}

export type Variables = Readonly<Record<string, string>>;

export interface Container {
  readonly command: readonly string[];
  readonly variables: Variables;
}

export interface Manifests {
  readonly scripts: Variables;
  /** The ConfigMap that the sidecar reads. */
  readonly settings: Variables;
  /** The containers by the name of their object and their own name, such as `db-backup/dump`. */
  readonly containers: Readonly<Record<string, Container>>;
}

/** What the kubelet would put into the variables that have no literal value. */
const REFERENCED: Variables = { NAMESPACE: 'prod', POD_NAME: 'db-0', POD_ORDINAL: '0' };

/** Renders a Redis with one member. All classes share the scripts that choose a backup. */
export function render(lib: Library, props: Props, keep: number, endpoint: string): Manifests {
  const { whenEmpty, rollBackTo, restoreFrom } = props;
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  const bucket = lib.Bucket.s3({
    name: 'backups',
    endpoint,
    credentials: lib.BucketCredentials.fromSecretName('s3-keys'),
    // Over TLS, rclone sends unsigned payloads by default, but this store uses plain HTTP.
    settings: { use_unsigned_payload: 'true' },
  });
  const source: RestoreSource | undefined =
    restoreFrom && lib.RestoreSource.fromBucket(bucket, { server: restoreFrom.server, file: restoreFrom.file });
  new lib.Redis(chart, 'db', {
    name: 'db',
    version: '8.8.2',
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: lib.Credentials.fromSecretName('password'),
    workload: { acknowledge: whenEmpty === 'startEmpty' ? { 'server-starts-empty': 'it is tested' } : {} },
    restoreFrom: source,
    restoreAttempt: restoreFrom?.attempt,
    backup: {
      // No backup becomes overdue within a sequence, so a trial fails only for the choice of its backup.
      schedule: Cron.annually(),
      verify: Cron.weekly(),
      bucket,
      keep,
      rollBackTo,
      whenEmpty: typeof whenEmpty === 'string' ? lib.WhenEmpty[whenEmpty]() : lib.WhenEmpty.restoreBackup(whenEmpty),
    },
  });
  const objects = chart.toJson();
  const dataOf = (name: string) => objects.find(({ metadata }) => metadata.name === name).data;
  return {
    scripts: dataOf('db-scripts'),
    settings: dataOf('db-recovery'),
    containers: Object.fromEntries(objects.flatMap(containersOf)),
  };
}

function containersOf({ metadata, spec }: any): Array<[string, Container]> {
  const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
  return [...(pod?.initContainers ?? []), ...(pod?.containers ?? [])].map(({ name, command, env }) => {
    const values = env.map((each: any) => [each.name, each.value ?? REFERENCED[each.name] ?? 'secret']);
    return [`${metadata.name}/${name}`, { command, variables: Object.fromEntries(values) }];
  });
}
