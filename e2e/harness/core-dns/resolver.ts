import { createSocket, Socket } from 'dgram';
import { decode, encode, RECURSION_DESIRED, Answer as Record } from 'dns-packet';

/** A DNS response. */
export interface Answer {
  /** `NOERROR`, `NXDOMAIN`, `SERVFAIL`, … */
  readonly rcode: string;
  /** IPv4 addresses, sorted. */
  readonly addresses: readonly string[];
  /** The names of the answer records. A client ignores those that do not match its question. */
  readonly owners: readonly string[];
  /** The smallest TTL of the answer records in seconds, or the TTL of the SOA record if there are no answers. */
  readonly ttl: number | undefined;
}

/** Queries one DNS server for A records over UDP, without caching. */
export class Resolver {
  private readonly socket: Socket = createSocket('udp4');
  private readonly waiting = new Map<number, (packet: Buffer) => void>();
  private id = 0;

  /** @param limit seconds to wait for an answer; five, as in glibc */
  public constructor(
    private readonly port: number,
    private readonly limit = 5,
  ) {
    this.socket.on('message', (packet) => this.waiting.get(packet.readUInt16BE(0))?.(packet));
    // Ignore socket errors, since the server may not be listening yet.
    this.socket.on('error', () => undefined);
  }

  /** @throws if there is no answer in time */
  public ask(name: string): Promise<Answer> {
    const id = (this.id = (this.id + 1) % 65_536);
    return new Promise<Answer>((resolve, reject) => {
      const late = setTimeout(
        () => this.waiting.delete(id) && reject(new Error(`no answer for ${name} within ${this.limit} s`)),
        this.limit * 1000,
      );
      this.waiting.set(id, (packet) => {
        clearTimeout(late);
        this.waiting.delete(id);
        resolve(read(packet));
      });
      this.socket.send(
        encode({ type: 'query', id, flags: RECURSION_DESIRED, questions: [{ type: 'A', name }] }),
        this.port,
        '127.0.0.1',
      );
    });
  }

  public close(): void {
    this.socket.close();
  }
}

function read(packet: Buffer): Answer {
  // The decoder returns `rcode`, but its type declarations omit it.
  const { rcode, answers = [], authorities = [] } = decode(packet) as ReturnType<typeof decode> & { rcode: string };
  const ttls = [...answers, ...authorities].map((record) => (record as Record & { ttl?: number }).ttl ?? 0);
  return {
    rcode,
    addresses: answers.flatMap((record) => (record.type === 'A' ? [record.data] : [])).sort(),
    owners: answers.map(({ name }) => name),
    ttl: ttls.length > 0 ? Math.min(...ttls) : undefined,
  };
}
