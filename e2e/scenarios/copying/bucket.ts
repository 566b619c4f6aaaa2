import { Site } from './site';
import { RestoreSource } from '../../../src';
import { Site as BackedUpSite } from '../backups/site';
import { NAME, REDIS } from '../backups/subjects';
import { otherNamespace } from '../namespaces';
import { S3Server, s3Images } from '../s3';
import { Scenario } from '../scenario';

export const lostDiskBesideBucket: Scenario = {
  name: 'lost-disk-beside-bucket',
  law: 'a server that loses its disk while restoreFrom names its bucket waits, and returns with the older data of the backup only when it is told to',
  system: `Backups of ${REDIS.title}`,
  images: () => [...REDIS.images(), ...s3Images()],
  packages: REDIS.packages,
  slow: true,
  run: async (context) => {
    const s3 = await S3Server.start(await otherNamespace(context, 's3'));
    const [server, site] = [new BackedUpSite(context, REDIS, s3), new Site(context)];
    await server.start();
    await server.write('saved');
    await server.backUp();
    await server.write('later');

    const restoreFrom = RestoreSource.fromBucket(s3.bucket());
    await server.start({ restoreFrom });
    await site.until('the restore to see that the server has data', async () =>
      (await site.log(await site.restorePod(), 'serve')).includes('The server has data'),
    );
    await site.whenReady(NAME);
    await site.loseDisks(`${NAME}-0`);
    await site.whenWaiting(`${NAME}-0`, 'fetch-backup', /already had data[^]*set restoreAttempt: 2/);
    await server.start({ restoreFrom, restoreAttempt: 2 });
    await server.assertWords('saved');
  },
};
