import { deepStrictEqual, notStrictEqual, rejects, strictEqual } from 'assert';
import { mongoDbImage } from './image';
import { MongoDbChart } from '../../../../examples/mongodb/main';
import { Scenario } from '../../runner/scenario';
import { showLess } from '../../support/columns';
import { loseDisk } from '../../support/disk';
import { startExample } from '../../support/example';
import { Ledger, wordsIn } from '../../support/ledger';
import { AWKWARD_PASSWORD, changeSecret, createSecret } from '../../support/secrets';

export const mongoDbReplicaSet: Scenario = {
  name: 'mongodb-replica-set',
  description:
    'MongoDB initiates one replica set by host names, requires its password, elects another primary during a drain, refills pod 0 after it lost its disk, takes a new password at a restart, and adds and removes a fourth member, which is not ready while it lags',
  system: 'MongoDB',
  images: () => [mongoDbImage()],
  disturbs: true,
  slow: true,
  run: async (context) => {
    let password = AWKWARD_PASSWORD.trim();
    const root = () => `root:${encodeURIComponent(password)}`;
    await createSecret(context, 'mongo-passwords', { root: password, key: 'sharedByTheMembers\n' });
    const set = await startExample(context, MongoDbChart);
    const shell = async (pod: string, address: string, script: string) =>
      (
        await context.exec(
          pod,
          ['mongosh', '--quiet', `mongodb://${address}&serverSelectionTimeoutMS=40000`, '--eval', script],
          120,
        )
      ).trim();
    const hosts = set.identity.peers('{fqdn}:27017');
    const onPrimary = async (script: string) => {
      const { name } = (await set.pods()).find(({ ready, ending }) => ready && !ending)!;
      return shell(name, `${root()}@${hosts}/shop?authSource=admin&replicaSet=rs0&w=majority`, script);
    };
    const primary = async () => Number(/^mongo-(\d+)\./.exec(await onPrimary('db.hello().primary'))![1]);
    const configuration = async () =>
      wordsIn(
        await onPrimary(
          'const { members, settings } = rs.conf(); `${members.map((m) => m.host)} ${settings.replicaSetId}`',
        ),
      );
    const ledger = new Ledger(context, set, {
      add: (word) => onPrimary(`db.words.replaceOne({ _id: "${word}" }, {}, { upsert: true })`),
      read: async (pod) =>
        wordsIn(
          await shell(
            pod,
            `${root()}@127.0.0.1/shop?authSource=admin&readPreference=nearest`,
            'db.words.distinct("_id").join(" ")',
          ),
        ),
    });
    context.runs('mongodb', /version v(\S+)/.exec(await context.exec('mongo-0', ['mongod', '--version']))![1]);
    await ledger.replicate('first');
    const first = await configuration();
    strictEqual(first[0], hosts);
    await rejects(shell('mongo-0', `${hosts}/shop?replicaSet=rs0`, 'db.words.findOne()'), /requires authentication/);

    const drained = await primary();
    await ledger.showDrain(await set.pod(drained));
    const elected = await primary();
    notStrictEqual(elected, drained);
    await ledger.showKill(await set.pod(elected));
    await loseDisk(context, set, await set.pod(0));
    password = `new ${password}`;
    await changeSecret(context, 'mongo-passwords', { root: password });
    await ledger.showUpdate();

    const fourth = `mongo-3.${set.identity.serviceFqdn}:27017`;
    await set.scale(4);
    await onPrimary(`rs.add("${fourth}")`);
    await set.whenComplete();
    const onFourth = (script: string) => shell('mongo-3', `${root()}@127.0.0.1/admin?readPreference=nearest`, script);
    await onFourth('db.fsyncLock()');
    await ledger.write('locked');
    await context.until(
      'the member that applies no writes not to be ready',
      180,
      async () => !(await set.pod(3)).ready,
    );
    await onFourth('db.fsyncUnlock()');
    await set.whenComplete();
    await ledger.verify();
    await context.eventually('the fourth member to be removed', () => onPrimary(`rs.remove("${fourth}")`));
    await showLess(set, () => ledger.replicate('three'));
    deepStrictEqual(await configuration(), first);
  },
};
