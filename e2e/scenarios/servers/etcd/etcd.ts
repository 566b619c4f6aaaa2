import { strictEqual } from 'assert';
import { CLIENT_IMAGE, clientImage, serverImage } from './images';
import { StatefulIdentity } from '../../../../src';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { Prober } from '../../support/prober';

/** The fields that all etcd scenarios share. */
export const OF_ETCD: Pick<Scenario, 'system' | 'images' | 'ownImages'> = {
  system: 'etcd',
  images: () => [serverImage(), clientImage()],
  ownImages: new Map([[CLIENT_IMAGE, 'a published version: it is etcdctl with a shell']]),
};

export interface Member {
  /** The member's id in hexadecimal. */
  readonly id: string;
  /** The name is empty until the member has started for the first time. */
  readonly name: string;
  readonly peerUrl: string;
  readonly learner: boolean;
}

/** Runs etcdctl in a client pod, which connects to the members by their fully qualified names. */
export class Etcd {
  public static async start(context: Context, { pods }: StatefulIdentity): Promise<Etcd> {
    const client = await startClient(context, CLIENT_IMAGE, { 'etcd-client': 'true' });
    await whenKnown(
      context,
      client,
      pods.map(({ fqdn }) => fqdn),
    );
    const etcd = new Etcd(context, client, pods.map((pod) => pod.url('http', 2379)).join(','));
    context.runs('etcd', /Version: (\S+)/.exec(await context.exec('etcd-0', ['etcd', '--version']))![1]);
    return etcd;
  }

  private constructor(
    private readonly context: Context,
    /** Name of the client's pod. */
    public readonly client: string,
    private readonly endpoints: string,
  ) {}

  /** Runs etcdctl, and returns its output. */
  public async run(...args: string[]): Promise<string> {
    return (
      await this.context.exec(this.client, [
        'etcdctl',
        `--endpoints=${this.endpoints}`,
        '--command-timeout=10s',
        ...args,
      ])
    ).trim();
  }

  /**
   * Writes a value, and retries until a quorum accepts it. This can take a while, because DNS may cache a member's old
   * address for thirty seconds.
   */
  public async put(value: string): Promise<void> {
    await this.context.until(
      `the write "${value}" to be acknowledged`,
      60,
      async () => (await this.run('put', 'k', value)) === 'OK',
    );
  }

  public async members(): Promise<readonly Member[]> {
    return parseMembers(await this.run('member', 'list'));
  }

  public async member(name: string): Promise<Member> {
    const found = (await this.members()).find((each) => each.name === name);
    if (!found) throw new Error(`etcd has no member ${name}`);
    return found;
  }

  /** Adds a member as a learner, starts it, and promotes it to a voter once it has caught up. */
  public async join(name: string, peerUrl: string, start: () => Promise<unknown>): Promise<void> {
    // Retry, because etcd refuses to add a member until all existing members have been connected for five seconds.
    await this.context.until(`etcd to take ${name} as a learner`, 60, async () => {
      const known = (await this.members()).some((member) => member.peerUrl === peerUrl);
      return known || (await this.run('member', 'add', name, '--learner', `--peer-urls=${peerUrl}`)).includes('added');
    });
    await start();
    const { id } = await this.context.until(`${name} to have started`, 120, async () =>
      (await this.members()).find((each) => each.name === name),
    );
    await this.context.until(`${name} to have caught up`, 120, async () =>
      (await this.run('member', 'promote', id)).includes('promoted'),
    );
  }

  public async remove({ id }: Member): Promise<void> {
    await this.context.until(`etcd to give up the member ${id}`, 60, async () => {
      const gone = (await this.members()).every((member) => member.id !== id);
      return gone || (await this.run('member', 'remove', id)).includes('removed');
    });
  }

  /** Starts a client that writes continuously, and records which writes were acknowledged. */
  public async write(prefix: string): Promise<Writer> {
    const put = `etcdctl --endpoints=${this.endpoints} --command-timeout=5s put ${prefix}/$n $n`;
    const script = `n=$(($(cat /tmp/${prefix} 2>/dev/null)+1)); echo $n > /tmp/${prefix}; if ${put} >/dev/null 2>&1; then echo wrote $n; else echo failed $n; fi`;
    return new Writer(this, prefix, await Prober.start(this.context, this.client, script));
  }
}

/**
 * Waits until every DNS server resolves the members. A negative answer from before a member existed may still be
 * cached.
 */
async function whenKnown(context: Context, client: string, names: readonly string[]): Promise<void> {
  // Each query goes to a random DNS server, so twenty queries are very likely to reach all of them.
  const ask =
    'for name; do for i in $(seq 20); do nslookup -type=a "$name." >/dev/null || exit 1; done; done; echo known';
  await context.until('every member to be known by its name', 60, async () =>
    (await context.exec(client, ['sh', '-c', ask, 'ask', ...names])).includes('known'),
  );
}

export class Writer {
  public constructor(
    private readonly etcd: Etcd,
    private readonly prefix: string,
    private readonly prober: Prober,
  ) {}

  /** The writes that have been acknowledged so far. */
  public get acknowledged(): readonly string[] {
    return this.prober.attempts.flatMap(({ text }) => /^wrote (\d+)/.exec(text)?.[1] ?? []);
  }

  /** The number of writes that were not acknowledged. They may have been applied anyway. */
  public get failed(): number {
    return this.prober.attempts.filter(({ text }) => text.startsWith('failed')).length;
  }

  /** The longest time in seconds between two acknowledged writes. */
  public get longestPause(): number {
    const times = this.prober.attempts.filter(({ text }) => text.startsWith('wrote')).map(({ at }) => at);
    return Math.max(0, ...times.slice(1).map((at, index) => at - times[index])) / 1000;
  }

  /** Waits until one more write is acknowledged. */
  public next(what: string, seconds = 30): Promise<unknown> {
    const from = performance.now();
    return this.prober.first(`a write ${what}`, seconds, (text) => text.startsWith('wrote'), from);
  }

  /**
   * Stops the writer, and checks its writes.
   *
   * @throws if an acknowledged write is missing
   */
  public async verify(): Promise<void> {
    this.prober.stop();
    await this.check();
  }

  /** @throws if a write that has been acknowledged so far is missing */
  public async check(): Promise<void> {
    const { acknowledged } = this;
    const keys = new Set((await this.etcd.run('get', '--prefix', '--keys-only', `${this.prefix}/`)).split(/\s+/));
    strictEqual(
      acknowledged.filter((n) => !keys.has(`${this.prefix}/${n}`)).join(' '),
      '',
      'acknowledged writes that are lost',
    );
    strictEqual(acknowledged.length > 0, true, 'nothing was written');
  }
}

/** Reads `etcdctl member list`: id, status, name, peer URL, client URL, learner. */
export function parseMembers(text: string): Member[] {
  return text
    .split('\n')
    .map((line) => line.split(', '))
    .map(([id, , name, peerUrl, , learner]) => ({ id, name, peerUrl, learner: learner === 'true' }));
}
