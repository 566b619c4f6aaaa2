import { match } from 'assert';
import { Size } from 'cdk8s';
import { BackupFixture, scenario } from './fixture';
import { MARIADB, MYSQL, NAME, POSTGRES, REDIS, Subject } from './subjects';
import { Credentials, RestoreSource } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { passCronJob } from '../../support/jobs';
import { otherNamespace } from '../../support/namespaces';

/** With `--defaults`, the dump, the copy and the trial get this limit too. */
const resources = { memory: { request: Size.mebibytes(256), limit: Size.gibibytes(1) } };

function copiesAndRollsBack(id: string, subject: Subject): Scenario {
  const description = `${subject.title} copies a running server, is backed up, passes a trial restore, and is rolled back to that backup`;
  return scenario(`copy-and-roll-back-${id}`, subject, description, async (fixture, s3) => {
    const old = new BackupFixture(await otherNamespace(fixture.context, 'old'), subject, s3);
    await old.start();
    await old.write('first');

    const host = `${NAME}-primary.${old.context.namespace}.svc.cluster.local`;
    const restoreFrom = RestoreSource.fromServer({
      host,
      credentials: Credentials.fromSecretName('password'),
      tls: true,
    });
    await fixture.start({ resources, restoreFrom });
    await fixture.assertWords('first');

    const file = await fixture.backUp();
    match(await passCronJob(fixture.context, `${NAME}-verify`), subject.trialSays!);
    await fixture.write('second');

    const before = await fixture.podId();
    await fixture.apply({ restoreFrom: undefined, backup: { rollBackTo: { file } } });
    await fixture.whenReplaced(before);
    await fixture.whenServerSays(/Rolled back to /);
    await fixture.assertWords('first');
  });
}

/** Short runs through all helper pods that move data, for each class that has them. */
export const COPY_AND_ROLL_BACK: readonly Scenario[] = Object.entries({
  redis: REDIS,
  postgres: POSTGRES,
  mariadb: MARIADB,
  mysql: MYSQL,
}).map(([id, subject]) => copiesAndRollsBack(id, subject));
