import { deepStrictEqual, match, notStrictEqual, ok, strictEqual } from 'assert';
import { Kafka, OF_KAFKA } from './kafka';
import { KafkaChart } from '../../../examples/kafka/main';
import { showKill, showUpdate } from '../columns';
import { startExample } from '../example';
import { restart } from '../rollout';
import { Scenario } from '../scenario';

/** A broker with the number of another one, on the disk of the first. */
const OTHER = `sed 's/^node.id=.*/node.id=7/' /tmp/server.properties > /tmp/other.properties
/opt/kafka/bin/kafka-server-start.sh /tmp/other.properties 2>&1 || true`;

export const kafkaQuorum: Scenario = {
  name: 'kafka-quorum',
  law: 'Kafka founds a quorum whose ids follow from names, refuses the disk of another member, and loses no acknowledged record when a broker is killed or all are updated',
  ...OF_KAFKA,
  run: async (context) => {
    const set = await startExample(context, KafkaChart);
    const { pods, clusterId } = set.identity;
    const kafka = await Kafka.start(context, set.identity);
    const voters = pods.map(({ ordinal, id }) => ({ id: ordinal, directoryId: id }));
    deepStrictEqual(await kafka.voters(), voters);
    for (const { name, ordinal } of pods) {
      const stored = await kafka.stored(name);
      match(stored, new RegExp(`^node\\.id=${ordinal}$`, 'm'));
      strictEqual(stored.includes(`cluster.id=${clusterId}`), true);
    }
    await kafka.createTopic('t');
    await kafka.produce('t', 'first');
    deepStrictEqual(await kafka.consume('t'), ['first']);
    context.shows('members see each other');
    match(await context.exec('kafka-0', ['sh', '-c', OTHER], 90), /Stored node id 0 doesn't match previous node id 7/);

    const killed = await set.pod(1);
    await showKill(context, set, killed, {
      away: () => kafka.produce('t', 'while one is away'),
      back: async (after) => {
        notStrictEqual(after.address, killed.address);
        deepStrictEqual(await kafka.voters(), voters);
      },
    }, 180);
    // It is ready when it has caught up: the next one may go at once.
    strictEqual(await set.evict(await set.pod(2)), 201);
    strictEqual(await set.evict(await set.pod(0)), 429, 'a second broker may go while one is away');
    await kafka.produce('t', 'while one is evicted');
    await set.whenComplete();

    const written = ['first', 'while one is away', 'while one is evicted'];
    const writeAndRead = async (value: string) => {
      await kafka.produce('t', value);
      written.push(value);
      await context.eventually('every record to be read', async () => deepStrictEqual(await kafka.consume('t'), written));
    };
    let updating = true;
    let traffic = Promise.resolve();
    await showUpdate(context, set, async () => {
      await restart(context, set);
      traffic = (async () => {
        while (updating) await writeAndRead(`during the update, ${written.length}`);
      })();
      // It is awaited below, unless the update fails first.
      traffic.catch(() => undefined);
    }, async () => {
      updating = false;
      ok(written.length > 3, 'no record was acknowledged during the update');
      await traffic;
      await writeAndRead('after the update');
      deepStrictEqual(await kafka.voters(), voters);
    }, 600).finally(() => { updating = false; });
  },
};
