// Runs the examples and the steps of the guide to stable addresses, with servers that store IP addresses.
import { deepStrictEqual, doesNotMatch, notDeepStrictEqual } from 'assert';
import { GuideServer, declarePeerExample, peerExample, withPodAddresses } from '../../harness/build/peer-guide';
import { Image } from '../../harness/images/image';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { restart, whenUpdated } from '../support/rollout';
import { consulImage, nomadImage } from '../topics/rehearse/images';

interface RaftServer {
  readonly id: GuideServer;
  readonly title: string;
  readonly image: () => Image;
  readonly write: (word: string) => string;
  readonly read: string;
}

const SERVERS: readonly RaftServer[] = [
  {
    id: 'nomad',
    title: 'Nomad',
    image: nomadImage,
    write: (word) => `wget -qO- --post-data '{"Items":{"v":"1"}}' http://127.0.0.1:4646/v1/var/${word}`,
    read: 'wget -qO- http://127.0.0.1:4646/v1/vars',
  },
  {
    id: 'consul',
    title: 'Consul',
    image: consulImage,
    write: (word) => `consul kv put ${word} 1`,
    read: "wget -qO- 'http://127.0.0.1:8500/v1/kv/?keys&consistent'",
  },
];
/** Seconds for a step on a busy machine. */
const LIMIT = 420;

class Cluster {
  private readonly words: string[] = [];
  private set!: LiveSet;

  public constructor(
    private readonly context: Context,
    private readonly server: RaftServer,
  ) {}

  public async apply(code: string): Promise<void> {
    const rendered = this.context.synth((chart) => declarePeerExample(chart, this.server.id, code));
    this.set = await LiveSet.apply(this.context, rendered);
  }

  /** Writes another word, and reads all words through every pod. */
  public async verify(): Promise<void> {
    const pods = await this.set.whenComplete(LIMIT);
    const word = `word${this.words.length}`;
    await this.context.eventually(`a write of ${word}`, () => this.shell(pods[0].name, this.server.write(word)));
    this.words.push(word);
    for (const { name } of pods) {
      await this.context.eventually(`${name} to have all words`, async () =>
        deepStrictEqual((await this.shell(name, this.server.read)).match(/word\d/g), this.words),
      );
    }
  }

  public async restartOneByOne(): Promise<void> {
    this.context.step('a rolling restart');
    await restart(this.context, this.set);
    await whenUpdated(this.context, this.set, LIMIT);
    await this.verify();
  }

  public async stopAndStart(): Promise<void> {
    this.context.step('a stop of all pods');
    const addresses = async () => (await this.set.pods()).map(({ address }) => address);
    const before = await addresses();
    await this.set.scale(0);
    await this.context.until('all pods to be gone', LIMIT, async () => (await this.set.pods()).length === 0);
    await this.set.scale(before.length);
    await this.verify();
    notDeepStrictEqual(await addresses(), before, 'the pods have kept their addresses, so this proves nothing');
  }

  /** Replaces one pod at a time, and waits until all members vote and this one has the address of its Service. */
  public async switchAddresses(): Promise<void> {
    for (const pod of (await this.set.pods()).reverse()) {
      const service = await this.context.client.get(this.context.path(`services/${pod.name}-peer`));
      await this.set.remove(pod);
      await this.set.whenReplaced(pod, LIMIT);
      await this.context.eventually(`${pod.name} to vote with the address of its Service`, async () => {
        const peers = await this.shell(pod.name, `${this.server.id} operator raft list-peers`);
        this.context.step(peers);
        const voters = peers.split('\n').filter((line) => /\btrue\b/.test(line));
        deepStrictEqual([voters.length, peers.includes(` ${service.spec.clusterIP}:`)], [3, true]);
      });
    }
  }

  /** A member that gets no answer over UDP falls back to TCP, and says so. */
  public async expectUdp(): Promise<void> {
    const { context, server } = this;
    const log = await context.kubectl.run(['logs', `--namespace=${context.namespace}`, `${server.id}-0`]);
    doesNotMatch(log, /UDP probes failed|network may be misconfigured/);
  }

  private shell(pod: string, script: string): Promise<string> {
    return this.context.exec(pod, ['sh', '-c', script]);
  }
}

function freshCluster(server: RaftServer): Scenario {
  return {
    name: `stable-addresses-${server.id}`,
    description: `The manual's ${server.title} with peer Services keeps its data through a rolling restart and a stop of all pods, and its gossip arrives over UDP`,
    system: server.title,
    images: () => [server.image()],
    slow: true,
    run: async (context) => {
      const cluster = new Cluster(context, server);
      await cluster.apply(peerExample(server.id));
      await cluster.verify();
      await cluster.restartOneByOne();
      await cluster.stopAndStart();
      await cluster.expectUdp();
    },
  };
}

function switchedCluster(server: RaftServer): Scenario {
  return {
    name: `switch-addresses-${server.id}`,
    description: `With the manual's steps, a running ${server.title} moves from the addresses of its pods to those of peer Services, and then survives a stop of all pods`,
    system: server.title,
    images: () => [server.image()],
    slow: true,
    run: async (context) => {
      const cluster = new Cluster(context, server);
      const example = peerExample(server.id);
      await cluster.apply(withPodAddresses(example));
      await cluster.verify();
      await cluster.apply(example.replace('replicas: 3,', 'replicas: 3, updatePolicy: UpdatePolicy.onDelete(),'));
      await cluster.switchAddresses();
      await cluster.verify();
      await cluster.apply(example);
      await cluster.stopAndStart();
    },
  };
}

export const STORED_ADDRESSES: readonly Scenario[] = [...SERVERS.map(freshCluster), ...SERVERS.map(switchedCluster)];
