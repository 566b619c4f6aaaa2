import { deepStrictEqual, ok } from 'assert';
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { NATS_BOX, NATS_DRIVER, VERSION } from './driver';
import { Members, StatefulWorkload } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { LiveSet } from '../../support/live-set';

const CONFIG = '/etc/nats/nats.conf';

/** JetStream needs a unique `server_name`, and stores it with the data. The other members join through the first two. */
function declare(chart: Chart, replicas: number, connections: number): StatefulWorkload {
  const members = Members.independent({ bootstrapTogether: true });
  const terminationGracePeriod = Duration.seconds(5);
  const nats = new StatefulWorkload(chart, 'nats', {
    replicas,
    ordinalsStart: 1,
    runAs: 1000,
    members,
    terminationGracePeriod,
  });
  const server = nats.addContainer({
    image: `nats:${VERSION}-alpine`,
    args: ['--config', CONFIG],
    ports: [
      { name: 'client', number: 4222 },
      { name: 'cluster', number: 6222 },
      { name: 'monitor', number: 8222 },
    ],
    readiness: kplus.Probe.fromHttpGet('/healthz', { port: 8222, periodSeconds: Duration.seconds(2) }),
  });
  nats.addContainer({ name: 'client', image: NATS_BOX, command: ['sleep', '3600'] });
  nats.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/data');
  const template = (name: string): string => `server_name: ${name}
http_port: 8222
max_connections: ${connections}
jetstream { store_dir: /data, max_file_store: 100MB, max_memory_store: 1MB }
cluster { name: files, port: 6222, routes: ["nats://${nats.fqdn(1)}:6222", "nats://${nats.fqdn(2)}:6222"] }
`;
  nats.addPodFile(CONFIG, template('node-{ordinal+100}'), { overrides: [{ ordinal: 1, template: template('first') }] });
  return nats;
}

export const podFiles: Scenario = {
  name: 'pod-files',
  description:
    'each NATS server reads its name from a file of addPodFile(), a scale-up restarts no pod, a changed text restarts all, and every member returns the stored message',
  system: 'NATS',
  slow: true,
  images: NATS_DRIVER.images,
  run: async (context) => {
    const rendered = (replicas: number, connections: number) =>
      context.synth((chart) => declare(chart, replicas, connections));
    const nats = (pod: string, ...args: string[]) =>
      context.kubectl.run([
        'exec',
        `--namespace=${context.namespace}`,
        pod,
        '--container=client',
        '--',
        'nats',
        ...args,
      ]);
    const settingsOf = async ({ name }: { name: string }): Promise<string> => {
      const settings = JSON.parse(await context.exec(name, ['wget', '-q', '-O', '-', 'http://127.0.0.1:8222/varz']));
      return `${settings.server_name} ${settings.max_connections}`;
    };

    const started = await (await LiveSet.start(context, rendered(3, 100))).pods();
    await context.eventually('the stream to be created', () =>
      nats('nats-1', 'stream', 'add', 'words', '--subjects=words', '--replicas=3', '--defaults'),
    );
    await context.eventually('the message to be stored', () =>
      nats('nats-1', 'publish', '--jetstream', 'words', 'kept-word'),
    );

    context.step('a scale-up');
    const scaled = await (await LiveSet.apply(context, rendered(4, 100))).whenComplete(240);
    deepStrictEqual(
      scaled.slice(0, 3).map(({ uid }) => uid),
      started.map(({ uid }) => uid),
    );
    deepStrictEqual(await Promise.all(scaled.map(settingsOf)), [
      'first 100',
      'node-102 100',
      'node-103 100',
      'node-104 100',
    ]);

    context.step('a changed text');
    const set = await LiveSet.apply(context, rendered(4, 200));
    const changed = await Promise.all(scaled.map((pod) => set.whenReplaced(pod, 600)));
    deepStrictEqual(await Promise.all(changed.map(settingsOf)), [
      'first 200',
      'node-102 200',
      'node-103 200',
      'node-104 200',
    ]);
    for (const { name } of changed) {
      await context.eventually(`${name} to return the message`, async () => {
        ok((await nats(name, 'stream', 'get', 'words', '1')).includes('kept-word'));
      });
    }
  },
};
