import { deepStrictEqual, rejects } from 'assert';
import { IMAGE, OF_KAFKA } from './kafka';
import { KafkaTools } from './tools';
import { KafkaSecureChart } from '../../../examples/kafka-secure/main';
import { showDrain, showScale } from '../columns';
import { example, startExample } from '../example';
import { whenScraped } from '../metrics';
import { Scenario } from '../scenario';
import { certificate, createSecret } from '../secrets';

export const kafkaGrow: Scenario = {
  name: 'kafka-grow',
  law: 'Kafka requires its password over TLS, serves metrics, takes writes during a drain, gives a fourth server a vote and a partition and takes both back, and an exported topic can be loaded again',
  ...OF_KAFKA,
  ownImages: new Map([[IMAGE, 'the JMX exporter']]),
  disturbs: true,
  slow: true,
  run: async (context) => {
    await createSecret(context, 'kafka-password', { password: 'open-sesame' });
    await createSecret(context, 'kafka-tls', certificate(example(context, KafkaSecureChart, { members: 4 }).declared.identity.tlsNames()));
    const set = await startExample(context, KafkaSecureChart, { imageWithExporter: IMAGE });
    const kafka = await KafkaTools.start(context, set.identity, '/tmp/client.properties');
    const voting = (...ids: number[]) => context.eventually(`${ids} to vote`, async () => deepStrictEqual((await kafka.voters()).map(({ id }) => id), ids));
    await context.exec('kafka-0', ['sh', '-c', 'sed "s/$PASSWORD/wrong/" /tmp/client.properties > /tmp/wrong.properties']);
    await rejects(kafka.run('topics', ['--list'], { config: '/tmp/wrong.properties' }), /Invalid username or password/);
    await whenScraped(context, 'kafka-0', 9404, /^kafka_server_ReplicaManager_Value\{name="UnderReplicatedPartitions",?\} 0/m);
    await kafka.createTopic('t');
    await kafka.produce('t', 'first');

    await showDrain(context, set, (await set.pod(2)).node, {
      away: async () => {
        await kafka.produce('t', 'drained');
        deepStrictEqual(await kafka.consume('t'), ['first', 'drained']);
      },
      back: async () => deepStrictEqual(await kafka.consume('t'), ['first', 'drained']),
    });

    await showScale(context, set, async ({ name: pod }) => {
      await context.eventually('the fourth controller to be added', () => kafka.run('metadata-quorum', ['add-controller'], { pod, config: '/tmp/server.properties' }));
      await voting(0, 1, 2, 3);
      await kafka.move('t', [3, 0, 1]);
      await kafka.produce('t', 'four');
      await kafka.move('t', [0, 1, 2]);
      const { directoryId } = (await kafka.voters())[3];
      await kafka.run('metadata-quorum', ['remove-controller', '--controller-id=3', `--controller-directory-id=${directoryId}`]);
    }, async () => {
      await voting(0, 1, 2);
      const exported = await kafka.consume('t');
      await kafka.createTopic('restored');
      await kafka.produce('restored', exported.join('\n'));
      deepStrictEqual(await kafka.consume('restored'), ['first', 'drained', 'four']);
    });
  },
};
