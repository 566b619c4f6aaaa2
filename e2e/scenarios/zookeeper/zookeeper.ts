import { createHash } from 'crypto';
import { join, resolve } from 'path';
import { ZooKeeperChart, ZooKeeperChartProps } from '../../../examples/zookeeper/main';
import { StatefulIdentity } from '../../../src';
import { JAVA_PACKAGES, javaLibraries } from '../../build/java-libraries';
import { Image } from '../../images/image';
import { java } from '../../images/java';
import { busybox } from '../../images/library';
import { startClient } from '../client-pod';
import { Context } from '../context';
import { startExample } from '../example';
import { LiveSet } from '../live-set';
import { Scenario } from '../scenario';

const IMAGE = 'zookeeper:3.9.4';
const SCRIPTS = resolve(__dirname, '..', '..', 'images', 'zookeeper');
const PASSWORD = 'open-sesame';
/** The release writes what it does to the console, as this has it. */
const LOGGING = `<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{ISO8601} %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
</configuration>
`;

/** The image that the example names: the jars of that version, with small scripts in place of the published ones. */
export function zooKeeperImage(name = IMAGE): Image {
  const [shell, runtime] = [busybox(), java()];
  return {
    name,
    programs: {
      ...shell.programs,
      ...runtime.programs,
      '/docker-entrypoint.sh': join(SCRIPTS, 'docker-entrypoint.sh'),
      '/usr/local/bin/zkServer.sh': join(SCRIPTS, 'zkServer.sh'),
      '/usr/local/bin/zkCli.sh': join(SCRIPTS, 'zkCli.sh'),
    },
    links: { ...shell.links, ...runtime.links },
    folders: { ...runtime.folders, '/opt/zookeeper': javaLibraries('zookeeper') },
    texts: { '/conf/logback.xml': LOGGING },
    writable: ['/conf'],
  };
}

/** What every scenario of ZooKeeper is. */
export const OF_ZOOKEEPER: Pick<Scenario, 'system' | 'images' | 'packages'> = {
  system: 'ZooKeeper',
  images: () => [zooKeeperImage()],
  packages: JAVA_PACKAGES,
};

/** Applies the example, with the Secret that its README asks for, and waits until every server is ready. */
export async function startZooKeeper(context: Context, props?: ZooKeeperChartProps): Promise<LiveSet> {
  const digest = `super:${createHash('sha1').update(`super:${PASSWORD}`).digest('base64')}`;
  await context.client.create({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'zookeeper-super', namespace: context.namespace }, stringData: { digest } });
  return startExample(context, ZooKeeperChart, props);
}

/** The command line of ZooKeeper in a pod of its own, which knows the servers by their full names. */
export class ZooKeeper {
  public static async start(context: Context, { pods }: StatefulIdentity): Promise<ZooKeeper> {
    const client = await startClient(context, IMAGE);
    const version = await context.exec('zookeeper-0', ['sh', '-c', 'echo srvr | nc 127.0.0.1 2181']);
    context.runs('zookeeper', /version: ([\d.]+)/.exec(version)![1]);
    return new ZooKeeper(context, client, pods.map(({ fqdn }) => `${fqdn}:2181`).join());
  }

  private constructor(private readonly context: Context, private readonly client: string, private readonly servers: string) {}

  /** Writes a node, as soon as a majority takes it; a try whose answer was lost may have written it. */
  public async write(path: string, value: string): Promise<void> {
    const written = [`Created ${path}`, `Node already exists: ${path}`];
    await this.context.until(`${path} to be written`, 120, async () => written.includes(await this.ask(this.servers, ['create', path, value])));
  }

  /** Waits until one server has a node with this value: its old address is remembered for half a minute, and it may have to catch up. */
  public async held(server: string, path: string, value: string): Promise<void> {
    const address = this.servers.split(',').find((each) => each.startsWith(`${server}.`))!;
    await this.context.until(`${server} to have ${path}`, 120, async () => await this.ask(address, ['get', path]) === value);
  }

  /** Changes the members of the running ensemble, as the super user. */
  public async reconfigure(...change: string[]): Promise<void> {
    const script = 'printf "%s\\n" "addauth digest super:$0" "reconfig $1" quit | zkCli.sh -server "$2" 2>&1 || true';
    await this.context.until(`reconfig ${change.join(' ')} to be taken`, 120, async () => {
      const said = await this.context.exec(this.client, ['sh', '-c', script, PASSWORD, change.join(' '), this.servers], 60);
      const taken = said.includes('Committed new configuration');
      if (!taken) this.context.step(`reconfig ${change.join(' ')}: ${answerIn(said)}`);
      return taken;
    });
  }

  /** What each server is to the others, by its pod. */
  public async modes(pods: readonly string[]): Promise<readonly string[]> {
    return Promise.all(pods.map(async (pod) => modeIn(await this.context.exec(pod, ['sh', '-c', 'echo srvr | nc 127.0.0.1 2181']))));
  }

  private async ask(servers: string, command: readonly string[]): Promise<string> {
    // It ends with 1 where a command fails; what it says is what counts.
    const script = 'zkCli.sh -server "$@" 2>&1 || true';
    return answerIn(await this.context.exec(this.client, ['sh', '-c', script, 'ask', servers, ...command], 60));
  }
}

/** What the command line prints last that is neither a line of its log nor an event of its connection. */
export function answerIn(output: string): string {
  return output.split('\n').filter((line) => !/^(\s*$|\d{4}-\d\d-\d\d |WATCHER::|WatchedEvent )/.test(line)).pop() ?? '';
}

/** Reads what `srvr` answers: `leader`, `follower`, or nothing where no majority is there. */
export function modeIn(answer: string): string {
  return /^Mode: (\w+)$/m.exec(answer)?.[1] ?? '';
}
