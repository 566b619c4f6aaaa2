import { createHash, randomBytes } from 'crypto';
import { IncomingMessage, Server, ServerResponse, createServer } from 'http';
import { AddressInfo } from 'net';
import { buffer } from 'stream/consumers';

export interface StoreOptions {
  /** Where it listens. Only a test with a network namespace of its own may set this. */
  readonly address?: string;
  /** As in a bucket with SSE-KMS, an ETag looks like the MD5 of the object, but is not. */
  readonly kms?: boolean;
  /** Whether one byte of every upload changes on its way. */
  readonly damagesUploads?: boolean;
  readonly ignoresContentMd5?: boolean;
  /** Refuses downloads, as S3 does for credentials without `kms:Decrypt`. */
  readonly refusesDownloads?: boolean;
  /** As in a bucket with Object Lock and a default retention, every upload must come with a checksum. */
  readonly objectLock?: boolean;
}

interface Part {
  body: Buffer;
  readonly etag: string;
}

interface Stored extends Part {
  readonly metadata: Record<string, string>;
}

const MODIFIED = new Date(0);
const md5 = (body: Buffer) => createHash('md5').update(body).digest();

/** An S3 server on loopback with one bucket and only the operations that rclone needs. It checks no signatures. */
export class Store {
  public static async start(options: StoreOptions): Promise<Store> {
    const store = new Store(options);
    await new Promise<void>((resolve) => store.server.listen(0, options.address ?? '127.0.0.1', resolve));
    return store;
  }

  public readonly objects = new Map<string, Stored>();
  /** Whether the store refuses to delete the object with this key. */
  public isLocked?: (key: string) => boolean;
  public refusedDeletions = 0;
  public downloads = 0;
  public requests = 0;
  private allowedUploads = Infinity;
  private stallsDownloads = false;
  private readonly server: Server = createServer((request, response) => void this.answer(request, response));
  /** The one multipart upload that is in progress. */
  private multipart = { metadata: {}, parts: [] as Part[] };

  private constructor(private readonly options: StoreOptions) {}

  public get endpoint(): string {
    const { address, port } = this.server.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  public stop(): void {
    this.server.close();
  }

  public add(key: string, body: Buffer): void {
    this.objects.set(key, { body, etag: md5(body).toString('hex'), metadata: {} });
  }

  /** Sends only the first byte of each download, until the returned function is called. */
  public stallDownloads(): () => void {
    this.stallsDownloads = true;
    return () => (this.stallsDownloads = false);
  }

  /** Accepts only this many further uploads, until the returned function is called. */
  public refuseUploadsAfter(count: number): () => void {
    this.allowedUploads = count;
    return () => (this.allowedUploads = Infinity);
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams: query } = new URL(request.url!, this.endpoint);
    const key = decodeURIComponent(pathname).split('/').slice(2).join('/');
    // When one part of an upload is refused, rclone aborts the requests of the other parts.
    const body = await buffer(request).catch(() => undefined);
    if (!body) return;
    this.requests++;
    if (request.headers['x-amz-copy-source']) {
      this.copy(`${request.headers['x-amz-copy-source']}`, key, response);
    } else if (request.method === 'PUT') {
      this.put(key, Number(query.get('partNumber')), body, request, response);
    } else if (request.method === 'POST' && query.has('uploads')) {
      this.multipart = { metadata: metadataOf(request), parts: [] };
      response.end('<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>');
    } else if (request.method === 'POST') {
      response.end(`<CompleteMultipartUploadResult><ETag>${this.complete(key)}</ETag></CompleteMultipartUploadResult>`);
    } else if (request.method === 'DELETE' && this.isLocked?.(key)) {
      this.refusedDeletions++;
      response.writeHead(403).end('<Error><Code>AccessDenied</Code></Error>');
    } else if (request.method === 'DELETE') {
      this.objects.delete(key);
      response.writeHead(204).end();
    } else if (key === '') {
      response.end(this.listing(query.get('prefix') ?? ''));
    } else {
      this.get(key, request, response);
    }
  }

  private put(key: string, part: number, body: Buffer, request: IncomingMessage, response: ServerResponse): void {
    const { kms, damagesUploads, ignoresContentMd5, objectLock } = this.options;
    if (damagesUploads) body[0] ^= 1;
    const digest = request.headers['content-md5'];
    if (objectLock && !digest) {
      response.writeHead(400).end('<Error><Code>InvalidRequest</Code></Error>');
      return;
    }
    if (this.allowedUploads-- <= 0) {
      response.writeHead(403).end('<Error><Code>AccessDenied</Code></Error>');
      return;
    }
    if (!ignoresContentMd5 && digest && digest !== md5(body).toString('base64')) {
      response.writeHead(400).end('<Error><Code>BadDigest</Code></Error>');
      return;
    }
    const etag = (kms ? randomBytes(16) : md5(body)).toString('hex');
    if (part) this.multipart.parts[part - 1] = { body, etag };
    else this.objects.set(key, { body, etag, metadata: metadataOf(request) });
    response.writeHead(200, { etag: `"${etag}"` }).end();
  }

  /** @param source the bucket and the key of the object */
  private copy(source: string, key: string, response: ServerResponse): void {
    const stored = this.objects.get(decodeURIComponent(source).replace(/^\/?[^/]+\//, ''))!;
    this.objects.set(key, stored);
    response.end(`<CopyObjectResult><ETag>"${stored.etag}"</ETag></CopyObjectResult>`);
  }

  /** @returns the ETag of the complete object */
  private complete(key: string): string {
    const { metadata, parts } = this.multipart;
    const etags = Buffer.from(parts.map(({ etag }) => etag).join(''), 'hex');
    const etag = `${md5(etags).toString('hex')}-${parts.length}`;
    this.objects.set(key, { body: Buffer.concat(parts.map(({ body }) => body)), etag, metadata });
    return etag;
  }

  private get(key: string, { method }: IncomingMessage, response: ServerResponse): void {
    const stored = this.objects.get(key);
    if (!stored) {
      response.writeHead(404).end();
    } else if (method === 'GET' && this.options.refusesDownloads) {
      response.writeHead(403).end('<Error><Code>AccessDenied</Code></Error>');
    } else {
      if (method === 'GET') this.downloads++;
      const { body, etag, metadata } = stored;
      const headers = { 'etag': `"${etag}"`, 'content-length': body.length, 'last-modified': MODIFIED.toUTCString() };
      response.writeHead(200, { ...metadata, ...headers });
      if (method === 'GET' && this.stallsDownloads) response.write(body.subarray(0, 1));
      else response.end(body);
    }
  }

  private listing(prefix: string): string {
    const entry = ([key, { body, etag }]: [string, Stored]) =>
      `<Contents><Key>${key}</Key><Size>${body.length}</Size><ETag>"${etag}"</ETag>` +
      `<LastModified>${MODIFIED.toISOString()}</LastModified></Contents>`;
    const entries = [...this.objects].filter(([key]) => key.startsWith(prefix)).map(entry);
    return `<ListBucketResult><IsTruncated>false</IsTruncated>${entries.join('')}</ListBucketResult>`;
  }
}

function metadataOf({ headers }: IncomingMessage): Record<string, string> {
  const entries = Object.entries(headers).filter(([name]) => name.startsWith('x-amz-meta-'));
  return Object.fromEntries(entries.map(([name, value]) => [name, `${value}`]));
}
