import { ApiObject, Chart, Cron, Size } from 'cdk8s';
import { declaredServer } from './every-class';
import { rendered } from './support';
import { Bucket, BucketCredentials, Credentials, PlatformDefaults, RestoreSource } from '../../src';

const KEY = 'karpenter.sh/do-not-disrupt';
const WITH_TRIALS = ['Postgres', 'MySql', 'MariaDb', 'Redis', 'Valkey'] as const;
const storage = Size.gibibytes(30);
const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage };
const bucket = Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('s3') });
const copy = RestoreSource.fromServer({ host: 'old', credentials: Credentials.fromSecretName('old') });

function server(name: Parameters<typeof declaredServer>[1], props: object, before?: (chart: Chart) => void) {
  return rendered((chart) => {
    before?.(chart);
    return declaredServer(chart, name, props);
  });
}

describe('the annotation that keeps Karpenter from evicting a pod', () => {
  function valuesIn({ objects }: { objects: any[] }): Record<string, string> {
    return Object.fromEntries(
      objects.flatMap(({ metadata, spec }) => {
        const value = (spec?.jobTemplate?.spec ?? spec)?.template?.metadata.annotations?.[KEY];
        return value === undefined ? [] : [[metadata.name, value]];
      }),
    );
  }
  const annotated = (value: string) => ({ podMetadata: { annotations: { [KEY]: value } } });

  test.each(WITH_TRIALS)('is on the backups and the trial restores of %s, and on none of its other pods', (name) => {
    expect(valuesIn(server(name, { backup, restoreFrom: copy }))).toEqual({ 'db-backup': 'true', 'db-verify': 'true' });
  });

  test('is on the backups of Etcd', () => {
    expect(valuesIn(server('Etcd', { backup: { ...backup, verify: undefined } }))).toEqual({ 'db-backup': 'true' });
  });

  test.each([
    ['backup', annotated('false'), { 'db-backup': 'false', 'db-verify': 'false' }],
    ['verifyPod', { verifyPod: annotated('2h') }, { 'db-backup': 'true', 'db-verify': '2h' }],
  ])('keeps the value that the user gives in %s', (_, options, values) => {
    expect(valuesIn(server('Postgres', { backup: { ...backup, ...options } }))).toEqual(values);
  });

  test('keeps the value of PlatformDefaults', () => {
    const withDefault = (chart: Chart) => PlatformDefaults.of(chart).add({ podAnnotations: { [KEY]: 'false' } });
    expect(valuesIn(server('Postgres', { backup }, withDefault))).toMatchObject({
      'db-backup': 'false',
      'db-verify': 'false',
    });
  });

  test('does not change the name of the Job that binds the backup PVC', () => {
    const nameWith = (options: object) =>
      server('Postgres', { backup: { ...backup, ...options } }).object('Job').metadata.name;
    expect(nameWith({})).toBe(nameWith(annotated('false')));
  });
});

