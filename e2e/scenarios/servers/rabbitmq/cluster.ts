import { deepStrictEqual, rejects } from 'assert';
import { rabbitMqImage } from './image';
import { RabbitMqChart } from '../../../../examples/rabbitmq/main';
import { Scenario } from '../../runner/scenario';
import { CURL_PACKAGES, curlImage, startCurl } from '../../support/curl';
import { example } from '../../support/example';
import { Ledger } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { followReadme } from '../../support/readme-steps';
import { secretValue } from '../../support/secrets';
import { showStopOfAll } from '../../support/stop-all';

const QUEUE = 'queues/%2F/words';

export const rabbitMqCluster: Scenario = {
  name: 'rabbitmq-cluster',
  description:
    'Three RabbitMQ nodes form one cluster, and keep the messages of a quorum queue through a rolling update, a stop of all pods and a lost disk',
  system: 'RabbitMQ',
  images: () => [rabbitMqImage(), curlImage()],
  packages: CURL_PACKAGES,
  slow: true,
  run: async (context) => {
    await followReadme(context, 'rabbitmq', 'secret');
    const login = `admin:${await secretValue(context, 'rabbitmq', 'password')}`;
    const set = await LiveSet.apply(context, example(context, RabbitMqChart));
    await set.whenComplete(900);
    const curl = await startCurl(context);
    const service = 'rabbitmq-client';
    const api = async (host: string, path: string, method = 'GET', body?: object) => {
      const content = body ? ['--json', JSON.stringify(body)] : [];
      const answer = await curl(['--user', login, '-X', method, ...content, `http://${host}:15672/api/${path}`]);
      return answer === '' ? undefined : JSON.parse(answer);
    };
    const nodes = set.identity.pods.map(({ fqdn }) => `rabbit@${fqdn}`);
    const whenQueueHasThreeCopies = () =>
      context.eventually('the queue to have a running copy on each node', async () => {
        const { type, online } = await api(service, QUEUE);
        deepStrictEqual([type, online.sort()], ['quorum', nodes]);
      });

    // Reading puts each message back, which RabbitMQ by default allows only 20 times.
    const queue = { durable: true, arguments: { 'x-delivery-limit': -1 } };
    await context.eventually('a queue to be declared', () => api(service, QUEUE, 'PUT', queue));
    await whenQueueHasThreeCopies();
    context.runs('rabbitmq', (await api(service, 'overview')).rabbitmq_version);
    await rejects(curl(['--user', 'guest:guest', `http://${service}:15672/api/overview`]), /401/);

    // A reader hides the messages from the others until it has put them back, so the nodes are asked in turn.
    let lastRead: Promise<unknown> = Promise.resolve();
    const peek = async (pod: string): Promise<string[]> => {
      const request = { count: 100, ackmode: 'ack_requeue_true', encoding: 'auto' };
      const messages: Array<{ payload: string }> = await api(`${pod}.rabbitmq`, `${QUEUE}/get`, 'POST', request);
      // A publisher that got no answer sends its message again.
      return [...new Set(messages.map(({ payload }) => payload))];
    };
    const ledger = new Ledger(context, set, {
      add: async (payload) => {
        const message = { routing_key: 'words', payload, payload_encoding: 'string', properties: {} };
        deepStrictEqual(await api(service, 'exchanges/%2F/amq.default/publish', 'POST', message), { routed: true });
      },
      read: (pod) => (lastRead = lastRead.catch(() => {}).then(() => peek(pod))) as Promise<string[]>,
    });
    await ledger.replicate('first');
    await ledger.showUpdate();
    await whenQueueHasThreeCopies();

    await showStopOfAll(context, set);
    await ledger.verify();
    await ledger.replicate('restarted');
    await whenQueueHasThreeCopies();

    const first = await set.pod(0);
    await set.loseDisk(first);
    await set.whenReplaced(first, 900);
    await ledger.replicate('emptied');
    await whenQueueHasThreeCopies();
  },
};
