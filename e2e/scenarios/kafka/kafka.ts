import { resolve } from 'path';
import { StatefulIdentity } from '../../../src';
import { JAVA_PACKAGES, javaLibraries } from '../../build/java-libraries';
import { Image } from '../../images/image';
import { java } from '../../images/java';
import { busybox } from '../../images/library';
import { startClient } from '../client-pod';
import { Context } from '../context';
import { Scenario } from '../scenario';

export const IMAGE = 'apache/kafka:4.3.1';
const SCRIPT = resolve(__dirname, '..', '..', 'images', 'kafka', 'kafka-class.sh');
export const COMMANDS = ['server-start', 'storage', 'topics', 'console-producer', 'console-consumer', 'metadata-quorum', 'reassign-partitions'] as const;
/** Seconds for a command, each of which starts a Java of its own. */
export const COMMAND = 180;

/** The image that the example names: the jars of that version, with one small script for those of its bin/, and the JMX exporter. */
function kafkaImage(): Image {
  const [shell, runtime] = [busybox(), java()];
  return {
    name: IMAGE,
    programs: {
      ...shell.programs,
      ...runtime.programs,
      '/etc/kafka/docker/run': resolve(SCRIPT, '..', 'run.sh'),
      ...Object.fromEntries(COMMANDS.map((name) => [`/opt/kafka/bin/kafka-${name}.sh`, SCRIPT])),
    },
    links: { ...shell.links, ...runtime.links },
    folders: { ...runtime.folders, '/opt/kafka/libs': javaLibraries('kafka'), '/opt/jmx': javaLibraries('jmx-exporter') },
  };
}

/** What every scenario of Kafka is. */
export const OF_KAFKA: Pick<Scenario, 'system' | 'images' | 'packages'> = { system: 'Kafka', images: () => [kafkaImage()], packages: JAVA_PACKAGES };

export interface Voter {
  readonly id: number;
  readonly directoryId: string;
}

/** Kafka's command lines in a pod of their own, which know the brokers by their full names. */
export class Kafka {
  public static async start(context: Context, { pods }: StatefulIdentity): Promise<Kafka> {
    const client = await startClient(context, IMAGE);
    const kafka = new Kafka(context, client, pods.map(({ fqdn }) => `${fqdn}:9092`).join());
    context.runs('kafka', (await kafka.run('topics', '--version')).split(' ')[0]);
    return kafka;
  }

  private constructor(private readonly context: Context, private readonly client: string, private readonly brokers: string) {}

  /** What a command prints. */
  public async run(command: typeof COMMANDS[number], ...args: string[]): Promise<string> {
    return (await this.context.exec(this.client, [`/opt/kafka/bin/kafka-${command}.sh`, ...args], COMMAND)).trim();
  }

  /** Writes a record, acknowledged by every copy that is there, and by two at least. */
  public async produce(topic: string, value: string): Promise<void> {
    const script = 'echo "$0" | /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server "$1" --topic "$2" --command-property acks=all 2>&1';
    await this.context.until(`"${value}" to be acknowledged`, 180, async () => {
      const said = await this.context.exec(this.client, ['sh', '-c', script, value, this.brokers, topic], COMMAND);
      return !/ERROR|WARN/.test(said);
    });
  }

  /** All records from the first one on; one whose answer was lost may stand there twice. */
  public async consume(topic: string): Promise<readonly string[]> {
    const script = '/opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server "$0" --topic "$1" --from-beginning --timeout-ms 20000 2>/dev/null || true';
    const read = await this.context.exec(this.client, ['sh', '-c', script, this.brokers, topic], COMMAND);
    return [...new Set(read.trim().split('\n'))];
  }

  public createTopic(topic: string): Promise<string> {
    return this.run('topics', '--bootstrap-server', this.brokers, '--create', '--topic', topic, '--partitions', '1');
  }

  /** Who votes, by id. */
  public async voters(): Promise<readonly Voter[]> {
    return votersIn(await this.run('metadata-quorum', '--bootstrap-server', this.brokers, 'describe', '--status'));
  }

  /** What a broker has written down about itself. */
  public async stored(pod: string): Promise<string> {
    return this.context.exec(pod, ['cat', '/var/lib/kafka/data/logs/meta.properties']);
  }
}

/** Reads `kafka-metadata-quorum.sh describe --status`. */
export function votersIn(status: string): Voter[] {
  const [, voters] = /^CurrentVoters:\s*(\[.*\])$/m.exec(status)!;
  return JSON.parse(voters).map(({ id, directoryId }: Voter) => ({ id, directoryId })).sort((one: Voter, other: Voter) => one.id - other.id);
}
