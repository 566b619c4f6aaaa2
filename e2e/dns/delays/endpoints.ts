import { ApiClient } from '../../harness/control-plane/api-client';
import { Follow } from '../../harness/control-plane/follow';
import { waitFor } from '../../harness/process/wait';

/**
 * Records when the API server first listed each ready address, which is the earliest time at which CoreDNS could return
 * it.
 */
export class Endpoints {
  public static async start(client: ApiClient): Promise<Endpoints> {
    const endpoints = new Endpoints();
    endpoints.follow = await Follow.start(client, '/apis/discovery.k8s.io/v1/endpointslices', (slice, change) => {
      if (change === 'DELETED') return;
      for (const { addresses, conditions } of slice.endpoints ?? []) {
        if (conditions?.ready !== false && !endpoints.seen.has(addresses[0])) {
          endpoints.seen.set(addresses[0], performance.now());
        }
      }
    });
    return endpoints;
  }

  private readonly seen = new Map<string, number>();
  private follow?: Follow;

  /** When the address first appeared, in milliseconds on the clock of `performance.now()`. */
  public when(address: string): Promise<number> {
    return waitFor(`an EndpointSlice with ${address}`, 60, () => this.seen.get(address), 10);
  }

  /** Waits until a pod has an address, and the API server knows it as an endpoint. */
  public async whenRuns(address: () => string | undefined): Promise<void> {
    await this.when(await waitFor('the address of a pod', 60, address));
  }

  public stop(): void {
    this.follow?.stop();
  }
}
