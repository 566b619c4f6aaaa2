// Tries `rehearse --hard` with the README's app, the server classes and the clustered examples.
import { strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { join } from 'path';
import { App, ChartProps, Size } from 'cdk8s';
import { HardRuns, Words, tolerances, wordOptions } from './hard-run';
import { seaweedImage } from './images';
import { copyRedisReplica, followRedisPartner, replaceEtcdMember, replaceGarageNode } from './manual-steps';
import { Stage } from './stage';
import { ElasticsearchChart } from '../../../../examples/elasticsearch/main';
import { EtcdChart } from '../../../../examples/etcd/main';
import { GarageChart } from '../../../../examples/garage/main';
import { MariaDbChart } from '../../../../examples/mariadb/main';
import { MongoDbChart } from '../../../../examples/mongodb/main';
import { RabbitMqChart } from '../../../../examples/rabbitmq/main';
import { RedisClusterChart } from '../../../../examples/redis-cluster/main';
import { RedisReplicationChart } from '../../../../examples/redis-replication/main';
import { SeaweedFsChart } from '../../../../examples/seaweedfs/main';
import { Credentials, Etcd, Postgres, Redis } from '../../../../src';
import { REHEARSE_SCRIPT } from '../../../../src/cli/templates/workload';
import type { Json } from '../../../../src/model/values/json';
import { STEP_TITLES, StepId } from '../../../../src/rehearse/step-ids';
import { JAVA_PACKAGES } from '../../../harness/build/java-libraries';
import { readmeProgram } from '../../../harness/build/readme-program';
import { staticBusybox } from '../../../harness/images/library';
import { PACKAGES as ALERTMANAGER_PACKAGES, alertmanagerImage } from '../../core/readme-app';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { elasticsearchImage } from '../../servers/elasticsearch/image';
import * as etcd from '../../servers/etcd/images';
import { garageImage } from '../../servers/garage/cluster';
import { mongoDbImage } from '../../servers/mongodb/image';
import { EXAMPLE_PROGRAMS, exampleImage as mariaDbImage } from '../../servers/mysql/mariadb';
import * as postgres from '../../servers/postgres/images';
import { rabbitMqImage } from '../../servers/rabbitmq/image';
import { clusterImage } from '../../servers/redis/cluster';
import * as redis from '../../servers/redis/images';
import { CURL_IMAGE, CURL_PACKAGES, curlImage } from '../../support/curl';
import { ExampleChart } from '../../support/example';
import { whenWaiting } from '../../support/readme-steps';

interface Server extends Words, Pick<Scenario, 'system' | 'images' | 'packages'> {
  readonly id: string;
  readonly title: string;
  readonly options?: readonly string[];
  /** The step that the server is known not to survive by itself. */
  readonly failsAt?: StepId;
  /** What an administrator does while the step "lost disk" waits. */
  readonly manualSteps?: (context: Context) => Promise<void>;
  /** Returns the file with the manifests. */
  synth(stage: Stage): string;
}

const PASSWORD = 'only-for-tests';
const ASYNCHRONOUS = '--allow-lost-writes';
const WITH_CURL = `--image=${CURL_IMAGE}`;
const CURL = 'curl -fsS --max-time 20';

const THREE_MEMBERS = {
  replicas: 3,
  storage: Size.gibibytes(1),
  credentials: Credentials.fromSecretName('login'),
};
const LOGIN = { login: { password: PASSWORD } };
const REDIS_WORDS = { write: 'redis-cli sadd words $WORD | grep -x 1', read: 'redis-cli smembers words' };
const ETCD_WORDS = {
  write: 'etcdctl put words/$WORD 1',
  read: 'etcdctl get --prefix words/ --keys-only --consistency=s',
};

const CLASSES: readonly Server[] = [
  {
    id: 'class-postgres',
    title: '`Postgres` with three members',
    system: 'Postgres',
    images: () => [postgres.serverImage(postgres.MAJOR_VERSIONS[18])],
    packages: postgres.POSTGRES_PACKAGES,
    synth: (stage) =>
      stage.synth(
        'app.yaml',
        (chart) => new Postgres(chart, 'postgres', { ...THREE_MEMBERS, version: postgres.MAJOR_VERSIONS[18] }),
      ),
    secrets: LOGIN,
    write: 'psql -c "CREATE TABLE $WORD AS SELECT 1 AS n"',
    read: 'psql -c "\\dt"',
  },
  {
    id: 'class-redis',
    title: '`Redis` with three members',
    system: 'Redis',
    images: () => [redis.serverImage('redis')],
    synth: (stage) =>
      stage.synth(
        'app.yaml',
        (chart) => new Redis(chart, 'redis', { ...THREE_MEMBERS, version: redis.VERSIONS.redis }),
      ),
    secrets: LOGIN,
    ...REDIS_WORDS,
  },
  {
    id: 'class-etcd',
    title: '`Etcd` with three members',
    system: 'etcd',
    images: () => [etcd.serverImage(), staticBusybox()],
    // Each call of etcdctl logs in, which must be cheap on a small machine.
    synth: (stage) =>
      stage.synth('app.yaml', (chart) => {
        const props = { ...THREE_MEMBERS, version: etcd.VERSION, settings: { 'bcrypt-cost': '4' } };
        new Etcd(chart, 'etcd', props).workload.addNetworkPolicy();
      }),
    secrets: LOGIN,
    ...ETCD_WORDS,
    // An empty member waits for an administrator, because it has forgotten its votes.
    failsAt: 'lost-disk',
  },
];

function ofExample(name: string, chart: ExampleChart<ChartProps>): Pick<Server, 'id' | 'title' | 'synth'> {
  return {
    id: `example-${name}`,
    title: `the example \`${name}\``,
    synth: (stage) => {
      const app = new App();
      new chart(app, 'example', { namespace: stage.namespace });
      return stage.write('app.yaml', app.synthYaml());
    },
  };
}

const ofSeaweedFs = (file: string) => readFileSync(join(__dirname, '../../../../examples/seaweedfs', file), 'utf8');

const MONGOSH =
  'mongosh --quiet "mongodb://root:$ROOT_PASSWORD@127.0.0.1/shop?authSource=admin&readPreference=nearest&serverSelectionTimeoutMS=20000" --eval';
const RABBITMQ = `${CURL} -u "$RABBITMQ_DEFAULT_USER:$RABBITMQ_DEFAULT_PASS" localhost:15672/api`;
const GARAGE = `${CURL} -H "Authorization: Bearer $GARAGE_ADMIN_TOKEN" localhost:3903/v2`;
/** Garage saves its peers once a minute, and can lose them if pods stop before that. The file has about 50 bytes for each. */
const GARAGE_HAS_SAVED_PEERS = '[ "$(wc -c < /var/lib/garage/meta/peer_list)" -gt 75 ]';

const EXAMPLES: readonly Server[] = [
  {
    ...ofExample('redis-replication', RedisReplicationChart),
    system: 'Redis',
    images: () => [clusterImage()],
    ...REDIS_WORDS,
    secrets: { 'redis-password': { password: PASSWORD } },
    options: [ASYNCHRONOUS],
    manualSteps: copyRedisReplica,
  },
  {
    ...ofExample('redis-cluster', RedisClusterChart),
    system: 'Redis Cluster',
    images: () => [clusterImage()],
    secrets: { 'redis-password': { password: PASSWORD } },
    write: 'redis-cli -c set $WORD 1 | grep -x OK',
    read: 'redis-cli --cluster call 127.0.0.1:6379 keys "*" --cluster-only-masters',
    options: [ASYNCHRONOUS],
    manualSteps: followRedisPartner,
  },
  {
    ...ofExample('etcd', EtcdChart),
    system: 'etcd',
    images: () => [etcd.serverImage(), etcd.clientImage()],
    ...ETCD_WORDS,
    options: [`--image=${etcd.CLIENT_IMAGE}`],
    manualSteps: replaceEtcdMember,
  },
  {
    ...ofExample('mariadb', MariaDbChart),
    system: 'MariaDB',
    images: () => [mariaDbImage()],
    packages: EXAMPLE_PROGRAMS,
    secrets: { 'mariadb-passwords': { root: PASSWORD, replication: `${PASSWORD}-2` } },
    // Unlike an application, root could also write to a read-only replica.
    write: `[ "$POD_ORDINAL" = 0 ] && mariadb -uroot -e "CREATE DATABASE IF NOT EXISTS shop; CREATE TABLE IF NOT EXISTS shop.words (word TEXT); INSERT INTO shop.words VALUES ('$WORD')"`,
    read: 'mariadb -uroot -e "SELECT * FROM shop.words"',
    options: [ASYNCHRONOUS],
  },
  {
    ...ofExample('mongodb', MongoDbChart),
    system: 'MongoDB',
    images: () => [mongoDbImage()],
    secrets: { 'mongo-passwords': { root: PASSWORD, key: 'sharedByTheMembers' } },
    write: `${MONGOSH} "db.words.insertOne({ _id: '$WORD' })"`,
    read: `${MONGOSH} "db.words.distinct('_id').join()"`,
  },
  {
    ...ofExample('elasticsearch', ElasticsearchChart),
    system: 'Elasticsearch',
    images: () => [elasticsearchImage(), curlImage()],
    packages: new Map([...JAVA_PACKAGES, ...CURL_PACKAGES]),
    write: `${CURL} --json {} localhost:9200/words/_doc/$WORD`,
    read: `${CURL} 'localhost:9200/words/_search?size=10000&preference=_local'`,
    options: [WITH_CURL],
  },
  {
    ...ofExample('rabbitmq', RabbitMqChart),
    system: 'RabbitMQ',
    images: () => [rabbitMqImage(), curlImage()],
    packages: CURL_PACKAGES,
    secrets: { rabbitmq: { username: 'tester', password: PASSWORD, cookie: 'onlyfortests2' } },
    // Reading puts each message back, which RabbitMQ by default allows only 20 times.
    write: `${RABBITMQ}/queues/%2F/words -X PUT --json '{"durable":true,"arguments":{"x-delivery-limit":-1}}' &&
      ${RABBITMQ}/exchanges/%2F/amq.default/publish --json '{"routing_key":"words","payload":"'$WORD'","payload_encoding":"string","properties":{}}' | grep true`,
    read: `${RABBITMQ}/queues/%2F/words/get --json '{"count":10000,"ackmode":"ack_requeue_true","encoding":"auto"}'`,
    options: [WITH_CURL],
  },
  {
    ...ofExample('garage', GarageChart),
    system: 'Garage',
    images: () => [garageImage(), staticBusybox(), curlImage()],
    packages: CURL_PACKAGES,
    secrets: { garage: { 'rpc-secret': '5d'.repeat(32), 'admin-token': PASSWORD } },
    write: `${GARAGE}/CreateBucket --json '{"globalAlias":"'$WORD'"}'`,
    read: `${GARAGE_HAS_SAVED_PEERS} && ${GARAGE}/ListBuckets`,
    options: [WITH_CURL],
    manualSteps: replaceGarageNode,
  },
  {
    ...ofExample('seaweedfs', SeaweedFsChart),
    system: 'SeaweedFS',
    images: () => [seaweedImage()],
    write: ofSeaweedFs('write.sh'),
    read: ofSeaweedFs('read.sh'),
    options: ['--stateful-set=volume'],
  },
];

function scenarioOf(server: Server): Scenario {
  const { id, system, images, packages, options = [], failsAt, manualSteps } = server;
  const title = manualSteps ? `${server.title} with the manual steps for a lost disk` : server.title;
  const command = ['rehearse --hard', ...tolerances(options)].join(' ');
  const verdict = failsAt ? `fails ${title} in the step "${STEP_TITLES[failsAt]}"` : `passes ${title}`;
  return {
    name: `rehearse-hard-${id}`,
    description: `\`${command}\` ${verdict}`,
    system,
    images,
    packages,
    slow: true,
    run: async (context) => {
      const stage = await Stage.of(context);
      const args = [server.synth(stage), ...wordOptions(stage, server), ...options];
      const rehearsing = new HardRuns(stage, id, title)
        .run(args)
        .then(({ failure }) => strictEqual(failure?.step, failsAt));
      await Promise.all([rehearsing, manualSteps && afterLostDisk(stage.inside(), manualSteps)]);
    },
  };
}

/** The rehearsal keeps writing during the manual steps, and reads every word after them. */
async function afterLostDisk(context: Context, manualSteps: (context: Context) => Promise<void>): Promise<void> {
  const items = async (resource: string): Promise<Json[]> => (await context.client.get(context.path(resource))).items;
  const firstClaimId = async (): Promise<string | undefined> =>
    (await items('persistentvolumeclaims')).find(({ metadata }) => /^data-.*-0$/.test(metadata.name))?.metadata.uid;
  const original = await context.until('the first PVC', 600, firstClaimId, 1000);
  await context.until('its successor', 3600, async () => ((await firstClaimId()) ?? original) !== original, 1000);
  const [set] = await items('apps/v1/statefulsets');
  await whenWaiting(context, `${set.metadata.name}-0`);
  await manualSteps(context);
}

const readme: Scenario = {
  name: 'rehearse-hard-readme',
  description: "`rehearse --hard --allow-lost-writes` passes the README's app in less than five minutes",
  system: 'Alertmanager',
  images: () => [alertmanagerImage()],
  packages: ALERTMANAGER_PACKAGES,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    stage.synthProgram('dist/my-app.k8s.yaml', readmeProgram());
    const start = performance.now();
    const { result } = await new HardRuns(stage, 'readme', "the README's app").run([ASYNCHRONOUS], REHEARSE_SCRIPT);
    strictEqual(result, 'passed');
    context.measure('the rehearsal with its clean-up', (performance.now() - start) / 1000, 300);
  },
};

export const HARD_REHEARSALS: readonly Scenario[] = [readme, ...[...CLASSES, ...EXAMPLES].map(scenarioOf)];
