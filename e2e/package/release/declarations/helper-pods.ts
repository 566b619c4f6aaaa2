// Declarations with preventDeletion, and helper pods with their own settings.
import { Chart, Cron, Size } from 'cdk8s';
import { Declaration, declaration } from './servers';
import type { HelperPodOptions, PostgresProps } from '../../../../src';
import type { Library } from '../released-sources';

const storage = Size.gibibytes(1);
const schedules = { schedule: Cron.daily(), verify: Cron.weekly() };

function addPostgres(lib: Library, chart: Chart, props: Partial<PostgresProps>): void {
  const credentials = lib.Credentials.fromSecretName('password');
  new lib.Postgres(chart, 'db', { version: '17.10', storage, credentials, ...props });
}

export function helperDeclarations(lib: Library): Declaration[] {
  const bucket = lib.Bucket.s3({ name: 'backups', credentials: lib.BucketCredentials.fromSecretName('s3') });
  const inheriting: HelperPodOptions = { inheritPodSettings: true };
  return [
    declaration('Postgres with backups and preventDeletion', (chart) =>
      addPostgres(lib, chart, { backup: { ...schedules, storage }, workload: { preventDeletion: true } }),
    ),
    declaration('Postgres whose helper pods inherit its host aliases', (chart) =>
      addPostgres(lib, chart, {
        backup: { ...schedules, bucket, scratchStorage: storage, ...inheriting },
        restoreFrom: lib.RestoreSource.fromBucket(bucket, { server: 'old' }),
        restorePod: inheriting,
        workload: { hostAliases: [{ ip: '192.0.2.1', hostnames: ['s3.example.com'] }] },
      }),
    ),
    declaration('Postgres with host aliases, and backups without an option about them', (chart) =>
      addPostgres(lib, chart, {
        backup: { ...schedules, bucket },
        workload: { hostAliases: [{ ip: '192.0.2.1', hostnames: ['s3.example.com'] }] },
      }),
    ),
    declaration('Postgres whose backups Karpenter may evict', (chart) => {
      const podMetadata = { annotations: { 'karpenter.sh/do-not-disrupt': 'false' } };
      addPostgres(lib, chart, { backup: { ...schedules, storage, podMetadata } });
    }),
  ];
}
