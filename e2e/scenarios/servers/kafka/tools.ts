import { deepStrictEqual } from 'assert';
import { COMMAND, COMMANDS } from './kafka';
import { StatefulIdentity } from '../../../../src';
import { Context } from '../../runner/context';

/** Kafka's command line tools in pod 0. */
export class KafkaTools {
  public static async start(context: Context, identity: StatefulIdentity): Promise<KafkaTools> {
    const kafka = new KafkaTools(context, `${identity.pod(0).fqdn}:9092`);
    context.runs('kafka', (await kafka.run('topics', ['--version'])).trim().split(' ')[0]);
    return kafka;
  }

  private constructor(
    private readonly context: Context,
    private readonly broker: string,
  ) {}

  /** Runs a Kafka command, and returns its output. */
  public run(command: (typeof COMMANDS)[number], args: readonly string[], input?: string): Promise<string> {
    return this.context.exec(
      'kafka-0',
      [`/opt/kafka/bin/kafka-${command}.sh`, '--bootstrap-server', this.broker, ...args],
      COMMAND,
      input,
    );
  }

  /** Writes a record for each line. All in-sync replicas, and at least two, must acknowledge it. */
  public produce(topic: string, input: string): Promise<void> {
    const args = ['--topic', topic, '--sync', '--command-property', 'acks=all'];
    return this.context.eventually(`${JSON.stringify(input)} to be acknowledged`, () =>
      this.run('console-producer', args, input),
    );
  }

  /** Reads all records from the beginning. A record can appear twice if its acknowledgement was lost. */
  public async consume(topic: string): Promise<readonly string[]> {
    const read = await this.context.until(
      `records of ${topic}`,
      180,
      async () =>
        (await this.run('console-consumer', ['--topic', topic, '--from-beginning', '--timeout-ms', '20000'])).trim() ||
        undefined,
    );
    return [...new Set(read.split('\n'))];
  }

  public createTopic(topic: string): Promise<void> {
    return this.context.eventually(`the topic ${topic}`, () =>
      this.run('topics', ['--create', '--if-not-exists', '--topic', topic, '--partitions', '1']),
    );
  }

  /** Moves the one partition of a topic, and waits until exactly these brokers have all of it. */
  public async move(topic: string, replicas: readonly number[]): Promise<void> {
    await this.context.exec(
      'kafka-0',
      ['tee', '/tmp/plan.json'],
      COMMAND,
      JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas }] }),
    );
    await this.run('reassign-partitions', ['--execute', '--reassignment-json-file', '/tmp/plan.json']);
    await this.context.eventually(`${topic} to be on ${replicas}`, async () => {
      const [, inSync] = /Isr: (\S+)/.exec(await this.run('topics', ['--describe', '--topic', topic]))!;
      deepStrictEqual(new Set(inSync.split(',').map(Number)), new Set(replicas));
    });
  }
}