describe('restoreScratch', () => {
  const volumeOf = ({ object }: ReturnType<typeof server>) =>
    object('Deployment').spec.template.spec.volumes.find(({ name }: any) => name === 'backup');
  const claim = (storageClassName?: string) => ({
    name: 'backup',
    ephemeral: {
      volumeClaimTemplate: {
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '30Gi' } }, storageClassName },
      },
    },
  });

  test.each([
    ...WITH_TRIALS.map((name) => [name, 'fromServer()', copy] as const),
    ['Etcd', 'fromBucket()', RestoreSource.fromBucket(bucket)] as const,
    ['Postgres', 'fromContainer()', RestoreSource.fromContainer({ image: 'example.com/fetch:1.0' })] as const,
  ])('gives the restore of %s with %s a PVC, and leaves the StatefulSet as it is', (name, _, restoreFrom) => {
    const without = server(name, { restoreFrom });
    const withScratch = server(name, { restoreFrom, restoreScratch: { storage, storageClassName: 'slow' } });
    expect([volumeOf(without), volumeOf(withScratch)]).toEqual([{ name: 'backup', emptyDir: {} }, claim('slow')]);
    expect(withScratch.object('StatefulSet')).toEqual(without.object('StatefulSet'));
  });

  test("does not inherit the StorageClass of the server's data", () => {
    const props = { restoreFrom: copy, restoreScratch: { storage }, storageClassName: 'fast' };
    expect(volumeOf(server('Postgres', props))).toEqual(claim(undefined));
  });

  test('gets the StorageClass of PlatformDefaults, and no size limit for the node', () => {
    const defaults = { storageClassName: 'fast', emptyDirSizeLimit: Size.gibibytes(1) };
    const props = { restoreFrom: copy, restoreScratch: { storage } };
    expect(volumeOf(server('Postgres', props, (chart) => PlatformDefaults.of(chart).add(defaults)))).toEqual(
      claim('fast'),
    );
  });

  test.each([
    [{ restoreScratch: { storage } }, 'restoreScratch: this option has no effect, because restoreFrom is not set'],
    [
      { restoreFrom: RestoreSource.fromClaim('old'), restoreScratch: { storage } },
      'restoreScratch: this option has no effect, because the pod of fromClaim() reads the backup from its PVC',
    ],
    [{ restoreFrom: copy, restoreScratch: storage }, 'restoreScratch.storage: expected a cdk8s Size'],
    [{ restoreFrom: copy, restoreScratch: { storage: Size.gibibytes(0) } }, 'restoreScratch.storage: the size is 0'],
  ])('is refused where it cannot work (%#)', (props, message) => {
    expect(() => server('Postgres', props)).toThrow(message);
  });
});

describe('server-storage-class', () => {
  const FAST = { storageClassName: 'fast' };
  const inBucket = { ...backup, storage: undefined, bucket, scratchStorage: storage };
  const infosOf = (props: object, before?: (chart: Chart) => void) =>
    server('Postgres', props, before).server.workload.findings.filter(
      ({ ruleId }) => ruleId === 'server-storage-class',
    );
  const defaultClass = (chart: Chart) =>
    new ApiObject(chart, 'class', {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'gp3', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
      provisioner: 'ebs.csi.aws.com',
    });

  test.each([
    ['the PVC of the backups', { backup }, ['PersistentVolumeClaim db-backup']],
    ['scratchStorage', { backup: inBucket }, ['CronJob db-backup', 'CronJob db-verify']],
    ['restoreScratch', { restoreFrom: copy, restoreScratch: { storage } }, ['Deployment db-restore']],
  ])('gives one info for each volume of %s that has no class', (_, props, objects) => {
    const infos = infosOf({ ...FAST, ...props });
    expect(infos.map(({ severity, kind, name }) => `${severity} ${kind} ${name}`)).toEqual(
      objects.map((object) => `info ${object}`),
    );
  });

  test('advises a default StorageClass, and no change of a PVC', () => {
    expect(infosOf({ ...FAST, backup })).toMatchObject([
      {
        message: expect.stringContaining(
          'the data of StatefulSet "db" has the StorageClass "fast", but the PVC "db-backup" has none',
        ),
        fix:
          'if a PVC is Pending because the cluster has no default StorageClass, mark a class with the annotation ' +
          'storageclass.kubernetes.io/is-default-class: "true", and the waiting PVC gets that class; leave a PVC that has bound as it is',
      },
    ]);
  });

  test.each([
    ['no volume has a class', { backup }, undefined],
    ['every volume has a class', { ...FAST, backup: { ...backup, storageClassName: 'slow' } }, undefined],
    ['the data is on a volume without a class', { storageClassName: '', backup }, undefined],
    ['the chart has a default StorageClass', { ...FAST, backup }, defaultClass],
    ['the PVC belongs to another server', { ...FAST, restoreFrom: RestoreSource.fromClaim('old-backup') }, withOld],
  ])('is silent if %s', (_, props, before) => {
    expect(infosOf(props, before)).toEqual([]);
  });

  function withOld(chart: Chart): void {
    new ApiObject(chart, 'old', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'old-backup', labels: { 'app.kubernetes.io/part-of': 'old' } },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    });
  }
});
