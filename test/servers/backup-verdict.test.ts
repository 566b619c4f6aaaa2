import { Cron, Size } from 'cdk8s';
import { type ServerName, renderedServer } from './every-class';
import { variablesOf } from './support';
import { Bucket, BucketCredentials, type StatefulServer } from '../../src';

const storage = Size.gibibytes(1);
const bucket = Bucket.s3({ name: 'b-1', region: 'eu-west-1', credentials: BucketCredentials.fromSecretName('keys') });
const SQL_SERVERS: ServerName[] = ['Postgres', 'MySql', 'MariaDb'];

function backupJob(name: ServerName, places: object, afterwards?: (server: StatefulServer) => unknown) {
  const { objects } = renderedServer(name, { backup: { schedule: Cron.daily(), ...places } }, afterwards);
  const { spec } = objects.find(({ kind, metadata }) => kind === 'CronJob' && metadata.name === 'db-backup');
  const { initContainers, containers } = spec.jobTemplate.spec.template.spec;
  const steps: any[] = [...initContainers, ...containers];
  const exitCodes = steps.flatMap((step) => {
    const code = variablesOf(step).EMPTY_TABLES_EXIT_CODE;
    return code === undefined ? [] : [[step.name, code]];
  });
  return { policy: spec.jobTemplate.spec.podFailurePolicy, steps: steps.map((step) => step.name), exitCodes };
}

describe.each(SQL_SERVERS)('a backup of %s with empty tables', (name) => {
  test.each([
    ['a PVC', { storage }],
    ['a bucket', { bucket }],
    ['a PVC and a bucket', { storage, bucket }],
  ])('fails only in its last step and without another attempt, if it goes to %s', (_, places) => {
    const { policy, steps, exitCodes } = backupJob(name, places);
    expect(steps.at(-1)).toBe('prune');
    expect(exitCodes).toEqual([['prune', '65']]);
    expect(policy).toEqual({
      rules: [{ action: 'FailJob', onExitCodes: { containerName: 'prune', operator: 'In', values: [65] } }],
    });
  });

  test('succeeds if the user has acknowledged such backups', () => {
    const accept = ({ workload }: StatefulServer) => workload.acknowledge('server-backup-empty-tables', 'only a cache');
    expect(backupJob(name, { storage }, accept).exitCodes).toEqual([['prune', '0']]);
  });
});

test.each<ServerName>([...SQL_SERVERS, 'Redis', 'Valkey'])('a backup of %s on a PVC reads its origin first', (name) => {
  expect(backupJob(name, { storage }).steps).toEqual(['clean', 'origin', 'dump', 'commit', 'prune']);
});
