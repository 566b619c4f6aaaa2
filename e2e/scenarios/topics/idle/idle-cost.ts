import { deepStrictEqual, ok } from 'assert';
import { Chart, Size } from 'cdk8s';
import { ProcessorTime, loadBetween, processorTime } from './processor-time';
import { Credentials, MySql, Postgres, Redis, StatefulServer } from '../../../../src';
import { staticBusybox } from '../../../harness/images/library';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { VERSION as MYSQL_VERSION, mySqlImage } from '../../servers/mysql/mysql';
import { POSTGRES_PACKAGES, serverImage as postgresImage } from '../../servers/postgres/images';
import { VERSIONS, serverImage as redisImage } from '../../servers/redis/images';
import { LiveSet } from '../../support/live-set';
import { createSecret } from '../../support/secrets';

/** The limit for probes and helper loops, in percent of one core. */
const MOST_FOR_HELPERS = 2;
/** A multiple of the periods of all probes and loops. */
const SECONDS_MEASURED = 60;
const SECONDS_TO_START = 480;
const POSTGRES_VERSION = '17.10';

const credentials = Credentials.fromSecretName('password');
const PROPS = { storage: Size.gibibytes(1), credentials };

function oneAndThree(Server: typeof Redis | typeof Postgres | typeof MySql, version: string, chart: Chart) {
  return [
    new Server(chart, 'one', { ...PROPS, version, replicas: 1 }),
    new Server(chart, 'three', { ...PROPS, version, replicas: 3 }),
  ];
}

/** The benchmark of what our probes and loops cost. */
export const IDLE_COST: readonly Scenario[] = [
  {
    ...idleCost('Redis', (chart) => [
      ...oneAndThree(Redis, VERSIONS.redis, chart),
      new Redis(chart, 'failover', { ...PROPS, version: VERSIONS.redis, sentinel: {} }),
      Redis.cache(chart, 'cache', { version: VERSIONS.redis, memory: Size.mebibytes(256), credentials }),
    ]),
    images: () => [redisImage('redis')],
  },
  {
    ...idleCost('Postgres', (chart) => oneAndThree(Postgres, POSTGRES_VERSION, chart)),
    images: () => [postgresImage(POSTGRES_VERSION)],
    packages: POSTGRES_PACKAGES,
  },
  {
    ...idleCost('MySQL', (chart) => oneAndThree(MySql, MYSQL_VERSION, chart)),
    images: () => [mySqlImage(), staticBusybox()],
  },
];

function idleCost(system: string, declare: (chart: Chart) => StatefulServer[]): Scenario {
  return {
    name: `idle-cost-${system.toLowerCase()}`,
    description: `the probes and helper loops of each idle member of ${system} use less than ${MOST_FOR_HELPERS} % of a core`,
    system,
    ours: true,
    slow: true,
    // This also makes it run first. After two hours of other scenarios, the same scripts take a fifth more CPU time.
    alone: 'cluster',
    run: async (context) => {
      await createSecret(context, 'password', { password: 'idle-password' });
      const { declared, objects } = context.synth(declare);
      await context.apply({ objects });
      const pods: string[] = [];
      for (const { workload } of declared) {
        const set = await LiveSet.apply(context, { declared: workload, objects: [] });
        pods.push(...(await set.whenComplete(SECONDS_TO_START)).map(({ name }) => name));
      }
      await measure(context, pods);
    },
  };
}

async function measure(context: Context, pods: readonly string[]): Promise<void> {
  const containersNow = () => Promise.all(pods.map((pod) => readyContainers(context, pod)));
  const containers = await containersNow();
  const before: ProcessorTime[] = containers.map(processorTime);
  await context.pause(SECONDS_MEASURED);
  const loads = containers.map((ids, index) => loadBetween(before[index], processorTime(ids)));
  deepStrictEqual(await containersNow(), containers, 'a container has restarted');
  ok(
    before.every(({ servers }) => servers.size > 0),
    'no process of the server was found',
  );

  loads.forEach(({ helpers, server }, index) =>
    context.step(`${pods[index]}: probes and loops ${helpers.toFixed(2)} %, the server itself ${server.toFixed(2)} %`),
  );
  const costly = pods.filter((_, index) => loads[index].helpers >= MOST_FOR_HELPERS);
  deepStrictEqual(costly, [], `${costly.join(', ')}: not below ${MOST_FOR_HELPERS} % of a core`);
}

async function readyContainers(context: Context, pod: string): Promise<string[]> {
  const { status } = await context.client.get(context.path(`pods/${pod}`));
  return status.containerStatuses.map(({ ready, containerID }: { ready: boolean; containerID: string }) => {
    ok(ready, `${pod} is no longer ready`);
    return containerID.split('//')[1];
  });
}
