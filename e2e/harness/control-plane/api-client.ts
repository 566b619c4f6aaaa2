import * as http from 'http';
import { IncomingMessage } from 'http';
import * as https from 'https';
import { Access } from './access';
import { ApiError } from './api-error';
import { KubernetesObject, ResourcePaths } from './resource-paths';

const FIELD_MANAGER = 'cdk8s-stateful-e2e';
const LIMIT = 30_000;

export interface WriteOptions {
  /** Validate the request without storing anything (`dryRun=All`). */
  readonly dryRun?: boolean;
  /** Makes `create` reject unknown or duplicate fields. By default, the API server drops them with a warning. */
  readonly strict?: boolean;
  /** Called with each warning in the response. */
  readonly warned?: (warning: string) => void;
  /**
   * The field manager that owns the written fields.
   *
   * @default FIELD_MANAGER
   */
  readonly fieldManager?: string;
  /**
   * Makes `apply` take over fields of other field managers, like `--force-conflicts`.
   *
   * @default true
   */
  readonly force?: boolean;
}

const MERGE = 'application/merge-patch+json';
const APPLY = 'application/apply-patch+yaml';

/**
 * A minimal client for the API server. It does not use Node's built-in fetch, which accepts no CA for a single request.
 */
export class ApiClient {
  private readonly agent: http.Agent;
  private closed = false;
  private readonly paths = new ResourcePaths((path) => this.get(path));

  public constructor(private readonly access: Access) {
    this.agent = this.isPlain
      ? new http.Agent({ keepAlive: true })
      : new https.Agent({ ca: access.ca, keepAlive: true });
  }

  public get<T = any>(path: string): Promise<T> {
    return this.call('GET', path);
  }

  public async create<T extends KubernetesObject>(
    object: T,
    { dryRun, strict, warned, fieldManager = FIELD_MANAGER }: WriteOptions = {},
  ): Promise<T> {
    return this.call(
      'POST',
      `${await this.paths.collection(object)}${query(fieldManager, dryRun)}${strict ? '&fieldValidation=Strict' : ''}`,
      object,
      undefined,
      warned,
    );
  }

  /** Replaces the object of the same name, regardless of its current version. */
  public async replace<T extends KubernetesObject>(
    object: T,
    { dryRun, fieldManager = FIELD_MANAGER }: WriteOptions = {},
  ): Promise<T> {
    return this.call('PUT', `${await this.paths.one(object)}${query(fieldManager, dryRun)}`, object);
  }

  /** The URL path of an object. */
  public pathOf(object: KubernetesObject): Promise<string> {
    return this.paths.one(object);
  }

  /** Applies the objects in order, with server-side apply. */
  public async apply(objects: readonly KubernetesObject[], options: WriteOptions = {}): Promise<KubernetesObject[]> {
    const { dryRun, fieldManager = FIELD_MANAGER, force = true } = options;
    const applied: KubernetesObject[] = [];
    for (const object of objects) {
      const path = `${await this.paths.one(object)}${query(fieldManager, dryRun)}&force=${force}`;
      applied.push(await this.call('PATCH', path, object, APPLY));
    }
    return applied;
  }

  public async post<T = any>(path: string, body: object): Promise<T> {
    return this.call('POST', path, body);
  }

  /** JSON merge patch. */
  public patch<T = any>(path: string, body: object): Promise<T> {
    return this.call('PATCH', path, body, MERGE);
  }

  public delete(path: string, options: object = {}): Promise<unknown> {
    return this.call('DELETE', path, { apiVersion: 'v1', kind: 'DeleteOptions', ...options });
  }

  /** Sends a GET request and returns the response as a stream, for example for a watch. */
  public open(path: string): Promise<IncomingMessage> {
    return this.send('GET', path);
  }

  /** Closes all connections, which also ends the watches that use this client. */
  public close(): void {
    this.closed = true;
    this.agent.destroy();
  }

  public get isClosed(): boolean {
    return this.closed;
  }

  /** Whether the server is `kubectl proxy`, which uses plain HTTP and adds the credentials itself. */
  private get isPlain(): boolean {
    return this.access.server.startsWith('http:');
  }

  private async call<T>(
    method: string,
    path: string,
    body?: object,
    contentType = 'application/json',
    warned?: (warning: string) => void,
  ): Promise<T> {
    const answer = await this.send(method, path, body, contentType);
    const text = await bodyOf(answer, `${method} ${path}`);
    for (const warning of warningsOf(answer.headers.warning)) warned?.(warning);
    if (answer.statusCode! >= 300) throw new ApiError(`${method} ${path}`, answer.statusCode!, text);
    return (/json/.test(answer.headers['content-type'] ?? '') ? JSON.parse(text) : text) as T;
  }

  private send(method: string, path: string, body?: object, contentType?: string): Promise<IncomingMessage> {
    const { server, token } = this.access;
    if (this.closed) return Promise.reject(new Error(`${method} ${path}: this client is closed`));
    return new Promise((resolve, reject) => {
      const text = body && JSON.stringify(body);
      // Node omits Content-Length for DELETE, so the server would read the body as the next request.
      const headers = {
        ...(token && { Authorization: `Bearer ${token}` }),
        Accept: 'application/json',
        ...(text && { 'Content-Type': contentType, 'Content-Length': Buffer.byteLength(text) }),
      };
      let isAnswered = false;
      const sent = (this.isPlain ? http : https).request(
        new URL(path, server),
        { method, headers, agent: this.agent },
        (answer) => {
          isAnswered = true;
          sent.setTimeout(0);
          resolve(answer);
        },
      );
      sent.setTimeout(LIMIT, () => sent.destroy(new Error(`${method} ${path} has no answer after ${LIMIT / 1000} s`)));
      sent.once('error', (error: NodeJS.ErrnoException) => {
        // The server closes idle connections, and may do so just as a request is sent on one.
        // See https://nodejs.org/api/http.html#requestreusedsocket
        const metClosedConnection = sent.reusedSocket && error.code === 'ECONNRESET' && !isAnswered;
        if (metClosedConnection) resolve(this.send(method, path, body, contentType));
        else reject(error);
      });
      sent.end(text);
    });
  }
}

/** @throws if the body is not complete in time, for example because the server stopped */
async function bodyOf(answer: IncomingMessage, what: string): Promise<string> {
  const late = setTimeout(
    () => answer.destroy(new Error(`${what}: the answer has not ended after ${LIMIT / 1000} s`)),
    LIMIT,
  );
  try {
    const chunks: Buffer[] = [];
    for await (const chunk of answer) chunks.push(chunk as Buffer);
    return Buffer.concat(chunks).toString('utf8');
  } finally {
    clearTimeout(late);
  }
}

function query(fieldManager: string, dryRun: boolean | undefined): string {
  return `?fieldManager=${encodeURIComponent(fieldManager)}${dryRun ? '&dryRun=All' : ''}`;
}

/** Extracts the messages from a Warning header such as `299 - "text", 299 - "text"`. */
export function warningsOf(header: string | undefined): string[] {
  return [...(header ?? '').matchAll(/\b299 \S+ ("(?:[^"\\]|\\.)*")/g)].map(([, quoted]) =>
    quoted.slice(1, -1).replace(/\\(.)/g, '$1'),
  );
}
