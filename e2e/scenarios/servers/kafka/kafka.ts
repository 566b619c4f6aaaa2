import { resolve } from 'path';
import { JAVA_PACKAGES, javaLibraries } from '../../../harness/build/java-libraries';
import { Image } from '../../../harness/images/image';
import { java } from '../../../harness/images/java';
import { busybox } from '../../../harness/images/library';
import { Scenario } from '../../runner/scenario';

export const VERSION = '4.3.1';
const SCRIPT = resolve(__dirname, '../../../harness/images/kafka/kafka-class.sh');
export const COMMANDS = [
  'server-start',
  'storage',
  'topics',
  'console-producer',
  'console-consumer',
  'metadata-quorum',
  'reassign-partitions',
  'cluster',
  'configs',
  'delete-records',
  'features',
  'leader-election',
] as const;
/** The timeout of a command in seconds. Each command starts its own JVM. */
export const COMMAND = 180;

/**
 * An image with the jars of this Kafka version, and one small script in place of those in its bin/. Like apache/kafka's
 * docker/jvm/Dockerfile, it has BusyBox, bash and the user 1000.
 */
export function kafkaImage(version?: string): Image {
  const [shell, runtime] = [busybox(), java()];
  return {
    name: `apache/kafka:${version ?? VERSION}`,
    programs: {
      ...shell.programs,
      ...runtime.programs,
      '/bin/bash': '/bin/bash',
      '/etc/kafka/docker/run': resolve(SCRIPT, '..', 'run.sh'),
      ...Object.fromEntries(COMMANDS.map((name) => [`/opt/kafka/bin/kafka-${name}.sh`, SCRIPT])),
    },
    links: { ...shell.links, ...runtime.links },
    folders: { ...runtime.folders, '/opt/kafka/libs': javaLibraries('kafka', version) },
    user: '1000:1000',
  };
}

/** The fields that all Kafka scenarios share. */
export const OF_KAFKA: Pick<Scenario, 'system' | 'images' | 'packages'> = {
  system: 'Kafka',
  images: () => [kafkaImage()],
  packages: JAVA_PACKAGES,
};

export interface Voter {
  readonly id: number;
  readonly directoryId: string;
}

/** Reads `kafka-metadata-quorum.sh describe --status`. */
export function votersIn(status: string): Voter[] {
  const [, voters] = /^CurrentVoters:\s*(\[.*\])$/m.exec(status)!;
  return JSON.parse(voters)
    .map(({ id, directoryId }: Voter) => ({ id, directoryId }))
    .sort((one: Voter, other: Voter) => one.id - other.id);
}
