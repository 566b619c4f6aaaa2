import { CopyFixture } from './fixture';
import { BucketCredentials, Redis, RestoreSource } from '../../../../src';
import { likeAlpine } from '../../../harness/images/alpine';
import { Scenario } from '../../runner/scenario';
import { VERSIONS, serverImage } from '../../servers/redis/images';
import { whenForgotten } from '../../support/lookup';
import { otherNamespace } from '../../support/namespaces';
import { S3Server, S3_KEYS, s3Images } from '../../support/s3';
import { createSecret } from '../../support/secrets';
import { BackupFixture } from '../backups/fixture';
import { NAME, REDIS, Subject } from '../backups/subjects';

const ALPINE_REDIS: Subject = {
  ...REDIS,
  images: () => [likeAlpine(serverImage('redis'), 'redis:x:999:1000::/home/redis:/sbin/nologin')],
  declare: (chart, props) => new Redis(chart, NAME, { ...props, version: `${VERSIONS.redis}-alpine` }),
};
const IN_TWO_SECRETS = BucketCredentials.fromSecretName('s3-id', {
  accessKeyIdKey: 'id',
  secretAccessKeySecretName: 's3-secret',
  secretAccessKeyKey: 'secret',
});

export const lostDiskBesideBucket: Scenario = {
  name: 'lost-disk-beside-bucket',
  description:
    "a server that loses its disk while restoreFrom names its bucket waits, and returns with the older data of the backup only when it is told to; the keys of the bucket are in two Secrets, and the server has the tools of Alpine's image",
  system: `Backups of ${REDIS.title}`,
  images: () => [...ALPINE_REDIS.images(), ...s3Images()],
  packages: REDIS.packages,
  slow: true,
  run: async (context) => {
    const s3 = await S3Server.start(await otherNamespace(context, 's3'));
    const [server, fixture] = [new BackupFixture(context, ALPINE_REDIS, s3), new CopyFixture(context)];
    await createSecret(context, 's3-id', { id: S3_KEYS.accessKey });
    await createSecret(context, 's3-secret', { secret: S3_KEYS.secretKey });
    const bucket = s3.bucket({ credentials: IN_TWO_SECRETS });
    await server.start({ backup: { bucket } });
    await server.write('saved');
    await server.backUp();
    await server.write('later');

    const restoreFrom = RestoreSource.fromBucket(bucket);
    await server.start({ restoreFrom });
    await fixture.until('the restore to see that the server has data', async () =>
      (await fixture.log(await fixture.restorePod(), 'serve')).includes('The server has data'),
    );
    await fixture.whenReady(NAME);
    await fixture.loseDisks(`${NAME}-0`);
    await fixture.whenWaiting(`${NAME}-0`, 'fetch-backup', /already had data[^]*set restoreAttempt: 2/);
    // The restore has just learned from DNS that a member is ready. A cached answer would use up the second attempt too.
    await whenForgotten(context, 'the ready member');
    await server.start({ restoreFrom, restoreAttempt: 2 });
    await server.assertWords('saved');
  },
};
