import { deepStrictEqual } from 'assert';
import { Context } from '../../runner/context';
import { Prober } from '../../support/prober';

/** Stores one item, and records its id once the volume server has acknowledged it. */
const write = (master: string) => String.raw`{
  sleep 0.3
  place=$(timeout 10 wget -qO- ${master}/dir/assign)
  id=$(echo "$place" | sed -n 's/.*"fid":"\([^"]*\)".*/\1/p')
  server=$(echo "$place" | sed -n 's/.*"url":"\([^"]*\)".*/\1/p')
  printf -- '--B\r\nContent-Disposition: form-data; name="file"; filename="item"\r\n\r\nitem %s\r\n--B--\r\n' "$id" > /tmp/body
  timeout 10 wget -qO- --header 'Content-Type: multipart/form-data; boundary=B' --post-file /tmp/body "http://$server/$id" |
    grep -q '"size"' && echo "$id" >> /tmp/items && echo stored
} 2> /dev/null`;

/** Prints for each acknowledged item how many of the servers that the master names return its content. */
const read = (master: string) => String.raw`cp /tmp/items /tmp/read
for volume in $(cut -d, -f1 /tmp/read | sort -u); do
  servers=$(timeout 20 wget -qO- "${master}/dir/lookup?volumeId=$volume" | grep -o '"url":"[^"]*' | cut -d'"' -f4)
  ids=$(grep "^$volume," /tmp/read)
  for server in $servers; do
    for id in $ids; do timeout 20 wget -qO- "http://$server/$id"; echo; done
  done > /tmp/answers
  for id in $ids; do grep -cx "item $id" /tmp/answers; done
done 2> /dev/null
true`;

/** A client that keeps writing items to SeaweedFS, and reads them back. */
export class Items {
  /** @param master the URL of a master */
  public static async write(context: Context, client: string, master: string): Promise<Items> {
    return new Items(context, client, master, await Prober.start(context, client, write(master)));
  }

  private constructor(
    private readonly context: Context,
    private readonly client: string,
    private readonly master: string,
    private readonly writer: Prober,
  ) {}

  public get acknowledged(): number {
    return this.writer.attempts.filter(({ text }) => text.startsWith('stored')).length;
  }

  public get refused(): number {
    return this.writer.attempts.length - this.acknowledged;
  }

  public async untilMore(count: number): Promise<void> {
    const wanted = this.acknowledged + count;
    await this.context.until(`${count} more items to be acknowledged`, 180, () => this.acknowledged >= wanted);
  }

  /** Waits for further writes, and reads both copies of every acknowledged item. */
  public async assertTwoCopies(): Promise<void> {
    await this.untilMore(10);
    const copies = await this.copies();
    this.context.step(`${copies.length} acknowledged items were read`);
    const [unreadable, single] = [0, 1].map((number) => copies.filter((count) => count === number).length);
    deepStrictEqual({ unreadable, single }, { unreadable: 0, single: 0 });
  }

  /** The id of the volume that has the first item. */
  public async firstVolume(): Promise<string> {
    return (await this.context.exec(this.client, ['head', '-n', '1', '/tmp/items'])).split(',')[0];
  }

  /** How many readable copies each acknowledged item has. */
  public async copies(): Promise<number[]> {
    const lines = await this.context.exec(this.client, ['sh', '-c', read(this.master)], 300);
    return lines.trim().split('\n').map(Number);
  }
}
