import { freePort } from '../../harness/process/ports';

const PORT = /:(\d+)\b/g;
/** Lower ports are not mapped. The Corefiles serve nothing on them, and `http://127.0.0.1:1` must stay unreachable. */
const LOWEST = 53;

/** Maps each port in a Corefile to a free port, and maps it back in the output of CoreDNS. */
export class PortMap {
  /** Finds free ports for the ports in `texts` and in `more`. The port `taken` is not remapped. */
  public static async of(texts: readonly string[], more: readonly number[], taken: number): Promise<PortMap> {
    const map = new PortMap();
    const found = texts
      .flatMap((text) => [...text.matchAll(PORT)].map(([, port]) => Number(port)))
      .filter((port) => port >= LOWEST && port !== taken);
    for (const port of new Set([...found, ...more])) map.free.set(port, await freePort());
    return map;
  }

  private readonly free = new Map<number, number>();

  public port(port: number): number {
    return this.free.get(port) ?? port;
  }

  public replace(text: string): string {
    return text.replace(PORT, (_, port: string) => `:${this.port(Number(port))}`);
  }

  public restore(text: string): string {
    const back = new Map([...this.free].map(([port, free]) => [free, port]));
    return text.replace(PORT, (_, port: string) => `:${back.get(Number(port)) ?? port}`);
  }
}
