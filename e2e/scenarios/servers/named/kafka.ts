import { deepStrictEqual } from 'assert';
import { startNamed } from './declaration';
import { showDisruptions } from './disruptions';
import { Software } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { showScale } from '../../support/columns';
import { OF_KAFKA } from '../kafka/kafka';
import { KafkaTools } from '../kafka/tools';

export const namedKafka: Scenario = {
  name: 'named-kafka',
  description:
    'the deprecated Software declaration of Kafka keeps every record through a deleted pod, a drain and an update, and a fourth broker takes a copy and gives it back',
  ...OF_KAFKA,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.KAFKA);
    const kafka = await KafkaTools.start(context, set.identity);
    await kafka.createTopic('t');
    const ledger = await showDisruptions(context, set, {
      add: (word) => kafka.produce('t', `word=${word};`),
      // A consumer reads from the leader; the files show each broker's own copy.
      read: async (pod) => [
        ...new Set(
          (await context.exec(pod, ['sh', '-c', 'cat /var/lib/kafka/data/logs/t-0/*.log'])).match(/(?<=word=)[\w-]+/g),
        ),
      ],
    });
    await showScale(
      set,
      async () => {
        await kafka.move('t', [0, 1, 2, 3]);
        await ledger.replicate('four');
        await kafka.move('t', [0, 1, 2]);
      },
      async () =>
        deepStrictEqual(await kafka.consume('t'), [
          'word=first;',
          'word=kafka-0-deleted;',
          'word=drained;',
          'word=updated;',
          'word=four;',
        ]),
    );
  },
};
