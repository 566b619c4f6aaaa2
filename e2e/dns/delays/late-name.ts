import { Endpoints } from './endpoints';
import { LateSet } from './stateful-sets';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { ScriptedKubelet } from '../../harness/control-plane/scripted-kubelet';
import { Resolver } from '../../harness/core-dns/resolver';
import { Ended, pause, waitFor } from '../../harness/process/wait';

/** The milliseconds between two queries of a client that keeps retrying. */
const EVERY = 75;
/** The seconds after which the test gives up on a name that does not resolve. */
const LIMIT = 120;
/** The seconds after which a cache of 30 seconds and one of five in front of it have both expired. */
const EXPIRED = 37;

export interface Cluster {
  readonly plane: ControlPlane;
  readonly kubelet: ScriptedKubelet;
  readonly endpoints: Endpoints;
}

/** The measured delays in seconds, one for each server that was queried. */
export interface Seconds {
  readonly byServer: readonly number[];
  /** The delay from the pod's status to its EndpointSlice, as seen by a watch on the API server. */
  readonly byWatch: number;
}

/** A pod that is looked up before it runs, and again after it is replaced. */
export class LateName {
  private readonly namespace: string;
  private readonly pod: string;
  private readonly fqdn: string;

  public constructor(
    private readonly cluster: Cluster,
    private readonly set: LateSet,
  ) {
    const { name, fqdn } = set.identity.pod(1);
    [this.namespace, this.pod, this.fqdn] = [set.identity.namespace, name, fqdn];
  }

  /** Applies the StatefulSet, and lets its first pod run while the second one stays Pending. */
  public async prepare(): Promise<void> {
    const { plane, kubelet } = this.cluster;
    kubelet.hold(this.namespace, this.pod);
    await plane.apply(this.set.objects);
    await waitFor(`the pod ${this.pod} to be bound`, 60, () => kubelet.waits(this.namespace, this.pod));
  }

  /**
   * Queries the pod's name before it exists, and measures the seconds from its endpoint to the first answer with its
   * address.
   *
   * @param quiet the seconds until clients query again
   */
  public async newName(servers: readonly Resolver[], quiet: number): Promise<Seconds> {
    for (const { rcode } of await Promise.all(servers.map((server) => server.ask(this.fqdn)))) {
      if (rcode !== 'NXDOMAIN') throw new Error(`${this.fqdn} is answered with ${rcode} before its pod runs`);
    }
    return this.measure(
      servers,
      (addresses) => addresses.length > 0,
      () => this.release(),
      quiet,
    );
  }

  /** Replaces the pod, and measures the seconds from its new endpoint to the first answer with the new address. */
  public async changedAddress(servers: readonly Resolver[]): Promise<Seconds> {
    const old = await this.address();
    const asked = await Promise.all(servers.map((server) => server.ask(this.fqdn)));
    if (asked.some(({ addresses }) => addresses.join() !== old)) {
      throw new Error(`${this.fqdn} is not ${old} before its pod is replaced`);
    }
    return this.measure(
      servers,
      (addresses) => addresses.length > 0 && !addresses.includes(old),
      () => this.replace(),
    );
  }

  /** Replaces the pod while nobody asks for it. Says for each server whether its first answer later has the old address. */
  public async staleLater(servers: readonly Resolver[]): Promise<boolean[]> {
    const old = await this.address();
    await this.replace();
    await pause(EXPIRED * 1000);
    const answers = await Promise.all(servers.map((server) => server.ask(this.fqdn)));
    return answers.map(({ addresses }) => addresses.includes(old));
  }

  private async replace(): Promise<Started> {
    const { plane, kubelet } = this.cluster;
    kubelet.hold(this.namespace, this.pod);
    await plane.client.delete(`/api/v1/namespaces/${this.namespace}/pods/${this.pod}`);
    await waitFor(`the pod ${this.pod} to be made again`, 60, () => kubelet.waits(this.namespace, this.pod), 10);
    return this.release();
  }

  private address(): Promise<string> {
    return waitFor(`an address of ${this.pod}`, 60, () => this.cluster.kubelet.address(this.namespace, this.pod), 10);
  }

  /** Starts the pod. */
  private async release(): Promise<Started> {
    const at = performance.now();
    await this.cluster.kubelet.release(this.namespace, this.pod);
    return { at, address: await this.address() };
  }

  /** Queries the servers repeatedly while the pod starts, as waiting clients do. */
  private async measure(
    servers: readonly Resolver[],
    wanted: (addresses: readonly string[]) => boolean,
    start: () => Promise<Started>,
    quiet = 0,
  ): Promise<Seconds> {
    let over = false;
    const client = async (server: Resolver) => {
      await pause(quiet * 1000);
      await waitFor(
        `${this.fqdn} to be answered`,
        LIMIT,
        async () => {
          if (over) throw new Ended('nobody waits for the answer');
          return wanted((await server.ask(this.fqdn)).addresses);
        },
        EVERY,
      );
      return performance.now();
    };
    try {
      const [{ at, address }, ...answered] = await Promise.all([start(), ...servers.map(client)]);
      const endpoint = await this.cluster.endpoints.when(address);
      // CoreDNS may see the endpoint before this process does, so the difference can be negative.
      return {
        byServer: answered.map((time) => seconds(Math.max(0, time - endpoint))),
        byWatch: seconds(endpoint - at),
      };
    } finally {
      over = true;
    }
  }
}

/** Converts to seconds, rounded to the millisecond. */
function seconds(milliseconds: number): number {
  return Math.round(milliseconds) / 1000;
}

interface Started {
  /** The time at which the pod was allowed to start. */
  readonly at: number;
  readonly address: string;
}

/** Starts the work for each item a moment after the previous one, and waits for all of them. */
export async function staggered<T, R>(items: readonly T[], apart: number, run: (item: T) => Promise<R>): Promise<R[]> {
  return Promise.all(
    items.map(async (item, at) => {
      await pause(at * apart);
      return run(item);
    }),
  );
}
